import { describe, expect, it } from 'vitest';
import type { ImportedDesign } from '../../../src/interchange/import';
import { fileOf, imported, reportOf } from './collected';
import { importSheets, workbook, type Rows } from './workbooks';

/** Makes rows of `a,b / c,d`. */
const rowsOf = (text: string): Rows => text.split(' / ').map((line) => line.split(','));
const csvOf = (name: string, text: string) => fileOf(`${name}.csv`, text.replaceAll(' / ', '\n'));

/** Returns the disks of a design as `A:100 B:50`, in GB. */
const disksIn = ({ text }: ImportedDesign): string =>
  [...text.matchAll(/\\(\w+)\\disk\d+\.vhdx" \{ size = (\d+)GB/g)].map(([, name, gb]) => `${name}:${gb}`).join(' ');

describe('a longer header', () => {
  it.each<readonly [columns: string, cells: string, disks: string]>([
    ['Storage-Total Disk Size (GB),Storage-Utilization', '200,40', 'A:200'],
    ['Storage: Used (GB),Storage: Provisioned (GB)', '40,200', 'A:200'],
    ['Hardware/Disk Capacity', '200 GB', 'A:200'],
    ['Size of all virtual disks in MiB,Disk read (MB)', '204800,3', 'A:200'],
    ['Disk_GB_Allocated,Disk_GB_Free', '200,9', 'A:200'],
    ['Gesamtgröße der Festplatten [GB],Festplatte belegt [GB]', '200,40', 'A:200'],
    ['Espace disque en Go', '200', 'A:200'],
    ['SSD tier (GB),HDD tier (GB),Total of disk tiers (GB)', '50,150,200', 'A:200'],
    ['Storage-OS Disk Size (GB),Storage-Data Disk Size (GB)', '50,150', 'A:50 A:150'],
    ['SSD tier (GB),HDD tier (GB)', '50,150', ''],
    ['Boot volume (GB),Database (GB),Logs (GB)', '50,900,100', 'A:50 A:900 A:100'],
    ['HDD1 (GB),HDD2 (GB)', '20,60', 'A:20 A:60'],
    ['System GB,Data GB,Log GB', '100,800,200', 'A:100 A:800 A:200'],
    ['Total disk (GB),System GB,Log GB', '300,100,200', 'A:100 A:200'],
    ['Disk (GB),Log GB', '300,20', 'A:300'],
    ['Provisioned (GB),Log disk (GB)', '300,20', 'A:300'],
    ['datadisk', '300', 'A:300'],
    ['Data disks', '5', ''],
    ['Disks', '2x 450 GB', 'A:450 A:450'],
    ['Disk (GB)', '80 + 450 x 2', 'A:80 A:450 A:450'],
    ['Disk', '256G (USB)', 'A:256'],
    ['Disk (TB)', '200 (in GB)', 'A:200'],
    ['Total storage GB,Data disk GB', '300,200', 'A:200 A:100'],
    ['Total disk (GB),Data disk (GB)', '980,940', 'A:940 A:40'],
    ['Disk C,Disk D', '80,200', 'A:80 A:200'],
    ['HDD GB,SSD GB,NVMe GB', '500,200,100', 'A:500 A:200 A:100'],
    ['Backup storage (GB),Number of disks,Storage-Disks', '200,2,2', ''],
  ])('%s with %s gives %j', (columns, cells, disks) => {
    expect(disksIn(imported([csvOf('list', `Name,RAM GB,${columns} / A,8,${cells}`)]))).toBe(disks);
  });

  it.each(['CPU-Number of Cores,RAM-Total Size (MB)', 'Compute: vCPUs,Memory: Configured RAM (MB)'])(
    'is also read for processors and memory: %s',
    (columns) => {
      const { totals } = imported([csvOf('list', `Name,${columns} / A,4,8192`)]);
      expect(totals).toMatchObject({ processors: 4, memory: 8192 });
    },
  );
});

describe('another table', () => {
  const list = 'Name,UUID,vCPU,RAM GB / A,u1,2,8 / B,u2,2,8';
  const each = 'A:100 B:100 B:500';
  const summed = 'A:100 B:600';
  it.each<readonly [name: string, text: string, disks: string]>([
    ['Disks', 'VM Name,Bus,Disk size in GB / A,0,100 / B,0,100 / B,1,500', each],
    ['Sheet2', 'Label,Attached to,Capacity (MiB) / x,a,102400 / y,b,102400 / z,b,512000', each],
    ['Festplatten', 'Server,Größe (GB),Belegt (GB) / A,100,1 / B,100,1 / B,500,1', each],
    ['Volumes', 'VM UUID,Size / u1,100 / u2,100 / u2,500', each],
    ['Storage', 'Host name,Provisioned GB,Used GB / B,100,1 / A,100,1 / B,500,1 / Total,700,3', each],
    ['vDisk', 'VM,Disk size in GB (thin) / A,100 / B,100 / B,500', each],
    ['Disks', 'VM,Size GB / A,100 / A,-1 / B,100 / B,500 / B,99999999', each],
    ['vPartition', 'VM,Disk,Capacity MiB,Consumed MiB / A,C:\\,102400,1 / B,C:\\,102400,1 / B,D:\\,512000,1', summed],
    ['Partitions', 'VM,Disk,Capacity GB / A,C:,100 / B,C:,100 / B,D:,500', summed],
    ['Guests', 'Server,Mount point,Total GB,Free GB / A,/,100,1 / B,/,100,1 / B,/var,500,1', summed],
    ['Snapshots', 'VM,Disk,Size GB / A,1,100 / B,1,100', ''],
    ['vSnapshot', 'VM,Disk,Size MiB / A,1,102400', ''],
    ['Sheet2', 'VM,Size GB / A,100 / B,100', ''],
    ['Disks', 'VM,Size / A,10240 / B,10240', ''],
    ['Storage', 'Array,Capacity GB / SAN,9000', ''],
  ])('%s with %j gives %j, in any order and format', (name, text, disks) => {
    const results = [
      importSheets({ Machines: rowsOf(list), [name]: rowsOf(text) }),
      importSheets({ [name]: rowsOf(text), Machines: rowsOf(list) }),
      imported([csvOf(name, text), csvOf('list', list)]),
      imported([csvOf('list', list), fileOf('more.xlsx', workbook({ Cover: [['x']], [name]: rowsOf(text) }))]),
    ];
    expect(results.map(disksIn)).toEqual(results.map(() => disks));
    if (disks !== '') for (const one of results) expect(reportOf(one)).not.toMatch(/not read: [^C]|without anything/);
  });

  const vPartition = rowsOf('VM,Disk,Capacity MiB / A,C:\\,10240');
  it.each<readonly [what: string, sheets: Readonly<Record<string, Rows>>]>([
    ['a total', { Machines: rowsOf('Name,RAM GB,Disk GB / A,8,100'), Disks: rowsOf('VM,Size GB / A,10'), vPartition }],
    ['disks', { Machines: rowsOf(list), vPartition, Disks: rowsOf('VM,Size GB / A,100') }],
  ])('is not added to %s', (_, sheets) => {
    expect(disksIn(importSheets(sheets))).toBe('A:100');
  });

  it('has the disks for the output of Get-VM', () => {
    const machines = csvOf('vms', 'Name,State,MemoryAssigned / A,Running,8589934592');
    expect(disksIn(imported([machines, csvOf('disks', 'VMName,SizeGB / A,100')]))).toBe('A:100');
  });

  it.each([
    ['Disks', 'Server,Size GB / A,100', 'Columns of Disks: name from "Server", size from "Size GB".'],
    ['Disks', 'VM,Size GB / A,100 / ,50', 'Left out: 1 disk without the name of a virtual machine.'],
    ['Disks', 'VM,Size GB / A,100 / A,-50', 'A disk of A is left out because its size is negative'],
    ['vPartition', 'VM,Capacity MiB / A,1024', 'less than its disks if the guest does not report all partitions'],
    ['Sheet2', 'VM,Size GB / A,100', 'They might be in "Size GB" of Sheet2 in export.xlsx. To use another table'],
  ])('is reported: %s with %j', (name, text, said) => {
    expect(reportOf(importSheets({ Machines: rowsOf(list), [name]: rowsOf(text) }))).toContain(said);
  });
});

it('names the columns that might hold the sizes', () => {
  const report = reportOf(imported([csvOf('list', 'Name,RAM GB,Gold (GB),Silver (GB),Swap (GB) / A,8,50,150,4')]));
  expect(report).toContain(
    'missing: The sizes of the virtual disks were not found. They might be in "Gold (GB)" and "Silver (GB)" of list.csv. To use a column of the list, call it "Disk (GB)"',
  );
  expect(report).not.toContain('disks are not in the input');
});
