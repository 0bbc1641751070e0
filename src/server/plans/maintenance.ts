/** Runs the plan behind the page *Plan Maintenance*. */
import { planMaintenance, type Maintenance } from '../../analysis/maintenance/plan';
import type { Progress } from '../../analysis/progress';
import { setAttribute } from '../../checks/edits/text';
import { edited } from '../../checks/fix';
import { writeSpeed } from '../../language/schema/units';
import { readDesign, type Design } from '../../model/design';
import { maintenanceView } from '../../presentation/maintenance/plan';
import { megabitsPerGigabit } from '../../presentation/maintenance/sentences';
import type { MaintenanceView, PlanValues } from '../../protocol/plans';
import { createCache } from './cache';

/** What applies as long as the user has chosen nothing else. */
const defaults = { updateMinutes: 20, start: '22:00' } as const;

/** A plan, and the design that it was made for: with the chosen speed of live migrations. */
export interface PlannedDesign {
  readonly design: Design;
  readonly plan: Maintenance;
}

function withSpeed(design: Design, speed: number | undefined): Design {
  if (speed === undefined) return design;
  const value = writeSpeed(speed * megabitsPerGigabit);
  const edits = design.cluster.networks.all.map((network) => setAttribute(network, 'speed', value));
  return readDesign(design.documents.map((document) => edited(document, edits)));
}

function* planFor(
  design: Design,
  order: PlanValues['order'],
  minutes: number,
): Generator<Progress, PlannedDesign, undefined> {
  return { design, plan: yield* planMaintenance(design.cluster, { order, update_ms: minutes * 60_000 }) };
}

/** The plans for one version of a design. Each is made once for the same values. */
export class MaintenancePlanner {
  readonly #plans = createCache<PlannedDesign>();

  constructor(readonly design: Design) {}

  /** `speed` in Gbit/s; undefined: as in the design. */
  plan(
    { order, updateMinutes = defaults.updateMinutes }: PlanValues,
    speed: number | undefined,
  ): Generator<Progress, PlannedDesign, undefined> {
    return this.#plans([order, updateMinutes, speed], () =>
      planFor(withSpeed(this.design, speed), order, updateMinutes),
    );
  }

  *view(values: PlanValues): Generator<Progress, MaintenanceView, undefined> {
    const { start = defaults.start, updateMinutes = defaults.updateMinutes } = values;
    const { design, plan } = yield* this.plan(values, values.speed);
    return maintenanceView(design.cluster, plan, start, updateMinutes);
  }
}
