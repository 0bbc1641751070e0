import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  linkSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  statSync,
  symlinkSync,
  watch,
} from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { useTemporaryHome } from './home';
import { bundleProgram, runShell } from './program';
import { put, run, soundDesign, temporaryFolder } from '../cli/run';

useTemporaryHome();

const folder = temporaryFolder();
let program = '';
beforeAll(async () => {
  program = await bundleProgram(folder);
}, 60_000);

/** Larger than the file size limit in the tests, and not formatted. */
const large = soundDesign + 'disk   "D"   {   storage = SAN }\n'.repeat(200);
const wordy = soundDesign.replaceAll(' = ', '  =  ');

/** Creates a folder with files. */
function folderWith(name: string, files: Readonly<Record<string, string>>): string {
  const own = path.join(folder, name);
  mkdirSync(own);
  for (const [file, content] of Object.entries(files)) put(own, file, content);
  return own;
}

function contentsOf(own: string): Readonly<Record<string, string>> {
  return Object.fromEntries(readdirSync(own).map((file) => [file, readFileSync(path.join(own, file), 'utf8')]));
}

describe.skipIf(process.platform === 'win32')('a write that stops half way leaves every file as it was', () => {
  const cases: Readonly<Record<string, { files: Record<string, string>; command: string }>> = {
    'format --write': { files: { 'a.hacluster': large }, command: 'format --write a.hacluster' },
    'fix --write': {
      files: { 'a.hacluster': `${large}node C { memory = "8 GB" }\n` },
      command: 'fix --write a.hacluster',
    },
    'the first of two files': {
      files: { 'a.hacluster': wordy, 'b.hacluster': large },
      command: 'format --write a.hacluster b.hacluster',
    },
    'a picture that is there': {
      files: { 'a.hacluster': large, 'a.svg': '<svg/>' },
      command: 'graph a.hacluster --view storage -o a.svg',
    },
    'a picture that is not there yet': {
      files: { 'a.hacluster': large },
      command: 'graph a.hacluster --view storage -o a.svg',
    },
  };
  it.each(Object.keys(cases))('%s', async (name) => {
    const { files, command } = cases[name] ?? { files: {}, command: '' };
    const own = folderWith(name, files);
    const before = contentsOf(own);
    // `ulimit` counts in blocks of 1024 bytes.
    const { code, stderr } = await runShell(`cd "$1"; ulimit -f 4; exec node "$2" ${command}`, [own, program]);
    expect(stderr).toMatch(/^hacluster: cannot write [ab]\.\w+: [^\n]+\n$/);
    expect(code).toBe(2);
    expect(contentsOf(own)).toEqual(before);
  });
});

describe('while another program has a file open', () => {
  /** Lets b.hacluster be read once, and then refuses to open it for writing, as Windows does. */
  const scanner = (refusals: number): string => `const fs = require('node:fs');
const { openSync } = fs;
let opened = 0;
fs.openSync = (file, flags, mode) => {
  const isHeld = String(file).endsWith('b.hacluster') && flags === 'r+' && opened++ > 0 && opened <= ${refusals} + 1;
  if (isHeld) throw Object.assign(new Error('EBUSY'), { code: 'EBUSY' });
  return openSync(file, flags, mode);
};`;
  const both = ['format', '--write', 'a.hacluster', 'b.hacluster'];
  const refused = 'hacluster: cannot write b.hacluster: another program uses it: try again later.\n';

  it.each<readonly [string, readonly string[], number, string, string]>([
    ['for a moment, all files are written', both, 3, soundDesign, ''],
    ['for long, no file is changed', both, Infinity, wordy, refused],
    ['for long, no copy is left', ['format', 'a.hacluster', '-o', 'b.hacluster'], Infinity, wordy, refused],
  ])('%s', (name, args, refusals, content, message) => {
    const own = folderWith(name, { 'a.hacluster': wordy, 'b.hacluster': wordy });
    const preload = put(folder, `${name}.cjs`, scanner(refusals));
    const { status, stderr } = spawnSync(process.execPath, ['--require', preload, program, ...args], {
      cwd: own,
      encoding: 'utf8',
    });
    expect([status, stderr]).toEqual([message === '' ? 0 : 2, message]);
    expect(contentsOf(own)).toEqual({ 'a.hacluster': content, 'b.hacluster': content });
  });
});

describe('an answer is never written over what it comes from', () => {
  it.each([
    ['the design', 'graph', 'a.hacluster', 'a.hacluster'],
    ['a part of it', 'graph', 'a.hacluster', 'part.hacluster'],
    ['another name of it', 'graph', 'a.hacluster', 'other.svg'],
    ['an inventory', 'import', 'vms.csv', 'vms.csv'],
  ])('%s', async (name, command, input, output) => {
    const files = {
      'a.hacluster': `include "part.hacluster"\n${soundDesign}`,
      'part.hacluster': '# nothing\n',
      'vms.csv': 'Server Name,Cores,Memory (In MB)\nweb,2,4096\n',
    };
    const own = folderWith(`over ${name}`, files);
    // Windows only lets administrators create a symbolic link to a file.
    const link = process.platform === 'win32' ? linkSync : symlinkSync;
    link(path.join(own, 'a.hacluster'), path.join(own, 'other.svg'));
    const view = command === 'graph' ? ['--view', 'storage'] : [];
    const { status, stderr } = await run([command, path.join(own, input), ...view, '-o', path.join(own, output)]);
    expect([status, stderr]).toEqual([2, expect.stringContaining('this command reads it')]);
    expect(contentsOf(own)).toMatchObject(files);
  });
});

