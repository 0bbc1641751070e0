import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { put, run, runInTerminal, temporaryFolder } from '../run';

const folder = temporaryFolder();

/** An escape sequence, its single-character form, a bell, a delete character, and a change of text direction. */
const evil = '\u001b[2J\u009b31m\u0007\u007f\u202e';
const obeyed = /[^\P{Cc}\t\n]|[\u202A-\u202E\u2066-\u2069]/u;

const design = `cluster "C${evil}" { version = "2022" }
node "A${evil}" { memory = 8GB  mtbf = 1000h }
node "B${evil}" { memory = 8GB }
group "G${evil}" { virtual_machine "VM${evil}" { memory = 1GB  vhd "C:\\${evil}.vhd" } }
scenario "S${evil}" {
  at 0s fail node "A${evil}"
  expect "VM${evil}" offline
}
`;

/** Windows allows no characters below the space in the name of a file. */
const allowedName = (name: string): string => (process.platform === 'win32' ? name.replace(/[^ -\uFFFF]/g, '') : name);
const file = put(folder, allowedName(`a${evil}\n.hacluster`), `${design}\nnodes "${evil}" { }\n`);
const running = put(folder, allowedName(`b${evil}.hacluster`), design);

describe('control characters from a file never reach the terminal', () => {
  it.each<readonly [string, readonly string[]]>([
    ['check', [file]],
    ['check', [file, '--format', 'json']],
    ['check', [file, '--format', 'sarif']],
    ['fix', [file]],
    ['fix', [file, '--format', 'json']],
    ['format', [file, '--check']],
    ['test', [file]],
    ['test', [running]],
    ['test', [running, '--reporter', 'junit']],
    ['simulate', [running, '--scenario', `S${evil}`]],
    ['simulate', [running, '--scenario', `T${evil}`]],
    ['simulate', [running, '--scenario', `S${evil}`, '--format', 'json']],
    ['simulate', [running, '--scenario', `S${evil}`, '--verbose']],
    ['test', [running, file]],
    ['compare', [running, running]],
    ['explain', [evil]],
    ['verify', [running, '--moves']],
    ['cutsets', [running, '--of', `VM${evil}`]],
    ['availability', [running]],
    ['capacity', [running]],
    ['maintenance', [running]],
    ['maintenance', [running, '--format', 'scenario']],
    ['graph', [running, '--view', 'storage', '--format', 'dot']],
    ['graph', [running, '--view', 'storage', '--format', 'mermaid']],
    ['graph', [running, '--view', 'storage', '--format', 'svg']],
    ['graph', [running, '--view', 'storage', '--format', 'json']],
    ['check', [path.join(folder, `none${evil}`)]],
    [`check${evil}`, []],
  ])('%j %j', async (command, args) => {
    for (const { stdout, stderr } of [await run([command, ...args]), await runInTerminal([command, ...args])]) {
      expect(stdout + stderr).not.toBe('');
      expect(obeyed.exec(stdout + stderr)).toBeNull();
    }
  });
});
