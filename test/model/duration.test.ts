import { describe, expect, it } from 'vitest';
import { formatRounded, formatTime } from '../../src/model/duration';

describe('a formatted time', () => {
  it.each([
    [0, '0 s'],
    [5000, '5.0 s'],
    [10_000, '10.0 s'],
    [11_500, '11.5 s'],
    [31_525, '31.525 s'],
    [60_000, '1 min'],
    [65_000, '1 min 5.0 s'],
    [1_800_000, '30 min'],
    [3_661_000, '1 h 1 min 1.0 s'],
  ])('of %d ms is %s', (time_ms, words) => {
    expect(formatTime(time_ms)).toBe(words);
  });
});

describe('a rounded duration', () => {
  it.each([
    [0, '0 s'],
    [20, '0.1 s'],
    [26_525, '26.5 s'],
    [59_990, '1 min'],
    [340_500, '5 min 41 s'],
    [3_599_700, '1 h'],
    [3_636_864, '1 h 1 min'],
    [48_074_000, '13 h 21 min'],
    [93_900_000, '1 d 2 h'],
  ])('of %d ms is %s', (ms, words) => {
    expect(formatRounded(ms)).toBe(words);
  });
});
