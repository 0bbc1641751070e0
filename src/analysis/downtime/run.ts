/** The parts of the downtime in the headline of a run, with what its events say about each. */

import type { Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { memberOfSubject } from '../../run/applications';
import type { Setting } from '../../run/causes';
import { countWhile } from '../../run/columns';
import { actionBehind, type Run, type TraceEvent } from '../../run/trace';
import { isTemporary } from '../../run/waits';
import { isClusterStop, missingVotes } from '../result/quorum-loss';
import { isDisrupting } from '../result/reasons';
import { runSubject } from '../result/subject';
import { longestPeriod, outageParts, type OutagePart } from './parts';
import { awaitedEvents, settingsOfPeriod, usesSavedState, type PeriodInRun } from './settings';

/** Returns nothing if the subject stays down, or if a saved run has no reasons. */
export function partsOfRun(cluster: Cluster, run: Run): readonly OutagePart[] {
  const affected = runSubject(cluster, run);
  const member = affected && memberOfSubject(cluster, affected.subject);
  if (!member || affected.outage_ms === Infinity || affected.outages.every(({ waits }) => waits.length === 0))
    return [];
  return outageParts(cluster, run, member, affected.outages);
}

export interface PartDetails {
  readonly settings: readonly Setting[];
  readonly usesSavedState: boolean;
  readonly waitsForWitness: boolean;
  readonly waitsForHeartbeats: boolean;
  /** Whose votes a stopped cluster lacked. */
  readonly missingVotes: readonly string[];
  /** The action that removed the obstacle, such as a repair. */
  readonly awaitedAction: TraceEvent | undefined;
}

/** Of several actions in one instant, it is the one from which the end of the outage follows. */
function awaitedActionOf({ run, events, from_ms, to_ms }: PeriodInRun, member: Member): TraceEvent | undefined {
  const actions = events
    .filter(({ time_ms }) => time_ms === to_ms)
    .flatMap(({ id }) => actionBehind(run.events, id) ?? [])
    .filter((action) => action.time_ms > from_ms && !isDisrupting(action));
  const outage = run.outages.findLast(
    ({ subject, from_ms: began_ms }) => subject.name === member.name && began_ms <= from_ms,
  );
  const behindEnd = actionBehind(run.events, outage?.ended);
  return actions.find((action) => action === behindEnd) ?? actions.at(-1);
}

/** Looks at the longest period of a part. */
export function detailsOfPart(cluster: Cluster, run: Run, part: OutagePart): PartDetails {
  const longest = longestPeriod(part);
  const timeAt = (index: number): number => run.events[index]?.time_ms ?? 0;
  const events = run.events.slice(
    countWhile(run.events.length, (index) => timeAt(index) < longest.from_ms),
    countWhile(run.events.length, (index) => timeAt(index) <= longest.to_ms),
  );
  const period: PeriodInRun = { ...longest, cluster, run, events };
  const stop =
    part.why === 'quorum'
      ? run.events.findLast((event) => isClusterStop(event) && event.time_ms <= longest.from_ms)
      : undefined;
  return {
    missingVotes: stop ? missingVotes(cluster, run, stop) : [],
    settings: settingsOfPeriod(period),
    usesSavedState: usesSavedState(period),
    waitsForWitness: awaitedEvents(period, 'witness_arbitrated').length > 0,
    waitsForHeartbeats: awaitedEvents(period, 'removed').length > 0,
    awaitedAction: isTemporary(part.why) ? undefined : awaitedActionOf(period, part.member),
  };
}
