/** Turns a saved trace into a run that can be shown with the current design. */

import type { Place } from '../../language/declaration';
import { parseAction } from '../../language/parser/parse';
import type { Cluster } from '../../model/cluster';
import { inputOfScenario, type RunInput, type TimedAction } from '../../run/input';
import { overlay, type ClusterState } from '../../run/state';
import type { Run } from '../../run/trace';
import type { SavedAction, SavedTrace } from './format';
import { savedFiles } from './write';

/** Checks whether the texts of the design differ from those of the trace. */
export function isStale({ design }: SavedTrace, cluster: Cluster): boolean {
  const files = savedFiles(cluster);
  return (
    design.files.length !== files.length || design.files.some(({ digest }, index) => digest !== files[index]?.digest)
  );
}

/**
 * Returns the state before the first event: values that the run changed, as they were before the first change; all others as in `start`, the
 * initial state of the current design.
 */
function initialOf({ events }: SavedTrace, start: ClusterState): ClusterState {
  const state = overlay(start);
  for (const { changes } of events.toReversed()) {
    for (const { subject, property, before } of changes.toReversed()) state.set(subject, property, before);
  }
  return state;
}

/** Returns the input of the scenario with the same name in the current design; undefined if there is none. */
function currentInput({ scenario, written }: SavedTrace, cluster: Cluster): RunInput | undefined {
  const present = written ? cluster.scenarios.get(scenario.toLowerCase()) : undefined;
  return present && inputOfScenario(present);
}

/** An action with its place in the current text, if it is still there. Actions that the language no longer has are left out. */
function actionOf({ time_ms, text, apart }: SavedAction, present: RunInput | undefined): TimedAction[] {
  const written = present?.actions.find((one) => one.time_ms === time_ms && one.text === text);
  const phrase = written?.phrase ?? parseAction(text).statement.action;
  return phrase ? [{ time_ms, phrase, text, place: written?.place, ...(apart && { apart }) }] : [];
}

/**
 * Returns a place for the verdict on an expectation that was removed from the design: its scenario, or else the
 * cluster.
 */
function fallbackPlace({ scenario }: SavedTrace, cluster: Cluster): Place | undefined {
  const found = cluster.scenarios.get(scenario.toLowerCase()) ?? cluster.settings;
  return found && { declaration: found.declaration, span: found.block.header };
}

/** Returns the run of a trace, to be shown with the current design. `start` is the state in which the current design begins. */
export function replayedRun(trace: SavedTrace, cluster: Cluster, start: ClusterState): Run {
  const present = currentInput(trace, cluster);
  const instead = fallbackPlace(trace, cluster);
  return {
    input: {
      scenario: trace.scenario,
      seed: trace.seed,
      actions: trace.actions.flatMap((action) => actionOf(action, present)),
      expectations: [],
      until_ms: trace.until_ms ?? undefined,
    },
    events: trace.events,
    initial: initialOf(trace, start),
    final: undefined,
    outages: trace.outages,
    verdicts: trace.expectations.flatMap((verdict) => {
      const place = present?.expectations.find(({ text }) => text === verdict.text)?.place ?? instead;
      return place ? [{ ...verdict, place }] : [];
    }),
    end_ms: trace.end_ms,
    waiting: trace.waiting,
    bounded: trace.bounded,
  };
}
