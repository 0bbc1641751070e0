import { describe, expect, it } from 'vitest';
import type * as vscode from 'vscode';
import { writeWhole, type WritableFiles } from '../../src/extension/shared/write';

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
  type = 1,
): WritableFiles {
  return {
    stat: ({ path }) => {
      if (!contents.has(path)) return Promise.reject(failure('FileNotFound'));
      return Promise.resolve({ type, ctime: 0, mtime: 0, size: 0 });
    },
    writeFile: ({ path }, bytes) => {
      const error = fails(path);
      if (error?.message !== 'NoPermissions') contents.set(path, '');
      if (error) return Promise.reject(error);
      contents.set(path, new TextDecoder().decode(bytes));
      return Promise.resolve();
    },
    rename: (from, to) => {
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

  it('is written through a symbolic link', async () => {
    const files = filesWith(new Map([[target, 'old']]), undefined, 65);
    files.rename = () => Promise.reject(new Error('The link is replaced.'));
    await expect(writeWhole(files, uriOf(target), bytes)).resolves.toBeUndefined();
  });
});
