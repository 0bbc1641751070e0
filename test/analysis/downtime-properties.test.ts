/** Holds the parts of a downtime against the outages, for random designs and scenarios. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { waitPeriods } from '../../src/analysis/downtime/periods';
import { partsOfRun } from '../../src/analysis/downtime/run';
import { settingsOfPeriod } from '../../src/analysis/downtime/settings';
import { runSubject } from '../../src/analysis/result/subject';
import { downtimeRows } from '../../src/presentation/downtime/rows';
import { memberOfSubject } from '../../src/run/applications';
import { historyOf } from '../../src/run/history';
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

it('a start is charged to a resource that starts during it, and for at least as long as any other of its role', () => {
  const property = fc.property(cases, ({ text, actions }) => {
    const [cluster, run] = runOf(text, actions);
    const periods = partsOfRun(cluster, run).flatMap((part) => (part.why === 'starting' ? part.periods : []));
    for (const period of periods) {
      const { from_ms, to_ms } = period;
      const [charged] = settingsOfPeriod({ ...period, cluster, run, events: [] });
      const resource = charged?.attribute === 'online_time' && cluster.resources.get(charged.name.toLowerCase());
      if (!resource || charged.kind !== 'resource') continue;
      const startingTime = ({ name }: { readonly name: string }): number =>
        sumBy(run.events, ({ id, time_ms }) => {
          const isStarting = historyOf(run).at(id).get('resource', name, 'state') === 'online_pending';
          const overlap_ms = Math.min(to_ms, run.events[id]?.time_ms ?? Infinity) - Math.max(from_ms, time_ms);
          return isStarting ? Math.max(0, overlap_ms) : 0;
        });
      const ofRole = cluster.resources.all.filter(({ group }) => group === resource.group);
      expect(startingTime(resource)).toBeGreaterThan(0);
      expect(startingTime(resource)).toBe(Math.max(...ofRole.map(startingTime)));
    }
  });
  fc.assert(property, { numRuns: propertyRuns(200) });
});
