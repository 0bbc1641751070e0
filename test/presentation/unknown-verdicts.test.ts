import { expect, it } from 'vitest';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { afterSettling } from '../../src/analysis/failures/wording';
import { designFailures } from '../../src/analysis/tolerance/single-faults';
import { designVerdict } from '../../src/presentation/tolerance/design-verdict';
import { assumptionsOfFailures } from '../../src/presentation/tolerance/single-faults';
import { possibleFaults } from '../../src/analysis/failures/faults';
import { verifyTolerance } from '../../src/analysis/tolerance/verify';
import type { FaultKind } from '../../src/model/kinds';
import { verificationAssumptions } from '../../src/presentation/tolerance/text';
import { runToEnd } from '../../src/util/slices';
import { run } from '../cli/run';
import { clusterOf } from '../support/design';
import { cardIn, gridViewOf, linesOfGrid } from '../support/grid';
import { fullNodes, twoLocations } from '../support/questions';

it.each([
  [1, 'green', 'Survives any one node'],
  [2, 'amber', 'Must survive the loss of N0 and N1 together, which is not tested'],
])('an untested pair of nodes with tolerates = %i is %s', (tolerates, mark, headline) => {
  const cluster = { ...clusterOf(fullNodes([[8], [], []])), tolerates };
  const faults = possibleFaults(cluster, ['node']);
  const tested = { faults, failures: 2, fatal: [], untested: [{ faults: faults.slice(0, 2) }], unprotected: [] };
  expect(designVerdict(cluster, tested)).toMatchObject({ mark, headline });
});

it.each([
  ['folded where it is tried', '', []],
  ['shown where it is not tried', 'site = East', ['DC1 and DC2 have no site, so no failure of a site affects them.']],
])('a missing site is %s', (_, storage, expected) => {
  const cluster = clusterOf(twoLocations('site', `storage SAN { ${storage} }\nserver DC1\nserver DC2`));
  const assumptions = assumptionsOfFailures(cluster, runToEnd(designFailures(new FailureSimulator(cluster))));
  expect(assumptions.filter(({ isShown }) => isShown).map(({ text }) => text)).toEqual(expected);
});

it.each<readonly [readonly FaultKind[], string]>([
  [
    ['link'],
    'storage Other { site = East }\ndisk Data { storage = Other }\ngroup DB { physical_disk Data  generic_service S { depends_on = Data } }',
  ],
  [['node', 'link'], ''],
])('a missing site is shown with the verdict on %j', (kinds, more) => {
  const simulator = new FailureSimulator(
    clusterOf(twoLocations('site', `storage SAN\nserver DC1\nserver DC2\n${more}`)),
  );
  const verification = runToEnd(verifyTolerance(simulator, { failures: 1, kinds, ordered: false }));
  const shown = verificationAssumptions(simulator, verification, []).filter(({ isShown }) => isShown);
  expect(shown.map(({ text }) => text)).toContain(
    'SAN has no site, so it counts as surviving the failure of any site.',
  );
});

it('the grid has the worse of two placements, and the card says which', () => {
  const text = fullNodes([[66, 22], [18]]).replace('[DC]', '[DC]  quorum { witness = "account" }');
  expect(linesOfGrid(gridViewOf(text))).toEqual([
    'V00: N0 red down',
    'V01: N0 red down, N1 green 6m',
    'V10: N1 red down',
  ]);
  expect(cardIn(text, 'V01', 'N1').text).toContain(afterSettling);
});

it('a failure that misses a target is not also called untested', async () => {
  const text = `cluster C { version = "2022"  quorum { witness = "account" } }
    switch Core
    network LAN
    network Heartbeat { role = cluster }
    defaults { node { memory = 64GB  adapter Front { switch = Core  networks = [LAN] }  adapter Back { networks = [Heartbeat] } } }
    node East
    node West
    storage SAN { kind = iscsi }
    disk CSV { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/V" }
    tier Gold { rto = 10m }
    group WEB { owner = East  tier = Gold  virtual_machine WEB { memory = 8GB  vhd "C:/ClusterStorage/V/a.vhdx" } }`;
  const { stdout } = await run(['targets', '-', '--verbose'], text);
  expect(stdout).toContain('It can be worse: SAN names no network.');
  expect(stdout).not.toContain('is not tested');
});

it('shows that a storage counts as surviving any site if no question tries the loss of a site', async () => {
  const text = twoLocations('site', 'storage SAN\nserver DC1\nserver DC2\nnode Unplaced { memory = 128GB }');
  expect((await run(['verify', '-', '--kinds', 'site'], text)).stdout).toContain('SAN has no site');
});
