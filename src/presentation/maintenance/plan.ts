/** The content of the page *Plan Maintenance*. */
import type { Maintenance } from '../../analysis/maintenance/plan';
import { verdictForMaintenance } from '../../analysis/maintenance/verdict';
import type { Cluster } from '../../model/cluster';
import { formatDuration } from '../../model/duration';
import { maintenanceSettingsOf } from '../../model/maintenance';
import type { MaintenanceValues, MaintenanceView } from '../../protocol/maintenance';
import type { QuestionView } from '../../protocol/questions';
import { formatSome, paragraph } from '../../util/text';
import { verdictView, type StatedVerdict } from '../stated-verdict';
import { describeLeftOutGuests, describeResiliencyAdvice } from './advice';
import { chosenElement, describeFallback, maintenanceRequestOf, workChoices, workElementId } from './choices';
import { describeUnaffected, otherObstacles, planWords } from './headline';
import {
  describeDisplaced,
  describeOrder,
  groupInterruptions,
  maintenanceAssumptions,
  megabitsPerGigabit,
  migrationNetwork,
  migrationSpeed,
} from './sentences';
import { lineOfTask } from './step-lines';
import { stepListOf } from './step-list/list';
import { stepView, withoutCommands } from './steps';
import { timeLineOf } from './time-line';

/** More services that are interrupted for one reason are counted. */
const maxInterrupted = 60;

/** Returns the verdict on a plan in the words of its page. */
export function maintenanceVerdict(
  cluster: Cluster,
  plan: Maintenance,
  questions: readonly QuestionView[],
): StatedVerdict {
  const words = planWords(cluster, plan, { start: maintenanceSettingsOf(cluster).start, machine: 'VM' });
  return { ...verdictForMaintenance(cluster, plan, questions), ...words };
}

/** The plan as the page shows it. `values` are those that it was made for. */
export function maintenanceView(
  cluster: Cluster,
  plan: Maintenance,
  questions: readonly QuestionView[] = [],
  values: MaintenanceValues = {},
): MaintenanceView {
  const { start } = maintenanceSettingsOf(cluster);
  const { steps, isPatchNight } = plan;
  const element = chosenElement(cluster, values);
  const { preparations, works } = stepListOf(cluster, plan);
  const obstacles = otherObstacles(plan);
  const left = cluster.nodes.all.map(({ name }) => name).filter((name) => !steps.some(({ host }) => host === name));
  return {
    part: 'maintenance',
    verdict: verdictView(maintenanceVerdict(cluster, plan, questions)),
    questions,
    obstacles: obstacles.length > 0 ? `${obstacles.join('. ')}.` : null,
    advice: paragraph(describeLeftOutGuests(plan), describeResiliencyAdvice(plan)) || null,
    displaced: describeDisplaced(plan) ?? null,
    assumptions: maintenanceAssumptions(cluster, plan),
    choices: workChoices(cluster),
    element: element ? workElementId(element) : null,
    fallback: describeFallback(cluster, values) ?? null,
    duration: formatDuration(maintenanceRequestOf(cluster, values).update_ms),
    network: migrationNetwork(cluster)?.name ?? null,
    speed: migrationSpeed(cluster) / megabitsPerGigabit,
    start,
    order: describeOrder(plan) ?? null,
    movesFirst: isPatchNight && steps.some(({ memoryMoves }) => memoryMoves.length > 0),
    left: isPatchNight ? left : [],
    preparations: preparations.map(lineOfTask).map(withoutCommands),
    steps: works.map((work) => stepView(start, work)),
    timeLine: timeLineOf(cluster, plan, start),
    unaffected: describeUnaffected(cluster, plan),
    interrupted: groupInterruptions(cluster, plan).map(({ explanation, hasLowPriority, interruptions }) => ({
      why: explanation,
      canRaise: hasLowPriority,
      names: formatSome(
        interruptions.map(({ service }) => service.name),
        maxInterrupted,
      ),
    })),
  };
}
