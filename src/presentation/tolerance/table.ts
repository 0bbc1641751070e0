/** The table of failure tolerance: a row for each fault, a column for each service. */
import type { Fault } from '../../analysis/failures/faults';
import type { Service } from '../../analysis/failures/services';
import { includesAll } from '../../analysis/failures/untested';
import { servicesDown, type Effect, type EffectsPlan, type FailureEffects } from '../../analysis/tolerance/effects';
import { formatRounded } from '../../model/duration';
import { formatMemory, runningMb } from '../../model/memory';
import type {
  ToleranceCell,
  ToleranceColumn,
  ToleranceRow,
  ToleranceTable,
  ToleranceTone,
} from '../../protocol/tolerance';
import { formatNumber } from '../../util/text';
import { afterSettling, describeRecoverySteps, faultLabel, formatServiceCount, serviceNouns } from '../verdict';
import { groupTable, effectTone, type TableGrouping } from './grouping';
import { downtimeList, singlePointList, singlePointsIn } from './lists';
import {
  describeEffect,
  faultsIn,
  pluralOfKind,
  toleranceAssumptions,
  toleranceVerdict,
  untestedIn,
  type ToleranceResults,
} from './verdict';

const maxRows = 500;

/** Names of services in a cell. */
const maxNames = 5;

const worstFirst: readonly ToleranceTone[] = ['down', 'unprotected', 'restarts'];

function servicesAt({ services }: EffectsPlan, positions: readonly number[]): readonly Service[] {
  return positions.flatMap((position) => services[position] ?? []);
}

/** A cell shows the worst of the effects on the services of its column. */
function cellOf(plan: EffectsPlan, column: number, effects: readonly Effect[]): ToleranceCell {
  const tone = worstFirst.find((one) => effects.some((effect) => effectTone(effect) === one)) ?? 'down';
  const worst = effects.filter((effect) => effectTone(effect) === tone);
  const services = servicesAt(
    plan,
    worst.map(({ service }) => service),
  );
  const outage_ms = worst.reduce((longest, effect) => Math.max(longest, effect.outage_ms), 0);
  return {
    column,
    tone,
    services: services.length,
    outage_ms,
    outage: formatRounded(outage_ms),
    names: tone === 'restarts' ? [] : services.slice(0, maxNames).map(({ name }) => name),
    sentence:
      describeEffect(services, tone, outage_ms) +
      (worst.every(({ start_ms }) => start_ms > 0) ? `, ${afterSettling}` : ''),
  };
}

/**
 * Returns the place of a row in the table: the failures that keep services down, those of nodes first; then those that
 * interrupt some, sites and racks first; then those without an outage, and those that were not tested.
 */
function rankOf(faults: readonly Fault[], { effects }: FailureEffects, isUntested: boolean): number {
  const isOfNodes = faults.every(({ kind }) => kind === 'node');
  const isLocation = faults.some(({ kind }) => kind === 'site' || kind === 'rack');
  const isDown = servicesDown({ effects }).length > 0;
  return [
    isDown && isOfNodes && faults.length <= 1,
    isDown && faults.length === 1,
    isDown,
    effects.some(({ outcome }) => outcome === 'unprotected'),
    !isUntested && isLocation && effects.length > 0,
    !isUntested && effects.length > 0,
    !isUntested,
    true,
  ].indexOf(true);
}

/** Returns `Sales stays down: 2 steps recover it`. A search hides effects, so they are taken from the results. */
function describeRecoveryOf({ plan, found }: ToleranceResults, { faults, recovery }: FailureEffects): string {
  if (!recovery) return '';
  const downIn = (failure: FailureEffects | undefined): readonly number[] =>
    failure?.effects.filter(({ outcome }) => outcome !== 'interrupted').map(({ service }) => service) ?? [];
  const downAnyway = new Set(downIn(found.find((one) => one.faults.length === 0)));
  const down = downIn(found.find((one) => one.faults === faults)).filter((service) => !downAnyway.has(service));
  return `${describeEffect(servicesAt(plan, down), 'down', 0)}: ${describeRecoverySteps(recovery)}`;
}

function rowsOf(results: ToleranceResults, { rows, columns }: TableGrouping): readonly ToleranceRow[] {
  const { cluster, plan } = results;
  const columnOf = new Map(columns.flatMap((column, position) => column.map((service) => [service, position])));
  const untested = untestedIn(results);
  const ranked = rows.map((alike) => {
    // Of equivalent failures, the one that affects the most services is shown.
    const first = alike.reduce((one, other) => (other.effects.length > one.effects.length ? other : one));
    const faults = faultsIn(plan, first);
    const isUntested = untested.some((one) => includesAll(faults, one));
    return {
      alike,
      first,
      faults,
      isUntested,
      rank: rankOf(faults, first, isUntested),
      down: servicesDown(first).length,
    };
  });
  ranked.sort((one, other) => one.rank - other.rank || other.down - one.down);
  return ranked.slice(0, maxRows).map(({ alike, first, faults, isUntested }) => {
    const byColumn = new Map<number, Effect[]>();
    for (const effect of first.effects) {
      const column = columnOf.get(effect.service);
      if (column === undefined) continue;
      const effects = byColumn.get(column) ?? [];
      effects.push(effect);
      byColumn.set(column, effects);
    }
    const kind = faults.length === 1 ? faults[0]?.kind : undefined;
    const names = faults.map((one) => faultLabel(cluster, one)).join(' + ');
    const count = `${formatNumber(alike.length)} ${kind ? pluralOfKind(kind) : 'combinations'}`;
    return {
      id: first.faults.join('+'),
      failures: alike.length,
      name: alike.length > 1 ? count : names || 'No failure',
      detail: alike.length > 1 ? `such as ${names}` : (kind ?? ''),
      down: isUntested ? null : first.effects.filter(({ outcome }) => outcome !== 'interrupted').length,
      recovery: describeRecoveryOf(results, first),
      cells: [...byColumn].map(([column, effects]) => cellOf(plan, column, effects)),
    };
  });
}

