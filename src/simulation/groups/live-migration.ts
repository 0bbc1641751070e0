/** Live migrations: when they are possible, how long they take, and which network they need. */
import { formatDuration } from '../../model/duration';
import type { Network, VirtualMachine } from '../../model/elements';
import { bytesPerMb, runningMemory } from '../../model/memory';
import { hasLiveMigration, lacksDomainForLiveMigration } from '../../model/workgroup';
import { updateReservation } from '../placement/reservations';
import { isActive, untilFailbackWindow } from '../questions/groups';
import { inContact, linkBetween } from '../questions/networks';
import { isUp, takesGroups } from '../questions/nodes';
import { obstacleBesidesMemory } from '../questions/obstacles';
import { machineWithDevices } from '../questions/ties';
import { followMachineStorage } from '../resources/storage-loss';
import { liveMigratedKinds, ruleDetails, timings, type RuleId } from '../rules';
import { record, type Engine, type QueuedMigration } from '../state/engine';
import { cancel, rankOf, schedule } from '../state/planning';
import type { GroupRun, MigrationLink, LiveMigration, NodeRun, ResourceRun } from '../state/records';
import { setIncoming, setOwner } from './ownership';

/** Returns the virtual machines of the group that run. */
export function runningMachines(group: GroupRun): readonly ResourceRun[] {
  return group.machines.filter(({ state }) => state === 'online');
}

/**
 * Checks whether the group can move live: its version supports it, a virtual machine runs, none has a device, nothing
 * is pending, and nothing else in the group would be interrupted.
 */
export function canMoveLive(engine: Engine, group: GroupRun): boolean {
  if (!hasLiveMigration(engine.cluster) || machineWithDevices(group)) return false;
  let runs = false;
  for (const resource of group.resources) {
    if (!isActive(resource)) continue;
    // Resources that were ordered offline at this instant are about to stop.
    if (resource.state !== 'online' || !resource.wanted || !liveMigratedKinds.has(resource.part.resource.kind))
      return false;
    if (resource.part.machine) runs = true;
  }
  return runs;
}

/** Returns why a group cannot move live now. */
export function whyNotLive({ cluster }: Engine, group: GroupRun): string {
  if (!cluster.profile.liveMigration) return 'live migration requires Windows Server 2008 R2 or later';
  if (lacksDomainForLiveMigration(cluster))
    return 'a cluster without a domain needs Windows Server 2025 to migrate live';
  const withDevices = machineWithDevices(group);
  if (withDevices) return `${withDevices.name} has an assigned device`;
  const active = group.resources.filter(isActive);
  const other = active.find(({ part }) => !liveMigratedKinds.has(part.resource.kind));
  if (other)
    return `only virtual machines and their disks can be live migrated, and ${other.subject.name} would be interrupted`;
  const pending = active.find(({ state, wanted }) => state !== 'online' || !wanted);
  if (!pending) return 'no virtual machine in the role is running';
  return `${pending.subject.name} is still ${pending.state === 'online_pending' ? 'coming online' : 'going offline'}`;
}

/** Returns what prevents a live migration between two nodes; undefined if nothing does. */
function obstacleBetween(engine: Engine, group: GroupRun, source: NodeRun, target: NodeRun): string | undefined {
  if (!inContact(engine, source, target))
    return `${source.subject.name} cannot communicate with ${target.subject.name}`;
  return obstacleBesidesMemory(engine, group, source, target)?.text;
}

/** Gives the group to the target once its memory is copied, if that is still possible. */
function completeMigration(engine: Engine, group: GroupRun, target: NodeRun, cause: number): void {
  const { owner } = group;
  const why = owner && obstacleBetween(engine, group, owner, target);
  if (why !== undefined) {
    cancelLiveMigration(engine, group, cause, why);
    return;
  }
  endLiveMigration(group);
  const moved = setOwner(engine, group, target, cause);
  for (const resource of runningMachines(group)) {
    resource.lastEvent = record(engine, {
      kind: 'resource',
      code: 'migrated',
      subject: resource.subject,
      node: target.subject.name,
      cause: moved,
      text: `${resource.subject.name} now runs on ${target.subject.name}`,
      details: { pause_ms: timings.livePause },
    });
    followMachineStorage(engine, resource, moved);
  }
}

/** Returns the number of live migrations between two nodes, in both directions. */
function migrationsBetween(one: NodeRun, other: NodeRun): number {
  if (one.migrations === 0 || other.migrations === 0) return 0;
  const from = (source: NodeRun, target: NodeRun): number =>
    [...source.groups].filter(({ live }) => live?.task !== undefined && live.target === target).length;
  return from(one, other) + from(other, one);
}

/** Returns how many live migrations a node, or in 2008 R2 a pair of nodes, takes part in at a time. */
function maxAtOnce({ cluster: { profile, settings } }: Engine): number {
  const isSet = profile.liveMigrationsPer !== 'pair';
  return (isSet ? settings?.values.maximum_parallel_migrations : undefined) ?? profile.liveMigrationsAtOnce;
}

