// @module-tag slow

import { describe, expect, it } from 'vitest';
import { compareSafety, type SafetyComparison } from '../../../src/analysis/changes/safer';
import { designsVerdict } from '../../../src/presentation/compare-designs';
import { designsView } from '../../../src/presentation/compare-table';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';
import { effectsOf } from '../../support/effects';

const machine = (name: string, owner: string, more = ''): string =>
  `group ${name} { owner = ${owner}  virtual_machine ${name} { memory = 30GB  ${more}  vhd "C:\\ClusterStorage\\Volume1\\${name}.vhdx" } }`;

const base = `cluster HV { version = "2025"  quorum { witness = "\\\\FILES\\Witness" } }
node N1 { memory = 64GB }
node N2 { memory = 64GB }
node N3 { memory = 64GB }
storage SAN { kind = fibre_channel }
disk CSV1 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }
${machine('V1', 'N1')}
${machine('V2', 'N2')}
${machine('V3', 'N3')}
`;

const small = (memory: string): string => base.replaceAll('64GB', memory);
const large = small('128GB');
const cabled = (second: string, text = base): string =>
  `${text.replace(/(node N\d \{)/g, `$1 adapter A { switch = S1  networks = [LAN] }  adapter B { switch = ${second}  networks = [LAN] }`)}
network LAN { role = cluster_and_client }\nswitch S1\nswitch S2`;
const fourNodes = `${large}node N4 { memory = 128GB }\n`;
const stretched = (replica: string): string =>
  `${fourNodes
    .replace(/node N[12] \{/g, '$& site = East')
    .replace(/node N[34] \{/g, '$& site = West')
    .replace('storage SAN {', '$& site = East')
    .replace('shared_volume = true', `$&  replica Copy { ${replica} }`)}
site East\nsite West\nstorage Copy { kind = fibre_channel  site = West }`;

function compare(a: string, b: string): SafetyComparison {
  return runToEnd(compareSafety(clusterOf(a), clusterOf(b)));
}

const names = { a: 'A', b: 'B' };

const spread = `${large}guest_cluster ERP { members = [V1, V2]  quorum { witness = "\\\\FILES\\ERP" } }`;
const farm = `${large}nlb_cluster Shop { members = [V1, V2]  minimum = 1 }`;
const together = (text: string): string => text.replace('owner = N2', 'owner = N1');

describe('an application in two designs', () => {
  const shop = `${large}server Lic\napplication Shop { needs = V1 or V2 }`;

  it('shares the row of a failure with the application that needs it', () => {
    const both = `${shop}\napplication Portal { needs = Shop }`;
    const [first] = effectsOf(both, both.replace('V1 or V2', 'Lic')).worse;
    expect(first?.headline).toBe('If Lic fails, Shop and Portal stay down until a repair.');
  });

  it.each([
    [/^Both survive/, 'amber', shop],
    [/N1 fails, Shop is interrupted for 5 min .* in B, not at all in A/, 'amber', together(shop)],
    [/Lic fails, Shop stays down in B, not at all in A/, 'red', shop.replace('V1 or V2', 'Lic')],
  ])('is compared: %s', (detail, mark, other) => {
    const verdict = designsVerdict(compare(shop, other), names);
    expect(verdict.sentence).toMatch(detail);
    expect(verdict.mark).toBe(mark);
  });

  const plain = `${large}disk CSV2 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume2" }
application Shop { needs = V1 and V2 }`;
  const needing = (text: string, server: string): string =>
    `${text.replace('and V2', `and V2 and ${server}`)}\nserver ${server}`;
  const off = plain.replace('30GB', '30GB  state = off');
  it.each([
    ['a second disk', plain, plain.replace('Volume1\\V2', 'Volume2\\V2'), ['b CSV2']],
    ['the only server', plain, needing(plain, 'Lic'), ['b Lic']],
    ['a second server', needing(needing(plain, 'Lic'), 'Fax'), needing(plain, 'Lic'), ['a Fax']],
    ['a renamed disk', plain, plain.replace('CSV1', 'Data'), []],
    ['switches that one leaves out', plain, cabled('S1', plain), []],
    ['down anyway', off, needing(off, 'Lic'), []],
  ])('stays down after more failures, or not: %s', (_, a, b, expected) => {
    expect(compare(a, b).interruptions.map(({ side, fault }) => `${side} ${fault.name}`)).toEqual(expected);
  });

  it('is named in the headline and in the cell of a switch that only keeps it down', () => {
    const switches = `${plain}\nswitch Edge\nserver Printer { switch = Edge }`;
    const comparison = compare(needing(switches, 'Lic'), `${needing(switches, 'Lic')} { switch = Edge }`);
    expect(designsVerdict(compare(plain, needing(plain, 'Lic')), names).headline).toBe(
      'B leaves Shop down after more failures',
    );
    expect(designsVerdict(comparison, names).sentence).toBe('A may only look better because it leaves out switch.');
    expect(designsView(comparison, names).rows.find(({ label }) => label === 'Any one switch')?.b).toEqual({
      state: 'pending',
      text: 'Shop stays down',
    });
  });
});

