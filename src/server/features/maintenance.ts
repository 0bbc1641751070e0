/** Runs the plan behind the page *Plan Maintenance*. */
import { planMaintenance, type Maintenance, type MaintenanceRequest } from '../../analysis/maintenance/plan';
import { addBlocks } from '../../checks/edits/new-blocks';
import { setAttribute } from '../../checks/edits/text';
import { UnusedValues } from '../../checks/edits/unused-values';
import { editedDocument } from '../../checks/fix';
import { maintenanceChecklist } from '../../interchange/export/checklist';
import { maintenanceScenario } from '../../interchange/export/maintenance';
import { writeSpeed } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { readDesign, type Design } from '../../model/design';
import { describeWarnings } from '../../presentation/maintenance/advice';
import { maintenanceView } from '../../presentation/maintenance/plan';
import { megabitsPerGigabit, isSavedForPriority, migrationSpeed } from '../../presentation/maintenance/sentences';
import { formatAction } from '../../presentation/verdict';
import type { MaintenanceView, MaintenanceAction, MaintenanceValues } from '../../protocol/maintenance';
import { placedEdits } from '../lsp/edits';
import { appendDeclarations, createCache, planOutdated, type PlanActions, type PlanWork } from './planner';

/** The values that apply until the user chooses others. */
const defaults = { updateMinutes: 20, start: '22:00' } as const;

/** A plan, and the design that it was made for: with the chosen speed of live migrations. */
interface PlannedDesign {
  readonly design: Design;
  readonly plan: Maintenance;
}

/** A design without networks gets one that connects all nodes, as the simulation assumes. */
function withSpeed(design: Design, speed: number | undefined): Design {
  if (speed === undefined) return design;
  const { cluster } = design;
  const value = writeSpeed(speed * megabitsPerGigabit);
  const label = new UnusedValues(cluster).name('LAN');
  const edits =
    cluster.networks.all.length > 0
      ? cluster.networks.all.map((network) => setAttribute(network, 'speed', value))
      : addBlocks(design, [{ keyword: 'network', label, attributes: { speed: value } }]);
  return readDesign(design.documents.map((document) => editedDocument(document, edits)));
}

function* planFor(design: Design, request: MaintenanceRequest): PlanWork<PlannedDesign> {
  return { design, plan: yield* planMaintenance(design.cluster, request) };
}

/** The plans for one version of a design. Each is made once for the same values. */
export class MaintenancePlanner {
  readonly #plans = createCache<PlannedDesign>();

  constructor(readonly design: Design) {}

  /** `speed` in Gbit/s; undefined: as in the design. */
  plan(
    { order, updateMinutes = defaults.updateMinutes, moveFirst = false }: MaintenanceValues,
    speed: number | undefined,
  ): PlanWork<PlannedDesign> {
    return this.#plans([order, updateMinutes, moveFirst, speed], () =>
      planFor(withSpeed(this.design, speed), { order, update_ms: updateMinutes * 60_000, moveFirst }),
    );
  }

  *view(values: MaintenanceValues): PlanWork<MaintenanceView> {
    const { start = defaults.start, updateMinutes = defaults.updateMinutes } = values;
    const { design, plan } = yield* this.plan(values, values.speed);
    return maintenanceView(design.cluster, plan, start, updateMinutes);
  }
}

/** Returns a name that no scenario has: `Maintenance`, `Maintenance 2`. */
function freeName({ scenarios }: Cluster): string {
  for (let number = 1; ; number += 1) {
    const name = number === 1 ? 'Maintenance' : `Maintenance ${number}`;
    if (!scenarios.get(name.toLowerCase())) return name;
  }
}

/** The buttons of the page. */
export const maintenanceActions: PlanActions<MaintenanceAction, MaintenancePlanner> = {
  *stepThroughPlan(planner, { values }) {
    const { design, plan } = yield* planner.plan(values, values.speed);
    const [changed, ...others] = design.documents;
    return {
      kind: 'simulate',
      name: 'Maintenance',
      // A copy has no place from which it could include other files.
      text: values.speed === undefined || others.length > 0 ? null : (changed?.text() ?? null),
      actions: plan.actions.map(formatAction),
    };
  },
  *raisePriority(planner, { values, edit }) {
    const { cluster, documents } = planner.design;
    const { plan } = yield* planner.plan(values, values.speed);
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
    // The scenario runs on the design as it is written, without the speed that was chosen on the page.
    const { plan } = yield* planner.plan(values, undefined);
    const speed = migrationSpeed(cluster) / megabitsPerGigabit;
    const note =
      (values.speed ?? speed) === speed
        ? ''
        : `# These times are for the design's ${speed} Gbit/s. For ${values.speed} Gbit/s, set speed in a network and add the scenario again.\n`;
    return edit(appendDeclarations(document, note + maintenanceScenario(cluster, plan, freeName(cluster))));
  },
  *saveChecklist(planner, { values }) {
    const { design, plan } = yield* planner.plan(values, values.speed);
    const text = maintenanceChecklist(design.cluster, plan, describeWarnings(plan));
    return { kind: 'save', text, label: 'PowerShell', suffix: '-maintenance.ps1' };
  },
};
