import type { Player } from '../player';
import type { RequestFields, Offered } from './convert';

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
  readonly offered: Offered;
  /** Stores the capabilities of the client from the `initialize` request. */
  readonly initialize: (fields: RequestFields) => void;
  readonly end: () => void;
}

/** Request handlers by command. Those in `inTime` can take longer and answer later. */
export interface Handlers {
  readonly atOnce?: Readonly<Record<string, (fields: RequestFields) => DebugAnswer>>;
  readonly inTime?: Readonly<Record<string, (fields: RequestFields, reply: DebugReply) => void>>;
}
