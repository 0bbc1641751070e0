/** What a saved picture says about the run that it shows. */

import { formatDuration } from '../../diagram/labels';
import type { RunCaption } from '../../diagram/image';
import type { Cluster } from '../../model/cluster';
import type { Step } from '../../protocol/diagram';
import { eventOf, type Run } from '../../run/trace';
import { describePhases, describeRun } from './story';

type Moment = Pick<Step, 'step' | 'time_ms'> & { readonly isWaiting?: boolean | undefined };

/** Describes a moment of a run, by default its end, with the headline of its phase or, within a phase, its event. */
export function runCaption(cluster: Cluster, run: Run, at?: Moment): RunCaption {
  const steps = run.events.length;
  const step = at?.step ?? steps;
  const event = eventOf(run.events, step);
  const time = formatDuration(at?.time_ms ?? event?.time_ms ?? 0);
  const phase = describePhases(cluster, run).find(({ last }) => step + (at?.isWaiting === true ? 1 : 0) <= last);
  const position = step === steps ? `at its end, after ${time}` : `at ${time}, event ${step} of ${steps}`;
  return {
    moment: `Simulation “${describeRun(cluster, run)}” ${position}`,
    sentence: phase?.stop === step ? `${phase.headline}. ${phase.sentence}`.trim() : (event?.text ?? ''),
  };
}
