import fc from 'fast-check';
import { expect, it } from 'vitest';
import { joinedDowntime, joinOutages, longestOutage } from '../../src/run/joined-outages';
import { totalDuration } from '../../src/run/outages';
import { propertyRuns } from '../support/property-runs';

/** Reads periods in seconds, such as `0-10 20-`. */
function outagesOf(periods: string): readonly { from_ms: number; to_ms: number | null }[] {
  return Array.from(periods.matchAll(/([\d.]+)-([\d.]*)/g), ([, from, to]) => ({
    from_ms: Number(from) * 1000,
    to_ms: to ? Number(to) * 1000 : null,
  }));
}

it.each`
  periods                  | longest     | downtime
  ${''}                    | ${0}        | ${0}
  ${'5-10'}                | ${5}        | ${5}
  ${'0-10 10-30'}          | ${30}       | ${30}
  ${'0-10 69.5-80'}        | ${80}       | ${80}
  ${'0-10 70-90'}          | ${20}       | ${30}
  ${'0-10 50-60 100-110'}  | ${110}      | ${110}
  ${'0-10 20-30 200-220'}  | ${30}       | ${50}
  ${'20-30 0-10'}          | ${30}       | ${30}
  ${'0-100 10-20 150-160'} | ${160}      | ${160}
  ${'0-10 20-'}            | ${Infinity} | ${Infinity}
`(
  'joins "$periods" to a longest outage of $longest s, and a downtime of $downtime s',
  ({ periods, longest, downtime }: { periods: string; longest: number; downtime: number }) => {
    const outages = outagesOf(periods);
    expect([longestOutage(outages) / 1000, joinedDowntime(outages) / 1000]).toEqual([longest, downtime]);
  },
);

const anyTime_ms = fc.oneof(fc.integer({ min: 0, max: 200_000 }), fc.constantFrom(59_999, 60_000));

const anyOutages = fc.array(fc.tuple(anyTime_ms, anyTime_ms)).map((times) => {
  let now_ms = 0;
  return times.map(([up_ms, down_ms]) => {
    const from_ms = now_ms + up_ms;
    now_ms = from_ms + down_ms;
    return { from_ms, to_ms: now_ms };
  });
});

it('keeps every outage, and adds exactly the times of less than a minute between them', () => {
  const property = fc.property(anyOutages, (outages) => {
    const joined = joinOutages(outages);
    const between_ms = outages.slice(1).map(({ from_ms }, index) => from_ms - (outages[index]?.to_ms ?? 0));
    const short_ms = between_ms.filter((ms) => ms < 60_000);
    expect(joined.flatMap(({ parts }) => parts)).toEqual(outages);
    expect(joined).toHaveLength(outages.length - short_ms.length);
    expect(joinedDowntime(outages)).toBe(short_ms.reduce((sum, ms) => sum + ms, totalDuration(outages)));
    expect(longestOutage(joined)).toBe(longestOutage(outages));
  });
  fc.assert(property, { numRuns: propertyRuns(200) });
});
