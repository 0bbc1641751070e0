/** Finds the changes that would meet a missed target. All targets are checked again with each. */
import type { Finding } from '../../language/declaration';
import type { Design } from '../../model/design';
import { unique } from '../../util/arrays';
import { mapProgress } from '../../util/slices';
import type { Fault } from '../failures/faults';
import { FailureSimulator } from '../failures/simulator';
import type { Progress } from '../progress';
import { rankOf, targetStatuses } from '../recovery/option';
import { ChangeTester } from '../remedies/change-tester';
import { remediesToTry } from '../remedies/remedies';
import type { Remedy } from '../remedies/remedy';
import { fixesOfFindings } from '../remedies/settings';
import { runResult } from '../result/result';
import { changesForTargets, relaxedTargets, shorterParts, type TargetChange } from './changes';
import { type FigureName, figureNames, largestOf, resultKey, type SomeResults } from './misses';
import { startApart } from './start-apart';
import { checkTargets, type TargetResult, type TargetsVerdict } from './targets';

/** A change, and the results that it was made for, with it. */
export interface TargetRemedy {
  readonly remedy: Remedy;
  readonly results: SomeResults;
  /** The figures whose targets are not met without the change. */
  readonly figures: readonly FigureName[];
  /** The failures that are survived today, and need an administrator with the change. */
  readonly harmed: readonly Fault[];
  /** `may_meet`: only facts are missing then. `helps`: a target is still missed. */
  readonly effect: 'meets' | 'may_meet' | 'helps' | 'relaxes';
}

type Trial = Pick<TargetRemedy, 'results' | 'harmed'>;

/** A site that can take over by itself can also keep quorum when only the link fails. The offer names that price. */
const acceptedKinds = ['link'] as const;

const maxRemedies = 3;

/** Leaving out a part of a change costs a check of all targets. */
const maxPartsTried = 12;

/** Is positive if the status of a figure has become better. */
function gainOf(before: TargetResult, after: TargetResult, figure: FigureName): number {
  return targetStatuses.indexOf(after[figure].status) - targetStatuses.indexOf(before[figure].status);
}

/** A figure may grow as long as it meets its target. */
function isWorse(before: TargetResult, after: TargetResult | undefined): boolean {
  if (!after) return true;
  return figureNames.some((figure) => {
    const hasGrown =
      after[figure].status !== 'met' && rankOf(after[figure].option, figure) > rankOf(before[figure].option, figure);
    return (gainOf(before, after, figure) || -Number(hasGrown)) < 0;
  });
}

function staysDown({ downtime: { status, option } }: TargetResult): boolean {
  return status !== 'met' && option.downtime.ms === Infinity && !option.downtime.missing;
}

function effectOf(results: SomeResults): TargetRemedy['effect'] {
  if (results.every(({ status }) => status === 'met')) return 'meets';
  const isOpen = (result: TargetResult, figure: FigureName): boolean =>
    ['met', 'unknown'].includes(result[figure].status) || result[figure].option[figure].missing?.kind === 'mttr';
  return results.every((result) => figureNames.every((figure) => isOpen(result, figure))) ? 'may_meet' : 'helps';
}

/** The cheapest first. A faster repair needs a spare for all that can fail. */
const prices = ['setting', 'backup', 'replication', 'restore', 'reaction', 'hardware', 'smaller_guest', 'repair'];

/** A backup is needed in any case, so it comes early even if it needs a server. */
function rankOfPrice({ cost, series = '' }: Remedy): number {
  if (series === 'backup') return prices.indexOf(series);
  return Math.max(0, prices.indexOf(cost), prices.indexOf(series));
}

