// Finds cycles among the imports of the source files, for lint.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { recursiveTypes } from '../../config/layers.mjs';

const statement = /(?:^(?:import|export)\s+(type\s)?[^;'=]*?\sfrom\s+|\bimport\()'(\.{1,2}\/[^']+)'/gm;

/** @param {string} file @returns {number} the index of its entry in `recursiveTypes`, or -1 */
const recursiveSetOf = (file) => recursiveTypes.findIndex((paths) => paths.some((one) => file.startsWith(one)));

/**
 * @param {string} file relative to the project, with slashes and without extension
 * @param {string} code
 * @returns {string[]} the files that the code imports, except types that `recursiveTypes` allows to form a cycle
 */
export function importsOf(file, code) {
  const ownSet = recursiveSetOf(file);
  return [...code.matchAll(statement)].flatMap(([, typeOnly, name]) => {
    const target = path.posix.join(path.posix.dirname(file), name);
    return typeOnly && ownSet >= 0 && ownSet === recursiveSetOf(target) ? [] : [target];
  });
}

/** @param {string} file */
export const withoutExtension = (file) => file.replace(/\.tsx?$/, '');

/**
 * @param {string} root folder of the project
 * @returns {ReadonlyMap<string, readonly string[]>} for each source file, the files that it imports
 */
export function importGraph(root) {
  const files = ['src', 'webview'].flatMap((folder) =>
    readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.tsx?$/.test(name))
      .map((name) => path.posix.join(folder, name.replaceAll(path.sep, '/'))),
  );
  return new Map(
    files.map((file) => {
      const name = withoutExtension(file);
      return [name, importsOf(name, readFileSync(path.join(root, file), 'utf8'))];
    }),
  );
}

/**
 * @param {ReadonlyMap<string, readonly string[]>} graph
 * @param {string} from
 * @param {string} to a file that `from` imports
 * @returns {string[] | undefined} the files in the shortest cycle, starting with `from`; undefined if there is none
 */
export function cycleThrough(graph, from, to) {
  /** @type {Map<string, string | undefined>} for each file, the previous one on the path */
  const before = new Map([[to, undefined]]);
  for (const file of before.keys()) {
    for (const next of graph.get(file) ?? []) {
      if (next === from) {
        const files = [];
        for (let one = file; one !== undefined; one = before.get(one)) files.unshift(one);
        return [from, ...files];
      }
      if (!before.has(next)) before.set(next, file);
    }
  }
  return undefined;
}
