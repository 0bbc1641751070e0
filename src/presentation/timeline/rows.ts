/**
 * The rows of the time line: each application, device, node, replica, role and other service that a run affects. The
 * subject of the run comes first. Many rows that are alike are merged.
 */

import { runResult, untestedSteps, type RunResult } from '../../analysis/result/result';
import { shownStatusesAt } from '../../analysis/result/statuses';
import { runSubject, subjectRole } from '../../analysis/result/subject';
import { stateLook, worstState } from '../../diagram/paint/states';
import type { Cluster } from '../../model/cluster';
import { isVirtualMachine, type Group } from '../../model/elements';
import { allGroups, findGroup } from '../../model/guest-clusters';
import type { TimelineBar, TimelineRow } from '../../protocol/timeline';
import { memberOfSubject } from '../../run/applications';
import { losesDataIn } from '../../run/data-loss';
import { historyOf } from '../../run/history';
import { nodeStops } from '../../run/node-stops';
import { totalDuration } from '../../run/outages';
import { firstStepOfOutage, outagesOfSubject } from '../../run/status/outage-steps';
import { declaredSubjects, holderOfReplica } from '../../run/subjects';
import { subjectKey, subjectOf, type Run, type Subject } from '../../run/trace';
import { present, distinct, groupBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { countOf, shortListOf } from '../../util/text';
import { formatOutageTotal } from '../result/reasons';

/** More rows of a kind than this are merged. */
const maxRows = { application: 4, node: 3, device: 2, replica: 2, role: 6, workload: 3 } as const;

/** A merged row unfolds into this many rows at most, and one for the others. */
const maxMembers = 200;

/** Number of roles to read before other requests can run. */
const rolesInSlice = 500;

type Reading = Omit<TimelineBar, 'step'>;

/** A row with the total duration of its outages in ms. */
interface Row extends Omit<TimelineRow, 'outage' | 'members'> {
  readonly members?: readonly Row[];
  readonly outage_ms: number | undefined;
  readonly isPartial?: boolean;
  /** Whether some of the merged rows have a shorter outage. */
  readonly isLongest?: boolean;
}

/** Whether a bar shows no outage. */
function isUp(bar: TimelineBar | undefined): boolean {
  return bar?.state === 'online' || bar?.state === 'not_tested';
}

function endsUntested({ bars }: Pick<Row, 'bars'>): boolean {
  return bars.at(-1)?.state === 'not_tested';
}

/** Reads the state at the start and after each of the steps, and keeps the readings that differ. */
function barsOf(steps: readonly number[], read: (step: number) => Reading): TimelineBar[] {
  const bars: TimelineBar[] = [];
  for (const step of [...new Set([0, ...steps])].sort((one, other) => one - other)) {
    const now = read(step);
    const before = bars.at(-1);
    if (now.state !== before?.state || now.text !== before.text) bars.push({ step, ...now });
  }
  return bars;
}

/** Returns the steps at which the outages of a subject begin and end. */
function stepsOfOutages(run: Run, subject: Subject): readonly number[] {
  return outagesOfSubject(run, subject).flatMap((outage) => [firstStepOfOutage(run, outage), outage.ended ?? 0]);
}

/** An application can be back just before an action continues its outage. */
const stepsAroundActions = memoize(({ events }: Run) =>
  events.flatMap(({ kind, id }) => (kind === 'action' ? [id - 1, id] : [])),
);

/** Returns the steps at which the status of an element can change. */
function stepsOf(cluster: Cluster, run: Run, { kind, name }: Subject): readonly number[] {
  const history = historyOf(run);
  const own = [...history.changesOf({ kind, name }), ...stepsOfOutages(run, { kind, name })];
  if (kind === 'node') return [...own, ...nodeStops(run).flatMap(({ node, step }) => (node === name ? step : []))];
  if (kind === 'application') return [...own, ...stepsAroundActions(run)];
  const holder = kind === 'replica' ? holderOfReplica(cluster, name) : undefined;
  if (holder) return [...own, ...stepsOf(cluster, run, holder)];
  if (kind === 'workload' || kind === 'virtual_machine') {
    const key = kind === 'workload' ? cluster.workloads.get(name.toLowerCase())?.machine : name.toLowerCase();
    const machine = cluster.virtualMachines.get(key);
    const group = cluster.groups.get(machine?.group);
    const host = group ? stepsOf(cluster, run, subjectOf('group', group.name)) : [];
    return [...own, ...history.changesOf(subjectOf('virtual_machine', machine?.name ?? '')), ...host];
  }
  if (kind === 'guest_cluster') {
    const groups = cluster.guestClusters.get(name.toLowerCase())?.groups ?? [];
    return [...own, ...groups.flatMap((group) => stepsOf(cluster, run, subjectOf('group', group.name)))];
  }
  if (kind !== 'group') return own;
  const group = findGroup(cluster, name.toLowerCase());
  if (!group) return own;
  const resources = group.resources.flatMap((resource) => [
    ...history.changesOf(subjectOf('resource', resource.name), 'state'),
    ...(isVirtualMachine(resource) ? [...history.changesOf(resource, 'state'), ...stepsOfOutages(run, resource)] : []),
  ]);
  const moves = [0, ...history.changesOf({ kind, name }, 'owner')];
  const owners = new Set(moves.map((step) => String(history.at(step).get(kind, name, 'owner'))));
  // The owner of a role in a guest cluster is a virtual machine.
  const ofOwner = (owner: string): readonly number[] =>
    group.guestCluster === undefined
      ? history.changesOf(subjectOf('node', owner), 'state')
      : stepsOf(cluster, run, subjectOf('virtual_machine', owner));
  return [...own, ...resources, ...[...owners].flatMap(ofOwner)];
}

/** Returns how long bars are not online, in ms. The result counts a guest cluster as a whole, not each of its roles. */
function timeNotOnline({ events }: Run, bars: readonly TimelineBar[]): number {
  const timeOf = (bar: TimelineBar | undefined): number => (bar ? (events[bar.step - 1]?.time_ms ?? 0) : Infinity);
  const since = bars.findIndex(isUp);
  return bars.reduce(
    (sum, bar, at) => (since < 0 || at < since || isUp(bar) ? sum : sum + timeOf(bars[at + 1]) - timeOf(bar)),
    0,
  );
}

/** Bars show the reason, also at the end: the total beside them says what stays down. */
function statusBars(cluster: Cluster, run: Run, subject: Subject): readonly TimelineBar[] {
  return barsOf([...stepsOf(cluster, run, subject), ...untestedSteps(run, cluster).values()], (step) => {
    const state = shownStatusesAt(cluster, run, step).of(subject)?.reason ?? 'offline';
    return { state, text: stateLook(state).word };
  });
}

function quorumRow(cluster: Cluster, run: Run): Row {
  const history = historyOf(run);
  const bars = barsOf(history.changesOf(subjectOf('cluster', cluster.name)), (step) => {
    const state = shownStatusesAt(cluster, run, step).infrastructure.clusterState();
    if (state === 'forced') return { state, text: 'forced' };
    const count = (property: 'present' | 'votes'): number =>
      Number(history.at(step).get('cluster', cluster.name, property));
    return {
      state: state === 'running' ? 'online' : 'down',
      text: `${count('present')} of ${countOf(count('votes'), 'vote')}`,
    };
  });
  return { kind: 'quorum', name: 'Quorum', bars, outage_ms: undefined };
}

/** The rows that have the same bar at a step. */
interface Share {
  readonly reading: Reading;
  readonly rows: Set<Row>;
}

/** Rows that differ show the worst state, and say who has it. While one of them works, they do not look down. */
function commonReading(shares: readonly Share[]): Reading {
  const states = shares.map(({ reading }) => reading.state);
  const worst = worstState(states) ?? '';
  const share = shares[states.indexOf(worst)];
  const text = share?.reading.text ?? '';
  if (!share || shares.length === 1) return { state: worst, text };
  const [row, other] = share.rows;
  return {
    state: states.some((state) => stateLook(state)?.glyph === 'online') ? 'partial_online' : worst,
    text: `${row && !other ? row.name : 'some'} ${text}`,
  };
}

function mergedBars(members: readonly Row[]): readonly TimelineBar[] {
  const changes = groupBy(
    members.flatMap((row) => row.bars.map((bar) => ({ row, bar }))),
    ({ bar }) => bar.step,
  );
  const shares = new Map<string, Share>();
  const shareOf = new Map<Row, Share>();
  return barsOf([...changes.keys()], (step) => {
    for (const { row, bar } of changes.get(step) ?? []) {
      const share = shares.get(bar.text) ?? { reading: bar, rows: new Set() };
      shareOf.get(row)?.rows.delete(row);
      share.rows.add(row);
      shares.set(bar.text, share);
      shareOf.set(row, share);
    }
    return commonReading([...shares.values()].filter(({ rows }) => rows.size > 0));
  });
}

/** Returns one row for several. It names the first one with the longest outage. */
function mergedRow(rows: readonly Row[]): Row {
  const slowest = rows.reduce((found, row) => ((row.outage_ms ?? 0) > (found.outage_ms ?? 0) ? row : found));
  if (rows.length === 1) return slowest;
  const longest = slowest.outage_ms ?? 0;
  return {
    ...slowest,
    bars: mergedBars(rows),
    name: rows.length === 2 ? rows.map(({ name }) => name).join(', ') : shortListOf([slowest.name], 1, rows.length),
    isLongest: rows.some(({ outage_ms = 0 }) => formatOutageTotal(outage_ms) !== formatOutageTotal(longest)),
    isPartial: rows.every(({ isPartial }) => isPartial),
  };
}

function foldedRow(rows: readonly Row[]): Row {
  if (rows.length === 1) return mergedRow(rows);
  const others = rows.length > maxMembers ? [mergedRow(rows.slice(maxMembers))] : [];
  return { ...mergedRow(rows), members: [...rows.slice(0, maxMembers), ...others] };
}

/**
 * If there are too many rows, merges those with the same bars, except the `kept` ones. If that leaves too many, it merges
 * those that begin and end alike, or else those that end alike.
 */
function merged({ events }: Run, rows: readonly Row[], max: number, kept: readonly string[] = []): readonly Row[] {
  if (rows.length <= max) return rows;
  const others = rows.filter(({ name }) => !kept.includes(name));
  const alikeInFirst = (count: number) =>
    groupBy(others, ({ bars, outage_ms, isPartial, mayLoseData }) => {
      const first = bars.slice(0, count).map(({ step, text }) => [events[step - 1]?.time_ms, text]);
      return [first, bars.at(-1)?.state, outage_ms === 0, outage_ms === Infinity, isPartial, mayLoseData].join();
    });
  const alike = [Infinity, 2].map(alikeInFirst).find(({ size }) => size <= max) ?? alikeInFirst(0);
  return [...rows.filter(({ name }) => kept.includes(name)), ...Array.from(alike.values(), foldedRow)];
}

function withOutage({ outage_ms, isPartial, isLongest, members, ...own }: Row): TimelineRow {
  const row = { ...own, ...(members && { members: members.map(withOutage) }) };
  if (outage_ms === 0 && endsUntested(row)) return { ...row, outage: stateLook('not_tested').word };
  const total = outage_ms === undefined ? '' : formatOutageTotal(outage_ms, isPartial);
  return { ...row, outage: isLongest ? `up to ${total}` : total, ...((outage_ms ?? 0) > 0 && { hasOutage: true }) };
}

/** Shows the outage that an administrator ends at a step as one bar. */
function untilAdministrator(bars: readonly TimelineBar[], step: number): readonly TimelineBar[] {
  const begin = bars.findLastIndex((bar) => bar.step < step && isUp(bar)) + 1;
  const first = bars[begin];
  if (!first || first.step >= step) return bars;
  const later = bars.filter((bar) => bar.step >= step);
  return [...bars.slice(0, begin), { ...first, state: 'down', text: 'waits for an administrator' }, ...later];
}

/** Returns the step of an administrator that has ended the last outage of each subject, by its key. */
function stepsEndingOutages({ recoverySteps, affected, reasonOf }: RunResult): ReadonlyMap<string, number> {
  const steps = new Map<string, number>();
  for (const one of recoverySteps.length > 0 ? affected : []) {
    const reason = reasonOf(one);
    const action = reason.kind === 'interrupted' ? reason.awaitedAction : undefined;
    if (action && recoverySteps.includes(action)) steps.set(subjectKey(one.subject), action.id);
  }
  return steps;
}

/** An application is down during its outages. One without an outage only has a row if it is not tested or may lose data. */
function applicationRows(
  cluster: Cluster,
  run: Run,
  lossOf: (subject: Subject) => Pick<Row, 'mayLoseData'>,
): readonly Row[] {
  const outages = groupBy(
    run.outages.filter(({ subject }) => subject.kind === 'application'),
    ({ subject }) => subject.name,
  );
  const rows = cluster.applications.all.map(({ name }): Row => {
    const own = outages.get(name) ?? [];
    return {
      kind: 'application',
      name,
      outage_ms: totalDuration(own),
      ...lossOf(subjectOf('application', name)),
      bars: statusBars(cluster, run, subjectOf('application', name)),
    };
  });
  const isDown = ({ name }: Row): boolean => outages.has(name);
  const others = rows.filter((row) => !isDown(row));
  const first = runResult(cluster, run).applications[0]?.subject.name;
  return [
    ...rows.filter(({ name }) => name === first),
    ...merged(
      run,
      rows.filter((row) => isDown(row) && row.name !== first),
      maxRows.application - 1,
    ),
    ...merged(
      run,
      others.filter((row) => endsUntested(row) || row.mayLoseData),
      1,
    ),
  ];
}

/** Computes the rows in slices. Takes time proportional to the size of the design and the number of changes. */
export function* timelineRows(cluster: Cluster, run: Run): Generator<undefined, readonly TimelineRow[], undefined> {
  const atEnd = shownStatusesAt(cluster, run);
  const totals = new Map(runResult(cluster, run).affected.map((one) => [subjectKey(one.subject), one.outage_ms]));
  const totalOf = (subject: Subject): number => totals.get(subjectKey(subject)) ?? 0;
  const endingSteps = stepsEndingOutages(runResult(cluster, run));
  const losesData = losesDataIn(cluster, run);
  const lossOf = (subject: Subject): Pick<Row, 'mayLoseData'> =>
    present(memberOfSubject(cluster, subject)).some(losesData) ? { mayLoseData: true } : {};
  const rowOf = (kind: Row['kind'], subject: Subject, outage_ms: number | undefined): Row => ({
    kind,
    name: subject.name,
    bars: statusBars(cluster, run, subject),
    outage_ms,
    isPartial: atEnd.of(subject)?.service === 'partial',
    ...lossOf(subject),
  });
  const serviceRow = (kind: Row['kind'] & Subject['kind'], name: string): Row =>
    rowOf(kind, { kind, name }, totalOf({ kind, name }));
  const roleRow = ({ name, resources, guestCluster }: Group): Row => {
    const subject = subjectOf('group', name);
    const machines = resources.filter(isVirtualMachine).map((one) => subjectOf('virtual_machine', one.name));
    const row = rowOf(
      machines.length > 0 ? 'virtual_machine' : 'group',
      subject,
      Math.max(...[subject, ...machines].map(totalOf)),
    );
    if (guestCluster !== undefined) return { ...row, outage_ms: timeNotOnline(run, row.bars) };
    const step = endingSteps.get(subjectKey(machines[0] ?? subject));
    return step === undefined ? row : { ...row, bars: untilAdministrator(row.bars, step) };
  };

  const roles: Row[] = [];
  for (const group of allGroups(cluster)) if (roles.push(roleRow(group)) % rolesInSlice === 0) yield;
  for (const { name, group } of cluster.virtualMachines.all) {
    if (group === '') roles.push(serviceRow('virtual_machine', name));
  }
  const isAffected = ({ bars, outage_ms = 0 }: Row): boolean => outage_ms > 0 || (bars.length > 1 && !bars.every(isUp));
  const isInGuests = ({ kind, name }: Row): boolean =>
    kind === 'group' && findGroup(cluster, name.toLowerCase())?.guestCluster !== undefined;
  const nodes = cluster.nodes.all.map((node) => rowOf('node', node, undefined));
  const quorum = quorumRow(cluster, run);
  const clusters = [...cluster.guestClusters.all, ...cluster.nlbClusters.all].map(({ kind, name }) =>
    serviceRow(kind, name),
  );
  const workloads = cluster.workloads.all.filter(({ name }) => totalOf(subjectOf('workload', name)) > 0);
  const others = [...roles, ...clusters].filter((row) => !isAffected(row) && isUp(row.bars[0]));
  const affectedRows = (kind: 'switch' | 'adapter' | 'server' | 'replica'): readonly Row[] =>
    declaredSubjects[kind](cluster)
      .all.map(({ name }) => rowOf(kind, { kind, name }, undefined))
      .filter(isAffected);
  // A replica that has become the primary needs no row: the row of its role shows that.
  const outdated = affectedRows('replica').filter(({ bars }) => bars.some(({ state }) => state === 'outdated'));
  const awaited = distinct(
    run.outages.flatMap(({ subject, waits }) => (subject.kind === 'application' ? (waits.at(-1)?.members ?? []) : [])),
  );
  const subject = runSubject(cluster, run)?.subject;
  const role = subjectRole(cluster, run);
  // The row of a virtual machine has the name of its role.
  const isSubject = ({ kind, name }: Row): boolean =>
    kind === subject?.kind && name === (kind === 'virtual_machine' ? role : subject)?.name;
  const affected = [
    ...merged(run, affectedRows('switch'), maxRows.device),
    ...merged(run, affectedRows('adapter'), maxRows.device),
    ...merged(run, affectedRows('server'), maxRows.device),
    ...merged(run, nodes.filter(isAffected), maxRows.node),
    ...(quorum.bars.some(({ state }) => state === 'down') ? [quorum] : []),
    ...merged(run, outdated, maxRows.replica),
    ...merged(
      run,
      roles.filter((row) => isAffected(row) && !isInGuests(row)),
      maxRows.role,
      [...present(role?.name), ...(awaited.length <= maxRows.application ? awaited : [])],
    ),
    ...merged(
      run,
      roles.filter((row) => isAffected(row) && isInGuests(row)),
      maxRows.role,
    ),
    ...clusters.filter(isAffected),
    ...merged(
      run,
      workloads.map(({ name }) => serviceRow('workload', name)),
      maxRows.workload,
      present(subject?.name),
    ),
  ];
  const untested = others.filter(endsUntested);
  const rest: readonly Row[] = untested.length > 0 ? [{ ...foldedRow(untested), kind: 'rest' }] : [];
  const rows = [...applicationRows(cluster, run, lossOf), ...affected, ...rest];
  return distinct([...rows.filter(isSubject), ...rows]).map(withOutage);
}
