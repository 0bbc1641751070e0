/** Which services wait while I/O to a storage is held. They stay online, so no state shows that; their stalls do. */
import type { Storage } from '../../model/elements';
import { isShareHost, providersOf, wholeStoragesOf } from '../../model/needs/storage';
import { shouldRun } from '../../model/owners';
import { toleratedIoWait_ms, type Stall } from '../../run/outages';
import { subjectKey, subjectOf, type Subject } from '../../run/trace';
import { allProvidersOf } from '../questions/groups';
import { hostOf, isUp } from '../questions/nodes';
import { describeDisk, hasPathTo, isStorageSilent, pathKey } from '../questions/storage';
import type { Engine, GuestRun, NlbRun } from '../state/engine';
import type { GroupRun, MachineRun, NodeRun, ResourceRun } from '../state/records';
import type { DiskPart } from '../structure/structure';

interface WaitingService {
  readonly subject: Subject;
  readonly disk: DiskPart;
}

/** I/O that is held since the event `began`. `key` is that of a path, or of a storage that has failed. */
interface Hold {
  readonly key: string;
  readonly storage: Storage;
  readonly began: number;
}

function currentHolds(host: Engine): readonly Hold[] {
  const { cluster, faults, infrastructure, nodeList } = host;
  const holds: Hold[] = [];
  for (const storage of cluster.storages.all) {
    const failure = faults.storageHolds.get(storage.key);
    if (failure && isStorageSilent(host, storage.key)) holds.push({ key: storage.key, storage, began: failure.began });
    if (infrastructure.heldPaths.size === 0) continue;
    for (const { node } of nodeList) {
      const key = pathKey(node.key, storage.key);
      const began = infrastructure.heldPaths.get(key);
      if (began !== undefined && !faults.paths.has(key)) holds.push({ key, storage, began });
    }
  }
  return holds;
}

/** The services that run now and wait for some holds, given by their keys. */
class WaitingServices {
  /** By `subjectKey`. */
  readonly all = new Map<string, WaitingService>();

  constructor(
    readonly host: Engine,
    readonly holds: ReadonlySet<string>,
  ) {
    // What has its files on the share of a waiting service waits too.
    const hasShares = host.structure.infrastructure.shareHosts.length > 0;
    let known: number;
    do {
      known = this.all.size;
      this.#addHostCluster();
      for (const guest of host.guests.all()) this.#addGuestCluster(guest);
    } while (hasShares && this.all.size > known);
    for (const nlb of host.nlbClusters.all()) this.#addNlbCluster(nlb);
  }

  #add(subject: Subject, disk: DiskPart): void {
    this.all.set(subjectKey(subject), { subject, disk });
  }

  #diskOf({ kind, name }: Subject): DiskPart | undefined {
    return this.all.get(subjectKey(subjectOf(kind, name)))?.disk;
  }

  #waitsFor(node: NodeRun, { provider }: DiskPart): boolean {
    if (!provider) return false;
    if (isShareHost(provider)) return this.#diskOf(provider) !== undefined;
    const { host } = this;
    const disk = host.structure.disks.ofProvider(provider);
    const source = host.infrastructure.replicatedDisks.get(disk.key)?.source.key;
    const storage = disk.replica && disk.replica.key === source ? disk.replica : disk.storage;
    if (!storage) return false;
    const holdsIo = (user: NodeRun): boolean => this.holds.has(pathKey(user.node.key, storage.key));
    if (this.holds.has(storage.key) || holdsIo(node)) return true;
    if (!disk.isCsv || hasPathTo(host, node, storage)) return false;
    const forwarders = host.nodeList.filter((other) => isUp(other) && hasPathTo(host, other, storage));
    return forwarders.length > 0 && forwarders.every(holdsIo);
  }

  /** `node` is the host on which the resource runs. */
  #awaitedDisk({ cluster, structure }: Engine, resource: ResourceRun, node: NodeRun): DiskPart | undefined {
    const scaleOut = structure.infrastructure.scaleOutRoles.find(({ part }) => part === resource.group.part);
    const disks = [resource, ...allProvidersOf(resource)].flatMap(({ part }) => part.allDisks(cluster));
    return [...disks, ...(scaleOut?.volumes ?? [])].find((disk) => this.#waitsFor(node, disk));
  }

  #addMachine(machine: MachineRun | undefined, disk: DiskPart | undefined): void {
    if (!disk || machine?.condition !== 'serving') return;
    for (const { subject } of [machine, ...machine.workloads]) this.#add(subject, disk);
  }

  /** `ofMember` is the disk that the owner of a role in a guest cluster waits for. */
  #addRole(engine: Engine, group: GroupRun, node: NodeRun, ofMember?: DiskPart): void {
    for (const resource of group.resources) {
      const disk = resource.state === 'online' ? (ofMember ?? this.#awaitedDisk(engine, resource, node)) : undefined;
      if (!disk) continue;
      this.#add(subjectOf('group', group.subject.name), disk);
      this.#add(subjectOf('resource', resource.subject.name), disk);
      if (resource.part.machine) this.#addMachine(engine.machines.get(resource.part.machine.key), disk);
    }
  }

  #addHostCluster(): void {
    const { host } = this;
    for (const group of host.groups.values()) if (group.owner?.powered) this.#addRole(host, group, group.owner);
    for (const { run, host: node } of host.localMachines) {
      const disks = providersOf(host.cluster, run.machine).map((provider) => host.structure.disks.ofProvider(provider));
      const awaited = disks.find((disk) => this.#waitsFor(node, disk));
      this.#addMachine(run, awaited);
    }
  }

  #addGuestCluster({ guest, subject, engine, members }: GuestRun): void {
    const { host } = this;
    const running = members.filter(({ machine }) => machine.condition === 'serving');
    for (const { node, machine } of running) {
      const on = hostOf(host, machine);
      if (on) for (const group of node.groups) this.#addRole(engine, group, on, this.#diskOf(machine.subject));
    }
    const storages = wholeStoragesOf(host.cluster, guest).map((storage) => host.structure.disks.ofProvider(storage));
    const ofMembers = running.map(({ machine }) => {
      const on = hostOf(host, machine);
      return this.#diskOf(machine.subject) ?? (on && storages.find((storage) => this.#waitsFor(on, storage)));
    });
    const [ofRole] = guest.groups.filter(shouldRun).flatMap((role) => this.#diskOf(role) ?? []);
    const disk = ofRole ?? (ofMembers.includes(undefined) ? undefined : ofMembers[0]);
    if (disk) this.#add(subject, disk);
  }

  #addNlbCluster({ nlb, subject, hosts }: NlbRun): void {
    const serving = hosts.filter(({ state }) => state === 'serving');
    const disks = serving.flatMap(({ machine }) => this.#diskOf(machine.subject) ?? []);
    if (disks[0] && serving.length - disks.length < nlb.values.minimum) this.#add(subject, disks[0]);
  }
}

