import { describe, expect, it } from 'vitest';
import { compareSafety, otherSide, type SafetyComparison } from '../../../src/analysis/changes/safer';
import { designsVerdict } from '../../../src/presentation/compare-designs';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';

const sites = `cluster C { version = "2022"  quorum { witness = "account" } }
site Main
site DR
node N1 { memory = 64GB  site = Main }
node N2 { memory = 64GB  site = Main }
node N3 { memory = 64GB  site = DR  node_weight = 0 }`;

const [asynchronous, synchronous] = ['replica N3 { mode = asynchronous }', 'replica N3 { failover_mode = manual }'];

/** A design with an availability group for each entry, which is its replica in the second site. */
function databases(...copies: readonly string[]): string {
  const groups = copies.map(
    (copy, at) => `group D${at} { owner = N1  availability_group D${at} { replica N1  replica N2  ${copy} } }`,
  );
  return [sites, ...groups].join('\n');
}

/** A design with a virtual machine whose disk has this replica. */
function replicated(replica: string): string {
  return String.raw`${sites}
storage SAN { site = Main }
storage Copy { site = DR }
disk CSV { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1"  ${replica} }
group V { owner = N1  virtual_machine V { memory = 4GB  vhd "C:\ClusterStorage\Volume1\v.vhdx" } }`;
}

const role = (name: string, attributes = ''): string =>
  `\ngroup ${name} { owner = N1  generic_service ${name}Service { ${attributes} } }`;

const [manualCopy, lateCopy] = ['replica Copy { failover_mode = manual }', 'replica Copy { mode = asynchronous }'];
const oneSite = (text: string): string => text.replace(/^(?:site |node N3).*$|site = Main/gm, '');

function compare(a: string, b: string): SafetyComparison {
  return runToEnd(compareSafety(clusterOf(a), clusterOf(b)));
}

describe('of two designs that do not survive the loss of a site', () => {
  // prettier-ignore
  it.each<readonly [what: string, a: string, b: string, safer: 'a' | undefined, harm: string | undefined]>([
    ['without the replica of a database', databases(asynchronous), databases(''), 'a', 'repair'],
    ['without the replica of one of two', databases(asynchronous, asynchronous), databases(asynchronous, ''), 'a', 'repair'],
    ['without the replica, and with fewer services', databases(asynchronous, ''), databases(''), 'a', 'repair'],
    ['without the replica, and with more services', databases(asynchronous), databases('', asynchronous), 'a', 'repair'],
    ['without the second site', databases(asynchronous), oneSite(databases('')), 'a', undefined],
    ['with an asynchronous replica', databases(synchronous), databases(asynchronous), 'a', 'data'],
    ['with one more of them', databases(synchronous, asynchronous), databases(asynchronous, asynchronous), 'a', 'data'],
    ['without the copy of a disk', replicated(lateCopy), replicated(''), 'a', 'repair'],
    ['with an asynchronous copy of a disk', replicated(manualCopy), replicated(lateCopy), 'a', 'data'],
    ['with the same replicas', databases(asynchronous), databases(asynchronous), undefined, undefined],
    ['with other names', databases(asynchronous), databases(asynchronous).replaceAll('D0', 'E'), undefined, undefined],
    ['with one more database', databases(asynchronous), databases(asynchronous, asynchronous), undefined, undefined],
    ['with one more database that has no replica there', databases(asynchronous), databases(asynchronous, ''), undefined, undefined],
    ['without the replica, and with more services of other names', `${databases(asynchronous)}${role('W')}`, `${databases('')}${role('W1')}${role('W2')}`, 'a', undefined],
    ['without the replica, but that survives a node', databases(asynchronous).replace('replica N2', ''), databases(''), undefined, 'repair'],
  ])('the second is one %s', (_, a, b, safer, harm) => {
    const comparison = compare(a, b);
    expect([comparison.safer, compare(b, a).safer]).toEqual([safer, safer && otherSide[safer]]);
    const harms = comparison.weaknesses.flatMap((one) => (one.about === 'failure' ? (one.excess?.harm ?? []) : []));
    if (harm) expect(harms).toContain(harm);
  });

  it.each([
    [
      databases(asynchronous),
      databases(''),
      'In it, D0 needs a repair after the loss of site Main; in A, nothing does.',
    ],
    [
      databases(asynchronous),
      oneSite(databases('')),
      'It declares no sites; in A, an administrator can recover from the loss of any one site.',
    ],
  ])('the weakness is put into words: %#', (a, b, detail) => {
    expect(designsVerdict(compare(a, b), { a: 'A', b: 'B' }).sentence).toBe(detail);
  });
});

