/** Lists the files of the project without git, which a copy from an archive lacks. */

import { readdirSync } from 'node:fs';
import path from 'node:path';

const root = path.resolve(import.meta.dirname, '../..');

/** Folders that are installed or built, or belong to the user. */
const ignored = /(?:^|\/)(?:node_modules$|\.)|^(?:coverage|designs|dist|out)$/;

/** Returns the paths from the top of the project, with forward slashes on every system. */
export function projectFiles(folder = '.'): readonly string[] {
  return readdirSync(path.join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const name = path.posix.join(folder, entry.name);
    if (ignored.test(name)) return [];
    return entry.isDirectory() ? projectFiles(name) : [name];
  });
}
