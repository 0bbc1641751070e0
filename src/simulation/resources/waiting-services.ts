/** Which services get no answer from their storage now: their I/O is held, or has failed and no health check has noticed that. */
import { sharedVhdPlacesOfGuest } from '../../model/needs/shared-vhds';
import { isShareHost, wholeStoragesOf } from '../../model/needs/storage';
import { shouldRun } from '../../model/owners';
import { subjectKey, subjectOf, type Subject } from '../../run/trace';
import { allProvidersOf, isActive } from '../questions/groups';
import { haveLostContact, hostOf, isUp } from '../questions/nodes';
import { holdsWrites, nodesOfCopy } from '../questions/replicas';
import {
  canUse,
  diskOf,
  disksOfLocal,
  hasPathTo,
  hasPathToDisk,
  isAccessible,
  isStorageSilent,
  lostSharedDisk,
  neededNow,
  pathKey,
} from '../questions/storage';
import type { Engine, GuestRun, NlbRun } from '../state/engine';
import type { Task } from '../state/planning';
import type { GroupRun, MachineRun, NodeRun, ResourceRun } from '../state/records';
import type { AwaitedOwner, MissingOwners, VolumeWithoutOwner } from '../storage/volume-owners';
import type { DiskPart } from '../structure/structure';

interface AwaitedDisk {
  /** Undefined for the databases of an availability group, and for the undeclared roles of a guest cluster. */
  readonly disk: DiskPart | undefined;
  /** Whether I/O to it fails, instead of being held. */
  readonly isLost: boolean;
  /** Set if the disk only lacks its owner. */
  readonly owner?: AwaitedOwner | undefined;
}

export interface WaitingService extends AwaitedDisk {
  readonly subject: Subject;
}

/** Returns the keys of the failed storages, of the mirrors in a takeover and of the lost paths for which I/O is held. */
export function currentHolds(host: Engine): ReadonlySet<string> {
  const { faults, infrastructure } = host;
  const storages = [...faults.storageHolds.keys()].filter((key) => isStorageSilent(host, key));
  const paths = [...infrastructure.heldPaths.keys()].filter((key) => !faults.paths.has(key));
  const mirrors = [...infrastructure.mirrors].flatMap(([key, { takeover }]) => (takeover ? key : []));
  return new Set([...storages, ...mirrors, ...paths]);
}

function waitFor(volume: VolumeWithoutOwner | undefined): AwaitedDisk | undefined {
  return volume && { ...volume, isLost: false };
}

/** Is true for every group with an unnoticed loss, or a pause in a live migration. */
function mayLackDisk({ live, resources }: GroupRun): boolean {
  return Boolean(live) || resources.some(({ stall }) => stall);
}

/** Returns a disk that an online resource has lost, until its next health check. */
function unnoticedLoss(engine: Engine, { stall, part, group: { owner } }: ResourceRun): AwaitedDisk | undefined {
  if (!stall || !owner) return undefined;
  const isLost = (disk: DiskPart): boolean => !(disk.isCsv ? isAccessible(engine, disk) : canUse(engine, owner, disk));
  const disk = part.allDisks(engine.cluster).find(isLost);
  return disk && { disk, isLost: true };
}

/** Checks whether a virtual machine of the group is paused during a live migration, and its target lacks the storage too. */
function isPausedInMigration(engine: Engine, { live, machines }: GroupRun): boolean {
  if (!live) return false;
  return machines.some((resource) => resource.machine?.paused && lostSharedDisk(engine, resource, live.target));
}

/** The services that run, start or stop now, and wait for a disk. */
export class WaitingServices {
  /** By `subjectKey`. */
  readonly all = new Map<string, WaitingService>();
  /** What they have begun and cannot finish without their storage. */
  readonly tasks = new Set<Task>();
  readonly #holds: ReadonlySet<string>;
  /** The keys of the replicated disks whose writes wait. */
  readonly #heldWrites: ReadonlySet<string>;

  /** With `missingOwners`, the services that wait for these owners of volumes are included. */
  constructor(
    readonly host: Engine,
    readonly missingOwners: readonly MissingOwners[] = [],
  ) {
    this.#holds = currentHolds(host);
    const sets = [...host.infrastructure.replicatedDisks.values()];
    const held = sets.filter((set) => holdsWrites(host, set, () => nodesOfCopy(host, set, set.source)));
    this.#heldWrites = new Set(held.map(({ disk }) => disk.key));
    // What has its files on the share of a waiting service waits too.
    const hasShares = host.structure.infrastructure.shareHosts.length > 0;
    let known: number;
    do {
      known = this.all.size;
      this.#addHostCluster();
      for (const guest of host.guests.all()) this.#addGuestCluster(guest);
    } while (hasShares && this.all.size > known);
    for (const nlb of host.nlbClusters.all()) this.#addNlbCluster(nlb);
    this.#addDisks();
  }

