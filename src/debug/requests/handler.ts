/** The types that all handlers of debug requests share. */

import type { Player } from '../player';
import type { RequestFields, VariableHandles } from './convert';

/** The answer to a request. `then` runs after it was sent. */
export interface DebugAnswer {
  readonly body?: object;
  readonly then?: () => void;
}

/** Sends an answer. If the function throws, the error is sent. */
export type DebugReply = (answer: () => DebugAnswer) => void;

/** What the request handlers need. */
export interface RequestContext {
  readonly player: Player;
  /** References for the lists of variables at the current step. */
  readonly offered: VariableHandles;
  /** Stores the capabilities of the client from the `initialize` request. */
  readonly initialize: (fields: RequestFields) => void;
  readonly end: () => void;
}

/** Request handlers by command. Those in `deferred` can take longer and answer later. */
export interface Handlers {
  readonly atOnce?: Readonly<Record<string, (fields: RequestFields) => DebugAnswer>>;
  readonly deferred?: Readonly<Record<string, (fields: RequestFields, reply: DebugReply) => void>>;
}
