import { mkdirSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { designInFolders, isInFolder, resolveFolder } from '../../../src/cli/io/folders';
import { linkFolder } from '../../support/links';
import { put, temporaryFolder } from '../run';

const rows = String.raw`
win32 | C:\Designs   | C:\Designs\Sub\a    | true
win32 | c:\jürgen    | C:/JÜRGEN/a         | true
win32 | C:\          | c:\a                | true
win32 | C:\Designs   | C:\Designs\..a      | true
win32 | C:\Designs   | D:\Designs\a        | false
win32 | C:\          | D:\a                | false
win32 | C:\Designs   | C:\Designs2\a       | false
win32 | C:\Designs   | C:\Designs\..\a     | false
win32 | C:\Designs   | \\FS\Designs\a      | false
win32 | C:\Designs   | \\.\pipe\a          | false
win32 | \\fs\designs | \\FS\Designs\a      | true
win32 | \\FS\Designs | \\FS\Other\a        | false
win32 | \\FS\Designs | \\FS2\Designs\a     | false
posix | /designs     | /Designs/a          | false
posix | /            | /a                  | true`
  .trim()
  .split('\n')
  .map((row) => row.split(/ +\| /));

it.each(rows)('on %s, %s contains %s: %s', (system, folder, file, expected) => {
  expect(String(isInFolder(folder, file, system === 'win32' ? path.win32 : path.posix))).toBe(expected);
});

const root = realpathSync(temporaryFolder());

it('on a drive whose paths the system cannot resolve, designs are read, but no link leads out of the folder', ({
  skip,
}) => {
  const inRoot = (name: string): string => path.join(root, name);
  for (const name of ['designs', 'private']) {
    mkdirSync(inRoot(name));
    put(root, `${name}/a.hacluster`, '');
  }
  skip(!linkFolder(inRoot('private'), inRoot('designs/link')), 'the file system has no links');
  const native = vi.spyOn(realpathSync, 'native').mockImplementation(() => {
    throw Object.assign(new Error('illegal operation on a directory'), { code: 'EISDIR' });
  });
  onTestFinished(() => {
    native.mockRestore();
  });

  const folders = [resolveFolder(inRoot('designs'))];
  expect(designInFolders(inRoot('designs/a.hacluster'), folders)).toBe(inRoot('designs/a.hacluster'));
  expect(() => designInFolders(inRoot('designs/link/a.hacluster'), folders)).toThrow('only .hacluster files');
  expect(() => resolveFolder(inRoot('missing'))).toThrow('cannot read');
});
