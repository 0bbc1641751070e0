/** What was not read or not tested does not pass. */
// @module-tag slow

import { mkdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { put, run, temporaryFolder } from './run';

const root = temporaryFolder();

const cluster = String.raw`cluster C { version = "2022"  quorum { witness = "\\FS\Witness" } }
server FS
network LAN
network HB { role = cluster }
node A { memory = 64GB }
node B { memory = 64GB }
`;
const role = (name: string, owner: string): string =>
  `group ${name} { owner = ${owner}  virtual_machine ${name} { memory = 40GB } }\n`;
const overloaded = cluster + role('SQL', 'A') + role('WEB', 'B');

function folderWith(name: string, files: Readonly<Record<string, string>>): string {
  const folder = path.join(root, name);
  mkdirSync(folder);
  for (const [file, text] of Object.entries(files)) put(folder, `${file}.hacluster`, text);
  return folder;
}

describe('a folder', () => {
  it.each([
    ['complete', overloaded, 'node C { memory = 128GB }', 2],
    ['nodeless', 'cluster C { version = "2022" }', 'node A  node B  node C', 1],
    ['dangling', cluster + role('SQL', 'C'), 'node C { memory = 64GB }', 1],
  ])('with an included design that is %s', async (name, base, more, tested) => {
    const folder = folderWith(name, { base, more: `include "base.hacluster"\n${more}` });
    const { stdout, stderr } = await run(['verify', folder, '--format', 'json']);
    expect((JSON.parse(stdout) as { files: unknown[] }).files).toHaveLength(tested);
    expect(stderr.includes('base.hacluster')).toBe(tested === 1);
  });

  it('names what it skips', async () => {
    const folder = folderWith('skips', { sound: cluster, '.hidden': overloaded });
    symlinkSync(folderWith('elsewhere', { overloaded }), path.join(folder, 'linked'), 'junction');
    const { stderr } = await run(['targets', folder]);
    for (const name of ['.hidden.hacluster', 'linked', 'sound.hacluster'])
      expect(stderr).toContain(`${name} is skipped`);
  });
});

it.each([
  ['UTF-16LE', (bytes: Buffer) => bytes, role('WEB', 'B'), 1],
  ['UTF-16BE', (bytes: Buffer) => bytes.swap16(), '\r\nnode C\r\n', 1],
  ['UTF-16LE', (bytes: Buffer) => bytes, '', 0],
])('a last comment in %s, followed by bytes', async (_, inOrder, appended, status) => {
  const start = inOrder(Buffer.from(`\uFEFF${cluster}# 数据库服务器不在上海 ਪੰਜਾਬੀ`, 'utf16le'));
  const file = put(root, 'two.hacluster', Buffer.concat([start, Buffer.from(appended)]));
  const outcome = await run(['check', file]);
  expect([outcome.status, outcome.stdout.includes('another encoding')]).toEqual([status, status === 1]);
});

it.each([
  ['disaster_rto = 4h', '', 1],
  ['disaster_rpo = 15m', '', 1],
  ['', '', 0],
  [
    'assumed = ["rto"]',
    'storage SAN  disk D { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V" }',
    0,
  ],
  ['', 'storage SAN  disk D { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V" }', 1],
])('targets with %j beside %j exits with %i', async (attribute, storage, status) => {
  const work =
    storage === '' ? 'generic_service S' : 'virtual_machine V { memory = 2GB  vhd "C:\\ClusterStorage\\V\\a.vhdx" }';
  const text = `${cluster}${storage}\ntier T { rto = 1h  ${attribute} }\ngroup G { tier = T  ${work} }`;
  expect((await run(['targets', '-'], text)).status).toBe(status);
});

it('a remedy does not pass while a disk is too small', async () => {
  const text = String.raw`${overloaded}storage SAN
disk D { storage = SAN  size = 10GB  shared_volume = true  volume "C:\ClusterStorage\V" }
group F { virtual_machine F { memory = 1GB  vhd "C:\ClusterStorage\V\f.vhdx" { size = 80GB } } }`;
  const { stdout } = await run(['verify', '-', '--remedies', '--format', 'json'], text);
  const { remedies } = JSON.parse(stdout) as { remedies: { title: string; passes: boolean }[] };
  expect(remedies.map(({ title, passes }) => [title.includes('enlarge D'), passes])).toEqual([
    [true, true],
    [true, true],
    [false, false],
  ]);
});

it('a setting in another spelling is not read from the end of a text', async () => {
  const { stdout } = await run(
    ['check', '-'],
    `${cluster}group G { virtual_machine V { description = it had RAM = 16GB } }`,
  );
  expect(stdout).toContain('belong to the description');
});

it('an import with tiers has no error', async () => {
  const list = put(root, 'vms.csv', 'Name,vCPU,RAM (GB),Disk (GB),Tier\nERP,4,16,100,Gold\nWEB,2,8,60,Bronze\n');
  const { stdout } = await run(['import', list, '--hosts', '2', '--host-memory', '256GB']);
  expect((await run(['check', '-'], stdout)).status).toBe(0);
});
