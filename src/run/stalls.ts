/** Stalls: periods in which requests got no answer although no state shows that, and how they count as outages. */
import type { Cluster } from '../model/cluster';
import type { Scope } from '../model/tiers';
import { memoize } from '../util/memoize';
import type { EventLog } from './event-log';
import { scopeBetween, timeOfFailure } from './failure-scope';
import { createTable } from './subject-table';
import { isWaitTooLong } from './tolerated-waits';
import { subjectOf, type Outage, type Subject } from './trace';
import type { Reason, Wait } from './waits';

/** An outage that begins in a stall counts from the start of the stall. */
export interface Stall {
  subjects: readonly Subject[];
  readonly from_ms: number;
  to_ms: number;
  /** Set if each of the subjects waits for I/O. */
  io?: IoWait;
}

/** The events in which a wait for I/O began and ended, and its reason. */
interface IoWait {
  readonly began: number;
  readonly ended: number | null;
  readonly reason: Reason;
  /** Whether the subject was available when the wait began. */
  readonly wasAvailable: boolean;
  /** Whether its I/O has failed at the end of the path timeout. */
  readonly hasTimedOut: boolean;
}

export type IoStall = Required<Stall>;

export interface RunWithStalls {
  readonly cluster: Cluster;
  readonly log: EventLog;
  readonly stalls: readonly Stall[];
  readonly end_ms: number;
}

function waitsForIo(stall: Stall): stall is IoStall {
  return stall.io !== undefined;
}

function latestFirst<S extends Stall>(stalls: readonly S[]): readonly S[] {
  return stalls.toSorted((left, right) => right.from_ms - left.from_ms);
}

/** The stalls of each subject, the latest first. */
const stallsBySubject = memoize(({ stalls }: RunWithStalls) => {
  const bySubject = createTable((): Stall[] => []);
  for (const stall of latestFirst(stalls)) for (const subject of stall.subjects) bySubject.of(subject).push(stall);
  return bySubject;
});

/** Moves the start of an outage back to that of the stall in which it begins, and of those that lead to it. */
export function backdate(run: RunWithStalls, subject: Subject, time_ms: number): number {
  if (run.stalls.length === 0) return time_ms;
  return stallsBySubject(run)
    .of(subject)
    .reduce((first, { from_ms, to_ms }) => (first <= to_ms ? Math.min(first, from_ms) : first), time_ms);
}

type ExtensibleOutage = { -readonly [K in keyof Outage]: Outage[K] };

/** Returns the end of an outage that ends with a stall. */
function endOf({ to_ms, io: { ended } }: IoStall): Pick<Outage, 'to_ms' | 'ended'> {
  return { to_ms: ended === null ? null : to_ms, ended };
}

/** A subject that returns during a stall is only back when the stall ends. */
function extendOutage(outage: ExtensibleOutage, stall: IoStall): void {
  if (outage.to_ms === null || outage.to_ms >= stall.to_ms) return;
  outage.waits = [...outage.waits, { ...stall.io.reason, from_ms: outage.to_ms }];
  Object.assign(outage, endOf(stall));
}

function scopeOfWait({ cluster, log }: RunWithStalls, { to_ms, io: { began } }: IoStall, from_ms: number): Scope {
  const events = log.all();
  return scopeBetween(cluster, events, timeOfFailure(events, { began, from_ms }) ?? from_ms, to_ms);
}

/** Checks whether the wait of a subject since `from_ms` is an outage by itself. */
function isOutage(run: RunWithStalls, stall: IoStall, subject: Subject, from_ms: number): boolean {
  if (!stall.io.wasAvailable) return false;
  if (stall.io.hasTimedOut) return true;
  const wait_ms = Math.min(stall.to_ms, run.end_ms) - from_ms;
  if (isWaitTooLong(run.cluster, subject, wait_ms, () => scopeOfWait(run, stall, from_ms))) return true;
  return holdsForRole(run, stall, subject, isOutageFromItsStart);
}

type StallTest = (run: RunWithStalls, stall: IoStall, subject: Subject) => boolean;

const isOutageFromItsStart: StallTest = (run, stall, subject) =>
  isOutage(run, stall, subject, backdate(run, subject, stall.from_ms));

/** A guest cluster is down whenever one of its roles is, and the roles have their own RTOs. */
function holdsForRole(run: RunWithStalls, during: IoStall, { kind, name }: Subject, test: StallTest): boolean {
  const roles = kind === 'guest_cluster' ? (run.cluster.guestClusters.get(name.toLowerCase())?.groups ?? []) : [];
  const isDuring = ({ from_ms, to_ms }: Stall): boolean => from_ms < during.to_ms && during.from_ms < to_ms;
  return roles.some((role) => {
    const subject = subjectOf('group', role.name);
    const stalls = stallsBySubject(run).of(subject).filter(waitsForIo).filter(isDuring);
    return stalls.some((stall) => test(run, stall, subject));
  });
}

