import { describe, expect, it } from 'vitest';
import type { ImportedDesign, InputFile } from '../../../src/interchange/import';
import { designOf } from '../../support/design';
import { fileOf, imported, reportOf } from './collected';
import { workbook, type Rows } from './workbooks';

const hosts = { count: 2, memory: 2 ** 38, processors: undefined };

const summaryOf = ({ totals }: ImportedDesign): string =>
  `${totals.vms} VMs, ${totals.running} running, ${(totals.storage ?? 0) / 1024} GB`;

describe('a list without states and clusters', () => {
  const vInfo: Rows = [['VM', 'CPUs', 'Memory'], ...['web', 'old', 'tpl', 'lab'].map((name) => [name, 1, 4096])];
  const other = (title: string, cell: string | number): Rows => [
    ['VM', 'Powerstate', 'Template', title, 'Cluster', 'Host'],
    ['lab', 'poweredOn', 'False', cell, 'Lab', 'esx2'],
    ['tpl', 'poweredOff', 'True', cell, 'Live', 'esx1'],
    ['OLD', 'poweredOff', 'False', cell, 'Live', 'esx1'],
    ['web', 'poweredOn', 'False', cell, 'Live', 'esx1'],
  ];
  const asFiles = (sheets: Readonly<Record<string, Rows>>): readonly InputFile[] =>
    Object.entries(sheets).map(([name, rows]) => fileOf(`RVTools_tab${name}.csv`, rows.join('\n')));

  it.each([
    ['vCPU', 'CPUs', 1],
    ['vMemory', 'Size MiB', 4096],
    ['vDisk', 'Capacity MiB', 10_240],
    ['vPartition', 'Capacity MiB', 10_240],
    ['vNetwork', 'Network', 'LAN'],
    ['vTools', 'Tools', 'toolsOk'],
  ])('gets them from %s', (name, title, cell) => {
    const sheets = { vInfo, [name]: other(title, cell) };
    for (const files of [asFiles(sheets), [fileOf('export.xlsx', workbook(sheets))]]) {
      const result = imported(files, { hosts, cluster: 'Live' });
      expect(summaryOf(result)).toBe(`2 VMs, 1 running, ${cell === 10_240 ? 20 : 0} GB`);
      expect(reportOf(result)).not.toMatch(/has no state|without anything|Sheets that are not read/);
    }
  });
});

describe('a list inside JSON', () => {
  const web = { name: 'web', power_state: 'POWERED_ON', cpu_count: 2, memory_size_MiB: 4096, disks: [{ size_gb: 30 }] };
  const old = { ...web, name: 'old', power_state: 'POWERED_OFF', disks: [{ size_gb: 10 }, { size_gb: 20 }] };
  const vms = [web, old];
  const host = { name: 'esx1', memory_gb: 256, cpu_cores: 16 };
  const pool = { name: 'Live', memory_gb: 512, cpu_cores: 32 };

  it.each<readonly [what: string, value: unknown, nodes: number]>([
    ['bare', vms, 0],
    ['under data', { data: vms }, 0],
    ['from PowerShell', { value: vms, Count: 2 }, 0],
    ['deeper', { status: 'ok', result: { total: 2, items: vms } }, 0],
    ['in pages', [{ data: [web] }, { data: [old] }], 0],
    ['by their ids', { vms: { 'vm-1': web, 'vm-2': old } }, 0],
    ['beside other lists', { name: 'vc', clusters: [pool], hosts: [host], things: [pool], virtual_machines: vms }, 1],
    ['beside pools', { resource_pools: [pool], items: vms }, 0],
    ['inside hosts', { clusters: [{ ...pool, hosts: [{ ...host, vms }] }] }, 1],
    ['inside a bare list of hosts', [{ ...host, VMs: vms }], 0],
  ])('is read: %s', (_, value, nodes) => {
    const result = imported([fileOf('list.json', JSON.stringify(value))]);
    expect([summaryOf(result), designOf(result.text).cluster.nodes.all.length]).toEqual([
      '2 VMs, 1 running, 60 GB',
      nodes,
    ]);
  });

  it('keeps the clusters apart that contain them', () => {
    const file = fileOf(
      'list.json',
      JSON.stringify({
        clusters: [
          { name: 'A', vms },
          { name: 'B', vms: [web] },
        ],
      }),
    );
    expect(() => imported([file])).toThrow('2 clusters');
  });

  it.each(['{}', '[]', '{"data":[]}', '{"data":[1,null]}', '{"data":[{"name":"a"}]}'])('is missed in %s', (text) => {
    expect(() => imported([fileOf('list.json', text)])).toThrow('list.json has no known table');
  });
});

describe('a virtual machine on two volumes', () => {
  it.each([
    ['Disk (GB),Volume\nDB,1,8,101,"V1, V2"', 'V1 50.5|V2 50.5'],
    ['Disk 1 (GB),Disk 2 (GB),Disk 3 (GB),Volumes\nDB,1,8,40,60,70,V1; V2', 'V1 40|V2 60|V2 70'],
    ['Disk,Disk (GB),Volume\nDB,1,8,Hard disk 1,40,V2\nDB,1,8,Hard disk 2,60,V1', 'V2 40|V1 60'],
  ])('stays on both: %j', (text, expected) => {
    const result = imported([fileOf('vms.csv', `Name,vCPU,RAM (GB),${text}\n`)], { hosts });
    const vhds = designOf(result.text).cluster.virtualMachines.all.flatMap((machine) => machine.vhds);
    expect(
      vhds.map(({ path, values: { size = 0 } }) => `${path.text.split('\\')[2] ?? ''} ${size / 2 ** 30}`).join('|'),
    ).toBe(expected);
    expect(result.text).toContain('processors = 1');
  });
});
