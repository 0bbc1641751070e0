/**
 * What happens to services that wait for I/O. They keep their state, so only their stalls show that. Their starts, stops
 * and live migrations are suspended.
 */
import { isAvailable } from '../../run/outages';
import type { IoStall } from '../../run/stalls';
import { reachabilityOf, roleState } from '../../run/subjects';
import { alwaysToleratedWait } from '../../run/tolerated-waits';
import type { Subject } from '../../run/trace';
import type { Reason } from '../../run/waits';
import { mayWaitForNodes } from '../questions/replicas';
import { describeDisk } from '../questions/storage';
import type { Engine } from '../state/engine';
import { type AwaitedOwner, findMissingOwners } from '../storage/volume-owners';
import type { DiskPart } from '../structure/structure';
import { currentHolds, WaitingServices, type WaitingService } from './waiting-services';

/** Finds the event in which a wait for a storage, given by its key, begins or ends. */
type DecidingEvent = (storage: string | undefined) => number;

/** That is the last event of this instant about the storage, else about any storage, else the last one of all. */
function decidingEvents({ recorder: { log }, now }: Engine): DecidingEvent {
  const byStorage = new Map<string | undefined, number>();
  for (let event = log.length; event > 0 && log.timeOf(event) === now; event -= 1) {
    const { kind, name } = log.subjectOf(event);
    if (kind !== 'storage') continue;
    for (const key of [name.toLowerCase(), undefined]) if (!byStorage.has(key)) byStorage.set(key, event);
  }
  return (storage) => byStorage.get(storage) ?? byStorage.get(undefined) ?? log.length;
}

function isReportedAvailable({ cluster, recorder: { state } }: Engine, subject: Subject): boolean {
  const reachable = reachabilityOf(cluster, state, subject);
  return isAvailable(roleState(state.get(subject.kind, subject.name, 'state'), reachable));
}

function stallFromNow(host: Engine, subject: Subject, reason: Reason, began: number): IoStall {
  const io = { began, ended: null, reason, wasAvailable: isReportedAvailable(host, subject), hasTimedOut: false };
  return { subjects: [subject], from_ms: host.now, to_ms: Infinity, io };
}

function beginStalls(host: Engine, waiting: ReadonlyMap<string, WaitingService>, eventOf: DecidingEvent): void {
  const { ioStalls, stalls } = host.infrastructure;
  for (const [key, { subject, disk }] of waiting) {
    if (ioStalls.has(key)) continue;
    const reason: Reason = disk ? { why: 'disk', names: [describeDisk(disk)] } : { why: 'detection' };
    const storage = disk?.storage?.key;
    const stall = stallFromNow(host, subject, reason, eventOf(storage));
    ioStalls.set(key, { stall, storage });
    stalls.push(stall);
  }
}

/** Ends the stalls of services that no longer wait, and notes those whose held I/O fails now. */
function updateStalls(host: Engine, waiting: ReadonlyMap<string, WaitingService>, eventOf: DecidingEvent): void {
  const { ioStalls, lastIoTimeout_ms } = host.infrastructure;
  const isTimeout = lastIoTimeout_ms === host.now;
  for (const [key, { stall, storage }] of ioStalls) {
    const service = waiting.get(key);
    if (!service) {
      ioStalls.delete(key);
      stall.to_ms = host.now;
      stall.io = { ...stall.io, ended: eventOf(storage), ...(isTimeout && { reason: { why: 'held_io' } }) };
    } else if (isTimeout && service.isLost) stall.io = { ...stall.io, hasTimedOut: true };
  }
}

/** A search reads all roles, so the loss of a disk only starts one if its health check is late enough for an outage. */
function needsReview(host: Engine): boolean {
  const { ioStalls, stalls, reviewedStalls } = host.infrastructure;
  if (ioStalls.size > 0 || host.queue.hasSuspended() || currentHolds(host).size > 0) return true;
  if (mayWaitForNodes(host) || host.infrastructure.hasGuestLostContact) return true;
  return stalls.slice(reviewedStalls).some(({ from_ms, to_ms }) => to_ms - from_ms > alwaysToleratedWait(host.cluster));
}

/** Returns the last event of this instant about a node or disk, else the last one of all. */
function lastOwnerEvent({ recorder: { log }, now }: Engine): number {
  const event = log.lastAbout(({ kind }) => kind === 'node' || kind === 'disk');
  return event && log.timeOf(event) === now ? event : log.length;
}

/** Without `owner`, the disk is a file share whose server waits. */
function describeVolume(disk: DiskPart, owner: AwaitedOwner | undefined): string {
  if (!owner) return `the volume behind ${describeDisk(disk)}`;
  const volume = disk.isCsv && disk.provider?.kind === 'disk' ? describeDisk(disk) : 'a Cluster Shared Volume';
  return owner.isAssumed ? `${volume}, which ${owner.node.node.name} may have owned` : volume;
}

/** Begins and ends the waits for new owners of volumes. They suspend nothing, so that an RTO changes no event. */
function reviewOwnerStalls(host: Engine): void {
  const missingOwners = findMissingOwners(host);
  const { ownerStalls, openOwnerStalls, ioStalls } = host.infrastructure;
  if (missingOwners.length + openOwnerStalls.size === 0) return;
  const { all: waiting } = new WaitingServices(host, missingOwners);
  const event = lastOwnerEvent(host);
  for (const [key, stall] of openOwnerStalls) {
    if (waiting.has(key)) continue;
    openOwnerStalls.delete(key);
    stall.to_ms = host.now;
    stall.io = { ...stall.io, ended: event };
  }
  for (const [key, { subject, disk, owner }] of waiting) {
    if (openOwnerStalls.has(key) || ioStalls.has(key)) continue;
    const reason: Reason = { why: 'detection', ...(disk && { names: [describeVolume(disk, owner)] }) };
    const stall = stallFromNow(host, subject, reason, event);
    openOwnerStalls.set(key, stall);
    ownerStalls.push(stall);
  }
}

/** Finds the services that wait from now on. Called after each task, but only the last one of an instant counts. */
export function reviewHeldIo(host: Engine): void {
  if (host.queue.peek()?.time_ms === host.now) return;
  if (needsReview(host)) {
    const { all, tasks } = new WaitingServices(host);
    const eventOf = decidingEvents(host);
    updateStalls(host, all, eventOf);
    beginStalls(host, all, eventOf);
    host.queue.suspend(tasks);
  }
  reviewOwnerStalls(host);
  host.infrastructure.hasGuestLostContact = false;
  host.infrastructure.reviewedStalls = host.infrastructure.stalls.length;
}
