/** The outages of a run by their subjects, and the steps that each of them covers. */

import { groupBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { countWhile } from '../columns';
import { causesOf, eventOf, type Outage, type Run, type Subject, type TraceEvent } from '../trace';
import type { RunStep } from './moment';
import type { ShownState } from './states';

const none: readonly never[] = [];

/** An unlisted outage from the start can be that of a member that the design has turned off. */
const outagesByName = memoize((run: Run) =>
  groupBy(
    [...run.outages, ...run.unlistedOutages.filter(({ began }) => began !== null)],
    ({ subject }) => subject.name,
  ),
);

export function outagesOfSubject(run: Run, { kind, name }: Subject): readonly Outage[] {
  return (
    outagesByName(run)
      .get(name)
      ?.filter(({ subject }) => subject.kind === kind) ?? none
  );
}

/** Returns the event in which an outage was recorded, followed by its causes. */
function causesOfOutage({ events }: Run, { began }: Outage): readonly TraceEvent[] {
  const event = eventOf(events, began ?? 0);
  return event ? causesOf(events, event) : none;
}

/** An outage can begin before any state of its subject changes: requests get no answer until the cluster notices that. */
export function firstStepOfOutage(run: Run, outage: Outage): number {
  const { from_ms, began } = outage;
  const { events } = run;
  if (began === null || eventOf(events, began)?.time_ms === from_ms) return began ?? 0;
  const cause = causesOfOutage(run, outage).find(({ time_ms }) => time_ms === from_ms);
  return cause?.id ?? countWhile(began, (index) => (events[index]?.time_ms ?? 0) <= from_ms);
}

/** Returns the outage that a subject is in at a step. */
export function outageAt({ run, step }: RunStep, subject: Subject): Outage | undefined {
  return outagesOfSubject(run, subject).find(
    (outage) => step < (outage.ended ?? Infinity) && firstStepOfOutage(run, outage) <= step,
  );
}

/** Returns what a service lacks at the beginning of an outage that the cluster has not noticed yet. */
export function unnoticedReason(run: Run, outage: Outage): ShownState {
  for (const { kind, code } of causesOfOutage(run, outage)) {
    if (kind === 'disk' || kind === 'storage' || code === 'paused') return 'no_storage';
    if (kind === 'network') return 'no_network';
  }
  return 'not_responding';
}
