/** Judges whether a design survives what it has to. */
import type { Cluster } from '../../model/cluster';
import type { FaultKind } from '../../model/kinds';
import { mustSurvive } from '../../model/must-survive';
import { distinct, present } from '../../util/arrays';
import { possibleFaults, type Fault } from '../failures/faults';
import { isFatal, untestedFaultsIn, type Outcome, type UntestedFaults } from '../failures/outcome';
import { exemptServices, servicesOf, servicesWithoutHost, type Service } from '../failures/services';
import { formatAny, formatLoss } from '../failures/wording';
import type { MoveTest } from '../moves/moves';
import { gravestResult, type AskedQuestion, type Evidence, type Result } from '../verdict/evidence';
import { createVerdict, type Verdict } from '../verdict/verdict';
import { applicationLossesIn, type ApplicationLoss } from './application-losses';
import { isRequired, undeclaredKinds, untestedNodeSets, skipsRequiredNodes } from './required';
import { singlePointsAmong, type DesignFailures } from './single-faults';
import type { Verification } from './verify';

/** What was simulated, and its results. */
export interface TestedFailures {
  /** Each of them has failed alone. */
  readonly faults: readonly Fault[];
  /** They have also failed together, up to this number. */
  readonly failures: number;
  /** Whether they fail one after another. */
  readonly ordered?: boolean;
  /** Set if the user has asked whether these kinds are survived. Every failure that was tried is then required. */
  readonly askedKinds?: readonly FaultKind[];
  /** Those that are not survived, beginning with that of the design at rest. */
  readonly fatal: readonly Outcome[];
  /** The outcomes of all of them, if these are known. */
  readonly outcomes?: readonly Outcome[] | undefined;
  readonly untested: readonly Pick<UntestedFaults, 'faults'>[];
  /** The required failures that are too many to try: `any 2 nodes`. */
  readonly skipped?: readonly string[];
  /** Services that the design leaves down with their own node. */
  readonly unprotected: readonly Service[];
  readonly applicationLosses?: readonly ApplicationLoss[];
  /** Sets of faults that are survived, but can cost data. */
  readonly dataLosses?: readonly (readonly Fault[])[];
}

export function testedInDesign(cluster: Cluster, found: DesignFailures): TestedFailures {
  const { atRest, results, notTolerated, skipsNodeSets, lostWithNodes, skipped } = found;
  return {
    faults: results.map(({ fault }) => fault),
    failures: 1,
    fatal: [atRest, ...results, ...present(notTolerated)].filter(isFatal),
    outcomes: results,
    untested: [...untestedFaultsIn(results), ...untestedNodeSets(cluster)],
    skipped: [
      ...(skipsNodeSets ? [formatAny(['node'], cluster.tolerates)] : []),
      ...skipped.filter((kind) => mustSurvive(cluster, { kind })).map((kind) => formatAny([kind])),
    ],
    unprotected: exemptServices(cluster),
    applicationLosses: [...results.flatMap(applicationLossesIn), ...lostWithNodes],
    dataLosses: results.flatMap((result) => (!isFatal(result) && result.dataAtRisk.length > 0 ? [[result.fault]] : [])),
  };
}

export function testedInVerification(cluster: Cluster, verification: Verification): TestedFailures {
  const { ordered, kinds, counterexamples, untested, unprotected, applicationLosses, dataLosses } = verification;
  return {
    faults: possibleFaults(cluster, kinds),
    failures: verification.combinesOnlyNodes ? 1 : verification.failures,
    ordered,
    askedKinds: kinds,
    fatal: counterexamples,
    untested,
    unprotected,
    applicationLosses,
    dataLosses,
  };
}

/** Returns those of some results whose faults have to be survived. */
export function requiredAmong<Found extends Pick<Outcome, 'faults'>>(
  cluster: Cluster,
  { askedKinds }: TestedFailures,
  found: readonly Found[],
): readonly Found[] {
  return askedKinds ? found : found.filter(({ faults }) => isRequired(cluster, faults));
}

/** Returns the kinds of some faults. A storage that is only tried because it is one array says nothing about other storages. */
export function kindsAsAsked({ askedKinds }: TestedFailures, faults: readonly Fault[]): readonly FaultKind[] {
  const isTriedAsArray = askedKinds !== undefined && !askedKinds.includes('storage');
  return distinct(faults.map(({ kind }) => (kind === 'storage' && isTriedAsArray ? 'array' : kind)));
}

