// @module-tag slow

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { possibleFaults } from '../../src/analysis/failures/faults';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { designFailures } from '../../src/analysis/tolerance/single-faults';
import { verifyTolerance } from '../../src/analysis/tolerance/verify';
import { analyzeDesign, verdictOfDesign } from '../../src/presentation/grid/page';
import { failureVerdicts } from '../../src/presentation/side-bar/verdicts';
import { verdictView } from '../../src/presentation/stated-verdict';
import { designVerdict } from '../../src/presentation/tolerance/design-verdict';
import { verdictOnFailures } from '../../src/presentation/tolerance/single-faults';
import { runToEnd } from '../../src/util/slices';
import { clusterOf, designOf } from '../support/design';

interface Parts {
  readonly settings?: string;
  /** What each node has beside its memory. */
  readonly nodes?: readonly string[];
  readonly memory?: string;
  readonly rest?: string;
}

function designWith({ settings = '', nodes = ['', '', ''], memory = '4GB', rest = '' }: Parts): string {
  return [
    `cluster C { version = "2022"  ${settings}  quorum { witness = "account" } }`,
    ...nodes.map((more, index) => `node N${index + 1} { memory = 32GB  ${more} }`),
    `group A { owner = N1  virtual_machine A { memory = ${memory} } }`,
    `group B { owner = N2  virtual_machine B { memory = ${memory} } }`,
    rest,
  ].join('\n');
}

const onArray = String.raw`storage SAN
disk CSV { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
group D { virtual_machine D { memory = 1GB  vhd "C:\ClusterStorage\Volume1\d.vhdx" } }`;
const sites = 'site North\nsite South';
const replicated = `storage NorthSAN { site = North }  storage SouthSAN { site = South }
disk CSV { storage = NorthSAN  shared_volume = true  replica SouthSAN }`;
const [north, south] = ['site = North', 'site = South'];

// prettier-ignore
const cases: readonly (readonly [name: string, design: string, mark: string, headline: string, sentence: RegExp])[] = [
  ['enough of everything', designWith({}), 'green', 'Survives any one node', /^The longest interruption takes 5 min \d+ s: A after the loss of N1\.$/],
  ['a site without nodes', designWith({ rest: 'site North' }), 'green', 'Survives any one node', /^The longest/],
  ['one array', designWith({ rest: onArray }), 'amber', 'Survives any one node, but not the loss of SAN', /^All 3 VMs need its data\.$/],
  ['too little memory', designWith({ nodes: ['', ''], memory: '20GB' }), 'red', 'Does not survive the loss of N1 or N2', /^If N1 fails, A stays down because no node has enough free memory\.$/],
  ['too little memory and one array', designWith({ nodes: ['', ''], memory: '20GB', rest: onArray }), 'red', 'Does not survive the loss of N1 or N2, nor of SAN', /^If N\d fails/],
  ['a node that need not be tolerated', designWith({ settings: 'tolerates = 0', nodes: ['', ''], memory: '20GB' }), 'amber', 'Does not survive the loss of N1 or N2', /^If N1/],
  ['fewer nodes than promised', designWith({ settings: 'tolerates = 2', memory: '20GB' }), 'red', 'Does not survive the loss of N1 and N2 together', /^If N1 and N2 fail/],
  ['two sites without storage', designWith({ nodes: [north, south], rest: sites }), 'green', 'Survives any one node', /^The longest/],
  ['two even sites', designWith({ nodes: [north, south], rest: `${sites}\n${replicated}` }), 'green', 'Survives any one node or site', /^The longest/],
  ['two uneven sites', designWith({ nodes: [north, north, south], rest: sites }), 'amber', 'Survives any one node. The loss of North needs an administrator', /^If site North fails, 2 VMs stay down because the cluster has lost quorum: most of its votes are in the lost site North; manual steps recover them\.$/],
  ['a machine outside the cluster', designWith({ rest: 'virtual_machine L { host = N3  memory = 1GB }' }), 'amber', 'Survives any one node, except 1 VM that is not protected: L', /^The longest/],
  ['long names of nodes', designWith({ nodes: ['', ''], memory: '20GB', rest: onArray }).replaceAll(/N(\d)/g, 'FRANKFURT-HYPERV-PROD-0$1'), 'red', 'Does not survive the loss of FRANKFURT-HYPERV-PROD-01 or 2 other failures', /^If FRANKFURT/],
  ['long names outside the cluster', designWith({ rest: ['Print', 'Backup'].map((name) => `virtual_machine ${name}-Frankfurt { host = N3  memory = 1GB }`).join('\n') }), 'amber', 'Survives any one node, but 2 VMs are not protected', /^The longest/],
  ['machines that never start', designWith({ memory: '40GB' }), 'red', 'A and B do not run even without a failure', /^A is down because/],
];

