/** The settings that decide how long a part of a downtime takes. Runs, targets and findings all ask this table. */

import { unitOfMember, type Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { isSqlServer, type Group, type GuestCluster, type Resource } from '../../model/elements';
import { findGroup, guestModel, guestOf } from '../../model/guest-clusters';
import { detectionTime, heartbeatBetween, heartbeatScope } from '../../model/heartbeats';
import { collectionOfKind } from '../../model/kinds';
import { hasLiveMigration } from '../../model/workgroup';
import { machinesOf } from '../../model/owners';
import { effectiveOfflineAction } from '../../model/ties';
import { listedOutagesOf } from '../../run/applications';
import type { Setting, SettingAttribute } from '../../run/causes';
import type { EventCode } from '../../run/event-codes';
import { historyOf } from '../../run/history';
import { locationOfSubject } from '../../run/subjects';
import {
  actionBehind,
  eventOf,
  subjectOf,
  type ResourceState,
  type Run,
  type Subject,
  type TraceEvent,
} from '../../run/trace';
import { isTemporary, type TemporaryReason } from '../../run/waits';
import { ruleOfEvent, timings, type RuleId } from '../../simulation/rules';
import { distinct, present } from '../../util/arrays';
import { serviceOfMember } from '../failures/applications';
import { lossFor, settingsBehind } from '../failures/losses';
import { isSettingStated, settingOf } from '../failures/settings';
import type { WaitPeriod } from './periods';

/** A period with the events of the run from its first instant to its last. */
export interface PeriodInRun extends WaitPeriod {
  readonly cluster: Cluster;
  readonly run: Run;
  readonly events: readonly TraceEvent[];
}

/** What a member waits for in a run, or in the steps of a recovery that no run has. */
export type DelayReason = TemporaryReason | 'reaction' | 'repair' | 'restore';

type NamedElement = Pick<Setting, 'kind' | 'name'>;

/** A part of a downtime, with what is known about it. */
export interface Delay {
  readonly cluster: Cluster;
  readonly member: Member;
  readonly ms: number;
  /** Only set if the run is at hand. Without its events, some settings cannot be determined. */
  readonly period?: PeriodInRun;
  readonly repaired?: NamedElement | undefined;
  readonly copy?: NamedElement | undefined;
}

function rolesOf(cluster: Cluster, member: Member): readonly Group[] {
  const unit = unitOfMember(cluster, member);
  if (unit?.kind === 'virtual_machine') return present(findGroup(cluster, unit.group));
  if (unit?.kind === 'guest_cluster') return unit.groups;
  return unit?.kind === 'group' ? [unit] : [];
}

function resourcesOf({ cluster, member }: Pick<Delay, 'cluster' | 'member'>): readonly Resource[] {
  return rolesOf(cluster, member).flatMap(({ resources }) => resources);
}

/** Returns for how much of a period a subject is in a state, in ms. It can enter that before, and leave it afterwards. */
function timeInState({ run, from_ms, to_ms }: PeriodInRun, subject: Subject, state: string): number {
  const history = historyOf(run);
  const steps = history.changesOf(subject, 'state');
  const timeOf = (step: number | undefined): number => eventOf(run.events, step ?? 0)?.time_ms ?? Infinity;
  let total_ms = 0;
  for (const [index, step] of steps.entries()) {
    const overlap_ms = Math.min(to_ms, timeOf(steps[index + 1])) - Math.max(from_ms, timeOf(step));
    if (overlap_ms > 0 && history.at(step).get(subject.kind, subject.name, 'state') === state) total_ms += overlap_ms;
  }
  return total_ms;
}

/** Returns the resources of the member's roles that start or stop during a period, the one that takes most of it first. */
function pendingResources(
  period: PeriodInRun,
  state: ResourceState,
): readonly { readonly resource: Resource; readonly ms: number }[] {
  return resourcesOf(period)
    .map((resource) => ({ resource, ms: timeInState(period, subjectOf('resource', resource.name), state) }))
    .filter(({ ms }) => ms > 0)
    .sort(
      (left, right) => right.ms - left.ms || Number(isSqlServer(right.resource)) - Number(isSqlServer(left.resource)),
    );
}

function guestClusterOf({ cluster, member }: PeriodInRun): GuestCluster | undefined {
  return member.kind === 'guest_cluster' ? member : guestOf(cluster, rolesOf(cluster, member)[0]);
}

/** Returns the events with a code that the period has waited for, in the cluster of the member's roles. */
export function awaitedEvents(period: PeriodInRun, code: EventCode): readonly TraceEvent[] {
  const guest = guestClusterOf(period)?.name;
  return period.events.filter(
    (event) => event.code === code && event.time_ms > period.from_ms && event.subject.cluster === guest,
  );
}

/** Checks whether a virtual machine is saved in a period of its move, or restored in one of its start. */
export function usesSavedState({ member, wait, events }: PeriodInRun): boolean {
  if (member.kind !== 'virtual_machine') return false;
  const codes = wait?.why === 'moving' ? ['saving'] : ['restoring', 'restored'];
  return events.some(({ code, subject }) => subject.name === member.name && codes.includes(code));
}

/** Returns the decisions by which a drain, or the return after it, has stopped a role that would otherwise move live. */
export function movesStoppedByPriority(cluster: Cluster, { events }: Run, role: Group): readonly TraceEvent[] {
  const machines = machinesOf(role);
  const couldMoveLive =
    hasLiveMigration(cluster) &&
    machines.length > 0 &&
    machines.every(({ values }) => !values.assigned_devices?.length);
  if (role.values.priority !== 'low' || !couldMoveLive) return [];
  const followsDrain = ({ cause }: TraceEvent): boolean => eventOf(events, cause ?? 0)?.code === 'draining';
  const followsResume = ({ id }: TraceEvent): boolean =>
    actionBehind(events, id)?.action?.phrase.form === 'resume node';
  return events
    .filter(({ code, subject }) => code === 'placed' && subject.name === role.name)
    .filter((decision) => followsDrain(decision) || followsResume(decision));
}

/** A virtual machine that only stops for its low priority has that to blame, and not the time that it takes. */
function priorityOfMove({ cluster, run, member, from_ms }: PeriodInRun): Setting | undefined {
  const [role] = rolesOf(cluster, member);
  const moves = role ? movesStoppedByPriority(cluster, run, role) : [];
  if (!role || moves.length === 0) return undefined;
  const outage = listedOutagesOf(run, member).findLast((own) => own.from_ms <= from_ms);
  return moves.some(({ time_ms }) => time_ms === outage?.from_ms) ? settingOf(role, 'priority') : undefined;
}

const nearestFirst = ['same_subnet', 'cross_subnet', 'cross_site'];

/** The pair of nodes with the fastest heartbeat notices a loss first. */
function heartbeatSettings(period: PeriodInRun): readonly Setting[] {
  const { cluster, run } = period;
  const removals = awaitedEvents(period, 'removed');
  const last = removals.at(-1);
  if (!last) return [];
  const state = historyOf(run).at(last.id);
  const guest = guestClusterOf(period);
  const hostOf = (machine: Resource) =>
    cluster.nodes.get(
      String(locationOfSubject(cluster, state, { kind: 'resource', name: machine.name })).toLowerCase(),
    );
  const own = guest ? guestModel(cluster, guest, () => true, hostOf) : cluster;
  const lost = own.nodes.all.filter(({ name }) => removals.some(({ subject }) => subject.name === name));
  const remaining = own.nodes.all.filter(
    (node) => !lost.includes(node) && (guest !== undefined || state.get('node', node.name, 'state') !== 'down'),
  );
  const [fastest] = lost
    .flatMap((node) =>
      remaining.map((other) => ({
        scope: heartbeatScope(own, node, other),
        ms: detectionTime(heartbeatBetween(own, node, other)),
      })),
    )
    .sort((left, right) => left.ms - right.ms || nearestFirst.indexOf(left.scope) - nearestFirst.indexOf(right.scope));
  if (!fastest) return [];
  const holder = guest ?? ({ kind: 'cluster', name: cluster.name } as const);
  const further = [settingOf(holder, `${fastest.scope}_delay`), settingOf(holder, 'regroup_time')];
  return [
    settingOf(holder, `${fastest.scope}_threshold`),
    ...further.filter((setting) => isSettingStated(cluster, setting)),
  ];
}

/** Held requests end with the timeout of a storage path, a health check, or missed heartbeats. */
function timeoutSettings(period: PeriodInRun): readonly Setting[] {
  const { events, from_ms } = period;
  const endedBy = (rule: RuleId, some: readonly TraceEvent[]): TraceEvent | undefined =>
    some.find((event) => event.time_ms > from_ms && ruleOfEvent(event) === rule);
  const timeout = endedBy('held-io', events);
  if (timeout) return [settingOf(timeout.subject, 'path_timeout')];
  const names = resourcesOf(period).map(({ name }) => name);
  const ofResources = events.filter(({ subject }) => names.includes(subject.name));
  const check = endedBy('polls-from-online', ofResources);
  return check ? [settingOf(check.subject, 'looks_alive_poll_interval')] : heartbeatSettings(period);
}

function resiliencySetting(cluster: Cluster, role: Group | undefined): Setting {
  return role?.values.resiliency_period === undefined
    ? settingOf({ kind: 'cluster', name: cluster.name }, 'resiliency_default_period')
    : settingOf(role, 'resiliency_period');
}

function settingOfResource({ name }: Pick<Resource, 'name'>, attribute: SettingAttribute): Setting {
  return { kind: 'resource', name, attribute };
}

/** Names the start that takes most of the period. The default for SQL Server is far too short, so it is always named. */
function startSettings(period: PeriodInRun): readonly Setting[] {
  const { cluster, member } = period;
  if (member.kind === 'workload') return [settingOf(member, 'online_time')];
  if (member.kind === 'virtual_machine' && usesSavedState(period))
    return [priorityOfMove(period) ?? settingOf(member, 'memory')];
  const starts = pendingResources(period, 'online_pending');
  const [slowest] = starts;
  if (member.kind === 'virtual_machine' && timeInState(period, member, 'starting') >= (slowest?.ms ?? 0))
    return [settingOf(member, 'boot_time')];
  const databases = starts.map(({ resource }) => resource).filter(isSqlServer);
  const guessed = databases.find((database) => !isSettingStated(cluster, settingOfResource(database, 'online_time')));
  return distinct([...present(slowest?.resource), ...present(guessed)]).map((resource) =>
    settingOfResource(resource, 'online_time'),
  );
}

/** Names the slowest of all that a member has to start, if that takes most of the delay. */
function longestStart(delay: Delay): readonly Setting[] {
  const { member } = delay;
  const starts: { readonly setting: Setting; readonly ms: number }[] = [];
  if (member.kind === 'virtual_machine' || member.kind === 'server')
    starts.push({ setting: settingOf(member, 'boot_time'), ms: member.values.boot_time });
  const workloads = member.kind === 'virtual_machine' ? member.workloads : [];
  for (const workload of member.kind === 'workload' ? [member] : workloads)
    starts.push({ setting: settingOf(workload, 'online_time'), ms: workload.values.online_time });
  for (const resource of resourcesOf(delay))
    starts.push({ setting: settingOfResource(resource, 'online_time'), ms: resource.values.online_time });
  // A start that is longer than the delay belongs to another part.
  const [slowest] = starts.filter(({ ms }) => ms <= delay.ms).sort((left, right) => right.ms - left.ms);
  return slowest && 2 * slowest.ms >= delay.ms ? [slowest.setting] : [];
}

function stopSettings(period: PeriodInRun): readonly Setting[] {
  const { member } = period;
  const stopped = pendingResources(period, 'offline_pending').map(({ resource }) => resource);
  if (member.kind === 'virtual_machine' && stopped.includes(member)) {
    // A quick migration saves whatever the offline_action is, and offline_time is the time of that action.
    const hasSaveTime = member.values.offline_time !== undefined && effectiveOfflineAction(member) === 'save';
    const isCalculated = !hasSaveTime && usesSavedState(period);
    return [priorityOfMove(period) ?? settingOf(member, isCalculated ? 'memory' : 'offline_time')];
  }
  const [slowest] = stopped;
  return present(slowest).map((resource) => settingOfResource(resource, 'offline_time'));
}

function reconnectSettings(delay: Delay): readonly Setting[] {
  const timeOf = ({ values }: Resource): number => ('reconnect_time' in values ? values.reconnect_time : 0);
  const { member } = delay;
  if (member.kind === 'virtual_machine' && member.group === '') return [settingOf(member, 'reconnect_time')];
  const [slowest] = resourcesOf(delay).toSorted((left, right) => timeOf(right) - timeOf(left));
  return present(slowest).map((resource) => settingOfResource(resource, 'reconnect_time'));
}

/** The times of the other reasons are fixed. */
const settingsByReason: Readonly<Partial<Record<DelayReason, (delay: Delay) => readonly Setting[]>>> = {
  detection: ({ period }) => present(period).flatMap(heartbeatSettings),
  held_io: ({ period }) => present(period).flatMap(timeoutSettings),
  unmonitored: ({ cluster, member }) => [resiliencySetting(cluster, rolesOf(cluster, member)[0])],
  moving: ({ period }) => present(period).flatMap(stopSettings),
  starting: (delay) => (delay.period ? startSettings(delay.period) : longestStart(delay)),
  reconnect: reconnectSettings,
  start_order: ({ cluster, member }) =>
    rolesOf(cluster, member)
      .filter(({ values }) => values.starts_after?.length)
      .map((role) => settingOf(role, 'starts_after')),
  retry: ({ period }) =>
    (period?.wait?.names ?? []).map((name) => settingOfResource({ name }, 'retry_period_on_failure')),
  reaction: ({ cluster }) => [settingOf({ kind: 'cluster', name: cluster.name }, 'reaction_time')],
  repair: ({ repaired }) => present(repaired).map((element) => settingOf(element, 'mttr')),
  restore: ({ copy }) => present(copy).map((element) => settingOf(element, 'restore_speed')),
};

export function settingsOfDelay(why: DelayReason, delay: Delay): readonly Setting[] {
  return settingsByReason[why]?.(delay) ?? [];
}

/** Returns the boot time of a node, server or switch whose start ends the period. */
function bootSettings({ cluster, run, events, to_ms }: PeriodInRun): readonly Setting[] {
  const startedAt = ({ kind, name }: Subject): number | undefined => {
    if (kind !== 'node' && kind !== 'server' && kind !== 'switch') return undefined;
    const stated_ms = collectionOfKind(cluster, kind).get(name.toLowerCase())?.values.boot_time ?? 0;
    return to_ms - (stated_ms > 0 ? stated_ms : timings.restart);
  };
  for (const event of events.filter(({ time_ms, code }) => time_ms === to_ms && code !== 'removed')) {
    const cause = eventOf(run.events, event.cause ?? 0);
    const booted = cause && [cause, event].find(({ subject }) => startedAt(subject) === cause.time_ms);
    if (booted) return [settingOf(booted.subject, 'boot_time')];
  }
  return [];
}

/** If a volume stopped while its pool was still repairing data, the repair time is to blame instead of its resiliency. */
function unfinishedRepair({ cluster, run, from_ms }: PeriodInRun, blamed: Setting): Setting | undefined {
  if (blamed.attribute !== 'resiliency') return undefined;
  const pool = cluster.storages.get(cluster.disks.get(blamed.name.toLowerCase())?.values.storage?.key);
  const change = run.events.findLast(
    ({ code, subject, time_ms }) => code === 'volumes_changed' && subject.name === pool?.name && time_ms <= from_ms,
  );
  return pool && change?.details?.unrepaired_nodes ? settingOf(pool, 'repair_time') : undefined;
}

function obstacleSettings(period: PeriodInRun): readonly Setting[] {
  const { cluster, member, wait } = period;
  if (member.kind === 'workload' && wait?.why === 'failed' && !member.values.monitored)
    return [settingOf(member, 'monitored')];
  const service = serviceOfMember(cluster, member);
  if (!service || !wait) return [];
  const ofCauses = settingsBehind([lossFor(member.kind === 'group' ? { ...service, group: member } : service, wait)]);
  if (ofCauses.length > 0) return ofCauses.map((setting) => unfinishedRepair(period, setting) ?? setting);
  if (wait.why === 'preempted' && service.group) return [settingOf(service.group, 'priority')];
  if (wait.why === 'memory' && service.machine) return [settingOf(service.machine, 'memory')];
  return member.kind === 'nlb_cluster' ? [settingOf(member, 'minimum')] : [];
}

export function settingsOfPeriod(period: PeriodInRun): readonly Setting[] {
  const { cluster, member, wait, from_ms, to_ms } = period;
  if (wait && isTemporary(wait.why)) return settingsOfDelay(wait.why, { cluster, member, ms: to_ms - from_ms, period });
  const settings = [...obstacleSettings(period).slice(0, 2), ...bootSettings(period)];
  if (settings.length > 0) return settings;
  // A loss on one node lasts until the cluster notices it.
  return timeoutSettings({ ...period, events: period.events.filter(({ time_ms }) => time_ms === period.to_ms) });
}
