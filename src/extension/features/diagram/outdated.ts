import type { About, FromPanel } from '../../../protocol/panel';

type MessageType = FromPanel['type'];

/** Requests that the page sends by itself, and repeats after it has received the other run. */
const runRequests: ReadonlySet<MessageType> = new Set(['events', 'event', 'result', 'savings']);

/** What the user does with a run. */
const runActions: ReadonlySet<MessageType> = new Set(['goToStep', 'session', 'showSaving', 'report']);

/**
 * Checks whether a message is about another run or version than the current one; undefined if it is not. Other
 * messages refer to elements by name, which are looked up again. `words` is the message for the user, if one is needed.
 */
export function outdated(
  { type }: FromPanel,
  about: About,
  current: About,
): { readonly words: string | undefined } | undefined {
  if (about.run !== current.run) {
    if (runRequests.has(type)) return { words: undefined };
    if (runActions.has(type)) return { words: 'The panel now shows another simulation. Repeat the action there.' };
  }
  if (type === 'fix' && about.version !== current.version) {
    return { words: 'The design has changed. Check the diagram and try again.' };
  }
  return undefined;
}
