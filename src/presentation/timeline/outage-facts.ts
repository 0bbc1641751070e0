/** The facts about the services and applications that stop or come back. */

import type { Cluster } from '../../model/cluster';
import type { Application } from '../../model/elements';
import { isOfApplication } from '../../run/outages';
import { firstStepOfOutage, outageAt } from '../../run/status/outage-steps';
import type { ShownState } from '../../run/status/states';
import { statusesAt, type Statuses } from '../../run/status/statuses';
import {
  actionBehind,
  eventOf,
  subjectKey,
  subjectOf,
  type Outage,
  type Run,
  type Subject,
  type TraceEvent,
} from '../../run/trace';
import { groupBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { applicationsDownAt } from '../result/applications';
import { factOf, type Fact, type OutageFactKind } from './fact';

function isOpenAt(run: Run, outage: Outage, step: number): boolean {
  return step < (outage.ended ?? Infinity) && firstStepOfOutage(run, outage) <= step;
}

/** Checks whether an outage lasts from the start of a run, and ends without any of its actions. */
function isLateStart({ events, input }: Run, { began, ended }: Outage): boolean {
  return input.actions.length > 0 && began === null && actionBehind(events, ended) === undefined;
}

/** The outages of a run by the ids of the events in which they begin and end. It includes the roles of guest clusters, but not the end of a late start. */
export const outageEdges = memoize((run: Run, { guestClusters }: Cluster) => {
  const guestsOfRoles = new Map(
    guestClusters.all.flatMap(({ name, groups }) => groups.map((role) => [subjectKey(role), name])),
  );
  // A saved run can have roles that the design no longer has.
  for (const { subject } of run.events)
    if (subject.kind === 'group' && subject.cluster !== undefined)
      guestsOfRoles.set(subjectKey(subject), subject.cluster);
  const ofGuestRoles = run.unlistedOutages.filter(({ subject }) => guestsOfRoles.has(subjectKey(subject)));
  const byGuest = groupBy(ofGuestRoles, ({ subject }) => guestsOfRoles.get(subjectKey(subject)));
  // A guest cluster has an outage whenever one of its roles has, even if it keeps quorum.
  const followsRole = (outage: Outage): boolean =>
    outage.subject.kind === 'guest_cluster' &&
    (byGuest.get(outage.subject.name) ?? []).some((own) => isOpenAt(run, own, firstStepOfOutage(run, outage)));
  const outages = [...run.outages, ...ofGuestRoles];
  return {
    beginning: groupBy(
      outages.filter((outage) => !followsRole(outage)),
      (outage) => firstStepOfOutage(run, outage),
    ),
    ending: groupBy(
      outages.filter((outage) => !isLateStart(run, outage)),
      ({ ended }) => ended,
    ),
  };
});

export function isAnythingDown(cluster: Cluster, run: Run, step: number): boolean {
  const isOpen = (outage: Outage): boolean => isOpenAt(run, outage, step);
  return ofServices(run.outages).some(isOpen) || applicationsDownAt(cluster, run, step).length > 0;
}

function ofServices(outages: readonly Outage[] = []): readonly Outage[] {
  return outages.filter((outage) => !isOfApplication(outage));
}

const lossesByState: Readonly<Partial<Record<ShownState, OutageFactKind>>> = {
  paused_critical: 'paused',
  no_storage: 'withoutStorage',
  cut_off: 'cutOff',
  no_network: 'cutOff',
};

function kindOfLoss({ subject, waits }: Outage, event: TraceEvent, statuses: Statuses): OutageFactKind {
  if (waits[0]?.why === 'reconnect') return 'newAddress';
  if (event.code === 'saving' && subject.kind === 'virtual_machine') return 'saved';
  const status = statuses.of(subject);
  if (status?.service === 'partial') return 'partlyDown';
  return (status && lossesByState[status.reason]) ?? 'down';
}

function kindOfReturn({ events }: Run, { subject, waits }: Outage, event: TraceEvent): OutageFactKind {
  if (waits.at(-1)?.why === 'reconnect') return 'reconnected';
  if (subject.kind !== 'virtual_machine' && subject.kind !== 'workload') return 'available';
  if (event.code === 'resumed') return 'resumed';
  if (event.code === 'restored' || eventOf(events, event.cause ?? 0)?.code === 'restoring') return 'restored';
  return event.from === 'starting' ? 'booted' : 'available';
}

/** Leaves out a workload that changes together with its virtual machine, and a guest cluster that does with its roles. */
function withoutImplied(cluster: Cluster, facts: readonly Fact[]): readonly Fact[] {
  const keyOf = (kind: string, key: string | undefined, { time_ms }: TraceEvent) => `${kind} ${key ?? ''} ${time_ms}`;
  const told = new Set(facts.map(({ subject, event }) => keyOf(subject.kind, subject.name.toLowerCase(), event)));
  return facts.filter(({ subject: { kind, name }, event }) => {
    if (kind === 'workload')
      return !told.has(keyOf('virtual_machine', cluster.workloads.get(name.toLowerCase())?.machine, event));
    const roles = kind === 'guest_cluster' ? cluster.guestClusters.get(name.toLowerCase())?.groups : undefined;
    return !roles?.some(({ key }) => told.has(keyOf('group', key, event)));
  });
}

function kindOfFurtherLoss({ events }: Run, { kind, code, to, cause }: TraceEvent): OutageFactKind | undefined {
  if (code === 'paused') return 'paused';
  const origin = kind === 'resource' && to === 'offline' ? eventOf(events, cause ?? 0) : undefined;
  if (origin?.code === 'lost_power') return 'down';
  return origin?.kind === 'node' ? 'terminated' : undefined;
}

/** Returns the virtual machines that are paused or stopped during an outage that has begun before the events. */
function furtherLosses(cluster: Cluster, run: Run, events: readonly TraceEvent[]): readonly Fact[] {
  const before = { run, step: (events[0]?.id ?? 1) - 1 };
  return events.flatMap((event) => {
    const kind = kindOfFurtherLoss(run, event);
    const machine = kind && cluster.virtualMachines.get(event.subject.name.toLowerCase());
    const outage = machine && outageAt(before, machine);
    return kind && outage && isOpenAt(run, outage, event.id) ? { ...factOf(kind, event), subject: machine } : [];
  });
}

/** Returns the roles that are back with their guest cluster. If one fails again in that instant, its outage has no end there. */
function briefReturns(run: Run, events: readonly TraceEvent[], returns: readonly Fact[]): readonly Fact[] {
  return returns
    .filter(({ subject }) => subject.kind === 'guest_cluster')
    .flatMap(({ subject: guest, event: back }) =>
      events
        .filter(({ subject, to }) => subject.kind === 'group' && subject.cluster === guest.name && to === 'online')
        .filter(({ subject, time_ms }) => time_ms === back.time_ms && outageAt({ run, step: back.id }, subject))
        .map((event) => ({ ...factOf('available', event), subject: subjectOf('group', event.subject.name) })),
    );
}

/** An application follows its members, so it is reported after the last event that stops one or brings one back. */
function applicationFacts(cluster: Cluster, run: Run, events: readonly TraceEvent[]): readonly Fact[] {
  const [first] = events;
  const last = events.at(-1);
  if (!first || !last) return [];
  const { beginning, ending } = outageEdges(run, cluster);
  const before = new Set(applicationsDownAt(cluster, run, first.id - 1));
  const after = new Set(applicationsDownAt(cluster, run, last.id));
  // An application that the design has turned off does not count as down, but its start is a fact.
  const isBack = (subject: Application): boolean =>
    (before.has(subject) || (outageAt({ run, step: first.id - 1 }, subject)?.ended ?? Infinity) <= last.id) &&
    !after.has(subject);
  const loss = factOf('down', events.findLast(({ id }) => beginning.has(id)) ?? last);
  const step = (events.findLast(({ id }) => ending.has(id)) ?? last).id;
  const returnOf = (subject: Subject): Fact => {
    const ended = Math.min(outageAt({ run, step: first.id - 1 }, subject)?.ended ?? step, step);
    return { kind: 'available', subject, step, event: eventOf(run.events, ended) ?? last, reason: 'members' };
  };
  return [
    ...[...after].filter((subject) => !before.has(subject)).map((subject) => ({ ...loss, subject })),
    ...cluster.applications.all.filter(isBack).map(returnOf),
  ];
}

/** Returns the services that are down just before an action. They are reported last, at `step`. */
export function downBeforeFacts(cluster: Cluster, run: Run, action: TraceEvent, step: number): readonly Fact[] {
  const open = ofServices(run.outages).filter((outage) => isOpenAt(run, outage, action.id - 1));
  return withoutImplied(
    cluster,
    open.map(({ subject }) => ({ kind: 'downBefore', subject, step, event: action })),
  );
}

/** Returns the outages that begin or end in some events, which follow each other. */
export function outageFacts(cluster: Cluster, run: Run, events: readonly TraceEvent[]): readonly Fact[] {
  const { beginning, ending } = outageEdges(run, cluster);
  const stop = events.at(-1)?.id ?? 0;
  const statuses = statusesAt(cluster, run, stop);
  const losses = events.flatMap((event) =>
    ofServices(beginning.get(event.id)).map((outage) => ({
      ...factOf(kindOfLoss(outage, event, statuses), event),
      subject: outage.subject,
    })),
  );
  const returns = events.flatMap((event) =>
    ofServices(ending.get(event.id))
      .filter(({ subject }) => !outageAt({ run, step: stop }, subject))
      .map((outage) => ({ ...factOf(kindOfReturn(run, outage, event), event), subject: outage.subject })),
  );
  return [
    ...withoutImplied(cluster, [...losses, ...furtherLosses(cluster, run, events)]),
    ...withoutImplied(cluster, [...returns, ...briefReturns(run, events, returns)]),
    ...applicationFacts(cluster, run, events),
  ];
}