/** Checks whether another live migration can begin now. */
export function hasFreeMigrationSlot(engine: Engine, source: NodeRun, target: NodeRun): boolean {
  const atOnce = maxAtOnce(engine);
  if (engine.cluster.profile.liveMigrationsPer === 'pair') return migrationsBetween(source, target) < atOnce;
  return source.migrations < atOnce && target.migrations < atOnce;
}

/** Plans the end of a live migration, `delay` ms from now. */
function planEnd(engine: Engine, group: GroupRun, live: LiveMigration, delay: number): void {
  const first = runningMachines(group)[0];
  live.task = schedule(engine, delay, first ? rankOf(first) : { class: 'resource' }, () => {
    completeMigration(engine, group, live.target, live.started);
  });
}

/** Returns how many live migrations of a node use the same network. */
function countOn(engine: Engine, node: NodeRun, { network }: MigrationLink): number {
  return [...engine.activeMigrations].filter(
    ({ live, owner }) => live?.task && live.link.network === network && (owner === node || live.target === node),
  ).length;
}

/**
 * Plans the ends of live migrations again after one has started or ended: those of a node over one network share its
 * speed.
 */
export function shareBandwidth(engine: Engine): void {
  if (engine.activeMigrations.size === 0) return;
  for (const group of engine.activeMigrations) {
    const { live, owner } = group;
    if (!live?.task || !owner) {
      engine.activeMigrations.delete(group);
      continue;
    }
    const revisions = owner.migrationsRevision + live.target.migrationsRevision;
    if (revisions === live.sharingAsOf) continue;
    live.sharingAsOf = revisions;
    const sharing = Math.max(countOn(engine, owner, live.link), countOn(engine, live.target, live.link));
    if (sharing === live.sharing) continue;
    const left = ((live.task.time_ms - engine.now) * sharing) / live.sharing;
    live.sharing = sharing;
    cancel(live.task);
    planEnd(engine, group, live, Math.round(left));
  }
}

/** Returns the time in ms that a live migration of the virtual machine takes at a speed in Mbit/s. */
function liveMigrationTime(machine: VirtualMachine, speed: number): number {
  const mb = runningMemory(machine) / bytesPerMb;
  return Math.round((mb / (timings.liveRate * speed)) * 1_000_000 * (1 + timings.liveRecopyShare));
}

/** Counts a live migration of the node that starts (1) or ends (-1). */
function countMigration(node: NodeRun, change: 1 | -1): void {
  node.migrations += change;
  node.migrationsRevision += 1;
}

/** Starts to copy the memory, and plans the end. */
function startCopying(engine: Engine, group: GroupRun, source: NodeRun, live: LiveMigration): void {
  const { target } = live;
  const machines = runningMachines(group);
  const link = linkBetween(engine, source, target);
  live.link = link;
  const duration = machines.reduce(
    (sum, { part }) => sum + (part.machine ? liveMigrationTime(part.machine, link.speed) : 0),
    0,
  );
  const condition = maxAtOnce(engine) > 1 ? ' if no other shares its network' : '';
  live.started = record(engine, {
    kind: 'group',
    code: 'migration_started',
    subject: group.subject,
    node: source.subject.name,
    cause: live.cause,
    text: `The live migration of ${group.subject.name} to ${target.subject.name} starts and takes ${formatDuration(duration)}${condition}`,
    details: { target: target.subject.name, duration_ms: duration, ...ruleDetails['live-migration-speed'] },
  });
  planEnd(engine, group, live, duration);
  engine.activeMigrations.add(group);
  countMigration(source, 1);
  countMigration(target, 1);
}

function queueMigration(engine: Engine, group: GroupRun, source: NodeRun, target: NodeRun, cause: number): void {
  const rule: RuleId = 'live-migrations-at-once';
  engine.queuedMigrations.set(group, { group, source, target, revision: -1 });
  record(engine, {
    kind: 'group',
    code: 'migration_queued',
    subject: group.subject,
    node: group.owner?.subject.name,
    cause,
    text: `The live migration of ${group.subject.name} to ${target.subject.name} is queued`,
    details: { target: target.subject.name, rule },
  });
}

const noLink: MigrationLink = { network: undefined, speed: 0 };

/**
 * Begins a live migration, or queues it. The virtual machines keep running on the source until their memory is copied.
 */
export function beginLiveMigration(
  engine: Engine,
  group: GroupRun,
  target: NodeRun,
  cause: number,
  network?: Network,
): void {
  const { owner } = group;
  if (!owner) return;
  setIncoming(group, target);
  group.live = {
    target,
    cause,
    failbackDueAfter: undefined,
    task: undefined,
    started: cause,
    link: noLink,
    sharing: 1,
    sharingAsOf: -1,
    checkedAtRevision: -1,
    lostNetwork: network,
  };
  updateReservation(group);
  if (hasFreeMigrationSlot(engine, owner, target)) startCopying(engine, group, owner, group.live);
  else queueMigration(engine, group, owner, target, cause);
}

