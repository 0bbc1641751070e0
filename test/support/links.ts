/** Links to folders for tests, on every system. */

import { symlinkSync } from 'node:fs';
import { systemErrorCode } from '../../src/io/text-files';

/**
 * Creates a link to a folder. On Windows it is a junction, which needs no administrator. Returns false if the file
 * system has no links, as under Wine.
 */
export function linkFolder(folder: string, link: string): boolean {
  try {
    symlinkSync(folder, link, 'junction');
    return true;
  } catch (error) {
    if (systemErrorCode(error) === 'ENOTSUP') return false;
    throw error;
  }
}
