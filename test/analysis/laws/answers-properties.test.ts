/** Law 4: the page, the side bar, the report, the command and a run give one answer. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { faultsKey } from '../../../src/analysis/failures/faults';
import { allDown, isFatal, isUntested, type Outcome } from '../../../src/analysis/failures/outcome';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { runResult } from '../../../src/analysis/result/result';
import { reportedFailures } from '../../../src/analysis/report/failures';
import { verdictForRun } from '../../../src/analysis/result/verdict';
import { verifyTolerance } from '../../../src/analysis/tolerance/verify';
import { faultKinds } from '../../../src/model/kinds';
import { analyzeDesign, verdictOfDesign } from '../../../src/presentation/grid/page';
import { clusterReport } from '../../../src/presentation/report/content';
import { failureVerdicts } from '../../../src/presentation/side-bar/verdicts';
import { firstLines, pageWords, verdictView } from '../../../src/presentation/stated-verdict';
import { namedVerdict } from '../../../src/presentation/tolerance/design-verdict';
import { verdictOnFailures } from '../../../src/presentation/tolerance/single-faults';
import { runToEnd } from '../../../src/util/slices';
import { expectCompared } from '../../support/compared';
import { designOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { anyDesign } from '../any-design';

const looks = { green: ['online', 'good'], amber: ['pending', 'warning'], red: ['failed', 'bad'] } as const;

function keysOf(some: readonly Pick<Outcome, 'faults'>[]): ReadonlySet<string> {
  return new Set(some.map(({ faults }) => faultsKey(faults)));
}

it('a design has one answer', () => {
  let compared = 0;
  const property = fc.property(anyDesign, (text) => {
    const design = designOf(text);
    const { cluster } = design;
    const simulator = new FailureSimulator(cluster);
    const failures = runToEnd(reportedFailures(simulator));
    const verdict = verdictOnFailures(cluster, failures);
    if (verdict.mark === 'none') return;

    const request = { failures: 1, kinds: faultKinds };
    const page = verdictView(verdictOfDesign(runToEnd(analyzeDesign(design)), []));
    const [sideBar] = failureVerdicts(cluster, failures, () => false);
    const report = clusterReport({ design, failures });
    expect([page.title, page.state, sideBar?.tone, report.mark, report.verdict]).toEqual([
      pageWords(verdict).headline,
      ...looks[verdict.mark],
      verdict.mark,
      firstLines(namedVerdict('C', verdict)).headline,
    ]);
    if (isFatal(simulator.atRest)) return;
    compared += 1;

    // The command also fails what the lists of single failures leave out.
    const listed = keysOf(failures.results);
    const among = (some: readonly Pick<Outcome, 'faults'>[]) =>
      keysOf(some.filter(({ faults }) => listed.has(faultsKey(faults))));
    const { counterexamples, untested } = runToEnd(verifyTolerance(simulator, { ...request, ordered: false }));
    expect([among(counterexamples), among(untested)]).toEqual([
      keysOf(failures.results.filter(isFatal)),
      keysOf(failures.results.filter(isUntested)),
    ]);
    for (const single of failures.results.filter((one) => isFatal(one) || isUntested(one))) {
      const run = simulator.run(single.actions);
      const { outcome } = runResult(cluster, run);
      expect(verdictForRun(cluster, run).mark).not.toBe('green');
      expect(new Set(allDown(outcome))).toEqual(new Set(allDown(single)));
      expect([...outcome.down, ...outcome.notTested]).toEqual(expect.arrayContaining([...single.notTested]));
    }
  });
  fc.assert(property, { numRuns: propertyRuns(15) });
  expectCompared(compared, 8);
});
