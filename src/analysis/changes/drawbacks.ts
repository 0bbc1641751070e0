/** Finds all in which one of two designs is worse. A verdict is left out if the recovery table already says the same. */
import { isDesignError } from '../../checks/check';
import type { Cluster } from '../../model/cluster';
import type { Scenario } from '../../model/elements';
import { inputOfScenario } from '../../run/input';
import { ioTimeout_ms } from '../../run/tolerated-waits';
import { groupBy, unique } from '../../util/arrays';
import { lazy } from '../../util/memoize';
import type { Outcome } from '../failures/outcome';
import type { PatchNight } from '../grid/patch-night';
import { statusOf, type TargetStatus } from '../recovery/option';
import { untestedScenario } from '../result/untested';
import type { ScenarioAttempt } from '../scenarios';
import { type FigureName, figureNames, resultKey } from '../targets/misses';
import type { TargetResult } from '../targets/targets';
import { isRequired } from '../tolerance/required';
import { stoppedSets } from './alternatives';
import { lackingProtections, otherSide, type SafetyComparison, type Side, type Weakness } from './safer';
import type { Safety } from './safety';
import type { Assessment } from './assessment';
import type { Counterparts } from './counterparts';
import type { Drawback } from './effect';
import { findingEffects, findingsOnlyIn } from './findings';
import { AddedCopies } from './added-copies';
import { nightDrawbacks } from './patch-nights';
import { weakerVolumes } from './resiliency';
import { alikeRecoveries, countsAsWorse, isUnrecoverable, worseRecoveries, type WorseRecovery } from './recoveries';
import { type FailureKind, kindOfFailure } from './same-failures';
import type { TabledDesign } from './worst-recoveries';

/** `side` is that of `own` in the comparison. */
export interface ComparedDesigns {
  readonly own: Assessment & TabledDesign;
  readonly other: Assessment & TabledDesign;
  readonly side: Side;
  readonly counterparts: Counterparts;
  readonly comparison: SafetyComparison;
  /** Undefined if they are not compared. */
  readonly nights: Readonly<Record<Side, PatchNight>> | undefined;
}

/** Checks whether a design survives as many failures of the same kind, or has no such element to lose. */
function survivesSameKind({ verdicts }: Safety, { faults }: Outcome): boolean {
  const verdict = verdicts.find(({ kind, count }) => kind === faults[0]?.kind && count === faults.length);
  return !verdict || verdict.result === 'survived' || verdict.result === 'none';
}

/**
 * Returns one failure of each kind that `own` must survive but does not, unless `other` has the same problem. One of the
 * old design only counts if the new design is known to survive it.
 */
function requiredFailures({ own, other, side, comparison }: ComparedDesigns): readonly Outcome[] {
  const kindOf = ({ faults }: Outcome) => faults[0]?.kind;
  const failsInBoth = (outcome: Outcome): boolean =>
    other.counterexamples.some(
      (known) =>
        known.faults.length === 0 ||
        (kindOf(known) === kindOf(outcome) && known.faults.length <= outcome.faults.length),
    );
  return unique(own.counterexamples, kindOf)
    .filter((outcome) => !failsInBoth(outcome))
    .filter((outcome) => side === 'b' || survivesSameKind(comparison.b, outcome));
}

const gravityOfStatus: Readonly<Record<TargetStatus, number>> = { met: 0, unknown: 1, missed: 2, unrecoverable: 2 };

/** A wait within the I/O timeout and the old RTO was no outage, so the old downtime cannot be held to a shorter RTO. */
function mayHaveBeenToleratedWait({ downtime: { option } }: TargetResult, old: TargetResult): boolean {
  const isAutomatic = option.method === 'automatic' && !option.downtime.missing;
  return isAutomatic && option.downtime.ms <= Math.min(ioTimeout_ms, old.targets.rto_ms);
}

