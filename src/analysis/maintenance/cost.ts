/** The cost that orders all trials of a plan (docs/planning-rules.md#maintenance). */
import { membersBehind, needOfMember, unitOfMember, type Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { membersOf } from '../../model/guest-clusters';
import { elementsIn, type Need } from '../../model/needs/needs';
import { nameInSlot } from '../../run/input';
import { subjectKey, type Outage, type Subject } from '../../run/trace';
import { priorities } from '../../simulation/rules';
import { distinct, groupBy, largestFirstBy, sumBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { findService } from '../failures/services';
import type { ElementWork } from './choice';
import { interruptsMachine } from './guest-steps';
import type { StopTarget } from './measures';
import { second_ms } from './plan-run';
import type { HostUpdate } from './step';
import { controllerTargets, stopTargetOf } from './stop-order';
import { outcomeOf, type Trial } from './trial';
import { targetsOf } from './try-measures';

/** A service, an application or the domain. */
export interface Dependent {
  readonly key: string;
  /** What is stopped to stop it. */
  readonly targets: readonly StopTarget[];
  /** The roles of the virtual machines that it runs on; none if it is a role or virtual machine itself. */
  readonly members: readonly StopTarget[];
  /** The priority that it gives to what it needs; undefined if it has none in the host cluster. */
  readonly priority: number | undefined;
}

export function priorityOf(target: StopTarget): number {
  return target.kind === 'group' ? priorities[target.values.priority] : 0;
}

function memberTargetsOf(cluster: Cluster, { kind, name }: Subject): readonly StopTarget[] {
  const { guestClusters, nlbClusters, applications } = cluster;
  const owner = [guestClusters, nlbClusters, applications]
    .map((elements) => elements.get(name.toLowerCase()))
    .find((element) => element?.kind === kind);
  const members = owner ? [...membersBehind(cluster, owner)] : [];
  const machines = members.filter((member) => member.kind === 'virtual_machine');
  return distinct(machines.map((machine) => stopTargetOf(cluster, machine)));
}

function dependentOf(cluster: Cluster, subject: Subject): Dependent {
  const service = findService(cluster, subject);
  return {
    key: subjectKey(subject),
    targets: service ? targetsOf(cluster, service) : [],
    members: memberTargetsOf(cluster, subject),
    priority: service?.group && priorityOf(service.group),
  };
}

/** Every role and every user needs the domain, so it has the highest priority. */
export function dependentsOff(trial: Trial): readonly Dependent[] {
  const { cluster } = trial.work.simulator;
  const { off, lacksDomain } = outcomeOf(trial);
  const domain = { key: 'domain', targets: [], members: controllerTargets(cluster), priority: priorities.high };
  return [...(lacksDomain ? [domain] : []), ...off.map((subject) => dependentOf(cluster, subject))];
}

/** What has members, but no priority, ranks with the highest of them. */
export function rankOf({ priority, members }: Dependent): number {
  return priority ?? Math.max(0, ...members.map(priorityOf));
}

function alternativesIn(need: Need<Member>): readonly (readonly Member[])[] {
  if (need.kind !== 'some') return [];
  return need.enough < need.of.length ? [elementsIn(need.of)] : need.of.flatMap(alternativesIn);
}

/** Returns the roles for which a guest cluster, an NLB cluster or an application has alternatives, each with these. */
export const alternativesByTarget = memoize((cluster: Cluster): ReadonlyMap<StopTarget, readonly StopTarget[]> => {
  // Guest clusters come last, because their roles are interrupted to leave a member.
  const owners = [...cluster.applications.all, ...cluster.nlbClusters.all, ...cluster.guestClusters.all];
  const found = new Map<StopTarget, StopTarget[]>();
  for (const members of owners.flatMap((owner) => alternativesIn(needOfMember(cluster, owner)))) {
    const targets = members
      .flatMap((member) => unitOfMember(cluster, member) ?? [])
      .filter((unit) => unit.kind === 'group' || unit.kind === 'virtual_machine')
      .map((unit) => stopTargetOf(cluster, unit));
    for (const target of targets)
      found.set(target, [...(found.get(target) ?? []), ...targets.filter((other) => other !== target)]);
  }
  return found;
});

const highestFirst = Object.values(priorities).toSorted((left, right) => right - left);

/** Returns the keys of what the loss of the element would at least interrupt. */
const affectedWithoutPlan = memoize(({ simulator, element: { fault } }: ElementWork): ReadonlySet<string> => {
  const outages = fault ? simulator.fail([fault]).run.outages : [];
  return new Set(outages.map(({ subject }) => subjectKey(subject)));
});

/** Within a priority, it counts what has members, what would keep running without a plan, all that is off, and what has no alternative. */
function costOfPriority(work: ElementWork, off: readonly Dependent[]): readonly number[] {
  const alternatives = alternativesByTarget(work.simulator.cluster);
  const missed = off.filter(({ targets }) => !targets.some((target) => alternatives.has(target)));
  const needless = missed.filter(({ key }) => !affectedWithoutPlan(work).has(key));
  return [off.filter(({ members }) => members.length > 0), needless, off, missed].map(({ length }) => length);
}

/** Returns the length of the interruptions in each priority, the highest first, in whole seconds. */
function interruptedSeconds(cluster: Cluster, interruptions: readonly Outage[]): readonly number[] {
  const byPriority = groupBy(interruptions, ({ subject }) => rankOf(dependentOf(cluster, subject)));
  return highestFirst.map((priority) =>
    Math.round(sumBy(byPriority.get(priority) ?? [], ({ from_ms, to_ms }) => (to_ms ?? from_ms) - from_ms) / second_ms),
  );
}

/** Counts how often a member is interrupted with a role or with clients of NLB. That may take no longer, but ends their connections unannounced. */
function countBusyMembers(cluster: Cluster, update: HostUpdate, interruptions: readonly Outage[]): number {
  const withRoles = interruptions.filter(
    ({ subject, waits }) => subject.kind === 'guest_cluster' && waits.some(({ members }) => members?.length),
  );
  const drained = update.actions.flatMap(({ phrase }) =>
    phrase.form === 'drain nlb_host' ? nameInSlot(phrase, 'VIRTUAL_MACHINE') : [],
  );
  const withClients = cluster.nlbClusters.all
    .flatMap((nlb) => membersOf(cluster, nlb))
    .filter((member) => interruptsMachine(update, member) && !drained.includes(member.name));
  return withRoles.length + withClients.length;
}

/** The gravest figure is first. */
const costOf = memoize((trial: Trial): readonly number[] => {
  const { losesData, refusals, stayingDown, stopsCluster, lostNodes, interruptions } = outcomeOf(trial);
  const { work, update } = trial;
  const { cluster } = work.simulator;
  const offByPriority = groupBy(dependentsOff(trial), rankOf);
  return [
    Number(losesData),
    refusals,
    stayingDown,
    Number(stopsCluster),
    ...highestFirst.flatMap((priority) => costOfPriority(work, offByPriority.get(priority) ?? [])),
    lostNodes.length,
    ...interruptedSeconds(cluster, interruptions),
    countBusyMembers(cluster, update, interruptions),
    update.actions.length,
  ];
});

export function isCheaper(trial: Trial, other: Trial): boolean {
  return largestFirstBy(costOf)(other, trial) < 0;
}
