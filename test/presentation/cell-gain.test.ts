/** What a remedy says that it gains in the grid of failures. */
import { expect, it } from 'vitest';
import { describeCellGain } from '../../src/presentation/remedies/cell-gain';
import { runToEnd } from '../../src/util/slices';
import { clusterOf } from '../support/design';
import { remediesOfTargets } from '../support/remedies';
import { tiered, tieredDesign, type TieredOptions } from '../support/tiered-design';

const pairs = { domain: 'domain_controllers = []  tolerates = 2', ...tiered.noTiers };
const shortRpo = 'rto = 15m  disaster_rto = 5d  disaster_rpo = 4h';
const hourly = 'server NAS\nbackup Nightly { destination = NAS  restore_speed = 1Gbps  interval = 1h }';

it.each<readonly [string, TieredOptions, TieredOptions, string | undefined]>([
  ['more memory', tiered.smallNodes, {}, 'Shop: stays down → 6 min if a node fails.'],
  [
    'more memory for two failures',
    { ...pairs, memory: '40GB' },
    pairs,
    'Shop: stays down → 64 min if several fail at once.',
  ],
  ['a backup', tiered.noCopy, {}, 'Shop: lost → 10 h if a disk fails.'],
  ['a backup without a speed', tiered.noCopy, tiered.noSpeed, 'Shop: lost → at least 8 h if a disk fails.'],
  [
    'more backups',
    { gold: shortRpo },
    { gold: shortRpo, copies: hourly },
    'Shop: lost data 24 h → 60 min if a disk fails.',
  ],
  [
    'more memory, but no backup',
    { ...tiered.smallNodes, ...tiered.noCopy },
    tiered.noCopy,
    'Shop: stays down → 6 min if a node fails.',
  ],
  ['a weaker target', tiered.slowFailover, {}, undefined],
  ['a loss', tiered.slowRestore, tiered.noCopy, undefined],
])('of %s', (_, before, after, gain) => {
  expect(runToEnd(describeCellGain(clusterOf(tieredDesign(before)), clusterOf(tieredDesign(after))))).toBe(gain);
});

it('is part of a remedy of the page', () => {
  expect(remediesOfTargets(tieredDesign(tiered.smallNodes))[0]?.cellGain).toMatch(
    /^Shop: .* → 6 min if a node fails\.$/,
  );
});
