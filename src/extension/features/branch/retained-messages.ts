/** Keeps the last messages to a page, to send them again after it has reloaded. */

import type { ToBranchPage } from '../../../protocol/branch';

/** Remembers the latest messages to a page, to send them again after the page is reloaded. */
export interface RetainedMessages {
  note(message: ToBranchPage): void;
  /** Returns the messages that are still valid, in the order in which to send them. */
  all(): readonly ToBranchPage[];
}

/** A new comparison replaces the previous one and an earlier failure. The end of a session is always kept. */
export function createRetainedMessages(): RetainedMessages {
  const last: Partial<Record<ToBranchPage['type'], ToBranchPage>> = {};
  return {
    note: (message) => {
      if (message.type === 'difference') delete last.failed;
      last[message.type] = message;
    },
    all: () => [last.difference, last.failed, last.ended].filter((message) => message !== undefined),
  };
}
