/** Checks `expect all services serving` against the outages of a run. */

import type { ExpectTime } from '../language/tree';
import { formatRounded } from '../model/duration';
import { distinct } from '../util/arrays';
import { formatSome } from '../util/text';
import type { RunInput } from './input';
import { gapsAtStart, isAvailable, outagesOf, type RunRecord } from './outages';
import { type TraceEvent, eventOf, subjectKey, type Outage, type Subject } from './trace';

interface AllServicesVerdict {
  readonly passed: boolean;
  readonly detail: string;
  readonly settled_ms: number;
  readonly firstDown?: Subject;
}

/** Leaves out what is off in the design, and only runs because an action has started it. */
function outagesOfServices(run: RunRecord): readonly Outage[] {
  const downAtStart = new Set(gapsAtStart(run.cluster, run.initial).map(subjectKey));
  return outagesOf(run).filter(
    ({ subject }) =>
      isAvailable(run.initial.get(subject.kind, subject.name, 'state')) || downAtStart.has(subjectKey(subject)),
  );
}

/** Returns the time of the first cause of an outage. That of a shutdown, for example, begins later. */
export function causedAt(events: readonly TraceEvent[], { began, from_ms }: Outage): number {
  let first = began === null ? undefined : eventOf(events, began);
  while (first && first.cause !== null) first = eventOf(events, first.cause);
  return Math.min(from_ms, first?.time_ms ?? from_ms);
}

function endOf({ to_ms }: Outage): number {
  return to_ms ?? Infinity;
}

function lastEnd(outages: readonly Outage[]): number {
  return outages.reduce((last_ms, outage) => Math.max(last_ms, endOf(outage)), 0);
}

/** `begun`: the outages that have begun by that time. */
function verdictAt(begun: readonly Outage[], time_ms: number): AllServicesVerdict {
  const open = begun.filter((outage) => endOf(outage) > time_ms);
  const back_ms = lastEnd(begun);
  if (!open[0]) {
    const detail = begun.length === 0 ? 'no outage' : `all serving at ${formatRounded(back_ms)}`;
    return { passed: true, detail, settled_ms: time_ms };
  }
  const names = distinct(open.map(({ subject }) => subject.name));
  const back = back_ms === Infinity ? '' : `, and back by ${formatRounded(back_ms)}`;
  const detail = `${formatSome(names)} ${names.length === 1 ? 'is' : 'are'} down at ${formatRounded(time_ms)}${back}`;
  return { passed: false, detail, settled_ms: time_ms, firstDown: open[0].subject };
}

/** With `within`, all services and their workloads must serve when the period ends, or just before a later action in it. */
export function checkAllServices(
  run: RunRecord,
  time: ExpectTime | undefined,
  period: { readonly from_ms: number; readonly to_ms: number },
  { actions, until_ms = Infinity }: RunInput,
): AllServicesVerdict {
  const outages = outagesOfServices(run);
  const at = (time_ms: number): AllServicesVerdict =>
    verdictAt(
      outages.filter(({ from_ms }) => from_ms <= time_ms),
      time_ms,
    );
  if (time?.kind === 'always') {
    const first = outages.find((outage) => endOf(outage) > period.from_ms);
    return at(first ? Math.max(first.from_ms, period.from_ms) : period.to_ms);
  }
  for (const { time_ms } of actions) {
    if (time_ms <= period.from_ms || time_ms > Math.min(period.to_ms, run.end_ms)) continue;
    const begun = outages.filter((outage) => causedAt(run.log.all(), outage) < time_ms);
    if (lastEnd(begun) < time_ms) return verdictAt(begun, time_ms);
  }
  const settled_ms = Math.min(period.to_ms, Math.max(run.end_ms, period.from_ms));
  return { ...at(Math.min(period.to_ms, until_ms)), settled_ms };
}