/** A subject that is down already waits from its failure until the stall ends. */
function delaysReturnTooLong(run: RunWithStalls, stall: IoStall, subject: Subject): boolean {
  const { from_ms, to_ms, io } = stall;
  const failure_ms = timeOfFailure(run.log.all(), { began: io.began, from_ms }) ?? from_ms;
  const wait_ms = Math.min(to_ms, run.end_ms) - failure_ms;
  if (isWaitTooLong(run.cluster, subject, wait_ms, () => scopeOfWait(run, stall, from_ms))) return true;
  return holdsForRole(run, stall, subject, delaysReturnTooLong);
}

/** Returns the stalls of a run with those of `further` that are too long. The others must not lengthen an outage. */
export function withStallsTooLong(run: RunWithStalls, further: readonly IoStall[]): readonly Stall[] {
  if (further.length === 0) return run.stalls;
  const withAll = { ...run, stalls: [...run.stalls, ...further] };
  const isTooLong = (stall: IoStall): boolean => {
    const test = stall.io.wasAvailable ? isOutageFromItsStart : delaysReturnTooLong;
    return stall.subjects.some((subject) => test(withAll, stall, subject));
  };
  return [...run.stalls, ...further.filter(isTooLong)];
}

const reasonsOfOutage: Partial<Record<Reason['why'], Outage['reason']>> = {
  disk: 'disk',
  held_io: 'disk',
  cut_off: 'cut_off',
  no_domain: 'cut_off',
};

function outageOfStall(stall: IoStall, { kind, name }: Subject, from_ms: number): Outage {
  const { began, reason } = stall.io;
  const { to_ms, ended } = endOf(stall);
  const waits = [{ ...reason, from_ms }];
  const outage = { subject: subjectOf(kind, name), from_ms, to_ms };
  const outageReason = reasonsOfOutage[reason.why];
  return { ...outage, ...(outageReason && { reason: outageReason }), began, ended, waits };
}

/** Adds the time in which the wanted subjects were online but waited for I/O, if it continues an outage or is too long. */
export function withIoOutages(
  run: RunWithStalls,
  outages: readonly Outage[],
  isWanted: (subject: Subject) => boolean,
): readonly Outage[] {
  const stalls = run.stalls.filter(waitsForIo);
  if (stalls.length === 0) return outages;
  const all = outages.map((outage): ExtensibleOutage => ({ ...outage }));
  const bySubject = createTable((): ExtensibleOutage[] => []);
  for (const outage of all) bySubject.of(outage.subject).push(outage);
  // A stall that continues another one covers both.
  for (const stall of latestFirst(stalls))
    for (const subject of stall.subjects.filter(isWanted)) {
      const from_ms = backdate(run, subject, stall.from_ms);
      const own = bySubject.of(subject);
      const overlapping = own.findLast(
        (outage) => outage.from_ms < stall.to_ms && from_ms <= (outage.to_ms ?? Infinity),
      );
      if (overlapping) extendOutage(overlapping, stall);
      else if (isOutage(run, stall, subject, from_ms)) {
        const outage = outageOfStall(stall, subject, from_ms);
        own.push(outage);
        all.push(outage);
      }
    }
  return all.sort((left, right) => left.from_ms - right.from_ms);
}

/** Splits a wait that ends at `end_ms` into its own parts and those of some stalls. */
function splitByStalls(wait: Wait, end_ms: number, stalls: readonly IoStall[]): readonly Wait[] {
  const parts = [wait];
  for (const stall of stalls) {
    const from_ms = Math.max(stall.from_ms, wait.from_ms);
    if (from_ms >= Math.min(stall.to_ms, end_ms)) continue;
    if (parts.at(-1)?.from_ms === from_ms) parts.pop();
    parts.push({ ...stall.io.reason, from_ms });
    if (stall.to_ms < end_ms) parts.push({ ...wait, from_ms: stall.to_ms });
  }
  return parts;
}

/** Returns the waits of an outage, with the storage as the reason while a start or stop was suspended for it. */
export function withIoWaits(
  run: RunWithStalls,
  { subject, to_ms }: Pick<Outage, 'subject' | 'to_ms'>,
  waits: readonly Wait[],
): readonly Wait[] {
  if (run.stalls.length === 0) return waits;
  const stalls = stallsBySubject(run).of(subject).filter(waitsForIo).reverse();
  return waits.flatMap((wait, index) => {
    const isSuspended = wait.why === 'starting' || wait.why === 'moving';
    return isSuspended ? splitByStalls(wait, waits[index + 1]?.from_ms ?? to_ms ?? Infinity, stalls) : wait;
  });
}
