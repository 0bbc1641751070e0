/** Who is off during a plan and why, as the command and the report list it. */
import type { PlannedOutage } from '../../analysis/maintenance/interruptions';
import type { Maintenance } from '../../analysis/maintenance/plan';
import type { Cluster } from '../../model/cluster';
import { groupBy } from '../../util/arrays';
import { formatCount, formatSome } from '../../util/text';
import { details, table, type Printout } from '../printout';
import { formatPeriods, outageRows, type OutageRow } from './outage-rows';
import { formatLengths, groupInterruptions } from './sentences';

export const outageHead = ['Interrupted', 'When', 'Length'] as const;

/** More lines and names are counted. */
const maxLines = 10;
const maxNamesInLine = 3;

/** Returns the cells of some rows. Rows with the same times share a line, which has at most `maxNames` names. */
export function outageCells(rows: readonly OutageRow[], maxNames: number): readonly (readonly string[])[] {
  return Array.from(groupBy(rows, formatPeriods), ([when, alike]) => [
    formatSome(
      alike.map(({ name }) => name),
      maxNames,
    ),
    when,
    formatLengths(...alike.map(({ periods }) => periods)),
  ]);
}

/** The steps say why a plan shuts something down. */
function hasInstruction({ steps }: Maintenance, { why, staysDown, service }: PlannedOutage): boolean {
  if (staysDown) return false;
  return why === 'stopped' || steps.some(({ stoppedFirst }) => stoppedFirst.some((group) => group === service.group));
}

/** Returns a line for each reason, after the names of the services. */
export function reasonLines(cluster: Cluster, plan: Maintenance, maxNames: number): readonly string[] {
  return groupInterruptions(cluster, plan).flatMap(({ explanation, interruptions }) => {
    const names = interruptions.filter((outage) => !hasInstruction(plan, outage)).map(({ service }) => service.name);
    return names.length > 0 ? `${formatSome(names, maxNames)}: ${explanation}` : [];
  });
}

/** Returns the table of the command. With `--verbose` it has a line for each service, also for those of applications. */
export function outageTable(cluster: Cluster, plan: Maintenance, start: string): Printout {
  const { applications, others } = outageRows(cluster, plan, start);
  const rows = [...applications, ...others];
  if (rows.length === 0) return [];
  const lineOf = (row: OutageRow, indent = ''): readonly string[] => [
    indent + row.name,
    formatPeriods(row),
    formatLengths(row.periods),
  ];
  const all = rows.flatMap((row) => [lineOf(row), ...row.services.map((service) => lineOf(service, '  '))]);
  const alike = [...groupBy(rows, formatPeriods).values()];
  const rest = alike.slice(maxLines).flat();
  const brief = [
    table(outageCells(alike.slice(0, maxLines).flat(), maxNamesInLine), { head: outageHead }),
    ...(rest.length > 0 ? [`  … and ${formatCount(rest.length, 'other')}.`] : []),
  ];
  const isComplete =
    all.length === rows.length && rest.length === 0 && alike.every(({ length }) => length <= maxNamesInLine + 1);
  return isComplete ? brief : details('the times of each role', [table(all, { head: outageHead })], brief);
}
