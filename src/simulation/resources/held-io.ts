/**
 * What happens to services that wait for I/O. They keep their state, so only their stalls show that. Their starts, stops
 * and live migrations are suspended.
 */
import { isAvailable } from '../../run/outages';
import { toleratedIoWait_ms } from '../../run/stalls';
import { roleState } from '../../run/subjects';
import type { Subject } from '../../run/trace';
import { describeDisk } from '../questions/storage';
import type { Engine } from '../state/engine';
import { currentHolds, WaitingServices, type WaitingService } from './waiting-services';

/** Returns the event of this instant that has changed a storage or its paths, or else the last event. */
function decidingEvent({ recorder: { log }, now }: Engine): number {
  const event = log.lastAbout(({ kind }) => kind === 'storage');
  return event !== null && log.timeOf(event) === now ? event : log.length;
}

function isReportedAvailable({ recorder: { state } }: Engine, { kind, name }: Subject): boolean {
  const reachable = kind === 'group' ? state.get(kind, name, 'reachable') : null;
  return isAvailable(roleState(state.get(kind, name, 'state'), reachable));
}

function beginStalls(host: Engine, waiting: ReadonlyMap<string, WaitingService>, began: number): void {
  const { ioStalls, stalls } = host.infrastructure;
  for (const [key, { subject, disk }] of waiting) {
    if (ioStalls.has(key)) continue;
    const reason = { why: 'disk', names: [describeDisk(disk)] } as const;
    const io = { began, ended: null, reason, wasAvailable: isReportedAvailable(host, subject), hasTimedOut: false };
    const stall = { subjects: [subject], from_ms: host.now, to_ms: Infinity, io };
    ioStalls.set(key, stall);
    stalls.push(stall);
  }
}

/** Ends the stalls of services that no longer wait, and notes those whose held I/O fails now. */
function updateStalls(host: Engine, waiting: ReadonlyMap<string, WaitingService>, event: number): void {
  const { ioStalls, lastIoTimeout_ms } = host.infrastructure;
  const isTimeout = lastIoTimeout_ms === host.now;
  for (const [key, stall] of ioStalls) {
    const service = waiting.get(key);
    if (!service) {
      ioStalls.delete(key);
      stall.to_ms = host.now;
      stall.io = { ...stall.io, ended: event, ...(isTimeout && { reason: { why: 'held_io' } }) };
    } else if (isTimeout && service.isLost) stall.io = { ...stall.io, hasTimedOut: true };
  }
}

/** A search reads all roles, so the loss of a disk only starts one if its health check is late enough for an outage. */
function needsReview(host: Engine): boolean {
  const { ioStalls, stalls, reviewedStalls } = host.infrastructure;
  if (ioStalls.size > 0 || host.queue.hasSuspended() || currentHolds(host).size > 0) return true;
  return stalls.slice(reviewedStalls).some(({ from_ms, to_ms }) => to_ms - from_ms > toleratedIoWait_ms);
}

/** Finds the services that wait from now on. Called after each task, but only the last one of an instant counts. */
export function reviewHeldIo(host: Engine): void {
  if (host.queue.peek()?.time_ms === host.now) return;
  if (needsReview(host)) {
    const { all, tasks } = new WaitingServices(host);
    const event = decidingEvent(host);
    updateStalls(host, all, event);
    beginStalls(host, all, event);
    host.queue.suspend(tasks);
  }
  host.infrastructure.reviewedStalls = host.infrastructure.stalls.length;
}