describe('a design that leaves a fact out', () => {
  const iscsi = `${large.replace('fibre_channel', 'iscsi').replaceAll('30GB', '30GB  virtual_switches = ["G"]')}
network LAN { virtual_switches = ["G"] }\nnetwork HB { role = cluster }\nnetwork I { role = none }`;
  const instance = (before: string, more = ''): string =>
    `${base.slice(0, base.indexOf(before))}group SQL { resource S { type = "SQL Server"  ${more} } }`;

  it.each([
    ['the network of a storage', iscsi, iscsi.replace('iscsi', 'iscsi  networks = [I]')],
    ['the storage of SQL Server', instance('storage'), instance('group', 'path = "C:\\ClusterStorage\\Volume1\\D"')],
  ])('is not safer without %s', (_, silent, stated) => {
    expect(compare(silent, stated).safer).not.toBe('a');
  });
});

describe('a much longer interruption', () => {
  // prettier-ignore
  it.each<readonly [what: string, a: string, b: string, title: string, detail: RegExp]>([
    ['a guest cluster on one node', spread, together(spread), 'B interrupts ERP much longer', /^If node N1 fails, ERP is interrupted for 5 min \d+ s in B, (for at most \d+ s|not at all) in A\.$/],
    ['an NLB cluster on one node', together(farm), farm, 'A interrupts Shop much longer', /^If node N1 fails, Shop is interrupted for 5 min \d+ s in A, not at all in B\.$/],
    ['a preempted virtual machine', large, base.replace('30GB', '40GB').replace('owner = N1', 'owner = N1  priority = high'), 'B interrupts V2 much longer', /^If node N1 fails, V2 is/],
    ['a renamed NLB cluster', farm, together(farm).replace('Shop', 'Web'), 'B interrupts Web much longer', /^If node N1 fails, Web is/],
  ])('of %s is the headline, but neither design is safer', (_, a, b, title, detail) => {
    const comparison = compare(a, b);
    const verdict = designsVerdict(comparison, names);
    expect([comparison.safer, verdict.mark, verdict.headline]).toEqual([undefined, 'amber', title]);
    expect(verdict.sentence).toMatch(detail);
    const { worse } = comparison.interruptions[0]?.side === 'b' ? effectsOf(a, b) : effectsOf(b, a);
    expect(worse[0]?.actions).toEqual(['0s fail node N1']);
  });

  it('is listed for each failure that causes it', () => {
    const { interruptions } = compare(farm, farm.replace('minimum = 1', 'minimum = 2'));
    expect(interruptions.map(({ fault }) => fault.name)).toEqual(['N1', 'N2']);
  });

  it.each([
    ['plain virtual machines', large, together(large)],
    ['a guest cluster on other nodes', spread, spread.replace('owner = N1', 'owner = N3')],
    ['an NLB cluster that only one design has', large, together(farm)],
  ])('is not found for %s', (_, a, b) => {
    expect(compare(a, b).interruptions).toEqual([]);
  });
});

describe('a virtual machine that does not fit on its owner', () => {
  const crowded = together(spread).replace('node N1 { memory = 128GB', 'node N1 { memory = 48GB');

  it('is named, and no failure is blamed for its start', () => {
    const comparison = compare(spread, crowded);
    const { rows } = designsView(comparison, names);
    expect(comparison.interruptions).toEqual([]);
    expect(rows[0]).toMatchObject({ a: { text: 'everything runs' }, b: { text: 'V2 has to start first' } });
  });
});

describe('what makes no design safer', () => {
  const onSecond = (text: string, ...moved: readonly string[]): string =>
    moved.reduce(
      (changed, name) => changed.replace(`Volume1\\${name}`, `Volume2\\${name}`),
      `${text}\ndisk CSV2 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume2" }`,
    );
  const [four, shop] = [large + machine('V4', 'N1'), `${farm}\n${machine('V4', 'N1')}`];
  const withRole = `${large}group Files { owner = N1  ip_address IP { address = "10.0.0.5" }  network_name FS { depends_on = IP } }\n`;
  const controller = 'virtual_machine DC { host = N1  memory = 4GB }';
  const withDomain = withRole.replace('cluster HV {', '$& domain_controllers = [DC]') + controller;

  // prettier-ignore
  it.each([
    ['a VM on another volume', onSecond(four, 'V3', 'V4'), onSecond(four, 'V4'), 'Neither design is safer against single failures'],
    ['a VM on a new volume', four, onSecond(four, 'V4'), 'Neither design is safer against single failures'],
    ['all hosts of an NLB cluster on one volume', onSecond(shop, 'V2', 'V4'), onSecond(shop, 'V4'), 'B is less safe than A'],
    ['a controller that is not named', withDomain, withRole + controller, 'It is not known which design is safer'],
    ['a controller that is left out', withRole, withDomain, 'It is not known which design is safer'],
    ['a controller beside too little memory', withRole, withDomain.replaceAll('128GB', '40GB'), 'B is less safe than A'],
  ])('%s', (_, a, b, title) => {
    expect(designsVerdict(compare(a, b), names).headline).toBe(title);
  });
});

