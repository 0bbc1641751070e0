import { describe, expect, it } from 'vitest';
import { estimateAvailability } from '../../src/analysis/availability/availability';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { faultKinds } from '../../src/model/kinds';
import { availabilityView, formatDowntime } from '../../src/presentation/availability';
import type { AvailabilityView, DowntimeCause } from '../../src/protocol/availability';
import { runToEnd } from '../../src/util/slices';
import { clusterOf } from '../support/design';

const rate = 'mtbf = 730d  mttr = 4h';

/** Three nodes, an array and four virtual machines, of which SQL boots longer. */
function shop({ node = rate, storage = '', more = '' } = {}): string {
  const machines = ['SQL', 'A', 'B', 'C'].map(
    (name) =>
      `group ${name} { owner = H1  virtual_machine ${name} { memory = 4GB  boot_time = ${name === 'SQL' ? 4 : 1}m  vhd "C:\\ClusterStorage\\V\\${name}.vhdx" } }`,
  );
  return `cluster C { version = "2022"  auto_balancer_mode = off  quorum { witness = "account" } }
defaults { node { memory = 64GB  ${node} } }
node H1
node H2
node H3
storage SAN { kind = sas  ${storage} }
disk CSV1 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V" }
${machines.join('\n')}
${more}`;
}

const secondArray = (values: string): string => String.raw`storage NAS { kind = sas  ${values} }
disk CSV2 { storage = NAS  shared_volume = true  volume "C:\ClusterStorage\W" }`;

function viewOf(text: string): AvailabilityView {
  const cluster = clusterOf(text);
  return availabilityView(cluster, runToEnd(estimateAvailability(new FailureSimulator(cluster), faultKinds)));
}

it('counts a site until all that is in it is back, as targets do', () => {
  const more = 'site Main { mtbf = 365d  mttr = 2h }';
  const { verdict, assumptions } = viewOf(shop({ node: 'site = Main', storage: 'site = Main  mttr = 3d', more }));
  expect(verdict.title).toMatch(/^Down about 3 d a year/);
  expect(assumptions.map(({ text }) => text)).toContain(
    'Site Main is back after 3 d, the longest mttr of what is in it.',
  );
});

describe('the view of an estimate', () => {
  it.each<readonly [string, string, string, string, readonly string[]]>([
    [
      'pending',
      'Down about 4 min a year, not counting SAN',
      'SAN has no failure rate, and all 4 VMs stay down without it.',
      shop(),
      ['SAN'],
    ],
    [
      'information',
      'Down about 2.1 h a year',
      'An estimate from the failure rates of 3 nodes and storage SAN.',
      shop({ storage: rate }),
      [],
    ],
    [
      'pending',
      'The downtime is not known',
      'Nothing has a failure rate yet. SAN is a single point of failure.',
      shop({ node: '' }),
      ['Each of 3 nodes', 'SAN'],
    ],
    [
      'pending',
      'Down about 4 min a year, not counting SAN and NAS',
      'They have no failure rate, and all 5 VMs stay down without them.',
      shop({
        more: String.raw`${secondArray('')}
group D { virtual_machine D { memory = 1GB  vhd "C:\ClusterStorage\W\D.vhdx" } }`,
      }),
      ['Each of SAN and NAS'],
    ],
    [
      'pending',
      'Down about 2.1 h a year, as far as it is tested',
      'The loss of SAN and NAS is not tested.',
      shop({ storage: rate, more: `${secondArray(rate)}\ngroup D { virtual_machine D { memory = 1GB } }` }),
      [],
    ],
    [
      'failed',
      'D does not run even without a failure',
      '',
      shop({ storage: rate, more: 'group D { virtual_machine D { memory = 1TB } }' }),
      [],
    ],
  ])('%s: %s', (state, title, detail, text, fields) => {
    const { verdict, missing } = viewOf(text);
    expect([verdict, missing.map(({ name }) => name)]).toEqual([{ state, title, detail }, fields]);
  });

  it.each([
    [
      shop(),
      [
        'SQL | 4 min | 99.9991 % | a node, 4 min, once in 2 years',
        '3 other VMs | 3 min | 99.9994 % | a node, 3 min, once in 2 years',
      ],
    ],
    [shop({ storage: 'mtbf = 3650d  mttr = 7d' }), ['All 4 VMs | 17 h | 99.80 % | SAN, 17 h, once in 10 years']],
    [
      shop({ storage: 'mtbf = 3650d  mttr = 4h' }),
      [
        'SQL | 29 min | 99.9945 % | SAN, 24 min, once in 10 years | a node, 4 min, once in 2 years',
        '3 other VMs | 27 min | 99.9948 % | SAN, 24 min, once in 10 years | a node, 3 min, once in 2 years',
      ],
    ],
  ])('has one row for the services with the same figures, with its causes (%#)', (text, rows) => {
    const formatCause = ({ name, down, frequency }: DowntimeCause): string => [name, down, frequency].join(', ');
    expect(
      viewOf(text).rows.map(({ name, down, available, causes }) =>
        [name, down, available, ...causes.map(formatCause)].join(' | '),
      ),
    ).toEqual(rows);
  });

  it('names what it assumes, where that applies', () => {
    const more = 'group D { owner = H2  priority = no_auto_start  state = online  virtual_machine D { memory = 1GB } }';
    expect(
      viewOf(shop({ storage: 'mtbf = 3650d', more }))
        .assumptions.slice(0, 5)
        .map(({ text }) => text),
    ).toEqual([
      'Failures are independent, and at most two exist at the same time.',
      'No data is lost with storage SAN: it is back after the repair, without a restore.',
      'An administrator has done the manual steps after 1 h.',
      'Without a stated repair time (mttr), a repair of storage SAN takes 4 h.',
      'Without mtbf, disk CSV1 and the witness never fail.',
    ]);
  });

  it.each([
    [0, 'none'],
    [200, '1 s'],
    [227_000, '4 min'],
    [8_700_000, '2.4 h'],
    [108_000_000, '30 h'],
    [1_209_600_000, '14 d'],
  ])('rounds %i ms to %s', (ms, text) => {
    expect(formatDowntime(ms)).toBe(text);
  });
});