/** Cancels a live migration: the group stays where it is. `why` is given if the cause does not explain it. */
export function cancelLiveMigration(engine: Engine, group: GroupRun, cause: number, why?: string): void {
  const { owner } = group;
  const target = group.live?.target.subject.name ?? '';
  // Other events say what follows if the node is isolated, quarantined, stopping or down.
  const staysUp = owner !== undefined && isUp(owner) && !owner.stopping;
  const goesOn = staysUp && runningMachines(group).some(({ machine }) => machine?.paused !== true);
  endLiveMigration(group);
  updateReservation(group);
  engine.affectedGroups.add(group);
  const event = record(engine, {
    kind: 'group',
    code: 'migration_canceled',
    subject: group.subject,
    node: owner?.subject.name,
    cause,
    text: `The live migration of ${group.subject.name} to ${target} is canceled${why === undefined ? '' : `: ${why}`}${goesOn ? `; ${group.subject.name} keeps running on its node` : ''}`,
  });
  group.cause = event;
  // The memory reserved on the target is free.
  engine.retryWaitingAfter = event;
}

/**
 * Cancels moves to a node that takes no more groups: virtual machines that were about to arrive live stay where they
 * are.
 */
export function cancelIncomingMoves(engine: Engine, node: NodeRun, cause: number): void {
  for (const group of [...node.incoming]) {
    if (group.live) cancelLiveMigration(engine, group, cause);
    else engine.affectedGroups.add(group);
  }
}

/** Cancels the live migrations away from a node that have not started: these groups stay. */
export function cancelQueuedMigrations(engine: Engine, node: NodeRun, cause: number): void {
  for (const group of node.groups) if (group.live && !group.live.task) cancelLiveMigration(engine, group, cause);
}

/** Cancels the live migration of a group if one of its resources goes offline. */
export function cancelInterruptedMigration(engine: Engine, group: GroupRun): void {
  if (!group.live) return;
  const stopping = group.resources.find(({ state }) => state === 'offline_pending');
  if (stopping) cancelLiveMigration(engine, group, stopping.lastEvent ?? group.live.cause);
}

/** Checks whether a queued group can still move live; only checked again when the group has changed. */
function canStillMove(engine: Engine, group: GroupRun, live: LiveMigration): boolean {
  const { revision } = group.reservation;
  if (live.checkedAtRevision === revision) return true;
  if (!canMoveLive(engine, group)) return false;
  live.checkedAtRevision = revision;
  return true;
}

/** Thousands can wait, so this only reads their nodes. Any change of a group changes the revision of its owner. */
function stillWaits(engine: Engine, { source, target, revision }: QueuedMigration): boolean {
  return source.revision === revision && !hasFreeMigrationSlot(engine, source, target) && takesGroups(target);
}

/**
 * Begins queued live migrations in their order. Those that are no longer possible are canceled, and so is a failback
 * whose window has closed (*Group Common Properties*).
 */
export function startQueuedMigrations(engine: Engine): void {
  if (engine.queuedMigrations.size === 0) return;
  for (const queued of engine.queuedMigrations.values()) {
    if (stillWaits(engine, queued)) continue;
    const { group } = queued;
    const { live, owner } = group;
    const waits = live !== undefined && live.task === undefined && owner !== undefined;
    if (waits && live.failbackDueAfter !== undefined && untilFailbackWindow(group, engine.now) > 0)
      cancelLiveMigration(engine, group, live.cause, 'its failback window has closed');
    else if (waits && takesGroups(live.target) && canStillMove(engine, group, live)) {
      if (!hasFreeMigrationSlot(engine, owner, live.target)) {
        if (live.failbackDueAfter === undefined) {
          queued.source = owner;
          queued.revision = owner.revision;
        }
        continue;
      }
      const why = obstacleBetween(engine, group, owner, live.target);
      if (why === undefined) startCopying(engine, group, owner, live);
      else cancelLiveMigration(engine, group, live.cause, why);
    } else if (waits) cancelLiveMigration(engine, group, live.target.lastEvent ?? live.cause);
    engine.queuedMigrations.delete(group);
  }
}

/**
 * Cancels live migrations whose network has failed: the virtual machines stay, and a drain tries again over a slower
 * network.
 */
export function cancelMigrationsOnLostNetwork(engine: Engine, cause: number): void {
  for (const group of engine.activeMigrations) {
    const { live, owner } = group;
    if (live?.task && owner && linkBetween(engine, owner, live.target).speed < live.link.speed)
      cancelLiveMigration(engine, group, cause, 'its network has failed');
  }
}

/** Ends a live migration, finished or canceled. A failback stays due until the group has arrived. */
function endLiveMigration(group: GroupRun): void {
  group.failbackDueAfter ??= group.live?.failbackDueAfter;
  setIncoming(group, undefined);
  if (group.live?.task) {
    cancel(group.live.task);
    if (group.owner) countMigration(group.owner, -1);
    countMigration(group.live.target, -1);
  }
  group.live = undefined;
  updateReservation(group);
}
