import { formatDuration } from '../model/duration';
import type { Wanted } from './breakpoints/bound';
import type { Hit } from './breakpoints/breakpoints';
import type { StopInfo } from './events';
import type { Playback } from './playback';

const names: Readonly<Record<Wanted['kind'], readonly [reason: StopInfo['reason'], description: string]>> = {
  line: ['breakpoint', 'Paused on breakpoint'],
  function: ['function breakpoint', 'Paused on function breakpoint'],
  data: ['data breakpoint', 'Paused on a changed value'],
  filter: ['exception', 'Paused'],
};

function atEnd({ step, steps, recording }: Playback): string | undefined {
  const { input, end_ms } = recording.run;
  if (step < steps) return undefined;
  return input.until_ms === undefined ? 'End of the run' : `Paused at the end of the run, ${formatDuration(end_ms)}`;
}

/** Describes why a session has stopped: at a breakpoint, at the end of the run, or after a step. */
export function stopInfoAt(playback: Playback, hit: Hit | undefined): StopInfo {
  const { event, step } = playback;
  const first = hit?.bounds[0];
  const text = event?.text;
  if (hit && first) {
    const [reason, description] = names[first.kind];
    const breakpoints = hit.bounds.map(({ id }) => id);
    return { reason, description, text: first.describe(step) ?? text, breakpoints };
  }
  if (step === 0) return { reason: 'entry', description: 'Before the first event', text, breakpoints: [] };
  return { reason: 'step', description: atEnd(playback) ?? 'Paused', text, breakpoints: [] };
}
