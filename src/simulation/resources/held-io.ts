/**
 * Which services wait while I/O to a storage is held. They keep their state, so only their stalls show that. Their starts,
 * stops and live migrations are suspended.
 */
import { isShareHost, providersOf, wholeStoragesOf } from '../../model/needs/storage';
import { shouldRun } from '../../model/owners';
import { subjectKey, subjectOf, type Subject } from '../../run/trace';
import { allProvidersOf, isActive } from '../questions/groups';
import { hostOf, isUp } from '../questions/nodes';
import { describeDisk, hasPathTo, isStorageSilent, pathKey } from '../questions/storage';
import type { Engine, GuestRun, NlbRun } from '../state/engine';
import type { Task } from '../state/planning';
import type { GroupRun, MachineRun, NodeRun, ResourceRun } from '../state/records';
import type { DiskPart } from '../structure/structure';

interface WaitingService {
  readonly subject: Subject;
  readonly disk: DiskPart;
}

/** Returns the keys of the failed storages and of the lost paths for which I/O is held. */
function currentHolds(host: Engine): ReadonlySet<string> {
  const { faults, infrastructure } = host;
  const storages = [...faults.storageHolds.keys()].filter((key) => isStorageSilent(host, key));
  const paths = [...infrastructure.heldPaths.keys()].filter((key) => !faults.paths.has(key));
  return new Set([...storages, ...paths]);
}

/** The services that run, start or stop now and wait for some holds, given by their keys. */
class WaitingServices {
  /** By `subjectKey`. */
  readonly all = new Map<string, WaitingService>();
  /** What they have begun and cannot finish without their storage. */
  readonly tasks = new Set<Task>();

  constructor(
    readonly host: Engine,
    readonly holds: ReadonlySet<string>,
  ) {
    if (holds.size === 0) return;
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

  #addTasks(...tasks: readonly (Task | undefined)[]): void {
    for (const task of tasks) if (task && !task.cancelled) this.tasks.add(task);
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
    if (!machine || !disk) return;
    for (const { subject } of [machine, ...machine.workloads]) this.#add(subject, disk);
    this.#addTasks(machine.booting, ...machine.workloads.map(({ starting }) => starting));
  }

  /** `ofMember` is the disk that the owner of a role in a guest cluster waits for. */
  #addRole(engine: Engine, group: GroupRun, node: NodeRun, ofMember?: DiskPart): void {
    for (const resource of group.resources) {
      const disk = isActive(resource) ? (ofMember ?? this.#awaitedDisk(engine, resource, node)) : undefined;
      if (!disk) continue;
      this.#add(subjectOf('group', group.subject.name), disk);
      this.#add(subjectOf('resource', resource.subject.name), disk);
      this.#addTasks(resource.transition, group.live?.task);
      const machine = resource.part.machine && engine.machines.get(resource.part.machine.key);
      this.#addMachine(machine, disk);
      // Clients only look for a new address after the boot.
      if (machine?.condition === 'starting') this.#addTasks(engine.infrastructure.reconnects.get(resource));
    }
  }

  #addHostCluster(): void {
    const { host } = this;
    for (const group of host.groups.values()) if (group.owner?.powered) this.#addRole(host, group, group.owner);
    for (const { run, host: node, active, starting, stopping } of host.localMachines) {
      if (!active) continue;
      const disks = providersOf(host.cluster, run.machine).map((provider) => host.structure.disks.ofProvider(provider));
      const awaited = disks.find((disk) => this.#waitsFor(node, disk));
      this.#addMachine(run, awaited);
      if (awaited) this.#addTasks(starting, stopping);
    }
  }

  #addGuestCluster({ guest, subject, engine, members }: GuestRun): void {
    const { host } = this;
    const running = members.filter(({ machine: { condition } }) => condition === 'serving' || condition === 'leaving');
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

/** Returns the event of this instant that has changed a storage or its paths, or else the last event. */
function decidingEvent({ recorder: { log }, now }: Engine): number {
  const event = log.lastAbout(({ kind }) => kind === 'storage');
  return event !== null && log.timeOf(event) === now ? event : log.length;
}

function beginStalls(host: Engine, waiting: ReadonlyMap<string, WaitingService>, began: number): void {
  const { ioStalls, stalls } = host.infrastructure;
  for (const [key, { subject, disk }] of waiting) {
    if (ioStalls.has(key)) continue;
    const io = { began, ended: null, reason: { why: 'disk', names: [describeDisk(disk)] } } as const;
    const stall = { subjects: [subject], from_ms: host.now, to_ms: Infinity, io };
    ioStalls.set(key, stall);
    stalls.push(stall);
  }
}

function endStalls(host: Engine, waiting: ReadonlyMap<string, WaitingService>, ended: number): void {
  const { ioStalls, lastIoTimeout_ms } = host.infrastructure;
  for (const [key, stall] of ioStalls) {
    if (waiting.has(key)) continue;
    ioStalls.delete(key);
    stall.to_ms = host.now;
    stall.io = { ...stall.io, ended, ...(lastIoTimeout_ms === host.now && { reason: { why: 'held_io' } }) };
  }
}

/** Finds the services that wait from now on. Called after each task, but only the last one of an instant counts. */
export function reviewHeldIo(host: Engine): void {
  const { heldPaths, ioStalls } = host.infrastructure;
  if (heldPaths.size + host.faults.storageHolds.size + ioStalls.size === 0) return;
  if (host.queue.peek()?.time_ms === host.now) return;
  const { all, tasks } = new WaitingServices(host, currentHolds(host));
  const event = decidingEvent(host);
  endStalls(host, all, event);
  beginStalls(host, all, event);
  host.queue.suspend(tasks);
}
