import { describe, expect, it } from 'vitest';
import { DiskCommasError, type ImportedDesign, type ImportOptions } from '../../../src/interchange/import';
import { designOf } from '../../support/design';
import { fileOf, imported, reportOf } from './collected';

const hosts = { count: 2, memory: 2 ** 38, processors: undefined };

const csvOf = (name: string, text: string) => fileOf(`${name}.csv`, text.replaceAll(' / ', '\n'));

const importRows = (text: string, options: Partial<ImportOptions> = {}): ImportedDesign =>
  imported([csvOf('list', text)], { hosts, cluster: '*', ...options });

/** Returns the disks of each virtual machine in GB, as `80+600 100`. */
const disksIn = ({ text }: ImportedDesign): string =>
  designOf(text)
    .cluster.virtualMachines.all.map(({ vhds }) => vhds.map(({ values }) => (values.size ?? NaN) / 2 ** 30).join('+'))
    .join(' ');

describe('rows with disks', () => {
  it.each([
    ['Cluster,Path,Size GB / A,8,X,a.vhdx,50 / A,8,Y,b.vhdx,60 / A,8,X,c.vhdx,70', '50+70 60', 'have a number'],
    ['UUID,Path,Size GB / A,8,u1,a.vhdx,50 / A,8,u2,b.vhdx,60 / A,8,,c.vhdx,70', '50 60+70', 'have a number'],
    ['Host,Path,Size GB / A,8,X,a.vhdx,50 / A,16,Y,b.vhdx,60', '50 60', 'have a number'],
    ['Host,Path,Size GB / A,8,X,a.vhdx,50 / A,8,Y,b.vhdx,60', '50 60', 'have a number'],
    ['NICs,MAC,Size GB / A,8,1,02:01,50 / A,8,1,02:02,50 / B,8,1,02:03,70', '50 50 70', 'have a number'],
    ['NICs,MAC,Size GB / A,8,2,02:01,50 / A,8,2,02:02,50 / B,8,1,02:03,70', '50 70', 'left_out: Several rows'],
    ['UUID,NICs,IP,Size GB / A,8,u1,1,10.0.0.1,50 / A,8,u1,1,10.0.0.2,50', '50', 'left_out: Several rows'],
    ['State,Path,Size GB / A,8,On,a.vhdx,50 / A,8,-,b.vhdx,60', '50+60', 'left_out: Several rows'],
    ['Disks,Drive,Size GB / A,8,1,C:,50 / A,8,1,D:,60', '50+60', 'left_out: Several rows'],
    ['Host,Disk (GB) / HV1,256,,480 / A,8,HV1,50', '50', 'Left out as hosts: HV1.'],
    ['Disk count,Path,Size GB / A,8,1,a.vhdx,50 / A,8,1,b.vhdx,60', '50 60', 'have a number'],
    ['Host,Disk,Size GB / A,8,X,Disk 1,50 / A,8,Y,Disk 1,60 / A,8,X,Disk 2,70', '50+70 60', 'have a number'],
    ['Path,FileSize,Size / A,8,a.vhdx,9,50 / A,8,b.vhdx,10,60', '50+60', 'storage from "Size"'],
    ['Path,Size GB / A,8,a.vhdx,50 / A,8,b.vhdx,#REF!', '50+NaN', 'without a usable number'],
    ['Path,Provisioned GB / A,8,a.vhdx,50 / A,8,b.vhdx,50', '50', 'counts once as their total'],
    ['Path,Provisioned GB / A,8,a.vhdx,50 / ,,b.vhdx,50', '100', 'the virtual machine above them: A.'],
    ['Disk,Provisioned GB / A,8,os,50 / A,8,data,60', '110', 'Several rows are combined'],
    ['Volume,Size GB / A,8,C:,50 / A,8,D:,60', '50+60', 'Several rows are combined'],
    ['File,Size GB / A,8,os,50 / -,-,data,60', '50+60', 'the virtual machine above them: A.'],
    ['Location,Size GB / A,8,-, / ,,a.vhdx,50 / ,,Total,50', '50', '1 row with storage'],
    ['Disk No,Size GB / A,8,0,50 / ,,1,60 / B,8,0,70 / ,16,3,180', '50+60 70', '1 row with memory'],
    ['Path,Size GB / A,8,a.vhdx,50 / ,4,b.vhdx,60 / ,,c.vhdx,70', '50', '1 row with storage'],
    ['Path,Size GB / ,,b.vhdx,60 / A,8,a.vhdx,50', '50', '1 row with storage'],
    ['VHD Name,Size GB / A,8,os,50 / ,,data,60 / ,,Summe,110', '50+60', '1 row with storage'],
  ])('%s give %s', (text, disks, said) => {
    const result = importRows(`Name,RAM GB,${text}`);
    expect(disksIn(result)).toBe(disks);
    expect(reportOf(result)).toContain(said);
  });

  it.each(['VhdType', 'ControllerType', 'Remark'])('can have the properties of Get-VM, and %s', (title) => {
    const rows = [50, 60].map((size) => `A,${2 ** 33},2,${size}.vhdx,${size * 2 ** 30},x`);
    expect(disksIn(importRows([`Name,MemoryStartup,ProcessorCount,Path,Size,${title}`, ...rows].join(' / ')))).toBe(
      '50+60',
    );
  });
});

