/** The table of failure tolerance: a row for each fault, a column for each service, and the lists beside it. */
import type { Fault } from '../../analysis/failures/faults';
import { reasons } from '../../analysis/failures/reasons';
import type { Service } from '../../analysis/failures/services';
import { includesAll } from '../../analysis/failures/untested';
import { servicesDown, type Effect, type EffectsPlan, type FailureEffects } from '../../analysis/tolerance/effects';
import { singlePointsAmong } from '../../analysis/tolerance/single-faults';
import { formatDuration } from '../../model/duration';
import { bytesPerMb, formatMemory } from '../../model/memory';
import type {
  ToleranceCell,
  ToleranceColumn,
  ToleranceFact,
  ToleranceRow,
  ToleranceTable,
  ToleranceTone,
} from '../../protocol/tolerance';
import { capitalised, formatCount, formatNumber } from '../../util/text';
import { describeContribution } from '../availability';
import { afterSettling, formatServiceCount, serviceNouns } from '../verdict';
import { groupTable, toneOf, type Grouping } from './grouping';
import {
  describeEffect,
  faultsIn,
  formatClock,
  pluralOfKind,
  toleranceVerdict,
  untestedIn,
  type ToleranceResults,
} from './verdict';

/** Most rows of the table, and most entries of the lists beside it. */
const maxShown = { rows: 500, facts: 8, names: 3, causes: 8 } as const;

const sections: Readonly<Record<Fault['kind'], string>> = {
  node: 'Nodes',
  rack: 'Nodes',
  site: 'Nodes',
  storage: 'Storage',
  disk: 'Storage',
  network: 'Networks and quorum',
  witness: 'Networks and quorum',
};
const sectionOfSize = ['Without a failure', '', 'Two failures at once', 'Three failures at once'];
const sectionOrder = [sectionOfSize[0], ...new Set(Object.values(sections)), ...sectionOfSize.slice(2)];

const worstFirst: readonly ToleranceTone[] = ['down', 'waits', 'unprotected', 'restarts'];

function servicesAt({ services }: EffectsPlan, positions: readonly number[]): readonly Service[] {
  return positions.flatMap((position) => services[position] ?? []);
}

/** A cell shows the worst of the effects on the services of its column. */
function cellOf(plan: EffectsPlan, isMerged: boolean, column: number, effects: readonly Effect[]): ToleranceCell {
  const tone = worstFirst.find((one) => effects.some((effect) => toneOf(effect) === one)) ?? 'down';
  const worst = effects.filter((effect) => toneOf(effect) === tone);
  const services = servicesAt(
    plan,
    worst.map(({ service }) => service),
  );
  const outage_ms = worst.reduce((longest, effect) => Math.max(longest, effect.outage_ms), 0);
  const word = tone === 'restarts' ? formatClock(outage_ms) : tone === 'waits' ? 'waits' : 'down';
  return {
    column,
    tone,
    word: isMerged ? `${formatServiceCount(services, 'VM')} · ${word}` : word,
    sentence:
      describeEffect(services, tone, outage_ms) +
      (worst.every(({ start_ms }) => start_ms > 0) ? `, ${afterSettling}` : ''),
  };
}

