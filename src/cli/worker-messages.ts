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

/** What the worker thread sends before its outcome: its progress, or text for standard output. */
export interface WorkerMessage {
  readonly kind: 'progress' | 'output';
  readonly text: string;
}

export function isWorkerMessage(value: unknown): value is WorkerMessage {
  return typeof value === 'object' && value !== null && 'kind' in value && 'text' in value;
}
