/** The data of a debug session: a finished run, the current step in it, and what the session needs from the server. */

import { blockHeaderOf, type Declaration, type Finding, type Place } from '../language/declaration';
import type { Document } from '../language/document';
import type { Range } from '../language/span';
import type { Cluster } from '../model/cluster';
import { followedEvent } from '../presentation/timeline/followed-event';
import { waitingTimeAfter } from '../presentation/timeline/phases';
import type { LaunchSettings } from '../protocol/simulation';
import type { RunPosition } from '../protocol/timeline';
import { historyOf, type History } from '../run/history';
import type { ClusterState } from '../run/state';
import { causesOf, type Run, type Subject, type TraceEvent } from '../run/trace';
import { declarationIndexOf, type DeclarationIndex } from './declarations';
import type { ObservedStep } from './expression/evaluate';

/** A run and the current position in it. Independent of the debug protocol. */
export interface Playback {
  readonly recording: Recording;
  readonly settings: LaunchSettings;
  /** The number of events that have happened, and the total number. */
  readonly step: number;
  readonly steps: number;
  /** The time that is shown: that of the current event, or a later one during a wait. */
  readonly time_ms: number;
  readonly isWaiting: boolean;
  readonly state: ClusterState;
  /** The current event; undefined before the first one. */
  readonly event: TraceEvent | undefined;
  /** The user has asked for this event, and not for a phase that stops at it. */
  readonly isAtEvent: boolean;
}

export type WantedPosition = RunPosition & Partial<Pick<Playback, 'isAtEvent'>>;

/** Returns the playback at a step. Steps beyond the ends of the run are limited to them. */
export function playbackAt(recording: Recording, settings: LaunchSettings, wanted: WantedPosition): Playback {
  const { events } = recording.run;
  const step = Math.min(Math.max(0, Math.trunc(wanted.step)), events.length);
  const event = events[step - 1];
  const waiting_ms = wanted.isWaiting ? waitingTimeAfter(recording.design.cluster, recording.run, step) : undefined;
  return {
    recording,
    settings,
    step,
    steps: events.length,
    time_ms: waiting_ms ?? event?.time_ms ?? 0,
    isWaiting: waiting_ms !== undefined,
    state: recording.observe(step).state,
    event,
    isAtEvent: wanted.isAtEvent === true,
  };
}

/** Returns an event, its cause, the cause of that cause, and so on. `selected` is the id of an element. */
export function callStackOf(playback: Playback, selected: string | undefined): readonly TraceEvent[] {
  const { recording, settings, step, isAtEvent, event } = playback;
  const { design, run } = recording;
  const isByPhase = settings.stopAt === 'phase' && !isAtEvent;
  const top = isByPhase ? (followedEvent(design.cluster, run, step, selected) ?? event) : event;
  return top ? causesOf(run.events, top) : [];
}

/** A finished run with its indexes. It never changes. */
export interface Recording {
  readonly design: SimulatedDesign;
  readonly run: Run;
  readonly declarations: DeclarationIndex;
  readonly history: History;
  /** Returns the place of an action in the scenario; undefined for an action that was typed. */
  readonly actionPlace: (event: TraceEvent) => Place | undefined;
  /**
   * Returns the declaration of an event's subject, or the line of an action. Without an event, returns the line of the
   * first action.
   */
  readonly locate: (event: TraceEvent | undefined) => SourceLocation | undefined;
  /** Returns the data that expressions can access after `step` events. */
  observe(step: number, subject?: Subject): ObservedStep;
}

/** Creates the indexes of a run. Takes time proportional to the number of events. */
export function recordingOf(design: SimulatedDesign, run: Run): Recording {
  const declarations = declarationIndexOf(design.cluster);
  const history = historyOf(run);
  const places = actionPlaces(run);
  const placeOf = (event: TraceEvent | undefined): Place | undefined => {
    if (!event) return run.input.actions[0]?.place;
    const written = places.get(event);
    if (written) return written;
    const found = declarations.find(event.subject);
    return found && blockHeaderOf(found);
  };
  let last = { step: 0, state: history.at(0) };
  return {
    design,
    run,
    declarations,
    history,
    actionPlace: (event) => places.get(event),
    locate: (event) => {
      const place = placeOf(event);
      return place && design.locate(place);
    },
    observe: (step, subject) => {
      // Reuse the state object of a step, because computed values are cached by it.
      if (last.step !== step) last = { step, state: history.at(step) };
      const time_ms = run.events[step - 1]?.time_ms ?? 0;
      return { cluster: design.cluster, declarations, state: last.state, time_ms, subject };
    },
  };
}

/** A file and a range in it. */
export interface SourceLocation {
  readonly uri: string;
  readonly range: Range;
}

/** A design as it was when the run started. */
export interface SimulatedDesign {
  readonly uri: string;
  /** Version of its document. */
  readonly version: number;
  readonly cluster: Cluster;
  /** The design as it is written, if `cluster` has the values that a saved run has kept instead. */
  readonly written?: SimulatedDesign | undefined;
  /** Its files and findings. Needed to simulate suggested changes. */
  readonly documents: readonly Document[];
  readonly findings: readonly Finding[];
  /** Messages about errors that prevent a simulation. */
  readonly blockingErrors: readonly string[];
  /** Returns messages about the errors that prevent a run of one scenario. */
  scenarioErrors(name: string): readonly string[];
  /** Returns the current position of a place; undefined if it was edited since the run started. */
  locate(place: Place): SourceLocation | undefined;
  /**
   * Returns the declaration at the end of a line, and the offset in it. `source` is a URI or a path; lines count from
   * 0.
   */
  declarationAt(
    source: string,
    line: number,
  ): { readonly declaration: Declaration; readonly offset: number } | undefined;
}

/** The step at which a session has stopped, with everything needed to display it. */
export interface PausedStep {
  readonly design: SimulatedDesign;
  readonly run: Run;
  /** The state changes of the run by step. */
  readonly history: History;
  readonly scenario: string;
  /** The number of events that have happened, and the total number. */
  readonly step: number;
  readonly steps: number;
  /** The time that is shown: that of the current event, or a later one during a wait. */
  readonly time_ms: number;
  readonly isWaiting: boolean;
  /** The current event; undefined before the first one. */
  readonly event: TraceEvent | undefined;
  readonly state: ClusterState;
  /** Returns the declaration of an event's subject, or the line of an action. */
  locate(event: TraceEvent): SourceLocation | undefined;
}

/** What a session needs from its environment. */
export interface SessionHost {
  /** Returns the current version of the design at a URI or path; undefined if it is not open. */
  open(program: string): SimulatedDesign | undefined;
  /** Makes this session the branch of another, and returns its run and position; undefined if there is no such session. */
  branchFrom(session: string): Playback | undefined;
  /** Returns the run of a saved trace, and the design to show it with; undefined if the trace was not opened. */
  savedRun?(trace: string, design: SimulatedDesign): Pick<Recording, 'design' | 'run'> | undefined;
  /** Runs a function later, after other pending requests. */
  defer(work: () => void): void;
  /** Called when the session has moved to another step, or has ended (undefined). */
  present(presentation: PausedStep | undefined): void;
  /** Reports an internal error. */
  report(what: string, error: unknown): void;
}

/** Returns the place of each action in the scenario, by its event. Actions that were typed have no place. */
export function actionPlaces({ events }: Run): ReadonlyMap<TraceEvent, Place> {
  const places = new Map<TraceEvent, Place>();
  for (const event of events) if (event.action?.place) places.set(event, event.action.place);
  return places;
}
