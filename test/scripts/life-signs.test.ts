import { spawnSync } from 'node:child_process';
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { removeTree } from '../../scripts/lib/file-tree.mjs';

const module = new URL('../../scripts/lib/life-signs.mjs', import.meta.url).href;

/** Blocks, as npm does, until the size of the folder has been printed, for at most two minutes. */
const program = `
  import { readFileSync } from 'node:fs';
  import { withLifeSigns } from ${JSON.stringify(module)};
  const [folder, printed] = process.argv.slice(2);
  const block = () => {
    for (let tries = 0; tries < 1200 && !readFileSync(printed, 'utf8').includes('3 MB'); tries += 1)
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
  };
  withLifeSigns(folder, block, 0.05);
`;

it('an installation shows its progress while npm blocks the script', () => {
  const scratch = mkdtempSync(path.join(tmpdir(), 'life-signs-'));
  const printed = path.join(scratch, 'printed.txt');
  const folder = path.join(scratch, 'node_modules');
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'package.bin'), new Uint8Array(3_000_000));
  const output = openSync(printed, 'w');
  const script = path.join(scratch, 'run.mjs');
  writeFileSync(script, program);
  const { status } = spawnSync(process.execPath, [script, folder, printed], { stdio: ['ignore', output, 'inherit'] });
  closeSync(output);
  expect(status).toBe(0);
  expect(readFileSync(printed, 'utf8')).toMatch(/… \d+ s, 3 MB\n/);
  removeTree(scratch);
});
