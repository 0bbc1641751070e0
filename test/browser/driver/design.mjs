// The text of a design, for tests that need to find a place in it.
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** How often an empty file is read again, and the time in between, in ms. */
const saving = { tries: 200, intervalMs: 50 };

/** Auto Save empties a file before it writes it, so an empty one is read again. @param {string} file */
function readSaved(file) {
  for (let tries = saving.tries; ; tries -= 1) {
    const text = readFileSync(file, 'utf8');
    if (text !== '' || tries === 0) return text;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, saving.intervalMs);
  }
}

/**
 * A design in the folder of a window.
 * @param {string} folder
 * @param {string} name
 */
export function designFile(folder, name) {
  const file = path.join(folder, name);
  const text = () => readSaved(file);
  return {
    /** @param {string} part @returns {number} the first line that contains it, from 1 */
    lineOf: (part) => {
      const whole = text();
      const at = whole.indexOf(part);
      if (at < 0) throw new Error(`“${part}” is not in ${name}.`);
      return whole.slice(0, at).split('\n').length;
    },
    /** @param {string} part @returns {{ line: number, column: number }} where it first ends, from 1 */
    endOf: (part) => {
      const whole = text();
      const end = whole.indexOf(part) + part.length;
      if (end < part.length) throw new Error(`“${part}” is not in ${name}.`);
      const before = whole.slice(0, end).split('\n');
      return { line: before.length, column: (before.at(-1) ?? '').length + 1 };
    },
    /** Replaces a part of the file, as another program would. @param {string} part @param {string} other */
    change: (part, other) => {
      if (!text().includes(part)) throw new Error(`“${part}” is not in ${name}.`);
      writeFileSync(
        file,
        text().replace(part, () => other),
      );
    },
  };
}
