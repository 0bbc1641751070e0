/** Finds the services that a design runs and its real cluster does not, and decides which of them are outages. */

import { servicesOf } from '../../analysis/failures/services';
import { cachedByMember, needOfMember, type Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { type Group, isOtherRole, type VirtualMachine } from '../../model/elements';
import { elementsLacking, isNeedMet } from '../../model/needs/needs';
import { isAssumed } from '../../model/stated';
import { tierOf } from '../../model/tiers';
import { networksOfSwitch } from '../../model/virtual-switches';
import { applicationsOffByDesign, isOffByDesign } from '../../run/applications';
import { groupBy } from '../../util/arrays';
import type { ClusterHealth } from '../import/cluster/health';
import { problem, type Problem } from '../import/cluster/problems';
import { deletedEssentialResource, deletedResources } from './deleted-resources';
import { comparedElements } from './elements';
import { nameInOtherCluster, renamedElements, type OtherNames } from './other-names';
import { replacesSwitch, successorOfMachine, switchKeysOf } from './successors';

/** An element of the design that does not serve. */
interface Absence {
  readonly member: Member;
  readonly problem: Problem;
  /** Whether its tier or its persistent state says that it has to run. */
  readonly isRequired: boolean;
}

function hasLostSwitch(
  design: Cluster,
  { uplinks }: ClusterHealth,
  designed: VirtualMachine,
  real: VirtualMachine,
): boolean {
  if (isAssumed(designed, 'virtual_switches')) return false;
  const connected = switchKeysOf(real);
  const lost = switchKeysOf(designed).filter((key) => !connected.includes(key));
  const successors = connected.filter((key) => lost.some((old) => replacesSwitch(design, uplinks, key, old)));
  return successors.length < lost.length;
}

/** A private switch can be intended, unless the design gives it a network. */
function hasLostUplink(design: Cluster, { privateSwitches }: ClusterHealth, real: VirtualMachine): boolean {
  const connected = privateSwitches.filter((name) => switchKeysOf(real).includes(name.toLowerCase()));
  return connected.some((name) => networksOfSwitch(design, name).length > 0);
}

function absentServices(
  design: Cluster,
  cluster: Cluster,
  health: ClusterHealth,
  renamed: OtherNames,
): readonly Absence[] {
  const running = new Set(servicesOf(cluster).map(({ machine, group }) => machine ?? group));
  const known = groupBy(health.problems, ({ kind, name }) => `${kind} ${name.toLowerCase()}`);

  const problemOf = (designed: Group | VirtualMachine, real: Group | VirtualMachine): Problem | undefined => {
    const own = known.get(`${real.kind} ${real.key}`) ?? [];
    const all = real.kind === 'group' ? own : [...own, ...(known.get(`group ${real.group}`) ?? [])];
    const outage = all.find(({ isOutage }) => isOutage);
    if (outage) return outage;
    const deleted = designed.kind === 'group' && real.kind === 'group' && deletedEssentialResource(designed, real);
    if (deleted) return problem('resource', deleted.name, 'missing');
    // A virtual machine is paused or saved for a moment while its role moves.
    if (all.some(({ state }) => state === 'pending')) return undefined;
    if (!running.has(real)) return own[0] ?? problem(real.kind, real.name, 'stopped');
    if (designed.kind !== 'group' && real.kind !== 'group' && hasLostSwitch(design, health, designed, real))
      return problem(real.kind, real.name, 'without_switch', true);
    if (real.kind !== 'group' && hasLostUplink(design, health, real))
      return problem(real.kind, real.name, 'disconnected', true);
    return own.find(({ state }) => state === 'paused');
  };

  return servicesOf(design).flatMap(({ machine, group }): readonly Absence[] => {
    const member = machine ?? group;
    if (!member) return [];
    const key = nameInOtherCluster(renamed, member.kind, member.name).toLowerCase();
    const real = machine
      ? (cluster.virtualMachines.get(key) ?? successorOfMachine(design, cluster, machine))
      : cluster.groups.get(key);
    const hasTier = tierOf(design, member) !== undefined;
    if (!real) return [{ member, problem: problem(member.kind, member.name, 'missing'), isRequired: hasTier }];
    const found = problemOf(member, real);
    if (!found) return [];
    const isPersistent = health.persistentRoles.has(real.kind === 'group' ? real.key : real.group);
    return [{ member, problem: found, isRequired: hasTier || isPersistent }];
  });
}

/** Returns the resources that have a problem, and those that are deleted from a role which still serves. */
function absentResources(
  design: Cluster,
  cluster: Cluster,
  health: ClusterHealth,
  renamed: OtherNames,
): readonly Absence[] {
  const impaired = health.problems.flatMap((found) => {
    const member = found.kind === 'resource' ? design.resources.get(found.name.toLowerCase()) : undefined;
    return member ? [{ member, problem: found, isRequired: false }] : [];
  });
  const deleted = design.groups.all.filter(isOtherRole).flatMap((role) => {
    const real = cluster.groups.get(nameInOtherCluster(renamed, role.kind, role.name).toLowerCase());
    return real && !deletedEssentialResource(role, real) ? deletedResources(role, real) : [];
  });
  return [
    ...impaired,
    ...deleted.map((member) => ({ member, problem: problem('resource', member.name, 'missing'), isRequired: false })),
  ];
}

/** Returns the members for lack of which an application is down. */
function lackedByApplications(design: Cluster, absent: ReadonlySet<Member>): ReadonlySet<Member> {
  const works = cachedByMember(
    design,
    (member): boolean =>
      !absent.has(member) && !isOffByDesign(design, member) && isNeedMet(needOfMember(design, member), works),
  );
  const turnedOff = applicationsOffByDesign(design);
  const lacked = new Set<Member>(design.applications.all.filter(({ name }) => !turnedOff.has(name)));
  // The loop also visits what it adds.
  for (const member of lacked)
    for (const needed of elementsLacking(needOfMember(design, member), works)) lacked.add(needed);
  return lacked;
}

/** Returns the problems of a cluster, with those that only its design shows. */
export function problemsAgainstDesign(design: Cluster, cluster: Cluster, health: ClusterHealth): readonly Problem[] {
  const [renamed] = renamedElements(comparedElements(design), comparedElements(cluster));
  const services = absentServices(design, cluster, health, renamed);
  const resources = absentResources(design, cluster, health, renamed);
  const lacked = lackedByApplications(design, new Set([...services, ...resources].map(({ member }) => member)));
  const judged = new Map(health.problems.map((found) => [found, found]));
  const needed = [...services, ...resources.filter(({ member }) => lacked.has(member))];
  for (const { member, problem: found, isRequired } of needed) {
    const isNeeded = isRequired || lacked.has(member);
    const isOutage = found.isOutage || (isNeeded && found.state !== 'pending') || found.state === 'critical';
    judged.set(found, { ...found, isOutage, failsStrict: true });
  }
  return [...judged.values()];
}