function verdictsOf(design: string) {
  const cluster = clusterOf(design);
  const failures = runToEnd(designFailures(new FailureSimulator(cluster)));
  const verdict = verdictOnFailures(cluster, failures);
  return { verdict, sideBar: failureVerdicts(cluster, failures, () => false) };
}

const examples = readdirSync('examples')
  .filter((name) => name.endsWith('.hacluster'))
  .map((name) => [name, readFileSync(`examples/${name}`, 'utf8')] as const)
  .filter(([, text]) => !/^include /m.test(text));

describe('the verdict on a design', () => {
  it('links to the element that it blames', () => {
    const rest = 'affinity_rule Apart { kind = different_node  groups = [A, B] }';
    const { verdict } = verdictsOf(designWith({ nodes: ['', ''], rest }));
    expect(verdictView(verdict).links).toEqual([
      { kind: 'affinity_rule', name: 'Apart', label: 'affinity rule Apart' },
    ]);
  });

  it('names a network with adapters that was failed as a whole', () => {
    const adapter = 'adapter P { switch = S  networks = [LAN] }';
    const rest = `${onArray}\nswitch S\nnetwork LAN { role = cluster_and_client }`;
    const simulator = new FailureSimulator(clusterOf(designWith({ nodes: [adapter, adapter, adapter], rest })));
    const kinds = ['disk', 'storage', 'network'] as const;
    const { counterexamples } = runToEnd(verifyTolerance(simulator, { failures: 1, kinds, ordered: false }));
    const faults = possibleFaults(simulator.cluster, kinds);
    const tested = { faults, failures: 1, fatal: counterexamples, untested: [], unprotected: [] };
    expect(designVerdict(simulator.cluster, tested).notSurvived).toBe('the loss of SAN or network LAN');
  });

  it('counts all disks of a storage, also those whose loss is survived', () => {
    const [, points] = verdictsOf(designWith({ rest: `${onArray}\ndisk Spare { storage = SAN }` })).sideBar;
    expect(points?.rows).toMatchObject([{ detail: expect.stringContaining('with its 2 disks') as string }]);
  });

  it('is short in the side bar, where a storage stands for its disks', () => {
    const [verdict, points] = verdictsOf(designWith({ rest: onArray })).sideBar;
    expect(verdict).toMatchObject({ label: 'Survives any one node', description: 'but not SAN' });
    expect(verdict?.detail).toContain('but not the loss of SAN');
    expect(points?.rows).toMatchObject([{ label: 'SAN', description: '3 VMs stay down' }]);
  });

  it.each(cases)('%s', (_, design, mark, headline, sentence) => {
    const { verdict } = verdictsOf(design);
    expect(verdict).toMatchObject({ mark, headline });
    expect(verdict.sentence).toMatch(sentence);
  });

  it.each([...cases.map(([name, design]) => [name, design] as const), ...examples])(
    'is the same on the pages and in the side bar: %s',
    (_, design) => {
      const { verdict, sideBar } = verdictsOf(design);
      const withoutTargets = { ...runToEnd(analyzeDesign(designOf(design))), targets: undefined };
      const page = verdictView(verdictOfDesign(withoutTargets, []));
      const looks = { green: ['online', 'good'], amber: ['pending', 'warning'], red: ['failed', 'bad'], none: [] };
      const [state, tone] = looks[verdict.mark];
      expect([page.title, page.state, sideBar[0]?.tone]).toEqual([verdict.headline, state, tone]);
    },
  );
});
