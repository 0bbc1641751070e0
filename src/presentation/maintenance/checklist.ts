/** The printed checklist of a plan, for a change request: who is off and when, what to have at hand, and the steps. */
import type { Maintenance } from '../../analysis/maintenance/plan';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { maintenanceSettingsOf } from '../../model/maintenance';
import type { QuestionView } from '../../protocol/questions';
import { paragraph } from '../../util/text';
import { describeAssumption } from '../assumptions';
import { describeQuestion } from '../questions/verdict';
import { maxNames, reportSection, type ReportDocument, type ReportSection } from '../report/document';
import { htmlReport, markdownReport } from '../report/render';
import { firstLines, otherDoubts } from '../stated-verdict';
import { describeUnaffected, otherObstacles } from './headline';
import { planNotes } from './notes';
import { outageRows } from './outage-rows';
import { outageCells, outageHead, reasonLines } from './outage-text';
import { maintenanceVerdict } from './plan';
import { formatWorkElements } from './reasons';
import { maintenanceAssumptions } from './sentences';
import { lineOfTask, linesOfWork, titleOfWork } from './step-lines';
import { contactsOf } from './step-list/context';
import { stepListOf, type WorkSteps } from './step-list/list';
import { describeStepRisks } from './steps';

function outageSections(cluster: Cluster, plan: Maintenance, start: string): readonly ReportSection[] {
  const { applications, others } = outageRows(cluster, plan, start);
  const rows = outageCells([...applications, ...others], Infinity);
  const tables = [{ head: outageHead, numbers: [], rows }];
  return rows.length > 0 ? [reportSection('Who is off', { tables, list: reasonLines(cluster, plan, maxNames) })] : [];
}

function workSection(start: string, work: WorkSteps): ReportSection {
  const { cluster, plan, step } = work.context;
  const [node] = contactsOf(work.context);
  const hasCmdlets = cluster.version !== '2008';
  return reportSection(titleOfWork(start, work), {
    lead: paragraph(
      hasCmdlets &&
        `Run the commands in Windows PowerShell on ${node ?? 'a node'}, as administrator, unless they name another place.`,
      'If a check fails, do not go on.',
      describeStepRisks(plan, step),
    ),
    checklist: linesOfWork(start, work),
  });
}

function checklistOf(cluster: Cluster, plan: Maintenance, questions: readonly QuestionView[]): ReportDocument {
  const { start } = maintenanceSettingsOf(cluster);
  const verdict = maintenanceVerdict(cluster, plan, questions);
  const { headline, ofDoubt } = firstLines(verdict);
  const { preparations, works } = stepListOf(cluster, plan);
  const assumptions = [
    ...questions.map((question) => `Open question: ${describeQuestion(question)}`),
    ...otherDoubts(verdict).map(({ text }) => text),
    ...maintenanceAssumptions(cluster, plan).map(describeAssumption),
  ];
  const work = plan.isPatchNight ? 'Updates of the nodes' : `Work on ${formatWorkElements(cluster, plan.steps)}`;
  const length_ms = plan.steps.at(-1)?.to_ms ?? 0;
  return {
    kind: 'maintenance checklist',
    name: cluster.name,
    subtitle: `${work}, from ${start}, for ${formatRounded(length_ms)}`,
    mark: verdict.mark,
    verdict: headline,
    sentences: [
      paragraph(ofDoubt, verdict.sentence),
      ...otherObstacles(plan).map((obstacle) => `${obstacle}.`),
      ...[describeUnaffected(cluster, plan)].filter((text) => text !== ''),
      ...planNotes(cluster, plan),
    ],
    sections: [
      ...outageSections(cluster, plan, start),
      ...(works.length > 0 ? [reportSection('Before you begin', { checklist: preparations.map(lineOfTask) })] : []),
      ...works.map((own) => workSection(start, own)),
      ...(assumptions.length > 0 ? [reportSection('Assumptions', { list: assumptions })] : []),
    ],
  };
}

export interface ChecklistOptions {
  readonly format: 'html' | 'markdown';
  /** Says what it was made with, and when. */
  readonly origin: string;
}

export function maintenanceChecklist(
  cluster: Cluster,
  plan: Maintenance,
  questions: readonly QuestionView[],
  { format, origin }: ChecklistOptions,
): string {
  const checklist = checklistOf(cluster, plan, questions);
  return format === 'html' ? htmlReport(checklist, {}, origin) : markdownReport(checklist, origin);
}
