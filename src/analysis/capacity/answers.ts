/** Everything that `hacluster capacity` answers about a design. */
import { setAttribute } from '../../checks/edits/text';
import { editedDocument } from '../../checks/fix';
import type { Document } from '../../language/document';
import { readDesign, type Design, type DesignReader } from '../../model/design';
import type { ClusterNode, VirtualMachine } from '../../model/elements';
import { shouldRun } from '../../model/owners';
import { stoppedMachines } from '../failures/services';
import type { Progress } from '../progress';
import type { Remarks } from './decisive';
import { smallerServerMb, type HostsNeeded } from './hosts-needed';
import { createLimitFinder, type CapacityLimit } from './limit';
import { capacityRequest, findCapacity, withNodeMemory, type Capacity, type CapacityRequest } from './more-machines';
import { isAsToday, NodeCounts } from './node-counts';
import { explainSizing, type Sizing, type SizingChoices } from './sizing';
import type { Tolerance } from './tolerance';
import { withWitness } from './variants';

/** The user's choices; the defaults of the others come from the design. Memory in bytes. */
interface CapacityQuestions extends SizingChoices {
  readonly vmMemory?: number | undefined;
  readonly vmProcessors?: number | undefined;
  /** A node to try with a different amount of memory. */
  readonly replace?: { readonly node: ClusterNode; readonly memory: number } | undefined;
}

/** The nodes and storage that a design needs. */
export interface SizingAnswers {
  readonly sizing: Sizing;
  readonly remarks: Remarks;
  /**
   * Less memory that can be ordered and with which the same number of nodes is enough, MB. Undefined if there is none,
   * or if this number is not enough with the recommended reserve.
   */
  readonly smallestMb: number | undefined;
  /** Undefined if no virtual machine is stopped, or the design does not survive as it is. */
  readonly started: AllStartedResult | undefined;
  /** Whether the nodes of the answer are enough with the stopped virtual machines. Undefined if they are those of the design. */
  readonly areEnoughWithStopped: boolean | undefined;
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
  const { remarks, ...sizing } = yield* explainSizing(cluster, choices);
  const started = sizing.limit ? undefined : yield* verifyAllStarted(design, sizing.needed);
  const smallestMb = remarks.recommendedReserve ? undefined : yield* smallerServerMb(cluster, sizing.needed);
  const areEnoughWithStopped = started && (yield* verifyWithStopped(design, sizing.needed));
  return { sizing, remarks, started, areEnoughWithStopped, smallestMb };
}

/** Checks whether the nodes of an answer are enough with the stopped virtual machines. Undefined if there are none, or the nodes are those of the design. */
export function* verifyWithStopped(
  design: Design,
  needed: HostsNeeded,
): Generator<Progress, boolean | undefined, undefined> {
  const { count, withoutWitness } = needed;
  const stopped = stoppedMachines(design.cluster);
  if (count === undefined || stopped.length === 0 || isAsToday(design.cluster, count, needed)) return undefined;
  const { cluster } = readDesign(withStarted(design, stopped));
  const nodes = new NodeCounts(withoutWitness ? withWitness(cluster) : cluster, needed);
  return !nodes.calculatedShortage(count) && !(yield* nodes.limitOf(count));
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
    capacity: yield* findCapacity(
      withNodeMemory(documents, replace.node, replace.memory),
      { ...request, kinds: now.kinds, kept: now.kept },
      reader,
    ),
  };
  return { request, now, replaced };
}

export interface AllStartedResult {
  /** Number of virtual machines that are off or saved now. */
  readonly count: number;
  /** Undefined if the design still survives. */
  readonly limit: CapacityLimit | undefined;
}

function withStarted({ documents, cluster }: Design, stopped: readonly VirtualMachine[]): readonly Document[] {
  const groups = new Set(stopped.flatMap(({ group }) => cluster.groups.get(group) ?? []));
  const edits = [
    ...stopped.filter(({ values }) => values.state !== 'running').map((one) => setAttribute(one, 'state', 'running')),
    ...[...groups].filter((group) => !shouldRun(group)).map((group) => setAttribute(group, 'state', 'online')),
  ];
  return documents.map((document) => editedDocument(document, edits));
}

/** Verifies the design with all virtual machines running. Undefined if all run already. */
export function* verifyAllStarted(
  design: Design,
  tolerance: Tolerance,
): Generator<Progress, AllStartedResult | undefined, undefined> {
  const stopped = stoppedMachines(design.cluster);
  if (stopped.length === 0) return undefined;
  const { cluster } = readDesign(withStarted(design, stopped));
  return { count: stopped.length, limit: yield* createLimitFinder({ ...tolerance, kept: [] })(cluster) };
}
