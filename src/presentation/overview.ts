/** The list *If it fails* below the Overview: each single fault with its outcome. */

import { FailureSimulator } from '../analysis/failures/simulator';
import { isAcceptedPoint } from '../analysis/rules/design/single-point-of-failure';
import { designFailures } from '../analysis/tolerance/single-faults';
import type { Design } from '../model/design';
import type { SingleFaultsView } from '../protocol/overview';
import type { VerdictRow } from '../protocol/side-bar';
import { failureVerdicts } from './side-bar/verdicts';
import { assumptionsOfFailures, singleFaultRows, verdictOnFailures } from './tolerance/single-faults';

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
  const rows = singleFaultRows(cluster, found).map((row) =>
    row.faults.length > 1 ? { ...row, label: `Any of ${row.label}` } : row,
  );
  // A failure that is not tested has its own row.
  const notes = assumptionsOfFailures(cluster, found).flatMap(({ text, untested }) => (untested > 0 ? [] : [text]));
  return {
    overview: { verdict: `The cluster ${verdict.predicate}.`, rows, notes },
    sideBar: failureVerdicts(cluster, found, verdict, (fault) => isAcceptedPoint(design, fault)),
  };
}
