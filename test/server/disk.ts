/** A file system in memory for the language server. */

import type { FileReader } from '../../src/server/workspace/files';

/** Simulates a disk with files in memory. Tests can change the files. */
export interface Disk extends FileReader {
  readonly files: Map<string, string>;
  /** URIs of the files read so far. */
  readonly asked: string[];
}

/** Creates a simulated disk from file contents by URI. */
export function diskOf(files: Readonly<Record<string, string>>): Disk {
  const disk = new Map(Object.entries(files));
  const read: string[] = [];
  return {
    files: disk,
    asked: read,
    read: (uri) => {
      read.push(uri);
      const text = disk.get(uri);
      return Promise.resolve(text === undefined ? { missing: 'there is no such file: check the path.' } : { text });
    },
    find: (folders) => Promise.resolve([...disk.keys()].filter((uri) => folders.some((one) => uri.startsWith(one)))),
  };
}
