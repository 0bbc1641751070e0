import { assert, asyncProperty, integer, property } from 'fast-check';
import { expect, it } from 'vitest';
import { formatCounterexample, limitShrinking } from '../support/counterexample';

it.each([
  [[1, 'a', undefined], '[1, "a", undefined]'],
  [['"a"\nC:\\b', 2], '[<text 1>, 2]\n\n# text 1\n"a"\nC:\\b'],
  [[{ texts: ['a\nb', 'c\nd'] }], '[{ texts: [<text 1>, <text 2>] }]\n\n# text 1\na\nb\n\n# text 2\nc\nd'],
  [['a\r\nb'], '["a\\r\\nb"]'],
  [[new Set([1])], '[new Set([1])]'],
])('formats the counterexample %j', (values, expected) => {
  expect(formatCounterexample(values)).toBe(expected);
});

const sizes = integer({ min: 0, max: 1000 });
const isSmall = property(sizes, (size) => size < 5);
const isSmallLater = asyncProperty(sizes, (size) => Promise.resolve(size < 5));

it.each([
  ['a property', false, '[5]', isSmall],
  ['a property', true, '[900]', isSmall],
  ['an asynchronous property', false, '[5]', isSmallLater],
  ['an asynchronous property', true, '[900]', isSmallLater],
])('%s whose time for shrinking is over (%s) fails for %s', async (_, isOver, expected, failing) => {
  const check = async () =>
    assert<[number]>(failing, { examples: [[1], [900]], plugins: [limitShrinking(() => isOver)] });
  await expect(check).rejects.toThrow(`Case 2 fails: ${expected}`);
});
