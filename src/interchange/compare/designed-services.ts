/** Finds the services that a design runs and its real cluster does not, and decides which of them are outages. */

import { servicesOf } from '../../analysis/failures/services';
import { cachedByMember, needOfMember, type Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { type Group, isService, type Resource, type VirtualMachine } from '../../model/elements';
import { elementsLacking, isNeedMet } from '../../model/needs/needs';
import { isAssumed } from '../../model/stated';
import { tierOf } from '../../model/tiers';
import { applicationsOffByDesign, isOffByDesign } from '../../run/applications';
import { groupBy } from '../../util/arrays';
import type { ClusterHealth } from '../import/cluster/health';
import { problem, type Problem } from '../import/cluster/problems';
import { comparedElements } from './elements';
import { nameInOtherCluster, renamedElements } from './other-names';

/** An element of the design that does not serve. */
interface Absence {
  readonly member: Member;
  readonly problem: Problem;
  /** Whether its tier or its persistent state says that it has to run. */
  readonly isRequired: boolean;
}

function hasLostSwitch(designed: VirtualMachine, real: VirtualMachine): boolean {
  if (isAssumed(designed, 'virtual_switches')) return false;
  const connected = new Set(real.values.virtual_switches?.map((name) => name.toLowerCase()));
  return (designed.values.virtual_switches ?? []).some((name) => !connected.has(name.toLowerCase()));
}

/** Returns the service of a role that has none left. A share is not a resource of a real cluster. */
function deletedService(designed: Group, real: Group): Resource | undefined {
  const isResource = (resource: Resource): boolean => isService(resource) && resource.kind !== 'file_share';
  return real.resources.some(isResource) ? undefined : designed.resources.find(isResource);
}

function absentServices(design: Cluster, cluster: Cluster, health: ClusterHealth): readonly Absence[] {
  const [renamed] = renamedElements(comparedElements(design), comparedElements(cluster));
  const running = new Set(servicesOf(cluster).map(({ machine, group }) => machine ?? group));
  const known = groupBy(health.problems, ({ kind, name }) => `${kind} ${name.toLowerCase()}`);

  const problemOf = (designed: Group | VirtualMachine, real: Group | VirtualMachine): Problem | undefined => {
    const own = known.get(`${real.kind} ${real.key}`) ?? [];
    const all = real.kind === 'group' ? own : [...own, ...(known.get(`group ${real.group}`) ?? [])];
    const outage = all.find(({ isOutage }) => isOutage);
    if (outage) return outage;
    const pending = all.find(({ state }) => state === 'pending');
    // A virtual machine keeps running during a live migration.
    if (pending) return real.kind !== 'group' && health.runningMachines.has(real.key) ? undefined : pending;
    if (!running.has(real)) return own[0] ?? problem(real.kind, real.name, 'stopped');
    if (designed.kind !== 'group' && real.kind !== 'group' && hasLostSwitch(designed, real))
      return problem(real.kind, real.name, 'without_switch', true);
    const deleted = designed.kind === 'group' && real.kind === 'group' && deletedService(designed, real);
    if (deleted) return problem('resource', deleted.name, 'missing');
    return own.find(({ state }) => state === 'paused');
  };

  return servicesOf(design).flatMap(({ machine, group }): readonly Absence[] => {
    const member = machine ?? group;
    if (!member) return [];
    const key = nameInOtherCluster(renamed, member.kind, member.name).toLowerCase();
    const real = machine ? cluster.virtualMachines.get(key) : cluster.groups.get(key);
    const hasTier = tierOf(design, member) !== undefined;
    if (!real) return [{ member, problem: problem(member.kind, member.name, 'missing'), isRequired: hasTier }];
    const found = problemOf(member, real);
    if (!found) return [];
    const isPersistent = health.persistentRoles.has(real.kind === 'group' ? real.key : real.group);
    return [{ member, problem: found, isRequired: hasTier || isPersistent }];
  });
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
  const services = absentServices(design, cluster, health);
  const resources = health.problems.flatMap((found): readonly Absence[] => {
    const member = found.kind === 'resource' ? design.resources.get(found.name.toLowerCase()) : undefined;
    return member ? [{ member, problem: found, isRequired: false }] : [];
  });
  const lacked = lackedByApplications(design, new Set([...services, ...resources].map(({ member }) => member)));
  const judged = new Map(health.problems.map((found) => [found, found]));
  const needed = [...services, ...resources.filter(({ member }) => lacked.has(member))];
  for (const { member, problem: found, isRequired } of needed) {
    const mustRun = (isRequired || lacked.has(member)) && found.state !== 'pending';
    const isOutage = found.isOutage || mustRun || found.state === 'critical';
    judged.set(found, { ...found, isOutage, failsStrict: true });
  }
  return [...judged.values()];
}
