/** Applications: their members, what each member stands for, and the order in which they build on each other. */
import { append, distinct, present } from '../util/arrays';
import { memoize } from '../util/memoize';
import type { Cluster } from './cluster';
import type {
  Application,
  Group,
  GuestCluster,
  NlbCluster,
  Server,
  VirtualMachine,
  Workload,
  Resource,
} from './elements';
import { guestOf, membersOf, findGroup } from './guest-clusters';
import { allOf, elementsIn, type Need, needsOf } from './needs/needs';
import { machinesOf, shouldRun } from './owners';
import { dependencyKeys } from './values';

/** A resource that an application needs without the rest of its role. */
export type ResourceMember = Exclude<Resource, VirtualMachine>;

/** What an application can need. */
export type Member = Resource | Group | Workload | GuestCluster | NlbCluster | Server | Application;

export function isResourceMember(member: Member): member is ResourceMember {
  return member.kind !== 'virtual_machine' && 'group' in member;
}

interface ApplicationIndex {
  /** Each after those that it needs. */
  readonly ordered: readonly Application[];
  /** Those with a cycle or an unknown name are missing. */
  readonly needs: ReadonlyMap<Application, Need<Member>>;
}

const neverMet: Need<Member> = { kind: 'some', of: [], enough: 1 };

function createIndex(cluster: Cluster): ApplicationIndex {
  const all = cluster.applications.all.filter(
    (application) => cluster.applications.get(application.key) === application,
  );
  // The schema lets `needs` name only members.
  const written = new Map(all.map((application) => [application, needsOf(cluster, application) as Need<Member>[]]));
  const [users, waiting] = [new Map<Member, Application[]>(), new Map<Application, number>()];
  for (const [application, needs] of written) {
    const needed = elementsIn(needs).filter(({ kind }) => kind === 'application');
    for (const other of needed) append(users, other, application);
    waiting.set(application, needed.length);
  }
  const ordered = all.filter((application) => waiting.get(application) === 0);
  const needs = new Map<Application, Need<Member>>();
  // The loop also visits what it adds.
  for (const application of ordered) {
    const [need] = written.get(application) ?? [];
    if (need && elementsIn([need]).length === dependencyKeys(application.values.needs).length)
      needs.set(application, need);
    for (const user of users.get(application) ?? []) {
      waiting.set(user, (waiting.get(user) ?? 0) - 1);
      if (waiting.get(user) === 0) ordered.push(user);
    }
  }
  return { ordered: distinct([...ordered, ...all]), needs };
}

const indexOf = memoize(createIndex);

/** Returns the applications, each after those that it needs. */
export function applicationsInOrder(cluster: Cluster): readonly Application[] {
  return indexOf(cluster).ordered;
}

/** Returns the expression of an application. One with a cycle or an unknown name is never met. */
export function needOfApplication(cluster: Cluster, application: Application): Need<Member> {
  return indexOf(cluster).needs.get(application) ?? neverMet;
}

/** Returns the resources that applications name. */
export const neededResources = memoize((cluster: Cluster): readonly ResourceMember[] =>
  elementsIn([...indexOf(cluster).needs.values()]).filter(isResourceMember),
);

/** Returns what has to serve for a member: a role stands for its virtual machines, and these include their workloads. */
export function partsOfMember(member: Member): readonly Member[] {
  if (member.kind === 'virtual_machine') return [member, ...member.workloads];
  const machines = member.kind === 'group' && member.guestCluster === undefined ? machinesOf(member) : [];
  return machines.length > 0 ? machines.flatMap(partsOfMember) : [member];
}

/** Returns the virtual machine of a workload. */
export function machineOfWorkload(
  { virtualMachines, workloads }: Cluster,
  { key }: Workload,
): VirtualMachine | undefined {
  return virtualMachines.get(workloads.get(key)?.machine);
}

/** Returns the virtual machine of a workload, the role of a resource, or else the member itself. */
export function unitOfMember(cluster: Cluster, member: Member): Exclude<Member, Workload | ResourceMember> | undefined {
  if (isResourceMember(member)) return findGroup(cluster, member.group);
  return member.kind === 'workload' ? machineOfWorkload(cluster, member) : member;
}

/** Returns the members of its guest cluster that can own a role. */
export function machinesOfGuestRole(cluster: Cluster, role: Group): readonly VirtualMachine[] {
  const mayOwn = ({ key }: VirtualMachine): boolean =>
    role.resources.every(({ values }) => values.possible_owners?.some((owner) => owner.key === key) ?? true);
  return present(guestOf(cluster, role)).flatMap((guest) => membersOf(cluster, guest).filter(mayOwn));
}

/** Returns the other members that one consists of or runs in. */
export function needOfMember(cluster: Cluster, member: Member): Need<Member> {
  if (member.kind === 'workload' || isResourceMember(member)) return allOf(present(unitOfMember(cluster, member)));
  switch (member.kind) {
    case 'application':
      return needOfApplication(cluster, member);
    case 'nlb_cluster':
      return { kind: 'some', of: membersOf(cluster, member), enough: member.values.minimum };
    case 'guest_cluster':
      return allOf<Member>([
        { kind: 'some', of: membersOf(cluster, member), enough: 1 },
        ...member.groups.filter(shouldRun),
      ]);
    case 'group':
      return member.guestCluster === undefined
        ? allOf(machinesOf(member))
        : { kind: 'some', of: machinesOfGuestRole(cluster, member), enough: 1 };
    case 'virtual_machine':
    case 'server':
      return allOf([]);
  }
}

/** Returns a member and all that it needs, directly or not, alternatives included. */
export function membersBehind(cluster: Cluster, member: Member): ReadonlySet<Member> {
  const all = new Set([member]);
  // The loop also visits what it adds.
  for (const next of all) for (const needed of elementsIn([needOfMember(cluster, next)])) all.add(needed);
  return all;
}

/** Deeper chains of applications are computed in their order, because they can be too long for recursion. */
const maxDepth = 50;

/** Returns `compute` with a cache. It can call the returned function for what a member needs. */
export function cachedByMember<T>(cluster: Cluster, compute: (member: Member) => T): (member: Member) => T {
  const known = new Map<Member, T>();
  let depth = 0;
  let isInOrder = false;
  const valueOf = (member: Member): T => {
    const cached = known.get(member);
    if (cached !== undefined) return cached;
    if (depth >= maxDepth && member.kind === 'application' && !isInOrder) {
      const ordered = applicationsInOrder(cluster);
      isInOrder = true;
      for (const earlier of ordered.slice(0, ordered.indexOf(member))) valueOf(earlier);
      isInOrder = false;
    }
    depth += 1;
    const value = compute(member);
    depth -= 1;
    known.set(member, value);
    return value;
  };
  return valueOf;
}

/** Returns the applications that need each server, directly or through others. */
export const applicationsByServer = memoize((cluster: Cluster): ReadonlyMap<Server, readonly Application[]> => {
  const byServer = new Map<Server, Application[]>();
  const serversOf = cachedByMember(cluster, (member): readonly Server[] => {
    if (member.kind === 'application')
      return distinct(elementsIn([needOfApplication(cluster, member)]).flatMap(serversOf));
    return member.kind === 'server' ? [member] : [];
  });
  for (const application of cluster.applications.all)
    for (const server of serversOf(application)) append(byServer, server, application);
  return byServer;
});