/** A new service is compared with the best of its tier. A miss of the old design only counts if it is known to have ended. */
function missedTargets(
  { own, other, side, counterparts }: ComparedDesigns,
  recoveries: readonly WorseRecovery[],
): readonly Drawback[] {
  if (side === 'a' && other.findings.some(({ finding }) => isDesignError(finding))) return [];
  const byKey = groupBy(other.targets, resultKey);
  const byTier = groupBy(other.targets, ({ tier }) => counterparts.of(tier));
  const comparedWith = ({ holder, scope, tier }: TargetResult): readonly TargetResult[] => {
    const counterpart = counterparts.of(holder);
    if (counterpart) return byKey.get(resultKey({ scope, holder: counterpart })) ?? [];
    return byTier.get(tier)?.filter((peer) => peer.scope === scope) ?? [];
  };
  const recoveriesOf = groupBy(recoveries, ({ service }) => service);
  const isSaid = ({ holder }: TargetResult, status: TargetStatus): boolean =>
    (recoveriesOf.get(holder) ?? []).some(
      (worse) =>
        worse.kind === 'at_rest' ||
        (status === 'unrecoverable' && isUnrecoverable(worse.own)) ||
        (status === 'unknown' && worse.aspect === 'unknown'),
    );
  const isJustStated = (result: TargetResult, figure: FigureName): boolean => {
    const known = comparedWith(result);
    const [old] = known;
    if (!old) return true;
    if (!counterparts.of(result.holder)) return result.holder.kind === 'application';
    if (figure === 'downtime' && mayHaveBeenToleratedWait(result, old)) return true;
    const oldStatus = statusOf(old[figure].option, figure, result.targets);
    return gravityOfStatus[oldStatus] >= gravityOfStatus[result[figure].status];
  };
  const addedCopies = lazy(() => new AddedCopies(own.cluster, other.cluster, counterparts));
  // If no way meets both targets, the fastest is taken. With a further copy, that can miss the other target.
  const isFromAddedCopy = (result: TargetResult, figure: FigureName): boolean =>
    comparedWith(result).some(({ status }) => status !== 'met') &&
    addedCopies().areUsedBy(result.holder, result[figure].option);
  return figureNames.flatMap((figure) => {
    const missed = own.targets.filter((result) => {
      const { status } = result[figure];
      if (status === 'met' || isSaid(result, status) || isFromAddedCopy(result, figure)) return false;
      const known = comparedWith(result);
      // The downtime says this too.
      if (figure === 'dataLoss' && status === 'unrecoverable') return false;
      if (side === 'a') return known.some((peer) => peer[figure].status === 'met');
      return known.length === 0 || known.some((peer) => gravityOfStatus[peer[figure].status] < gravityOfStatus[status]);
    });
    const alike = groupBy(missed, (result) => [result.scope, result.tier.key, result[figure].status].join());
    return Array.from(
      alike.values(),
      (results) =>
        ({
          type: 'target',
          results,
          figure,
          isJustStated: results.every((result) => isJustStated(result, figure)),
        }) as const,
    );
  });
}

function expectationsWith(attempt: ScenarioAttempt | undefined, hasPassed: boolean): readonly string[] {
  const verdicts = attempt && 'run' in attempt ? attempt.run.verdicts : [];
  return verdicts.filter(({ passed }) => passed === hasPassed).map(({ text }) => text);
}

/** A scenario that is not tested is between one that passes and one that fails. */
function gravityOfAttempt(cluster: Cluster, attempt: ScenarioAttempt): number {
  if ('refused' in attempt) return Infinity;
  const failed = expectationsWith(attempt, false).length;
  if (failed > 0) return 1 + failed;
  return untestedScenario(cluster, attempt.run) ? 1 : 0;
}

function textOf(scenario: Scenario | undefined, part: 'actions' | 'expectations'): string | undefined {
  return (
    scenario &&
    inputOfScenario(scenario)
      [part].map(({ text }) => text)
      .join('\n')
  );
}

function failedScenarios({ own, other, side, counterparts }: ComparedDesigns): readonly Drawback[] {
  return [...own.scenarios].flatMap(([scenario, attempt]) => {
    const counterpart = counterparts.of(scenario);
    const known = counterpart && other.scenarios.get(counterpart);
    if (counterpart && !known) return [];
    const otherGravity = known ? gravityOfAttempt(other.cluster, known) : 1;
    // A scenario is only better if it passes.
    if (side === 'a' && otherGravity > 0) return [];
    const failsAnother = expectationsWith(attempt, false).some(
      (text) => expectationsWith(known, true).includes(text) && !expectationsWith(known, false).includes(text),
    );
    const isWorse = failsAnother || gravityOfAttempt(own.cluster, attempt) > otherGravity;
    const differsIn = (part: 'actions' | 'expectations'): boolean =>
      textOf(scenario, part) !== textOf(counterpart, part);
    const isJustStated = differsIn('actions') || (differsIn('expectations') && !failsAnother);
    return isWorse ? ({ type: 'scenario', scenario, attempt, isJustStated } as const) : [];
  });
}

