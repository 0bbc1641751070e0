import type { Place } from '../../language/finding';
import { formatDuration } from '../../model/duration';
import type { ExpectationRow } from '../../protocol/run';
import type { TimedExpectation } from '../../run/input';
import type { Run } from '../../run/trace';
import { settledTime } from './moments';

type Where = (place: Place) => ExpectationRow['place'];

/**
 * Returns how long the subject of an expectation has been down until a point in time, in ms; undefined if the
 * expectation is not about an outage.
 */
function outSoFar({ outages }: Run, { statement }: TimedExpectation, time_ms: number): number | undefined {
  const { term } = statement;
  if (term?.kind !== 'outage' && term?.kind !== 'no_outage') return undefined;
  const name = term.subject.name.text.toLowerCase();
  const machines = outages.filter(({ subject }) => subject.name.toLowerCase() === name);
  const [first] = machines;
  return machines
    .filter(({ subject, from_ms }) => subject.kind === first?.subject.kind && from_ms < time_ms)
    .reduce((sum, { from_ms, to_ms }) => sum + Math.min(to_ms ?? Infinity, time_ms) - from_ms, 0);
}

/** Returns the state of all expectations after `step` events. An expectation without a final result is open. */
export function expectationsAt(run: Run, step: number, where: Where): readonly ExpectationRow[] {
  const settled = settledTime(run, step);
  const now = run.events[step - 1]?.time_ms ?? 0;
  const over = step >= run.events.length;
  return run.verdicts.map(({ text, place, passed, detail, settled_ms }, index): ExpectationRow => {
    const line = where(place);
    if (over || settled_ms <= settled) return { text, state: passed ? 'passed' : 'failed', detail, place: line };
    const expectation = run.input.expectations[index];
    const out = expectation && outSoFar(run, expectation, now);
    return { text, state: 'open', detail: out === undefined ? '' : `${formatDuration(out)} so far`, place: line };
  });
}
