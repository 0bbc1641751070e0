/**
 * Requests for simulations: the faults and moves to choose from, debug sessions, states in the editor, and saved
 * traces.
 */

import { NotificationType, RequestType } from 'vscode-jsonrpc';
import type { Step } from './diagram';

/** Asks for the possible faults, the most likely first, as actions of the design language. */
interface FaultsParams {
  readonly uri: string;
  /**
   * Id of a simulation in which the action happens. For elements that have failed at its current step, repairs are
   * offered.
   */
  readonly session?: string;
  /** Name of a group. The elements that it depends on come first. */
  readonly group?: string;
}

/** What *If it fails* says about a failure. */
export interface ChoiceOutcome {
  readonly text: string;
  readonly mark: 'green' | 'amber' | 'red' | 'none';
  /** 0 for the gravest failure of the design. */
  readonly rank: number;
}

export interface FaultChoice {
  /** For example `fail node HostA`. */
  readonly action: string;
  readonly label: string;
  readonly description: string;
  /** Whether the requested group depends on this element. */
  readonly near?: true;
  /** Only at the start of a run, and only if the single faults have been simulated already. */
  readonly outcome?: ChoiceOutcome;
  readonly group:
    | 'node'
    | 'witness'
    | 'disk'
    | 'storage'
    | 'network'
    | 'switch'
    | 'adapter'
    | 'server'
    | 'administrator'
    | 'domain'
    | 'partition'
    | 'virtual_machine'
    | 'maintenance'
    | 'nlb_host'
    | 'move'
    | 'resource'
    | 'scenario';
}
type FaultsResult = readonly FaultChoice[];

/** The groups of a design and their owners; during a simulation, at the current step. */
export interface MovesParams {
  readonly uri: string;
}
export interface MovableGroup {
  readonly group: string;
  /** The name as written in the design language, with quotes if necessary. */
  readonly written: string;
  /** null if no node owns it. */
  readonly owner: string | null;
}
export type MovesResult = readonly MovableGroup[];

/** The nodes to which a group can move, possible owners first. */
export interface MoveTargetsParams extends MovesParams {
  readonly group: string;
}
export interface MoveTarget {
  readonly node: string;
  /** The name as written in the design language, with quotes if necessary. */
  readonly written: string;
  /** State of the node. */
  readonly state: string;
  /** Whether the node is a possible owner of the group. */
  readonly possible: boolean;
}
export type MoveTargetsResult = readonly MoveTarget[];

/** Thread id for requests of the Debug Adapter Protocol. A simulation has only one thread. */
export const clusterThread = 1;

/** Custom event of a session: its design has changed since the run started. The body contains the `uri`. */
export const textChangedEvent = 'hacluster/textChanged';

/** Custom event of a session: the user has added, changed or removed an action. The body is a `LaunchActions`. */
export const actionsChangedEvent = 'hacluster/actionsChanged';

/** The reason of the stop that follows the custom requests `changeAction` and `repeat`. */
export const changedRunStop = 'changed run';

/**
 * Answer to the custom request `why`. Its arguments are { subject } or { source, line } with the line from 0; without
 * arguments, the current event is explained.
 */
export interface WhyAnswer {
  /** The complete answer in Markdown. */
  readonly text: string;
  /** Id of the explained event; null if there was no event yet. */
  readonly event: number | null;
  /** The event, its cause, the cause of that, and so on. */
  readonly chain: readonly { readonly id: number; readonly when: string; readonly text: string }[];
  /** The last placement decision in the chain; null if there is none. */
  readonly decision: string | null;
  readonly candidates: readonly { readonly node: string; readonly chosen: boolean; readonly words: string }[];
}

/** Where a step stops: at the next phase, event, action or change of a group, or at the end of the run. */
export const stopGranularities = ['phase', 'event', 'action', 'group', 'end'] as const;
export type StopAt = (typeof stopGranularities)[number];

/**
 * Attributes of a launch configuration (`contributes.debuggers` in package.json). Either `scenario` or `faults` must be
 * set.
 */
export interface LaunchSettings {
  /** URI or path of the design. */
  readonly program: string;
  readonly scenario: string | undefined;
  /** Actions without `at`, for example `0s fail node HostA`. */
  readonly faults: readonly string[];
  /** Actions that were added to the scenario or the faults. Each follows everything else at its time. */
  readonly injected: readonly string[];
  /** Simulated time at which the run ends, for example `2h`. undefined: when nothing more will happen. */
  readonly until: string | undefined;
  readonly stopAt: StopAt;
  readonly stopOnEntry: boolean;
  /** Number of events after which the session first pauses; undefined: see `stopOnEntry`. */
  readonly startAt: number | undefined;
  /** Id of the session that this one branches from. It starts with the same design, actions and injected faults. */
  readonly branchOf: string | undefined;
  /** URI of a saved trace that is shown instead of a new run. It must be open already. */
  readonly trace?: string | undefined;
  /** Run without pausing. VS Code sets this for "Run Without Debugging". */
  readonly noDebug: boolean;
}