describe.skipIf(process.platform === 'win32')('what a written file keeps', () => {
  const modeOf = (file: string): number => statSync(file).mode & 0o7777;

  it('its mode and owner', async () => {
    const file = put(folder, 'mode.hacluster', wordy);
    chmodSync(file, 0o664);
    const { uid, gid } = statSync(file);
    await run(['format', '--write', file]);
    expect(readFileSync(file, 'utf8')).toBe(soundDesign);
    expect(statSync(file)).toMatchObject({ uid, gid });
    expect(modeOf(file)).toBe(0o664);
  });

  it('the symbolic links to it', async () => {
    const own = folderWith('links', { 'real.hacluster': wordy });
    mkdirSync(path.join(own, 'deep'));
    const link = path.join(own, 'deep', 'link.hacluster');
    symlinkSync('../real.hacluster', link);
    await run(['format', '--write', link]);
    expect(lstatSync(link).isSymbolicLink()).toBe(true);
    expect(readFileSync(path.join(own, 'real.hacluster'), 'utf8')).toBe(soundDesign);
  });

  it.each(['/dev/stdout', '/dev/fd/3 3>&1'])(
    'the output of a shell is continued through %s, also if it is redirected to a file',
    async (name) => {
      const output = path.join(folder, 'redirected.txt');
      const { code } = await runShell(
        `{ echo first; node "$1" graph "$2" --view storage --format dot -o ${name}; echo last; } > "$3"`,
        [program, put(folder, 'redirected.hacluster', soundDesign), output],
      );
      expect(code).toBe(0);
      expect(readFileSync(output, 'utf8')).toMatch(/^first\ndigraph [^]*}\nlast\n$/);
    },
  );

  it('a device takes what is written to it', async () => {
    const { code, stdout } = await runShell(
      'node "$1" graph "$2" --view storage --format dot -o /dev/stdout | head -c 7',
      [program, put(folder, 'device.hacluster', soundDesign)],
    );
    expect([code, stdout]).toEqual([0, 'digraph']);
  });
});

describe.skipIf(process.platform === 'win32')('a signal while a file is written', () => {
  const huge = wordy + `# ${'x'.repeat(1000)}\n`.repeat(10_000);

  it.each(['SIGINT', 'SIGTERM', 'SIGHUP'] as const)('%s leaves one complete file', async (signal) => {
    const own = folderWith(signal, { 'a.hacluster': huge });
    const child = spawn(process.execPath, [program, 'format', '--write', 'a.hacluster'], { cwd: own });
    const closed = once(child, 'close');
    let sent = false;
    const watcher = watch(own, () => {
      sent ||= child.kill(signal);
    });
    await closed;
    watcher.close();
    expect(sent).toBe(true);
    expect(Object.keys(contentsOf(own))).toEqual(['a.hacluster']);
    expect(contentsOf(own)['a.hacluster']).toBe(huge.replace(wordy, soundDesign));
  });
});

// Administrators can write everywhere, so these tests run as another user if necessary.
const asUser = process.getuid?.() === 0 ? 'setpriv --reuid 65534 --regid 65534 --clear-groups ' : '';

describe.skipIf(process.platform !== 'linux')('what the system protects', () => {
  it.each([
    ['a read-only file', 0o444, 0o777],
    ['a folder that allows no new files', 0o666, 0o555],
  ])('%s is refused, and no other file is written', async (name, fileMode, folderMode) => {
    const open = folderWith(`beside ${name}`, { 'a.hacluster': wordy });
    const own = folderWith(name, { 'b.hacluster': wordy });
    chmodSync(folder, 0o755);
    chmodSync(open, 0o777);
    chmodSync(path.join(open, 'a.hacluster'), 0o666);
    chmodSync(path.join(own, 'b.hacluster'), fileMode);
    chmodSync(own, folderMode);
    const line = `cd "$1" && ${asUser}node "$2" format --write "$3/a.hacluster" b.hacluster`;
    const { code, stderr } = await runShell(line, [own, program, open]);
    chmodSync(own, 0o755);
    expect([code, stderr]).toEqual([
      2,
      'hacluster: cannot write b.hacluster: access is denied: check the permissions of the file and its folder.\n',
    ]);
    expect({ ...contentsOf(open), ...contentsOf(own) }).toEqual({ 'a.hacluster': wordy, 'b.hacluster': wordy });
  });

  it('a file that a link in such a folder leads to is not replaced without its copy', async () => {
    const real = folderWith('behind-link', { 'a.hacluster': wordy });
    const own = folderWith('locked-import', { 'a.csv': 'Server name,Cores,Memory (In MB)\nWEB,2,1024\n' });
    symlinkSync(path.join(real, 'a.hacluster'), path.join(own, 'a.hacluster'));
    chmodSync(path.join(real, 'a.hacluster'), 0o666);
    chmodSync(real, 0o777);
    chmodSync(own, 0o555);
    const { code, stderr } = await runShell(`cd "$1" && ${asUser}node "$2" import a.csv -o a.hacluster`, [
      own,
      program,
    ]);
    chmodSync(own, 0o755);
    expect([code, contentsOf(real)]).toEqual([2, { 'a.hacluster': wordy }]);
    expect(stderr).toContain('a.hacluster');
  });
});

it.skipIf(process.platform === 'win32')('output that a file only takes in part fails the command', async () => {
  const own = folderWith('cut', { 'a.hacluster': large });
  const line = 'cd "$1"; ulimit -f 1; exec node "$2" format a.hacluster > cut.txt';
  const { code, stderr } = await runShell(line, [own, program]);
  expect([code, stderr]).toEqual([2, expect.stringContaining('cannot write the answer')]);
});