describe('after the loss of a network', () => {
  const forced = `cluster C { version = "2022"  domain_controllers = []  quorum { witness = "account" } }
site Main
site DR
network Near { subnet = "10.1.0.0/24"  site = Main }
network Far { subnet = "10.2.0.0/24"  site = DR }
defaults { node { memory = 64GB } }
node N1 { site = Main }
node N2 { site = Main }
node N3 { site = DR  node_weight = 0 }
group D { owner = N1  ip_address A { address = "10.1.0.9" }  ip_address B { address = "10.2.0.9" }
  network_name L { depends_on = A or B }
  availability_group D { depends_on = L  replica N1  replica N2  ${asynchronous} } }`;
  const waiting = `${forced}\nnetwork Private { subnet = "10.3.0.0/24"  site = Main  role = cluster }`;

  it('waiting for the repair is neither safer nor less safe than losing data', () => {
    const { a, b, weaknesses } = compare(forced, waiting);
    const lossIn = ({ single }: typeof a) => single.results.find(({ fault }) => fault.name === 'Near');
    expect([lossIn(a), lossIn(b)]).toMatchObject([{ dataAtRisk: ['D'] }, { dataAtRisk: [], recovery: undefined }]);
    expect(weaknesses).toEqual([]);
    expect(compare(waiting, forced).weaknesses).toEqual([]);
  });

  it('waiting for lack of a replica is less safe', () => {
    const { weaknesses } = compare(forced, forced.replace(asynchronous, ''));
    expect(weaknesses.some((weakness) => weakness.about === 'failure' && weakness.own.kind === 'network')).toBe(true);
  });
});

const threeNodes = oneSite(sites) + '\nnode N3 { memory = 64GB }' + role('Other');

/** A design with a virtual machine for each entry, which lists the disks of its files. */
function onDisks(...machines: readonly string[]): string {
  const disk = (name: string): string =>
    `disk ${name} { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\${name}" }`;
  const machine = (disks: string, at: number): string => {
    const files = disks.split(' ').map((name) => `vhd "C:\\ClusterStorage\\${name}\\${at}.vhdx"`);
    return `group V${at} { owner = N1  virtual_machine V${at} { memory = 1GB  ${files.join('  ')} } }`;
  };
  return [threeNodes, 'storage SAN', disk('A'), disk('B'), ...machines.map(machine)].join('\n');
}

// prettier-ignore
it.each<readonly [what: string, a: string, b: string, safer: 'a' | undefined]>([
  ['more is lost with the second worst disk', onDisks('A', 'A', 'A', 'B'), onDisks('A B', 'A', 'A', 'B'), 'a'],
  ['each is better for one disk', onDisks('A', 'A', 'A', 'B'), onDisks('A', 'A', 'B', 'B'), undefined],
  ['the disks have changed places', onDisks('A', 'A', 'B'), onDisks('B', 'B', 'A'), undefined],
  ['a role needs an administrator, or else the repair of its node', threeNodes + role('W').replace('owner', 'failover_threshold = 0  owner'), threeNodes + role('W', 'possible_owners = [N1]'), 'a'],
  ['a role starts by itself, or else does not', threeNodes + role('W'), threeNodes + role('W').replace('owner', 'priority = no_auto_start  state = online  owner'), 'a'],
])('the safer design, if %s', (_, a, b, safer) => {
  expect([compare(a, b).safer, compare(b, a).safer]).toEqual([safer, safer && otherSide[safer]]);
});
