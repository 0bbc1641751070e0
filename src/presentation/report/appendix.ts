/** The appendix of the report: the virtual machines, what an import has left out, the findings and the assumptions. */
import type { ReportedFailures } from '../../analysis/tolerance/report';
import type { Diagnostic } from '../../interchange/diagnostics';
import { sizeUnits } from '../../language/schema/units';
import { hasAdapters } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { isAssumed, isStated, leftOutCommentsOf } from '../../model/stated';
import { distinct, sumBy } from '../../util/arrays';
import { formatNumber } from '../../util/text';
import {
  machineColumnsOf,
  machineRowsOf,
  usualColumns,
  type ColumnDefinition,
  type MachineRow,
} from '../machine-table/columns';
import { assumedBootTime, assumptionsOfTargets } from '../targets/verdict';
import { assumptionsOfFailures } from '../tolerance/single-faults';
import { markAssumed, markedName } from './assumed';
import { reportSection, type ReportSection, type ReportTable } from './document';

/** The columns of the table of virtual machines that fit on a page, beside name and node. */
const machineColumns = [
  'memory',
  'memory_demand',
  'processors',
  'storage',
  'volume',
  'priority',
  'tier',
  'protected_by',
];

function hasTotal({ head: { kind } }: ColumnDefinition): boolean {
  return kind === 'size' || kind === 'count';
}

function formatTotal(column: ColumnDefinition, rows: readonly MachineRow[]): string {
  const known = hasTotal(column) ? rows.map(column.cellOf).filter(({ amount }) => amount !== undefined) : [];
  if (known.length === 0) return '';
  const total = sumBy(known, ({ amount }) => amount);
  const text =
    column.head.kind === 'size' ? `${formatNumber(Math.round(total / sizeUnits.GB))} GB` : formatNumber(total);
  return known.length < rows.length ? `at least ${text}` : text;
}

function machineTable(design: Design, { hosts }: ReportedFailures): ReportTable {
  const { cluster } = design;
  const [all, usual, defined] = [machineRowsOf(design), usualColumns(cluster), machineColumnsOf(cluster)];
  const columns = machineColumns.flatMap((key) =>
    defined.filter(({ head }) => head.key === key && usual[key] !== false),
  );
  const rows = all.map((row) => [
    markedName(row.machine),
    cluster.nodes.get(hosts.get(row.machine))?.name ?? (hosts.size > 0 ? 'not running' : ''),
    ...columns.map(({ head, cellOf }) => markAssumed(cellOf(row).text, isAssumed(row.machine, head.key))),
  ]);
  const sumRows = (label: string, some: readonly MachineRow[]): readonly string[][] =>
    some.length > 0
      ? [[`${formatNumber(some.length)} ${label}`, '', ...columns.map((column) => formatTotal(column, some))]]
      : [];
  const running = all.filter(({ machine }) => hosts.has(machine));
  const sums = [...sumRows('in total', all), ...(running.length < all.length ? sumRows('running', running) : [])];
  return {
    head: ['Virtual machine', 'Node', ...columns.map(({ head }) => head.label)],
    numbers: columns.flatMap((column, index) => (hasTotal(column) ? index + 2 : [])),
    rows: [...rows, ...sums],
    sums: sums.length,
    descriptions: all.map(({ machine, group }) => machine.values.description ?? group?.values.description),
  };
}

function findingTable(diagnostics: readonly Diagnostic[]): ReportTable {
  const rows = diagnostics.map(({ severity, message, code, range: { start }, related }) => {
    // The figures and reasons of a finding are the related information at its own place.
    const details = related.filter(
      ({ range }) => range.start.line === start.line && range.start.character === start.character,
    );
    return [severity, [message, ...details.map((detail) => detail.message)].join(' '), code];
  });
  return { head: ['Severity', 'Finding', 'Rule'], numbers: [], rows };
}

/** Lists what a customer could correct. The assumptions of the engine are in the manual. */
export function reportAssumptions(cluster: Cluster, failures: ReportedFailures): readonly string[] {
  const machine = cluster.virtualMachines.all.find((element) => !isStated(cluster, element, 'boot_time'));
  const ofTargets = failures.targets ? assumptionsOfTargets(cluster, failures.targets) : [];
  return distinct([
    ...[...ofTargets, ...assumptionsOfFailures(cluster, failures)].map(({ text }) => text),
    ...(machine ? [assumedBootTime(machine).text] : []),
    `Processor load, storage performance and ${hasAdapters(cluster) ? 'the network beyond its switches' : 'switches and cables'} are not part of the design.`,
    'Failures are simulated, not provoked on a real cluster.',
  ]);
}

export function appendixSections(
  design: Design,
  failures: ReportedFailures,
  diagnostics: readonly Diagnostic[],
): readonly ReportSection[] {
  const { cluster } = design;
  return [
    reportSection('Virtual machines', { tables: [machineTable(design, failures)] }),
    reportSection('Left out by the import', { list: cluster.settings ? leftOutCommentsOf(cluster.settings) : [] }),
    reportSection('Findings', { tables: [findingTable(diagnostics)] }),
    reportSection('Assumptions', { list: reportAssumptions(cluster, failures) }),
  ];
}
