import type { Step } from '../../protocol/diagram';
import type { RunningSimulation } from './simulations';

/**
 * Returns the current step of a simulation, as shown by panels. `outdated`: the design has changed since the run
 * started.
 */
export function stepOf({ run, presentation }: RunningSimulation, outdated = false): Step {
  const { event, scenario, step, steps } = presentation;
  const [time_ms, text] = [event?.time_ms ?? 0, event?.text ?? 'Before the first event'];
  return { run, scenario, step, steps, time_ms, text, ...(outdated && { outdated }) };
}
