import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { copyTree, removeTree } from '../../scripts/lib/file-tree.mjs';
import { projectFiles } from '../support/project-files';

let scratch: string;
const at = (...parts: string[]): string => path.join(scratch, ...parts);

beforeEach(() => {
  scratch = mkdtempSync(path.join(tmpdir(), 'hacluster-Jürgen Müller-'));
  mkdirSync(at('source/inner'), { recursive: true });
  for (const file of ['a.txt', 'inner/ü.txt', 'inner/b.json']) writeFileSync(at('source', file), file);
});

afterEach(() => {
  removeTree(scratch);
});

it('a copy has the wanted files of all folders', () => {
  copyTree(at('source'), at('new/copy'), (source) => !source.endsWith('.json'));
  expect(readdirSync(at('new/copy/inner'))).toEqual(['ü.txt']);
  expect(readFileSync(at('new/copy/a.txt'), 'utf8')).toBe('a.txt');
});

it('removing a folder keeps what its links lead to, and can be repeated', () => {
  mkdirSync(at('links'));
  symlinkSync(at('source'), at('links/link'), 'junction');
  removeTree(at('links'));
  removeTree(at('links'));
  expect([existsSync(at('links')), existsSync(at('source/inner/ü.txt'))]).toEqual([false, true]);
});

it('no script or test imports cpSync or rmSync, which fail on Windows in paths with non-ASCII letters', () => {
  const files = projectFiles().filter((file) => /^(?:scripts|test)\/.*\.(?:mjs|ts)$/.test(file));
  expect(files).toContain('scripts/lib/run.mjs');
  expect(files.filter((file) => /^import \{[^}]*\b(?:cp|rm)Sync\b/m.test(readFileSync(file, 'utf8')))).toEqual([]);
});