/** The attributes of a launch configuration that say what happens in a run. */
export type LaunchActions = Pick<LaunchSettings, 'scenario' | 'faults' | 'injected' | 'until'>;

/** Returns those of the `others` that belong to the same design as `uri`. */
interface SameDesignParams {
  readonly uri: string;
  readonly others: readonly string[];
}
type SameDesignResult = readonly string[];

/** `hacluster/debug/message` (both directions): a message of the Debug Adapter Protocol for one session. */
export interface DebugMessageParams {
  readonly session: string;
  readonly message: unknown;
}

/** The extension has closed the session. */
export interface DebugEndParams {
  readonly session: string;
}

/** `hacluster/moment` (server to extension): a simulation has moved to another step, or has ended (null). */
export interface StepParams {
  readonly uri: string;
  readonly session: string;
  readonly currentStep: Step | null;
}

/**
 * The states of the elements declared in these lines, at the current step of a simulation.
 * Lines count from 0.
 */
export interface LineStatesParams {
  readonly uri: string;
  readonly ranges: readonly { readonly start: number; readonly end: number }[];
}

/** Determines the color of a state. The text always contains the same information. */
export type StateTone = 'well' | 'changing' | 'out';

/** The state of the element whose declaration begins in this line. */
export interface LineState {
  readonly line: number;
  /** For example `online on HostB`. */
  readonly text: string;
  readonly tone: StateTone;
  /** Whether the current event has changed it. */
  readonly changed: boolean;
  /** The last event that changed the state, its cause, and so on, each with its time. Empty if nothing changed it. */
  readonly because: readonly string[];
}

/** null: no simulation of the design is running, or the file is not open. */
export type LineStatesResult = readonly LineState[] | null;

/**
 * The simulation of a design that was moved last, as the text of a `.hatrace` file. null: no
 * simulation is running.
 */
export interface SaveTraceParams {
  readonly uri: string;
  /** Name and version of this program. */
  readonly madeBy: string;
}
export type SaveTraceResult = {
  readonly text: string;
  /** The name of the scenario and of injected actions, or all actions if there is no scenario. */
  readonly name: string;
} | null;

/** Reads a saved trace. Afterwards, a debug session can use it as `trace`. */
export interface OpenTraceParams {
  readonly uri: string;
  /** URI of the design, if known. Otherwise the server searches for it. */
  readonly program?: string;
}

/** A valid trace. */
export interface OpenedTrace {
  readonly kind: 'trace';
  readonly cluster: string;
  /** File name of its design. */
  readonly file: string;
  /** URI of the design; null: not found. */
  readonly program: string | null;
  /** Whether the design has changed since the trace was saved; false if the design is not open. */
  readonly stale: boolean;
  readonly madeBy: string;
  readonly scenario: string;
  /** Whether the design contains the scenario. */
  readonly written: boolean;
  /** The actions, as in a launch configuration. */
  readonly faults: readonly string[];
  readonly injected: readonly string[];
  /** End of the run, as in a launch configuration; null: when nothing more happens. */
  readonly until: string | null;
  readonly events: number;
  readonly expectations: { readonly passed: number; readonly all: number };
}

/** Explains why a file is not a valid trace. `at` is null if the position is unknown. */
export interface DamagedTrace {
  readonly kind: 'damaged';
  readonly message: string;
  readonly at: { readonly line: number; readonly character: number } | null;
}

export type OpenTraceResult = OpenedTrace | DamagedTrace;

/** Lists the actions that can start or continue a simulation. */
export const faultsRequest = new RequestType<FaultsParams, FaultsResult, void>('hacluster/faults');

/** Carries a message of the Debug Adapter Protocol, in either direction. */
export const debugMessageNotification = new NotificationType<DebugMessageParams>('hacluster/debug/message');

/** Notifies the server that a debug session has ended. */
export const debugEndNotification = new NotificationType<DebugEndParams>('hacluster/debug/end');

/** Checks which files belong to the same design. */
export const sameDesignRequest = new RequestType<SameDesignParams, SameDesignResult, void>('hacluster/sameDesign');

/** Lists the groups that can be moved. */
export const movesRequest = new RequestType<MovesParams, MovesResult, void>('hacluster/moves');

/** Lists the nodes to which a group can be moved. */
export const moveTargetsRequest = new RequestType<MoveTargetsParams, MoveTargetsResult, void>('hacluster/moveTargets');

/** Notifies the extension of the step at which a session is paused. */
export const stepNotification = new NotificationType<StepParams>('hacluster/moment');

/** Returns the states to show at the ends of lines. */
export const lineStatesRequest = new RequestType<LineStatesParams, LineStatesResult, void>('hacluster/lineStates');

/** Returns the text of a saved simulation. */
export const saveTraceRequest = new RequestType<SaveTraceParams, SaveTraceResult, void>('hacluster/saveTrace');

/** Reads a saved simulation. */
export const openTraceRequest = new RequestType<OpenTraceParams, OpenTraceResult, void>('hacluster/openTrace');
