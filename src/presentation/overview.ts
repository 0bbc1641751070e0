/** The verdict of the Overview, and its list *If it fails*: each single fault with its outcome. */

import { FailureSimulator } from '../analysis/failures/simulator';
import { isAcceptedPoint } from '../analysis/rules/design/single-point-of-failure';
import { designFailures } from '../analysis/tolerance/single-faults';
import type { Design } from '../model/design';
import type { SingleFaultsView } from '../protocol/overview';
import type { VerdictRow } from '../protocol/side-bar';
import { failureVerdicts } from './side-bar/verdicts';
import { assumptionsOfFailures, kindsWithTooMany, singleFaultRows, verdictOnFailures } from './tolerance/single-faults';
import { verdictView } from './tolerance/verdict';

/** The Overview and the side bar use the same runs, so they cannot disagree. */
export interface SingleFaultsAnswers {
  readonly overview: SingleFaultsView;
  readonly sideBar: readonly VerdictRow[];
}

/** The background job: simulates each single fault. */
export function* simulateSingleFaults(design: Design): Generator<unknown, SingleFaultsAnswers, undefined> {
  const { cluster } = design;
  const found = yield* designFailures(new FailureSimulator(cluster));
  const verdict = verdictOnFailures(cluster, found);
  // What is not tested is never folded: a failure has its own row, and a skipped kind a note.
  const assumptions = assumptionsOfFailures(cluster, { ...found, skipped: [] }).filter(
    ({ untested }) => untested === 0,
  );
  const notes = kindsWithTooMany(found.skipped).map(({ text }) => text);
  return {
    overview: { verdict: verdictView(verdict), rows: singleFaultRows(cluster, found), notes, assumptions },
    sideBar: failureVerdicts(cluster, found, verdict, (fault) => isAcceptedPoint(design, fault)),
  };
}
