/** Runs the plan behind the page *Plan Maintenance*. */
import { FailureSimulator } from '../../analysis/failures/simulator';
import type { Maintenance, MaintenanceRequest } from '../../analysis/maintenance/plan';
import { simulateMaintenance } from '../../analysis/maintenance/plan-runs';
import { draftPlan, type PlanDraft } from '../../analysis/maintenance/planner';
import { maintenanceQuestions } from '../../analysis/questions/maintenance';
import type { OpenQuestion } from '../../analysis/questions/question';
import { withValues, type WrittenValues } from '../../checks/edits/new-blocks';
import { setAttribute } from '../../checks/edits/text';
import { ids } from '../../diagram/ids';
import { maintenanceScenario } from '../../interchange/export/maintenance';
import { durationUnits, millisecondsOf, writeDuration } from '../../language/schema/units';
import { writeName, writeString } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { formatDuration } from '../../model/duration';
import { maintenanceSettingsOf } from '../../model/maintenance';
import { maintenanceChecklist } from '../../presentation/maintenance/checklist';
import { chosenElement, maintenanceRequestOf } from '../../presentation/maintenance/choices';
import { announcementLines, outageRows } from '../../presentation/maintenance/outage-rows';
import { maintenanceView } from '../../presentation/maintenance/plan';
import { describeWorkElement } from '../../presentation/maintenance/reasons';
import { maintenanceScript } from '../../presentation/maintenance/script';
import { isSavedForPriority, migrationNetwork } from '../../presentation/maintenance/sentences';
import { questionViews } from '../../presentation/questions/view';
import { readActionTime } from '../../presentation/timeline/actions';
import { formatAction } from '../../presentation/verdict';
import type { MaintenanceView, MaintenanceAction, MaintenanceValues } from '../../protocol/maintenance';
import type { PlanActionResult } from '../../protocol/planning';
import type { QuestionView } from '../../protocol/questions';
import { readTimeOfDay, timeOfDayAdvice } from '../../util/time-of-day';
import { placedEdits } from '../lsp/edits';
import {
  appendDeclarations,
  createCache,
  fieldEdit,
  planOutdated,
  type PlanActionContext,
  type PlanActions,
  type PlanWork,
} from './planner';

function* draftFor(cluster: Cluster, request: MaintenanceRequest): PlanWork<PlanDraft> {
  const simulator = new FailureSimulator(cluster);
  return draftPlan(simulator, yield* simulateMaintenance(cluster, request, simulator));
}

/** The plans for one version of a design. Each is made once for the same values. */
export class MaintenancePlanner {
  readonly #drafts = createCache<PlanDraft>();
  readonly #plans = createCache<Maintenance>();
  readonly #questions = createCache<readonly OpenQuestion[]>();

  constructor(readonly design: Design) {}

