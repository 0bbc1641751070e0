/** The start times in an outage that the design does not state. */

import type { Cluster } from '../../model/cluster';
import { causesOf, eventOf, type Outage, type Run, type TraceEvent } from '../../run/trace';
import { present } from '../../util/arrays';
import { countedValue, openGuesses, type GuessedElement } from '../questions/guesses';

const startAttributes = ['boot_time', 'online_time'] as const;

export interface GuessedStart {
  readonly element: GuessedElement;
  readonly attribute: (typeof startAttributes)[number];
  readonly counted_ms: number;
}

/** Returns the events that have led to the end of an outage, and whose causes are within it too. */
function eventsEnding({ events }: Run, { from_ms, ended }: Outage): readonly TraceEvent[] {
  return present(eventOf(events, ended ?? 0))
    .flatMap((end) => causesOf(events, end))
    .filter(({ cause }) => (eventOf(events, cause ?? 0)?.time_ms ?? -1) >= from_ms);
}

/** Returns the guessed starts that the ends of some outages have waited for. */
export function guessedStartsIn(cluster: Cluster, run: Run, outages: readonly Outage[]): readonly GuessedStart[] {
  const awaited = outages.flatMap((outage) => eventsEnding(run, outage));
  const isAwaited = ({ element, counted_ms }: GuessedStart): boolean =>
    awaited.some(
      ({ subject, time_ms, cause }) =>
        subject.name === element.name &&
        subject.kind === element.kind &&
        eventOf(run.events, cause ?? 0)?.time_ms === time_ms - counted_ms,
    );
  const guessed = startAttributes.flatMap((attribute) =>
    openGuesses(cluster, attribute).flatMap(({ guess, elements }) =>
      elements.map((element) => ({ element, attribute, counted_ms: Number(countedValue(guess, element)) })),
    ),
  );
  return guessed.filter((start) => start.counted_ms > 0 && isAwaited(start));
}
