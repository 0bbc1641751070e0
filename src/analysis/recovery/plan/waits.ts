/** What a service waits for before it starts, and how long its start takes. */
import { machinesOfGuestRole } from '../../../model/applications';
import type { Cluster } from '../../../model/cluster';
import { type DataHolder, type DataOwner, type Copy, roleOfOwner, isRoleWithData } from '../../../model/copies';
import type { Group, GuestCluster, VirtualMachine } from '../../../model/elements';
import { findGroup, guestModel, guestOf, membersOf } from '../../../model/guest-clusters';
import { dataPlacesOf } from '../../../model/needs/data-places';
import { type Need, domainControllersOf, allOf, needsOf, elementsIn } from '../../../model/needs/needs';
import { providersOfWitness } from '../../../model/needs/storage';
import { machinesOf } from '../../../model/owners';
import { countVotes, majorityOf, quorumSetup } from '../../../model/quorum';
import { dependencyKeys } from '../../../model/values';
import { isOffByDesign } from '../../../run/applications';
import { present, distinct } from '../../../util/arrays';
import { memoize, memoizePairs } from '../../../util/memoize';
import type { DowntimePart } from '../option';

/** Returns the time in ms that the longest chain of dependencies in a role needs to come online. */
function startTimeOfRole({ resources }: Group): number {
  const online = new Map<string, number>();
  for (let round = 0, hasChanged = true; hasChanged && round < resources.length; round += 1) {
    hasChanged = false;
    for (const { key, values } of resources) {
      const ms =
        values.online_time + Math.max(0, ...dependencyKeys(values.depends_on).map((other) => online.get(other) ?? 0));
      hasChanged ||= ms !== online.get(key);
      online.set(key, ms);
    }
  }
  return Math.max(0, ...online.values());
}

/** Returns what a service needs from power-on until it serves, with its workloads. */
export function startOf(owner: DataHolder): DowntimePart {
  if (owner.kind === 'guest_cluster') return { kind: 'start', ms: 0 };
  if (owner.kind === 'server') return { kind: 'start', ms: owner.values.boot_time };
  if (owner.kind === 'group') return { kind: 'start', ms: startTimeOfRole(owner) };
  const { values, workloads } = owner;
  const workloads_ms = Math.max(0, ...workloads.map((workload) => workload.values.online_time));
  return { kind: 'start', ms: values.online_time + values.boot_time + workloads_ms };
}

/** A role stands for its virtual machines. */
function servicesIn(owner: DataOwner): readonly DataOwner[] {
  return owner.kind === 'group' && !isRoleWithData(owner) ? machinesOf(owner) : [owner];
}

function anyOf(of: readonly DataHolder[]): Need<DataHolder> {
  return { kind: 'some', of, enough: Math.min(1, of.length) };
}

/** Any one domain controller; nothing if the design names none. */
export const domainNeedOf = memoize((cluster: Cluster) => anyOf(domainControllersOf(cluster)));

/** Any one domain controller but the service itself. */
export function otherControllersOf(cluster: Cluster, holder: DataHolder): Need<DataHolder> {
  return anyOf(domainControllersOf(cluster).filter((controller) => controller !== holder));
}

/** A majority of the votes of a guest cluster. A file share witness votes when its host is back. */
export const quorumNeedOf = memoizePairs((cluster: Cluster, guest: GuestCluster): Need<DataHolder> => {
  const [model, members] = [guestModel(cluster, guest, () => true), membersOf(cluster, guest)];
  const running = members.filter((member) => !isOffByDesign(cluster, member)).map(({ key }) => key);
  const { nodes, witness, victim } = countVotes(model, quorumSetup(model), running, true);
  const hosts = providersOfWitness(cluster, guest.quorum).flatMap((provider): readonly DataHolder[] => {
    if (provider.kind === 'server') return [provider];
    return provider.kind === 'virtual_machine' || provider.kind === 'group' ? servicesIn(provider) : [];
  });
  // The cluster chooses which member loses its vote, so a plan cannot rely on that.
  const voters = members.filter(({ key }) => nodes.get(key) !== 0 || key === victim);
  const of = witness > 0 ? [...voters, allOf(hosts)] : voters;
  return { kind: 'some', of, enough: Math.min(majorityOf(of.length), of.length) };
});

/** Returns the services on whose shares some of the data is. */
export function shareHostsOf(cluster: Cluster, holder: DataHolder): readonly DataHolder[] {
  return dataPlacesOf(cluster, holder).hosts.flatMap(servicesIn);
}

/** Keeps the virtual machines among the resources that one depends on, directly or not. */
function machinesNeededBy(cluster: Cluster, machine: VirtualMachine): Need<DataHolder> {
  const known = new Map<Need, Need<DataHolder>>();
  const reduce = (need: Need): Need<DataHolder> => {
    if (need.kind === 'some') return { ...need, of: need.of.map(reduce) };
    if (!('group' in need) || need.group !== machine.group) return allOf([]);
    if (need.kind === 'virtual_machine' && need !== machine) return need;
    // The first entry ends a cycle.
    if (!known.has(need)) known.set(need, allOf([])).set(need, reduce(allOf(needsOf(cluster, need))));
    return known.get(need) ?? allOf([]);
  };
  return machine.values.depends_on ? reduce(machine) : allOf([]);
}

/** What a service waits for on each way back. `data`: those that hold its data, if it takes no copy of its own. */
export type Waits = Readonly<Record<'repair' | Copy['kind'] | 'data', Need<DataHolder>>>;

export const waitsOf = memoizePairs((cluster: Cluster, holder: DataHolder): Waits => {
  const { stores, hosts, mirrors } = dataPlacesOf(cluster, holder);
  const shares = shareHostsOf(cluster, holder);
  const withDatabase = mirrors.filter((mirror) => mirror.kind === 'virtual_machine');
  const members = anyOf(
    withDatabase.length > 0 || holder.kind !== 'group' ? withDatabase : machinesOfGuestRole(cluster, holder),
  );
  const data = allOf(withDatabase.length > 0 || stores.length + hosts.length === 0 ? [...shares, members] : shares);
  if (isOffByDesign(cluster, holder)) return { data, repair: data, backup: data, replication: allOf([]) };

  const guest = holder.kind === 'group' && guestOf(cluster, holder);
  const owner = guest ? allOf([members, quorumNeedOf(cluster, guest)]) : members;
  const needed = holder.kind === 'virtual_machine' ? machinesNeededBy(cluster, holder) : owner;
  const repair = allOf([needed, ...shares, ...stores.filter((store) => store.kind === 'server')]);
  const earlier = (roleOfOwner(cluster, holder)?.values.starts_after ?? [])
    .flatMap(({ key }) => present(findGroup(cluster, key)).flatMap(servicesIn))
    .filter((service) => !isOffByDesign(cluster, service));
  const domain = domainNeedOf(cluster);
  const order = elementsIn([domain]).includes(holder) ? earlier : [...earlier, domain];
  // A replica has all its files on its own server.
  return { data, repair, backup: allOf([repair, ...order]), replication: allOf([needed, ...order]) };
});

/** Returns all that some services wait for when they come from a copy. */
export function awaitedBy(cluster: Cluster, holders: readonly DataHolder[], way: Copy['kind']): readonly DataHolder[] {
  return distinct(elementsIn(holders.map((holder) => waitsOf(cluster, holder)[way])));
}
