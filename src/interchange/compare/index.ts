/** The entry point of comparisons: creates a side from a design or from an import. */

import { createDocument } from '../../language/document';
import type { Cluster } from '../../model/cluster';
import { readDesign } from '../../model/design';
import { writeBlocks, type ImportedBlocks } from '../import';
import type { ClusterHealth } from '../import/cluster/health';
import type { ComparisonSide } from './compare';
import { completedDrafts } from './completed';
import { clusterWithHealth, draftsWithHealth } from './condition';
import { withUplinks } from './failed-networks';
import { importSnapshot, withoutMadeUp } from './snapshot';

export { compareSettings, differsOnlyInPlacement } from './compare';
export type { Comparison, SettingDifference, DifferenceKind } from './compare';
export { fixScript } from './fix-script';
export type { ShownValue } from './setting';

/** One side of a comparison, which can also be simulated. */
export interface ComparedSide extends ComparisonSide {
  /** Returns the cluster to simulate. An import is completed with values of the `other` cluster. */
  readonly simulated: (other: Cluster) => Cluster;
  /** An inventory has no volumes, networks or quorum of a cluster, so only its rows are compared with a design. */
  readonly isInventory?: boolean;
  /** Only for an import without nodes: says what the comparison makes up. */
  readonly madeUp?: string | undefined;
}

export interface ImportedSide extends ComparedSide {
  /** Returns the cluster with its current owners and states, and with what has failed. */
  readonly current: (design: Cluster | undefined, health: ClusterHealth) => Cluster;
  /** The same after all repairs. */
  readonly repaired: (design: Cluster | undefined) => Cluster;
}

function read(text: string): Cluster {
  return readDesign([createDocument('', text)]).cluster;
}

/** A design as one side of a comparison. */
export function designSide(cluster: Cluster): ComparedSide {
  return { cluster, snapshot: undefined, simulated: () => cluster };
}

/** An import as one side of a comparison. */
export function importedSide(blocks: ImportedBlocks): ImportedSide {
  const drafts = withoutMadeUp(blocks.drafts);
  const cluster = read(writeBlocks(blocks.heading, drafts));
  const snapshot = importSnapshot(drafts);
  const complete = (design: Cluster | undefined, stateOf: 'design' | 'cluster', health?: ClusterHealth): Cluster => {
    const own = health ? draftsWithHealth(blocks.drafts, health) : blocks.drafts;
    const all = design ? completedDrafts(own, { design, real: cluster, snapshot, stateOf }) : own;
    const completed = read(writeBlocks(blocks.heading, health ? withUplinks(all, cluster, health) : all));
    return health ? clusterWithHealth(completed, health, design) : completed;
  };
  const healthy = blocks.health && { ...blocks.health, problems: [], nodeWithoutVote: undefined };
  return {
    cluster,
    snapshot,
    health: blocks.health,
    isInventory: blocks.columns.length > 0,
    madeUp:
      cluster.nodes.all.length === 0
        ? 'The files have no nodes, so failures are simulated on the nodes of the design.'
        : undefined,
    simulated: (other) => complete(other, 'design', healthy),
    current: (design, health) => complete(design, 'cluster', health),
    repaired: (design) => complete(design, 'cluster', healthy),
  };
}
