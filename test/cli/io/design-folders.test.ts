import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseArguments } from '../../../src/cli/parse';
import { put, run, soundDesign, temporaryFolder } from '../run';

const root = temporaryFolder();

function folderWith(name: string, files: Readonly<Record<string, string>>): string {
  const folder = path.join(root, name);
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    put(folder, file, text);
  }
  return folder;
}

async function filesOf(folder: string, command: readonly string[]): Promise<readonly string[]> {
  const { stdout } = await run([...command, folder, '--format', 'json']);
  const { files } = JSON.parse(stdout) as { files: { file: string }[] };
  return files.map(({ file }) => path.relative(folder, file).replaceAll(path.sep, '/'));
}

const including = (file: string): string => `${soundDesign}\ninclude "${file}"\n`;
const part = 'node "HostC" { memory = 8GB }\n';

describe('a folder', () => {
  const folder = folderWith('designs', {
    'a-part.hacluster': part,
    'main.hacluster': including('a-part.hacluster'),
    'sub/OTHER.HACLUSTER': soundDesign,
    'notes.txt': 'no design',
    '.git/old.hacluster': 'hidden',
    'node_modules/example.hacluster': 'installed',
  });

  it.each([
    [['check'], ['main.hacluster', 'a-part.hacluster', 'sub/OTHER.HACLUSTER']],
    [['test'], ['main.hacluster', 'sub/OTHER.HACLUSTER']],
    [
      ['format', '--check'],
      ['a-part.hacluster', 'main.hacluster', 'sub/OTHER.HACLUSTER'],
    ],
  ])('is searched by %j', async (command, files) => {
    expect(await filesOf(folder, command)).toEqual(files);
  });

  it.each([[['check']], [['test']], [['format', '--check']]])('has each file once for %j', async (command) => {
    const again = [folder, '.', 'main.hacluster'].join(path.sep);
    expect((await filesOf(folder, [...command, again])).toSorted()).toEqual(
      (await filesOf(folder, command)).toSorted(),
    );
  });

  it('keeps the design among files that include each other', async () => {
    const cycle = folderWith('cycle', {
      'a.hacluster': 'include "b.hacluster"',
      'b.hacluster': including('a.hacluster'),
    });
    expect(await filesOf(cycle, ['test'])).toEqual(['b.hacluster']);
  });

  it('fails a test with a part that no design includes', async () => {
    const { status, stdout } = await run([
      'test',
      folderWith('orphan', { 'a.hacluster': soundDesign, 'b.hacluster': part }),
    ]);
    expect(status).toBe(1);
    expect(stdout).toContain('only a part of a design');
  });
});

it.each([[['check']], [['test']], [['format', '--check']]])('%j takes the current folder', (args) => {
  expect(parseArguments(args)).toMatchObject({ call: { files: ['.'] } });
});
