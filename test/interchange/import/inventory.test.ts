import { describe, expect, it } from 'vitest';
import { fileOf, imported, reportOf } from './collected';
import { importSheets, joined, vDisk, vHost, vInfo, whole, workbook, type Cell, type Rows } from './workbooks';

/** The table as a CSV file that a program of another language has saved. */
function csv(rows: Rows, separator: string, numberOf: (value: number) => string): string {
  const text = (cell: Cell): string => (typeof cell === 'number' ? numberOf(cell) : `"${cell ?? ''}"`);
  return rows.map((row) => row.map(text).join(separator)).join('\r\n');
}

describe('an import of an inventory', () => {
  it('joins the sheets of RVTools', () => {
    const result = importSheets(whole);
    expect(result.text).toBe(joined);
    expect(reportOf(result)).toContain('left_out: Left out as templates: TPL.');
    expect(reportOf(result)).toContain(
      'left_out: Datastores that hold no disk of an imported virtual machine, and do not count: local.',
    );
  });

  it.each<readonly [string, string, (value: number) => string]>([
    ['English', ',', String],
    ['German', ';', (value) => String(value).replace(/\B(?=(?:\d{3})+$)/g, '.')],
    ['Swiss, with tabs', '\t', (value) => String(value).replace(/\B(?=(?:\d{3})+$)/g, '’')],
  ])('reads the same from CSV files: %s', (_, separator, numberOf) => {
    const files = Object.entries(whole).map(([name, rows]) =>
      fileOf(`RVTools_tab${name}.csv`, csv(rows, separator, numberOf)),
    );
    const body = (text: string): string => text.replace(/^#.*\n/, '');
    expect(body(imported(files).text)).toBe(body(importSheets(whole).text));
  });

  it('tells virtual machines with one id apart by name', () => {
    const sameId = (rows: Rows): Rows => rows.map((row) => row.map((cell) => (cell === 'vm-2' ? 'vm-1' : cell)));
    const { text } = importSheets({ ...whole, vInfo: sameId(vInfo), vDisk: sameId(vDisk) });
    expect(text).toContain('\\SQL\\disk1.vhdx" { size = 40GB }');
    expect(text).toContain('\\WEB\\disk1.vhdx" { size = 100GB }');
    expect(text).not.toContain('disk2');
  });

  it('keeps clusters of one name in two datacenters apart', () => {
    const rows = (site: string, host: string): readonly string[] => [
      `VM-${site}`,
      'poweredOn',
      '1',
      '1024',
      site,
      'Cluster01',
      host,
    ];
    const sheets = {
      vInfo: [
        ['VM', 'Powerstate', 'CPUs', 'Memory', 'Datacenter', 'Cluster', 'Host'],
        rows('North', 'esx1'),
        rows('South', 'esx2'),
      ],
      vHost: [
        ['Host', 'Datacenter', 'Cluster', '# CPU', '# Cores', '# Memory', 'HT Active'],
        ['esx1', 'North', 'Cluster01', 1, 8, 65_536, 'False'],
        ['esx2', 'South', 'Cluster01', 1, 8, '', 'False'],
      ],
    };
    expect(() => importSheets(sheets)).toThrow(
      /2 clusters: Cluster01@North \(1 host, 1 virtual machine\) and Cluster01@South/,
    );
    const chosen = importSheets(sheets, { cluster: 'Cluster01@South' });
    expect(chosen.text).toContain('group "VM-South"');
    expect(chosen.text).not.toContain('North');
    expect(reportOf(chosen)).toContain('missing: The memory of esx2 is not in the input.');
  });

  it('ignores words that VMware does not have', () => {
    const withPriority = vInfo.map((row, index) => [...row, index === 0 ? 'HA Restart Priority' : 'constructor']);
    expect(importSheets({ ...whole, vInfo: withPriority }).text).toBe(joined);
  });

  it.each<readonly [memory: string, expected: string]>([
    ['16384', '16GB'],
    ['16384 MB', '16GB'],
    ['16 GB', '16GB'],
    ['1.6384E+4', '16GB'],
    ['\uFF11\uFF10\uFF12\uFF14', '1GB'],
  ])('reads %s as memory', (memory, expected) => {
    const text = ['VM,Powerstate,Memory', `SQL,poweredOn,${memory}`, 'Total,,99999', ''].join('\n');
    const result = imported([fileOf('vInfo.csv', text)]);
    expect(result.text).toContain(`memory = ${expected}`);
    expect(result.text).not.toContain('Total');
  });

  it.each<readonly [power: string, priority: string, group: string, remark: RegExp]>([
    ['poweredOn', 'medium', 'group "SQL" {', /^(?!.*SQL)/s],
    ['poweredOn', 'disabled', '  priority = low\n', /They get the priority low, so that their memory counts: SQL\./],
    ['poweredOff', 'disabled', 'priority = low\n', /so their memory does not count: SQL\./],
    ['suspended', 'high', 'state      = saved', /so their memory does not count: SQL\./],
  ])('counts the memory of what runs today: %s, restart priority %s', (power, priority, group, remark) => {
    const text = `VM,Powerstate,CPUs,Memory,HA Restart Priority\nSQL,${power},1,1024,${priority}\n`;
    const result = imported([fileOf('vInfo.csv', text)]);
    expect(result.text).toContain(group);
    expect(reportOf(result)).toMatch(remark);
  });

  it('replaces the hosts', () => {
    const { text } = importSheets(whole, { hosts: { count: 3, memory: 2 ** 39, processors: 32 } });
    expect(text).toContain('node "HV03" { memory = 512GB  memory_reserve = 41GB  processors = 32 }');
    expect(text).not.toMatch(/esx|owner/i);
  });

  it('lets the user choose one of several clusters', () => {
    const [header = [], ...hosts] = vHost;
    const two = { ...whole, vHost: [header, ...hosts, ['lab1', 'LAB', 'True', 1, 8, 65_536]] };
    expect(() => importSheets(two)).toThrow(
      'The input has 2 clusters: PROD (2 hosts, 2 virtual machines) and LAB (1 host, 0 virtual machines). Choose one, for example: --cluster "PROD"',
    );
    expect(() => importSheets(two, { cluster: 'TEST' })).toThrow('there is no cluster TEST.');
    expect(importSheets(two, { cluster: 'lab' }).text).toContain('node "lab1"');
  });

  it.each<readonly [clusters: readonly string[], machines: readonly string[]]>([
    [['PROD'], ['SQL']],
    [
      ['prod', 'TEST'],
      ['SQL', 'TST'],
    ],
    [['esx9'], ['LONE']],
    [
      ['PROD', 'esx9.example.test'],
      ['SQL', 'LONE'],
    ],
    [['*'], ['SQL', 'TST', 'LONE', 'LOST']],
  ])('combines clusters and hosts outside a cluster on new hosts: %j', (cluster, machines) => {
    const two = {
      vInfo: [
        ['VM', 'Powerstate', 'Memory', 'Cluster', 'Host', 'HA Restart Priority'],
        ['SQL', 'poweredOn', 1024, 'PROD', 'esx1', 'clusterRestartPriority'],
        ['TST', 'poweredOn', 1024, 'TEST', 'esx2', 'clusterRestartPriority'],
        ['LONE', 'poweredOn', 1024, '', 'esx9', ''],
        ['LOST', 'poweredOn', 1024, '', '', ''],
      ],
      vHost: [
        ['Host', 'Cluster', '# Cores', '# Memory'],
        ['esx1', 'PROD', 8, 65_536],
        ['esx2', 'TEST', 8, 65_536],
        ['esx9.example.test', '', 8, 65_536],
      ],
      vCluster: [
        ['Name', 'Restart Priority'],
        ['PROD', 'high'],
        ['TEST', 'low'],
      ],
      vDisk: [
        ['VM', 'Capacity MiB', 'Path'],
        ['SQL', 1024, '[DS] a.vmdk'],
        ['TST', 1024, '[DS] b.vmdk'],
      ],
      vDatastore: [
        ['Name', 'Capacity MiB', 'Hosts'],
        ['DS', 1_048_576, 'esx1'],
        ['DS', 1_048_576, 'esx2'],
      ],
    };
    const { text } = importSheets(two, { cluster, hosts: { count: 2, memory: 2 ** 38, processors: undefined } });
    expect([...text.matchAll(/^group "(.*)"/gm)].map(([, name]) => name)).toEqual(machines);
    expect(text.match(/^disk "DS"/gm) ?? []).toHaveLength(machines.includes('SQL') ? 1 : 0);
    expect(text.includes('priority = low')).toBe(machines.includes('TST'));
    if (cluster.length > 1)
      expect(() => importSheets(two, { cluster })).toThrow(/^A design is one cluster\. .*--hosts 6/);
  });

  it.each<readonly [count: number, replaced: string, hasWitness: boolean]>([
    [1, 'by 1 new node: ', false],
    [2, 'by 2 new nodes: ', true],
    [3, 'by 3 new nodes: ', true],
  ])('says what %i new hosts need', (count, replaced, hasWitness) => {
    const result = importSheets(whole, { hosts: { count, memory: 2 ** 39, processors: 32 } });
    expect(reportOf(result)).toContain(`2 hosts of the input are replaced ${replaced}`);
    expect(result.text.includes('quorum { witness = ')).toBe(hasWitness);
    expect(reportOf(result)).not.toContain('needs a witness');
  });

  it.each([
    ['a shared file', ['False', 'noSharing', 'sharingMultiWriter', ''], 'SAN\\A\\disk1.vhds'],
    ['a raw device whose bus is a number', ['True', '2', '', 'LUN1'], 'A raw disk 1\\A\\disk1.vhds'],
    ['a raw device with one LUN', ['True', '', '', 'LUN1'], 'A raw disk 1\\A\\disk1.vhds'],
    ['a raw device', ['True', 'physicalSharing', 'sharingNone', 'LUN1'], 'A raw disk 1\\A\\disk1.vhds'],
  ])('gives %s of a guest cluster to all its nodes', (_, disk, file) => {
    const machines: Rows = [
      ['VM', 'Powerstate', 'CPUs', 'Memory', 'VM ID'],
      ...['A', 'B'].map((name) => [name, 'poweredOn', 1, 1024, name]),
    ];
    const disks: Rows = [
      ['VM', 'VM ID', 'Capacity MiB', 'Disk Path', 'Raw', 'Shared Bus', 'Sharing mode', 'Raw LUN ID'],
      ...['A', 'B'].map((name) => [name, name, 1024, '[SAN] A/data.vmdk', ...disk]),
    ];
    const result = importSheets({ vInfo: machines, vDisk: disks });
    expect(result.text.match(/vhd "C:.ClusterStorage.+"/g)).toEqual([
      `vhd "C:\\ClusterStorage\\${file}"`,
      `vhd "C:\\ClusterStorage\\${file}"`,
    ]);
    expect(result.text).not.toContain('passthrough');
    expect(reportOf(result)).toContain('assumed: Disks that virtual machines share become VHD Sets: A and B.');
  });

  it('names the rules that keep virtual machines together', () => {
    const machines: Rows = [
      ['VM', 'Powerstate', 'CPUs', 'Memory', 'Cluster rule(s)', 'Cluster rule name(s)'],
      ...['A', 'B'].map((name) => [name, 'poweredOn', 1, 1024, 'Affinity', 'App']),
    ];
    expect(reportOf(importSheets({ vInfo: machines }))).toContain(
      'left_out: The rule App keeps virtual machines together: A and B.',
    );
  });

  it('refuses two exports of the same vCenter', () => {
    const files = ['november.xlsx', 'december.xlsx'].map((name) => fileOf(name, workbook(whole)));
    expect(() => imported(files)).toThrow(
      'november.xlsx and december.xlsx are exports of the same vCenter: both have SQL. Import only the newer one.',
    );
  });

  it('takes two clusters for two vCenters if the input does not name these', () => {
    const other = vInfo.map((row) => row.map((cell) => (cell === 'PROD' ? 'LAB' : cell)));
    const files = [vInfo, other].map((rows, index) => fileOf(`${index}.xlsx`, workbook({ vInfo: rows })));
    expect(() => imported(files)).toThrow('The input has 2 clusters: PROD');
  });

  it('reads the import template of Azure Migrate', () => {
    const text =
      '*Server name,*Cores,*Memory (In MB),*OS name,Server type,Number of disks,Disk 1 size (In GB)\nAPP,4,8192,Linux,Physical,1,80\n';
    const result = imported([fileOf('servers.csv', text)]);
    expect(result.text).toContain('    memory     = 8GB\n    processors = 4\n');
    expect(result.text).toContain('{ size = 80GB }');
    expect(reportOf(result)).toMatch(
      /Physical servers that become virtual machines: APP\.\n[^]*: all are on one Cluster Shared Volume, Volume1\.\n[^]*The hosts are not in the input\..*--hosts 6/,
    );
  });
});
