import { expect, it } from 'vitest';
import { realisticDesign, variants } from '../../bench/realistic-design';
import { checkDesign } from '../../src/checks/check';
import { designOf } from '../support/design';
import { fixturesIn, readFixture } from '../support/fixtures';

/** Correct designs with the features of large clusters. */
const designs = [
  ...fixturesIn('generated').map((name) => ({ name, text: readFixture(name) })),
  ...variants.map((name) => ({ name, text: realisticDesign(name, 8, 100) })),
];

it.each(designs)('the design $name has no error', ({ text }) => {
  const design = designOf(text);
  expect(design.cluster.groups.all.length).toBeGreaterThan(0);
  expect(checkDesign(design).filter(({ severity }) => severity === 'error')).toEqual([]);
});
