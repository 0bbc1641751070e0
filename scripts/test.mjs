// npm test: installs missing packages, builds, and runs all suites. The last line contains the total.
//   --only unit,browser,newcomer,host,tools,pages,properties,types  runs only these suites
//   --lanes 1   runs one suite after another; by default, those after `unit` run two at a time
//   --desktop   runs the host suite in a desktop VS Code: a downloaded one, or that in VSCODE_EXECUTABLE
// If CI is set, failed files run a second time, because a workbench on a busy computer can exceed a test's timeout.
import { rmSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { afterSecondTry, countsLine, judge, readFailedIn, sum } from './lib/counts.mjs';
import { PlainError } from './lib/plain-error.mjs';
import { installProject, installWorkbench } from './lib/prepare.mjs';
import { inProject } from './lib/project.mjs';
import { runAndRead, runMain } from './lib/run.mjs';

/** Folders whose tests start other programs: npm, PowerShell, the bundled command, scripts, or a browser. */
const tools = ['test/package/', 'test/powershell/', 'test/program/', 'test/scripts/'];
const pages = ['test/webview/'];
/** The end of the names of files that try an invariant on many or large generated designs. */
const properties = 'properties.test.ts';
/** The longest browser test has a window of its own, so it can run beside the others. */
const newcomer = 'first-failover';

/** The suites share the source files that Vitest has compiled. Each run empties this cache, which does not notice moved files. */
const compiled = inProject('out/compiled');
const vitest = [
  'scripts/test-unit.mjs',
  '--experimental.fsModuleCache',
  `--experimental.fsModuleCachePath=${compiled}`,
];

/**
 * `files`: the folders to run, if a suite does not contain all tests that its script finds.
 * `inLane`: the suite leaves a processor free for another suite. Of these, the longest comes first; those with several
 * workers come last, to use both processors until the end.
 */
const suites = {
  unit: {
    args: [...vitest, ...[...tools, ...pages].map((folder) => `--exclude=${folder}**`), `--exclude=**/*${properties}`],
    files: [],
    inLane: false,
  },
  browser: { args: ['test/browser/run.mjs', `--except=${newcomer}`], files: [], inLane: true },
  newcomer: { args: ['test/browser/run.mjs'], files: [newcomer], inLane: true },
  host: { args: ['scripts/test-host.mjs'], files: [], inLane: true },
  properties: { args: [...vitest, '--maxWorkers=1'], files: [properties], inLane: true },
  types: { args: ['scripts/types.mjs'], files: [], inLane: true },
  tools: { args: vitest, files: tools, inLane: true },
  pages: { args: vitest, files: pages, inLane: true },
};

/** Suites that need neither the build nor the workbench. */
const onSources = new Set(['unit', 'properties', 'types']);

function options() {
  const { values } = parseArgs({
    options: { only: { type: 'string' }, lanes: { type: 'string', default: '2' }, desktop: { type: 'boolean' } },
  });
  const chosen = values.only?.split(',') ?? Object.keys(suites);
  const unknown = chosen.filter((name) => !Object.hasOwn(suites, name));
  if (unknown.length > 0) {
    throw new PlainError(`There is no suite "${unknown[0]}"; --only takes ${Object.keys(suites).join(', ')}.`);
  }
  if (values.desktop) suites.host.args.push('--desktop');
  const runs = chosen.map((title) => ({ title, ...suites[title] }));
  return { runs, lanes: Math.max(1, Number(values.lanes) || 1) };
}

/** @param {string} title */
const heading = (title) => console.log(`\n── ${title} ──`);

/**
 * Adds where a suite failed: this result is the last thing that the reader sees.
 * @param {import('./lib/counts.mjs').Judged} judged
 * @param {readonly string[]} failedIn
 */
const withPlaces = (judged, failedIn) =>
  failedIn.length === 0 ? judged : { ...judged, problem: `${judged.problem ?? 'failed'} in ${failedIn.join(', ')}` };

/** @param {{ title: string, args: readonly string[], files: readonly string[] }} run */
async function suite({ title, args: [script, ...rest], files }, prefix = '') {
  heading(title);
  const args = [inProject(script), ...rest];
  const run = await runAndRead([...args, ...files], prefix);
  const first = judge(run);
  const failedIn = readFailedIn(run.output);
  if (first.failed === 0 || !process.env['CI']) return { title, ...withPlaces(first, failedIn) };
  heading(`${title}: what failed, once more`);
  const again = judge(await runAndRead([...args, ...(failedIn.length > 0 ? failedIn : files)], prefix));
  // If the first run did not report where it failed, the whole suite was run again.
  if (failedIn.length === 0) return { title, ...again, problem: again.problem ?? `first ${first.problem}` };
  return { title, ...withPlaces(afterSecondTry(first, again), failedIn) };
}

/**
 * Runs suites in parallel. Each line of output begins with the name of its suite. @param {ReturnType<typeof options>}
 * options
 */
async function suitesInLanes({ runs, lanes }) {
  const left = [...runs];
  const results = [];
  const lane = async () => {
    for (let run = left.shift(); run; run = left.shift()) results.push(await suite(run, `${run.title} │ `));
  };
  await Promise.all(Array.from({ length: lanes }, lane));
  return results;
}

async function runAll() {
  const { runs, lanes } = options();
  installProject();
  rmSync(compiled, { recursive: true, force: true });
  const results = [];
  for (const run of runs) if (!run.inLane) results.push(await suite(run));
  const inLanes = runs.filter(({ inLane }) => inLane);
  if (runs.some(({ title }) => !onSources.has(title))) {
    installWorkbench();
    heading('build');
    const { code } = await runAndRead([inProject('scripts/build.mjs')]);
    if (code !== 0) return [...results, { title: 'build', passed: 0, failed: 1, problem: 'no further suite was run' }];
  }
  return [...results, ...(await suitesInLanes({ runs: inLanes, lanes }))];
}

let total = { passed: 0, failed: 1 };
await runMain(async () => {
  const results = await runAll();
  heading('all');
  for (const { title, problem, ...counts } of results) {
    if (problem ?? counts.passed) console.log(`${title}: ${countsLine(counts)}${problem ? ` (${problem})` : ''}`);
  }
  total = sum(results);
});
process.exitCode = total.failed === 0 ? 0 : 1;
console.log(countsLine(total));
