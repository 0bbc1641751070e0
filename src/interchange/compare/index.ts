/** The entry point of comparisons: creates a side from a design or from an import. */

import { createDocument } from '../../language/document';
import type { Cluster } from '../../model/cluster';
import { readDesign } from '../../model/design';
import { writeBlocks, type ImportedBlocks } from '../import';
import { defaultVolume } from '../import/inventory/storage';
import type { ComparisonSide } from './compare';
import { writeCompletedImport } from './completed';
import { importSnapshot, withoutMadeUp } from './snapshot';

export { compareSettings, differsOnlyInPlacement } from './compare';
export type { Comparison, SettingDifference, DifferenceKind } from './compare';
export { fixScript } from './fix-script';
export type { ShownValue } from './setting';

/** One side of a comparison, which can also be simulated. */
export interface ComparedSide extends ComparisonSide {
  /** Returns the cluster to simulate. An import is completed with values of the `other` cluster. */
  readonly simulated: (other: Cluster) => Cluster;
  /** Only for an import without nodes, such as a table of virtual machines: says what the comparison makes up. */
  readonly madeUp?: string | undefined;
}

function read(text: string): Cluster {
  return readDesign([createDocument('', text)]).cluster;
}

/** A design as one side of a comparison. */
export function designSide(cluster: Cluster): ComparedSide {
  return { cluster, snapshot: undefined, simulated: () => cluster };
}

function describeMadeUp({ report }: ImportedBlocks): string {
  const volume = report.find(({ kind, subject }) => kind === 'assumed' && subject === defaultVolume);
  const nodes = 'The files have no nodes, so failures are simulated on the nodes of the design.';
  return volume ? `${nodes} They have no ${defaultVolume} either: it stands for all provisioned storage.` : nodes;
}

/** An import as one side of a comparison. */
export function importedSide(blocks: ImportedBlocks): ComparedSide {
  const drafts = withoutMadeUp(blocks.drafts);
  const cluster = read(writeBlocks(blocks.heading, drafts));
  return {
    cluster,
    snapshot: importSnapshot(drafts),
    madeUp: cluster.nodes.all.length === 0 ? describeMadeUp(blocks) : undefined,
    simulated: (other) => read(writeCompletedImport(blocks, cluster, other)),
  };
}
