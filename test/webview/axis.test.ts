import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { textWidth } from '../../src/diagram/paint/text';
import { omittedIntervals } from '../../src/presentation/timeline/view';
import { axisOf, shrinkAxis } from '../../src/diagram/timeline/axis';
import { ticksOf, formatTick } from '../../src/diagram/timeline/ticks';
import { example, ran } from '../presentation/timeline/support';

const { view } = ran(example('two-nodes-2008'), 'HostA loses power');

/**
 * Generates event times in ascending order, and the intervals that the time line omits, as calculated by the server.
 */
const timed = fc
  .array(fc.integer({ min: 0, max: 20_000_000 }), { maxLength: 60 })
  .map((list) => list.sort((one, other) => one - other))
  .chain((times) =>
    fc.integer({ min: 0, max: 4_000_000 }).map((rest) => {
      const end_ms = (times.at(-1) ?? 0) + rest;
      return { times, end_ms, folds: omittedIntervals(times, end_ms) };
    }),
  );
const availableWidth = fc.integer({ min: 100, max: 2000 });

describe('the axis of a time line', () => {
  it('has every event in order, and finds it at its position', () => {
    fc.assert(
      fc.property(timed, availableWidth, (of, width) => {
        const axis = axisOf(of, width);
        let last = 0;
        for (const time of of.times) {
          const x = axis.xOf(time);
          expect(x).toBeGreaterThanOrEqual(last - 1e-6);
          expect(x).toBeLessThanOrEqual(axis.width);
          expect(Math.abs(axis.timeAt(x) - time)).toBeLessThan(1);
          last = x;
        }
      }),
    );
  });

  it('fills the available width or more, and its parts follow each other', () => {
    fc.assert(
      fc.property(timed, availableWidth, (of, width) => {
        const axis = axisOf(of, width);
        expect(axis.width).toBeGreaterThanOrEqual(width - 1e-6);
        axis.parts.forEach(({ left, right }, index) => {
          expect(right).toBeGreaterThanOrEqual(left);
          expect(left).toBeCloseTo(axis.parts[index - 1]?.right ?? 0);
        });
      }),
    );
  });

  it('is not wider than the space available without scrolling', () => {
    fc.assert(
      fc.property(timed, availableWidth, (of, width) => {
        const axis = shrinkAxis(axisOf(of, width), width);
        expect(axis.width).toBeLessThanOrEqual(width + 1e-6);
        expect(axis.xOf(of.end_ms)).toBeLessThanOrEqual(axis.width);
        for (const time of of.times) expect(Math.abs(axis.timeAt(axis.xOf(time)) - time)).toBeLessThan(1);
      }),
    );
  });

  it('has ticks whose labels do not overlap', () => {
    fc.assert(
      fc.property(timed, availableWidth, (of, width) => {
        let end = -Infinity;
        for (const { x, word, opens } of ticksOf(axisOf(of, width))) {
          const wide = textWidth(word, { size: 11 });
          const start = opens ? x : x - wide / 2;
          expect(start).toBeGreaterThan(end);
          end = start + wide;
        }
      }),
    );
  });

  it('gives the first seconds a wider scale if much happens in them', () => {
    const { parts } = axisOf(view, 800);
    expect(parts.filter(({ fold }) => fold)).toHaveLength(2);
    const [opening, rest] = parts;
    expect(opening).toMatchObject({ from_ms: 0, to_ms: 26_500, opens: true });
    expect(rest?.from_ms).toBe(26_500);
  });

  it('keeps the detection of a failure on the scale of the first seconds', () => {
    const axis = axisOf({ times: [0, 5000, 10_000, 20_000, 260_000], folds: [], end_ms: 340_000 }, 400);
    expect(axis.xOf(20_000)).toBeCloseTo(2 * axis.xOf(10_000));
  });

  const words: readonly (readonly [label: string, expected: string])[] = [
    [formatTick(0), '0 s'],
    [formatTick(90_000), '1 min 30 s'],
    [formatTick(3_660_000), '1 h 1 min'],
  ];
  it.each(words)('has the label %s', (label, expected) => {
    expect(label).toBe(expected);
  });
});

describe('the times that an axis leaves out', () => {
  const minute = 60_000;
  const folds: readonly (readonly [
    what: string,
    times: readonly number[],
    end: number,
    expected: readonly number[],
  ])[] = [
    ['nothing happens', [], 0, []],
    ['nothing happens for long', [], 60 * minute, [1000, 60 * minute]],
    ['less than 5 min', [0, 5 * minute - 1], 5 * minute, []],
    ['5 min', [0, 5 * minute], 5 * minute, [1000, 5 * minute]],
    ['a short tail after much', [0, 4 * minute, 8 * minute, 20 * minute], 20 * minute, [9 * minute, 20 * minute]],
    ['twice', [0, 10 * minute, 30 * minute], 30 * minute, [1000, 10 * minute, 10 * minute + 1000, 30 * minute]],
    ['up to the end', [0, 8000], 60 * minute, [9000, 60 * minute]],
  ];
  it.each(folds)('%s', (_, times, end, expected) => {
    expect(omittedIntervals(times, end)).toEqual(expected);
  });
});
