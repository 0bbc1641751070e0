/** The part *Several failures at once* of the page *Failures*: the answer of `verify` for the kinds that the user selects. */
import { countOfSets } from '../../analysis/failures/combinations';
import { faultsKey, possibleFaults } from '../../analysis/failures/faults';
import { type Outcome, worstFirst } from '../../analysis/failures/outcome';
import { outcomeHeadline } from '../../analysis/failures/wording';
import type { Work } from '../../analysis/progress';
import { verificationQuestions } from '../../analysis/questions/survival';
import { simulatorOf } from '../../analysis/result/result';
import { verifyTolerance } from '../../analysis/tolerance/verify';
import type { Cluster } from '../../model/cluster';
import { faultKinds } from '../../model/kinds';
import type { CombinationChoice, CombinationsView } from '../../protocol/failures';
import { memberOfSubject } from '../../run/applications';
import { formatNumber, paragraph } from '../../util/text';
import { questionViews } from '../questions/view';
import { verdictView } from '../stated-verdict';
import { verificationVerdict } from '../tolerance/text';
import { serviceKeyOf } from './view';

/** Enough for all triples of 64 nodes. */
const maxCombinations = 50_000;
const maxListed = 20;

function refusal(title: string, detail: string): CombinationsView {
  return { verdict: { state: 'information', title, detail }, losses: [], note: '' };
}

function mentions({ faults, down }: Outcome, wanted: string): boolean {
  return [...faults, ...down].some(({ name }) => name.toLowerCase().includes(wanted));
}

function lossView(cluster: Cluster, outcome: Outcome): CombinationsView['losses'] {
  const [first] = outcome.down;
  const member = first && memberOfSubject(cluster, first);
  if (!member) return [];
  const address = { service: serviceKeyOf(member), column: faultsKey(outcome.faults) };
  return [{ text: `${outcomeHeadline(outcome)}.`, address }];
}

export function* combinationsView(cluster: Cluster, choice: CombinationChoice): Work<CombinationsView> {
  const { failures } = choice;
  const kinds = faultKinds.filter((kind) => choice.kinds.includes(kind));
  const { length } = possibleFaults(cluster, kinds);
  if (length === 0) return refusal('Nothing can fail', 'Select a kind of element.');
  const count = countOfSets(length, failures);
  if (count > maxCombinations)
    return refusal(`${formatNumber(count)} combinations are too many`, 'Select fewer kinds, or use hacluster verify.');

  const verification = yield* verifyTolerance(simulatorOf(cluster), { failures, kinds, ordered: false });
  const questions = questionViews(cluster, yield* verificationQuestions(cluster, verification));
  const wanted = choice.words.trim().toLowerCase();
  // The grid has the single failures already.
  const losses = verification.counterexamples
    .filter((outcome) => outcome.faults.length > 0 && mentions(outcome, wanted))
    .toSorted((left, right) => right.faults.length - left.faults.length || worstFirst(left, right));
  const more = losses.length - maxListed;
  return {
    verdict: verdictView({ ...verificationVerdict(cluster, { verification, questions }), sentence: '', settings: [] }),
    losses: losses.slice(0, maxListed).flatMap((outcome) => lossView(cluster, outcome)),
    note: paragraph(
      more > 0 && `${formatNumber(more)} more are not listed. Search for a name to see them.`,
      losses.some(({ faults }) => faults.length < failures) &&
        'Combinations that contain a listed failure are not listed. They can keep more down.',
    ),
  };
}
