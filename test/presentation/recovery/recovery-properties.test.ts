/** Puts the recoveries of random runs into words. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { findRecovery } from '../../../src/analysis/recovery/recovery';
import { describeRecovery } from '../../../src/presentation/recovery/recovery';
import { instructionLines } from '../../../src/presentation/recovery/text';
import { endState } from '../../../src/run/state';
import { anyDesign, anyDesignWithInfrastructure } from '../../analysis/any-design';
import { anyActions } from '../../analysis/any-scenario';
import { clusterOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { runOf } from '../../support/result';

it('says for each step what to do, on a node that runs, and whether data may be lost', { timeout: 600_000 }, () => {
  let described = 0;
  const property = fc.property(fc.oneof(anyDesign, anyDesignWithInfrastructure), anyActions, (design, actionsFor) => {
    const [cluster, run] = runOf(design, actionsFor(clusterOf(design)).join(';'));
    const recovery = findRecovery(cluster, run);
    if (!recovery) return;
    described += 1;
    const { steps, wayBack } = describeRecovery(cluster, run, recovery);
    const all = [...steps, ...wayBack.steps];
    const state = endState(recovery.run);
    const down = cluster.nodes.all.filter(({ name }) => state.get('node', name, 'state') === 'down');
    const onClusterNodes = steps.filter(({ commands }) => !commands.some((command) => command.includes('Start-VM')));

    expect(steps.map(({ loss }) => loss.startsWith('Data may be lost'))).toEqual(
      recovery.steps.map(({ mayLoseData }) => mayLoseData),
    );
    expect(steps.filter(({ mayLoseData, loss }) => mayLoseData !== loss.startsWith('Data may be lost'))).toEqual([]);
    expect(all.filter(({ commands, where, note }) => (commands.length > 0 ? where : note) === '')).toEqual([]);
    expect(onClusterNodes.filter(({ where }) => down.some(({ name }) => where.includes(` on ${name},`)))).toEqual([]);
    expect([wayBack.title, ...instructionLines(all)].filter((line) => /undefined|null|\w {2}\w/.test(line))).toEqual(
      [],
    );
  });
  fc.assert(property, { numRuns: propertyRuns(100) });
  expect(described).toBeGreaterThan(0);
});
