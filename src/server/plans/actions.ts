/** What the buttons of the planning pages do: edit the design, start a simulation, or save a script. */
import { extraMachines } from '../../analysis/capacity/extra-machines';
import type { Progress } from '../../analysis/progress';
import { setAttribute } from '../../checks/edits/text';
import { maintenanceChecklist, maintenanceScenario } from '../../interchange/export/maintenance';
import type { Document } from '../../language/document';
import { writeSize } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { describeObstacles, isSavedForPriority } from '../../presentation/maintenance/sentences';
import { formatAction } from '../../presentation/verdict';
import type { PlanAction, PlanActionResult, PlanValues } from '../../protocol/plans';
import { placed, type PlacedEdit } from '../lsp/edits';
import { ownersOf, replacementOf, type CapacityPlanner } from './capacity';
import type { MaintenancePlanner } from './maintenance';

/** What the actions of the pages need. */
export interface ActionContext {
  readonly design: Design;
  readonly values: PlanValues;
  readonly capacity: CapacityPlanner;
  readonly maintenance: MaintenancePlanner;
  /** Edits as the extension applies them. */
  readonly edit: (edits: readonly PlacedEdit[]) => PlanActionResult;
}

const outdated = { refused: 'The design has changed. Try again.' } as const;

/** Adds declarations at the end of a file. */
function appended(document: Document, text: string): readonly PlacedEdit[] {
  const before = document.text();
  const end = document.positionAt(before.length);
  const gap = before === '' || before.endsWith('\n') ? '\n' : '\n\n';
  return [{ uri: document.file, range: { start: end, end }, newText: `${gap}${text.trimEnd()}\n` }];
}

/** A name that no scenario has: `Maintenance`, `Maintenance 2`. */
function freeName({ scenarios }: Cluster): string {
  for (let number = 1; ; number += 1) {
    const name = number === 1 ? 'Maintenance' : `Maintenance ${number}`;
    if (!scenarios.get(name.toLowerCase())) return name;
  }
}

function changeHost({ design: { cluster, documents }, values, edit }: ActionContext): PlanActionResult {
  const replacement = replacementOf(cluster, values);
  const edits =
    replacement && placed([setAttribute(replacement.node, 'memory', writeSize(replacement.memory))], documents);
  return edits ? edit(edits) : outdated;
}

type Work = Generator<Progress, PlanActionResult, undefined>;

/** The actions that need an answer first. `document` is the first file of the design. */
const actions: Readonly<
  Record<Exclude<PlanAction, 'changeHost'>, (context: ActionContext, document: Document) => Work>
> = {
  *addMachines({ design, values, capacity, edit }, document) {
    const found = yield* capacity.capacity(values);
    const lines = extraMachines(design.cluster, ownersOf(found), capacity.request(values).vmMemory);
    return lines.length > 0 ? edit(appended(document, lines.join(''))) : outdated;
  },
  *stepThroughMore({ design, values, capacity }, document) {
    const { limit, tooMany } = yield* capacity.capacity(values);
    const lines = extraMachines(design.cluster, tooMany, capacity.request(values).vmMemory);
    return {
      kind: 'simulate',
      name: `With ${lines.length} more VMs`,
      text: `${document.text()}\n${lines.join('')}`,
      actions: limit?.actions.map(formatAction) ?? [],
    };
  },
  *stepThroughPlan({ values, maintenance }) {
    const { design, plan } = yield* maintenance.plan(values, values.speed);
    const [changed, ...others] = design.documents;
    return {
      kind: 'simulate',
      name: 'Maintenance',
      // A copy has no place from which it could include other files.
      text: values.speed === undefined || others.length > 0 ? null : (changed?.text() ?? null),
      actions: plan.actions.map(formatAction),
    };
  },
  *raisePriority({ design: { cluster, documents }, values, maintenance, edit }) {
    const { plan } = yield* maintenance.plan(values, values.speed);
    const saved = plan.interrupted.filter((one) => isSavedForPriority(cluster, one));
    const groups = new Set(saved.flatMap(({ service }) => cluster.groups.get(service.group?.key) ?? []));
    const low = [...groups].filter((group) => group.values.priority === 'low');
    const edits =
      low.length > 0 &&
      placed(
        low.map((group) => setAttribute(group, 'priority', 'medium')),
        documents,
      );
    return edits ? edit(edits) : outdated;
  },
  *addScenario({ design: { cluster }, values, maintenance, edit }, document) {
    // The scenario runs on the design as it is written, without the speed that was chosen on the page.
    const { plan } = yield* maintenance.plan(values, undefined);
    return edit(appended(document, maintenanceScenario(cluster, plan, freeName(cluster))));
  },
  *saveChecklist({ values, maintenance }) {
    const { design, plan } = yield* maintenance.plan(values, values.speed);
    const text = maintenanceChecklist(design.cluster, plan, describeObstacles(plan));
    return { kind: 'save', text, label: 'PowerShell', ending: '-maintenance.ps1' };
  },
};

/** Calculates what the extension has to do for an action. */
export function* planAction(action: PlanAction, context: ActionContext): Work {
  const [document] = context.design.documents;
  if (!document) return outdated;
  return action === 'changeHost' ? changeHost(context) : yield* actions[action](context, document);
}
