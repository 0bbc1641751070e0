/** *Plan Capacity*: which nodes and storage are needed, and how many more virtual machines fit. */
import type { CapacityValues } from '../../protocol/capacity';
import { numbersWithin, type PlanPageOptions } from '../shared/plan-page';

/** GB; more than any server has. */
const maxMemory = 1_048_576;

const limits = {
  vmMemory: [1 / 64, maxMemory],
  failures: [0, 4],
  hostMemory: [1, maxMemory],
  newMemory: [1, maxMemory],
  newProcessors: [0, 2048],
  growth: [0, 1000],
} as const;

/** The answers, buttons and values of the capacity page. */
export const capacityPlan: PlanPageOptions = {
  parts: ['hosts', 'more', 'replaced'],
  actions: ['addMachines', 'stepThroughMore', 'changeHost'],
  parseValues: (values): CapacityValues => {
    const { host } = values;
    return { ...numbersWithin(values, limits), ...(typeof host === 'string' && { host }) };
  },
};