  #draft(values: MaintenanceValues): PlanWork<PlanDraft> {
    const request = maintenanceRequestOf(this.design.cluster, values);
    return this.#drafts(request, () => draftFor(this.design.cluster, request));
  }

  /** Returns the plan without its second failures. */
  *plan(values: MaintenanceValues): PlanWork<Maintenance> {
    return (yield* this.#draft(values)).plan;
  }

  *completePlan(values: MaintenanceValues): PlanWork<Maintenance> {
    const draft = yield* this.#draft(values);
    return yield* this.#plans(maintenanceRequestOf(this.design.cluster, values), () => draft.complete());
  }

  *questions(values: MaintenanceValues): PlanWork<readonly QuestionView[]> {
    const { cluster } = this.design;
    const request = maintenanceRequestOf(cluster, values);
    const plan = yield* this.completePlan(values);
    return questionViews(cluster, yield* this.#questions(request, () => maintenanceQuestions(cluster, request, plan)));
  }

  /** Reports the plan at once, again with its second failures, and returns it with its open questions. */
  *view(values: MaintenanceValues): PlanWork<MaintenanceView> {
    const { cluster } = this.design;
    yield { done: 1, total: 2, answer: maintenanceView(cluster, yield* this.plan(values), [], values) };
    const plan = yield* this.completePlan(values);
    yield { done: 0, total: 1, answer: maintenanceView(cluster, plan, [], values) };
    return maintenanceView(cluster, plan, yield* this.questions(values), values);
  }
}

function settingsEdit(design: Design, values: WrittenValues, context: PlanActionContext): PlanActionResult {
  const { settings } = design.cluster;
  return settings ? fieldEdit(design, withValues(settings, values), context) : planOutdated;
}

/** Returns `Maintenance` for the patch night, and otherwise `Maintenance of site North`. */
function nameOfPlan(cluster: Cluster, values: MaintenanceValues): string {
  const element = chosenElement(cluster, values);
  return element ? `Maintenance of ${describeWorkElement(cluster, element).replaceAll('"', '')}` : 'Maintenance';
}

/** Adds a number to a name if a scenario has it. */
function freeName({ scenarios }: Cluster, wanted: string): string {
  for (let number = 1; ; number += 1) {
    const name = number === 1 ? wanted : `${wanted} ${number}`;
    if (!scenarios.get(name.toLowerCase())) return name;
  }
}

/** Returns a part of a file name that every system accepts: `maintenance-site-North`. */
function fileSuffix(cluster: Cluster, values: MaintenanceValues): string {
  const words = chosenElement(cluster, values)?.text.match(/[\p{L}\p{N}]+/gu) ?? [];
  return ['maintenance', ...words].join('-');
}

const workLimits_ms = { min: durationUnits.s, max: 7 * durationUnits.d } as const;

/** Returns a typed time in ms, or why it is refused. */
function readWorkTime(cluster: Cluster, text: string): number | string {
  const typed = readActionTime(cluster, text);
  if ('refused' in typed) return typed.refused;
  const [, count, unit = ''] = /^(\d+)(\D+)$/.exec(typed.written) ?? [];
  const ms = Number(count) * (millisecondsOf(unit) ?? 0);
  const { min, max } = workLimits_ms;
  return ms >= min && ms <= max ? ms : `Type a time from ${formatDuration(min)} to ${formatDuration(max)}.`;
}

/** The buttons of the page. */
export const maintenanceActions: PlanActions<MaintenanceAction, MaintenancePlanner> = {
  *stepThroughPlan(planner, { values }) {
    const { actions } = yield* planner.plan(values);
    const name = nameOfPlan(planner.design.cluster, values);
    return { kind: 'simulate', name, text: null, actions: actions.map(formatAction) };
  },
  showNetwork({ design }) {
    const network = migrationNetwork(design.cluster);
    return network
      ? { kind: 'form', element: ids.network(network.name), attribute: 'speed' }
      : { kind: 'newForm', adds: 'network' };
  },
  setStart({ design }, context) {
    const start = readTimeOfDay(context.texts?.[0] ?? '');
    if (start === undefined) return { refused: timeOfDayAdvice };
    return settingsEdit(design, { maintenance_start: writeString(start) }, context);
  },
  setDuration({ design }, context) {
    const [text = ''] = context.texts ?? [];
    const work_ms = readWorkTime(design.cluster, text);
    if (typeof work_ms === 'string') return { kind: 'refusedText', text, message: work_ms };
    return chosenElement(design.cluster, context.values)
      ? { kind: 'values', values: { work_ms } }
      : settingsEdit(design, { update_time: writeDuration(work_ms) }, context);
  },
  setOrder({ design }, context) {
    const names = context.texts?.map(writeName) ?? [];
    return settingsEdit(design, { maintenance_order: names.length > 0 ? `[${names.join(', ')}]` : undefined }, context);
  },
  setMoveFirst({ design }, context) {
    return settingsEdit(design, { move_first: context.typed ? 'true' : undefined }, context);
  },
  *raisePriority(planner, { values, edit }) {
    const { cluster, documents } = planner.design;
    const plan = yield* planner.plan(values);
    const saved = plan.interrupted.filter((one) => isSavedForPriority(cluster, one));
    const groups = new Set(saved.flatMap(({ service }) => cluster.groups.get(service.group?.key) ?? []));
    const low = [...groups].filter((group) => group.values.priority === 'low');
    const edits =
      low.length > 0 &&
      placedEdits(
        low.map((group) => setAttribute(group, 'priority', 'medium')),
        documents,
      );
    return edits ? edit(edits) : planOutdated;
  },
  *addScenario(planner, { values, document, edit }) {
    const { cluster } = planner.design;
    const plan = yield* planner.plan(values);
    const name = freeName(cluster, nameOfPlan(cluster, values));
    return edit(appendDeclarations(document, maintenanceScenario(cluster, plan, name)));
  },
  *saveChecklist(planner, { values, origin = '' }) {
    const { cluster } = planner.design;
    const plan = yield* planner.completePlan(values);
    const questions = yield* planner.questions(values);
    return {
      kind: 'saveReport',
      suffix: fileSuffix(cluster, values),
      html: maintenanceChecklist(cluster, plan, questions, { format: 'html', origin }),
      markdown: maintenanceChecklist(cluster, plan, questions, { format: 'markdown', origin }),
    };
  },
  *saveScript(planner, { values }) {
    const { cluster } = planner.design;
    const text = maintenanceScript(cluster, yield* planner.completePlan(values));
    return { kind: 'save', text, label: 'PowerShell', suffix: `-${fileSuffix(cluster, values)}.ps1` };
  },
  *copyAnnouncement(planner, { values }) {
    const { cluster } = planner.design;
    const rows = outageRows(cluster, yield* planner.plan(values), maintenanceSettingsOf(cluster).start);
    return { kind: 'copy', text: announcementLines(rows).join('\n'), summary: 'Copied the announcement.' };
  },
};
