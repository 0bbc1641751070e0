// @module-tag slow

import { describe, expect, it } from 'vitest';
import { Counterparts } from '../../../src/analysis/changes/counterparts';
import { addedFaults } from '../../../src/analysis/changes/same-failures';
import { designsVerdict } from '../../../src/presentation/compare-designs';
import { designsView, gridOfDesigns } from '../../../src/presentation/compare-table';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';
import { compare, effectsOf } from '../../support/effects';

const names = { a: 'A', b: 'B' };

const san = `cluster C { version = "2025"  quorum { witness = "account" } }
node N1 { memory = 64GB }
node N2 { memory = 64GB }
storage S { kind = fibre_channel }
disk V { storage = S  size = 1TB  shared_volume = true  volume "C:/ClusterStorage/V" }
group VM { virtual_machine VM { memory = 8GB  virtual_switches = ["Guests"]  vhd "C:/ClusterStorage/V/vm.vhdx" } }`;
const pool = san.replace('fibre_channel', 'storage_spaces_direct');
const replicated = `${san.replace('size = 1TB', '$&  replica Copy')}\nstorage Copy { kind = fibre_channel }`;
const mixed = `${pool}
storage Array { kind = fibre_channel }
disk W { storage = Array  size = 1TB  shared_volume = true  volume "C:/ClusterStorage/W" }`;

const requiring = (text: string, kind: string): string =>
  text.replace('version', `must_survive = [node, ${kind}]  version`);

const networks = `${san}\nnetwork LAN { virtual_switches = ["Guests"] }\nnetwork HB { role = cluster }`;
const adapters = 'adapter P1 { switch = S1  networks = [LAN] }  adapter P2 { switch = S2  networks = [LAN] }';
const cabled = `${networks.replaceAll('64GB', `64GB  ${adapters}`)}\nswitch S1\nswitch S2`;

const inPlaces = (kind: string): string =>
  `${san.replace(/node N(\d) \{/g, `$& ${kind} = Room$1`)}\n${kind} Room1\n${kind} Room2`;

it.each([
  // designs | a | b | added in a | added in b
  ['an array and a pool', san, pool, [], ['V', 'S']],
  ['two pools', pool, pool, [], []],
  ['a pool that must survive its volumes', requiring(pool, 'disk'), pool, [], ['V']],
  ['a pool beside an array', mixed, pool, ['V', 'S'], ['V', 'S']],
  ['a disk with a replica', san, replicated, [], ['V']],
  ['a network with adapters in one', networks, cabled, [], ['LAN']],
  ['a network with adapters in both', cabled, cabled, [], []],
  ['a network that one must survive', cabled, requiring(cabled, 'network'), ['LAN'], []],
])('a comparison adds failures to %s', (_, a, b, inA, inB) => {
  const counterparts = new Counterparts(clusterOf(a), clusterOf(b));
  const added = [counterparts.before, counterparts.after].map((cluster) => addedFaults(cluster, counterparts));
  expect(added.map((faults) => faults.map(({ name }) => name))).toEqual([inA, inB]);
});

describe('what only one design would try', () => {
  it.each([
    // designs | a | b | kinds that end alike
    ['a pool', san, pool, /disk|storage|loss of [VS]\b|[VS] is lost/],
    ['a required pool', requiring(pool, 'storage'), pool, /disk|any one storage|now survives/],
    ['a move into a pool', mixed.replace('V/vm', 'W/vm'), mixed, /disk|storage|is lost/],
    ['a replica', san, replicated, /disk|loss of V\b|V is lost/],
    ['adapters', networks, cabled, /any one network|LAN fails/],
  ])('is no effect of %s', (_, a, b, alike) => {
    const lines = [effectsOf(a, b), effectsOf(b, a)].flatMap(({ worse, better }) => [...worse, ...better]);
    const aboutFailures = lines.filter(({ text }) => !/^(New|Resolved) warning/.test(text));
    expect(aboutFailures.map(({ text }) => text).filter((text) => alike.test(text))).toEqual([]);
  });

  it('makes neither an array nor a pool safer', () => {
    expect(designsVerdict(compare(san, pool), names)).toMatchObject({
      headline: 'Neither design is safer against single failures',
      sentence: 'Both survive any one node, but neither survives the loss of a storage.',
    });
  });

  it('says when a failure takes all copies', () => {
    const row = designsView(compare(san, pool), names).rows.find(({ label }) => label === 'Any one storage');
    expect([row?.a.text, row?.b.text]).toEqual(['VM stays down', 'VM stays down if all copies fail']);
  });

  it.each([
    // a | b | headline
    [inPlaces('site'), inPlaces('rack'), 'B may be less safe than A'],
    [inPlaces('site'), san, 'B is less safe than A'],
    [inPlaces('rack'), san, 'B is less safe than A'],
  ])('is not known for sites and racks (%#)', (a, b, title) => {
    expect(designsVerdict(compare(a, b), names).headline).toBe(title);
  });
});

it('a required failure that is no longer tested is not survived', () => {
  const tight = requiring(inPlaces('site'), 'site').replace('node N2 { site = Room2', 'node N2 { site = Room1');
  const withoutSites = `${tight}\nnode N3 { memory = 64GB }\nnode N4 { memory = 64GB }`;
  expect(effectsOf(tight, withoutSites).better).toEqual([]);
  const { rows } = designsView(compare(tight, withoutSites), names);
  expect(rows.find(({ label }) => label === 'Single points of failure')?.b.text).toBe('1: S, maybe more');
});

it('a network with adapters is not among those that a design survives', () => {
  const iscsi = (paths: string): string =>
    `${cabled.replace('fibre_channel', `iscsi  networks = [${paths}]`)}\nnetwork I1 { role = none }\nnetwork I2 { role = none }`;
  expect(designsVerdict(compare(iscsi('I1'), iscsi('I1, I2')), names).sentence).toBe(
    'It does not survive the loss of network I1; B survives any one network without adapters.',
  );
});

it.each([
  // old | new | column | what its cell says about the old design
  [pool, san, 'disk v', 'Before: this was not tested.'],
  [san, inPlaces('site'), 'site room1', 'Before: this was not tested.'],
  [
    san.replace('group VM {', '$& owner = N1'),
    san.replace('group VM {', '$& owner = N2'),
    'node n2',
    'Before: VM was not affected.',
  ],
])('a changed cell only says what was tried (%#)', (before, after, column, expected) => {
  const grid = runToEnd(gridOfDesigns(clusterOf(before), clusterOf(after)));
  expect(grid?.rows[0]?.cells[column]?.before).toBe(expected);
});
