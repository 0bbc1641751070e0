/** Judges the targets of a design, and the design as a whole. */
import type { Finding } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import { distinct } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { isFatal, isUntested } from '../failures/outcome';
import { isMissed, worstStatus } from '../recovery/option';
import { evidenceOfScenarios, type TriedScenario } from '../result/verdict';
import type { DesignFailures } from '../tolerance/single-faults';
import { evidenceOfFailures, testedInDesign } from '../tolerance/verdict';
import { blockingDoubtOf } from '../verdict/doubted-services';
import { gravestResult, type AskedQuestion, type Evidence } from '../verdict/evidence';
import { createVerdict, type Verdict } from '../verdict/verdict';
import type { TargetResult, TargetsVerdict } from './targets';

const withDoubts = memoize((simulated: TargetsVerdict, cluster: Cluster): TargetsVerdict => {
  const results = simulated.results.map((result): TargetResult => {
    const isDoubted = result.status === 'met' && blockingDoubtOf(cluster, result.holder) !== undefined;
    return isDoubted ? { ...result, status: 'unknown' } : result;
  });
  const status = worstStatus(results.map((result) => result.status));
  const { growth } = simulated;
  return { ...simulated, status, results, growth: status === 'met' || growth?.late.length ? growth : undefined };
});

/** Returns the targets as every answer shows them: none is met while its service has a doubt that blocks. */
export function targetsWithDoubts(cluster: Cluster, simulated: TargetsVerdict): TargetsVerdict {
  return withDoubts(simulated, cluster);
}

function evidenceOfTargets(cluster: Cluster, simulated: TargetsVerdict): Evidence {
  const { status, results } = targetsWithDoubts(cluster, simulated);
  const unknown = results.filter(({ downtime, dataLoss }) => [downtime.status, dataLoss.status].includes('unknown'));
  return {
    result: gravestResult(isMissed(status), status === 'unknown'),
    untested: distinct(unknown.map(({ holder }) => `a target of ${holder.name}`)),
  };
}

export function verdictForTargets(
  cluster: Cluster,
  targets: TargetsVerdict,
  questions: readonly AskedQuestion[] = [],
): Verdict {
  return createVerdict([cluster], { ...evidenceOfTargets(cluster, targets), questions });
}

/** Checks whether the verdict on a design is about its targets. It is about its failures if these are graver. */
export function targetsLead(cluster: Cluster, failures: DesignFailures, targets: TargetsVerdict): boolean {
  if (isMissed(targets.status)) return true;
  const { result, untested = [] } = evidenceOfFailures(cluster, testedInDesign(cluster, failures));
  const losesNode = failures.results.some(
    (outcome) => outcome.fault.kind === 'node' && (isFatal(outcome) || isUntested(outcome)),
  );
  return result !== 'broken' && untested.length === 0 && !losesNode;
}

/** All that the verdict on a whole design rests on. */
export interface DesignAnswers {
  readonly failures: DesignFailures;
  /** Undefined if nothing has a tier. */
  readonly targets: TargetsVerdict | undefined;
  readonly questions?: readonly AskedQuestion[];
  readonly scenarios?: readonly TriedScenario[];
}

function evidenceOfDesign(cluster: Cluster, { failures, targets }: DesignAnswers): Evidence {
  const ofFailures = evidenceOfFailures(cluster, testedInDesign(cluster, failures));
  if (!targets) return ofFailures;
  const ofTargets = evidenceOfTargets(cluster, targets);
  return {
    result: targetsLead(cluster, failures, targets)
      ? ofTargets.result
      : gravestResult(ofFailures.result === 'broken', true),
    untested: [...(ofFailures.untested ?? []), ...(ofTargets.untested ?? [])],
  };
}

export function verdictForDesign(cluster: Cluster, answers: DesignAnswers): Verdict {
  const { questions = [], scenarios = [] } = answers;
  const { result, untested = [] } = evidenceOfDesign(cluster, answers);
  const ofScenarios = evidenceOfScenarios(cluster, scenarios);
  return createVerdict([cluster], {
    result: ofScenarios.result === 'broken' ? 'broken' : result,
    untested: [...untested, ...(ofScenarios.untested ?? [])],
    questions,
  });
}

/** Judges a design after an update from an inventory. `added` are its new findings, the gravest first. */
export function verdictForUpdate(
  cluster: Cluster,
  answers: DesignAnswers,
  added: readonly Finding[],
  hasShortage: boolean,
): Verdict {
  const evidence = evidenceOfDesign(cluster, answers);
  const isBroken = evidence.result === 'broken' || added[0]?.severity === 'error';
  const isWorse = isBroken || hasShortage || added.length > 0;
  return createVerdict([cluster], isWorse ? { ...evidence, result: gravestResult(isBroken, true) } : evidence);
}
