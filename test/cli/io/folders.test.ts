import path from 'node:path';
import { expect, it } from 'vitest';
import { isInFolder } from '../../../src/cli/io/folders';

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
