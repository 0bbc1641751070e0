import type { StopAt } from '../protocol/sessions';
import { causesOf } from '../run/trace';
import type { StateValue, TraceEvent } from '../run/trace';
import { groupAt } from './at-hand';
import { countUpTo } from '../run/history';
import type { Recording } from './recording';

/** The debugger commands that move through a run. */
export type Movement = 'next' | 'stepIn' | 'stepOut' | 'stepBack' | 'continue' | 'reverseContinue';

export type Accept = (event: TraceEvent) => boolean;

const backwards: ReadonlySet<Movement> = new Set(['stepBack', 'reverseContinue']);

/** Checks whether a movement goes back in time. */
export function isBackwards(movement: Movement): boolean {
  return backwards.has(movement);
}

/** Accepts events that do not have the same initial cause as `event`. */
function outsideOf(events: readonly TraceEvent[], event: TraceEvent): Accept {
  const beginning = causesOf(events, event).at(-1);
  return (other) => causesOf(events, other).at(-1) !== beginning;
}

/** Returns the number of events before the first action. They describe the state at the start of the run. */
export function stepsBeforeActions(events: readonly TraceEvent[]): number {
  return Math.max(
    0,
    events.findIndex(({ kind }) => kind === 'action'),
  );
}

/**
 * Accepts all events except actions that were typed. Those have no line to show and change nothing by themselves; their
 * consequence is the next event.
 */
function isShown({ actionPlace }: Recording): Accept {
  return (event) => event.kind !== 'action' || actionPlace(event) !== undefined;
}

/** Accepts events that change a state, and actions of the scenario. */
function isChange({ actionPlace }: Recording): Accept {
  return (event) => event.changes.length > 0 || (event.kind === 'action' && actionPlace(event) !== undefined);
}

const granularities: Readonly<Record<StopAt, (recording: Recording) => Accept>> = {
  event: isChange,
  action: () => (event) => event.kind === 'action',
  group: () => (event) => event.kind === 'group',
  end: () => () => false,
};

/** In these states, a group is no longer moving or starting. */
const settled: ReadonlySet<StateValue> = new Set<StateValue>(['online', 'failed']);

/**
 * Returns the step at which the group of the current event is online or has failed; if that never happens, the step of
 * its last change. undefined if the event has no group, or the group does not change again.
 */
function settledStep({ design, history, run }: Recording, step: number): number | undefined {
  const event = run.events[step - 1];
  const group = event && groupAt(design.cluster, event.subject);
  if (!group) return undefined;
  const changes = history.changesOf(group, 'state');
  const later = changes.slice(countUpTo(changes, step));
  const rest = later.find((one) => settled.has(history.at(one).get('group', group.name, 'state')));
  return rest ?? later.at(-1);
}

function acceptsFor(recording: Recording, step: number, movement: Movement, stopAt: StopAt): Accept {
  const { events } = recording.run;
  const event = events[step - 1];
  switch (movement) {
    case 'stepIn':
      return isShown(recording);
    case 'stepOut': {
      const rest = settledStep(recording, step);
      if (rest !== undefined) return ({ id }) => id === rest;
      return event ? outsideOf(events, event) : granularities.action(recording);
    }
    case 'continue':
    case 'reverseContinue':
      return granularities.end(recording);
    case 'next':
    case 'stepBack':
      return granularities[stopAt](recording);
  }
}

/**
 * Returns the step to which a movement leads without breakpoints. If no event is accepted, that is the start or the end
 * of the run.
 */
export function targetOf(recording: Recording, from: number, movement: Movement, stopAt: StopAt): number {
  const { events } = recording.run;
  const accepts = acceptsFor(recording, from, movement, stopAt);
  const direction = isBackwards(movement) ? -1 : 1;
  const isFree = movement === 'continue' || movement === 'reverseContinue';
  for (let step = from + direction; !isFree && step > 0 && step <= events.length; step += direction) {
    const event = events[step - 1];
    if (event && accepts(event)) return step;
  }
  return direction > 0 ? events.length : 0;
}
