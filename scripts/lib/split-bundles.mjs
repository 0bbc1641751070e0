// Moves large and rarely used modules, above all the 1.5 MB of elkjs, to separate files that are loaded on demand.
import { readFile } from 'node:fs/promises';

/**
 * Replaces an import by one of a file next to the bundle.
 * @param {RegExp} importPath matches the import
 * @param {string} file name of the file with the module
 * @returns {import('esbuild').Plugin}
 */
export function besideBundle(importPath, file) {
  return {
    name: `${file}-beside-bundle`,
    setup(build) {
      build.onResolve({ filter: importPath }, () => ({ path: `./${file}`, external: true }));
    },
  };
}

const elkImportPath = /^elkjs\/lib\/elk\.bundled\.js$/;
const elkSourceFile = /elkjs[\\/]lib[\\/]elk\.bundled\.js$/;

/** Moves elkjs to a separate file. */
export const elkBesideBundle = besideBundle(elkImportPath, 'elk.js');

/**
 * @type {import('esbuild').Plugin} Bundles elkjs itself.
 * Inside a web worker, elkjs replaces `onmessage`, which would disconnect the language server. elkjs recognizes a
 * worker by the absence of `document`, so this plugin defines one.
 */
export const elkInside = {
  name: 'elk-inside',
  setup(build) {
    build.onLoad({ filter: elkSourceFile }, async ({ path }) => ({
      contents: `var document = {};\n${await readFile(path, 'utf8')}`,
      loader: 'js',
    }));
  },
};
