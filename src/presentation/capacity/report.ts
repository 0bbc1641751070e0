/** Capacity in the report of a design: what is needed, and why. */
import type { HostsNeeded } from '../../analysis/capacity/hosts-needed';
import { perCoreOf } from '../../analysis/capacity/new-nodes';
import { buysNodeHardware } from '../../analysis/capacity/options';
import { type ExplainedSizing, smallestPurchase } from '../../analysis/capacity/sizing';
import { isLoadKnown, storageGaps, uncountedIn } from '../../analysis/capacity/uncounted';
import { servicesOf } from '../../analysis/failures/services';
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, formatMemory, machineOverheadMb } from '../../model/memory';
import { paragraph, formatSome } from '../../util/text';
import type { ReportSection } from '../report/document';
import { describeDynamicMemory, describeUncountedMemory } from '../verdict';
import type { Alternative } from './alternatives';
import { nodeAssumptions, describeLeftOutStorage, describeStorageUnits } from './assumptions';
import { describeUnsizedPools } from './drives';
import { needsTable, printedNeeds } from './needs';
import { describeAlternative, formatRange } from './node-changes';
import { describeDecisive, drawbacksOf, remarksOf, savingsOf } from './remarks';
import { poolSteps } from './resources';
import { reasonLines } from './sentences';
import { describeSizing } from './verdict';

/** The nodes that a design needs, and new ones that would do. */
export interface ReportedSizing extends ExplainedSizing {
  readonly alternatives: readonly Alternative[];
}

/** Returns what the design has and needs, for the first page. The verdict only leads if the table cannot show it. */
export function needsParts(cluster: Cluster, sizing: ExplainedSizing): Partial<ReportSection> {
  const { needed, options, limit, missedTargets } = sizing;
  const [option] = options;
  const answer = smallestPurchase(sizing);
  const { growth, totals } = answer;
  const needs = needsTable(option);
  const { headline, sentence } = describeSizing(cluster, sizing);
  const buysNodes = option !== undefined && buysNodeHardware(option);
  const needsVerdict = !needs || (!buysNodes && (limit !== undefined || missedTargets.length > 0));
  const addsMemory = option?.kind === 'more_memory';
  const priority = savingsOf(sizing).find(({ kind }) => kind === 'priority');
  return {
    lead: needsVerdict
      ? `${headline}. ${sentence}`
      : paragraph(describeLeftOutStorage(cluster), describeUnsizedPools(answer)),
    tables: needs ? [printedNeeds(needs, growth > 0 ? `Needs for ${growth}% growth` : undefined)] : [],
    note: paragraph(
      ...drawbacksOf(answer),
      describeAlternative(options),
      buysNodes && priority && describeDecisive(needed, priority, addsMemory),
      !isLoadKnown(cluster) && 'The size of the nodes is not calculated: their load is not known.',
      ...describeDynamicMemory(cluster),
      uncountedIn(cluster, totals).some(({ missing }) => storageGaps.has(missing)) &&
        'The design does not state the size of all data, so more disk space may be needed.',
      ...describeStorageUnits(answer),
    ),
  };
}

/** Says how the load on the first page is counted. */
function describeBasis(answer: HostsNeeded): readonly string[] {
  const { built, totals, freeSpace, node } = answer;
  if (!isLoadKnown(built)) return [];
  const reserves = formatRange(
    built.nodes.all.map(({ values }) => values.memory_reserve / bytesPerMb),
    formatMemory,
  );
  return [
    `Each running VM takes ${formatMemory(machineOverheadMb)} for Hyper-V, and a node keeps ${reserves} for itself.`,
    node.processors !== undefined && `Each core runs ${Number(perCoreOf(answer).toFixed(2))} virtual processors.`,
    totals.toBuy > 0 && `A volume holds the virtual hard disks and the saved memory, and keeps ${freeSpace}% free.`,
    totals.whole.length > 0 && `Counted with their whole size: ${formatSome(totals.whole.map(({ name }) => name))}.`,
  ].filter((text) => typeof text === 'string');
}

/** Returns the section *What is needed*; nothing if the design has no services. */
export function sizingSections(cluster: Cluster, sizing: ExplainedSizing | undefined): readonly ReportSection[] {
  if (!sizing || servicesOf(cluster).length === 0) return [];
  const { headline, sentence } = describeSizing(cluster, sizing);
  const answer = smallestPurchase(sizing);
  const tables = poolSteps(answer).map((pool) => ({
    head: [pool.title, 'Space', 'Basis'],
    numbers: [1],
    rows: pool.steps.map(({ name, size, why }) => [name, size, why]),
  }));
  const list = [
    ...remarksOf(sizing),
    ...reasonLines(sizing),
    ...describeBasis(answer),
    ...describeUncountedMemory(cluster),
    ...nodeAssumptions(cluster, answer).map(({ text }) => text),
  ];
  return [{ title: 'What is needed', lead: `${headline}. ${sentence}`, tables, list }];
}
