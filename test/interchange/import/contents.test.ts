// @module-tag slow

import { describe, expect, it } from 'vitest';
import type { ImportedDesign } from '../../../src/interchange/import';
import { fileOf, imported, reportOf } from './collected';
import { importSheets, vDatastore, vHost, whole, workbook, type Rows } from './workbooks';

/** Makes rows of `a,b / c,d`. */
const rowsOf = (text: string): Rows => text.split(' / ').map((line) => line.split(','));

const importRows = (text: string, name = 'list.csv'): ImportedDesign =>
  imported([fileOf(name, text.replaceAll(' / ', '\n'))]);

const labelsOf = ({ text }: ImportedDesign, keyword: string): readonly (string | undefined)[] =>
  [...text.matchAll(new RegExp(`^${keyword} "(.*?)"`, 'gm'))].map(([, label]) => label);

const diskSizes = ({ text }: ImportedDesign): readonly number[] =>
  [...text.matchAll(/vhd .* size = (\d+)GB/g)].map(([, size]) => Number(size));

describe('a column with a word for memory among others', () => {
  it.each([
    ['RAM_Planned', true],
    ['Target Memory (GB)', true],
    ['NewRAM', true],
    ['Memory Used (GB)', false],
    ['Host RAM', false],
    ['Programs', false],
  ])('%s is the memory: %s', (title, isRead) => {
    const read = (): string => importRows(`Name,vCPU,${title} / A,2,8 / B,2,16`).text;
    if (isRead) expect(read()).toMatch(/memory += 16GB/);
    else expect(read).toThrow(/no column for the memory/);
  });
});

describe('hosts with little memory and plain titles', () => {
  const hosts = 'Name,Memory,CPU / X,64 GB,16 / Y,64 GB,16';
  const guests = 'Name,Memory,CPU / A,8 GB,2 / B,4 GB,2 / C,4 GB,2';
  const partlyPlaced = 'Name,Memory,CPU,Host / A,8 GB,2,X / B,4 GB,2, / C,4 GB,2,';
  const unknown = (labels: string): string =>
    `The rows of ${labels} count as virtual machines, but nothing says that they are not hosts. Call a file or sheet with hosts "Hosts", and end the names of the others in "VMs".`;
  const againstName =
    'The rows of hosts.csv count as virtual machines, although its name says hosts. If they are hosts, import them together with the list of virtual machines, and without columns such as VM or vCPU.';
  const warningsOf = ({ report }: ImportedDesign): readonly string[] =>
    report.flatMap(({ kind, text }) => (kind === 'missing' && text.startsWith('The rows of') ? text : []));

  // prettier-ignore
  it.each<readonly [files: Readonly<Record<string, string>>, vms: number, nodes: number, warnings: readonly string[]]>([
    [{ 'hosts.csv': hosts, 'vms.csv': guests }, 3, 2, []],
    [{ 'Hosts (1).csv': hosts, 'b.csv': guests }, 3, 2, []],
    [{ '2026-03-01 hosts export.csv': hosts, 'b.csv': guests }, 3, 2, []],
    [{ 'hosts.xlsx': hosts, 'guests.xlsx': guests }, 3, 2, []],
    [{ 'a.csv': hosts.replace('Name', 'Host'), 'vms.csv': guests }, 3, 2, []],
    [{ 'a.csv': hosts, 'b.csv': partlyPlaced }, 3, 2, []],
    [{ 'a.csv': hosts, 'b.csv': guests }, 5, 0, [unknown('a.csv and b.csv')]],
    [{ 'servers.csv': hosts, 'vms.csv': guests }, 5, 0, [unknown('servers.csv')]],
    [{ 'Host 2.csv': hosts, 'vms.csv': guests }, 5, 0, [unknown('Host 2.csv')]],
    [{ 'Large VMs.csv': hosts, 'Small VMs.csv': guests }, 5, 0, []],
    [{ 'a.csv': hosts.replace('CPU', 'vCPU'), 'vms.csv': guests }, 5, 0, []],
    [{ 'hosts.csv': hosts.replace('CPU', 'vCPU'), 'vms.csv': guests }, 5, 0, [againstName]],
    [{ 'hosts.csv': hosts }, 2, 0, [againstName]],
    [{ 'a.csv': guests }, 3, 0, []],
  ])('%j gives %i virtual machines and %i nodes', (files, vms, nodes, warnings) => {
    const result = imported(
      Object.entries(files).map(([name, text]) =>
        fileOf(name, name.endsWith('.xlsx') ? workbook({ Sheet1: rowsOf(text) }) : text.replaceAll(' / ', '\n')),
      ),
    );
    expect([result.totals.vms, labelsOf(result, 'node').length, warningsOf(result)]).toEqual([vms, nodes, warnings]);
  });

  it('are named by their sheet in a workbook', () => {
    const result = importSheets({ Sheet1: rowsOf(hosts), VMs: rowsOf(guests) });
    expect(warningsOf(result)).toEqual([unknown('Sheet1 in export.xlsx')]);
  });
});

