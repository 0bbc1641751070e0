/** Judges a comparison: of two designs, of two versions of one, or of a design with its real cluster. */
import type { Cluster } from '../../model/cluster';
import { isFatal } from '../failures/outcome';
import { isMissed } from '../recovery/option';
import { targetsWithDoubts } from '../targets/verdict';
import { blockingDoubtOf } from '../verdict/doubted-services';
import { gravestResult, type AskedQuestion, type Result, type UnreadFact } from '../verdict/evidence';
import { createVerdict, type Verdict } from '../verdict/verdict';
import { doesHarm, otherSide, type SafetyComparison, type Side } from './safer';
import type { KindVerdict } from './safety';

/** Returns the comparison in which no target is met despite a doubt. */
export function withDoubtedTargets(comparison: SafetyComparison): SafetyComparison {
  const { a, b, targets } = comparison;
  if (!targets) return comparison;
  const doubted = {
    a: targets.a && targetsWithDoubts(a.design, targets.a),
    b: targets.b && targetsWithDoubts(b.design, targets.b),
  };
  return { ...comparison, targets: doubted };
}

export function lostByBoth({ a, b }: SafetyComparison): readonly KindVerdict[] {
  return a.verdicts.filter(({ result }, index) => result === 'not_survived' && b.verdicts[index]?.result === result);
}

/** Checks whether two equally safe designs do not run, or do not survive their nodes. */
export function failsInBoth(comparison: SafetyComparison): boolean {
  return isFatal(comparison.a.single.atRest) || lostByBoth(comparison).some(({ kind }) => kind === 'node');
}

/** Returns the side that meets its targets, if only one does. */
export function onlySideMeetingTargets({ targets }: SafetyComparison): Side | undefined {
  const [meeting, other] = (['a', 'b'] as const).filter((side) => targets?.[side]?.status === 'met');
  return meeting && !other && targets?.[otherSide[meeting]] ? meeting : undefined;
}

function survivesAllInBoth({ a, b }: SafetyComparison): boolean {
  const isHarmless = ({ result, failures }: KindVerdict): boolean =>
    result !== 'not_survived' && result !== 'not_tested' && !failures.some(doesHarm);
  return [a, b].every(
    ({ verdicts, unprotected }) =>
      verdicts[0]?.result === 'survived' && unprotected.length === 0 && verdicts.every(isHarmless),
  );
}

/** Two designs that are equally bad are not green, and neither are two that differ in an interruption or a target. */
function resultWithoutWeakness(comparison: SafetyComparison, hasEffects: boolean): Result {
  const { interruptions, targets } = comparison;
  const meeting = onlySideMeetingTargets(comparison);
  const missing = meeting && targets?.[otherSide[meeting]];
  const bothFail = failsInBoth(comparison);
  if (missing) return gravestResult(bothFail || isMissed(missing.status), true);
  const differs = hasEffects || interruptions.length > 0;
  return gravestResult(bothFail || interruptions[0]?.outage_ms === Infinity, differs || !survivesAllInBoth(comparison));
}

/** The design that looks safer may only do so because of a doubt that blocks. */
export function isKnownToBeSafer(comparison: SafetyComparison): boolean {
  const { safer, weaknesses } = comparison;
  return safer !== undefined && weaknesses[0]?.isKnown === true && !blockingDoubtOf(comparison[safer].design);
}

function resultOfDesigns(comparison: SafetyComparison, hasEffects: boolean): Result {
  const { weaknesses, assumingDomain, unstated } = comparison;
  const [first] = weaknesses;
  if (unstated || (!first && assumingDomain)) return 'reservation';
  return first ? gravestResult(isKnownToBeSafer(comparison), true) : resultWithoutWeakness(comparison, hasEffects);
}

/** `hasEffects`: something else is worse or better in one of them. */
export function verdictForDesigns(
  comparison: SafetyComparison,
  names: Readonly<Record<Side, string>>,
  hasEffects: boolean,
  questions: readonly AskedQuestion[],
): Verdict {
  const { a, b } = comparison;
  return createVerdict([a.design, b.design], {
    result: resultOfDesigns(comparison, hasEffects),
    names: [names.a, names.b],
    questions,
  });
}

export interface Differences {
  /** Something is worse than before, or not as designed. */
  readonly isWorse: boolean;
  /** Not everything was compared, or something else needs attention. */
  readonly isIncomplete: boolean;
  readonly unknown?: readonly UnreadFact[];
}

/** Judges a design beside its earlier version, its real cluster or an inventory. */
export function verdictForDifferences(
  designs: readonly Cluster[],
  { isWorse, isIncomplete, unknown = [] }: Differences,
): Verdict {
  return createVerdict(designs, { result: gravestResult(isWorse, isIncomplete), unknown });
}
