/** Finds the copy that a write has left beside its file. */

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { describePendingWrite, pendingSuffix } from '../../io/pending-write';
import { UsageError } from '../call';
import { addNote } from './notes';

/** Throws system errors. */
export function pendingCopyOf(file: string): string {
  return realpathSync(file) + pendingSuffix;
}

/** A file that was cut off can still be a valid design. Throws `UsageError` and system errors. */
export function refuseUnfinished(file: string, content: Uint8Array): void {
  const copy = pendingCopyOf(file);
  if (!existsSync(copy)) return;
  if (!readFileSync(copy).equals(content)) throw new UsageError(describePendingWrite(file, copy));
  addNote(`${copy} is left from the last write, and equal to ${file}. Delete it.`);
}
