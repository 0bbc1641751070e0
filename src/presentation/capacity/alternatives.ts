/** The table of alternatives for the page, the command line and the report, and the words for taking one. */
import { isNoBetter, type UsualNodes } from '../../analysis/capacity/alternatives';
import type { DecidingMachine } from '../../analysis/capacity/decisive';
import { drivesInEachNode } from '../../analysis/capacity/drives';
import { hasEqualNodes } from '../../analysis/capacity/equal-nodes';
import { limitingFactorOf, type HostsNeeded } from '../../analysis/capacity/hosts-needed';
import { perCoreOf } from '../../analysis/capacity/new-nodes';
import type { PurchaseOption } from '../../analysis/capacity/options';
import { byFewestCores, isAsGood, keepsAll, minLicensedCores, purchaseOf } from '../../analysis/capacity/purchase';
import type { ExplainedSizing } from '../../analysis/capacity/sizing';
import { isTested } from '../../analysis/capacity/tolerance';
import type { NodesNotUsed, UsedNodes } from '../../analysis/rules/capacity/use-nodes';
import type { Progress } from '../../analysis/progress';
import { sizeUnits } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, formatMemory, recommendedReserve } from '../../model/memory';
import { hasPool } from '../../model/pools';
import { coresOf } from '../../model/processors';
import type { AlternativeRow, CapacityAlternatives, NodeSizeView } from '../../protocol/capacity';
import { distinct, present } from '../../util/arrays';
import { formatCount, formatNumber, formatSome, paragraph } from '../../util/text';
import { assumed } from '../assumptions';
import { heading, table, type Printout } from '../printout';
import type { ReportSection, ReportTable } from '../report/document';
import { formatNodes, formatRange } from './node-changes';
import { describeCorrections, describeGivenUp, describeResiliencyChanges, describeStopped } from './remarks';
import { describeLimit, describeLostTargets, describeUnknownLoad, formatTested } from './sentences';

/** A row of the table. */
export interface Alternative {
  readonly needed: HostsNeeded;
  readonly origin: AlternativeRow['origin'];
  readonly decidedBy?: DecidingMachine | undefined;
  /** Whether the unequal nodes of the design all get the size of the largest. */
  readonly makesEqual?: boolean;
}

/** Checks whether two answers would have one buy the same. */
export function isSameAnswer(one: HostsNeeded, other: HostsNeeded): boolean {
  const keyOf = ({ count, node, built, withoutWitness }: HostsNeeded): string =>
    [
      count,
      node.memory,
      coresOf(node),
      JSON.stringify(node.own),
      drivesInEachNode(built),
      withoutWitness !== undefined,
    ].join();
  return keyOf(one) === keyOf(other);
}

/** Returns the row of the answer for a design. */
export function designRow(cluster: Cluster, needed: HostsNeeded): Alternative {
  if (cluster.nodes.all.length === 0) return { origin: 'usual', needed };
  if (needed.keepsNodes) return { origin: 'upgrade', needed };
  return { origin: 'design', needed, makesEqual: !needed.node.own && !hasEqualNodes(cluster) };
}

/** Returns the other ways to extend today's nodes: more memory in place of nodes, and more nodes in place of drives. */
export function extensionRows({ upgrade, remarks }: ExplainedSizing): readonly Alternative[] {
  return [
    ...present(upgrade).map((needed): Alternative => ({ origin: 'upgrade', needed })),
    ...present(remarks.todaysDrives).map((needed): Alternative => ({ origin: 'drives', needed })),
  ];
}

/**
 * Returns the rows that a printed table has beside the usual sizes. The answer for a design is among them if it proposes
 * new nodes or more memory, or adds drives: its row is then compared with the one for today's drives.
 */
export function rowsOfAnswer(cluster: Cluster, sizing: ExplainedSizing): readonly Alternative[] {
  const { needed } = sizing;
  const others = extensionRows(sizing);
  const row = designRow(cluster, needed);
  return row.origin !== 'design' || needed.addedDrives.length > 0 ? [row, ...others] : others;
}

/**
 * Returns the usual sizes together with `own`, which are always shown. The fewest cores to license come first. A usual
 * size is left out if the `answer` beats it, or a typed size that is planned in the same way.
 */
export function listAlternatives(
  usual: readonly UsualNodes[],
  own: readonly Alternative[],
  answer: HostsNeeded,
): readonly Alternative[] {
  const typed = own.filter(({ origin }) => origin === 'typed').map(({ needed }) => needed);
  const rivals = typed.filter((needed) => isPlannedAsNew(needed, usual) && keepsAll(needed)).map(purchaseOf);
  const best = usual.filter((needed) => {
    const purchase = purchaseOf(needed);
    const isBeaten = isNoBetter(needed, answer) && !isSameAnswer(needed, answer);
    return purchase && !isBeaten && !rivals.some((rival) => isAsGood(rival, purchase));
  });
  const all = [...own, ...best.map((needed): Alternative => ({ needed, origin: 'usual' }))];
  return all
    .filter((one) => one === all.find(({ needed }) => isSameAnswer(needed, one.needed)))
    .map((row) => ({ ...row, decidedBy: usual.find((needed) => isSameAnswer(needed, row.needed))?.decidedBy }))
    .sort((one, other) => byFewestCores(one.needed, other.needed));
}

