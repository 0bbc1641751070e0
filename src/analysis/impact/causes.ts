/** The direct causes of each loss in a run, from the reasons that the engine has recorded. */

import { machineOfWorkload, needOfApplication, partsOfMember, type Member } from '../../model/applications';
import type { Application, Group, GuestCluster, VirtualMachine } from '../../model/elements';
import { allGroups, findGroup, guestOf } from '../../model/guest-clusters';
import { domainControllersOf, elementsIn } from '../../model/needs/needs';
import { ownProviders, providersOfWitness, type StorageUser } from '../../model/needs/storage';
import { machinesOf, possibleOwners } from '../../model/owners';
import { isPool } from '../../model/pools';
import { storagesOf } from '../../model/replicas';
import { memberOfSubject, subjectOfMember } from '../../run/applications';
import { totalDuration } from '../../run/outages';
import { subjectOf, type Subject, type SubjectKind } from '../../run/trace';
import { isPlacementReason, type Wait, type WaitReason } from '../../run/waits';
import { present } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import type { Losses } from './losses';
import { LostResources } from './resources';

export const domain = { kind: 'domain', name: 'Domain' } as const;

export type Cause = Subject | typeof domain;

const storageReasons: readonly WaitReason[] = ['disk', 'takeover', 'no_replica', 'held_io', 'no_path'];

/** Besides nodes, the faults that can cost votes. */
const kindsForQuorum: readonly SubjectKind[] = ['witness', 'network', 'switch', 'adapter'];

/** With more affected roles, their resources are left out. */
const maxRolesWithResources = 2;

export class Causes {
  readonly #resourcesOf = memoize((role: Group) => new LostResources(this.losses, role));
  readonly #namesResources: boolean;

  constructor(private readonly losses: Losses) {
    const roles = allGroups(losses.cluster).filter((role) => machinesOf(role).length === 0 && losses.isLost(role));
    this.#namesResources = roles.length <= maxRolesWithResources;
  }

  /** Returns what the engine names between a loss and the actions. */
  stepsOf(subject: Cause): readonly Cause[] {
    const { cluster } = this.losses;
    const key = subject.name.toLowerCase();
    switch (subject.kind) {
      case 'domain':
        return this.#lostAmong(domainControllersOf(cluster));
      case 'cluster':
        return this.#lostAmong(
          providersOfWitness(cluster, cluster.quorum).filter(({ kind }) => kind === 'disk' || kind === 'server'),
        );
      case 'disk':
        return present(cluster.disks.get(key)).flatMap((disk) => this.#lostAmong(storagesOf(cluster, disk)));
      case 'resource':
        return this.#ofResource(key);
      default:
        return present(memberOfSubject(cluster, subject)).flatMap((member) => this.#ofMember(member));
    }
  }

  /** Returns the subjects of the actions that a loss follows from. Votes, pools and free memory depend on all lost nodes. */
  actionsOf(subject: Cause): readonly Subject[] {
    const { losses } = this;
    const behind = (step: number | null | undefined): readonly Subject[] =>
      present(losses.actionAt(step ?? 0))
        .filter((action) => losses.actions.includes(action))
        .map((action) => losses.subjectOf(action));
    if (subject.kind === 'domain' || subject.kind === 'application') return [];
    if (subject.kind === 'cluster') {
      const stop = losses.stepInto(subject, 'stopped') ?? Infinity;
      const others = losses.actions.filter((action) => action.id <= stop && this.#canCostVotes(action.subject));
      return [...behind(stop), ...losses.nodesUntil(stop), ...others.map((action) => action.subject)];
    }
    const outages = losses.outagesOf(subject);
    if (outages.length > 0)
      return outages.flatMap(({ began, ended, waits }) => {
        const nodes = losses.nodesUntil(ended ?? Infinity);
        if (waits.some(({ why }) => why === 'preempted' || why === 'memory')) return [...behind(began), ...nodes];
        const lacksNode = waits.some(({ why }) => isPlacementReason(why));
        return [...behind(began), ...(lacksNode ? this.#possibleOwnersAmong(nodes, subject) : [])];
      });
    const step = losses.stepInto(subject, 'failed', 'down');
    return [...behind(step), ...(this.#isInPool(subject) ? losses.nodesUntil(step ?? 0) : [])];
  }

  /** Returns what stands for a member. A virtual machine stands for its workloads, unless they end worse. */
  lostPartsOf(member: Member): readonly Subject[] {
    const endsWithMachine = (part: Member): boolean => {
      const machine = part !== member && part.kind === 'workload' && machineOfWorkload(this.losses.cluster, part);
      if (!machine || this.losses.actionOn(part) || this.losses.outagesOf(machine).length === 0) return false;
      return this.#staysDown(machine) || !this.#staysDown(part);
    };
    return partsOfMember(member)
      .filter((part) => !endsWithMachine(part))
      .map(subjectOfMember)
      .filter((subject) => this.losses.outagesOf(subject).length > 0);
  }

  waitsFor(subject: Subject, ...reasons: readonly WaitReason[]): boolean {
    return this.#waitsOf(subject).some(({ why }) => reasons.includes(why));
  }

  #waitsOf(subject: Subject): readonly Wait[] {
    return this.losses.outagesOf(subject).flatMap(({ waits }) => waits);
  }

  #staysDown(subject: Subject): boolean {
    return totalDuration(this.losses.outagesOf(subject)) === Infinity;
  }

  #lostAmong(subjects: readonly Subject[]): readonly Subject[] {
    return subjects.filter((subject) => this.losses.isLost(subject));
  }

  #canCostVotes({ kind, name }: Subject): boolean {
    const network = kind === 'network' ? this.losses.cluster.networks.get(name.toLowerCase()) : undefined;
    return kindsForQuorum.includes(kind) && network?.values.role !== 'none';
  }

  #possibleOwnersAmong(lost: readonly Subject[], subject: Subject): readonly Subject[] {
    const { cluster } = this.losses;
    const member = memberOfSubject(cluster, subject);
    const role = cluster.groups.get(member?.kind === 'virtual_machine' ? member.group : member?.key);
    const owners = present(role).flatMap((own) => possibleOwners(cluster, own));
    return lost.filter(({ kind, name }) => kind !== 'node' || owners.some((owner) => owner.name === name));
  }

  #isInPool({ kind, name }: Subject): boolean {
    const { disks, storages } = this.losses.cluster;
    const key = kind === 'disk' ? disks.get(name.toLowerCase())?.values.storage?.key : name.toLowerCase();
    return (kind === 'disk' || kind === 'storage') && present(storages.get(key)).some(isPool);
  }