describe('a second list', () => {
  const plain = 'Name,vCPU,RAM GB / A,2,8 / B,2,8';
  const placed = (column: string): string => `Name,vCPU,RAM GB,${column} / A,2,8,x.example.test / B,2,8,Y`;
  it.each<readonly [first: string, name: string, second: string, reason: string | undefined]>([
    [placed('Host'), 'Sheet2', 'Name,Cores,RAM GB / X,16,256 / Y,16,256', 'the column Host of'],
    [placed('Runs on'), 'Sheet2', 'Name,Cores,RAM GB / X,16,256 / Y,16,256', 'the column Runs on of'],
    [placed('Host'), 'Sheet2', 'Name,vCPUs,RAM GB / X,2,256 / Y,2,256', 'the column Host of'],
    [plain, 'Metal', 'Name,CPU Model,RAM GB / X,Xeon,256 / Y,Xeon,256', 'it has the column CPU Model'],
    [plain, 'Hyper-V hosts', 'Name,Cores,RAM GB / X,16,256 / Y,16,256', 'of its name'],
    [plain, 'Hosts', 'Name,vCPU,RAM GB / X,8,64 / Y,8,64', undefined],
    [plain, 'Citrix hosts', 'Name,CPU,RAM GB / X,8,64 / Y,8,64', undefined],
    [placed('Host'), 'Linux', 'Name,vCPU,RAM GB,Host / X1,8,64,x / Y1,8,64,Y', undefined],
  ])('beside %j, the sheet %s with %j is hosts because %s', (first, name, second, reason) => {
    const result = importSheets({ Servers: rowsOf(first), [name]: rowsOf(second) });
    expect(labelsOf(result, 'node')).toEqual(reason ? ['X', 'Y'] : []);
    expect(result.totals.vms).toBe(reason ? 2 : 4);
    expect(reportOf(result)).toContain(reason ? `is read as hosts, because ${reason}` : 'are read as tables of');
  });

  it('gives the virtual machines their owners from an unknown column', () => {
    const hosts = rowsOf('Node,Sockets,Cores per socket,Installed RAM (GB) / X,2,8,256 / Y,2,8,256');
    const { text } = importSheets({ Servers: rowsOf(placed('Runs on')), Sheet2: hosts });
    expect(text).toContain('owner = X');
    expect(text).toContain('cores = 16');
  });

  it.each<readonly [columns: string, cells: string, processors: number]>([
    ['sockets,cores_per_socket,threads_per_core', '2,8,2', 32],
    ['Socket(s),Core(s) per socket,Thread(s) per core', '2,8,1', 16],
    ['Sockel,Kerne pro Sockel,Threads pro Kern', '2,8,2', 32],
    ['Nb cores,Threads/Core', '16,2', 32],
    ['Cores,Threads,Threads per core', '16,24,2', 24],
    ['Cores,Hyper-Threading', '16,Enabled', 32],
    ['Cores,SMT', '16,off', 16],
  ])('of hosts with %s = %s has %i logical processors', (columns, cells, processors) => {
    const result = importSheets({ Servers: rowsOf(plain), Hosts: rowsOf(`Name,RAM GB,${columns} / X,256,${cells}`) });
    expect(result.text).toContain(`processors = ${processors}  cores = 16`);
    expect(reportOf(result)).not.toContain('which hosts use hyper-threading');
  });

  it('is not read if it has no names, because it can be a summary', () => {
    const result = importSheets({ Servers: rowsOf(plain), Sums: rowsOf('Team,vCPU,RAM GB / Sales,4,16') });
    expect(result.totals.vms).toBe(2);
    expect(reportOf(result)).toContain('Sums in export.xlsx has no column for the names');
  });
});

