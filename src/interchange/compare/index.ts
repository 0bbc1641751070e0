/** The entry point of comparisons: creates a side from a design or from an import. */

import { createDocument } from '../../language/document';
import type { Cluster } from '../../model/cluster';
import { readDesign } from '../../model/design';
import { writeBlocks, type ImportedBlocks } from '../import';
import type { Side } from './compare';
import { writeCompleted } from './completed';
import { snapshotOf, withoutMadeUp } from './snapshot';

export { compareSettings } from './compare';
export type { Comparison, Difference, Verdict } from './compare';
export { fixScript } from './fix-script';
export type { ShownValue } from './setting';

/** One side of a comparison, which can also be simulated. */
export interface ComparedSide extends Side {
  /** The cluster for simulations beside the other one, which completes an import. */
  readonly simulated: (other: Cluster) => Cluster;
}

function read(text: string): Cluster {
  return readDesign([createDocument('', text)]).cluster;
}

/** A design as one side of a comparison. */
export function designSide(cluster: Cluster): ComparedSide {
  return { cluster, snapshot: undefined, simulated: () => cluster };
}

/** An import as one side of a comparison. */
export function importedSide(blocks: ImportedBlocks): ComparedSide {
  const drafts = withoutMadeUp(blocks.drafts);
  return {
    cluster: read(writeBlocks(blocks.heading, drafts)),
    snapshot: snapshotOf(drafts),
    simulated: (other) => read(writeCompleted(blocks, other)),
  };
}