/** Returns the stall of the services that have waited for a storage from a time until now. */
export function stallOfStorage(host: Engine, storage: string, from_ms: number): Stall {
  const { all } = new WaitingServices(host, new Set([storage]));
  return { subjects: Array.from(all.values(), ({ subject }) => subject), from_ms, to_ms: host.now };
}

/** Returns the event of this instant that has changed a storage or its paths, or else the last event. */
function decidingEvent({ recorder: { log }, now }: Engine): number {
  const event = log.lastAbout(({ kind }) => kind === 'storage');
  return event !== null && log.timeOf(event) === now ? event : log.length;
}

function servicesWaitingFor(host: Engine, holds: readonly Hold[]): ReadonlyMap<string, WaitingService> {
  return new WaitingServices(host, new Set(holds.map(({ key }) => key))).all;
}

function beginStalls(host: Engine, waiting: ReadonlyMap<string, WaitingService>, began: number, from_ms: number): void {
  const { ioStalls, stalls } = host.infrastructure;
  for (const [key, { subject, disk }] of waiting) {
    if (ioStalls.has(key)) continue;
    const io = { began, ended: null, reason: { why: 'disk', names: [describeDisk(disk)] } } as const;
    const stall = { subjects: [subject], from_ms, to_ms: Infinity, io };
    ioStalls.set(key, stall);
    stalls.push(stall);
  }
}

/** Begins and ends the stalls of services whose I/O can be held for long enough to be an outage. Called after each task. */
export function reviewHeldIo(host: Engine): void {
  const { heldPaths, ioStalls, lastIoTimeout_ms } = host.infrastructure;
  if (heldPaths.size + host.faults.storageHolds.size + ioStalls.size === 0) return;
  const { log } = host.recorder;
  const holds = currentHolds(host);
  if (ioStalls.size === 0) {
    const earlier = holds.filter(({ began }) => log.timeOf(began) < host.now);
    const isLong = holds.some(({ storage }) => (storage.values.path_timeout ?? 0) > toleratedIoWait_ms);
    // Short holds add up if one begins during another.
    if (earlier[0] && earlier.length < holds.length)
      beginStalls(host, servicesWaitingFor(host, earlier), earlier[0].began, log.timeOf(earlier[0].began));
    else if (!isLong) return;
  }
  const waiting = servicesWaitingFor(host, holds);
  const event = decidingEvent(host);
  for (const [key, stall] of ioStalls) {
    if (waiting.has(key)) continue;
    ioStalls.delete(key);
    stall.to_ms = host.now;
    stall.io = { ...stall.io, ended: event, ...(lastIoTimeout_ms === host.now && { reason: { why: 'held_io' } }) };
  }
  beginStalls(host, waiting, event, host.now);
}
