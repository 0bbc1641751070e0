import { parseAction } from '../language/parser/parse';
import type { AtStatement, NumberValue } from '../language/tree';
import type { Cluster } from '../model/cluster';
import { durationOf, formatDuration } from '../model/duration';
import type { Scenario } from '../model/elements';
import { formatList } from '../model/words';
import type { LaunchSettings } from '../protocol/sessions';
import { inputOfScenario, problemsOfInput } from '../run/input';
import type { RunInput, TimedAction } from '../run/input';
import type { Run } from '../run/trace';
import { simulateInSlices } from '../simulation/simulate';
import type { RunProgress } from '../simulation/simulate';
import type { SimulatedDesign } from './host';
import { DesignProblem, UserProblem } from './launch';

/** A run that is being computed: yields its progress and returns the run. */
export type RunSlices = Generator<RunProgress, Run>;

function timeOf(time: NumberValue, written: string): number {
  const ms = durationOf(time);
  if (ms === undefined) throw new UserProblem(`“${written}” is not a valid time. Enter a time such as “2h”.`);
  return ms;
}

/** A negative time, optionally after `at`. */
const negative = /^\s*(?:at\s+)?(-\d\S*)/;

/** Reports negative times. The parser would only say that they are not valid. */
function refuseNegative(written: string): void {
  const time = negative.exec(written)?.[1];
  if (time !== undefined)
    throw new UserProblem(`“${time}” is before the start of the run. The first possible time is 0s.`);
}

interface Typed {
  readonly action: Omit<TimedAction, 'time_ms'>;
  /** undefined if the user typed no time. */
  readonly time_ms: number | undefined;
}

function typedAction(written: string): Typed {
  refuseNegative(written);
  const { statement, problems }: { statement: AtStatement; problems: readonly { message: string }[] } =
    parseAction(written);
  const [problem] = problems;
  if (problem) throw new UserProblem(`“${written}” cannot be read. ${problem.message}`);
  const { action, time } = statement;
  if (!action) throw new UserProblem(`“${written}” is not a valid action. Enter an action such as “fail node HostA”.`);
  const text = written.slice(action.span.start, action.span.end);
  return { action: { phrase: action, text, place: undefined }, time_ms: time && timeOf(time, time.text) };
}

function endOf(until: string): number {
  refuseNegative(until);
  const { time } = parseAction(until).statement;
  if (time?.text !== until.trim()) throw new UserProblem(`“${until}” is not a valid time. Enter a time such as “2h”.`);
  return timeOf(time, until);
}

function scenarioNamed({ scenarios }: Cluster, name: string): Scenario {
  const found = scenarios.get(name.toLowerCase());
  if (found) return found;
  const known = scenarios.all.map((scenario) => `“${scenario.name}”`);
  throw new UserProblem(
    known.length > 0
      ? `The design has no scenario “${name}”. It has ${formatList(known)}.`
      : 'The design has no scenarios.',
  );
}

function inputFor(cluster: Cluster, { scenario, faults }: LaunchSettings): RunInput {
  if (scenario !== undefined) return inputOfScenario(scenarioNamed(cluster, scenario));
  const [only, ...others] = cluster.scenarios.all;
  if (faults.length === 0 && only && others.length === 0) return inputOfScenario(only);
  if (faults.length === 0) throw new UserProblem('Set “scenario” or “faults” in the launch configuration.');
  const actions = faults
    .map((fault): TimedAction => {
      const { action, time_ms } = typedAction(fault);
      return { ...action, time_ms: time_ms ?? 0 };
    })
    .sort((one, other) => one.time_ms - other.time_ms);
  const name = actions.map(({ text }) => text).join(', ');
  return { scenario: name, seed: 1, actions, expectations: [], until_ms: undefined };
}

function refuseProblems(cluster: Cluster, input: RunInput): void {
  const problems = problemsOfInput(cluster, input);
  if (problems.length > 0) throw new UserProblem(problems.map(({ message }) => message).join(' '));
}

/** Maximum number of errors in the message that refuses a design. */
const maxErrors = 10;

function refuseInvalid(unclear: readonly string[]): void {
  if (unclear.length === 0) return;
  const more = unclear.length - maxErrors;
  const listed = [...unclear.slice(0, maxErrors), ...(more > 0 ? [`… and ${more} more.`] : [])];
  throw new DesignProblem(`Fix these errors before you simulate the design:\n${listed.join('\n')}`);
}

/**
 * Starts the run that the launch settings describe. Throws a UserProblem if the design has errors or the settings are
 * incomplete.
 */
export function runOf({ cluster, unclear }: SimulatedDesign, settings: LaunchSettings): RunSlices {
  refuseInvalid(unclear);
  const input = inputFor(cluster, settings);
  refuseProblems(cluster, input);
  const until_ms = settings.until === undefined ? undefined : endOf(settings.until);
  return simulateInSlices(cluster, until_ms === undefined ? input : { ...input, until_ms });
}

/** An action that was added to a run, and the new run with it. */
export interface Injected {
  readonly action: TimedAction;
  readonly slices: RunSlices;
}

/**
 * Starts a new run that has one more action, at the current time or at a later time written before it. Earlier events
 * stay the same. Throws a UserProblem if the action is not possible.
 */
export function runWith(cluster: Cluster, { input }: Run, written: string, now_ms: number): Injected {
  const typed = typedAction(written.trim());
  const time_ms = typed.time_ms ?? now_ms;
  if (time_ms < now_ms) {
    const [then, now] = [formatDuration(time_ms), formatDuration(now_ms)];
    throw new UserProblem(`${then} has passed: the simulation is at ${now}. Step back first, or omit the time.`);
  }
  if (input.until_ms !== undefined && time_ms > input.until_ms)
    throw new UserProblem(`The run ends before that, at ${formatDuration(input.until_ms)}.`);
  const action: TimedAction = { ...typed.action, time_ms, apart: true };
  refuseProblems(cluster, { ...input, actions: [action], expectations: [] });
  // A run without a scenario is named after its actions.
  const isNamed = cluster.scenarios.get(input.scenario.toLowerCase()) !== undefined;
  const scenario = isNamed ? input.scenario : `${input.scenario}, ${action.text}`;
  return { action, slices: simulateInSlices(cluster, { ...input, scenario, actions: [...input.actions, action] }) };
}
