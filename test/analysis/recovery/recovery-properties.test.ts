/** Appends the steps of a recovery to random runs as text, and holds them against plain simulation. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { findRecovery, servicesDownIn, stepInterval_ms } from '../../../src/analysis/recovery/recovery';
import { runResult } from '../../../src/analysis/result/result';
import { observedState } from '../../../src/run/observed';
import { endState } from '../../../src/run/state';
import { clusterOf } from '../../support/design';
import { hasFixedCases, propertyRuns } from '../../support/property-runs';
import { runOf } from '../../support/result';
import { anyDesign, anyDesignWithInfrastructure } from '../any-design';
import { anyActions } from '../any-scenario';

it('restores what it says, with steps that are not refused', { timeout: 600_000 }, () => {
  const kinds = new Set<string>();
  const designs = fc.oneof(anyDesign, anyDesignWithInfrastructure);
  const property = fc.property(designs, anyActions, (design, actionsFor) => {
    const actions = actionsFor(clusterOf(design));
    const [cluster, run] = runOf(design, actions.join(';'));
    const recovery = findRecovery(cluster, run);
    if (!recovery) return;
    const { steps, staysDown } = recovery;
    const restores = [...recovery.restores, ...recovery.restoredWorkloads];
    for (const { kind } of steps) kinds.add(kind);
    const start_ms = steps[0]?.action.time_ms ?? 0;
    const lines = steps.map(({ action }, index) => `at ${start_ms + index * stepInterval_ms}ms ${action.text}`);
    const [same, recovered] = runOf(design, [...actions, ...lines].join(';'));
    const { refused, dataLoss } = runResult(same, recovered);
    const namesOf = (some: readonly { readonly name: string }[]) => some.map(({ name }) => name);

    expect(refused.filter(({ action }) => action.time_ms >= start_ms).map(({ refusal }) => refusal.text)).toEqual([]);
    const failovers = steps.filter((step) => step.kind === 'force failover');
    expect(namesOf(failovers)).toEqual([...new Set(namesOf(failovers))]);
    for (const failover of failovers) {
      const without = lines.filter((_, index) => steps[index] !== failover);
      const down = servicesDownIn(...runOf(design, [...actions, ...without].join(';')));
      expect(down.length, `without ${failover.action.text}`).toBeGreaterThan(staysDown.length);
    }
    expect(restores.length).toBeGreaterThan(0);
    expect(namesOf(restores.filter((one) => observedState(same, endState(recovered), one) !== 'online'))).toEqual([]);
    expect(namesOf(servicesDownIn(same, recovered))).toEqual(namesOf(staysDown));
    expect(dataLoss.map(({ time_ms }) => time_ms).filter((time_ms) => time_ms >= start_ms)).toEqual(
      steps.filter(({ mayLoseData }) => mayLoseData).map(({ action }) => action.time_ms),
    );
  });
  fc.assert(property, { numRuns: propertyRuns(200) });
  if (hasFixedCases)
    expect([...kinds]).toEqual(expect.arrayContaining(['force quorum', 'force failover', 'online group']));
});
