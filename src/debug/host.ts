import type { Declaration } from '../language/declaration';
import type { Document } from '../language/document';
import type { Finding, Place } from '../language/finding';
import type { Range } from '../language/span';
import type { Cluster } from '../model/cluster';
import type { ClusterState } from '../run/state';
import type { TraceEvent, Run } from '../run/trace';
import type { History } from '../run/history';
import type { Playback } from './playback';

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
  /** Its files and findings. Needed to simulate suggested changes. */
  readonly documents: readonly Document[];
  readonly findings: readonly Finding[];
  /** Messages about errors that prevent a simulation. */
  readonly unclear: readonly string[];
  /** Returns the current position of a place; undefined if it was edited since the run started. */
  locate(place: Place): SourceLocation | undefined;
  /**
   * Returns the declaration at the end of a line, and the offset in it. `source` is a URI or a path; lines count from
   * 0.
   */
  spotAt(source: string, line: number): { readonly declaration: Declaration; readonly offset: number } | undefined;
}

/** The step at which a session has stopped, with everything needed to display it. */
export interface Presentation {
  readonly design: SimulatedDesign;
  readonly run: Run;
  /** The state changes of the run by step. */
  readonly history: History;
  readonly scenario: string;
  /** The number of events that have happened, and the total number. */
  readonly step: number;
  readonly steps: number;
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
  /** Returns the run and position of another session; undefined if there is no such session. */
  playbackOf(session: string): Playback | undefined;
  /** Returns the run of a saved trace, to be shown with a design; undefined if the trace was not opened. */
  savedRun?(trace: string, design: SimulatedDesign): Run | undefined;
  /** Runs a function later, after other pending requests. */
  soon(work: () => void): void;
  /** Called when the session has moved to another step, or has ended (undefined). */
  present(presentation: Presentation | undefined): void;
  /** Reports an internal error. */
  report(what: string, error: unknown): void;
}
