import { describe, expect, it } from 'vitest';
import { editDistance, nearest } from '../../src/util/text';

describe('distance of words', () => {
  it.each([
    ['group', 'group', 0],
    ['Group', 'gROUP', 0],
    ['gruop', 'group', 1],
    ['onwer', 'owner', 1],
    ['ab', 'ba', 1],
    ['abc', 'ca', 3],
    ['nod', 'node', 1],
    ['kitten', 'sitting', 3],
    ['', 'abc', 3],
    ['node', 'scenario', 4],
  ])('%s and %s: %d', (left, right, steps) => {
    expect(editDistance(left, right, 3)).toBe(steps);
    expect(editDistance(right, left, 3)).toBe(steps);
  });
});

describe('the nearest word', () => {
  it.each([
    ['gruop', ['node', 'group', 'network'], 'group'],
    ['onwer', ['priority', 'owner'], 'owner'],
    ['memroy', ['memory', 'memory_reserve'], 'memory'],
    ['HV-02', ['HV-01', 'HV-O2'], 'HV-O2'],
    ['bogus', ['node', 'group'], undefined],
  ])('of %s', (word, candidates, meant) => {
    expect(nearest(word, candidates)).toBe(meant);
  });
});
