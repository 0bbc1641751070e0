/** *Plan Capacity*: how many more virtual machines fit, and which nodes they need. */
import type { CapacityValues } from '../../protocol/capacity';
import { numbersWithin, type PlanPageOptions } from '../shared/plan-page';

/** GB; more than any server has. */
const maxMemory = 1_048_576;

const limits = {
  vmMemory: [1 / 64, maxMemory],
  failures: [0, 4],
  hostMemory: [1, maxMemory],
  newMemory: [1, maxMemory],
} as const;

/** The answers, buttons and values of the capacity page. */
export const capacityPlan: PlanPageOptions = {
  parts: ['more', 'hosts', 'replaced'],
  actions: ['addMachines', 'stepThroughMore', 'changeHost'],
  parseValues: (values): CapacityValues => {
    const { host } = values;
    return { ...numbersWithin(values, limits), ...(typeof host === 'string' && { host }) };
  },
};
