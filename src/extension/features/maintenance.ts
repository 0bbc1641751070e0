/** *Plan Maintenance*: drains and updates all nodes, one after the other. */
import type { MaintenanceValues } from '../../protocol/maintenance';
import { isStringList } from '../../protocol/parse';
import { numbersWithin, type PlanPageOptions } from '../shared/plan-page';

/** Updates of up to a week. */
const limits = { updateMinutes: [1, 10_080] } as const;

const timeOfDay = /^\d\d:\d\d$/;

/** The answer, buttons and values of the maintenance page. */
export const maintenancePlan: PlanPageOptions = {
  parts: ['maintenance'],
  actions: ['stepThroughPlan', 'raisePriority', 'addScenario', 'saveChecklist', 'setSpeed'],
  parseValues: (values): MaintenanceValues => {
    const { order, start, moveFirst } = values;
    return {
      ...numbersWithin(values, limits),
      ...(isStringList(order) && { order }),
      ...(moveFirst === true && { moveFirst }),
      ...(typeof start === 'string' && timeOfDay.test(start) && { start }),
    };
  },
};
