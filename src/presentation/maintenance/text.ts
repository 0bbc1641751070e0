/** The text of `hacluster maintenance`: the verdict, the steps, the interruptions and the assumptions. */
import { withoutLines, type Cite } from '../../analysis/failures/settings';
import type { Maintenance } from '../../analysis/maintenance/plan';
import { verdictForMaintenance } from '../../analysis/maintenance/verdict';
import type { Cluster } from '../../model/cluster';
import { maintenanceSettingsOf } from '../../model/maintenance';
import type { StepLine } from '../../protocol/maintenance';
import type { QuestionView } from '../../protocol/questions';
import { paragraph } from '../../util/text';
import { assumptionLines } from '../assumptions';
import { deferred, listItems, section, table, withoutExtraEmptyLines, type Part, type Printout } from '../printout';
import { questionLines } from '../questions/verdict';
import { verdictLines, otherDoubtLines, type StatedVerdict } from '../stated-verdict';
import { describeUnaffected, otherObstacles, planWords } from './headline';
import { planNotes } from './notes';
import { outageTable, reasonLines } from './outage-text';
import { maintenanceAssumptions } from './sentences';
import { lineOfTask, linesOfWork, titleOfWork } from './step-lines';
import { stepListOf, type WorkSteps } from './step-list/list';
import { describeStepHarm } from './steps';

/** Maximum number of interrupted services in one list. */
const maxListed = 6;

function lineTable(lines: readonly StepLine[]): Part {
  return table(
    lines.map(({ time, day, text, reason }) => [day === '' ? time : `${time} (${day})`, paragraph(text, reason)]),
  );
}

function workSection(start: string, work: WorkSteps): Printout {
  const { plan, step } = work.context;
  const harm = describeStepHarm(plan, step);
  return section(`${titleOfWork(start, work)}:`, [
    ...(harm === '' ? [] : [`  ${harm}`]),
    lineTable(linesOfWork(start, work)),
  ]);
}

/** Returns who is off, and the steps. None of it depends on second failures. */
function planLines(cluster: Cluster, plan: Maintenance): Printout {
  const { start } = maintenanceSettingsOf(cluster);
  const { preparations, works } = stepListOf(cluster, plan);
  return [
    '',
    ...outageTable(cluster, plan, start),
    '',
    ...reasonLines(cluster, plan, maxListed),
    ...section('Before you begin:', listItems(preparations.map(lineOfTask).map(({ text }) => text))),
    ...works.flatMap((work) => workSection(start, work)),
    '',
    ...planNotes(cluster, plan),
  ];
}

/** Returns the verdict on a plan in the words of the command. */
export function maintenanceCommandVerdict(
  cluster: Cluster,
  plan: Maintenance,
  questions: readonly QuestionView[],
  cite: Cite = withoutLines,
): StatedVerdict {
  const words = planWords(cluster, plan, {
    start: maintenanceSettingsOf(cluster).start,
    machine: 'virtual machine',
    cite,
  });
  return { ...verdictForMaintenance(cluster, plan, questions), ...words };
}

/** A plan with its second failures and its open questions. */
export interface CompletePlan {
  readonly plan: Maintenance;
  readonly questions: readonly QuestionView[];
}

function obstacleLines(plan: Maintenance): Printout {
  return otherObstacles(plan).map((obstacle) => `${obstacle}.`);
}

function cautionLines(cluster: Cluster, { plan, questions }: CompletePlan): Printout {
  return [...[describeUnaffected(cluster, plan)].filter((text) => text !== ''), ...questionLines(questions)];
}

function closingLines(cluster: Cluster, plan: Maintenance, verdict: StatedVerdict): Printout {
  return [...otherDoubtLines(verdict), ...assumptionLines(maintenanceAssumptions(cluster, plan))];
}

/** Formats a maintenance plan. */
export function maintenanceText(cluster: Cluster, complete: CompletePlan, cite = withoutLines): Printout {
  const { plan, questions } = complete;
  const verdict = maintenanceCommandVerdict(cluster, plan, questions, cite);
  const head = [...verdictLines(verdict), ...obstacleLines(plan), ...cautionLines(cluster, complete)];
  return [...withoutExtraEmptyLines([...head, ...planLines(cluster, plan)]), ...closingLines(cluster, plan, verdict)];
}

/** The same for a terminal, which gets the plan before `complete` is called. A mark that is not known by then follows at the end. */
export function earlyMaintenanceText(
  cluster: Cluster,
  draft: Maintenance,
  complete: () => CompletePlan,
  cite: Cite,
): Printout {
  const early = maintenanceCommandVerdict(cluster, draft, [], cite);
  const rest = (): Printout => {
    const { plan, questions } = complete();
    const verdict = maintenanceCommandVerdict(cluster, plan, questions, cite);
    const marked = verdict.result === early.result ? [] : verdictLines({ ...verdict, sentence: '' });
    const lines = [...marked, ...cautionLines(cluster, { plan, questions })];
    return [...(lines.length > 0 ? ['', ...lines] : []), ...closingLines(cluster, plan, verdict)];
  };
  const head = [...verdictLines(early), ...obstacleLines(draft)];
  return [...withoutExtraEmptyLines([...head, ...planLines(cluster, draft)]), deferred(rest)];
}
