import { linkSync, mkdtempSync, readdirSync, readFileSync, statSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { put, run, soundDesign, temporaryFolder } from '../run';

const folder = temporaryFolder();
const design = put(folder, 'main.hacluster', soundDesign);
const inventory = put(folder, 'list.csv', 'Server name,Cores,Memory (In MB)\nWEB,2,1024\n');

type Files = Readonly<Record<string, string>>;

function folderWith(files: Files): string {
  const own = mkdtempSync(path.join(folder, 'case-'));
  for (const [name, content] of Object.entries(files)) put(own, name, content);
  return own;
}

function contentsOf(own: string): Files {
  return Object.fromEntries(readdirSync(own).map((name) => [name, readFileSync(path.join(own, name), 'utf8')]));
}

const formatTo = (own: string, name: string) => run(['format', design, '-o', path.join(own, name)]);

describe('-o keeps a copy of the file that it replaces', () => {
  it.each<readonly [string, ...string[]]>([
    ['other.hacluster', 'format', design],
    ['other.hacluster', 'capacity', design, '--format', 'design'],
    ['other.hacluster', 'import', inventory],
    ['other.hacluster', 'import', inventory, '--format', 'json'],
    ['VMS.CSV', 'export', design, '--to', 'csv'],
    ['vms.xlsx', 'export', design, '--to', 'csv'],
    ['build.ps1', 'export', design],
    ['collected.json', 'simulate', design, '--at', '0s fail node HostA', '--format', 'json'],
    ['collected.json', 'compare', design, design, '--format', 'json'],
    ['collected.json', 'graph', design, '--format', 'json'],
    ['notes', 'maintenance', design],
  ])('%s with %s', async (name, ...args) => {
    const own = folderWith({ [name]: 'mine' });
    const output = path.join(own, name);
    const { stderr } = await run([...args, '-o', output]);
    expect(stderr).toContain(`Replaced ${output}. Its old content is in ${output}.bak.\n`);
    expect(contentsOf(own)[`${name}.bak`]).toBe('mine');
    expect(contentsOf(own)[name]).not.toBe('mine');
  });
});

describe('the copy', () => {
  it.each<readonly [string, string, Files, string | undefined]>([
    ['a new file', 'a.json', {}, undefined],
    ['the same content', 'a.json', { 'a.json': soundDesign }, undefined],
    ['a blank file', 'a.json', { 'a.json': ' \r\n' }, undefined],
    ['an image of another program', 'a.SVG', { 'a.SVG': 'old' }, 'a.SVG.bak'],
    ['a page of another program', 'a.html', { 'a.html': 'old' }, 'a.html.bak'],
    ['earlier copies', 'a.json', { 'a.json': 'old', 'a.json.bak': 'one', 'a.json.bak2': 'two' }, 'a.json.bak3'],
    ['an equal copy', 'a.json', { 'a.json': 'old', 'a.json.bak': 'one', 'a.json.bak2': 'old' }, 'a.json.bak2'],
    ['a copy', 'a.json.bak', { 'a.json.bak': 'old' }, 'a.json.bak.bak'],
  ])('with %s', async (_, name, before, copy) => {
    const own = folderWith(before);
    const { stderr } = await formatTo(own, name);
    expect(contentsOf(own)).toEqual({ ...before, [name]: soundDesign, ...(copy && { [copy]: 'old' }) });
    expect(stderr).toBe(
      copy ? `Replaced ${path.join(own, name)}. Its old content is in ${path.join(own, copy)}.\n` : '',
    );
  });

  it.each([
    ['a.html', 'export', '--to', 'html'],
    ['a.svg', 'graph'],
    ['a.png', 'graph'],
  ])('is not made of the %s that %s has written', async (name, command, ...options) => {
    const own = folderWith({});
    await run([command, design, ...options, '-o', path.join(own, name)]);
    await formatTo(own, name);
    expect(contentsOf(own)).toEqual({ [name]: soundDesign });
  });

  it('is not made by --write', async () => {
    const own = folderWith({ 'a.hacluster': soundDesign.replaceAll(' = ', '  =  ') });
    await run(['format', '--write', path.join(own, 'a.hacluster')]);
    expect(contentsOf(own)).toEqual({ 'a.hacluster': soundDesign });
  });
});

describe.skipIf(process.platform === 'win32')('links and permissions', () => {
  it('a link is written through', async () => {
    const own = folderWith({ 'a.hacluster': 'old' });
    symlinkSync('a.hacluster', path.join(own, 'link.svg'));
    await formatTo(own, 'link.svg');
    expect(contentsOf(own)).toEqual({ 'a.hacluster': soundDesign, 'link.svg': soundDesign, 'link.svg.bak': 'old' });
  });

  it.each([
    ['symbolic', symlinkSync],
    ['hard', linkSync],
  ])('a %s link to the file is not its copy', async (_, link) => {
    const own = folderWith({ 'a.csv': 'old' });
    link(path.join(own, 'a.csv'), path.join(own, 'a.csv.bak'));
    await formatTo(own, 'a.csv');
    expect(contentsOf(own)['a.csv.bak2']).toBe('old');
  });

  it('the copy is private', async () => {
    const own = folderWith({ 'a.csv': 'old' });
    await formatTo(own, 'a.csv');
    expect(statSync(path.join(own, 'a.csv.bak')).mode & 0o777).toBe(0o600);
  });
});
