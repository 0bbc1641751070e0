// @module-tag slow

import { mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { judgedDesigns, verdictIn, type DesignName, type VerdictJson } from '../judged-designs';
import { put, run, temporaryFolder } from '../run';
import { changedFile, clusters } from './real-cluster';

const root = temporaryFolder();

/** Writes designs to a new folder. */
function written(...names: readonly DesignName[]) {
  const folder = mkdtempSync(path.join(root, 'designs'));
  return { folder, files: names.map((name) => put(folder, `${name}.hacluster`, judgedDesigns[name])) };
}

interface FilesJson {
  readonly verdict: VerdictJson;
  readonly files: readonly { readonly file: string; readonly verdict: VerdictJson }[];
}

async function jsonOf(...args: readonly string[]): Promise<FilesJson> {
  return JSON.parse((await run([...args, '--format', 'json'])).stdout) as FilesJson;
}

describe.each([
  ['verify', 'C survives any one node'],
  ['targets', 'DB meets its targets'],
])('%s with several designs', (command, headline) => {
  it.each<readonly [readonly DesignName[], DesignName, number, string]>([
    // designs | the worst | exit status | last line
    [['green'], 'green', 0, '√ 1 design passed, 0 failed.'],
    [['green', 'ignoring'], 'ignoring', 0, '! 2 designs passed, 0 failed.'],
    [['doubted', 'green', 'ignoring'], 'doubted', 1, '! 2 designs passed, 1 failed.'],
    [['doubted', 'green', 'red'], 'red', 1, '× 1 design passed, 2 failed.'],
    [['green', 'unreadable'], 'unreadable', 1, '× 1 design passed, 1 failed.'],
  ])('judges the folder of %j like %s', async (names, worst, expectedStatus, lastLine) => {
    const { folder, files } = written(...names);
    const { stdout, status } = await run([command, folder, '--verbose']);
    expect([status, stdout.trimEnd().split('\n').at(-1)]).toEqual([expectedStatus, lastLine]);

    const alone = await Promise.all(files.map((file) => jsonOf(command, file)));
    const together = await run([command, folder, '--format', 'json']);
    expect(together.status).toBe(expectedStatus);
    expect(JSON.parse(together.stdout)).toEqual({
      version: 2,
      verdict: alone[names.indexOf(worst)]?.verdict,
      files: alone.map((answer, index) => ({ ...answer, version: undefined, file: files[index] })),
    });
  });

  it('prints one line for each design that passes, and then the whole answers of the others', async () => {
    const [red = '', green = '', unreadable = '', ignoring = ''] = written(
      'red',
      'green',
      'unreadable',
      'ignoring',
    ).files;
    expect((await run([command, red, green, unreadable, ignoring])).stdout).toBe(
      [
        `√ ${green}: ${headline}.`,
        `! ${ignoring}: ${headline}, but 'boot_time = 8m' is ignored.`,
        '',
        `${red}:`,
        (await run([command, red])).stdout,
        `${unreadable}:`,
        (await run([command, unreadable])).stdout,
        '× 2 designs passed, 2 failed.\n',
      ].join('\n'),
    );
  });

  it('marks each line in a terminal', async () => {
    const { stdout } = await run([command, written('green', 'ignoring').folder], '', { columns: 300, hasColor: false });
    expect(stdout.match(/^[√!×](?= )/gm)).toEqual(['√', '!', '!']);
  });

  it('searches subfolders, and judges neither an included file nor a file twice', async () => {
    const { folder, files } = written('green');
    const branch = path.join(folder, 'site');
    mkdirSync(branch);
    put(branch, 'part.hacluster', 'node D { memory = 64GB }');
    const main = put(branch, 'main.hacluster', `${judgedDesigns.green}include "part.hacluster"`);
    const answer = await jsonOf(command, folder, ...files);
    expect(answer.files.map(({ file }) => file)).toEqual([...files, main]);
  });

  it('reads one of them from standard input', async () => {
    const { stdout, status } = await run([command, ...written('green').files, '-'], judgedDesigns.red);
    expect([status, stdout]).toEqual([1, expect.stringContaining('1 design passed, 1 failed.')]);
  });

  it.each<readonly [string, (folder: string, files: readonly string[]) => readonly string[], string]>([
    ['--apply for a folder', (folder) => [folder, '--apply', 'Allow B to own DB'], '--apply changes one design.'],
    ['--apply for two files', (_, files) => [...files, '--apply', 'Allow B to own DB'], '--apply changes one design.'],
    ['a missing file', (folder) => [folder, path.join(folder, 'none.hacluster')], 'there is no such file'],
    ['an empty folder', (folder) => [folder, written().folder], 'there is no .hacluster file'],
  ])('refuses %s', async (_, argumentsOf, message) => {
    const { folder, files } = written('red', 'green');
    const { status, stdout, stderr } = await run([command, ...argumentsOf(folder, files)]);
    expect([status, stdout, stderr]).toEqual([2, '', expect.stringContaining(message)]);
    expect(files.map((file) => readFileSync(file, 'utf8'))).toEqual([judgedDesigns.red, judgedDesigns.green]);
  });
});

describe('targets skips a design without tiers', () => {
  it.each<readonly [readonly DesignName[], number, string, string]>([
    [['green', 'withoutTier'], 0, 'green', '√ 1 design passed, 0 failed, 1 skipped.'],
    [['red', 'withoutTier'], 1, 'red', '× 0 designs passed, 1 failed, 1 skipped.'],
    [['withoutTier'], 0, 'none', '0 designs passed, 0 failed, 1 skipped.'],
  ])('in the folder of %j', async (names, expectedStatus, mark, lastLine) => {
    const { folder, files } = written(...names);
    const { stdout, status } = await run(['targets', folder]);
    expect([status, stdout.trimEnd().split('\n').at(-1)]).toEqual([expectedStatus, lastLine]);
    const answer = await jsonOf('targets', folder);
    expect([answer.verdict.mark, answer.files.map(({ file }) => file)]).toEqual([mark, files.slice(0, -1)]);
  });

  it('unless it is the only file', async () => {
    const { status, stderr } = await run(['targets', ...written('withoutTier').files]);
    expect([status, stderr]).toEqual([2, expect.stringContaining('has a tier')]);
  });
});

describe('verify with several files', () => {
  it('names the design that only --strict fails', async () => {
    const { folder } = written('green');
    const idle = put(folder, 'idle.hacluster', judgedDesigns.green.replaceAll(/^(?:group|scenario).*/gm, ''));
    expect((await run(['verify', folder])).status).toBe(0);
    const { stdout, status } = await run(['verify', folder, '--strict']);
    expect(status).toBe(1);
    expect(stdout.slice(stdout.indexOf(`${idle}:\n`))).toContain('--strict fails, because the design has no role');
    expect(verdictIn((await run(['verify', folder, '--strict', '--format', 'json'])).stdout).passes).toBe(false);
  });

  it('takes the files of real clusters', async () => {
    const { folder } = written();
    const healthy = put(folder, 'healthy.json', changedFile(clusters.pair.file, {}));
    const damaged = put(folder, 'damaged.json', changedFile(clusters.pair.file, { 'Resources.0.State': 'Failed' }));
    const { verdict, files } = await jsonOf('verify', healthy, damaged);
    expect([verdict.mark, files.map((answer) => answer.verdict.passes)]).toEqual(['red', [true, false]]);
  });
});
