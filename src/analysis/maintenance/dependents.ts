/** What is off during the work with some measures, and how much that weighs. */
import { membersBehind, needOfMember, unitOfMember, type Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { elementsIn, type Need } from '../../model/needs/needs';
import { subjectKey, type Subject } from '../../run/trace';
import { priorities } from '../../simulation/rules';
import { distinct } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { findService } from '../failures/services';
import type { StopTarget } from './measures';
import { controllerTargets, stopTargetOf } from './stop-order';
import { targetsOf, type MeasuresResult } from './try-measures';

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
export function dependentsOff(cluster: Cluster, { off, lacksDomain }: MeasuresResult): readonly Dependent[] {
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

/** Within a priority, it counts what has members, then all that is off, and then what has no alternative. */
function costOfPriority(cluster: Cluster, off: readonly Dependent[]): readonly number[] {
  const isRedundant = ({ targets }: Dependent): boolean =>
    targets.some((target) => alternativesByTarget(cluster).has(target));
  const withMembers = off.filter(({ members }) => members.length > 0);
  return [withMembers.length, off.length, off.filter((dependent) => !isRedundant(dependent)).length];
}

/** Returns what some measures cost, the gravest first. */
export function costOf(cluster: Cluster, result: MeasuresResult): readonly number[] {
  const off = dependentsOff(cluster, result);
  const byPriority = highestFirst.map((priority) => off.filter((dependent) => rankOf(dependent) === priority));
  const figures = byPriority.flatMap((ranked) => costOfPriority(cluster, ranked));
  return [Number(result.losesData), Number(result.measures.stopsCluster), ...figures, result.interruptions];
}
