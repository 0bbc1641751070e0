/** The copy that has the whole new content of a file while that is written, and what it means if it is left. */

/** Appended to the name of the file. */
export const pendingSuffix = '.pending-write';

export function describePendingWrite(file: string, copy: string): string {
  return `the last write of ${file} was not finished. Its whole new content is in ${copy}. Compare the two, keep what you need in the file, and delete the copy.`;
}
