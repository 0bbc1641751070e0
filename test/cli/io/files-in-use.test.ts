/** Writes files while a virus scanner has the temporary file open. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { writeFiles } from '../../../src/cli/io/write';
import { temporaryFolder } from '../run';

afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

const folder = temporaryFolder();
const always = 100;

function refuse(): never {
  throw Object.assign(new Error('resource busy or locked'), { code: 'EBUSY' });
}

// prettier-ignore
it.each([
  // old content | refused renames | refused removals | content | files | message
  [undefined, 3, 0, 'new', 1, ''],
  ['old', 3, 0, 'new', 1, ''],
  ['old', always, always, 'new', 2, 'overwritten in place'],
  [undefined, always, 3, undefined, 0, 'another program uses it'],
  [undefined, always, always, undefined, 1, 'another program uses it'],
])('a file with %j, after %i refused renames and %i refused removals, has %j', (old, renames, removals, content, files, message) => {
  const own = fs.mkdtempSync(path.join(folder, 'case-'));
  const file = path.join(own, 'new.ps1');
  if (old !== undefined) fs.writeFileSync(file, old);
  vi.spyOn(Atomics, 'wait').mockReturnValue('timed-out');
  for (let count = 0; count < renames; count += 1) vi.spyOn(fs, 'renameSync').mockImplementationOnce(refuse);
  for (let count = 0; count < removals; count += 1) vi.spyOn(fs, 'unlinkSync').mockImplementationOnce(refuse);
  // Test files share their modules, so the writer may have imported these functions already.
  syncBuiltinESMExports();
  vi.stubEnv('TMPDIR', folder);

  let warnings = '';
  const writes = [{ file, bytes: Buffer.from('new'), isEdit: true as const }];
  const { status, stderr } = writeFiles({ status: 0, stdout: '', stderr: '', writes }, (text) => (warnings += text));
  vi.unstubAllEnvs();

  expect(status).toBe(content === undefined ? 2 : 0);
  expect(stderr + warnings).toEqual(message === '' ? '' : expect.stringContaining(message));
  expect(fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : undefined).toBe(content);
  expect(fs.readdirSync(own)).toHaveLength(files);
});
