import { accessSync, constants, existsSync, mkdtempSync, readFileSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { reasonOf } from '../server/files/text';
import { Unusable } from './call';
import type { NewContent } from './call';

/** The design that an import replaces. */
export interface ReplacedFile {
  /** A copy of it, if it would be lost. */
  readonly copies: readonly NewContent[];
  readonly note: string;
}

/** Checks whether a design is still as an import of the same files without new hosts wrote it. */
function isUnchangedImport(old: string, text: string, importAgain: () => string): boolean {
  const heading = text.slice(0, text.indexOf('\n') + 1);
  if (!old.startsWith(heading)) return false;
  try {
    return importAgain() === old;
  } catch (error) {
    if (error instanceof Unusable) return false;
    throw error;
  }
}

/** Returns a new name for a copy: beside the file, or in the temporary folder if its own folder does not allow new files. */
function freeName(file: string): string {
  try {
    accessSync(path.dirname(file), constants.W_OK);
  } catch {
    return path.join(mkdtempSync(path.join(tmpdir(), 'hacluster-')), path.basename(file));
  }
  let name = `${file}.bak`;
  for (let number = 2; existsSync(name); number += 1) name = `${file}.bak${number}`;
  return name;
}

function readOld(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch (error) {
    throw new Unusable(`cannot replace ${file}, because it cannot be read: ${reasonOf(error)}.`);
  }
}

/** Keeps a copy of the design that `text` replaces, unless the same files give it again. `importAgain`: imports them without new hosts. */
export function keepReplaced(file: string, text: string, importAgain: () => string): ReplacedFile | undefined {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) return undefined;
  const bytes = readOld(file);
  const old = bytes.toString();
  if (old === text || old.trim() === '') return undefined;
  if (isUnchangedImport(old, text, importAgain)) return { copies: [], note: `Replaced the import in ${file}.\n` };
  const copy = freeName(file);
  return { copies: [{ file: copy, bytes, like: file }], note: `Replaced ${file}. Its old content is in ${copy}.\n` };
}
