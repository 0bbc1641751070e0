/** Runs the shell lines of the CI jobs in the manual. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

const manual = readFileSync(path.resolve(import.meta.dirname, '../../docs/command-line.md'), 'utf8');
const [gitLab = '', azure = ''] = Array.from(manual.matchAll(/^```sh\n([^`]*)```/gm), ([, script]) => script);
const failing = (program: string): string => `git() { :; }; hacluster() { :; }; ${program}() { test "$1" = check; }`;

// GitLab runs its lines with `set -e`, and Azure Pipelines does not.
it.skipIf(process.platform === 'win32').each([
  ['GitLab', 'git', ['-ec'], gitLab],
  ['GitLab', 'hacluster', ['-ec'], gitLab],
  ['Azure Pipelines', 'hacluster', ['-c'], azure],
])('the job for %s fails if %s does, although a check passes after it', (_, program, flags, script) => {
  expect(script).toContain('hacluster compare');
  expect(spawnSync('sh', [...flags, `${failing(program)}\n${script}hacluster check designs`]).status).toBe(1);
});