function rowsOf(results: ToleranceResults, { rows, columns }: Grouping): readonly ToleranceRow[] {
  const { plan } = results;
  const columnOf = new Map(columns.flatMap((column, position) => column.map((service) => [service, position])));
  const untested = untestedIn(results);
  return rows.slice(0, maxShown.rows).map((alike) => {
    // Of failures that are alike, the one that affects most is shown.
    const first = alike.reduce((one, other) => (other.effects.length > one.effects.length ? other : one));
    const byColumn = new Map<number, Effect[]>();
    for (const effect of first.effects) {
      const column = columnOf.get(effect.service);
      if (column === undefined) continue;
      const effects = byColumn.get(column) ?? [];
      effects.push(effect);
      byColumn.set(column, effects);
    }
    const faults = faultsIn(plan, first);
    const kind = faults.length === 1 ? faults[0]?.kind : undefined;
    const names = faults.map(({ name }) => name).join(' + ');
    const isUntested = untested.some((one) => includesAll(faults, one));
    const count = `${formatNumber(alike.length)} ${kind ? pluralOfKind(kind) : 'combinations'}`;
    return {
      id: first.faults.join('+'),
      section: (kind ? sections[kind] : sectionOfSize[faults.length]) ?? '',
      name: alike.length > 1 ? count : names || 'No failure',
      detail: alike.length > 1 ? `such as ${names}` : isUntested ? 'not tested' : (kind ?? ''),
      down: isUntested ? null : first.effects.filter(({ outcome }) => outcome !== 'interrupted').length,
      cells: [...byColumn].map(([column, effects]) =>
        cellOf(plan, (columns[column]?.length ?? 0) > 1, column, effects),
      ),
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
    detail: machine ? formatMemory((machine.values.memory ?? 0) / bytesPerMb) : serviceNouns[kind],
  };
}

/** Returns the services by the node that they start on, so that the cells of a node are side by side. */
function servicesInOrder({ cluster, plan }: ToleranceResults): readonly Service[] {
  const order = new Map(cluster.nodes.all.map(({ key }, position) => [key, position]));
  const nodeOf = ({ group, machine }: Service): number =>
    order.get((group ? group.values.owner : machine?.values.host)?.key ?? '') ?? order.size;
  return plan.services.toSorted((one, other) => nodeOf(one) - nodeOf(other));
}

/** Returns what the search leaves: services with that name or, if there are none, failures of elements with that name. */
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

/** A single point of failure, and its effects on the services that it keeps down. */
interface Point {
  readonly fault: Fault;
  readonly lost: readonly Effect[];
}

function pointsIn({ cluster, plan, found }: ToleranceResults): readonly Point[] {
  const downAnyway = new Set(found.filter(({ faults }) => faults.length === 0).flatMap(servicesDown));
  const singles = found.flatMap((failure) => {
    const [fault, ...others] = faultsIn(plan, failure);
    if (!fault || others.length > 0) return [];
    return [
      { fault, lost: failure.effects.filter(({ outcome, service }) => outcome === 'down' && !downAnyway.has(service)) },
    ];
  });
  return singlePointsAmong(cluster, singles).toSorted((one, other) => other.lost.length - one.lost.length);
}

function pointFacts(plan: EffectsPlan, points: readonly Point[]): readonly ToleranceFact[] {
  const facts = points.slice(0, maxShown.facts).map(({ fault, lost }): ToleranceFact => {
    const services = servicesAt(
      plan,
      lost.map(({ service }) => service),
    );
    const count = formatServiceCount(services, 'VM');
    const names = services.length > maxShown.names ? count : services.map(({ name }) => name).join(', ');
    const why = lost[0]?.why;
    return {
      name: fault.name,
      text: services.length === plan.services.length && services.length > 1 ? `all ${count}` : names,
      share: null,
      causes: why ? [`After its loss, ${services[0]?.name ?? ''} is down: ${reasons[why]}.`] : [],
    };
  });
  const [next] = points.slice(maxShown.facts);
  if (!next) return facts;
  const most = servicesAt(
    plan,
    next.lost.map(({ service }) => service),
  );
  const rest = {
    name: `${formatNumber(points.length - maxShown.facts)} more`,
    text: `${formatServiceCount(most, 'VM')} ${most.length === 1 ? 'each' : 'at most'}`,
    share: null,
    causes: ['The table has a row for each, or for those with the same result.'],
  };
  return [...facts, rest];
}

/** Returns a downtime in whole minutes, or in seconds if it is short. */
function formatDowntime(ms: number): string {
  const unit = ms < 60_000 ? 1000 : 60_000;
  return formatDuration(Math.round(ms / unit) * unit);
}

const downtimeNotes = {
  'no mtbf': 'Add mtbf (mean time between failures) to nodes, disks, storages or networks to calculate it.',
  'too many combinations': 'There are too many elements with mtbf for an estimate here. Run hacluster availability.',
  working: 'Calculated after the failures.',
  done: 'From mtbf and mttr of the elements. Failures are independent, at most two at the same time.',
} as const;

function downtimeFacts({ downtimes, state }: ToleranceResults): ToleranceTable['downtimes'] {
  if (downtimes === undefined)
    return { facts: [], note: state === 'working' ? downtimeNotes.working : 'Not calculated.' };
  if (typeof downtimes === 'string') return { facts: [], note: downtimeNotes[downtimes] };
  const longest = Math.max(1, downtimes[0]?.downtime_ms ?? 0);
  const facts = downtimes.slice(0, maxShown.facts).map(({ subject, downtime_ms, contributions }) => ({
    name: subject.name,
    text: formatDowntime(downtime_ms),
    share: downtime_ms / longest,
    causes: [
      ...contributions.slice(0, maxShown.causes).map(describeContribution),
      ...(contributions.length > maxShown.causes
        ? [formatCount(contributions.length - maxShown.causes, 'more cause')]
        : []),
    ],
  }));
  return { facts, note: downtimeNotes.done };
}

function notesOf({ plan, words }: ToleranceResults, { rows, columns }: Grouping): readonly string[] {
  const isMerged = [...columns, ...rows].some(({ length }) => length > 1);
  return [
    ...(isMerged && words.trim() === ''
      ? ['Services with the same outcome share a column. Search for a name to see its own.']
      : []),
    ...(rows.length > maxShown.rows
      ? [`The first ${maxShown.rows} of ${formatNumber(rows.length)} rows are shown. Search for a name to see others.`]
      : []),
    ...plan.alone.map((kind) => `${capitalised(pluralOfKind(kind))} only fail alone: there are too many combinations.`),
  ];
}

/** Returns the table of the results so far, short enough to be read whatever the size of the design. */
export function toleranceTable(
  id: number,
  results: ToleranceResults,
): { readonly table: ToleranceTable; readonly grouping: Grouping } {
  const { cluster, failures, kinds, plan, done, state } = results;
  const shown = searched(results);
  const kindOf = (failure: FailureEffects): string =>
    faultsIn(plan, failure)
      .map(({ kind }) => kind)
      .join('+');
  const grouping = groupTable(shown.found, kindOf, shown.services);
  const points = pointsIn(results);
  const sectionOf = ({ section }: ToleranceRow): number => sectionOrder.indexOf(section);
  const table = {
    id,
    cluster: cluster.name,
    failures,
    kinds,
    done,
    total: plan.total,
    verdict: toleranceVerdict(
      results,
      points.map(({ fault }) => fault),
    ),
    isWorking: state === 'working',
    columns: grouping.columns.map((column) => columnOf(plan, column)),
    rows: rowsOf(results, grouping).toSorted((one, other) => sectionOf(one) - sectionOf(other)),
    singlePoints: pointFacts(plan, points),
    downtimes: downtimeFacts(results),
    notes: notesOf(results, grouping),
  };
  return { table, grouping };
}
