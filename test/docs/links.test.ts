import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { projectFiles } from '../support/project-files';

const root = path.resolve(import.meta.dirname, '../..');
const pages = projectFiles().filter((file) => file.endsWith('.md'));

const withoutCode = (text: string): string => text.replace(/^```[^]*?^```/gm, '').replace(/`[^`\n]*`/g, '');

/** Returns the anchors that GitHub and VS Code create from the headings of a page. */
function anchorsOf(page: string): ReadonlySet<string> {
  const text = readFileSync(page, 'utf8').replace(/^```[^]*?^```/gm, '');
  const headings = [...text.matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) => heading);
  return new Set(
    headings.map((heading) =>
      heading
        .toLowerCase()
        .replace(/[^\p{L}\p{N}\s_-]/gu, '')
        .replaceAll(' ', '-'),
    ),
  );
}

/** Whether a relative link in a file leads to no file or no heading. */
function isBroken(target: string, file: string): boolean {
  if (/^[a-z]+:/.test(target)) return false;
  const [name = '', anchor] = target.split('#');
  const other = name === '' ? file : path.resolve(path.dirname(file), decodeURIComponent(name));
  return !existsSync(other) || (anchor !== undefined && !anchorsOf(other).has(anchor));
}

/** Returns the broken relative links of a page. */
function brokenLinks(page: string): readonly string[] {
  const file = path.join(root, page);
  const text = withoutCode(readFileSync(file, 'utf8'));
  const targets = [...text.matchAll(/\]\((?:<([^>]+)>|([^)\s]+))\)/g)].map(
    ([, quoted, plain]) => quoted ?? plain ?? '',
  );
  return targets.filter((target) => isBroken(target, file));
}

describe('links in Markdown pages', () => {
  it('are in pages that exist', () => {
    expect(pages).toEqual(expect.arrayContaining(['README.md', 'docs/language.md']));
  });

  it.each(pages)('%s', (page) => {
    expect(brokenLinks(page)).toEqual([]);
  });
});

describe('pages named in the product', () => {
  it('exist, with their headings', () => {
    const sources = projectFiles().filter((file) =>
      /^(?:src|webview|media|examples|package)\b.*\.(?:tsx?|json|ps1|hacluster)$/.test(file),
    );
    const link = /(?<=(?<![\w/-])docs\/|page(?::| =) ')[\w/-]+\.md(?:#[\w-]+)?|(?<![\w/-])[a-z-]+\.md#[\w-]+/g;
    const targets = sources.flatMap((file) => readFileSync(path.join(root, file), 'utf8').match(link) ?? []);
    expect(targets).toEqual(expect.arrayContaining(['limits.md', 'language.md#switch']));
    expect(targets.filter((target) => isBroken(target, path.join(root, 'docs/README.md')))).toEqual([]);
  });
});

describe('files named in Markdown pages', () => {
  it.each(['README.md', 'ARCHITECTURE.md', 'CONTRIBUTING.md', 'docs/decisions.md'])('%s', (page) => {
    const text = readFileSync(path.join(root, page), 'utf8');
    const named = [...text.matchAll(/`((?:src|webview|test|config|scripts|bench|media)\/[\w./-]+)`/g)];
    const files = named.map(([, file = '']) => file);
    expect(files.filter((file) => !existsSync(path.join(root, file)))).toEqual([]);
  });
});
