/** Everything that `hacluster capacity` answers about a design. */
import type { Design, DesignReader } from '../../model/design';
import type { ClusterNode } from '../../model/elements';
import { bytesPerMb } from '../../model/memory';
import type { Progress } from '../progress';
import { hostsNeeded, smallestHostMb, type HostsNeeded } from './hosts-needed';
import { capacity, withNodeMemory, type Capacity, type CapacityRequest } from './more-machines';
import { startAll, type AllStarted } from './stopped-machines';

/** Memory in bytes. */
export interface CapacityQuestions extends CapacityRequest {
  /** Memory of each node, for the number of nodes that is needed. */
  readonly hostMemory: number;
  /** A node that gets another memory. */
  readonly replace: { readonly node: ClusterNode; readonly memory: number } | undefined;
}

export interface CapacityAnswers {
  readonly request: CapacityRequest;
  readonly now: Capacity;
  readonly replaced: { readonly host: string; readonly memoryMb: number; readonly capacity: Capacity } | undefined;
  /** Undefined if no virtual machine is stopped, or the design does not survive as it is. */
  readonly started: AllStarted | undefined;
  readonly hosts: HostsNeeded;
  /** The least memory of each node with which as many are enough, MB; undefined if no number is enough. */
  readonly smallestMb: number | undefined;
}

export function* answerCapacity(
  design: Design,
  questions: CapacityQuestions,
  reader?: DesignReader,
): Generator<Progress, CapacityAnswers, undefined> {
  const { documents, cluster } = design;
  const { failures, hostMemory, replace } = questions;
  const now = yield* capacity(documents, questions, reader);
  const replaced = replace && {
    host: replace.node.name,
    memoryMb: replace.memory / bytesPerMb,
    capacity: yield* capacity(withNodeMemory(documents, replace.node, replace.memory), questions, reader),
  };
  const started = now.survives ? yield* startAll(design, failures) : undefined;
  const hosts = yield* hostsNeeded(cluster, hostMemory / bytesPerMb, failures);
  return { request: questions, now, replaced, started, hosts, smallestMb: yield* smallestHostMb(cluster, hosts) };
}
