import { expect, it } from 'vitest';
import { wrappedLayers } from '../../src/diagram/layout/layers';

it.each([
  ['a chain', '0>1 1>2', '0 1 2'],
  ['a box that needs itself, above a cycle', '0>0 0>1 1>2 2>1', '0 2 1'],
  ['a cycle above another', '0>1 1>0 1>2 2>2', '1 0 2'],
])('puts %s above what it needs', (_, written, fromTop) => {
  const arrows = written.split(' ').map((arrow) => ({ from: Number(arrow[0]), to: Number(arrow[2]) }));
  expect(wrappedLayers([100, 100, 100], arrows, 100).flat().join(' ')).toBe(fromTop);
});
