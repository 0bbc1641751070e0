/** Collects notes for standard error, such as a file's old encoding, from any depth of a command. */

import { AsyncLocalStorage } from 'node:async_hooks';
import { exitStatuses, type CommandOutcome } from '../call';

/** The notes of the running command. */
const storage = new AsyncLocalStorage<Set<string>>();

/** Adds a note. Each is printed once. */
export function addNote(text: string): void {
  storage.getStore()?.add(text);
}

/** Runs a command and adds its notes to the outcome, one in each line. For an invalid call they share its one line. */
export async function withNotes(run: () => Promise<CommandOutcome>): Promise<CommandOutcome> {
  const notes = new Set<string>();
  const outcome = await storage.run(notes, run);
  if (notes.size === 0) return outcome;
  const stderr =
    outcome.status === exitStatuses.usageError
      ? `${[outcome.stderr.trimEnd(), ...notes].join(' ')}\n`
      : `${[...notes].map((note) => `hacluster: ${note}\n`).join('')}${outcome.stderr}`;
  return { ...outcome, stderr };
}
