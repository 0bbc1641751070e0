/** The open questions of the answer "survives". */
import type { Cluster } from '../../model/cluster';
import { type FaultKind, locationKinds } from '../../model/kinds';
import { mustSurvive } from '../../model/must-survive';
import { applicationsWithoutHost } from '../../run/applications';
import { scopeOf } from '../../run/failure-scope';
import { present, distinct } from '../../util/arrays';
import { type Fault, possibleFaults } from '../failures/faults';
import { isFatal, type Outcome, lostApplications } from '../failures/outcome';
import { servicesOf } from '../failures/services';
import { FailureSimulator } from '../failures/simulator';
import { untestedAmong } from '../failures/untested';
import { simulatorOf } from '../result/result';
import { verifyRequired } from '../tolerance/required';
import { type DesignFailures, findNotTolerated, type SingleFaults } from '../tolerance/single-faults';
import { checkSets, type Verification, type VerifyRequest, verifyTolerance } from '../tolerance/verify';
import { cautiousCluster } from './cautious-cluster';
import { affectsLocation } from './locations';
import { openQuestions } from './open-questions';
import type { Consequence, OpenQuestion } from './question';
import type { Trial } from './trials';
import type { Work } from '../progress';

/** An application can need a server that no service needs. */
function* firstLossAmong(
  cluster: Cluster,
  variant: FailureSimulator,
  faults: readonly Fault[],
): Work<Outcome | undefined> {
  for (const fault of faults) {
    yield { done: 0, total: 1 };
    const outcome = variant.fail([fault]);
    const { length } = lostApplications(outcome);
    if (isFatal(outcome) || (length > 0 && length > lostApplications(simulatorOf(cluster).downAfter(fault)).length))
      return outcome;
  }
  return undefined;
}

/** What an answer calls survived: up to `atOnce` of the faults together, and up to `nodes` nodes. */
interface Survived {
  readonly faults: readonly Fault[];
  readonly atOnce: number;
  readonly nodes: number;
  readonly ordered?: boolean;
}

/** Only nodes fail together here. Each other component fails alone. */
function* firstLossOfComponents(
  variant: FailureSimulator,
  { faults, atOnce, nodes, ordered = false }: Survived,
): Work<Outcome | undefined> {
  if (faults.some(({ kind }) => kind === 'node')) {
    const request = { failures: Math.max(atOnce, nodes), kinds: ['node'], ordered } as const;
    const [loss] = (yield* verifyTolerance(variant, request, true)).counterexamples;
    if (loss) return loss;
  }
  const others = faults.filter((fault) => fault.kind !== 'node' && scopeOf(variant.cluster, fault) === 'component');
  for (const { result } of checkSets(variant, others, 1)) {
    if (typeof result === 'object') return result;
    yield { done: 0, total: 1 };
  }
  return undefined;
}

function* asConsequence(loss: Work<Outcome | undefined>): Work<Consequence | undefined> {
  const outcome = yield* loss;
  return outcome && { kind: 'down', outcome };
}

/** `findLoss` returns one of the failures that the answer calls survived, if a variant does not survive it. */
function* survivalQuestions(
  cluster: Cluster,
  survived: Survived,
  findLoss: (variant: FailureSimulator) => Work<Outcome | undefined>,
): Work<readonly OpenQuestion[]> {
  if (servicesOf(cluster).length === 0) return [];
  const { faults, atOnce, nodes } = survived;
  const tested = faults.filter((fault) => fault.kind === 'node' || untestedAmong(cluster, [fault]).length === 0);
  const trial: Trial = function* (open) {
    const simulator = new FailureSimulator(cautiousCluster(cluster, open));
    if (isFatal(simulator.atRest)) return { kind: 'down', outcome: simulator.atRest };
    const location = open.find((tried) => tried.location)?.location;
    const ofLocation = location ? tested.filter((fault) => affectsLocation(cluster, fault, location)) : [];
    let outcome = yield* firstLossAmong(cluster, simulator, ofLocation);
    if (!location || atOnce > 1) outcome ??= yield* findLoss(simulator);
    if (applicationsWithoutHost(simulator.cluster).length < applicationsWithoutHost(cluster).length)
      outcome ??= yield* firstLossAmong(cluster, simulator, tested);
    return outcome && { kind: 'down', outcome };
  };
  const covers = { kinds: distinct(tested.map(({ kind }) => kind)), failures: Math.max(atOnce, nodes) };
  return yield* openQuestions(cluster, {
    trials: [trial],
    withOtherOwners: {
      ofComponents: (variant) => asConsequence(firstLossOfComponents(variant, { ...survived, faults: tested })),
      ofAll: (variant) => asConsequence(findLoss(variant)),
    },
    covers,
    judgesTimes: false,
  });
}

