/** Everything that `hacluster capacity` answers about a design. */
import type { Design, DesignReader } from '../../model/design';
import type { ClusterNode } from '../../model/elements';
import type { Progress } from '../progress';
import { smallestHostMb, type HostsNeeded } from './hosts-needed';
import { findCapacity, capacityRequest, withNodeMemory, type Capacity, type CapacityRequest } from './more-machines';
import { sizeCluster, sizingRequest, withRecommendedReserve, type Sizing, type SizingChoices } from './sizing';
import { startAll, type AllStarted } from './stopped-machines';

/** The user's choices; the defaults of the others come from the design. Memory in bytes. */
export interface CapacityQuestions extends SizingChoices {
  readonly vmMemory?: number | undefined;
  readonly vmProcessors?: number | undefined;
  /** A node to try with a different amount of memory. */
  readonly replace?: { readonly node: ClusterNode; readonly memory: number } | undefined;
}

/** The nodes and storage that a design needs. */
export interface SizingAnswers {
  readonly sizing: Sizing;
  /** The least memory per node with which the same number of nodes is enough, MB; undefined if no number is enough. */
  readonly smallestMb: number | undefined;
  /** The nodes that are needed with the recommended `memory_reserve`, if these are more. */
  readonly recommended: HostsNeeded | undefined;
  /** Undefined if no virtual machine is stopped, or the design does not survive as it is. */
  readonly started: AllStarted | undefined;
}

/** How many more virtual machines fit. In a large design, this takes several times as long as the sizing. */
export interface MoreAnswers {
  readonly request: CapacityRequest;
  readonly now: Capacity;
  /** `memory` in bytes. */
  readonly replaced: { readonly host: string; readonly memory: number; readonly capacity: Capacity } | undefined;
}

/** Answers which nodes and storage a design needs. */
export function* answerSizing(design: Design, choices: SizingChoices): Generator<Progress, SizingAnswers, undefined> {
  const { cluster } = design;
  const sizing = yield* sizeCluster(cluster, sizingRequest(cluster, choices));
  const started = sizing.limit ? undefined : yield* startAll(design, sizing.needed.failures);
  const recommended = yield* withRecommendedReserve(cluster, sizing.needed, choices);
  return { sizing, started, recommended, smallestMb: yield* smallestHostMb(cluster, sizing.needed) };
}

/** Answers how many more virtual machines fit. A `reader` that has read the design saves time. */
export function* answerMore(
  { documents, cluster }: Design,
  questions: CapacityQuestions,
  reader?: DesignReader,
): Generator<Progress, MoreAnswers, undefined> {
  const { replace } = questions;
  const request = capacityRequest(cluster, questions);
  const now = yield* findCapacity(documents, request, reader);
  const replaced = replace && {
    host: replace.node.name,
    memory: replace.memory,
    capacity: yield* findCapacity(withNodeMemory(documents, replace.node, replace.memory), request, reader),
  };
  return { request, now, replaced };
}
