/**
 * The rows of the time line: the applications, each device, node, replica, role and other service that a run affects, and
 * one for the rest. Many rows that end alike are merged.
 */

import { rolesOf } from '../../analysis/failures/unknown-files';
import { runResult, type RunResult } from '../../analysis/result/result';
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
import { statusesAt } from '../../run/status/statuses';
import { declaredSubjects, holderOfReplica } from '../../run/subjects';
import { subjectKey, subjectOf, type Run, type Subject } from '../../run/trace';
import { present, distinct, groupBy } from '../../util/arrays';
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

/** Returns the steps at which the status of an element can change. */
function stepsOf(cluster: Cluster, run: Run, { kind, name }: Subject): readonly number[] {
  const history = historyOf(run);
  const own = [...history.changesOf({ kind, name }), ...stepsOfOutages(run, { kind, name })];
  if (kind === 'node') return [...own, ...nodeStops(run).flatMap(({ node, step }) => (node === name ? step : []))];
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
  const since = bars.findIndex(({ state }) => state === 'online');
  return bars.reduce(
    (sum, bar, at) =>
      since < 0 || at < since || bar.state === 'online' ? sum : sum + timeOf(bars[at + 1]) - timeOf(bar),
    0,
  );
}

/** Bars show the reason, also at the end: the total beside them says what stays down. */
function statusBars(cluster: Cluster, run: Run, subject: Subject): readonly TimelineBar[] {
  return barsOf(stepsOf(cluster, run, subject), (step) => {
    const state = statusesAt(cluster, run, step).of(subject)?.reason ?? 'offline';
    return { state, text: stateLook(state).word };
  });
}