function isPlannedAsNew(needed: HostsNeeded, usual: readonly HostsNeeded[]): boolean {
  const { memory, reserve } = needed.node;
  const isAlike = coresOf(needed.node) !== undefined && usual.every((one) => perCoreOf(one) === perCoreOf(needed));
  return isAlike && reserve >= recommendedReserve(memory, hasPool(needed.built));
}

/** Returns `768 GB` or `5.25 TB`. */
function formatSize(bytes: number): string {
  return bytes < sizeUnits.TB ? formatMemory(bytes / bytesPerMb) : `${Number((bytes / sizeUnits.TB).toFixed(2))} TB`;
}

const originLabels = {
  usual: '',
  typed: 'your size',
  design: 'today’s size',
  drives: 'today’s drives',
  upgrade: 'with more memory',
} as const;

/** Returns the size of the nodes of an answer, in GB. */
export function nodeSizeView({ node }: HostsNeeded): NodeSizeView {
  return { memory: node.memory / sizeUnits.GB, cores: coresOf(node) ?? null };
}

function alternativeRow({ needed, origin, makesEqual }: Alternative): AlternativeRow {
  const { count, node, withoutWitness } = needed;
  const [purchase, cores] = [purchaseOf(needed), coresOf(node)];
  const sizes = needed.built.nodes.all.map(({ values }) => values);
  const label = makesEqual ? 'all like the largest' : originLabels[origin];
  return {
    origin,
    size: nodeSizeView(needed),
    nodes: count === undefined ? 'none' : formatNumber(count),
    remark: [
      ...(withoutWitness ? ['and a witness'] : []),
      ...(label ? [label] : []),
      ...(needed.corrections ? ['with added settings'] : []),
      ...(needed.resiliencyChanges.length > 0 ? ['with new volumes'] : []),
      ...(needed.preempts ? ['with preemption'] : []),
      ...(needed.lostTargets.length > 0 ? ['misses a target'] : []),
      ...distinct(needed.givenUp.map(({ fault }) => `less without a ${fault.kind}`)),
    ].join(', '),
    memory: formatRange(
      sizes.map(({ memory = 0 }) => memory),
      formatSize,
    ),
    cores:
      cores === undefined
        ? '–'
        : formatRange(
            sizes.map((size) => coresOf(size) ?? cores),
            formatNumber,
          ),
    drives: String(drivesInEachNode(needed.built) ?? ''),
    licensed: purchase && cores !== undefined ? formatNumber(purchase.licensedCores) : '–',
  };
}

/** Names the virtual machine that decides the memory of a row; empty if none does. */
function describeDecidingMachine(alternatives: readonly Alternative[]): string {
  const { needed, decidedBy } = alternatives.find((row) => row.decidedBy) ?? {};
  if (!needed || !decidedBy) return '';
  const { name, memoryMb, smallerMemory, doesPriorityHelp } = decidedBy;
  const smaller = formatSize(smallerMemory);
  return paragraph(
    `${name} (${formatMemory(memoryMb)}${needed.growth > 0 ? ' with growth' : ''}) decides the memory of ${formatCount(needed.built.nodes.all.length, 'node')}.`,
    `With ${smaller} in each, the total would be enough, but no node would have enough free for this VM.`,
    doesPriorityHelp &&
      `With priority = high for its role, ${smaller} would do, but a failover could then stop VMs of lower priority.`,
  );
}

/** Says what the rows assume. Their limit for processors is only named if it matters, and `shown` has another. */
export function describeAlternatives(alternatives: readonly Alternative[], shown?: HostsNeeded): readonly string[] {
  const usual = alternatives.filter(({ origin }) => origin === 'usual').map(({ needed }) => needed);
  const [first] = usual;
  if (!first) return [];
  const nodes = usual.map(({ node }) => node);
  const [sizes, reserves] = [nodes.map(({ memory }) => memory), nodes.map(({ reserve }) => reserve)];
  const isShown = shown?.node.processors !== undefined && perCoreOf(shown) === perCoreOf(first);
  const matters = usual.some(
    (one) => limitingFactorOf(one) === 'processors' || (one.node.cores ?? 0) > minLicensedCores,
  );
  const limit = matters && !isShown ? `, and runs ${perCoreOf(first)} virtual processors on a core` : '';
  return [
    `Among the alternatives, a node of ${formatRange(sizes, formatSize)} keeps ${formatRange(reserves, formatSize)} for itself${limit}.`,
    ...(usual.some(describeStopped) ? ['Some of these nodes are too small for a VM that is stopped.'] : []),
    `Windows Server is licensed for every core, and at least ${minLicensedCores} in a node.`,
  ];
}