  #add(subject: Subject, { disk, isLost, owner }: AwaitedDisk): void {
    const key = subjectKey(subject);
    if (!this.all.get(key)?.isLost) this.all.set(key, { subject, disk, isLost, owner });
  }

  #addTasks(...tasks: readonly (Task | undefined)[]): void {
    for (const task of tasks) if (task && !task.cancelled) this.tasks.add(task);
  }

  #diskOf(subject: Subject): AwaitedDisk | undefined {
    return this.all.get(subjectKey(subject));
  }

  #waitsFor(node: NodeRun, { provider }: DiskPart): boolean {
    if (!provider) return false;
    if (isShareHost(provider)) return this.#diskOf(provider) !== undefined;
    const { host } = this;
    const disk = host.structure.disks.ofProvider(provider);
    const source = host.infrastructure.replicatedDisks.get(disk.key)?.source.key;
    const storage = disk.replica && disk.replica.key === source ? disk.replica : disk.storage;
    if (!storage) return false;
    const holdsIo = (user: NodeRun): boolean => this.#holds.has(pathKey(user.node.key, storage.key));
    if (this.#holds.has(storage.key) || this.#heldWrites.has(disk.key) || holdsIo(node)) return true;
    if (!disk.isCsv || hasPathTo(host, node, storage)) return false;
    const forwarders = host.nodeList.filter((other) => isUp(other) && hasPathTo(host, other, storage));
    return forwarders.length > 0 && forwarders.every((other) => holdsIo(other) || haveLostContact(host, node, other));
  }

  #heldDisk(node: NodeRun, disks: readonly DiskPart[]): AwaitedDisk | undefined {
    const disk = disks.find((candidate) => this.#waitsFor(node, candidate));
    if (disk) return { disk, isLost: false };
    return waitFor(this.#missingIn(this.host)?.findAmongDisks(node, disks));
  }

  #missingIn(engine: Engine): MissingOwners | undefined {
    return this.missingOwners.find((missing) => missing.engine === engine);
  }

  /** Returns a disk of the resource itself that gives no answer. `node` is the host on which it runs. */
  #ownDisk(engine: Engine, resource: ResourceRun, node: NodeRun): AwaitedDisk | undefined {
    const scaleOut = engine.structure.infrastructure.scaleOutRoles.find(({ part }) => part === resource.group.part);
    return (
      unnoticedLoss(engine, resource) ??
      this.#heldDisk(node, neededNow(engine, resource, resource.part.allDisks(engine.cluster))) ??
      (scaleOut && this.#heldDisk(node, scaleOut.volumes)) ??
      waitFor(this.#missingIn(engine)?.findForResource(resource))
    );
  }

  #addMachine(machine: MachineRun, disk: AwaitedDisk): void {
    for (const { subject } of [machine, ...machine.workloads]) this.#add(subject, disk);
    this.#addTasks(machine.booting, ...machine.workloads.map(({ starting }) => starting));
  }

  #addResource(engine: Engine, resource: ResourceRun, disk: AwaitedDisk): void {
    const { group, subject, transition, part } = resource;
    this.#add(subjectOf('group', group.subject.name), disk);
    this.#add(subjectOf('resource', subject.name), disk);
    this.#addTasks(transition, group.live?.task);
    const machine = part.machine && engine.machines.get(part.machine.key);
    if (machine) this.#addMachine(machine, disk);
    // Clients only look for a new address after the boot.
    if (machine?.condition === 'starting') this.#addTasks(engine.infrastructure.reconnects.get(resource));
  }

  /** `ofMember` is the disk that the owner of a role in a guest cluster waits for. */
  #addRole(engine: Engine, group: GroupRun, node: NodeRun, ofMember?: AwaitedDisk): void {
    if (isPausedInMigration(engine, group)) this.#addTasks(group.live?.task);
    const ownDisks = group.resources.map((resource) => ofMember ?? this.#ownDisk(engine, resource, node));
    if (ownDisks.every((disk) => disk === undefined)) return;
    const ownDiskOf = ({ part }: ResourceRun): AwaitedDisk | undefined => ownDisks[part.position];
    for (const resource of group.resources.filter(isActive)) {
      const disk = ownDiskOf(resource) ?? allProvidersOf(resource).map(ownDiskOf).find(Boolean);
      if (disk) this.#addResource(engine, resource, disk);
    }
  }

  /** A scale-out file server also has clients without an owner. They wait if a volume lacks its owner, or answers no node. */
  #addScaleOutRoles(): void {
    const { host } = this;
    const running = host.nodeList.filter(isUp);
    if (running.length === 0) return;
    for (const { part, volumes } of host.structure.infrastructure.scaleOutRoles) {
      if (!host.infrastructure.roleAccess.get(part)?.hasClients) continue;
      const silent = volumes.find((volume) => running.every((node) => this.#waitsFor(node, volume)));
      const disk = silent
        ? { disk: silent, isLost: false }
        : waitFor(this.#missingIn(host)?.findForScaleOut(running, volumes));
      if (disk) for (const resource of host.groups.of(part).resources) this.#addResource(host, resource, disk);
    }
  }

  #addAvailabilityGroups(engine: Engine): void {
    for (const set of engine.infrastructure.availabilityGroups.values()) {
      const { owner, state, subject } = engine.groups.of(set.group);
      if (!owner || state !== 'online' || !holdsWrites(engine, set, () => [owner])) continue;
      for (const { kind, name } of [subject, set.subject])
        this.#add(subjectOf(kind, name), { disk: undefined, isLost: false });
    }
  }

  /** A disk itself waits if it answers no node. */
  #addDisks(): void {
    const { host } = this;
    const running = host.nodeList.filter(isUp);
    for (const { key } of host.cluster.disks.all) {
      const disk = diskOf(host, key);
      const users = running.filter((node) => hasPathToDisk(host, node, disk));
      const awaited = users[0] && this.#heldDisk(users[0], [disk]);
      if (disk.subject && awaited && users.every((node) => this.#heldDisk(node, [disk])))
        this.#add(disk.subject, awaited);
    }
  }

  /** If this is false, `#heldDisk` finds nothing for any node. */
  #mayHoldIo(): boolean {
    const { lostContacts, structure } = this.host;
    const causes = this.#holds.size + this.#heldWrites.size + lostContacts.size + this.missingOwners.length;
    return causes > 0 || structure.infrastructure.shareHosts.some(({ host }) => this.#diskOf(host));
  }

  #addHostCluster(): void {
    const { host } = this;
    const groups = this.#mayHoldIo() ? host.groups.values() : host.groups.existing().filter(mayLackDisk);
    for (const group of groups) if (group.owner?.powered) this.#addRole(host, group, group.owner);
    this.#addScaleOutRoles();
    this.#addAvailabilityGroups(host);
    for (const local of host.localMachines) {
      const { run, host: node, active, starting, stopping } = local;
      const disk = active && this.#heldDisk(node, disksOfLocal(host, local));
      if (!disk) continue;
      this.#addMachine(run, disk);
      this.#addTasks(starting, stopping);
    }
  }

  #addGuestCluster({ guest, subject, engine, members }: GuestRun): void {
    const { host } = this;
    const running = members.filter(({ machine: { condition } }) => condition === 'serving' || condition === 'leaving');
    for (const { node, machine } of running) {
      const on = hostOf(host, machine);
      if (on) for (const group of node.groups) this.#addRole(engine, group, on, this.#diskOf(machine.subject));
    }
    this.#addAvailabilityGroups(engine);
    const providers = [...wholeStoragesOf(host.cluster, guest), ...sharedVhdPlacesOfGuest(host.cluster, guest)];
    const storages = providers.map((provider) => host.structure.disks.ofProvider(provider));
    const ofMembers = running.map(({ machine }) => {
      const on = hostOf(host, machine);
      return this.#diskOf(machine.subject) ?? (on && this.#heldDisk(on, storages));
    });
    const [ofRole] = guest.groups.filter(shouldRun).flatMap((role) => this.#diskOf(role) ?? []);
    const disk = ofRole ?? (ofMembers.includes(undefined) ? undefined : ofMembers[0]);
    if (disk) this.#add(subject, disk);
    // Any member can own the roles that the design does not declare.
    else if (guest.groups.length === 0 && this.#missingIn(engine))
      this.#add(subject, { disk: undefined, isLost: false });
  }

  #addNlbCluster({ nlb, subject, hosts }: NlbRun): void {
    const serving = hosts.filter(({ state }) => state === 'serving');
    const disks = serving.flatMap(({ machine }) => this.#diskOf(machine.subject) ?? []);
    if (disks[0] && serving.length - disks.length < nlb.values.minimum) this.#add(subject, disks[0]);
  }
}
