/** Writes files so that an error or a crash never damages their old content. */

import { createHash, randomUUID } from 'node:crypto';
import {
  chmodSync,
  chownSync,
  closeSync,
  existsSync,
  fsyncSync,
  ftruncateSync,
  lstatSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmdirSync,
  statSync,
  unlinkSync,
  writeFileSync,
  writeSync,
  type Stats,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { systemErrorCode, describeSystemError } from '../../io/text-files';
import { usageErrorOutcome, UsageError, type CommandOutput, type NewContent } from '../call';
import { copyFor, describeCopy } from './copies';
import { hasChanged } from './originals';

/** New content that is on the disk but has not replaced the old yet. The steps that are likely to fail are done. */
interface Prepared {
  readonly file: string;
  readonly finish: () => void;
  readonly discard: () => void;
}

/**
 * Writes the files of an outcome. Each file is complete or unchanged, even if the disk is full or the program is killed: the new content replaces
 * the old one when it is on the disk. No file changes unless all can. `warn` takes a sentence about a file that cannot be replaced in this way.
 *
 * Call it on the main thread: signals are handled between two tasks, so Ctrl-C cannot interrupt it.
 */
export function writeFiles(outcome: CommandOutput, warn: (text: string) => void): CommandOutput {
  const { writes = [], originals = [] } = outcome;
  const prepared: Prepared[] = [];
  const notes: string[] = [];
  let current = '';
  try {
    for (const content of writes) {
      current = content.file;
      prepared.push(prepare(content, warn));
      const copy = openDescriptor(content.file) === undefined ? copyFor(content) : undefined;
      if (!copy) continue;
      current = copy.file;
      // A copy is finished before the file that it keeps is replaced.
      if (!copy.exists) prepared.unshift(prepare(copy, warn));
      notes.push(describeCopy(copy));
    }
    for (const [file, bytes] of originals) {
      current = file;
      if (hasChanged(file, bytes))
        throw new UsageError(
          `nothing was written, because ${file} has changed since it was read. Run the command again.`,
        );
    }
    for (const { file, finish } of prepared) {
      current = file;
      finish();
    }
  } catch (error) {
    for (const { discard } of prepared) discard();
    if (error instanceof UsageError) return usageErrorOutcome(error.message);
    return usageErrorOutcome(`cannot write ${current}: ${describeSystemError(error)}.`);
  }
  return { ...outcome, stderr: outcome.stderr + notes.join('') };
}

function prepare({ file, bytes, like = file }: NewContent, warn: (text: string) => void): Prepared {
  const status = statSync(file, { throwIfNoEntry: false });
  const inPlace = (write: () => void): Prepared => ({ file, finish: write, discard: () => undefined });
  // A device or pipe has no content that could be lost, and the system refuses a directory.
  if (status && !status.isFile()) {
    return inPlace(() => {
      writeFileSync(file, bytes);
    });
  }
  const descriptor = openDescriptor(file);
  if (descriptor !== undefined) {
    return inPlace(() => {
      writeFileSync(descriptor, bytes);
    });
  }
  const target = targetOf(file);
  if (status) refuseReadOnly(target);
  const overwrite = (why: string): void => {
    overwriteFile(target, bytes, (copy) => {
      warn(
        `${file} is overwritten in place, because ${why}. If this fails or is interrupted, its old content is in ${copy}.`,
      );
    });
  };
  if (status && status.nlink > 1) {
    return inPlace(() => {
      overwrite('it has several names (hard links)');
    });
  }
  const own = temporaryPrefix(target);
  const beside = `${own}${randomUUID()}.tmp`;
  const discard = (): void => {
    removeTemporary(beside, unlinkSync);
  };
  try {
    writeTemporary(beside, bytes, statSync(like, { throwIfNoEntry: false }));
  } catch (error) {
    discard();
    if (!status || !isRefusal(error)) throw error;
    return inPlace(() => {
      overwrite('its folder does not allow new files');
    });
  }
  const finish = (): void => {
    try {
      retryWhileInUse(() => {
        renameSync(beside, target);
      });
    } catch (error) {
      // Windows does not replace a file that another program has open, but may allow writing to it. A file that is mounted by itself is similar.
      if (!status || !isRefusal(error)) throw error;
      overwrite('another program uses it');
      discard();
    }
    removeLeftovers(own);
  };
  return { file, finish, discard };
}

/**
 * Returns the file descriptor for names such as `/dev/stdout`. If a shell has redirected it to a file, the output must
 * be written at the current position, and the file must not be replaced.
 */
function openDescriptor(file: string): number | undefined {
  const name = path.resolve(file);
  const [, number] = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(name) ?? [];
  if (number !== undefined) return Number(number);
  const link = linkOf(name);
  return link === undefined ? undefined : openDescriptor(path.resolve(path.dirname(name), link));
}

/** Follows symbolic links. The file at their end need not exist yet. */
function targetOf(file: string): string {
  try {
    return realpathSync(file);
  } catch (error) {
    if (systemErrorCode(error) !== 'ENOENT') throw error;
    const folder = realpathSync(path.dirname(file));
    const name = path.join(folder, path.basename(file));
    const link = linkOf(name);
    return link === undefined ? name : targetOf(path.resolve(folder, link));
  }
}

function linkOf(file: string): string | undefined {
  try {
    return readlinkSync(file);
  } catch {
    return undefined;
  }
}

/** Refuses a read-only file. The system would allow replacing it, since that only needs access to its folder. */
function refuseReadOnly(file: string): void {
  closeSync(openSync(file, 'r+'));
}

/** Returns the prefix of the temporary files that are written next to a file. */
function temporaryPrefix(file: string): string {
  const name = createHash('sha256').update(path.basename(file)).digest('hex').slice(0, 16);
  return path.join(path.dirname(file), `.hacluster-${name}-`);
}

/** A temporary file that is older than this many ms belongs to no running write. */
const leftoverAge = 60_000;

/** Removes temporary files that a killed program has left behind. */
function removeLeftovers(start: string): void {
  const folder = path.dirname(start);
  try {
    for (const name of readdirSync(folder)) {
      const file = path.join(folder, name);
      if (!file.startsWith(start) || !name.endsWith('.tmp')) continue;
      const status = lstatSync(file);
      if (status.isFile() && Date.now() - status.mtimeMs > leftoverAge) unlinkSync(file);
    }
  } catch {
    // The file itself is written. A folder that cannot be listed keeps its leftovers.
  }
}

/** Writes a temporary file with the permissions of the old one. */
function writeTemporary(file: string, bytes: Uint8Array, old: Stats | undefined): void {
  const handle = openSync(file, 'wx', old ? 0o600 : 0o666);
  try {
    writeAll(handle, bytes, 0);
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
  if (!old) return;
  // Only an administrator may give a file to another user, but every member of a group may give it to the group.
  if (!changeOwner(file, old.uid, old.gid)) changeOwner(file, -1, old.gid);
  chmodSync(file, old.mode & 0o7777);
}

/** Returns false where the system does not allow it: then the file belongs to the user who writes it. */
function changeOwner(file: string, user: number, group: number): boolean {
  try {
    chownSync(file, user, group);
    return true;
  } catch {
    return false;
  }
}

/** The pauses between attempts, in ms. A virus scanner opens a new file for a moment, and Windows then neither renames nor removes it. */
const retryPauses = [10, 20, 50, 100, 200, 400, 800];

function retryWhileInUse(change: () => void): void {
  for (const pause of retryPauses) {
    try {
      change();
      return;
    } catch (error) {
      if (!['EACCES', 'EPERM', 'EBUSY'].includes(systemErrorCode(error) ?? '')) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pause);
    }
  }
  change();
}

/** Never throws. Some releases of Node.js 24 mishandle non-ASCII paths in `rmSync` on Windows (nodejs/node#61067). */
function removeTemporary(name: string, remove: (name: string) => void): void {
  try {
    retryWhileInUse(() => {
      if (existsSync(name)) remove(name);
    });
  } catch {
    // A leftover does no harm, and must not hide the result of the write.
  }
}

/**
 * Overwrites a file that cannot be replaced. Meanwhile a copy keeps the old content; `announce` gets its name before the file changes. If an error
 * occurs, the old content is restored; the copy stays where even that fails, as when a network drive is gone.
 */
function overwriteFile(file: string, bytes: Uint8Array, announce: (copy: string) => void): void {
  const old = readFileSync(file);
  const folder = mkdtempSync(path.join(tmpdir(), 'hacluster-'));
  const copy = path.join(folder, path.basename(file));
  let isWhole = true;
  try {
    writeFileSync(copy, old, { flush: true });
    const handle = openSync(file, 'r+');
    try {
      announce(copy);
      isWhole = false;
      // The part beyond the old length is written first, because only this part needs space on the disk.
      writeAll(handle, bytes.subarray(old.length), old.length);
      writeAll(handle, bytes.subarray(0, old.length), 0);
      cutAndFlush(handle, bytes.length);
      isWhole = true;
    } catch (error) {
      writeAll(handle, old, 0);
      cutAndFlush(handle, old.length);
      isWhole = true;
      throw error;
    } finally {
      closeSync(handle);
    }
  } finally {
    if (isWhole) {
      removeTemporary(copy, unlinkSync);
      removeTemporary(folder, rmdirSync);
    }
  }
}

function cutAndFlush(handle: number, length: number): void {
  ftruncateSync(handle, length);
  fsyncSync(handle);
}

function writeAll(handle: number, bytes: Uint8Array, position: number): void {
  for (let at = 0; at < bytes.length;) at += writeSync(handle, bytes, at, bytes.length - at, position + at);
}

/** Whether an error means missing permission, so that another method of writing may work. */
function isRefusal(error: unknown): boolean {
  return ['EACCES', 'EPERM', 'EROFS', 'EBUSY'].includes(systemErrorCode(error) ?? '');
}
