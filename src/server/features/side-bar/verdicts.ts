/** Calculates the verdicts of the side bar and runs the scenarios, in the background, for one version of a design. */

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
  skippedVerdict,
  type ScenarioOutcome,
} from '../../../presentation/side-bar/verdicts';
import type { VerdictRow } from '../../../protocol/side-bar';
import { inSlices } from '../../jobs/scheduling';

/** With more roles or scenarios, the simulations would slow down typing. The user can still start them. */
const maxUnasked = { roles: 1000, scenarios: 50 } as const;

function* outcomeOf(cluster: Cluster, scenario: Scenario): Generator<unknown, ScenarioOutcome, undefined> {
  const result = yield* runScenarioInSlices(cluster, scenario);
  if ('refused' in result) return { expectations: 0, failed: [result.refused] };
  const { verdicts } = result.run;
  const { mark, headline } = describeResult(cluster, result.run);
  return {
    ...(mark !== 'green' && { remark: headline }),
    notTested: describeUntestedScenario(cluster, result.run),
    questions: yield* scenarioQuestionViews(cluster, result.run),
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
  capacity = calculatingVerdict('capacity');
  /** By the keys of the scenarios. */
  readonly scenarios = new Map<string, ScenarioOutcome>();
  /** Once this is set, nothing more is calculated. */
  isCanceled = false;

  constructor(
    readonly cluster: Cluster,
    sources: VerdictSources,
  ) {
    const names = (['targets', 'tolerance', 'singlePoints'] as const).filter(
      (name) => name !== 'targets' || hasTargets(cluster),
    );
    this.failures = names.map(calculatingVerdict);
    const failed = (error: unknown): string => {
      sources.onError(error);
      return 'An internal error occurred. See the log.';
    };
    void this.#awaitFailures(sources)
      .catch((error: unknown) => {
        const reason = failed(error);
        this.failures = names.map((name) => skippedVerdict(name, reason));
      })
      .then(sources.onChange);
    if (cluster.groups.all.length > maxUnasked.roles) {
      this.capacity = skippedVerdict(
        'capacity',
        'This takes some time in a large design. Select the row to calculate it.',
      );
      return;
    }
    void inSlices(
      () => this.#simulate(),
      () => !this.isCanceled,
    )
      .catch((error: unknown) => (this.capacity = skippedVerdict('capacity', failed(error))))
      .then(sources.onChange);
  }

  async #awaitFailures(sources: VerdictSources): Promise<void> {
    const found = await sources.failures((early) => {
      this.failures = early;
      sources.onChange();
    });
    if (found) this.failures = found;
    else this.isCanceled = true;
  }

  *#simulate(): Generator<unknown, void, undefined> {
    const { cluster } = this;
    for (const scenario of cluster.scenarios.all.slice(0, maxUnasked.scenarios)) {
      this.scenarios.set(scenario.key, yield* outcomeOf(cluster, scenario));
      yield;
    }
    this.capacity = capacityVerdict(yield* capacitySummary(cluster));
  }
}