describe('a list', () => {
  it('of physical servers is what becomes virtual, if it is the only one', () => {
    expect(importRows('Name,CPU Model,Cores,RAM GB / A,Xeon,8,64', 'Hosts.csv').totals.vms).toBe(1);
  });

  it.each<readonly [columns: string, cells: string, processors: number]>([
    ['numVcpus,numCoresPerCpu', '2,4', 8],
    ['vCPU,Cores per vCPU,Threads per core', '4,2,2', 16],
    ['num_sockets,num_vcpus_per_socket', '2,4', 8],
    ['NumCpu,CoresPerSocket', '8,4', 8],
    ['vCPU,Cores per socket', '2,4', 8],
    ['vCPU,Sockets,Cores per CPU', '8,2,4', 8],
    ['Sockets,Cores', '4,2', 8],
    ['cpu,maxcpu', '1,8', 8],
    ['CPUNb', '3', 3],
    ['Nbre de processeurs', '3', 3],
    ['N° vCPU', '3', 3],
    ['CPU', '8 vCPU(s)', 8],
    ['Anz. Kerne', '3', 3],
    ['NbProc', '4', 4],
    ['Liczba CPU,CPU usage', '4,20', 4],
    ['CPU MHz', '100', 1],
    ['CPU Ready', '4', 1],
    ['Zużycie CPU', '37', 1],
    ['CPU old,CPU new', '2,4', 1],
    ['Score', '4', 1],
  ])('with %s = %s has %i processors', (columns, cells, processors) => {
    expect(importRows(`Name,RAM GB,${columns} / A,16,${cells}`).totals.processors).toBe(processors);
  });

  it.each<readonly [text: string, names: readonly string[], disks: readonly number[]]>([
    ['UUID,Name,RAM GB,MAC,Disk GB / 1,A,8,a,50 / 2,B,8,c,70 / 1,A,8,b,50', ['A', 'B'], [50, 70]],
    ['UUID,Name,RAM GB,Disk GB / 1,A,8,50 / 1,A,8,200 / 2,B,8,70 / 2,B,8,70', ['A', 'B'], [50, 200, 70, 70]],
    ['Name,RAM GB,Disk,Capacity GB / A,8,Hard disk 1,50 / A,,Hard disk 2,50', ['A'], [50, 50]],
    ['Name,RAM GB,Disk,Total Disk GB / A,8,Hard disk 1,50 / A,8,Hard disk 2,50', ['A'], [50]],
    ['Name,RAM GB,MAC / A,8,a / A,8,b / B,8,c', ['A', 'B'], []],
    ['Name,RAM GB,Network / A,8,LAN / A,8,DMZ / B,8,LAN', ['A', 'B'], []],
    ['Name,RAM GB,Network,IP / A,8,LAN,10.0.0.1 / A,8,DMZ,10.0.1.1 / B,8,LAN,10.0.0.3', ['A', 'A 2', 'B'], []],
    ['Name,RAM GB,IP Address / A,8,10.0.0.1 / A,8,10.0.0.2 / B,8,10.0.0.3', ['A', 'A 2', 'B'], []],
    ['Name,RAM GB,Disk GB / A,8,50 / A,8,60 / B,8,70', ['A', 'A 2', 'B'], [50, 60, 70]],
    ['Name,RAM GB,Datastore,Disk GB / A,8,x,50 / A,8,y,60 / B,8,x,70', ['A', 'A 2', 'B'], [50, 60, 70]],
    ['Name,RAM GB,Disk GB / A,8,50 / A,,60 / B,8,70', ['A', 'B'], [50, 60, 70]],
    ['Name,RAM GB,Path,Size GB / A,8,a.vhdx,50 / B,8,b.vhdx,70 / A,8,c.vhdx,60', ['A', 'B'], [50, 60, 70]],
    ['Name,RAM GB,Disk,Capacity GB / A,8,Disk 1,50 / B,4,Disk 1,70 / A,8,Disk 2,60', ['A', 'B'], [50, 60, 70]],
    [
      'Name,RAM GB,Disk,Capacity GB / A,8,Disk 1,50 / A,8,Disk 1,51 / A,8,Disk 2,60 / A,8,Disk 2,61',
      ['A', 'A 2'],
      [50, 60, 51, 61],
    ],
    ['Name,ID,RAM GB / A,-,8 / A,-,8 / B,3,8', ['A', 'A 2', 'B'], []],
    ['Name,VM ID,RAM GB / A,n/a,8 / A,n/a,8 / B,3,8', ['A', 'A 2', 'B'], []],
    ['Name,ID,vCPU,RAM GB / A,1,2,8 / A,1,4,8', ['A', 'A 2'], []],
    ['ID,Name,RAM GB,NIC,Disk GB / 1,A,8,a,50 / 1,A,8,a,60 / 1,A,8,b,50 / 1,A,8,b,60', ['A'], [50, 60]],
    ['UUID,Name,RAM GB / 1,A,8 / 1,Clone,8', ['A', 'Clone'], []],
    ['UUID,Name,RAM GB,Host / 1,A,8,X / 1,A,8,Y', ['A', 'A 2'], []],
    ['Name,RAM GB,MAC / pc,8,a / pc,8,b / PC,4,c / pc,2,d', ['pc', 'pc 2', 'PC 3', 'pc 4'], []],
    ['Name,RAM GB,Disk GB / pc,8,50 / pc,8,60', ['pc', 'pc 2'], [50, 60]],
    ['Name,RAM GB / A,8 / A,8 / B,8', ['A', 'A 2', 'B'], []],
  ])('has one virtual machine for the rows of its devices: %s', (text, names, disks) => {
    const result = importRows(text);
    expect(labelsOf(result, 'group')).toEqual(names);
    expect(diskSizes(result)).toEqual(disks);
    expect(reportOf(result).includes('Several rows are combined')).toBe(names.length < rowsOf(text).length - 1);
  });

  it.each<readonly [rows: string, names: string]>([
    ['A,4 / B,8 / Prod Total,12 / C,2 / Summe Test,2 / All (total),14', 'A B C'],
    ['Total Prod,12 / A,4 / B,8 / Total Test,3 / C,1 / D,2', 'A B C D'],
    ['A,4 / B,8 / Prod_Total,12', 'A B'],
    ['A,4,on / B,16,on / C,2,on / Zwischensumme,22 / D,1,on / E,2,on / Test,3', 'A B C D E Test'],
    ['A,256 / B,256 / C,8 / D,4,on', 'A B C D'],
    ['A,4,on / B,8,on / Average,6 / Max,8 / Total,12', 'A B'],
    ['A,4 / B,8 / Mittelwert,6 / Max,8', 'A B Max'],
    ['A,4,on / B,4 / C,8,on', 'A B C'],
    ['A,4 / sum-01,4', 'A sum-01'],
    ['A,4,on / B,4,on / SAP-SUM,8,on', 'A B SAP-SUM'],
    ['A,4 / B,4 / Total Recall,6', 'A B Total Recall'],
  ])('does not count its subtotals: %s', (rows, names) => {
    expect(labelsOf(importRows(`Name,RAM GB,State / ${rows}`), 'group').join(' ')).toBe(names);
  });

  it.each<readonly [rows: string, isCounted: boolean]>([
    ['A,2,8,100,on / B,2,8,100,on / X,4,16,200', false],
    ['A,2,8,,on / B,2,8,,on / C,1,4,,on / X,5,20', false],
    ['A,2,8,100,on / B,2,8,100,on / X,4,16,50 / C,2,32,50,on', true],
    ['A,2,8,,on / B,2,8,,on / X,4,16 / C,2,32,,on', true],
    ['A,2,8,100,on / X,16,256,500 / B,2,8,100,on', true],
  ])('counts a row without a state unless its numbers prove a sum: %s', (rows, isCounted) => {
    const result = importRows(`Name,vCPU,RAM GB,Disk GB,State / ${rows}`);
    expect(labelsOf(result, 'group').includes('X')).toBe(isCounted);
    expect(reportOf(result)).toContain(isCounted ? 'X. They count: if they are totals' : 'Left out as totals: X.');
  });

  it('of hosts does not count a row that may be their sum', () => {
    const Hosts = rowsOf('Name,Cluster,Cores,RAM GB / X,C,16,256 / Y,C,16,256 / Both,,32,512');
    const result = importSheets({ Servers: rowsOf('Name,vCPU,RAM GB / A,2,8'), Hosts });
    expect(labelsOf(result, 'node')).toEqual(['X', 'Y']);
    expect(reportOf(result)).toContain('Both. They do not count');
  });

  it('says how to join rows that it counts one by one', () => {
    expect(reportOf(importRows('Name,RAM GB,Disk GB / A,8,50 / A,8,60 / B,8,70'))).toContain('add a column "ID"');
  });

  it.each<readonly [text: string, names: string, said: string]>([
    ['VM CPU,VM MEM (GB) / 2,8 / 4,16', 'VM1 VM2', 'have no names, so they are numbered'],
    ['Name,vCPU,RAM GB / ,2,8 / ,4,16', 'VM1 VM2', 'have no names, so they are numbered'],
    ['Team,vCPU,RAM GB / x,2,8 / x,4,16 / Total,6,24', 'VM1 VM2', 'Left out as totals: Total'],
    ['System,No. of CPUs,Total Allocated RAM (GB) / A,2,8 / B,4,16', 'A B', 'name from "System"'],
    ['Name,vCPU,Memory Used (GB),Guest Memory Size (GB) / A,2,1,8 / B,4,1,16', 'A B', 'not read: Memory Used (GB).'],
    ['Name,Type,CPU,RAM GB / X,Host,32,256 / A,VM,2,8 / B,VM,4,16', 'A B', 'Left out as hosts: X.'],
    ['name,maxcpu,mem,maxmem / A,2,1073741824,8589934592 / B,4,0,17179869184', 'A B', 'memory from "maxmem"'],
  ])('is read by what it holds: %s', (text, names, said) => {
    const result = importRows(text);
    expect(labelsOf(result, 'group').join(' ')).toBe(names);
    expect(result.totals).toMatchObject({ memory: 24 * 1024, processors: 6 });
    expect(reportOf(result)).toContain(said);
  });

  it('names every column that seems to matter', () => {
    const titles = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'].map((letter) => `SSD tier ${letter}`);
    const result = importRows(`Name,RAM GB,Owner,${titles.join()} / A,8,me,${titles.map(() => 10).join()}`);
    expect(reportOf(result)).toContain('SSD tier g, SSD tier h');
    expect(reportOf(result)).toMatch(/left_out: Columns of list.csv that seem to be about .*: SSD tier a, /);
  });

  it('is refused with its columns if none is known', () => {
    expect(() => importRows('Box,Brains / A,2')).toThrow('known as memory or processors: Box and Brains.');
  });
});

