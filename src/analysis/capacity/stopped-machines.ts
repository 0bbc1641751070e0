/** Whether a design would still survive if its stopped virtual machines were started. */
import { setAttribute } from '../../checks/edits/text';
import { editedDocument } from '../../checks/fix';
import type { Document } from '../../language/document';
import { readDesign, type Design } from '../../model/design';
import type { VirtualMachine } from '../../model/elements';
import { shouldRun } from '../../model/owners';
import { stoppedMachines } from '../failures/services';
import type { Progress } from '../progress';
import { createLimitFinder, type CapacityLimit } from './limit';

export interface AllStarted {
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
export function* startAll(design: Design, failures: number): Generator<Progress, AllStarted | undefined, undefined> {
  const stopped = stoppedMachines(design.cluster);
  if (stopped.length === 0) return undefined;
  const { cluster } = readDesign(withStarted(design, stopped));
  return { count: stopped.length, limit: yield* createLimitFinder(failures)(cluster) };
}
