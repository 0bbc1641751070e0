/** Finds the step to which each button of the debugger and of the panel leads. */

import type { Cluster } from '../model/cluster';
import { findGroup } from '../model/guest-clusters';
import { layerStop } from '../presentation/timeline/layers';
import { phaseStop } from '../presentation/timeline/phases';
import type { StopAt } from '../protocol/simulation';
import type { RunPosition } from '../protocol/timeline';
import { countUpTo } from '../run/history';
import { originOf, type StateValue, type Subject, type TraceEvent } from '../run/trace';
import type { Recording } from './playback';

/** The requests that move through a run: those of the debugger, and the panel's Next and Back. */
export const movements = [
  'next',
  'stepIn',
  'stepOut',
  'stepBack',
  'continue',
  'reverseContinue',
  'nextPhase',
  'previousPhase',
  'nextLayer',
  'previousLayer',
] as const;
export type Movement = (typeof movements)[number];

export type Accept = (event: TraceEvent) => boolean;

const backwards: ReadonlySet<Movement> = new Set(['stepBack', 'reverseContinue', 'previousPhase', 'previousLayer']);

/** Checks whether a movement goes back in time. */
export function isBackwards(movement: Movement): boolean {
  return backwards.has(movement);
}

/** Accepts events that do not have the same initial cause as `event`. */
function outsideOf(events: readonly TraceEvent[], event: TraceEvent): Accept {
  const beginning = originOf(events, event);
  return (other) => originOf(events, other) !== beginning;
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

const granularities: Readonly<Record<Exclude<StopAt, 'phase'>, (recording: Recording) => Accept>> = {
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

/** Returns the step of the nearest accepted event; the start or the end of the run if there is none. */
function nearest({ run: { events } }: Recording, from: number, direction: 1 | -1, accepts: Accept): number {
  for (let step = from + direction; step > 0 && step <= events.length; step += direction) {
    const event = events[step - 1];
    if (event && accepts(event)) return step;
  }
  return direction > 0 ? events.length : 0;
}

/** Returns the position to which a movement leads without breakpoints. */
export function stepTarget(
  recording: Recording,
  position: RunPosition,
  movement: Movement,
  stopAt: StopAt,
): RunPosition {
  const from = position.step;
  const { run } = recording;
  const direction = isBackwards(movement) ? -1 : 1;
  switch (movement) {
    case 'stepIn':
      return { step: nearest(recording, from, direction, isShown(recording)) };
    case 'stepOut': {
      const event = run.events[from - 1];
      const accepts = event ? outsideOf(run.events, event) : granularities.action(recording);
      return { step: settledStep(recording, from) ?? nearest(recording, from, direction, accepts) };
    }
    case 'continue':
      return { step: run.events.length };
    case 'reverseContinue':
      return { step: 0 };
    case 'nextPhase':
    case 'previousPhase':
      return phaseStop(recording.design.cluster, run, position, direction);
    case 'nextLayer':
    case 'previousLayer':
      return layerStop(recording.design.cluster, run, position, direction);
    case 'next':
    case 'stepBack':
      if (stopAt === 'phase') return phaseStop(recording.design.cluster, run, position, direction);
      return { step: nearest(recording, from, direction, granularities[stopAt](recording)) };
  }
}

/**
 * Returns the group that contains a resource, virtual machine, disk or workload. For a group, returns the group itself.
 */
export function groupAt(cluster: Cluster, { kind, name }: Subject): Subject | undefined {
  const key = name.toLowerCase();
  const groupKey = (): string | undefined => {
    switch (kind) {
      case 'group':
        return key;
      case 'resource':
      case 'virtual_machine':
        return cluster.resources.get(key)?.group;
      case 'disk':
        return cluster.diskResources.get(key)?.group;
      case 'workload':
        return cluster.virtualMachines.get(cluster.workloads.get(key)?.machine)?.group;
      default:
        return undefined;
    }
  };
  const group = findGroup(cluster, groupKey());
  return group && { kind: 'group', name: group.name };
}
