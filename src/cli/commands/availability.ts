import { availabilityAssumptions as assumptions, expectAvailability } from '../../analysis/availability/availability';
import type { Availability, ExpectedDowntime } from '../../analysis/availability/availability';
import { FailureSimulator } from '../../analysis/failures/simulator';
import { availabilityText } from '../../presentation/availability';
import { answer, json } from '../call';
import type { AvailabilityCall, CommandOutcome, OnProgress } from '../call';
import { readToRun } from '../design';
import { readSource } from '../files';
import { notRun } from '../not-run';
import { runWithProgress } from '../progress';
import { namedJson, untestedJson } from '../verdict-json';

const minute_ms = 60_000;

/** Rounds a figure, so that the output is the same on every computer. */
function rounded(value: number, places: number): number {
  return Number(value.toFixed(places));
}

function minutes(downtime_ms: number): number {
  return rounded(downtime_ms / minute_ms, 3);
}

function subjectReport({ subject, downtime_ms, contributions }: ExpectedDowntime): unknown {
  return {
    kind: subject.kind,
    name: subject.name,
    availability: rounded(1 - downtime_ms / assumptions.year_ms, 8),
    downtime_minutes_per_year: minutes(downtime_ms),
    contributions: contributions.map((one) => ({
      faults: one.faults.map(namedJson),
      downtime_minutes_per_year: minutes(one.downtime_ms),
      times_per_year: rounded(one.times, 6),
      needs_administrator: one.needsAdministrator,
    })),
  };
}

/** Creates the JSON output. */
function report({ subjects, unrated, untested }: Availability): unknown {
  return {
    version: 1,
    subjects: subjects.map(subjectReport),
    assumptions: {
      faults: 'independent',
      faults_at_once: assumptions.together,
      mttr_minutes_where_left_out: minutes(assumptions.mttr_ms),
      minutes_until_an_administrator_acts: minutes(assumptions.administrator_ms),
      never_failing: unrated.map(({ kind, name }) => `${kind} ${name}`),
    },
    not_tested: untested.map(untestedJson),
  };
}

/** `hacluster availability`: estimates the downtime in a year. The exit status is always 0. */
export function availability(call: AvailabilityCall, stdin: Uint8Array, onProgress: OnProgress): CommandOutcome {
  const { design, errors } = readToRun(readSource(call.file, stdin));
  const { cluster, documents } = design;
  if (errors.length > 0) return notRun(call.format, documents[0]?.file ?? call.file, errors);
  const found = runWithProgress(
    expectAvailability(new FailureSimulator(cluster), call.kinds),
    'combinations simulated',
    onProgress,
  );
  return answer(call.format === 'json' ? json(report(found)) : availabilityText(cluster, found), true);
}