function quorumRow(cluster: Cluster, run: Run): Row {
  const history = historyOf(run);
  const bars = barsOf(history.changesOf(subjectOf('cluster', cluster.name)), (step) => {
    const state = statusesAt(cluster, run, step).infrastructure.clusterState();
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

/**
 * Returns the bars of merged rows. Roles show the one that changed last, unless it is online while another is not. Nodes and
 * devices show the worst state, and say if only some have it.
 */
function mergedBars(members: readonly Row[], slowest: Row): readonly TimelineBar[] {
  const changes = members.flatMap((row) => row.bars.map((bar) => ({ row, bar })));
  const current = new Map<Row, TimelineBar>();
  const byState = new Map<string, Set<Row>>();
  const hasOutages = slowest.outage_ms !== undefined;
  const bars: TimelineBar[] = [];
  for (const [step, some] of [...groupBy(changes, ({ bar }) => bar.step)].sort(([one], [other]) => one - other)) {
    for (const { row, bar } of some) {
      byState.get(current.get(row)?.state ?? '')?.delete(row);
      byState.set(bar.state, (byState.get(bar.state) ?? new Set()).add(row));
      current.set(row, bar);
    }
    const worst = worstState([...byState].flatMap(([state, rows]) => (rows.size > 0 ? state : [])));
    const rows = byState.get(worst ?? '') ?? new Set<Row>();
    const [row = slowest] = hasOutages && current.get(slowest)?.state !== 'online' ? [] : rows;
    const { state = '', text: word = '' } = current.get(row) ?? {};
    const text = hasOutages || rows.size === members.length ? word : `${rows.size === 1 ? row.name : 'some'} ${word}`;
    if (state !== bars.at(-1)?.state || text !== bars.at(-1)?.text) bars.push({ step, state, text });
  }
  return bars;
}

/** Returns one row for several. It names the one that changes last. */
function mergedRow(rows: readonly Row[]): Row {
  const lastStep = ({ bars }: Row): number => bars.at(-1)?.step ?? 0;
  const slowest = rows.reduce((last, row) => (lastStep(row) > lastStep(last) ? row : last));
  if (rows.length === 1) return slowest;
  const longest = rows.reduce((max, { outage_ms = 0 }) => Math.max(max, outage_ms), 0);
  return {
    ...slowest,
    bars: mergedBars(rows, slowest),
    name: rows.length === 2 ? rows.map(({ name }) => name).join(', ') : shortListOf([slowest.name], 1, rows.length),
    outage_ms: slowest.outage_ms === undefined ? undefined : longest,
    isPartial: rows.every(({ isPartial }) => isPartial),
  };
}

function foldedRow(rows: readonly Row[]): Row {
  if (rows.length === 1) return mergedRow(rows);
  const others = rows.length > maxMembers ? [mergedRow(rows.slice(maxMembers))] : [];
  return { ...mergedRow(rows), members: [...rows.slice(0, maxMembers), ...others] };
}

/** If there are too many rows, merges those that end alike, except the `kept` ones. */
function merged(rows: readonly Row[], max: number, kept: readonly string[] = []): readonly Row[] {
  if (rows.length <= max) return rows;
  const alike = groupBy(
    rows.filter(({ name }) => !kept.includes(name)),
    ({ bars, outage_ms, mayLoseData }) =>
      `${bars.at(-1)?.state ?? ''} ${String(outage_ms === 0)} ${String(mayLoseData)}`,
  );
  return [...rows.filter(({ name }) => kept.includes(name)), ...Array.from(alike.values(), foldedRow)];
}

function withOutage({ outage_ms, isPartial, members, ...own }: Row): TimelineRow {
  const row = { ...own, ...(members && { members: members.map(withOutage) }) };
  return { ...row, outage: outage_ms === undefined ? '' : formatOutageTotal(outage_ms, isPartial) };
}

/** Ends the rows of untested services with a bar that does not say that they are online. A merged row follows its members. */
function markNotTested(row: TimelineRow, isUntested: (row: TimelineRow) => boolean = () => true): TimelineRow {
  const members = row.members?.map((member) => markNotTested(member, isUntested));
  const applies = members ? members.some((member, index) => member !== row.members?.[index]) : isUntested(row);
  const last = row.bars.at(-1);
  if (!applies || last?.state !== 'online') return row;
  const bars = [...row.bars.slice(0, -1), { step: last.step, state: 'not_tested', text: 'unknown' }];
  const outage = row.outage === formatOutageTotal(0) ? 'not tested' : row.outage;
  return { ...row, bars, outage, ...(members && { members }) };
}

/** Returns the names of the rows that stand for untested services. */
function untestedNames(cluster: Cluster, { outcome }: RunResult): ReadonlySet<string> {
  return new Set(
    outcome.notTested.flatMap((service) => [service, ...rolesOf(cluster, service)]).map(({ name }) => name),
  );
}

/** Shows the outage that an administrator ends at a step as one bar. */
function untilAdministrator(bars: readonly TimelineBar[], step: number): readonly TimelineBar[] {
  const begin = bars.findLastIndex((bar) => bar.step < step && bar.state === 'online') + 1;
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

/** An application is down during its outages. Those without one share a row, or two if some are not tested. */
function applicationRows(
  cluster: Cluster,
  run: Run,
  lossOf: (subject: Subject) => Pick<Row, 'mayLoseData'>,
): readonly TimelineRow[] {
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
  const { applications } = runResult(cluster, run).outcome;
  const untested = new Set(applications.filter(({ isTested }) => !isTested).map(({ name }) => name));
  const others = (isTested: boolean): readonly TimelineRow[] =>
    merged(
      rows.filter(({ name }) => !outages.has(name) && untested.has(name) !== isTested),
      1,
    ).map(withOutage);
  return [
    ...merged(
      rows.filter(({ name }) => outages.has(name)),
      maxRows.application,
    ).map(withOutage),
    ...others(false).map((row) => markNotTested(row)),
    ...others(true),
  ];
}

/** Computes the rows in slices. Takes time proportional to the size of the design and the number of changes. */
export function* timelineRows(cluster: Cluster, run: Run): Generator<undefined, readonly TimelineRow[], undefined> {
  const atEnd = statusesAt(cluster, run);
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
  const isAffected = ({ bars, outage_ms = 0 }: Row): boolean => bars.length > 1 || outage_ms > 0;
  const isInGuests = ({ kind, name }: Row): boolean =>
    kind === 'group' && findGroup(cluster, name.toLowerCase())?.guestCluster !== undefined;
  const nodes = cluster.nodes.all.map((node) => rowOf('node', node, undefined));
  const quorum = quorumRow(cluster, run);
  const clusters = [...cluster.guestClusters.all, ...cluster.nlbClusters.all].map(({ kind, name }) =>
    serviceRow(kind, name),
  );
  const workloads = cluster.workloads.all.filter(({ name }) => totalOf(subjectOf('workload', name)) > 0);
  const others = [...roles, ...clusters].filter((row) => !isAffected(row) && row.bars[0]?.state === 'online');
  const affectedRows = (kind: 'switch' | 'adapter' | 'server' | 'replica'): readonly Row[] =>
    declaredSubjects[kind](cluster)
      .all.map(({ name }) => rowOf(kind, { kind, name }, undefined))
      .filter(isAffected);
  // A replica that has become the primary needs no row: the row of its role shows that.
  const outdated = affectedRows('replica').filter(({ bars }) => bars.some(({ state }) => state === 'outdated'));
  const awaited = distinct(
    run.outages.flatMap(({ subject, waits }) => (subject.kind === 'application' ? (waits.at(-1)?.members ?? []) : [])),
  );
  const affected = [
    ...merged(affectedRows('switch'), maxRows.device),
    ...merged(affectedRows('adapter'), maxRows.device),
    ...merged(affectedRows('server'), maxRows.device),
    ...merged(nodes.filter(isAffected), maxRows.node),
    ...(quorum.bars.some(({ state }) => state === 'down') ? [quorum] : []),
    ...merged(outdated, maxRows.replica),
    ...merged(
      roles.filter((row) => isAffected(row) && !isInGuests(row)),
      maxRows.role,
      awaited.length <= maxRows.application ? awaited : [],
    ),
    ...merged(
      roles.filter((row) => isAffected(row) && isInGuests(row)),
      maxRows.role,
    ),
    ...clusters.filter(isAffected),
    ...merged(
      workloads.map(({ name }) => serviceRow('workload', name)),
      maxRows.workload,
    ),
  ];
  const untested = untestedNames(cluster, runResult(cluster, run));
  const rest = (isTested: boolean): readonly TimelineRow[] => {
    const rows = others.filter(({ name }) => untested.has(name) !== isTested);
    return rows.length > 0 ? [withOutage({ ...foldedRow(rows), kind: 'rest' })] : [];
  };
  return [
    ...applicationRows(cluster, run, lossOf),
    ...affected.map((row) => markNotTested(withOutage(row), ({ name, outage }) => outage !== '' && untested.has(name))),
    ...rest(false).map((row) => markNotTested(row)),
    ...rest(true),
  ];
}
