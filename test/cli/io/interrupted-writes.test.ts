import fs, { chmodSync, mkdtempSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { put, run, soundDesign, temporaryFolder } from '../run';

const folder = temporaryFolder();
const unformatted = `\n\n\n${soundDesign.replaceAll(' = ', '  =  ')}`;

function restoreFileSystem(): void {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
}

/** The calls that change a file fail from the call `from` on, for `length` calls. The first write that fails stops in its middle. */
async function formatWith(from: number, length: number, code = 'ENOSPC') {
  const file = put(mkdtempSync(path.join(folder, 'case-')), 'a.hacluster', unformatted);
  let calls = 0;
  for (const name of ['writeFileSync', 'ftruncateSync', 'fsyncSync', 'renameSync', 'unlinkSync'] as const) {
    const real = fs[name] as (...args: unknown[]) => void;
    vi.spyOn(fs, name).mockImplementation((...args: unknown[]) => {
      calls += 1;
      if (calls < from || calls >= from + length) return real(...args);
      const [target, bytes, options] = args;
      if (calls === from && bytes instanceof Uint8Array)
        real(target, bytes.subarray(0, 40), { ...(options as object), flush: false });
      throw Object.assign(new Error('failed'), { code });
    });
  }
  syncBuiltinESMExports();
  onTestFinished(restoreFileSystem);
  const outcome = await run(['format', '--write', file]);
  restoreFileSystem();
  return { file, outcome, hasFailed: calls >= from };
}

const calls = [1, 2, 3, 4, 5, 6, 7];

describe('a write that is cut short', () => {
  it.each(calls)('for good at call %i leaves a whole file, or the next read names one', async (from) => {
    const { file, hasFailed } = await formatWith(from, Infinity);
    expect(hasFailed).toBe(true);
    const { stderr } = await run(['check', file]);
    const whole = /whole new content is in (\S+)\. /.exec(stderr)?.[1] ?? file;
    expect([unformatted, soundDesign]).toContain(readFileSync(whole, 'utf8'));
  });

  it('has no further call', async () => {
    expect((await formatWith(calls.length + 1, Infinity)).hasFailed).toBe(false);
  });

  it.each([1, 2, 3, 4, 5, 6])('once at call %i leaves the old file and nothing else', async (from) => {
    const { file, outcome } = await formatWith(from, 1);
    expect(outcome.stderr).toContain('the disk is full');
    expect(readFileSync(file, 'utf8')).toBe(unformatted);
    expect(readdirSync(path.dirname(file))).toEqual(['a.hacluster']);
  });

  it('is repeated while another program has the new file open', async () => {
    const { file } = await formatWith(3, 2, 'EPERM');
    expect(readFileSync(file, 'utf8')).toBe(soundDesign);
  });
});

it('a replaced file is still the same file, so that it keeps its access list', async () => {
  const file = put(folder, 'same.hacluster', unformatted);
  chmodSync(file, 0o640);
  const { ino, mode } = statSync(file);
  await run(['format', '--write', file]);
  expect(readFileSync(file, 'utf8')).toBe(soundDesign);
  expect(statSync(file)).toMatchObject({ ino, mode });
});
