import { describe, expect, it } from 'vitest';
import { simulateSingleFaults } from '../../src/presentation/overview';
import { runToEnd } from '../../src/util/slices';
import { headOf, machineGroup } from '../simulation/support';
import { designOf } from '../support/design';

/** Returns the texts of *If it fails* by their first element, for three virtual machines on HV-01 and none on HV-02. */
function rowsOf(memory: string): Readonly<Record<string, string>> {
  const machines = ['P', 'Q', 'R'].map((name) => machineGroup({ name, group: 'owner = HV-01', memory }));
  const design = designOf([headOf({ nodes: 2, version: '2022' }), ...machines].join('\n'));
  const { rows } = runToEnd(simulateSingleFaults(design)).overview;
  return Object.fromEntries(rows.map(({ faults, text }) => [faults[0]?.name ?? '', text]));
}

describe('a single point of failure in the side bar', () => {
  const comment = '# hacluster-disable-next-line design/single-point-of-failure\n';
  it.each([
    ['that is not accepted', '', 'SAN', /down$/],
    ['that is accepted', comment, 'accepted', /down · accepted$/],
  ])('stays amber, and says whether it is accepted: one %s', (_, before, description, ofRow) => {
    const head = headOf({ nodes: 2, version: '2022' }).replace(/^(?=storage )/m, before);
    const design = designOf([head, machineGroup({ name: 'P' })].join('\n'));
    const [, points] = runToEnd(simulateSingleFaults(design)).sideBar;
    expect(points).toMatchObject({ tone: 'warning', description });
    expect(points?.rows?.[0]?.description).toMatch(ofRow);
  });
});

describe('an assumption that a green verdict relies on', () => {
  const sketch = `cluster C { version = "2022"  quorum { witness = "cloud" }  domain_controllers = [AD1, AD2] }
node A { memory = 64GB }
node B { memory = 64GB }
server AD1
server AD2
group V { owner = A  virtual_machine V { memory = 8GB  vhd "\\\\FS\\VMs\\v.vhdx" } }
`;
  it.each([
    ['without tiers', sketch, ['tolerance']],
    ['with tiers', `${sketch}tier T { rto = 1h }\ngroup S { owner = A  tier = T  generic_service Print }`, ['targets']],
    ['after an amber verdict', `${sketch}virtual_machine Lone { host = A  memory = 1GB }`, ['singlePoints']],
    ['not below a red verdict', sketch.replace('B { memory = 64GB', 'B { memory = 4GB'), []],
  ])('is in the side bar once: %s', (_, text, keys) => {
    const { sideBar } = runToEnd(simulateSingleFaults(designOf(text)));
    const showing = sideBar.filter(({ rows }) => rows?.some(({ label }) => label.includes('shares of FS')));
    expect(showing).toMatchObject(keys.map((key) => ({ key, tone: 'good', children: 'expanded' })));
  });
});

describe('If it fails', () => {
  const shop = `cluster C { version = "2022"  quorum { witness = "cloud" } }
node A { memory = 64GB }
node B { memory = 64GB }
storage SAN { kind = fibre_channel }
disk D { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\D" }
group V { owner = B  virtual_machine V { memory = 8GB  vhd "C:\\ClusterStorage\\D\\v.vhdx" } }
`;
  const second = `disk E { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\E" }
group W { owner = B  virtual_machine W { memory = 8GB  vhd "C:\\ClusterStorage\\E\\w.vhdx" } }`;
  it.each([
    ['a disk that ends like its storage', shop, ['SAN or D', 'B', 'A', 'Witness']],
    ['disks that take less down than their storage', shop + second, ['SAN', 'D', 'E', 'B', 'A', 'Witness']],
    [
      'a network that is not tested',
      `${shop}network N1\nnetwork N2 { role = cluster }`,
      ['SAN or D', 'N1', 'B', 'A', 'N2', 'Witness'],
    ],
  ])('lists the worst first, with %s', (_, design, labels) => {
    const { rows } = runToEnd(simulateSingleFaults(designOf(design))).overview;
    expect(rows.map(({ label }) => label)).toEqual(labels);
  });

  it.each([
    ['an empty node that stays empty', '2GB', 'HV-02', /^No outage$/],
    ['an empty node that the load balancer fills', '9GB', 'HV-02', /^Worst after rebalancing: \w is back after/],
    ['the node that the load balancer relieves', '9GB', 'HV-01', /^3 VMs are back after/],
    ['the storage', '9GB', 'SAN', /^All 3 VMs stay down$/],
  ])('says which placement an outcome needs: %s', (_, memory, label, text) => {
    expect(rowsOf(memory)[label]).toMatch(text);
  });

  it('gives the longest time as a limit if the services are back at different times', () => {
    const roles = [
      machineGroup({ name: 'V', group: 'owner = HV-01' }),
      'group S { owner = HV-01  generic_service Print }',
    ];
    const design = designOf([headOf({ nodes: 2, version: '2022' }), ...roles].join('\n'));
    const { rows } = runToEnd(simulateSingleFaults(design)).overview;
    expect(rows.find(({ label }) => label === 'HV-01')?.text).toMatch(/^2 \w+ are back within 5 min/);
  });

  it('names first, and shows, what stays down from the placement as written', () => {
    const machines = (
      [
        ['DC1', 1, 'high', 4],
        ['DC2', 2, 'high', 4],
        ['ERP', 1, 'high', 32],
        ['Mail', 2, 'medium', 24],
        ['Files', 3, 'medium', 8],
        ['RDS', 3, 'medium', 28],
        ['Phone', 2, 'medium', 6],
        ['Test', 3, 'low', 16],
      ] as const
    ).map(([name, node, priority, size]) =>
      machineGroup({ name, group: `owner = HV-0${node}  priority = ${priority}`, memory: `${size}GB` }),
    );
    const head = headOf({ nodes: 3, version: '2022' }).replace(/memory = 32GB/g, 'memory = 64GB  memory_reserve = 6GB');
    const { rows } = runToEnd(simulateSingleFaults(designOf([head, ...machines].join('\n')))).overview;
    expect(rows.find(({ label }) => label === 'HV-01')).toMatchObject({
      text: 'Mail stays down; after rebalancing: Test stays down: not enough memory',
      action: '0s fail node HV-01',
    });
  });

  it.each([
    ['HV-02', /^No further outage$/, 'none'],
    ['HV-01', /^P is back after [^;]+$/, 'none'],
    ['SAN', /^P stays down$/, 'red'],
  ])('says once that a role is down without a failure, and not in the row of %s', (label, text, mark) => {
    const machines = Object.entries({ P: '2GB', Big: '40GB' }).map(([name, memory]) =>
      machineGroup({ name, group: 'owner = HV-01', memory }),
    );
    const design = designOf([headOf({ nodes: 2, version: '2022' }), ...machines].join('\n'));
    const { rows, notes } = runToEnd(simulateSingleFaults(design)).overview;
    const row = rows.find(({ faults }) => faults[0]?.name === label);
    expect(row?.text).toMatch(text);
    expect(row?.mark).toBe(mark);
    expect(notes).toContain('Big is down before any failure. Each row shows what its failure adds.');
  });
});
