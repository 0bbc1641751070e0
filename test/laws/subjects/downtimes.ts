/** Holds the parts of a downtime against the outages of a run. */
import { waitPeriods } from '../../../src/analysis/downtime/periods';
import { partsOfRun } from '../../../src/analysis/downtime/run';
import { settingsOfPeriod } from '../../../src/analysis/downtime/settings';
import { runSubject } from '../../../src/analysis/result/subject';
import { downtimeRows } from '../../../src/presentation/downtime/rows';
import { memberOfSubject } from '../../../src/run/applications';
import { historyOf } from '../../../src/run/history';
import { sumBy } from '../../../src/util/arrays';
import { holds, same } from '../law';
import type { Sample } from '../sample';

export function* thePartsOfADowntimeAddUp({ cluster, run }: Sample) {
  const outage_ms = runSubject(cluster, run())?.outage_ms ?? 0;
  const { rows } = downtimeRows(cluster, run());
  for (const terms of [partsOfRun(cluster, run()), rows])
    yield same(
      'the sum',
      sumBy<{ ms: number }>(terms, ({ ms }) => ms),
      outage_ms < Infinity ? outage_ms : 0,
    );
  yield holds('there are at most five rows', rows.length <= 5);
}

export function* thePeriodsOfAnOutageFollowEachOther({ cluster, run }: Sample) {
  for (const outage of run().outages.filter(({ to_ms }) => to_ms !== null)) {
    const { subject } = outage;
    const member = memberOfSubject(cluster, subject);
    const periods = member ? waitPeriods(cluster, run(), member, [outage]) : [];
    const starts = periods.map(({ from_ms }) => from_ms);
    const ends = periods.map(({ to_ms }) => to_ms);
    const refersToOther = periods.some(
      (period) =>
        period.wait?.why === 'machine' || period.wait?.why === 'members' || period.member.kind === 'application',
    );
    yield same(`the periods of ${subject.name}`, [...starts, outage.to_ms], [outage.from_ms, ...ends]);
    yield holds(`no period of ${subject.name} only refers to another service`, !refersToOther);
  }
}

export function* aStartIsChargedToTheResourceThatStartsLongest(sample: Sample) {
  const { cluster } = sample;
  const run = sample.run();
  for (const period of partsOfRun(cluster, run).flatMap((part) => (part.why === 'starting' ? part.periods : []))) {
    const [charged] = settingsOfPeriod({ ...period, cluster, run, events: [] });
    if (charged?.attribute !== 'online_time' || charged.kind !== 'resource') continue;
    const resource = cluster.resources.get(charged.name.toLowerCase());
    if (!resource) continue;
    const startingTime = ({ name }: { readonly name: string }): number =>
      sumBy(run.events, ({ id, time_ms }) => {
        const isStarting = historyOf(run).at(id).get('resource', name, 'state') === 'online_pending';
        const overlap_ms =
          Math.min(period.to_ms, run.events[id]?.time_ms ?? Infinity) - Math.max(period.from_ms, time_ms);
        return isStarting ? Math.max(0, overlap_ms) : 0;
      });
    const longest_ms = Math.max(
      ...cluster.resources.all.filter(({ group }) => group === resource.group).map(startingTime),
    );
    yield holds(`${resource.name} starts longest`, longest_ms > 0 && startingTime(resource) === longest_ms);
  }
}
