import { locatorOf } from '../../interchange/diagnostics';
import type { Diagnostic } from '../../interchange/diagnostics';
import { runToJson } from '../../interchange/run-json';
import type { Cluster } from '../../model/cluster';
import type { RunInput } from '../../run/input';
import { simulate as run } from '../../simulation/simulate';
import { Unusable, answer, json } from '../call';
import type { CommandOutcome, SimulateCall } from '../call';
import { readToRun } from '../design';
import { readSource } from '../files';
import { inputOfActions, inputOfName, refuseProblems } from '../scenario';
import { diagnosticLines } from '../text/diagnostics';
import { runText } from '../text/run';

const usage = 'Use --scenario NAME or --at "0s fail node NAME"';

/** The input the call asks for; the names in it are looked up in the design. */
function inputOf({ scenario, at, file }: SimulateCall, cluster: Cluster): RunInput {
  if (scenario !== undefined) return inputOfName(cluster, scenario, file);
  const input = inputOfActions(at, '--at');
  refuseProblems(cluster, input, file);
  return input;
}

function refused(call: SimulateCall, name: string, input: RunInput, errors: readonly Diagnostic[]): CommandOutcome {
  if (call.format === 'json') return answer(json({ version: 1, scenario: input.scenario, events: [], errors }), false);
  const lines = [...diagnosticLines({ file: name, diagnostics: errors }), 'Not simulated: fix these errors first.', ''];
  return answer(lines.join('\n'), false);
}

/** `hacluster simulate`: one run, as a time line or as data. */
export function simulate(call: SimulateCall, stdin: Uint8Array): CommandOutcome {
  const { scenario, at, format, until, seed, file } = call;
  if (scenario === undefined && at.length === 0)
    throw new Unusable(`simulate needs a scenario or an action. ${usage}.`);
  if (scenario !== undefined && at.length > 0) throw new Unusable(`--scenario and --at cannot be combined. ${usage}.`);
  const { design, errors } = readToRun(readSource(file, stdin));
  const { cluster, documents } = design;
  const input = inputOf(call, cluster);
  if (errors.length > 0) return refused(call, documents[0]?.file ?? file, input, errors);
  refuseProblems(cluster, input, file);
  const result = run(cluster, { ...input, seed: seed ?? input.seed, until_ms: until });
  const isFine = result.verdicts.every(({ passed }) => passed);
  if (format === 'json') return answer(json(runToJson(cluster, result, locatorOf(documents))), isFine);
  return answer(runText(result), isFine);
}
