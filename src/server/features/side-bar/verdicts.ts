/** Calculates the verdicts of the side bar and runs the scenarios, in the background, for one version of a design. */

import { verdictForScenarios } from '../../../analysis/result/verdict';
import { runScenarioInSlices } from '../../../analysis/scenarios';
import { hasTargets } from '../../../analysis/targets/misses';
import type { Cluster } from '../../../model/cluster';
import type { Scenario } from '../../../model/elements';
import { capacitySummary } from '../../../presentation/capacity/verdict';
import { scenarioQuestionViews } from '../../../presentation/questions/scenarios';
import { describeResult } from '../../../presentation/result/headline';
import { describeUntestedScenario } from '../../../presentation/result/untested';
import {
  calculatingVerdict,
  capacityVerdict,
  doubtRowKey,
  outdatedVerdict,
  skippedVerdict,
  type ScenarioOutcome,
} from '../../../presentation/side-bar/verdicts';
import type { VerdictRow } from '../../../protocol/side-bar';
import { inSlices } from '../../jobs/scheduling';

/** With more roles or scenarios, the simulations would slow down typing. The user can still start them. */
const maxUnasked = { roles: 1000, scenarios: 50 } as const;

function* outcomeOf(cluster: Cluster, scenario: Scenario): Generator<unknown, ScenarioOutcome, undefined> {
  const result = yield* runScenarioInSlices(cluster, scenario);
  const { name } = scenario;
  if ('refused' in result) {
    const { mark } = verdictForScenarios(cluster, [{ name, run: undefined }]);
    return { mark, expectations: 0, failed: [result.refused] };
  }
  const { run } = result;
  const { verdicts } = run;
  const questions = yield* scenarioQuestionViews(cluster, run);
  const ofRun = describeResult(cluster, run);
  return {
    mark: verdictForScenarios(cluster, [{ name, run, questions }]).mark,
    ...(ofRun.result !== 'holds' && { remark: ofRun.headline }),
    notTested: describeUntestedScenario(cluster, run),
    questions,
    expectations: verdicts.length,
    failed: verdicts.filter(({ passed }) => !passed).map(({ text, detail }) => `Expected ${text}: ${detail}`),
  };
}

interface VerdictSources {
  /** The verdicts that the simulation of single faults gives; undefined if it was canceled. `onEarly` gets them before their open questions. */
  readonly failures: (onEarly: (rows: readonly VerdictRow[]) => void) => Promise<readonly VerdictRow[] | undefined>;
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
}

export class DesignVerdicts {
  failures: readonly VerdictRow[];
  capacity: VerdictRow;
  /** By the keys of the scenarios. */
  scenarios: ReadonlyMap<string, ScenarioOutcome> = new Map();
  /** Once this is set, nothing more is calculated. */
  isCanceled = false;

  #running = 0;

  /** The `earlier` verdicts of the same design stay until the new ones replace them. */
  constructor(
    readonly cluster: Cluster,
    sources: VerdictSources,
    earlier?: DesignVerdicts,
  ) {
    const meanwhile = (name: Parameters<typeof calculatingVerdict>[0]): VerdictRow => {
      const calculating = calculatingVerdict(name);
      const row = earlier && [...earlier.failures, earlier.capacity].find(({ key }) => key === name);
      return row && row.label !== calculating.label ? outdatedVerdict(row) : calculating;
    };
    const onEnd = (): void => {
      this.#running -= 1;
      sources.onChange();
    };
    const names = (['targets', 'tolerance', 'singlePoints'] as const).filter(
      (name) => name !== 'targets' || hasTargets(cluster),
    );
    const earlierDoubts = earlier?.failures.filter(({ key }) => key === doubtRowKey) ?? [];
    this.failures = [...earlierDoubts.map(outdatedVerdict), ...names.map(meanwhile)];
    this.capacity = meanwhile('capacity');
    const failed = (error: unknown): string => {
      sources.onError(error);
      return 'An internal error occurred. See the log.';
    };
    this.#running += 1;
    void this.#awaitFailures(sources)
      .catch((error: unknown) => {
        const reason = failed(error);
        this.failures = names.map((name) => skippedVerdict(name, reason));
      })
      .then(onEnd);
    if (cluster.groups.all.length > maxUnasked.roles) {
      this.capacity = skippedVerdict(
        'capacity',
        'This takes some time in a large design. Select the row to calculate it.',
      );
      return;
    }
    this.scenarios = new Map(
      this.#unaskedScenarios().flatMap(({ key }) => {
        const outcome = earlier?.scenarios.get(key);
        return outcome ? [[key, { ...outcome, isOutdated: true }]] : [];
      }),
    );
    this.#running += 1;
    void inSlices(
      () => this.#simulate(),
      () => !this.isCanceled,
    )
      .catch((error: unknown) => (this.capacity = skippedVerdict('capacity', failed(error))))
      .then(onEnd);
  }

  /** Stops what is still being calculated. Complete verdicts stay valid for their design. */
  cancel(): void {
    if (this.#running > 0) this.isCanceled = true;
  }

  #unaskedScenarios(): readonly Scenario[] {
    return this.cluster.scenarios.all.slice(0, maxUnasked.scenarios);
  }

  async #awaitFailures(sources: VerdictSources): Promise<void> {
    const outdated = this.failures;
    const found = await sources.failures((early) => {
      // The earlier questions keep their place until the new ones are known.
      this.failures = early.map((row) => {
        const { children, rows } = outdated.find(({ key }) => key === row.key) ?? {};
        return rows && !row.rows && row.tone !== 'bad' ? { ...row, children, rows } : row;
      });
      sources.onChange();
    });
    if (found) this.failures = found;
    else this.isCanceled = true;
  }

  *#simulate(): Generator<unknown, void, undefined> {
    const { cluster } = this;
    for (const scenario of this.#unaskedScenarios()) {
      const outcome = yield* outcomeOf(cluster, scenario);
      this.scenarios = new Map(this.scenarios).set(scenario.key, outcome);
      yield;
    }
    this.capacity = capacityVerdict(yield* capacitySummary(cluster));
  }
}
