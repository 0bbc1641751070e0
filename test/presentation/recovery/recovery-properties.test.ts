/** Puts the recoveries of random runs into words. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { findRecovery } from '../../../src/analysis/recovery/recovery';
import { layOut } from '../../../src/cli/terminal/layout';
import { recoveryLines } from '../../../src/presentation/recovery/text';
import { recoveryView } from '../../../src/presentation/result/recovery';
import type { RecoveryView } from '../../../src/protocol/result';
import { runToEnd } from '../../../src/util/slices';
import { anyDesign, anyDesignWithInfrastructure } from '../../analysis/any-design';
import { anyActions } from '../../analysis/any-scenario';
import { clusterOf } from '../../support/design';
import { hasFixedCases, propertyRuns } from '../../support/property-runs';
import { runOf } from '../../support/result';
import { databaseDesign, instructionsIn, recoveryAfter, replicaDesign, witnessIn } from './designs';

/** What a step takes away, the later step that restores it, and the steps of the way back that need it. */
const loans: readonly (readonly [taken: RegExp, restored: RegExp, needed: RegExp])[] = [
  [/StartupType Disabled/, /StartupType Automatic/, /^(Restore|Resume|Wait|Fail|Move) /],
  [/NodeWeight = 0/, /NodeWeight = 1/, /^(Resume|Wait|Fail|Move) /],
  [/-NoWitness|-NodeMajority/, /^Restore .*witness/, /^(Resume|Wait|Fail|Move) /],
  [/REMOVE REPLICA/, /add the replicas/, /^(Resume|Make|Fail) /],
  [/disconnect .* from the cluster/, /^Reconnect /, /^Wait for the replication/],
];

/** Returns what the way back does not restore, or only after it is needed. */
function notRestored(view: RecoveryView): readonly RegExp[] {
  const all = instructionsIn(view).map(({ title, text, commands }) => [title, text, ...commands].join('\n'));
  const start = all.length - (view.followUps.find(({ title }) => title === 'The way back')?.steps.length ?? 0);
  return loans.flatMap(([taken, restored, needed]) => {
    const first = all.slice(start).find((step) => restored.test(step) || needed.test(step)) ?? '';
    return all.slice(0, start).some((step) => taken.test(step)) && !restored.test(first) ? taken : [];
  });
}

it.each([
  [witnessIn('London', databaseDesign()), '0s fail site London'],
  [replicaDesign(), '0s fail site North'],
  [witnessIn('North', replicaDesign({ replica: '' })), '0s fail site North'],
  [
    witnessIn('North', replicaDesign({ replica: '' })).replace('site = North  nodes = [N1]', ''),
    '0s force failover of Data to SouthSAN; 1h fail site North',
  ],
])('%#: restores on the way back what the steps take away, before it is needed', (design, actions) => {
  expect(notRestored(recoveryAfter(design, actions))).toEqual([]);
});

it('says for each step what to do, and warns before data can be lost', { timeout: 600_000 }, () => {
  let described = 0;
  const property = fc.property(fc.oneof(anyDesign, anyDesignWithInfrastructure), anyActions, (design, actionsFor) => {
    const [cluster, run] = runOf(design, actionsFor(clusterOf(design)).join(';'));
    const recovery = findRecovery(cluster, run);
    const view = recovery && runToEnd(recoveryView(cluster, run));
    if (!view?.plan) return;
    described += 1;
    const { steps } = view.plan;
    const instructions = steps.flatMap((step) => step.instructions);
    const warning = instructions.findIndex((one) => one.warning !== '');
    const early = instructions.slice(0, Math.max(0, warning)).flatMap(({ commands }) => commands);

    expect(steps.some(({ mayLoseData }) => mayLoseData)).toBe(recovery?.mayLoseData);
    if (recovery?.steps.some(({ kind }) => kind === 'force failover')) expect(warning).toBeGreaterThanOrEqual(0);
    expect(early.filter((command) => /FORCE|Quorum|Set-SR/.test(command))).toEqual([]);
    expect(notRestored(view)).toEqual([]);
    expect(instructionsIn(view).filter(({ where, text }) => where + text === '')).toEqual([]);
    expect(
      layOut(recoveryLines(view))
        .split('\n')
        .filter((line) => /undefined|null|\w {2}\w| [.:,]|\w $/.test(line)),
    ).toEqual([]);
  });
  fc.assert(property, { numRuns: propertyRuns(100) });
  if (hasFixedCases) expect(described).toBeGreaterThan(0);
});