/** No change of the failover brings destroyed data back. */
function candidatesFor(design: Design, findings: readonly Finding[], missed: SomeResults): readonly TargetChange[] {
  const slowest = largestOf(missed, 'downtime');
  const { option, actions } = slowest.downtime;
  const run =
    option.method === 'unrecoverable' || option.method === 'backup'
      ? undefined
      : new FailureSimulator(design.cluster).run(actions);
  const all = [
    ...startApart(design, findings),
    ...changesForTargets(design, missed),
    ...(run ? remediesToTry({ ...design, findings }, run, runResult(design.cluster, run)) : []),
    ...fixesOfFindings({ findings }),
    ...shorterParts(design.cluster, slowest),
  ];
  const editsOf = ({ edits }: Remedy): unknown =>
    edits.map(({ place, newText }) => [place.declaration.text, place.span.start, newText]);
  return unique(unique(all, editsOf), ({ title }) => title).sort(
    (left, right) => rankOfPrice(left) - rankOfPrice(right),
  );
}

/**
 * Returns the changes for some results with one cause. None makes a target worse, causes an error or does harm that it does
 * not name. Those that only help are left out if another one does more, and relaxing the target comes last.
 */
export function* findTargetRemedies(
  design: Design,
  findings: readonly Finding[],
  before: TargetsVerdict,
  missed: SomeResults,
): Generator<Progress, readonly TargetRemedy[], undefined> {
  const tester = new ChangeTester(design);
  const figures = figureNames.filter((figure) => missed.some((result) => result[figure].status !== 'met'));

  function* tryOut({ edits }: Remedy, progress: Progress): Generator<Progress, Trial | undefined, undefined> {
    const changed = tester.apply(edits);
    yield progress;
    if (tester.hasNewErrors(changed)) return undefined;
    const { results } = yield* mapProgress(checkTargets(new FailureSimulator(changed.cluster)), () => progress);
    const after = new Map(results.map((result) => [resultKey(result), result]));
    if (before.results.some((result) => isWorse(result, after.get(resultKey(result))))) return undefined;
    const now = (result: TargetResult): TargetResult => after.get(resultKey(result)) ?? result;
    const helps = missed.some(
      (result) => !staysDown(now(result)) && figureNames.some((figure) => gainOf(result, now(result), figure) > 0),
    );
    const harmed = helps ? yield* tester.acceptedHarm(changed, acceptedKinds, progress) : undefined;
    return harmed && { results: [now(missed[0]), ...missed.slice(1).map(now)], harmed };
  }

  /** Tries a change, and leaves out the parts without which it does as well. */
  function* smallestOf(
    change: TargetChange,
    progress: Progress,
  ): Generator<Progress, TargetRemedy | undefined, undefined> {
    let remedy = change;
    let trial = yield* tryOut(remedy, progress);
    if (!trial) return undefined;
    for (let index = Math.min(change.parts?.count ?? 0, maxPartsTried) - 1; index >= 0; index--) {
      if (!remedy.parts || remedy.parts.count === 1) break;
      const smaller = remedy.parts.without(index);
      const after = yield* tryOut(smaller, progress);
      if (!after || after.harmed.length > trial.harmed.length) continue;
      if (!trial.results.some((result, row) => isWorse(result, after.results[row]))) [remedy, trial] = [smaller, after];
    }
    return { remedy, ...trial, figures, effect: effectOf(trial.results) };
  }

  const candidates = candidatesFor(design, findings, missed);
  const total = candidates.length + 1;
  const [enough, helping]: [TargetRemedy[], TargetRemedy[]] = [[], []];
  for (const [done, remedy] of candidates.entries()) {
    const isSameSeries = (other: TargetRemedy): boolean =>
      remedy.series !== undefined && other.remedy.series === remedy.series;
    if (enough.length === maxRemedies || enough.some(isSameSeries)) continue;
    const tried = yield* smallestOf(remedy, { done, total });
    if (!tried) continue;
    if (tried.effect !== 'helps') enough.push(tried);
    else if (!helping.some(isSameSeries)) helping.push(tried);
  }
  const found = enough.length > 0 ? enough : helping.slice(0, maxRemedies);
  const remedy = relaxedTargets(missed);
  const trial = remedy && (yield* tryOut(remedy, { done: total - 1, total }));
  return trial && effectOf(trial.results) === 'meets'
    ? [...found, { remedy, ...trial, figures, effect: 'relaxes' }]
    : found;
}
