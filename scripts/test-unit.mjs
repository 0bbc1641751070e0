// Runs the tests that need no editor with Vitest, and prints the totals.
//   test/model/…              only some files
import { inProject } from './lib/project.mjs';
import { packageProgram, runMain, runToEnd } from './lib/run.mjs';
import { slowFiles } from './lib/slow-files.mjs';

await runMain(() => {
  const reporters = ['--reporter=default', `--reporter=${inProject('scripts/lib/vitest-reporter.mjs')}`];
  const args = ['run', ...reporters, ...process.argv.slice(2)];
  if (process.env['HACLUSTER_QUICK'] === '1')
    args.push('--tagsFilter=!slow', ...slowFiles().map((file) => `--exclude=${file}`));
  process.exitCode = runToEnd(process.execPath, [packageProgram('vitest', 'vitest.mjs'), ...args]);
});
