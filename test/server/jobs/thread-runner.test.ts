import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { build } from 'esbuild';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { bundles } from '../../../scripts/lib/bundles.mjs';
import { noChoices } from '../../../src/protocol/interchange';
import { threadInterchange } from '../../../src/server/interchange/thread';
import { inlineInterchange, type InterchangeWork } from '../../../src/server/interchange/work';

const scratch = mkdtempSync(path.join(tmpdir(), 'interchange-'));
const script = path.join(scratch, 'interchange-worker.js');

beforeAll(async () => {
  const bundle = bundles.find(({ outfile }) => outfile === 'dist/interchange-worker.js');
  await build({
    absWorkingDir: path.resolve(import.meta.dirname, '../../..'),
    bundle: true,
    ...bundle,
    outfile: script,
  });
});
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

const rows = 'VM,Powerstate,Memory\nSQL,poweredOn,4096\n';
const files = [{ name: 'RVTools_tabvInfo.csv', data: Buffer.from(rows).toString('base64') }];
const text = 'cluster "C" { version = "2022" }\nnode "A" { memory = 64GB }\n';
const documents = [{ file: 'file:///c.hacluster', text }];

describe('imports and comparisons', () => {
  it.each<readonly [string, () => InterchangeWork]>([
    ['this thread', () => inlineInterchange],
    ['a thread of its own', () => threadInterchange(script)],
  ])('run in %s', async (_, make) => {
    const work = make();
    const review = work('review', { uri: 'import 1', files, choices: noChoices });
    const comparison = work('compare', { uri: 'file:///c.hacluster', files, other: null, documents });
    expect(await review).toMatchObject({
      found: expect.arrayContaining([{ count: 1, what: 'virtual machine' }]) as unknown,
    });
    expect(await comparison).toMatchObject({ comparison: { cluster: 'C', isImport: true } });
  });

  it('give way to a newer one of the same page', async () => {
    const work = threadInterchange(script);
    const params = { uri: 'import 1', files, choices: noChoices };
    const [older, newer] = [work('review', params), work('review', params)];
    expect(await older).toEqual({ refused: 'A newer request has replaced this one.' });
    expect(await newer).toMatchObject({ name: 'Cluster' });
  });
});