  #ofMember(member: Member): readonly Cause[] {
    switch (member.kind) {
      case 'application':
        return this.#ofApplication(member);
      case 'virtual_machine':
        return this.#ofService(member);
      case 'workload':
        return this.#lostAmong(present(machineOfWorkload(this.losses.cluster, member)));
      case 'group':
        return this.#ofRole(member);
      case 'nlb_cluster':
        return this.#lostMachinesOf(member);
      case 'guest_cluster': {
        const causes = this.#ofWholeGuest(member);
        return causes.length > 0 ? causes : this.#lostAmong(member.groups);
      }
      default:
        return [];
    }
  }

  #ofApplication(application: Application): readonly Subject[] {
    const lacking = new Set(this.#waitsOf(application).flatMap(({ members = [] }) => members));
    return elementsIn([needOfApplication(this.losses.cluster, application)])
      .filter(({ name }) => lacking.has(name))
      .flatMap((member) => this.lostPartsOf(member));
  }

  #lostMachinesOf(subject: Subject): readonly Subject[] {
    const names = this.#waitsOf(subject).flatMap(({ members = [] }) => members);
    return this.#lostAmong(names.map((name) => subjectOf('virtual_machine', name)));
  }

  #lostStorageOf(user: StorageUser): readonly Subject[] {
    return this.waitsFor(user, ...storageReasons) ? this.#lostAmong(ownProviders(this.losses.cluster, user)) : [];
  }

  #ofService(service: VirtualMachine | Group, storage = this.#lostStorageOf(service)): readonly Cause[] {
    const { cluster } = this.losses;
    const role = service.kind === 'group' ? service : cluster.groups.get(service.group);
    const neverStarts = this.#staysDown(service) && this.#waitsOf(service).at(-1)?.why === 'start_order';
    const awaited = neverStarts ? (role?.values.starts_after ?? []) : [];
    return [
      ...(this.waitsFor(service, 'quorum') ? [subjectOf('cluster', cluster.name)] : []),
      ...(this.waitsFor(service, 'no_domain') ? [domain] : []),
      ...storage,
      ...awaited.flatMap(({ key }) => present(cluster.groups.get(key))).flatMap((other) => this.lostPartsOf(other)),
    ];
  }

  /** The list is empty if the guest cluster only has an outage because one of its roles has. */
  #ofWholeGuest(guest: GuestCluster): readonly Cause[] {
    const machines = this.#lostMachinesOf(guest);
    const lacksQuorum = this.waitsFor(guest, 'guest_quorum');
    return [
      ...machines,
      ...(lacksQuorum ? this.#lostAmong(providersOfWitness(this.losses.cluster, guest.quorum)) : []),
      ...(this.waitsFor(guest, 'no_domain') ? [domain] : []),
      ...(machines.length === 0 ? this.#lostStorageOf(guest) : []),
    ];
  }

  #ofRole(role: Group): readonly Cause[] {
    const guest = guestOf(this.losses.cluster, role);
    if (guest && this.#ofWholeGuest(guest).length > 0) return [guest];
    const ends = this.#namesResources ? this.#resourcesOf(role).ends : [];
    return ends.length > 0 ? this.#ofService(role, ends) : this.#ofService(role);
  }

  #ofResource(key: string): readonly Subject[] {
    const { cluster } = this.losses;
    const resource = cluster.resources.get(key);
    const role = findGroup(cluster, resource?.group);
    if (!resource || !role) return [];
    const causes = this.#resourcesOf(role).causesOf(resource);
    return causes.length > 0 ? causes : this.lostPartsOf(role);
  }
}
