import { AsyncLocalStorage } from 'node:async_hooks';
import { statuses, type CommandOutcome } from '../call';

/** What is noted during a call, wherever in it. */
const storage = new AsyncLocalStorage<Set<string>>();

/** Prints notes beside the answer, each of them once. */
export function addNote(text: string): void {
  storage.getStore()?.add(text);
}

/** Runs a command and adds what it has noted to its outcome: a line each, but one line altogether where the call cannot be used. */
export async function withNotes(run: () => Promise<CommandOutcome>): Promise<CommandOutcome> {
  const notes = new Set<string>();
  const outcome = await storage.run(notes, run);
  if (notes.size === 0) return outcome;
  const stderr =
    outcome.status === statuses.unusable
      ? `${[outcome.stderr.trimEnd(), ...notes].join(' ')}\n`
      : `${[...notes].map((note) => `hacluster: ${note}\n`).join('')}${outcome.stderr}`;
  return { ...outcome, stderr };
}