function columnOf(plan: EffectsPlan, positions: readonly number[]): ToleranceColumn {
  const services = servicesAt(plan, positions);
  const { name = '', kind = 'group', machine } = services[0] ?? {};
  const column = { id: `${positions[0] ?? ''}`, services: services.length };
  if (services.length > 1) return { ...column, name: formatServiceCount(services, 'VM'), detail: `such as ${name}` };
  return {
    ...column,
    name,
    detail: machine ? formatMemory(runningMb([machine])) : serviceNouns[kind],
  };
}

/** Returns the services by the node that they start on, so that the cells of a node are side by side. */
function servicesInOrder({ cluster, plan }: ToleranceResults): readonly Service[] {
  const order = new Map(cluster.nodes.all.map(({ key }, position) => [key, position]));
  const nodeOf = ({ group, machine }: Service): number =>
    order.get((group ? group.values.owner : machine?.values.host)?.key ?? '') ?? order.size;
  return plan.services.toSorted((one, other) => nodeOf(one) - nodeOf(other));
}

/**
 * Applies the search: returns the services with that name or, if there are none, the failures of elements with that
 * name.
 */
function searched(results: ToleranceResults): {
  readonly found: readonly FailureEffects[];
  readonly services: readonly number[];
} {
  const { found, plan, words } = results;
  const wanted = words.trim().toLowerCase();
  const all = servicesInOrder(results);
  const named = all.filter(({ name }) => name.toLowerCase().includes(wanted)).map(({ position }) => position);
  if (wanted === '') return { found, services: named };
  if (named.length === 0) {
    const failures = found.filter((one) => faultsIn(plan, one).some(({ key }) => key.includes(wanted)));
    const affected = new Set(failures.flatMap(({ effects }) => effects.map(({ service }) => service)));
    return { found: failures, services: all.map(({ position }) => position).filter((one) => affected.has(one)) };
  }
  const shown = new Set(named);
  const reduced = found.map((one) => ({ ...one, effects: one.effects.filter(({ service }) => shown.has(service)) }));
  return { found: reduced.filter(({ effects }) => effects.length > 0), services: named };
}

/** Puts the columns first whose services stay down after the loss of nodes, then after other failures. */
function downFirst({ plan, found }: ToleranceResults, { rows, columns }: TableGrouping): TableGrouping {
  const isOfNodes = (failure: FailureEffects): boolean => faultsIn(plan, failure).every(({ kind }) => kind === 'node');
  const sets = [found.filter(isOfNodes), found].map((some) => new Set(some.flatMap(servicesDown)));
  const ranks = new Map(
    columns.map((column) => [column, sets.filter((set) => column.some((one) => set.has(one))).length]),
  );
  return { rows, columns: columns.toSorted((one, other) => (ranks.get(other) ?? 0) - (ranks.get(one) ?? 0)) };
}

function notesOf({ rows }: TableGrouping): readonly string[] {
  return rows.length > maxRows
    ? [`The first ${maxRows} of ${formatNumber(rows.length)} rows are shown. Search for a name to see others.`]
    : [];
}

/** Returns the table of the results so far, short enough to be read whatever the size of the design. */
export function toleranceTable(
  id: number,
  results: ToleranceResults,
): { readonly table: ToleranceTable; readonly grouping: TableGrouping } {
  const { cluster, failures, kinds, plan, done, state } = results;
  const shown = searched(results);
  const kindOf = (failure: FailureEffects): string =>
    faultsIn(plan, failure)
      .map(({ kind }) => kind)
      .join('+');
  const grouping = downFirst(results, groupTable(shown.found, kindOf, shown.services));
  const points = singlePointsIn(results);
  const verdict = toleranceVerdict(results);
  const table = {
    id,
    cluster: cluster.name,
    failures,
    kinds,
    done,
    total: plan.total,
    verdict,
    assumptions: toleranceAssumptions(results),
    isWorking: state === 'working',
    columns: grouping.columns.map((column) => columnOf(plan, column)),
    rows: rowsOf(results, grouping),
    singlePoints: singlePointList(results, grouping, points, verdict),
    downtimes: downtimeList(results, verdict),
    notes: notesOf(grouping),
  };
  return { table, grouping };
}
