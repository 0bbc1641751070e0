/** Capacity in the report of a design: what is needed, and why. */
import type { HostsNeeded } from '../../analysis/capacity/hosts-needed';
import { areNodesEnough, type ExplainedSizing } from '../../analysis/capacity/sizing';
import { smallestPurchase } from '../../analysis/capacity/todays-nodes';
import { isLoadKnown, storageGaps, uncountedIn } from '../../analysis/capacity/uncounted';
import { servicesOf } from '../../analysis/failures/services';
import type { Cluster } from '../../model/cluster';
import { formatCount, paragraph } from '../../util/text';
import type { ReportSection } from '../report/document';
import { describeDynamicMemory, describeUncountedMemory } from '../verdict';
import type { Alternative } from './alternatives';
import { nodeAssumptions } from './assumptions';
import { describeNodeChanges } from './node-changes';
import { describeDecisive, describeResiliencyChanges, describeSmallDisks, drawbacksOf, remarksOf } from './remarks';
import { poolSteps, resourceRows, resourcesTitle } from './resources';
import { reasonLines } from './sentences';
import { formatNeed, sizingVerdict } from './verdict';

/** The nodes that a design needs, and new ones that would do. */
export interface ReportedSizing extends ExplainedSizing {
  readonly alternatives: readonly Alternative[];
}

/** Returns the smallest purchase. If today's nodes cannot be extended, the first alternative replaces them. */
export function nodesToOrder(sizing: ReportedSizing): HostsNeeded {
  const options = [smallestPurchase(sizing), ...sizing.alternatives.map(({ needed }) => needed)];
  return options.find(({ count }) => count !== undefined) ?? sizing.needed;
}

/** Says that the nodes of the design are enough, or else what they have and need. */
export function orderLead(cluster: Cluster, sizing: ReportedSizing): string {
  const { needed, upgrade } = sizing;
  const ordered = nodesToOrder(sizing);
  const have = cluster.nodes.all.length;
  if (have === 0 || ordered.count === undefined || servicesOf(cluster).length === 0) return '';
  const grown = needed.growth > 0 ? ` after ${needed.growth}% growth` : '';
  // The table below has the units of vendors.
  const smallDisks = describeSmallDisks(ordered, ' in Windows');
  if (areNodesEnough(sizing)) {
    const nodes = have === 1 ? 'node of the design is' : `${have} nodes of the design are`;
    return paragraph(`The ${nodes} enough${isLoadKnown(cluster) ? '' : ' in number'}${grown}.`, smallDisks);
  }
  const changes = paragraph(
    ordered.count !== have && `It has ${formatCount(have, 'node')}, and needs ${ordered.count}.`,
    ordered.withoutWitness && 'It needs a witness.',
    describeNodeChanges(cluster, ordered),
  );
  const placed = sizing.countAsPlaced === have ? ' if the cluster places the roles itself' : '';
  return paragraph(
    changes && `The design is not enough${grown}${placed}.`,
    changes,
    upgrade &&
      (needed.count ?? 0) > have &&
      paragraph(
        `Without more memory, ${formatNeed(cluster, needed, { namesStorage: false })}.`,
        describeResiliencyChanges(needed),
      ),
    smallDisks,
  );
}

/** Says what the table to order from does not show. */
export function orderRemarks(cluster: Cluster, sizing: ReportedSizing): readonly string[] {
  const { needed, today, remarks } = sizing;
  const ordered = nodesToOrder(sizing);
  const { state, title, detail } = sizingVerdict(cluster, sizing);
  const isUnchanged = today?.addedDrives.length === 0 && !today.withoutWitness;
  const isShort = ordered.count === undefined || (state === 'failed' && isUnchanged);
  const priority = remarks.decisive.find(({ kind }) => kind === 'priority');
  return [
    isShort && `${title}. ${detail}`,
    !today && priority && describeDecisive(needed, priority),
    !isLoadKnown(cluster) && 'The size of the nodes is that of the design: their load is not known.',
    ...drawbacksOf(ordered),
    ...describeDynamicMemory(cluster),
    uncountedIn(cluster, needed.totals).some(({ missing }) => storageGaps.has(missing)) &&
      'The design does not state the size of all data, so more disk space may be needed.',
  ].filter((text) => typeof text === 'string');
}

/** Returns the section *What is needed*; nothing if the design has no services. */
export function sizingSections(cluster: Cluster, sizing: ExplainedSizing | undefined): readonly ReportSection[] {
  if (!sizing || servicesOf(cluster).length === 0) return [];
  const { needed } = sizing;
  const { title, detail } = sizingVerdict(cluster, sizing);
  const ordered = smallestPurchase(sizing);
  const resources = {
    head: [resourcesTitle(ordered), 'Needed', 'Available', 'Basis'],
    numbers: [1, 2],
    rows: resourceRows(ordered, { showsVolumes: false }).map((row) => [
      row.name,
      row.needed,
      row.available ?? '',
      row.why,
    ]),
  };
  const pools = poolSteps(ordered).map((pool) => ({
    head: [pool.title, 'Space', 'Basis'],
    numbers: [1],
    rows: pool.steps.map(({ name, size, why }) => [name, size, why]),
  }));
  const list = [
    ...remarksOf(sizing),
    ...reasonLines(sizing),
    ...describeUncountedMemory(cluster),
    ...(needed.totals.toBuy > 0 ? ['Sizes are binary here, as Windows shows them: 1 TB is 1.1 TB of a vendor.'] : []),
    ...nodeAssumptions(cluster, needed).map(({ text }) => text),
  ];
  return [
    {
      title: 'What is needed',
      lead: `${title}. ${detail}`,
      tables: [...(resources.rows.length > 0 ? [resources] : []), ...pools],
      list,
    },
  ];
}
