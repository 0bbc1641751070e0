/** Requests for scenarios as tests: their list and their results. Ranges count from 0. */

import { NotificationType, RequestType } from 'vscode-jsonrpc';
import type { WireRange } from './files';

/** An expectation as written, without the keyword `expect`. */
export interface ListedExpectation {
  readonly text: string;
  readonly range: WireRange;
}

/** A scenario in a file. */
export interface ListedScenario {
  readonly name: string;
  readonly range: WireRange;
  /** Kinds of its actions without duplicates, for example `fail node`. */
  readonly tags: readonly string[];
  readonly expectations: readonly ListedExpectation[];
}

/** A file with its scenarios, in file order. */
export interface ListedFile {
  readonly uri: string;
  readonly scenarios: readonly ListedScenario[];
}

/**
 * Returns the scenarios of these files, or of all files in the workspace if `uris` is undefined.
 * Unsaved changes are included.
 */
interface ScenariosParams {
  readonly uris?: readonly string[];
}
export type ScenariosResult = readonly ListedFile[];

/**
 * `hacluster/scenariosChanged` (server to extension): the scenarios of these files or their results may have changed.
 */
interface ScenariosChangedParams {
  readonly uris: readonly string[];
}

/** Runs a scenario of an open file. The request can be canceled. */
interface RunScenarioParams {
  readonly uri: string;
  readonly name: string;
  /** Also return which declarations the scenario exercises. */
  readonly coverage?: true;
}

/** An event that led to a result, and the declaration of its subject, or null if it has none. */
export interface VerdictCause {
  readonly text: string;
  readonly time_ms: number;
  readonly uri: string | null;
  readonly range: WireRange | null;
}

/** An expectation and its result. */
export interface ScenarioVerdict extends ListedExpectation {
  readonly uri: string;
  readonly passed: boolean;
  readonly detail: string;
  /** If the expectation failed: the last event about its subject, the cause of that event, and so on. */
  readonly causes: readonly VerdictCause[];
}

/** The result of a scenario. */
export interface TestedScenario {
  readonly kind: 'judged';
  readonly passed: boolean;
  /** Simulated time, ms. */
  readonly duration_ms: number;
  /** The same as text, for example `4 min 30 s`. */
  readonly simulated: string;
  /** The result of its run, which can be red although the scenario has passed. */
  readonly mark: 'green' | 'amber' | 'red' | 'none';
  readonly headline: string;
  /** Set if it passed, but the design does not say what one of its failures does: what to add. */
  readonly notTested?: string;
  /** Its open questions. `text` also says why each matters, and what to write. */
  readonly questions: readonly { readonly question: string; readonly text: string }[];
  readonly expectations: readonly ScenarioVerdict[];
  /** Indexes in the answer to `hacluster/declared`; empty if `coverage` was not requested. */
  readonly exercised: readonly number[];
}

/** Explains why a scenario could not be run. */
export interface ScenarioRefusal {
  readonly kind: 'refused';
  readonly message: string;
  readonly uri: string;
  readonly range: WireRange | null;
}

export type RunScenarioResult =
  /** `design` is a number that is unique for each version of each design. */
  | (TestedScenario & { readonly design: number })
  | ScenarioRefusal
  | { readonly kind: 'cancelled' }
  /** The file is not open, or does not contain the scenario. */
  | { readonly kind: 'unknown' };

/** The declarations of a design that a run can exercise. */
interface DeclaredParams {
  readonly uri: string;
}
export interface DeclaredElementName {
  /** For example `group VM2`. */
  readonly name: string;
  readonly uri: string;
  readonly range: WireRange;
}
/** null: the file is not open. */
type DeclaredResult = { readonly design: number; readonly elements: readonly DeclaredElementName[] } | null;

/** Lists the scenarios of designs. */
export const scenariosRequest = new RequestType<ScenariosParams, ScenariosResult, void>('hacluster/scenarios');

/** Notifies the extension in which files the scenarios have changed. */
export const scenariosChangedNotification = new NotificationType<ScenariosChangedParams>('hacluster/scenariosChanged');

/** Runs a scenario as a test. */
export const runScenarioRequest = new RequestType<RunScenarioParams, RunScenarioResult, void>('hacluster/runScenario');

/** Lists the elements of a design, for test coverage. */
export const declaredRequest = new RequestType<DeclaredParams, DeclaredResult, void>('hacluster/declared');
