/** Finds the links and pictures in the pages of a package that lead out of it. */

import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';

const root = path.resolve(__dirname, '../..');

function linkedFiles(page: string): readonly string[] {
  const links = readFileSync(path.join(root, page), 'utf8').matchAll(/(?:\]\(|(?:src|href)=")([\w./-]+)[#)"]/g);
  return [...links].map(([, file = '']) => path.posix.join(path.posix.dirname(page), file));
}

/** `packed`: the files of the package, as paths from the top of the project. */
export function deadLinks(packed: readonly string[]): readonly string[] {
  const links = packed
    .filter((file) => file.endsWith('.md'))
    .flatMap((page) => linkedFiles(page).map((file) => ({ page, file })));
  expect(links.length).toBeGreaterThan(100);
  return links.filter(({ file }) => !packed.includes(file)).map(({ page, file }) => `${page}: ${file}`);
}
