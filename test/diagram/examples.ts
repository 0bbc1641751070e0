/** Reads the example designs. */

import { readFileSync, readdirSync } from 'node:fs';
import path from 'node:path';

const folder = path.resolve(import.meta.dirname, '../../examples');

/** Names of the examples, without their extension. */
export const examples: readonly string[] = readdirSync(folder)
  .filter((file) => file.endsWith('.hacluster'))
  .map((file) => file.slice(0, -'.hacluster'.length));

/** Returns the text of an example. */
export function exampleText(name: string): string {
  return readFileSync(path.join(folder, `${name}.hacluster`), 'utf8');
}
