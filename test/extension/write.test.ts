import { describe, expect, it } from 'vitest';
import type * as vscode from 'vscode';
import { describeUnfinished, writeWhole, type WritableFiles } from '../../src/extension/shared/write';

function uriOf(path: string): vscode.Uri {
  return { path, with: (change: { path: string }) => uriOf(change.path) } as unknown as vscode.Uri;
}

function failure(code: string): Error {
  return Object.assign(new Error(code), { code });
}

/**
 * A file system like that of VS Code, where writing first empties the file. `fails` returns the error of writing to a
 * path, if any.
 */
function filesWith(
  contents: Map<string, string>,
  fails: (path: string) => Error | undefined = () => undefined,
): WritableFiles {
  return {
    stat: ({ path }) => {
      if (!contents.has(path)) return Promise.reject(failure('FileNotFound'));
      return Promise.resolve({ type: 1, ctime: 0, mtime: 0, size: 0 });
    },
    readFile: ({ path }) => Promise.resolve(new TextEncoder().encode(contents.get(path))),
    writeFile: ({ path }, bytes) => {
      const error = fails(path);
      if (error?.message !== 'NoPermissions') contents.set(path, '');
      if (error) return Promise.reject(error);
      contents.set(path, new TextDecoder().decode(bytes));
      return Promise.resolve();
    },
    rename: (from, to) => {
      if (contents.has(to.path)) return Promise.reject(failure('FileExists'));
      contents.set(to.path, contents.get(from.path) ?? '');
      contents.delete(from.path);
      return Promise.resolve();
    },
    delete: ({ path }) => (contents.delete(path) ? Promise.resolve() : Promise.reject(failure('FileNotFound'))),
  };
}

const target = '/a/run.hatrace';
const bytes = new TextEncoder().encode('new');

describe('a file that the extension writes', () => {
  it.each<readonly [string, readonly (readonly [string, string])[]]>([
    ['takes the place of the old one', [[target, 'old']]],
    ['may be a new one', []],
  ])('%s', async (_, before) => {
    const contents = new Map(before);
    await writeWhole(filesWith(contents), uriOf(target), bytes);
    expect([...contents]).toEqual([[target, 'new']]);
  });

  it.each<readonly [string, readonly (readonly [string, string])[]]>([
    ['the old one', [[target, 'old']]],
    ['nothing', []],
  ])('leaves %s if the disk is full', async (_, before) => {
    const contents = new Map(before);
    const files = filesWith(contents, () => failure('Unknown'));
    await expect(writeWhole(files, uriOf(target), bytes)).rejects.toThrow('Unknown');
    expect([...contents]).toEqual(before);
  });

  it('is written directly if no other file can be created in its folder', async () => {
    const contents = new Map([[target, 'old']]);
    const files = filesWith(contents, (path) => (path === target ? undefined : failure('NoPermissions')));
    await writeWhole(files, uriOf(target), bytes);
    expect([...contents]).toEqual([[target, 'new']]);
  });

  it('leaves no copy if the file refuses the write', async () => {
    const contents = new Map([[target, 'old']]);
    const files = filesWith(contents, (path) => (path === target ? failure('NoPermissions') : undefined));
    await expect(writeWhole(files, uriOf(target), bytes)).rejects.toThrow(/^NoPermissions\.$/);
    expect([...contents]).toEqual([[target, 'old']]);
  });

  it('has its new content in a copy that the error and the next read name, if it is cut off', async () => {
    const contents = new Map([[target, 'old']]);
    const files = filesWith(contents, (path) => (path === target ? failure('Unknown') : undefined));
    await expect(writeWhole(files, uriOf(target), bytes)).rejects.toThrow('is in run.hatrace.pending-write.');
    expect(contents.get(`${target}.pending-write`)).toBe('new');
    expect(await describeUnfinished(files, uriOf(target))).toContain('is in run.hatrace.pending-write.');
  });
});
