/** The remedies of the planning pages, each with the headline that its page would show. */
import { FailureSimulator } from '../../analysis/failures/simulator';
import type { MaintenanceRequest } from '../../analysis/maintenance/plan';
import { planMaintenance } from '../../analysis/maintenance/planner';
import { maintenanceQuestions } from '../../analysis/questions/maintenance';
import { targetQuestions } from '../../analysis/questions/targets';
import type { Work } from '../../analysis/progress';
import type { AnsweredDesign } from '../../analysis/remedies/search';
import { maintenanceTrial } from '../../analysis/remedies/trials/maintenance';
import { targetsTrial } from '../../analysis/remedies/trials/targets';
import { verificationTrial } from '../../analysis/remedies/trials/verification';
import type { TargetsVerdict } from '../../analysis/targets/targets';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { MaintenanceValues } from '../../protocol/maintenance';
import type { RemedyQuestion } from '../../protocol/remedies';
import { analyzeDesign, questionsOfDesign, verdictOfDesign } from '../grid/page';
import { maintenanceRequestOf } from '../maintenance/choices';
import { maintenanceVerdict } from '../maintenance/plan';
import { questionViews } from '../questions/view';
import { type JudgedHeadline, markedHeadline } from '../stated-verdict';
import { factQuestions } from '../targets/offers';
import { verdictOnTargets } from '../targets/verdict';
import { describeCellGain } from './cell-gain';
import { calculateAndOfferRemedies, type HeadlineOf, type OfferSearch } from './offers';

export function* targetsHeadline({ design, answer }: AnsweredDesign<TargetsVerdict>): Work<JudgedHeadline> {
  const { cluster } = design;
  const questions = questionViews(cluster, yield* targetQuestions(new FailureSimulator(cluster), answer));
  return markedHeadline(verdictOnTargets(cluster, answer, [...questions, ...factQuestions(cluster, answer)]));
}

function* failuresHeadline({ design }: AnsweredDesign<unknown>): Work<JudgedHeadline> {
  const analyzed = yield* analyzeDesign(design);
  return markedHeadline(verdictOfDesign(analyzed, yield* questionsOfDesign(analyzed)));
}

function withCellGain<Answer>(today: Design, headlineOf: HeadlineOf<Answer>): HeadlineOf<Answer> {
  return function* (changed) {
    const headline = yield* headlineOf(changed);
    if (changed.design === today) return headline;
    return { ...headline, cellGain: yield* describeCellGain(today.cluster, changed.design.cluster) };
  };
}

function maintenanceRemedies(design: Design, values: MaintenanceValues): OfferSearch {
  const requestFor = (cluster: Cluster): MaintenanceRequest => maintenanceRequestOf(cluster, values);
  return calculateAndOfferRemedies(design, maintenanceTrial(requestFor), function* ({ design: { cluster } }) {
    const plan = yield* planMaintenance(cluster, requestFor(cluster));
    const questions = yield* maintenanceQuestions(cluster, requestFor(cluster), plan);
    return markedHeadline(maintenanceVerdict(cluster, plan, questionViews(cluster, questions)));
  });
}

export function pageRemedies(design: Design, question: RemedyQuestion): OfferSearch {
  switch (question.page) {
    case 'tolerance':
      return calculateAndOfferRemedies(design, verificationTrial(), withCellGain(design, failuresHeadline));
    case 'targets':
      return calculateAndOfferRemedies(design, targetsTrial, withCellGain(design, failuresHeadline));
    case 'maintenance':
      return maintenanceRemedies(design, question);
  }
}
