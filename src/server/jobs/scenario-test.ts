/** The background job that runs one scenario and checks its expectations. */

import {
  causesOfVerdict,
  declaredKeys,
  coverableElements,
  coveredElements,
  runScenarioInSlices,
} from '../../analysis/scenarios';
import { blockingDoubtOf } from '../../analysis/verdict/doubted-services';
import { actionPlaces } from '../../debug/playback';
import type { Place } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { formatRounded, formatTime } from '../../model/duration';
import { labelOfKind } from '../../model/kinds';
import { describeScenarioQuestion, scenarioQuestionViews } from '../../presentation/questions/scenarios';
import { statedResult } from '../../presentation/result/headline';
import { describeUntestedScenario } from '../../presentation/result/untested';
import type {
  DeclaredElementName,
  TestedScenario,
  ScenarioRefusal,
  ScenarioVerdict,
  VerdictCause,
} from '../../protocol/scenarios';
import type { ExpectationVerdict, TraceEvent, Run } from '../../run/trace';
import { rangeIn } from '../lsp/edits';

/** A request to run one scenario of a design. */
interface ScenarioTestRequest {
  readonly design: Design;
  readonly name: string;
  readonly coverage: boolean;
}

/** The result; undefined if the design does not have this scenario. */
type ScenarioTestResult = TestedScenario | ScenarioRefusal | undefined;

/** Maximum number of causes for a failed expectation. Most chains of causes are shorter. */
const maxCauses = 30;

const nowhere = { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } };

/** Returns the place of an event: the action in the scenario, or else the header of its subject's declaration. */
function placesOf(cluster: Cluster, run: Run): (event: TraceEvent) => Place | undefined {
  const actions = actionPlaces(run);
  return (event) => {
    const action = actions.get(event);
    if (action) return action;
    const keys = declaredKeys(event.subject);
    const found = coverableElements(cluster).find(({ subject }) =>
      declaredKeys(subject).some((key) => keys.includes(key)),
    );
    return found && { declaration: found.declaration, span: found.block.header };
  };
}

function* describeRun(
  { design, coverage }: ScenarioTestRequest,
  run: Run,
): Generator<unknown, TestedScenario, undefined> {
  const { cluster, documents } = design;
  const placeOf = placesOf(cluster, run);
  const causeOf = (event: TraceEvent): VerdictCause => {
    const place = placeOf(event);
    const at = place && rangeIn(documents, place);
    const text = `${formatTime(event.time_ms)}  ${event.text}`;
    return { text, time_ms: event.time_ms, uri: at?.uri ?? null, range: at?.range ?? null };
  };
  const expectationOf = ({ text, place, passed, detail }: ExpectationVerdict, index: number): ScenarioVerdict => {
    const { uri, range } = rangeIn(documents, place) ?? { uri: place.declaration.file, range: nowhere };
    const behind = passed ? [] : causesOfVerdict(cluster, run, index).slice(0, maxCauses);
    return { text, uri, range, passed, detail, causes: behind.map(causeOf) };
  };
  const passed = run.verdicts.every((verdict) => verdict.passed);
  // The Testing view has no amber mark, so a scenario must not pass there while its verdict does not.
  const doubt = passed ? blockingDoubtOf(cluster) : undefined;
  const notTested = describeUntestedScenario(cluster, run) ?? doubt?.text;
  const { mark, headline } = statedResult(cluster, run);
  return {
    kind: 'judged',
    passed,
    ...(notTested !== undefined && { notTested }),
    questions: (yield* scenarioQuestionViews(cluster, run)).map((view) => ({
      question: view.question,
      text: describeScenarioQuestion(view),
    })),
    duration_ms: run.end_ms,
    simulated: formatRounded(run.end_ms),
    headline,
    mark,
    expectations: run.verdicts.map(expectationOf),
    exercised: coverage ? coveredElements(cluster, run) : [],
  };
}

/** Runs a scenario in slices. The result contains no references to the design, so it can be sent to another thread. */
export function* testScenario(request: ScenarioTestRequest): Generator<unknown, ScenarioTestResult, undefined> {
  const { cluster, documents } = request.design;
  const scenario = cluster.scenarios.get(request.name.toLowerCase());
  if (!scenario) return undefined;
  const tried = yield* runScenarioInSlices(cluster, scenario);
  if ('run' in tried) return yield* describeRun(request, tried.run);
  const at = rangeIn(documents, tried.place);
  const uri = at?.uri ?? scenario.declaration.file;
  return { kind: 'refused', message: tried.refused, uri, range: at?.range ?? null };
}

/** Returns the declarations that a run can exercise, in the order that `exercised` refers to. */
export function declaredElements({ cluster, documents }: Design): readonly DeclaredElementName[] {
  return coverableElements(cluster).map(({ subject, declaration, block }) => {
    const at = rangeIn(documents, { declaration, span: block.header });
    const name = `${labelOfKind(subject.kind)} ${subject.name}`;
    return { name, uri: at?.uri ?? declaration.file, range: at?.range ?? nowhere };
  });
}