describe('the output of Get-VM with a column for the disks', () => {
  const machines = [
    { Name: 'A', State: 2, MemoryAssigned: 2 ** 33, ProcessorCount: 2, VhdSizeGB: 200 },
    { Name: 'B', State: 3, MemoryAssigned: 0, ProcessorCount: 2, VhdSizeGB: 50 },
  ];
  const file = fileOf('vms.json', JSON.stringify(machines));

  it('has these disks', () => {
    expect(imported([file]).totals).toMatchObject({ running: 1, memory: 8192, storage: 250 * 1024 });
  });

  it('names the column beside the output of other cmdlets', () => {
    const nodes = fileOf('nodes.json', '[{"Name":"HV01","NodeWeight":1}]');
    expect(reportOf(imported([file, nodes]))).toContain('that Get-VM does not have are not read: vhdsizegb.');
  });
});

describe('the disks of an inventory', () => {
  it('leave out the datastores that hold none of them', () => {
    const backup = ['BACKUP', 2, 2 ** 27, 'NFS', 'esx1, esx2'];
    const result = importSheets({ ...whole, vDatastore: [...vDatastore, backup] });
    expect(labelsOf(result, 'disk')).toEqual(['SSD', 'SAS']);
    expect(reportOf(result)).toContain('and do not count: local and BACKUP.');
  });

  it('can be missing, and the virtual machines still need the storage', () => {
    const vInfo = rowsOf('VM,Powerstate,CPUs,Memory,Provisioned MiB,Cluster / A,on,1,1024,10240,PROD');
    const result = importSheets({ vInfo, vHost });
    expect(result.text).toContain(String.raw`"A Configuration" { path = "C:\ClusterStorage\Volume1\A" }`);
    expect(result.text).toMatch(/configuration += "A Configuration"/);
  });

  it('are in another file than vInfo, which the report says', () => {
    const result = importRows('VM,Powerstate,CPUs,Memory / A,on,1,1024', 'RVTools_tabvInfo.csv');
    expect(reportOf(result)).toContain('choose all its files together');
  });

  it('are on the datastore of the column that has one', () => {
    const vDisk = rowsOf('VM,Capacity MiB,Path,Disk Path / SQL,1024,/DC/vm/SQL,[SSD] SQL/SQL.vmdk');
    expect(labelsOf(importSheets({ ...whole, vDisk }), 'disk')).toEqual(['SSD']);
  });

  it('count once if nothing tells their virtual machines apart', () => {
    const vInfo = rowsOf('VM,Powerstate,CPUs,Memory / pc,on,1,1024 / pc,on,1,1024');
    const vDisk = rowsOf('VM,Capacity MiB / pc,1024 / pc,2048 / pc,3072');
    expect(diskSizes(importSheets({ vInfo, vDisk }))).toEqual([1, 2, 3]);
  });

  it('refuse a design above the size limit', () => {
    const header = ['Name', 'RAM GB', ...Array.from({ length: 20 }, (_, index) => `Disk ${index + 1} (GB)`)];
    const rows = Array.from({ length: 800 }, (_, index) => `${'x'.repeat(2000)}${index},4${',10'.repeat(20)}`);
    expect(() => importRows([header.join(), ...rows].join(' / '))).toThrow('would be larger than 32 MB');
  });
});
