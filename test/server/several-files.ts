/** A design in several files, for the tests of includes. */

import { marked, positionIn } from '../support/markers';
import type { TestClient } from './client';

export const folder = 'file:///designs';
export const whole = `${folder}/whole.hacluster`;
export const other = `${folder}/other.hacluster`;
export const storage = `${folder}/parts/storage.hacluster`;
export const disks = `${folder}/parts/disks.hacluster`;

/** A cluster with two nodes. It has three lines, so an `include` after it is on the fourth. */
export const head = `cluster "C" { version = "2012" }
node A { memory = 8GB }
node B { memory = 8GB }
`;

/** Document and position of a request. */
export interface At {
  readonly textDocument: { readonly uri: string };
  readonly position: { readonly line: number; readonly character: number };
}

/** Opens several texts by URI. Returns the position of the last `¦`. */
export function openMarked(client: TestClient, files: Readonly<Record<string, string>>): At {
  let at: At = { textDocument: { uri: '' }, position: { line: 0, character: 0 } };
  for (const [uri, source] of Object.entries(files)) {
    const { text, cursors } = marked(source);
    client.open(uri, text);
    const [cursor] = cursors;
    if (cursor !== undefined) at = { textDocument: { uri }, position: positionIn(text, cursor) };
  }
  return at;
}