/** Returns the questions of `hacluster verify`. */
export function* verificationQuestions(cluster: Cluster, verification: Verification): Work<readonly OpenQuestion[]> {
  const { counterexamples, survived, kinds, failures, ordered, combinesOnlyNodes } = verification;
  if (survived === 0) return [];
  const faults = possibleFaults(cluster, kinds);
  const atOnce = combinesOnlyNodes ? 1 : failures;
  if (counterexamples.length > 0) return yield* toleranceQuestions(cluster, faults, atOnce, counterexamples);
  const requests: readonly VerifyRequest[] = combinesOnlyNodes
    ? [
        { ...verification, kinds: ['node'] },
        { ...verification, kinds: kinds.filter((kind) => kind !== 'node'), failures: 1 },
      ]
    : [verification];
  return yield* survivalQuestions(cluster, { faults, atOnce, nodes: failures, ordered }, function* (simulator) {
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

function missesRequirement(cluster: Cluster, fatalSets: readonly (readonly Fault[])[]): boolean {
  return fatalSets.some(
    (set) =>
      (set.length <= Math.max(1, cluster.tolerates) && set.every(({ kind }) => kind === 'node')) ||
      (set.length === 1 && set.every((fault) => mustSurvive(cluster, fault))),
  );
}

/** Returns the questions of the verdict on some faults, which have failed alone and up to `failures` at once. */
export function* toleranceQuestions(
  cluster: Cluster,
  faults: readonly Fault[],
  failures: number,
  outcomes: readonly Outcome[],
): Work<readonly OpenQuestion[]> {
  const fatalSets = outcomes.filter(isFatal).map((outcome) => outcome.faults);
  const fatalAlone = fatalSets.filter(({ length }) => length === 1).flat();
  if (missesRequirement(cluster, fatalSets)) return [];

  const hasNodes = faults.some(({ kind }) => kind === 'node');
  const atOnce = fatalSets.reduce((most, { length }) => Math.min(most, Math.max(1, length - 1)), failures);
  const fatalKinds = new Set(fatalAlone.map(({ kind }) => kind));
  const isNamed = (fault: Fault): boolean => atOnce > 1 || !hasNodes || namedKinds.includes(fault.kind);
  const survived = faults.filter(
    (fault) => !fatalKinds.has(fault.kind) && (isNamed(fault) || mustSurvive(cluster, fault)),
  );
  if (survived.length === 0) return [];
  return yield* survivalQuestions(
    cluster,
    { faults: survived, atOnce, nodes: cluster.tolerates },
    function* (simulator) {
      for (const { result } of checkSets(simulator, survived, atOnce, { provesNodes: true })) {
        if (typeof result === 'object') return result;
        yield { done: 0, total: 1 };
      }
      return hasNodes ? yield* findNotTolerated(simulator) : undefined;
    },
  );
}

/** Returns the questions of the verdict that the side bar and the report give on failures. */
export function failureQuestions(
  cluster: Cluster,
  { atRest, results, notTolerated }: Pick<DesignFailures, keyof SingleFaults | 'notTolerated'>,
): Work<readonly OpenQuestion[]> {
  const faults = results.map(({ fault }) => fault);
  return toleranceQuestions(cluster, faults, 1, [atRest, ...results, ...present(notTolerated)]);
}

/** Returns the kinds of locations whose loss {@link toleranceQuestions} tries with the equipment that has none. */
export function triedLocationKinds(cluster: Cluster, outcomes: readonly Outcome[]): readonly FaultKind[] {
  const fatal = outcomes.filter(isFatal).map(({ faults }) => faults);
  if (missesRequirement(cluster, fatal)) return [];
  const fatalAlone = fatal.filter(({ length }) => length === 1).flat();
  // What a lost link leaves running depends on the sites too.
  const fatalKinds = new Set(fatalAlone.map(({ kind }) => (kind === 'link' ? 'site' : kind)));
  const isTested = (fault: Fault): boolean => untestedAmong(cluster, [fault]).length === 0;
  return locationKinds.filter((kind) => !fatalKinds.has(kind) && possibleFaults(cluster, [kind]).every(isTested));
}