/** Returns the kinds of which every single failure is survived. */
export function survivedKinds(tested: TestedFailures): readonly FaultKind[] {
  const { faults, failures, fatal, untested } = tested;
  if (failures === 0) return [];
  const open = [...fatal, ...untested].flatMap((found) => (found.faults.length === 1 ? found.faults : []));
  const openKinds = kindsAsAsked(tested, open);
  return kindsAsAsked(tested, faults).filter((kind) => !openKinds.includes(kind));
}

function resultOfFailures(cluster: Cluster, tested: TestedFailures): Result {
  const { fatal, unprotected, applicationLosses = [], dataLosses = [] } = tested;
  if (cluster.nodes.all.length === 0) return cluster.virtualMachines.all.length > 0 ? 'broken' : 'nothing_judged';
  const losses = [...fatal, ...applicationLosses];
  if (losses.length > 0) return gravestResult(requiredAmong(cluster, tested, losses).length > 0, true);
  if (servicesOf(cluster).length === 0)
    return servicesWithoutHost(cluster).length > 0 ? 'reservation' : 'nothing_judged';
  return survivedKinds(tested).length === 0
    ? 'nothing_judged'
    : gravestResult(false, unprotected.length + dataLosses.length > 0);
}

/** A design without nodes or services has nothing to test. */
export function canTestFailures(cluster: Cluster): boolean {
  return cluster.nodes.all.length > 0 && servicesOf(cluster).length > 0;
}

function untestedRequirements(cluster: Cluster, tested: TestedFailures): readonly string[] {
  if (!canTestFailures(cluster)) return [];
  return [
    ...undeclaredKinds(cluster, tested.askedKinds).map((kind) => `the loss of ${formatAny([kind])}`),
    ...requiredAmong(cluster, tested, tested.untested).map(({ faults }) => formatLoss(faults)),
    ...(skipsRequiredNodes(cluster) ? ['with tolerates = 0, the loss of a node'] : []),
    ...(tested.skipped ?? []).map((failures) => `the loss of ${failures}`),
  ];
}

export function evidenceOfFailures(cluster: Cluster, tested: TestedFailures): Evidence {
  return {
    result: resultOfFailures(cluster, tested),
    kinds: tested.askedKinds,
    untested: untestedRequirements(cluster, tested),
    strictFailure: servicesOf(cluster).length === 0 ? 'the design has no role to test' : undefined,
  };
}

export function verdictForFailures(
  cluster: Cluster,
  tested: TestedFailures,
  questions: readonly AskedQuestion[] = [],
): Verdict {
  return createVerdict([cluster], { ...evidenceOfFailures(cluster, tested), questions });
}

/** Judges whether a design has a single point of failure. One that it need not survive is a reservation. */
export function verdictForSinglePoints(
  cluster: Cluster,
  failures: DesignFailures,
  questions: readonly AskedQuestion[],
): Verdict {
  const isBroken = resultOfFailures(cluster, testedInDesign(cluster, failures)) === 'broken';
  const hasPoints = singlePointsAmong(cluster, failures.results).length > 0;
  return createVerdict([cluster], { result: gravestResult(hasPoints && isBroken, hasPoints), questions });
}

/** What `verify` has found. */
export interface VerifiedFailures {
  readonly verification: Verification;
  readonly moves?: readonly MoveTest[] | undefined;
  readonly questions: readonly AskedQuestion[];
  readonly isStrict?: boolean | undefined;
}

export function evidenceOfVerification(cluster: Cluster, verified: VerifiedFailures): Evidence {
  const { verification, moves = [], questions, isStrict } = verified;
  const ofFailures = evidenceOfFailures(cluster, testedInVerification(cluster, verification));
  const evidence = { ...ofFailures, questions, isStrict };
  if (moves.some(({ why }) => why !== undefined)) return { ...evidence, result: 'broken' };
  return moves.length > 0 && evidence.result === 'nothing_judged' ? { ...evidence, result: 'holds' } : evidence;
}

export function verdictForVerification(cluster: Cluster, verified: VerifiedFailures): Verdict {
  return createVerdict([cluster], evidenceOfVerification(cluster, verified));
}
