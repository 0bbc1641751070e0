/** The remedies of the planning pages, each with the headline that its page would show. */
import { FailureSimulator } from '../../analysis/failures/simulator';
import { type MaintenanceRequest, planMaintenance } from '../../analysis/maintenance/plan';
import { maintenanceQuestions } from '../../analysis/questions/maintenance';
import { targetQuestions } from '../../analysis/questions/targets';
import type { Work } from '../../analysis/progress';
import type { AnsweredDesign } from '../../analysis/remedies/search';
import { maintenanceTrial } from '../../analysis/remedies/trials/maintenance';
import { targetsTrial } from '../../analysis/remedies/trials/targets';
import { verificationTrial } from '../../analysis/remedies/trials/verification';
import type { TargetsVerdict } from '../../analysis/targets/targets';
import { errorFindings } from '../../checks/check';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { maintenanceSettingsOf } from '../../model/maintenance';
import type { RemedyQuestion } from '../../protocol/remedies';
import { analyzeDesign, questionsOfDesign, verdictOfDesign } from '../grid/page';
import { maintenanceView } from '../maintenance/plan';
import { type MarkedAnswer, markOfState } from '../printout';
import { lacksRoomForCount } from '../questions/verdict';
import { questionViews } from '../questions/view';
import { targetsView } from '../targets/table';
import { describeDesignErrors, verdictOnTargets } from '../targets/verdict';
import { withIgnoredValues } from '../tolerance/design-verdict';
import { describeCellGain } from './cell-gain';
import { calculateAndOfferRemedies, type HeadlineOf, type OfferSearch, withQuestionCount } from './offers';

function headlineOfVerdict({ state, title }: { readonly state: string; readonly title: string }): MarkedAnswer {
  return { mark: markOfState(state), text: `${title}.` };
}

export function* targetsHeadline({ design, answer }: AnsweredDesign<TargetsVerdict>): Work<MarkedAnswer> {
  const { cluster } = design;
  const errors = describeDesignErrors(errorFindings(design));
  const questions = yield* targetQuestions(new FailureSimulator(cluster), answer, errors);
  const { verdict, facts, questions: views = [] } = targetsView(cluster, answer, errors, questions);
  // A red headline does not count the facts that may still turn it.
  if (verdict.state === 'failed') return withQuestionCount(headlineOfVerdict(verdict), facts);
  const open = [...views, ...facts];
  const lacksCount = lacksRoomForCount(withIgnoredValues(cluster, verdictOnTargets(answer, errors)), open);
  return withQuestionCount(headlineOfVerdict(verdict), lacksCount ? open : []);
}

function* failuresHeadline({ design }: AnsweredDesign<unknown>): Work<MarkedAnswer> {
  const analyzed = yield* analyzeDesign(design);
  const { mark, headline } = verdictOfDesign(analyzed, yield* questionsOfDesign(analyzed));
  return { mark, text: `${headline}.` };
}

function withCellGain<Answer>(today: Design, headlineOf: HeadlineOf<Answer>): HeadlineOf<Answer> {
  return function* (changed) {
    const headline = yield* headlineOf(changed);
    if (changed.design === today) return headline;
    return { ...headline, cellGain: yield* describeCellGain(today.cluster, changed.design.cluster) };
  };
}

function maintenanceRemedies(design: Design, order: MaintenanceRequest['order']): OfferSearch {
  const requestFor = (cluster: Cluster): MaintenanceRequest => ({
    ...maintenanceSettingsOf(cluster),
    ...(order && { order }),
  });
  return calculateAndOfferRemedies(design, maintenanceTrial(requestFor), function* ({ design: { cluster } }) {
    const plan = yield* planMaintenance(cluster, requestFor(cluster));
    const questions = yield* maintenanceQuestions(cluster, requestFor(cluster), plan);
    const { verdict } = maintenanceView(cluster, plan, questionViews(cluster, questions));
    return withQuestionCount(headlineOfVerdict(verdict), questions);
  });
}

export function pageRemedies(design: Design, question: RemedyQuestion): OfferSearch {
  switch (question.page) {
    case 'tolerance':
      return calculateAndOfferRemedies(design, verificationTrial(), withCellGain(design, failuresHeadline));
    case 'targets':
      return calculateAndOfferRemedies(design, targetsTrial, withCellGain(design, targetsHeadline));
    case 'maintenance':
      return maintenanceRemedies(design, question.order);
  }
}
