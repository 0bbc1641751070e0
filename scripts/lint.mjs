// Runs Oxlint, and checks the format with Prettier.
import { countsLine } from './lib/counts.mjs';
import { packageProgram, runAndRead, runMain } from './lib/run.mjs';

await runMain(async () => {
  const commands = [
    [packageProgram('oxlint', 'bin/oxlint')],
    [packageProgram('prettier', 'bin/prettier.cjs'), '--check', '--cache', '.'],
  ];
  const runs = await Promise.all(commands.map((command) => runAndRead(command, console.log)));
  const failed = runs.filter(({ code }) => code !== 0).length;
  console.log(countsLine({ passed: runs.length - failed, failed, skipped: 0 }));
  process.exitCode = failed === 0 ? 0 : 1;
});
