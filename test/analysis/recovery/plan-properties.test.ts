/** Properties of recovery plans. What they expect comes from the generator, and not from the model. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { later, statusOf, worstStatus, type RecoveryOption } from '../../../src/analysis/recovery/option';
import { figureNames } from '../../../src/analysis/targets/misses';
import type { Cluster } from '../../../src/model/cluster';
import { dataHoldersOf } from '../../../src/model/copies';
import { sumBy } from '../../../src/util/arrays';
import { clusterOf } from '../../support/design';
import { planAfter } from '../../support/plan';
import { propertyRuns } from '../../support/property-runs';
import { anyRestores, copies } from '../any-restores';

function optionsByName(cluster: Cluster, faults: readonly string[]): (name: string) => RecoveryOption {
  const plan = planAfter(cluster, faults);
  const members = [...dataHoldersOf(cluster), ...cluster.applications.all];
  return (name) =>
    members
      .filter((member) => member.name === name)
      .map(plan.of)
      .reduce(later);
}

it('nothing serves before what it needs, and no destination restores more than its speed allows', () => {
  const anyFaults = fc.subarray(['storage Left', 'storage Right', 'rack Annex'], { minLength: 1 });
  const property = fc.property(anyRestores, anyFaults, ({ text, services, controllers }, faults) => {
    const optionOf = optionsByName(clusterOf(text), faults);
    const backAt = (name: string): number => optionOf(name).downtime.ms;
    const copied = services.filter(
      ({ name, kind }) => !kind.startsWith('guest') && optionOf(name).copy && !optionOf(name).downtime.missing,
    );
    for (const { name, kind } of copied)
      if (kind === 'share' && optionOf(name).method === 'backup')
        expect(backAt(name), name).toBeGreaterThanOrEqual(backAt('P0'));
    const withOwnCopy = copied.filter(({ name }) => !optionOf(name).waitsFor);
    for (const { name, startsAfter, isController } of withOwnCopy) {
      if (startsAfter) expect(backAt(name), name).toBeGreaterThanOrEqual(backAt('P0'));
      if (!isController && controllers.length > 0)
        expect(backAt(name), name).toBeGreaterThanOrEqual(Math.min(...controllers.map(backAt)));
    }
    const restores = withOwnCopy.flatMap(({ name, kind, gb }) => {
      const { server, mbps } = copies[optionOf(name).copy?.name as keyof typeof copies];
      return mbps && kind !== 'share' ? { server, end_ms: backAt(name), ms: (gb * 2 ** 30 * 8) / (mbps * 1000) } : [];
    });
    const repair_ms = (faults.includes('rack Annex') ? 9 : 3) * 3_600_000;
    for (const { server, end_ms } of restores) {
      const done = restores.filter((other) => other.server === server && other.end_ms <= end_ms);
      expect(repair_ms + sumBy(done, ({ ms }) => ms), server).toBeLessThanOrEqual(end_ms + 1);
    }
  });
  fc.assert(property, { numRuns: propertyRuns(100) });
});

it('no target is met if all places of the data and all copies fail together', () => {
  const property = fc.property(anyRestores, ({ text, services }) => {
    const cluster = clusterOf(text);
    for (const { name, places } of services) {
      const option = optionsByName(cluster, places)(`${name}App`);
      const statuses = figureNames.map((figure) => statusOf(option, figure, { rto_ms: 1e12, rpo_ms: 1e12 }));
      expect(worstStatus(statuses), name).not.toBe('met');
    }
  });
  fc.assert(property, { numRuns: propertyRuns(20) });
});