/** Returns the view of the page. `progress`: how many sizes have been found, until the search ends. */
export function alternativesView(
  alternatives: readonly Alternative[],
  selected: HostsNeeded,
  progress?: Progress,
): CapacityAlternatives {
  const order = alternatives.every(
    ({ needed }) => needed.count !== undefined && needed.failures > 0 && isTested(needed.built, needed),
  )
    ? 'all survive; the fewest cores to license first'
    : 'the fewest cores to license first';
  return {
    part: 'alternatives',
    remark: progress ? `${progress.done} of up to ${formatCount(progress.total, 'size')} found…` : order,
    rows: alternatives.map(alternativeRow),
    note: describeDecidingMachine(alternatives),
    assumptions: describeAlternatives(alternatives, selected).map(assumed),
  };
}

function alternativesTable(alternatives: readonly Alternative[]): ReportTable {
  const rows = alternatives.map(alternativeRow);
  const ifPool = <T>(cell: T): readonly T[] => (rows.some(({ drives }) => drives !== '') ? [cell] : []);
  return {
    head: ['Nodes', 'Memory of each', 'Cores of each', ...ifPool('Drives of each'), 'Cores to license'],
    numbers: [1, 2, 3, ...ifPool(4)],
    rows: rows.map(({ nodes, remark, memory, cores, drives, licensed }) => [
      remark === '' ? nodes : `${nodes} ${remark.startsWith('and') ? remark : `(${remark})`}`,
      ...[memory, cores, ...ifPool(drives), licensed],
    ]),
  };
}

function describeSurvived([first]: readonly Alternative[]): string {
  if (!first) return '';
  const { failures, growth, built } = first.needed;
  const tested = failures > 0 && formatTested(built, first.needed);
  return `${tested ? ` that survive ${tested}` : ''}${growth > 0 ? ` with ${growth}% growth` : ''}`;
}

/** Returns the section of the report; nothing if its rows only repeat the purchases. */
export function alternativesSections(
  alternatives: readonly Alternative[],
  options: readonly PurchaseOption[],
): readonly ReportSection[] {
  if (alternatives.every(({ needed }) => options.some(({ answer }) => isSameAnswer(answer, needed)))) return [];
  const lead = `Nodes${describeSurvived(alternatives)}, the fewest cores to license first.`;
  return [
    {
      title: 'Alternatives',
      lead,
      tables: [alternativesTable(alternatives)],
      note: describeDecidingMachine(alternatives),
      list: describeAlternatives(alternatives),
    },
  ];
}

/** Formats the table in aligned columns; empty without alternatives. */
export function alternativesText(alternatives: readonly Alternative[]): Printout {
  if (alternatives.length === 0) return [];
  const { head, rows, numbers } = alternativesTable(alternatives);
  const title = `Alternatives${describeSurvived(alternatives)}, the fewest cores to license first:`;
  const note = describeDecidingMachine(alternatives);
  return [heading(title), table(rows, { head, numbers }), ...(note ? [note] : [])];
}

/** Says what has changed in the design. */
export function describeUsedNodes(needed: HostsNeeded, used: UsedNodes): string {
  const { design, notes, brokenScenarios, warnings, givenUp, lostTargets } = used;
  const unknown = describeUnknownLoad(design.cluster);
  const codes = distinct(warnings.map(({ code }) => code));
  const broken = formatSome(brokenScenarios.map((name) => `“${name}”`));
  return paragraph(
    `The design now has ${formatNodes(design.cluster.nodes.all, 'node')}.`,
    ...notes,
    unknown && `Their size is not checked: ${unknown}.`,
    describeGivenUp(givenUp),
    describeLostTargets(lostTargets),
    describeResiliencyChanges(needed),
    describeStopped(needed),
    codes.length > 0 && `The design has new warnings: ${formatSome(codes)}.`,
    brokenScenarios.length === 1 && `The scenario ${broken} no longer passes.`,
    brokenScenarios.length > 1 && `The scenarios ${broken} no longer pass.`,
  );
}

/** Says why the design stays as it is. */
export function describeNodesNotUsed(result: NodesNotUsed): string {
  const lead = 'The nodes cannot be written into the design';
  if ('refused' in result) return `${lead}. ${result.refused}`;
  if ('corrections' in result) return paragraph(`${lead}.`, describeCorrections(result));
  return 'error' in result
    ? `${lead}, because it would then have an error: ${result.error.message} Change that first, or edit the nodes by hand.`
    : `${lead}, because it would not survive with them. ${describeLimit(result.limit)} Edit the nodes by hand.`;
}
