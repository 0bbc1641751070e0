/** Puts the recoveries of random runs into words. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { findRecovery } from '../../../src/analysis/recovery/recovery';
import { recoveryLines } from '../../../src/presentation/recovery/text';
import { recoveryView } from '../../../src/presentation/result/recovery';
import { runToEnd } from '../../../src/util/slices';
import { anyDesign, anyDesignWithInfrastructure } from '../../analysis/any-design';
import { anyActions } from '../../analysis/any-scenario';
import { clusterOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { runOf } from '../../support/result';
import { instructionsIn } from './designs';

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
    expect(instructionsIn(view).filter(({ where, text }) => where + text === '')).toEqual([]);
    expect(recoveryLines(view).filter((line) => /undefined|null|\w {2}\w| [.:,]|\w $/.test(line))).toEqual([]);
  });
  fc.assert(property, { numRuns: propertyRuns(100) });
  expect(described).toBeGreaterThan(0);
});
