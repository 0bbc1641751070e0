/** Law 4: the pages, the side bar, the report, the commands and a run give one answer. */
import { faultsKey } from '../../../src/analysis/failures/faults';
import { allDown, isFatal, isUntested, lostApplications, type Outcome } from '../../../src/analysis/failures/outcome';
import type { Service } from '../../../src/analysis/failures/services';
import { targetStatuses, worstStatus } from '../../../src/analysis/recovery/option';
import { runResult } from '../../../src/analysis/result/result';
import { verdictForRun } from '../../../src/analysis/result/verdict';
import { targetsNotMet } from '../../../src/analysis/rules/design/target-not-met';
import { targetsWithDoubts } from '../../../src/analysis/targets/verdict';
import { listSingleFaults, singlePointsAmong } from '../../../src/analysis/tolerance/single-faults';
import { faultKinds } from '../../../src/model/kinds';
import { availabilityVerdict, availabilityView } from '../../../src/presentation/availability';
import { analyzeDesign, verdictOfDesign } from '../../../src/presentation/grid/page';
import { gridView } from '../../../src/presentation/grid/view';
import { failureVerdicts } from '../../../src/presentation/side-bar/verdicts';
import { verdictView } from '../../../src/presentation/stated-verdict';
import { targetsView } from '../../../src/presentation/targets/table';
import { verdictOnFailures } from '../../../src/presentation/tolerance/single-faults';
import type { AvailabilityView } from '../../../src/protocol/availability';
import { availabilityAnswerOf } from '../../../src/server/features/availability';
import { distinct } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import { Answers } from '../answers';
import { holds, same, within } from '../law';
import type { Sample } from '../sample';

const looks = { green: ['online', 'good'], amber: ['pending', 'warning'], red: ['failed', 'bad'] } as const;

function keysOf(outcomes: readonly Pick<Outcome, 'faults'>[]): readonly string[] {
  return distinct(outcomes.map(({ faults }) => faultsKey(faults))).toSorted();
}

function namesOf(services: readonly Service[]): readonly string[] {
  return services.map(({ name }) => name).toSorted();
}

export function* pageSideBarAndReportHaveOneVerdict(sample: Sample) {
  const { design, cluster } = sample;
  const failures = sample.reportedFailures();
  const { mark, headline } = verdictOnFailures(cluster, failures);
  if (mark === 'none') return;
  const page = verdictOfDesign(runToEnd(analyzeDesign(design)), []);
  const [sideBar] = failureVerdicts(cluster, failures, () => false);
  yield same('the headline of the page', page.headline, headline);
  yield same('the looks of page and side bar', [verdictView(page).state, sideBar?.tone], looks[mark]);
  yield same('the mark of the report', sample.report().mark, mark);
}

export function* verifyAndTheReportListTheSameFailures(sample: Sample) {
  if (isFatal(sample.simulator().atRest)) return;
  const { results } = sample.reportedFailures();
  const { counterexamples, untested } = sample.verify(faultKinds);
  // The command also fails what the lists of single failures leave out.
  const isListed = (key: string): boolean => keysOf(results).includes(key);
  yield same('fatal', keysOf(counterexamples).filter(isListed), keysOf(results.filter(isFatal)));
  yield same('not tested', keysOf(untested).filter(isListed), keysOf(results.filter(isUntested)));
}

export function* aRunShowsWhatTheReportSaysOfItsFailure(sample: Sample) {
  const { cluster } = sample;
  if (isFatal(sample.simulator().atRest)) return;
  for (const single of sample.reportedFailures().results.filter((result) => isFatal(result) || isUntested(result))) {
    const run = sample.simulator().run(single.actions);
    const { outcome } = runResult(cluster, run);
    const { name } = single.fault;
    yield holds(`the run without ${name} is not green`, verdictForRun(cluster, run).mark !== 'green');
    yield same(`down without ${name}`, namesOf(allDown(outcome)), namesOf(allDown(single)));
    yield within(`not tested without ${name}`, single.notTested, [...outcome.down, ...outcome.notTested]);
  }
}

export function* targetsWarningsAndReportHaveOneStatus(sample: Sample) {
  const { design, cluster } = sample;
  const verdict = sample.targets();
  const { status, results } = verdict;
  if (results.length === 0) return;
  const rows = targetsView(cluster, verdict).sections.flatMap((section) => section.rows);
  const ofRows = worstStatus(rows.flatMap((row) => (row.status === 'not judged' ? [] : row.status)));
  const shown = targetsWithDoubts(cluster, verdict).status;
  yield same('the worst row', ofRows, shown);
  yield same('check is silent', runToEnd(targetsNotMet(design, sample.simulator())).length === 0, status === 'met');
  const inReport = sample.report().sections[0]?.sections?.[0]?.tables[0]?.rows.map((row) => row.at(-1)) ?? [];
  yield same(
    'the worst row of the report',
    targetStatuses.find((known) => inReport.includes(known)),
    shown,
  );
}

export function* thePageShowsTheEstimateOfTheCommand({ cluster, availability }: Sample) {
  const contentOf = ({ rows, missing, note, assumptions }: AvailabilityView) => [rows, missing, note, assumptions];
  const page = runToEnd(availabilityAnswerOf(cluster));
  yield same('the page', contentOf(page), contentOf(availabilityView(cluster, availability())));
}

export function* availabilityCountsOrNamesEachSinglePoint({ cluster, availability, simulator }: Sample) {
  const { notCounted, rated } = availability();
  const { results } = runToEnd(listSingleFaults(simulator(), faultKinds));
  const named = notCounted.map(({ fault }) => faultsKey([fault]));
  const counted = rated.map((fault) => faultsKey([fault]));
  const harmful = results.filter((result) => result.down.length + lostApplications(result).length > 0);
  yield within('single points', keysOf(singlePointsAmong(cluster, results)), [...named, ...counted]);
  yield within('named as single points', named, keysOf(harmful));
  if (named.length > 0)
    yield holds('the estimate has a mark', availabilityVerdict(cluster, availability()).mark !== 'none');
}

const cachedAnswers: Readonly<Record<string, (answers: Answers) => unknown>> = {
  verify: ({ singleFailures }) => singleFailures(),
  check: ({ simulatedFindings }) => simulatedFindings().map(({ message }) => message),
  targets: ({ cluster, targets }) => targetsView(cluster, targets()),
  'the grid': ({ grid }) => gridView(grid()),
  'the report': ({ report }) => report(),
};

function withEntries(_: string, value: unknown): unknown {
  return value instanceof Map ? [...value] : value;
}

/** The other laws share their answers, and with them the caches of the product. Each command starts without any. */
export function* coldCachesGiveTheSameAnswers(sample: Sample) {
  for (const [name, answerOf] of Object.entries(cachedAnswers))
    yield same(
      name,
      JSON.stringify(answerOf(sample), withEntries),
      JSON.stringify(answerOf(new Answers(sample.text)), withEntries),
    );
}
