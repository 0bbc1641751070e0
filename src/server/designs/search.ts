import type { FileReader } from '../files/files';
import { keyOf } from './addresses';
import type { DesignParts } from './parts';

/** Finds designs in the workspace that are not open but can include an open file. */
export interface DesignSearch {
  /** Searches the workspace on the first call; undefined if this was done already. */
  begin(): Promise<unknown> | undefined;
  /** Makes the next call of `begin` search again, because the folders have changed. */
  beginAnew(): void;
  /** Updates the result for files that were created, changed or deleted. */
  look(uris: readonly string[]): Promise<unknown> | undefined;
  /** Returns the URIs of the designs that were found. */
  found(): readonly string[];
}

/** Designs without this keyword include no other files. */
const mayInclude = /\binclude\b/;

/** Number of files to read at the same time. */
const atOnce = 8;

/** Starts without any result. `isOpen`: whether an editor has the file open. */
export function createSearch(
  files: FileReader,
  parts: DesignParts,
  folders: () => readonly string[],
  isOpen: (uri: string) => boolean,
): DesignSearch {
  const designs = new Map<string, string>();
  let begun = false;
  let underWay: Promise<unknown> | undefined;

  const lookAt = async (uri: string): Promise<void> => {
    const key = keyOf(uri);
    designs.delete(key);
    if (isOpen(uri)) return;
    const found = await files.read(uri);
    if (!('text' in found) || !mayInclude.test(found.text) || isOpen(uri)) return;
    designs.set(key, uri);
    if (!parts.has(uri)) parts.keep(uri, found);
  };
  const lookAtAll = async (uris: readonly string[]): Promise<void> => {
    const waiting = [...uris];
    const next = async (): Promise<void> => {
      for (let uri = waiting.shift(); uri !== undefined; uri = waiting.shift()) await lookAt(uri);
    };
    await Promise.all(Array.from({ length: atOnce }, next));
  };
  const during = (work: Promise<void>): Promise<unknown> => {
    const together = underWay ? Promise.all([underWay, work]) : work;
    const ended = together.finally(() => {
      if (underWay === ended) underWay = undefined;
    });
    underWay = ended;
    return ended;
  };

  return {
    begin: () => {
      if (begun) return underWay;
      begun = true;
      return during(files.find(folders()).then(lookAtAll));
    },
    beginAnew: () => {
      begun = false;
      designs.clear();
    },
    look: (uris) => (begun ? during(lookAtAll(uris)) : undefined),
    found: () => [...designs.values()],
  };
}
