/** Holds the parts of a downtime against the outages, for random designs and scenarios. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { waitPeriods } from '../../src/analysis/downtime/periods';
import { partsOfRun } from '../../src/analysis/downtime/run';
import { runSubject } from '../../src/analysis/result/subject';
import { downtimeRows } from '../../src/presentation/downtime/rows';
import { memberOfSubject } from '../../src/run/applications';
import { sumBy } from '../../src/util/arrays';
import { clusterOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { runOf } from '../support/result';
import { anyDesign, anyDesignWithInfrastructure } from './any-design';
import { anyActions } from './any-scenario';

const cases = fc
  .tuple(fc.oneof(anyDesign, anyDesignWithInfrastructure), anyActions)
  .map(([text, actionsFor]) => ({ text, actions: actionsFor(clusterOf(text)).join('\n') }));

it('the parts and the rows add up to the outages in the headline', () => {
  const property = fc.property(cases, ({ text, actions }) => {
    const [cluster, run] = runOf(text, actions);
    const outage_ms = runSubject(cluster, run)?.outage_ms ?? 0;
    const { rows } = downtimeRows(cluster, run);
    for (const terms of [partsOfRun(cluster, run), rows])
      expect(sumBy<{ ms: number }>(terms, ({ ms }) => ms)).toBe(outage_ms < Infinity ? outage_ms : 0);
    expect(rows.length).toBeLessThanOrEqual(5);
  });
  fc.assert(property, { numRuns: propertyRuns(200) });
});

it('the periods of every ended outage follow each other, and none only refers to another service', () => {
  const property = fc.property(cases, ({ text, actions }) => {
    const [cluster, run] = runOf(text, actions);
    for (const outage of run.outages.filter(({ to_ms }) => to_ms !== null)) {
      const member = memberOfSubject(cluster, outage.subject);
      const periods = member ? waitPeriods(cluster, run, member, [outage]) : [];
      const starts = periods.map(({ from_ms }) => from_ms);
      const ends = periods.map(({ to_ms }) => to_ms);
      expect([...starts, outage.to_ms]).toEqual([outage.from_ms, ...ends]);
      expect(periods.filter(({ wait }) => wait?.why === 'machine' || wait?.why === 'members')).toEqual([]);
      expect(periods.map((period) => period.member.kind)).not.toContain('application');
    }
  });
  fc.assert(property, { numRuns: propertyRuns(200) });
});
