import { expect, it } from 'vitest';
import { volumeSizeFor } from '../../src/model/free-space';

const gb = 1024 ** 3;

it.each([
  [4000, undefined, 5000],
  [4000, 0, 4000],
  [100, 30, 143],
  [0.5, 20, 1],
  [0, 20, 0],
])('%d GB with %s per cent free space need a volume of %d GB', (contents, freeSpace, size) => {
  expect(volumeSizeFor(contents * gb, freeSpace)).toBe(size * gb);
});