function kindOfWeakness(weakness: Weakness): FailureKind {
  if (weakness.about === 'failure') return weakness.own.kind;
  if (weakness.about === 'unrecoverable') return weakness.alike[0].kind;
  return weakness.about === 'at_rest' ? 'at_rest' : 'node';
}

/** Which disks an application needs changes with every move to another volume. */
function singlePoints({ comparison, side }: ComparedDesigns, said: ReadonlySet<FailureKind>): readonly Drawback[] {
  if (said.has('at_rest')) return [];
  const endless = comparison.interruptions
    .filter((outage) => outage.side === side && outage.outage_ms === Infinity)
    .filter(({ fault }) => fault.kind !== 'disk' && !said.has(fault.kind));
  return Array.from(groupBy(endless, ({ fault }) => fault).values(), (outages) => ({ type: 'single_point', outages }));
}

/** A set is left out if the recovery of its user says the same. */
function setDrawbacks(
  { own, other, counterparts }: ComparedDesigns,
  said: readonly WorseRecovery[],
): readonly Drawback[] {
  return stoppedSets(own, other, counterparts)
    .filter(({ set, kind }) => !said.some((worse) => worse.service === set.user && worse.kind === kind))
    .map((stop) => ({ type: 'stopped_set', ...stop }));
}

/** No patch night is possible while a service does not run, so that needs no second line. */
function drawbacksOfNight(designs: ComparedDesigns, said: ReadonlySet<FailureKind>): readonly Drawback[] {
  const { own, other, side, counterparts, nights } = designs;
  if (!nights || said.has('at_rest')) return [];
  return nightDrawbacks({ ...own, night: nights[side] }, { ...other, night: nights[otherSide[side]] }, counterparts);
}

export function findDrawbacks(designs: ComparedDesigns): readonly Drawback[] {
  const { own, other, side, counterparts, comparison } = designs;
  const recoveries = worseRecoveries(own, other, counterparts);
  const certain = recoveries.filter(countsAsWorse);
  const kindsWith = (aspect: WorseRecovery['aspect']): Set<FailureKind> =>
    new Set(certain.filter((worse) => worse.aspect === aspect).map(({ kind }) => kind));
  const said = kindsWith('way');
  const unknown = kindsWith('unknown');

  const required = requiredFailures(designs)
    .filter(({ faults }) => !said.has(kindOfFailure(own.cluster, faults[0])))
    .map(
      (outcome) =>
        ({ type: 'required_failure', outcome, isJustStated: !isRequired(other.cluster, outcome.faults) }) as const,
    );
  for (const { outcome, isJustStated } of required)
    if (!isJustStated) said.add(kindOfFailure(own.cluster, outcome.faults[0]));

  const weaknesses = comparison.weaknesses.filter((weakness) => {
    if (weakness.about === 'protection') return false;
    const kind = kindOfWeakness(weakness);
    return weakness.side === side && !said.has(kind) && (weakness.isKnown || !unknown.has(kind));
  });
  for (const weakness of weaknesses) said.add(kindOfWeakness(weakness));

  return [
    ...alikeRecoveries(recoveries).map((alike) => ({ type: 'recovery', alike }) as const),
    ...required,
    ...unique(weaknesses, kindOfWeakness)
      .filter((weakness) => kindOfWeakness(weakness) !== 'disk' || !said.has('storage'))
      .map((weakness) => ({ type: 'weakness', weakness, comparison }) as const),
    ...lackingProtections(comparison, side),
    ...singlePoints(designs, said),
    ...setDrawbacks(designs, certain),
    ...drawbacksOfNight(designs, said),
    ...weakerVolumes(own.cluster, other.cluster, counterparts),
    ...missedTargets(designs, certain),
    ...failedScenarios(designs),
    ...findingEffects('finding', findingsOnlyIn(own.findings, other.findings, counterparts)),
  ];
}
