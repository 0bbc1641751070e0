/**
 * Compares the files of a run with the current ones. A file that was closed and opened again is another document with
 * other declarations, even if its text is the same.
 */

import type { Document } from '../../../language/document';
import { isSameFile } from '../../../util/file-key';

function isSameText(one: Document, other: Document): boolean {
  return (
    one === other || (one.length === other.length && isSameFile(one.file, other.file) && one.text() === other.text())
  );
}

/** Whether one of the simulated files has another text now, or is no longer part of the design. */
export function hasTextChanged(simulated: readonly Document[], current: readonly Document[]): boolean {
  return !simulated.every((one) => current.some((other) => isSameText(one, other)));
}

/** Returns the current files. Those with an unchanged text are the simulated ones, which contain the places of the run. */
export function withSimulated(simulated: readonly Document[], current: readonly Document[]): readonly Document[] {
  return current.map((one) => simulated.find((other) => isSameText(one, other)) ?? one);
}
