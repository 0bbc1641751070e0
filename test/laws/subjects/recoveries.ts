/** Appends the steps of a recovery to its run as text, and holds them against plain simulation. */
import { servicesDownIn, stepInterval_ms } from '../../../src/analysis/recovery/recovery';
import { runResult } from '../../../src/analysis/result/result';
import { layOut } from '../../../src/cli/terminal/layout';
import { recoveryLines } from '../../../src/presentation/recovery/text';
import { recoveryView } from '../../../src/presentation/result/recovery';
import { observedState } from '../../../src/run/observed';
import { endState } from '../../../src/run/state';
import { distinct } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import { instructionsIn } from '../../presentation/recovery/designs';
import { notRestored } from '../../presentation/recovery/way-back';
import { runOf } from '../../support/result';
import { holds, none, same } from '../law';
import type { Sample } from '../sample';

function namesOf(elements: readonly { readonly name: string }[]): readonly string[] {
  return elements.map(({ name }) => name);
}

export function* aRecoveryRestoresWhatItSays(sample: Sample) {
  const recovery = sample.recovery();
  if (!recovery) return;
  const { steps, staysDown } = recovery;
  const start_ms = steps[0]?.action.time_ms ?? 0;
  const lines = steps.map(({ action }, index) => `at ${start_ms + index * stepInterval_ms}ms ${action.text}`);
  const runWith = (further: readonly string[]) => runOf(sample.text, [...sample.actions(), ...further].join(';'));
  const [cluster, run] = runWith(lines);
  const { refused, dataLoss } = runResult(cluster, run);
  const restores = [...recovery.restores, ...recovery.restoredWorkloads];
  const offline = restores.filter((subject) => observedState(cluster, endState(run), subject) !== 'online');
  yield none(
    'refused',
    refused.filter(({ action }) => action.time_ms >= start_ms).map(({ refusal }) => refusal.text),
  );
  yield holds('something is restored', restores.length > 0);
  yield none('not restored', namesOf(offline));
  yield same('down', namesOf(servicesDownIn(cluster, run)), namesOf(staysDown));
  yield same(
    'the times at which data may be lost',
    dataLoss.map(({ time_ms }) => time_ms).filter((time_ms) => time_ms >= start_ms),
    steps.filter(({ mayLoseData }) => mayLoseData).map(({ action }) => action.time_ms),
  );

  const failovers = steps.filter((step) => step.kind === 'force failover');
  yield same('forced failovers', namesOf(failovers), distinct(namesOf(failovers)));
  for (const failover of failovers) {
    const down = servicesDownIn(...runWith(lines.filter((_, index) => steps[index] !== failover)));
    yield holds(`${failover.action.text} is needed`, down.length > staysDown.length);
  }
}

export function* aRunbookSaysWhatToDoAndWarnsBeforeDataIsLost(sample: Sample) {
  const recovery = sample.recovery();
  const view = recovery && runToEnd(recoveryView(sample.cluster, sample.run()));
  if (!recovery || !view?.plan) return;
  const { steps } = view.plan;
  const instructions = steps.flatMap((step) => step.instructions);
  const warning = instructions.findIndex((instruction) => instruction.warning !== '');
  const early = instructions.slice(0, Math.max(0, warning)).flatMap(({ commands }) => commands);
  const lines = layOut(recoveryLines(view)).split('\n');
  yield same(
    'data may be lost',
    steps.some(({ mayLoseData }) => mayLoseData),
    recovery.mayLoseData,
  );
  if (recovery.steps.some(({ kind }) => kind === 'force failover')) yield holds('a step warns', warning >= 0);
  yield none(
    'forced before the warning',
    early.filter((command) => /FORCE|Quorum|Set-SR/.test(command)),
  );
  yield none('not restored on the way back', notRestored(view));
  yield none(
    'empty instructions',
    instructionsIn(view).filter(({ where, text }) => where + text === ''),
  );
  yield none(
    'lines with a gap',
    lines.filter((line) => /undefined|null|\w {2}\w| [.:,]|\w $/.test(line)),
  );
}
