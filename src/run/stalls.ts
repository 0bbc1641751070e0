/** Stalls: periods in which requests got no answer although no state shows that, and how they count as outages. */
import { memoize } from '../util/memoize';
import { createTable } from './subject-table';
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
  readonly stalls: readonly Stall[];
  readonly end_ms: number;
}

/** A longer wait for I/O is an outage, even if nothing fails. This is `TimeOutValue` of a disk in Windows, and `SessTimeout` of SMB. */
export const toleratedIoWait_ms = 60_000;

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

/** Checks whether a wait since `from_ms` is an outage by itself. */
function isOutage({ end_ms }: RunWithStalls, { to_ms, io }: IoStall, from_ms: number): boolean {
  return io.wasAvailable && (io.hasTimedOut || Math.min(to_ms, end_ms) - from_ms > toleratedIoWait_ms);
}

function outageOfStall(stall: IoStall, { kind, name }: Subject, from_ms: number): Outage {
  const { began, reason } = stall.io;
  const { to_ms, ended } = endOf(stall);
  const waits = [{ ...reason, from_ms }];
  const lacksDisk = reason.why !== 'detection';
  return { subject: subjectOf(kind, name), from_ms, to_ms, ...(lacksDisk && { reason: 'disk' }), began, ended, waits };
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
      else if (isOutage(run, stall, from_ms)) {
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