describe('a cell with several numbers', () => {
  it.each([
    ['Disk GB,Kind / A,8,"80,600","Dynamic,Fixed" / B,8,100,Fixed', '80+600 100'],
    ['Disk GB,Disks / A,8,"80,600",2 / B,8,100,1', '80+600 100'],
    ['Disk GB,LUNs / A,8,"80,60","0,1"', '80+60'],
    ['Disk GB / A,8,"100,200,300" / B,8,"80,600"', '100+200+300 80+600'],
    ['Disk GB / A,8,"80,60" / B,8,40.5', '80+60 40.5'],
    ['Disk GB / A,8,"{80, 600}" / B,8,60 40', '80+600 60+40'],
    ['Disk / A,8,"80 GB,1 TB"', '80+1024'],
    ['Disk / A,8,1.5 TB / B,8,"1,5 TB"', '1536 1536'],
    ['OS GB,Data GB / A,8,50,80+600', '50+80+600'],
    ['Disk GB / A,8,"80; 1,200"', '80+1200'],
    ['Disk GB / A,8,"40\n100"', '40+100'],
    ['Disk GB,Disks / A,8,"1,200",2 / B,8,100,1', '1200 100'],
    ['Storage GB,Datastore / A,8,"1,200","ds1,ds2"', '600+600'],
    ['Disk GB,Owner / A,8,"1,200","Doe, Jo"', '1200'],
    ['Disk MB,Datastores / A,8,"102,400","x,y"', '100'],
    ['Disk GB,Used GB / A,8,"80,5","40,25"', '80.5'],
    ['Disk GB,Price / A,8,"80,5","9,90"', '80.5'],
    ['Disk GB / A,"1,5","80,5"', '80.5'],
  ])('%s gives %s', (text, disks) => {
    expect(disksIn(importRows(`Name,RAM GB,${text}`))).toBe(disks);
  });

  it.each([
    ['80,2500', '80+2500', '80.25'],
    ['80,500', '80+500', '80.5'],
  ])('stops the import if only %s needs a decimal comma', (cell, list, decimal) => {
    const text = `Name,RAM GB,Disk GB,VLAN / A,8,50,1 / B,8,"${cell}","10,20"`;
    expect(() => importRows(text)).toThrow(DiskCommasError);
    expect(() => importRows(text)).toThrow(
      `list.csv: "${cell}" in the column Disk GB for B can mean disks of ${list.replace('+', ' and ')}, or one disk of ${decimal}.`,
    );
    expect(disksIn(importRows(text, { diskCommas: 'list' }))).toBe(`50 ${list}`);
    expect(disksIn(importRows(text, { diskCommas: 'decimal' }))).toBe(`50 ${decimal}`);
  });
});

it.each(['Device GB', 'Disk (GB)', 'Media GB', 'Raw GB', 'Thin Provisioned (GB)'])('reads sizes under %s', (title) => {
  const files = [csvOf('list', 'Name,RAM GB / A,8'), csvOf('disks', `VM,${title} / A,50 / A,60`)];
  expect(disksIn(imported(files))).toBe('50+60');
});

it.each([
  ['StatusString', 'Stopped'],
  ['VirtualMachineState,VirtualMachineStateString', '1,PowerOff'],
  ['Power state text', 'off'],
])('reads the state under %s', (titles, cells) => {
  expect(importRows(`Name,RAM GB,${titles} / A,8,${cells}`).totals.running).toBe(0);
});

it.each([
  ['X,256,Prod', 'X,256,', 1],
  ['x,256,', 'X.example.test,,Prod', 1],
  ['X,256,Prod', 'X,256,Prod', 1],
  ['X.a.test,256,Prod', 'X.b.test,256,Prod', 2],
])('counts the hosts %s and %s as %i', (first, second, count) => {
  const { text, totals } = imported([
    csvOf('nodes', `Name,RAM GB,Cluster / ${first}`),
    csvOf('hosts', `Name,RAM GB,Cluster / ${second}`),
    csvOf('list', 'VM,RAM GB,Host / A,8,X'),
  ]);
  expect([totals.vms, designOf(text).cluster.nodes.all.length]).toEqual([1, count]);
});

it('names no sheet in a CSV file with too many rows', () => {
  expect(() => importRows(`Name,RAM GB${'\nA,8'.repeat(100_001)}`)).toThrow(
    /^list.csv has more than 100,000 rows, the/,
  );
});
