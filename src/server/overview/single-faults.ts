/** The background job behind *If it fails*. */

import { faultKinds } from '../../analysis/failures/fault-kinds';
import { FailureSimulator } from '../../analysis/failures/simulator';
import { listSingleFaults } from '../../analysis/tolerance/single-faults';
import type { SingleFaults } from '../../analysis/tolerance/single-faults';
import type { Cluster } from '../../model/cluster';
import { formatList, someOf } from '../../model/words';
import { presentSingleFaults } from '../../presentation/tolerance/single-faults';
import { describeMissingSites } from '../../presentation/verdict';
import type { SingleFaultsView } from '../../protocol/overview';

function notesOf(cluster: Cluster, { results, redundant, skipped }: SingleFaults): readonly string[] {
  const names = someOf(redundant.map(({ name }) => name));
  const kinds = formatList(skipped.map((kind) => `${kind}s`));
  return [
    ...(results.some(({ fault }) => fault.kind === 'site') ? describeMissingSites(cluster) : []),
    ...(redundant.length > 0 ? [`Not listed, because the data is in several places: ${names}.`] : []),
    ...(skipped.length > 0 ? [`Not simulated, because the design has too many: ${kinds}.`] : []),
  ];
}

/** Yields null after each simulation, and the list at the end. */
export function* singleFaultSteps(cluster: Cluster): Generator<SingleFaultsView | null, void, undefined> {
  const steps = listSingleFaults(new FailureSimulator(cluster), faultKinds);
  let step = steps.next();
  for (; step.done !== true; step = steps.next()) yield null;
  const { verdict, rows } = presentSingleFaults(cluster, step.value);
  const labeled = rows.map((row) => (row.faults.length > 1 ? { ...row, label: `Any of ${row.label}` } : row));
  yield { verdict: `The cluster ${verdict.text}.`, rows: labeled, notes: notesOf(cluster, step.value) };
}
