import type { Step } from './diagram';

/** Debug sessions of simulations: launch settings, custom requests and notifications. */

/** Thread id for requests of the Debug Adapter Protocol. A simulation has only one thread. */
export const clusterThread = 1;

/** Custom event of a session: its design has changed since the run started. The body contains the `uri`. */
export const textChangedEvent = 'hacluster/textChanged';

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

/** `hacluster/sameDesign`: returns those of the `others` that belong to the same design as `uri`. */
export interface SameDesignParams {
  readonly uri: string;
  readonly others: readonly string[];
}
export type SameDesignResult = readonly string[];

/** `hacluster/debug/message` (both directions): a message of the Debug Adapter Protocol for one session. */
export interface DebugMessageParams {
  readonly session: string;
  readonly message: unknown;
}

/** `hacluster/debug/end`: the extension has closed the session. */
export interface DebugEndParams {
  readonly session: string;
}

/** `hacluster/moment` (server to extension): a simulation has moved to another step, or has ended (null). */
export interface StepParams {
  readonly uri: string;
  readonly session: string;
  readonly moment: Step | null;
}
