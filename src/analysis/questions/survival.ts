/** The open questions of the answer "survives". */
import type { Cluster } from '../../model/cluster';
import { type FaultKind, locationKinds } from '../../model/kinds';
import { mustSurvive } from '../../model/must-survive';
import { present } from '../../util/arrays';
import { type Fault, possibleFaults } from '../failures/faults';
import { isFatal, type Outcome } from '../failures/outcome';
import { servicesOf } from '../failures/services';
import { FailureSimulator } from '../failures/simulator';
import { verifyRequired } from '../tolerance/required';
import { type DesignFailures, findNotTolerated } from '../tolerance/single-faults';
import { checkSets, type Verification, type VerifyRequest, verifyTolerance } from '../tolerance/verify';
import { cautiousCluster } from './cautious-cluster';
import { openQuestions } from './open-questions';
import type { OpenQuestion } from './question';
import type { Trial, Work } from './trials';

/** `findLoss` returns one of the failures that the answer calls survived, if a variant does not survive it. */
function* survivalQuestions(
  cluster: Cluster,
  findLoss: (variant: FailureSimulator) => Work<Outcome | undefined>,
): Work<readonly OpenQuestion[]> {
  if (servicesOf(cluster).length === 0) return [];
  const trial: Trial = function* (open) {
    const simulator = new FailureSimulator(cautiousCluster(cluster, open));
    const outcome = isFatal(simulator.atRest) ? simulator.atRest : yield* findLoss(simulator);
    return outcome && { kind: 'down', outcome };
  };
  return yield* openQuestions(cluster, { trials: [trial], judgesTimes: false });
}

/** Returns the questions of `hacluster verify`. */
export function* verificationQuestions(cluster: Cluster, verification: Verification): Work<readonly OpenQuestion[]> {
  const { counterexamples, survived, kinds, failures, combinesOnlyNodes } = verification;
  if (survived === 0) return [];
  if (counterexamples.length > 0) {
    const atOnce = combinesOnlyNodes ? 1 : failures;
    return yield* toleranceQuestions(cluster, possibleFaults(cluster, kinds), atOnce, counterexamples);
  }
  const requests: readonly VerifyRequest[] = combinesOnlyNodes
    ? [
        { ...verification, kinds: ['node'] },
        { ...verification, kinds: kinds.filter((kind) => kind !== 'node'), failures: 1 },
      ]
    : [verification];
  return yield* survivalQuestions(cluster, function* (simulator) {
    for (const request of requests) {
      const [loss] = (yield* verifyTolerance(simulator, request, true)).counterexamples;
      if (loss) return loss;
    }
    return undefined;
  });
}

/** Returns the questions of `hacluster verify` without options. */
export function* requiredQuestions(simulator: FailureSimulator): Work<readonly OpenQuestion[]> {
  const verification = yield* verifyRequired(simulator, { failures: undefined, kinds: undefined, ordered: false });
  return yield* verificationQuestions(simulator.cluster, verification);
}

/** The verdict on a design names these kinds as survived. */
const namedKinds: readonly FaultKind[] = ['node', ...locationKinds];

/** Returns the questions of the verdict on some faults, which have failed alone and up to `failures` at once. */
export function* toleranceQuestions(
  cluster: Cluster,
  faults: readonly Fault[],
  failures: number,
  outcomes: readonly Outcome[],
): Work<readonly OpenQuestion[]> {
  const fatalSets = outcomes.filter(isFatal).map((outcome) => outcome.faults);
  const fatalAlone = fatalSets.filter(({ length }) => length === 1).flat();
  const losesNodes = fatalSets.some(
    (set) => set.length <= Math.max(1, cluster.tolerates) && set.every(({ kind }) => kind === 'node'),
  );
  if (losesNodes || fatalAlone.some((fault) => mustSurvive(cluster, fault))) return [];

  const hasNodes = faults.some(({ kind }) => kind === 'node');
  const atOnce = fatalSets.reduce((most, { length }) => Math.min(most, Math.max(1, length - 1)), failures);
  const fatalKinds = new Set(fatalAlone.map(({ kind }) => kind));
  const isNamed = (fault: Fault): boolean => atOnce > 1 || !hasNodes || namedKinds.includes(fault.kind);
  const survived = faults.filter(
    (fault) => !fatalKinds.has(fault.kind) && (isNamed(fault) || mustSurvive(cluster, fault)),
  );
  if (survived.length === 0) return [];
  return yield* survivalQuestions(cluster, function* (simulator) {
    for (const { result } of checkSets(simulator, survived, atOnce, { provesNodes: true })) {
      if (typeof result === 'object') return result;
      yield { done: 0, total: 1 };
    }
    return hasNodes ? yield* findNotTolerated(simulator) : undefined;
  });
}

/** Returns the questions of the verdict that the side bar and the report give on failures. */
export function failureQuestions(
  cluster: Cluster,
  { atRest, results, notTolerated }: DesignFailures,
): Work<readonly OpenQuestion[]> {
  const faults = results.map(({ fault }) => fault);
  return toleranceQuestions(cluster, faults, 1, [atRest, ...results, ...present(notTolerated)]);
}
