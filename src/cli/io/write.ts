/** Writes files so that an error or a crash never loses both their old and their new content. */

import {
  closeSync,
  existsSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  readFileSync,
  renameSync,
  statSync,
  unlinkSync,
  writeFileSync,
  type BigIntStats,
} from 'node:fs';
import path from 'node:path';
import { describePendingWrite } from '../../io/pending-write';
import { describeSystemError, systemErrorCode } from '../../io/text-files';
import { usageErrorOutcome, UsageError, type CommandOutput, type NewContent } from '../call';
import { copyFor, describeCopy } from './copies';
import { hasChanged } from './originals';
import { pendingCopyOf, refuseUnfinished } from './pending';
import { pause } from './read';

/** A write whose steps that are likely to fail are done, and which has not changed its file yet. */
interface PreparedWrite {
  readonly file: string;
  readonly finish: () => void;
  /** Takes back `finish`, also one that has failed. */
  readonly undo?: () => void;
  /** Has the new content until all files are written. */
  readonly beside?: string;
}

/** A copy must not be open to more people than its file, whose access list is not known. */
const modes = { copy: 0o600, newFile: 0o666 } as const;

/** A virus scanner opens a file for a moment. Windows then refuses to open it with EBUSY, and to rename it with EPERM. */
const inUse = { pause_ms: 100, attempts: 20, ofOpen: ['EBUSY'], ofRename: ['EBUSY', 'EPERM'] } as const;

function whileInUse<T>(codes: readonly (string | undefined)[], step: () => T): T {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return step();
    } catch (error) {
      if (attempt === inUse.attempts || !codes.includes(systemErrorCode(error))) throw error;
      pause(inUse.pause_ms);
    }
  }
}

function remove(file: string): void {
  if (existsSync(file)) whileInUse(inUse.ofRename, () => unlinkSync(file));
}

/**
 * Writes the files of an outcome, either all or none. If the program is killed meanwhile, a file is complete, or its
 * new content is in a copy that the next command names.
 *
 * Call it on the main thread: signals are handled between two tasks, so Ctrl-C cannot interrupt it.
 */
export function writeFiles(outcome: CommandOutput): CommandOutput {
  try {
    const { prepared, notes } = prepareAll(outcome);
    finishAll(prepared);
    return { ...outcome, stderr: outcome.stderr + notes.join('') };
  } catch (error) {
    if (error instanceof UsageError) return usageErrorOutcome(error.message);
    throw error;
  }
}

function prepareAll({ writes = [], originals }: CommandOutput) {
  const prepared: PreparedWrite[] = [];
  const notes: string[] = [];
  try {
    for (const content of writes) {
      const stream = explainingErrors(content.file, () => prepareStream(content));
      prepared.push(stream ?? explainingErrors(content.file, () => prepareFile(content)));
      const copy = stream ? undefined : explainingErrors(content.file, () => copyFor(content));
      if (!copy) continue;
      // A copy is finished before the file that it keeps is replaced.
      if (!copy.exists) prepared.unshift(explainingErrors(copy.file, () => prepareNewFile(copy, modes.copy)));
      notes.push(describeCopy(copy));
    }
    for (const [file, bytes] of originals ?? []) {
      if (explainingErrors(file, () => hasChanged(file, bytes)))
        throw new UsageError(
          `nothing was written, because ${file} has changed since it was read. Run the command again.`,
        );
    }
  } catch (error) {
    removeBeside(prepared);
    throw error;
  }
  return { prepared, notes };
}

/** Runs a step of writing a file, and turns its system errors into a `UsageError`. */
function explainingErrors<T>(file: string, step: () => T): T {
  try {
    return step();
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(`cannot write ${file}: ${describeSystemError(error)}.`);
  }
}

function removeBeside(prepared: readonly PreparedWrite[]): void {
  for (const { beside } of prepared) if (beside !== undefined) explainingErrors(beside, () => remove(beside));
}

/** If the system refuses to write a file, all get their old content back. */
function finishAll(prepared: readonly PreparedWrite[]): void {
  for (const [index, write] of prepared.entries()) {
    try {
      explainingErrors(write.file, write.finish);
    } catch (error) {
      for (const { undo } of prepared.slice(0, index + 1).reverse()) undo?.();
      removeBeside(prepared);
      throw error;
    }
  }
  removeBeside(prepared);
}

/** Returns the open descriptor that a name stands for. A shell can have redirected it to a file, which must be continued. */
function descriptorOf(file: string, { dev, ino }: BigIntStats): number | undefined {
  const named = /^\/dev\/fd\/(\d+)$/.exec(file)?.[1];
  return (named === undefined ? [1, 2] : [Number(named)]).find((descriptor) => {
    const open = fstatSync(descriptor, { bigint: true });
    return open.isFile() && open.dev === dev && open.ino === ino;
  });
}

/** A device or pipe has no content that could be lost, and the system refuses a directory. Undefined for a file. */
function prepareStream({ file, bytes }: NewContent): PreparedWrite | undefined {
  const status = statSync(file, { throwIfNoEntry: false, bigint: true });
  const stream = status && (status.isFile() ? descriptorOf(file, status) : file);
  if (stream === undefined) return undefined;
  const finish = (): void => {
    writeFileSync(stream, bytes);
  };
  return { file, finish };
}

function prepareFile(content: NewContent): PreparedWrite {
  const exists = statSync(content.file, { throwIfNoEntry: false }) !== undefined;
  return exists ? prepareReplacement(content) : prepareNewFile(content, modes.newFile);
}

function prepareNewFile({ file, bytes }: NewContent, mode: number): PreparedWrite {
  const beside = writeTemporary(file, bytes, mode);
  const finish = (): void => {
    whileInUse(inUse.ofRename, () => renameSync(beside, file));
  };
  return { file, beside, finish, undo: () => explainingErrors(file, () => remove(file)) };
}

/** Writes into the file itself, because a file that is renamed over it would not have its access list. */
function prepareReplacement({ file, bytes }: NewContent): PreparedWrite {
  // Opening it for writing refuses a read-only file.
  const old = whileInUse(inUse.ofOpen, () => readFileSync(file, { flag: 'r+' }));
  refuseUnfinished(file, old);
  const beside = pendingCopyOf(file);
  finishAll([prepareNewFile({ file: beside, bytes }, modes.copy)]);
  const undo = (): void => {
    try {
      if (hasChanged(file, old)) writeInto(file, old);
    } catch (error) {
      throw new UsageError(`${describeSystemError(error)}, so ${describePendingWrite(file, beside)}`);
    }
  };
  return { file, beside, finish: () => writeInto(file, bytes), undo };
}

/** Does not empty the file first, so that a full disk still has space for the old content. */
function writeInto(file: string, bytes: Uint8Array): void {
  const handle = whileInUse(inUse.ofOpen, () => openSync(file, 'r+'));
  try {
    writeFileSync(handle, bytes);
    ftruncateSync(handle, bytes.length);
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
}

/** Returns the name of a temporary file beside `file`. */
function writeTemporary(file: string, bytes: Uint8Array, mode: number): string {
  const temporary = path.join(path.dirname(file), `.hacluster-${crypto.randomUUID()}.tmp`);
  try {
    writeFileSync(temporary, bytes, { flag: 'wx', mode, flush: true });
    return temporary;
  } catch (error) {
    remove(temporary);
    throw error;
  }
}
