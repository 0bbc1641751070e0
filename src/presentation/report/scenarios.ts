/** Scenarios in the report of a design: whether each passes, and how its run ends. */
import type { Progress } from '../../analysis/progress';
import type { TriedScenario } from '../../analysis/result/verdict';
import { runScenario } from '../../analysis/scenarios';
import type { Cluster } from '../../model/cluster';
import { formatDuration } from '../../model/duration';
import type { Scenario } from '../../model/elements';
import { formatList } from '../../util/text';
import { describeScenarioQuestion, scenarioQuestionViews } from '../questions/scenarios';
import { describeResult } from '../result/headline';
import { describeUntestedScenario } from '../result/untested';
import type { ReportSection } from './document';

export interface ReportedScenario extends TriedScenario {
  readonly result: 'passed' | 'failed' | 'not tested' | 'no expectations';
  readonly headline: string;
  readonly actions: readonly string[];
  readonly expectations: readonly string[];
  /** The expectations that did not hold, its open questions, or why it cannot be run or is not tested. */
  readonly problems: readonly string[];
}

function* reportedScenario(cluster: Cluster, scenario: Scenario): Generator<Progress, ReportedScenario, undefined> {
  const { name } = scenario;
  const attempt = runScenario(cluster, scenario);
  if ('refused' in attempt)
    return {
      name,
      run: undefined,
      result: 'failed',
      headline: 'Cannot be run',
      actions: [],
      expectations: [],
      problems: [attempt.refused],
    };
  const { verdicts, input } = attempt.run;
  const problems = verdicts.flatMap(({ passed, text, detail }) =>
    passed ? [] : `Expected ${text}, but found: ${detail}.`,
  );
  const questions = yield* scenarioQuestionViews(cluster, attempt.run);
  const untested = describeUntestedScenario(cluster, attempt.run);
  const result = problems.length > 0 ? 'failed' : verdicts.length > 0 ? 'passed' : 'no expectations';
  return {
    name,
    run: attempt.run,
    result: untested === undefined ? result : 'not tested',
    headline: describeResult(cluster, attempt.run).headline,
    actions: input.actions.map(({ time_ms, text }) =>
      time_ms > 0 ? `after ${formatDuration(time_ms)}, ${text}` : text,
    ),
    expectations: verdicts.map(({ text }) => text),
    problems: untested === undefined ? [...problems, ...questions.map(describeScenarioQuestion)] : [untested],
  };
}

/** Runs all scenarios of a design. */
export function* reportedScenarios(cluster: Cluster): Generator<Progress, readonly ReportedScenario[], undefined> {
  const { all } = cluster.scenarios;
  const reported: ReportedScenario[] = [];
  for (const scenario of all) {
    yield { done: reported.length, total: all.length };
    reported.push(yield* reportedScenario(cluster, scenario));
  }
  return reported;
}

/** Returns the end of the headline of the report; nothing if no scenario failed. */
export function describeFailedScenarios(scenarios: readonly ReportedScenario[]): readonly string[] {
  const failed = scenarios.filter(({ result }) => result === 'failed').map(({ name }) => `“${name}”`);
  return failed.length > 0
    ? [
        `${failed.length === 1 ? 'Scenario' : 'Scenarios'} ${formatList(failed)} ${failed.length === 1 ? 'fails' : 'fail'}`,
      ]
    : [];
}

/** Returns the section *Scenarios*; nothing if the design has none. */
export function scenarioSections(scenarios: readonly ReportedScenario[]): readonly ReportSection[] {
  if (scenarios.length === 0) return [];
  const rows = scenarios.map(({ name, result, headline }) => [name, result, headline]);
  return [
    {
      title: 'Scenarios',
      lead: 'A scenario passes if all its expectations hold, even if roles stay down in its run.',
      tables: [{ head: ['Scenario', 'Result', 'Outcome of the run'], numbers: [], rows }],
      list: scenarios.flatMap(({ name, problems }) => problems.map((problem) => `“${name}”: ${problem}`)),
    },
  ];
}
