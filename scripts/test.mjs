// npm test: installs missing packages, builds, and runs the quick suites, without the tests tagged `slow`. It
// shows the failures, and the total in the last line. The whole output of each suite is in out/logs/tests.
//   --all       runs all cases, and the other suites too
//   --only unit,browser,newcomer,smoke,host,tools,pages,properties,types,lint  runs all cases of only these suites
//   --only windows  runs the suite that needs Wine, which runs only on request
//   --deep      runs the properties with new seeds instead; its options are in lib/deep-run.mjs
//   --lanes 1   runs one suite after another; by default, those after `unit` run two at a time
//   --desktop   runs the host suite in a desktop VS Code: a downloaded one, or that in VSCODE_EXECUTABLE
//   --screenshots  saves pictures of all screens in out/screenshots, not only of failures
//   --strict    counts a test that passes only at its second try as failed
//   --require-browser  fails if there is no browser, as --only does; otherwise the suites that need one are skipped
// If CI is set, failed files run a second time, because a workbench on a busy computer can exceed a test's timeout. The
// summary names each test that passes only then.
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { parseArgs, stripVTControlCharacters } from 'node:util';
import { afterSecondTry, countsLine, failuresOf, filesToRepeat, readResult, summarize } from './lib/counts.mjs';
import { deepRun } from './lib/deep-run.mjs';
import { removeTree } from './lib/file-tree.mjs';
import { PlainError } from './lib/plain-error.mjs';
import { buildProject, installProject, installWorkbench } from './lib/prepare.mjs';
import { inProject } from './lib/project.mjs';
import { runAndRead, runMain } from './lib/run.mjs';
import { howToGetChromium, installChromium } from './workbench/chromium.mjs';
import { serverNode } from './workbench/node.mjs';

/** Folders whose tests start other programs: lint, npm, PowerShell, the bundled command, scripts, or a browser. */
const tools = ['test/lint/', 'test/package/', 'test/powershell/', 'test/program/', 'test/scripts/'];
const pages = ['test/webview/'];
/** The end of the names of files that try an invariant on many or large generated designs. */
const properties = 'properties.test.ts';
/** The longest browser test has a window of its own, so it can run beside the others. */
const newcomer = 'first-failover';

/** The suites share the source files that Vitest has compiled. Each run empties this cache, which does not notice moved files. */
const compiled = inProject('out/compiled');
const reporters = ['--reporter=default', '--reporter=json'];
const vitest = [
  'node_modules/vitest/vitest.mjs',
  'run',
  ...reporters,
  '--experimental.fsModuleCache',
  `--experimental.fsModuleCachePath=${compiled}`,
];

/**
 * `files`: the folders to run, if a suite does not contain all tests that its script finds.
 * `inLane`: the suite leaves a processor free for another suite. Of these, the longest comes first; those with several
 * workers come last, to use both processors until the end.
 */
const suites = {
  types: { args: ['scripts/types.mjs'], files: [], inLane: false },
  lint: { args: ['scripts/lint.mjs'], files: [], inLane: false },
  unit: {
    args: [...vitest, ...[...tools, ...pages].map((folder) => `--exclude=${folder}**`), `--exclude=**/*${properties}`],
    files: [],
    inLane: false,
  },
  browser: { args: ['test/browser/run.mjs', `--except=${newcomer}`, '--except=smoke'], files: [], inLane: true },
  newcomer: { args: ['test/browser/run.mjs'], files: [newcomer], inLane: true },
  host: { args: ['scripts/test-host.mjs'], files: [], inLane: true },
  smoke: { args: ['test/browser/run.mjs'], files: ['smoke'], inLane: true },
  properties: { args: vitest, files: [properties], inLane: true },
  tools: { args: vitest, files: tools, inLane: true },
  pages: { args: vitest, files: pages, inLane: true },
  windows: { args: ['scripts/test-windows.mjs', ...reporters], files: [], inLane: false },
};

/** These suites run first. If one of them fails, no test is run. */
const staticChecks = new Set(['types', 'lint']);

