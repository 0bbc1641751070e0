/** Decides whether a file that a command replaces needs a copy, and where the copy goes. */

import { lstatSync, readFileSync, statSync } from 'node:fs';
import { generator } from '../../util/generator';
import type { NewContent } from '../call';
import { escapeControlsInLine } from '../output';

/** The old content of a replaced file, under the name of its copy. */
export interface Copy extends NewContent {
  readonly original: string;
  /** Whether an earlier command has left this copy. */
  readonly exists: boolean;
}

/** How a page, an SVG and a PNG file begin if the product has written them. They are written again after each change of a design. */
const renderedFile = new RegExp(
  `(?:<meta name="generator" content="|<svg [^>]*data-generator="|tEXtSoftware\0)${generator}`,
);

/** The mark is among so many first bytes. */
const markedBytes = 512;

/** Returns the copy that keeps the old content of a file; undefined if nothing would be lost. Throws system errors. */
export function copyFor({ file, bytes, isEdit }: NewContent): Copy | undefined {
  if (isEdit || !statSync(file, { throwIfNoEntry: false })?.isFile()) return undefined;
  const old = readFileSync(file);
  if (old.equals(bytes) || isBlank(old) || renderedFile.test(old.toString('latin1', 0, markedBytes))) return undefined;
  return { ...placeOfCopy(file, old), bytes: old, original: file };
}

/** Returns the line for standard error. */
export function describeCopy({ file, original }: Copy): string {
  return `${escapeControlsInLine(`Replaced ${original}. Its old content is in ${file}.`)}\n`;
}

function isBlank(bytes: Buffer): boolean {
  return bytes.every((byte) => ' \t\r\n'.includes(String.fromCharCode(byte)));
}

/** Returns the first of `FILE.bak`, `FILE.bak2` and so on that is unused, or has this content already. */
function placeOfCopy(file: string, content: Buffer): Pick<Copy, 'file' | 'exists'> {
  for (let number = 1; ; number += 1) {
    const name = `${file}.bak${number === 1 ? '' : number}`;
    if (!lstatSync(name, { throwIfNoEntry: false })) return { file: name, exists: false };
    if (isCopyOf(name, content)) return { file: name, exists: true };
  }
}

/** A link is not a copy, because it may change together with the replaced file. */
function isCopyOf(name: string, content: Buffer): boolean {
  const status = lstatSync(name);
  if (!status.isFile() || status.nlink > 1 || status.size !== content.length) return false;
  try {
    return readFileSync(name).equals(content);
  } catch {
    return false;
  }
}
