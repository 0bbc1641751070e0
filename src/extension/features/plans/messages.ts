import { isRecord, isTexts } from '../../../protocol/parse';
import type { FromPlanPage, PlanAction, PlanValues } from '../../../protocol/planning';

type NumberName = Exclude<keyof PlanValues, 'host' | 'order' | 'start'>;

/** GB; more than any server has. */
const mostMemory = 1_048_576;

const maxFailures = 4;

/** A week. */
const maxMinutes = 10_080;

/** Gbit/s. */
const maxSpeed = 1000;

const timeOfDay = /^\d\d:\d\d$/;

/** The values of a page that have the right type and are not absurd. */
export function parseValues(value: unknown): PlanValues {
  if (!isRecord(value)) return {};
  const numberIn = <N extends NumberName>(name: N, least: number, most: number): Partial<Record<N, number>> => {
    const one = value[name];
    return typeof one === 'number' && one >= least && one <= most ? ({ [name]: one } as Record<N, number>) : {};
  };
  const { host, order, start } = value;
  return {
    ...numberIn('vmMemory', 1 / 64, mostMemory),
    ...numberIn('failures', 0, maxFailures),
    ...numberIn('hostMemory', 1, mostMemory),
    ...numberIn('newMemory', 1, mostMemory),
    ...numberIn('updateMinutes', 1, maxMinutes),
    ...numberIn('speed', 1 / 1000, maxSpeed),
    ...(typeof host === 'string' && { host }),
    ...(isTexts(order) && { order }),
    ...(typeof start === 'string' && timeOfDay.test(start) && { start }),
  };
}

const actions: Readonly<Record<PlanAction, true>> = {
  addMachines: true,
  stepThroughMore: true,
  changeHost: true,
  stepThroughPlan: true,
  raisePriority: true,
  addScenario: true,
  saveChecklist: true,
};

function isAction(value: unknown): value is PlanAction {
  return typeof value === 'string' && Object.hasOwn(actions, value);
}

/** The message that a page sent; undefined for anything else. */
export function parseFromPlan(value: unknown): FromPlanPage | undefined {
  if (!isRecord(value)) return undefined;
  const { type, values, action, host } = value;
  if (type === 'ready' || type === 'stop' || type === 'again') return { type };
  if (type === 'change') return { type, values: parseValues(values) };
  if (type !== 'act' || !isAction(action)) return undefined;
  return { type, action, ...(typeof host === 'string' && { host }) };
}
