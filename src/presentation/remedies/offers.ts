/** The remedies of any answer in words, each with the files that it changes. */
import { possibleFaults } from '../../analysis/failures/faults';
import { untestedAmong } from '../../analysis/failures/untested';
import type { Work } from '../../analysis/progress';
import { maxTestedMachines } from '../../analysis/fixes/change-tester';
import { describeOutsideSteps } from '../../analysis/fixes/feasibility';
import { changedProblems } from '../../analysis/remedies/problems';
import {
  type AnsweredDesign,
  findRemedies,
  type RemedySearch,
  type RemedyTrial,
  type TriedChange,
} from '../../analysis/remedies/search';
import { demotesRemedy, findSideEffects } from '../../analysis/remedies/side-effects';
import type { Cluster } from '../../model/cluster';
import { blockingFindings } from '../../checks/check';
import type { Design } from '../../model/design';
import { requiredKinds } from '../../model/must-survive';
import type { ChangedFile, RemedyView } from '../../protocol/remedies';
import { distinct } from '../../util/arrays';
import { formatNumber, formatSome, paragraph } from '../../util/text';
import { describeGap } from '../assumptions';
import type { MarkedAnswer } from '../printout';
import type { JudgedHeadline } from '../stated-verdict';
import { describeGain } from './gain';
import { describeSideEffects } from './side-effects';

export interface RemedyOffer {
  readonly view: RemedyView;
  readonly files: readonly ChangedFile[];
}

/** A remedy that helps. Its check finds its side effects and its headline, and takes longer than the search for it. */
export interface UncheckedOffer extends RemedyOffer {
  readonly check: () => Work<RemedyOffer>;
}

export type OfferSearch = RemedySearch<UncheckedOffer>;

export interface RemedyHeadline extends JudgedHeadline {
  /** What has improved, if the headline does not show it. */
  readonly gain?: string;
  readonly cellGain?: RemedyView['cellGain'];
}

/** Returns the headline that the command or page gives for a changed design, as a sentence. */
export type HeadlineOf<Answer> = (changed: AnsweredDesign<Answer>) => Work<RemedyHeadline>;

export function isTooLargeForRemedies({ virtualMachines }: Cluster): boolean {
  return virtualMachines.all.length > maxTestedMachines;
}

/** `lastResort`: what is left to do if no change helps. */
export function describeNoRemedy(cluster: Cluster, lastResort?: string): string {
  if (isTooLargeForRemedies(cluster))
    return `Changes are only tried for up to ${formatNumber(maxTestedMachines)} virtual machines.`;
  // A change is not offered if its result would be "not tested".
  const required = possibleFaults(cluster, requiredKinds(cluster) ?? []);
  const [gap] = required.flatMap((fault) => untestedAmong(cluster, [fault]));
  return paragraph(
    'No change was found that helps.',
    lastResort ?? (gap && `Not every change can be judged, because ${describeGap(gap)}.`),
  );
}

export const lastResortOfMaintenance = 'Announce the outage.';

export function changedFiles(original: Design, changed: Design): readonly ChangedFile[] {
  return changed.documents
    .filter((document) => !original.documents.includes(document))
    .map((document) => ({ uri: document.file, text: document.text() }));
}

function uncheckedView<Answer>(
  today: AnsweredDesign<Answer>,
  { remedy, design, answer }: TriedChange<Answer>,
  { passes, failingNames }: RemedyTrial<Answer>,
): RemedyView {
  const left = new Set(failingNames(answer));
  const helped = distinct(failingNames(today.answer)).filter((name) => !left.has(name));
  const remark = paragraph(
    !passes(answer) && helped.length > 0 && `It is only enough for ${formatSome(helped)}.`,
    remedy.price,
    describeOutsideSteps(today.design.cluster, design.cluster),
  );
  return { title: remedy.title, then: '', mark: 'none', remark, passes: false, state: 'unchecked' };
}

/** Yields the remedies of an answer one after another. */
export function* offerRemedies<Answer>(
  today: AnsweredDesign<Answer>,
  trial: RemedyTrial<Answer>,
  headlineOf: HeadlineOf<Answer>,
): OfferSearch {
  if (isTooLargeForRemedies(today.design.cluster)) return;
  let todaysHeadline: MarkedAnswer | undefined;

  function* check(found: TriedChange<Answer>, { view, files }: RemedyOffer): Work<RemedyOffer> {
    const effects = yield* findSideEffects(today.design, found.design);
    const { mark, passes, text, gain: hiddenGain, cellGain } = yield* headlineOf(found);
    if (trial.passes(found.answer) === trial.passes(today.answer)) todaysHeadline ??= yield* headlineOf(today);
    const [change] = changedProblems(trial.problemsOf(today.answer), trial.problemsOf(found.answer));
    const gain = text === todaysHeadline?.text && change ? describeGain(change) : hiddenGain;
    const sideEffects = describeSideEffects(found.design.cluster, effects);
    const state = effects.some((effect) => demotesRemedy(effect, found.remedy)) ? 'harmful' : 'checked';
    return {
      view: { ...view, then: text, mark, passes, gain, sideEffects, state, ...(cellGain && { cellGain }) },
      files,
    };
  }

  for (const { found, ...progress } of findRemedies(today, trial)) {
    yield progress;
    if (!found) continue;
    const offer = { view: uncheckedView(today, found, trial), files: changedFiles(today.design, found.design) };
    yield { ...progress, found: { ...offer, check: () => check(found, offer) } };
  }
}

/** The same for a caller that does not have the answer of the trial. Yields none if that passes, or if the design has no answer. */
export function* calculateAndOfferRemedies<Answer>(
  design: Design,
  trial: RemedyTrial<Answer>,
  headlineOf: HeadlineOf<Answer>,
): OfferSearch {
  if (isTooLargeForRemedies(design.cluster) || blockingFindings(design).length > 0) return;
  const answer = yield* trial.calculate(design.cluster);
  if (answer && !trial.passes(answer)) yield* offerRemedies({ design, answer }, trial, headlineOf);
}