const quick = ['types', 'unit', 'smoke'];
const all = Object.keys(suites).filter((name) => name !== 'windows');

/** Suites that do not need the build. */
const onSources = new Set([...staticChecks, 'unit', 'properties', 'windows']);

/** Suites that use the packaged extension. */
const onPackage = new Set(['browser', 'newcomer', 'smoke']);

/** Suites that need a browser. */
const inBrowser = new Set([...onPackage, 'host', 'pages']);

function options() {
  const { values } = parseArgs({
    options: {
      all: { type: 'boolean' },
      screenshots: { type: 'boolean' },
      only: { type: 'string' },
      lanes: { type: 'string', default: '2' },
      desktop: { type: 'boolean' },
      strict: { type: 'boolean' },
      'require-browser': { type: 'boolean' },
    },
  });
  const chosen = values.only?.split(',') ?? (values.all ? all : quick);
  const unknown = chosen.filter((name) => !Object.hasOwn(suites, name));
  if (unknown.length > 0) {
    throw new PlainError(`There is no suite "${unknown[0]}"; --only takes ${Object.keys(suites).join(', ')}.`);
  }
  if (values.desktop) suites.host.args.push('--desktop');
  if (values.desktop || process.env['VSCODE_EXECUTABLE']) inBrowser.delete('host');
  if (values.screenshots) process.env['HACLUSTER_SCREENSHOTS'] = '1';
  const isQuick = chosen === quick;
  process.env['HACLUSTER_QUICK'] = isQuick ? '1' : '0';
  if (isQuick) suites.unit.args.push('--tagsFilter=!slow');
  const runs = chosen.map((title) => ({ title, ...suites[title] }));
  const isBrowserRequired = values['require-browser'] === true || values.only !== undefined;
  const lanes = Math.max(1, Number(values.lanes) || 1);
  return { runs, lanes, isQuick, isStrict: values.strict === true, isBrowserRequired };
}

const logs = 'out/logs/tests';

/** @type {Map<string, number>} */
const secondsBySuite = new Map();

/** The line of a passed test or file. Other lines with a check mark can be part of a failure. */
const passedLine = /^(?:\[host\] )? *[✓✔√] .*\d ?ms\)?$/;

/**
 * Runs a suite once. Writes all of its output to a log, and shows it only after a failure.
 * @param {string} name of the log
 * @param {readonly string[]} args
 * @returns {Promise<import('./lib/counts.mjs').Result>}
 */
async function attempt(name, args) {
  const log = `${logs}/${name}.log`;
  const report = inProject(`${logs}/${name}.json`);
  const lines = [];
  const onLine = (colored) => {
    const line = stripVTControlCharacters(colored);
    lines.push(line);
    appendFileSync(inProject(log), `${line}\n`);
  };
  writeFileSync(inProject(log), '');
  removeTree(report);
  const timer = setInterval(() => console.log(`  … ${name}, ${Math.round(process.uptime())} s`), 30_000).unref();
  const start_s = process.uptime();
  const code = await runAndRead([...args, `--outputFile=${report}`], onLine);
  secondsBySuite.set(name, Math.round(process.uptime() - start_s));
  clearInterval(timer);
  const result = staticChecks.has(name) ? resultOfCheck(name, code) : readResult(code, lines.join('\n'), report);
  if (failuresOf(result).length > 0) {
    console.log([`\n── ${log} ──`, ...lines.filter((line) => !passedLine.test(line)), ''].join('\n'));
  }
  return result;
}

/** A static check counts as one test. @param {string} name @param {number} code */
const resultOfCheck = (name, code) =>
  code === 0 ? { tests: [{ file: '', name, status: 'passed' }] } : { tests: [], problem: 'found errors' };

