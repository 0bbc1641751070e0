// Runs before each test file. Properties without a seed of their own try the same cases every time, unless
// HACLUSTER_SEED selects others. With HACLUSTER_PROPERTY_RUNS alone, they try new ones.
import { setTimeout } from 'node:timers/promises';
import fc from 'fast-check';
import { beforeEach } from 'vitest';
import { repeatCommand } from '../../scripts/lib/deep-report.mjs';
import { limitShrinking, readableCounterexample } from './counterexample';

const { HACLUSTER_SEED: given, HACLUSTER_PROPERTY_RUNS: runs, HACLUSTER_DEEP_END: deepEnd } = process.env;
const seed = Number(given ?? (runs === undefined ? 1 : Date.now()));
if (!Number.isSafeInteger(seed)) throw new Error(`HACLUSTER_SEED is no whole number: ${given ?? ''}`);

const longestShrinking_ms = 30_000;
/** Shrinking ends early enough for the failure to be reported before a deep run stops its workers. */
const latestShrinking_ms = Number(deepEnd ?? Infinity) - 10_000;

// Files share the fast-check of their worker.
if (fc.readConfigureGlobal().seed === undefined) {
  fc.installGlobalPlugin(readableCounterexample);
  fc.installGlobalPlugin(
    limitShrinking((failedAt_ms) => Date.now() > Math.min(failedAt_ms + longestShrinking_ms, latestShrinking_ms)),
  );
}
fc.configureGlobal({ seed });

if (deepEnd !== undefined) {
  // Vitest holds a result back for up to 100 ms, and cannot send it once the next property blocks the worker.
  let followsFailure = false;
  beforeEach(async ({ onTestFailed }) => {
    if (followsFailure) await setTimeout(250);
    followsFailure = false;
    onTestFailed(() => {
      followsFailure = true;
    });
  });
} else if (seed !== 1) {
  beforeEach(({ onTestFailed, task }) => {
    const command = repeatCommand(seed, [task.file.name], runs);
    onTestFailed(() => void process.stderr.write(`"${task.name}" failed. To repeat it: ${command}\n`));
  });
}
