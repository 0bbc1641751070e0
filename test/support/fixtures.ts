/** Reads the designs and saved simulations in `test/fixtures`. */

import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

const root = path.resolve(import.meta.dirname, '../fixtures');

/** Returns the paths of what a folder contains, such as `releases/1.0.0`. */
export function fixturesIn(folder: string): readonly string[] {
  return readdirSync(path.join(root, folder)).map((name) => `${folder}/${name}`);
}

export function readFixture(file: string): string {
  return readFileSync(path.join(root, file), 'utf8');
}
