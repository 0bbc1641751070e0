/** Messages between the main thread of the command and its worker thread. */

import type { Call, CommandOutput } from './call';
import type { Folder } from './io/folders';
import type { Display } from './terminal/display';

/** The message to the worker thread. It answers with a `CommandOutput`. */
export interface CommandWork {
  readonly call: Call;
  /** Standard input, if the call reads it. */
  readonly stdin: Uint8Array;
  /** By default, all output goes to pipes. */
  readonly display?: Display;
  /** If set, only the designs in these folders are read. */
  readonly folders?: readonly Folder[];
}

export function isWork(value: unknown): value is CommandWork {
  return typeof value === 'object' && value !== null && 'call' in value && 'stdin' in value;
}

export function isOutcome(value: unknown): value is CommandOutput {
  return typeof value === 'object' && value !== null && 'status' in value && 'stdout' in value && 'stderr' in value;
}

/** A progress message of the worker thread. */
export interface WorkerMessage {
  readonly progress: string;
}

export function isReport(value: unknown): value is WorkerMessage {
  return typeof value === 'object' && value !== null && 'progress' in value && typeof value.progress === 'string';
}