describe('the safer of two designs', () => {
  it.each<readonly [what: string, safer: string, other: string, detail: string]>([
    [
      'too little memory',
      base,
      small('40GB'),
      'It does not survive the loss of any of the 3 nodes; A survives any one node.',
    ],
    [
      'a virtual machine that never starts',
      small('40GB'),
      base + machine('V4', 'N1').replace('30GB', '90GB'),
      'In it, V4 does not run even without a failure; in A, everything runs.',
    ],
    [
      'a virtual machine with one owner',
      base,
      base.replace('memory = 30GB', '$&  possible_owners = [N1]'),
      'In it, V1 is not protected; in A, all are.',
    ],
    [
      'both cables on one switch',
      cabled('S2'),
      cabled('S1'),
      'It does not survive the loss of S1; A survives any one switch.',
    ],
    [
      'an asynchronous replica',
      stretched(''),
      stretched('mode = asynchronous'),
      'It does not survive the loss of site East; A survives any one site.',
    ],
    [
      'an asynchronous replica, if both need an administrator',
      stretched('failover_mode = manual'),
      stretched('mode = asynchronous'),
      'In it, CSV1 may lose data after the loss of site East; in A, nothing does.',
    ],
    ['no sites', stretched(''), fourNodes, 'It declares no sites; A survives any one site.'],
    [
      'fewer nodes than the other tolerates',
      fourNodes.replace('cluster HV {', '$& tolerates = 2'),
      large,
      'It does not survive the loss of N1 and N2 together; A survives any two nodes.',
    ],
    [
      'no switches, although they may be redundant',
      cabled('S2'),
      `${base}network LAN { role = cluster_and_client }`,
      'It declares no switches; A survives any one switch.',
    ],
    [
      'too little memory, although it says more about its switches',
      base,
      cabled('S2', small('40GB')),
      'It does not survive the loss of any of the 3 nodes; A survives any one node.',
    ],
    [
      'more that stay down',
      small('40GB'),
      `${small('40GB')
        .replace(/node N3.*/, '')
        .replace(/group V3.*/, '')
        .replace('30GB', '15GB')}${machine('V3', 'N1').replace('30GB', '15GB')}`,
      'In it, 2 VMs stay down after the loss of N1; in A, V1 stays down.',
    ],
  ])('is not the one with %s', (_, safer, other, detail) => {
    const comparison = compare(safer, other);
    expect([comparison.safer, compare(other, safer).safer]).toEqual(['a', 'b']);
    expect(designsVerdict(comparison, names)).toMatchObject({
      headline: expect.stringMatching(/^B (is|may be) less safe than A$/) as string,
      sentence: detail,
    });
  });

  it.each<readonly [what: string, a: string, b: string]>([
    ['virtual machines on other nodes', base, base.replace('owner = N1', 'owner = N2')],
    ['other names', small('40GB'), small('40GB').replace(/\b[NV]\d\b|SAN|CSV1/g, 'New$&')],
    ['one more virtual machine on the only storage', large, large + machine('V4', 'N1')],
  ])('is neither with %s', (_, a, b) => {
    const comparison = compare(a, b);
    expect([comparison.safer, comparison.weaknesses]).toEqual([undefined, []]);
    expect(designsVerdict(comparison, names).headline).toBe('Neither design is safer against single failures');
  });

  it('is not the one that leaves out what the other does not survive', () => {
    expect(compare(cabled('S1'), `${base}network LAN { role = cluster_and_client }`).safer).not.toBe('b');
  });

  it('is neither if each is better in something', () => {
    const comparison = compare(cabled('S1'), cabled('S2', small('40GB')));
    expect([comparison.safer, designsVerdict(comparison, names)]).toMatchObject([
      undefined,
      {
        mark: 'amber',
        headline: 'Each design is safer in something',
        sentence: 'A does not survive the loss of S1; B does not survive the loss of any of the 3 nodes.',
      },
    ]);
  });

  it('is not green if neither survives a node', () => {
    expect(designsVerdict(compare(small('40GB'), small('41GB')), names)).toMatchObject({
      mark: 'red',
      sentence: 'Neither survives any one node.',
    });
  });

  it('names a failure with the actions that show it', () => {
    expect(effectsOf(cabled('S2'), cabled('S1')).worse[0]).toMatchObject({
      headline: 'If S1 fails, V1, V2 and V3 stay down until a repair.',
      actions: ['0s fail switch S1'],
    });
  });
});