/** @param {{ title: string, args: readonly string[], files: readonly string[] }} run */
async function suite({ title, args: [script, ...rest], files }) {
  const args = [inProject(script), ...rest];
  const secondTry = `${title}-second-try`;
  for (const ending of ['log', 'json']) removeTree(inProject(`${logs}/${secondTry}.${ending}`));
  const first = await attempt(title, [...args, ...files]);
  if (failuresOf(first).length === 0 || !process.env['CI'] || staticChecks.has(title)) return { title, ...first };
  const again = await attempt(secondTry, [...args, ...(filesToRepeat(first) ?? files)]);
  return { title, ...afterSecondTry(first, again) };
}

/** Runs suites in parallel. @param {ReturnType<typeof options>} options */
async function suitesInLanes({ runs, lanes }) {
  const left = [...runs];
  const results = [];
  const lane = async () => {
    for (let run = left.shift(); run; run = left.shift()) results.push(await suite(run));
  };
  await Promise.all(Array.from({ length: lanes }, lane));
  return results;
}

/** Builds and installs the extension, as far as the suites need it. @param {readonly string[]} titles */
async function prepareExtension(titles) {
  if (titles.some((title) => inBrowser.has(title))) installWorkbench();
  if (titles.some((title) => !onSources.has(title))) buildProject();
  if (titles.some((title) => onPackage.has(title))) {
    const { packageAndInstall } = await import('./lib/installed-workbench.mjs');
    process.env['HACLUSTER_INSTALLED'] = inProject('out/extensions');
    await packageAndInstall(process.env['HACLUSTER_INSTALLED']);
  }
}

/** @param {ReturnType<typeof options>} options */
async function runAll({ runs, lanes }) {
  const titles = runs.map(({ title }) => title);
  // A Node.js that is too old for the VS Code server is refused before the tests and the large downloads.
  if (titles.some((title) => inBrowser.has(title) && title !== 'pages')) serverNode();
  installProject();
  removeTree(compiled);
  mkdirSync(inProject(logs), { recursive: true });
  console.log(`Running ${titles.join(', ')}. The output of each suite goes to ${logs}.`);
  const results = [];
  for (const run of runs) if (staticChecks.has(run.title)) results.push(await suite(run));
  if (results.flatMap(failuresOf).length > 0) {
    console.log('No test was run. Correct these errors first.');
    return results;
  }
  for (const run of runs) if (!run.inLane && !staticChecks.has(run.title)) results.push(await suite(run));
  try {
    await prepareExtension(titles);
  } catch (error) {
    console.error(error instanceof PlainError ? error.message : error);
    return [...results, { title: 'build', tests: [], problem: 'failed, so no further suite was run' }];
  }
  return [...results, ...(await suitesInLanes({ runs: runs.filter(({ inLane }) => inLane), lanes }))];
}

/** @returns {Promise<import('./lib/counts.mjs').Counts>} */
async function runSuites() {
  const chosen = options();
  const needBrowser = chosen.runs.map(({ title }) => title).filter((title) => inBrowser.has(title));
  const skipped = needBrowser.length > 0 && !installChromium() ? needBrowser : [];
  const results = await runAll({ ...chosen, runs: chosen.runs.filter(({ title }) => !skipped.includes(title)) });
  const notRun = chosen.isBrowserRequired
    ? { tests: [], problem: 'has no browser' }
    : { tests: [{ file: '', name: 'all', status: 'skipped' }] };
  const summary = summarize([...results, ...skipped.map((title) => ({ title, ...notRun }))], chosen.isStrict);
  console.log();
  for (const line of summary.lines) console.log(line);
  console.log(`Seconds: ${[...secondsBySuite].map((entry) => entry.join(' ')).join(', ')}.`);
  if (skipped.length > 0)
    console.log(`Not run, because there is no browser: ${skipped.join(', ')}. ${howToGetChromium}`);
  if (chosen.isQuick) console.log('These are the quick tests. "npm test -- --all" also runs lint and the slow tests.');
  return summary.total;
}

let total = { passed: 0, failed: 1, skipped: 0 };
await runMain(async () => {
  total = await (process.argv.includes('--deep') ? deepRun() : runSuites());
});
process.exitCode = total.failed === 0 ? 0 : 1;
console.log(countsLine(total));
