/** The services and parameter types that the handlers of the language features share. */

import type { CallHierarchyItem, ClientCapabilities, Connection } from 'vscode-languageserver';
import type { Position, Range } from '../../language/span';
import type { ServerOptions } from '../../protocol/server';
import type { ErrorBoundary } from '../errors';
import type { FailureHoversOf } from '../features/failure-hovers';
import type { Workspace } from '../workspace/workspace';
import type { ScenarioResultText } from './code-lens';
import type { NamedSubject } from './lookup';

export interface DocumentParams {
  readonly textDocument: { readonly uri: string };
}

export interface UriParams {
  readonly uri: string;
}

export interface PositionParams extends DocumentParams {
  readonly position: Position;
}

export interface RangeParams extends DocumentParams {
  readonly range: Range;
}

export interface CallHierarchyParams extends UriParams {
  readonly item: CallHierarchyItem;
}

/** The services for the registration functions of the language features. */
export interface FeatureServices {
  readonly connection: Connection;
  readonly workspace: Workspace;
  readonly boundary: ErrorBoundary<DocumentParams | UriParams>;
  /** Capabilities of the client. Available after initialization. */
  readonly client: () => ClientCapabilities;
  /** Which of our own methods and commands the client supports. */
  readonly options: () => ServerOptions;
  /** Returns the last result of a scenario as text. */
  readonly verdictOf: ScenarioResultText;
  /** Whether a simulation of the design that contains a file is running. */
  readonly isSimulated: (uri: string) => boolean;
  readonly failureHoversOf: FailureHoversOf;
}

/** Returns the current design of a file after all included files have been read. */
export type SubjectOf = (uri: string) => Promise<NamedSubject | undefined>;

/** Like `SubjectOf`, for every design that contains the file. */
export type SubjectsOf = (uri: string) => Promise<readonly NamedSubject[]>;
