import { describe, expect, it } from 'vitest';
import type { ImportedDesign } from '../../../src/interchange/import';
import { collected, fileOf, group, imported, machine, machineResources, reportOf, type Json } from './collected';
import { importSheets, vHost, whole, type Rows } from './workbooks';

const importCsv = (text: string, name = 'list.csv'): ImportedDesign => imported([fileOf(name, text)]);

/** The totals of a running virtual machine with 8 processors and 32 GB, and one that is off with 2 and 4 GB. */
const two = { vms: 2, running: 1, memory: 36_864, memory_running: 32_768, processors: 10, processors_running: 8 };

describe('a table of virtual machines', () => {
  it.each<readonly [what: string, text: string, said: string]>([
    ['typed', 'Name,State,vCPU,RAM (GB)\nSQL,on,8,32\nOLD,off,2,4', 'a table of virtual machines'],
    ['typed without a unit', 'Server,Status,Cores,RAM\nSQL,Running,8,32\nOLD,Stopped,2,4', 'It is read as GB'],
    ['in MB without a unit', 'Hostname,Power,CPU,Memory\nSQL,On,8,32768\nOLD,Off,2,4096', 'It is read as MB'],
    ['with units in the cells', 'VM,State,CPUs,Memory\nSQL,On,8 vCPU,32 GiB\nOLD,Off,2,4096MB', 'memory from "Memory"'],
    ['with a row of units', 'Name,State,CPUs,RAM\n,,,[GB]\nSQL,On,8,32\nOLD,Off,2,4', 'memory from "RAM (GB)"'],
    ['with the unit first', 'Name,State,CPUs,GB RAM\nSQL,On,8,32\nOLD,Off,2,4', 'memory from "GB RAM"'],
    ['in German', 'Name;Zustand;Kerne;Arbeitsspeicher in GB\nSQL;ein;8;32,0\nOLD;aus;2;4,0', 'processors from "Kerne"'],
    ['in French', 'Nom;State;vCPU;Mémoire (Go)\nSQL;On;8;32\nOLD;Off;2;4', 'memory from "Mémoire (Go)"'],
    ['with the columns of RVTools in GB', 'VM,Powerstate,CPUs,Memory\nSQL,On,8,32\nOLD,Off,2,4', 'It is read as GB'],
    ['with sums', 'Name,State,CPUs,RAM GB\nSQL,On,8,32\nOLD,Off,2,4\nTotal:,,10,36', 'Left out as totals: Total:'],
    [
      'with sums that have no name',
      'Name,State,CPUs,RAM GB\nSQL,On,8,32\nOLD,Off,2,4\n,,10,36',
      '1 row with memory, but without a name',
    ],
    [
      'with a footer',
      'Name,State,CPUs,RAM GB\nSQL,On,8,32\nOLD,Off,2,4\nAs of May,,,',
      'nothing but this text: As of May',
    ],
    [
      'with a column that is not read',
      'Name,State,CPUs,RAM GB,Count\nSQL,On,8,32,1\nOLD,Off,2,4,3',
      'Not read: Count.',
    ],
    [
      'with two columns for memory',
      'Name,State,CPUs,RAM GB,Memory GB\nSQL,On,8,9,32\nOLD,Off,2,4,4',
      'The columns Memory GB and RAM GB of list.csv can both be the memory',
    ],
    [
      'with an unknown state',
      'Name,State,CPUs,RAM GB\nSQL,Migrating,8,32\nOLD,Off,2,4',
      'The state "Migrating" of SQL is not known',
    ],
    [
      'from PowerCLI',
      '"Name","PowerState","NumCpu","MemoryGB","MemoryMB"\nSQL,PoweredOn,8,32.000,32768\nOLD,PoweredOff,2,4.000,4096',
      'a list from PowerCLI',
    ],
    [
      'from VMM',
      '#TYPE Selected.VirtualMachineManager.VM\nName,VirtualMachineState,CPUCount,Memory\nSQL,Running,8,32768\nOLD,PowerOff,2,4096',
      'Virtual Machine Manager',
    ],
    [
      'from Get-VM, converted to GB',
      'Name,State,ProcessorCount,MemoryStartup\nSQL,Running,8,32\nOLD,Off,2,4',
      'memory from "MemoryStartup" in GB',
    ],
    [
      'from Get-VM with its default columns',
      'Name,State,ProcessorCount,MemoryAssigned,MemoryStartup\nSQL,Running,8,34359738368,\nOLD,Off,2,0,4294967296',
      'The memory in use (MemoryAssigned) is taken for SQL',
    ],
    [
      'as JSON',
      '[{"Name":"SQL","PowerState":"PoweredOn","NumCpu":8,"MemoryGB":32},{"Name":"OLD","PowerState":"PoweredOff","NumCpu":2,"MemoryGB":4}]',
      'a list from PowerCLI',
    ],
  ])('is read: %s', (_, text, said) => {
    const result = importCsv(text);
    expect(result.totals).toMatchObject(two);
    expect(reportOf(result)).toContain(said);
  });

  it.each<readonly [tool: string, sheets: Readonly<Record<string, Rows>>]>([
    [
      'a Live Optics export',
      {
        'ESX Hosts': [
          ['Host Name', 'Cluster', 'CPU Sockets', 'CPU Cores', 'CPU Threads', 'Memory (KiB)'],
          ['esx1', 'A', 2, 16, 32, 268_435_456],
        ],
        VMs: [
          [
            'MOB ID',
            'VM Name',
            'IsRunning',
            'Virtual CPU',
            'Provisioned Memory (MiB)',
            'Virtual Disk Size (MiB)',
            'Virtual Disk Used (MiB)',
            'Cluster',
          ],
          ['vm-1', 'SQL', 'TRUE', 8, 32_768, 102_400, 51_200, 'A'],
          ['vm-2', 'OLD', 'FALSE', 2, 4096, 20_480, 10_240, 'A'],
        ],
        'VM Disks': [
          ['MOB ID', 'VM Name', 'Disk', 'Capacity (MiB)', 'Used Space (MiB)'],
          ['vm-1', 'SQL', 'C:\\', 9999, 1],
        ],
      },
    ],
    [
      'a Nutanix Collector export',
      {
        vInfo: [
          ['VM Name', 'Power State', 'Cluster Name', 'MOID'],
          ['SQL', 'poweredOn', 'A', 'vm-1'],
          ['OLD', 'poweredOff', 'A', 'vm-2'],
        ],
        vCPU: [
          ['VM Name', 'vCPUs', 'MOID'],
          ['SQL', 8, 'vm-1'],
          ['OLD', 2, 'vm-2'],
        ],
        vMemory: [
          ['VM Name', 'Size (MiB)', 'MOID'],
          ['SQL', 32_768, 'vm-1'],
          ['OLD', 4096, 'vm-2'],
        ],
        vmList: [
          ['VM Name', 'Memory (MiB)', 'Capacity (MiB)', 'Consumed (MiB)'],
          ['SQL', 32_768, 102_400, 51_200],
          ['OLD', 4096, 20_480, 10_240],
        ],
        vHosts: [
          ['Host Name', 'Cluster', 'CPUs', 'CPU Threads', 'Memory Size'],
          ['esx1', 'domain-c7', 2, 32, 256],
        ],
        vCluster: [
          ['MOID', 'Cluster Name'],
          ['domain-c7', 'A'],
        ],
      },
    ],
  ])('is read from %s', (tool, sheets) => {
    const result = importSheets(sheets);
    expect(result.totals).toEqual({ ...two, storage: 122_880, storage_in_use: 61_440 });
    expect(result.text).toContain('node "esx1" { memory = 256GB  processors = 32');
    expect(reportOf(result)).toContain(`export.xlsx is read as ${tool}.`);
  });

  it.each<readonly [memory: string, disks: readonly string[], gigabytes: number]>([
    ['16384', ['80.5', '1,200'], 1280.5],
    ['16384', ['80,5', '1,250'], 81.75],
    ['16.384', ['100', '2.048'], 2148],
    ['16384', ['100', '1,200'], 1300],
    ['16384', ['100.125', '40.250'], 140.375],
    ['16384', ['1.200,5', '1 200'], 2400.5],
    ['16384', ['1.5 TB', '512 MB'], 1536.5],
  ])('reads separators as the rest of the table shows them: memory %s, disks %j', (memory, disks, gigabytes) => {
    const rows = disks.map((disk, index) => `VM${index}\t${memory}\t${disk}`);
    expect(importCsv(['Name\tMemory MB\tDisk GB', ...rows].join('\n')).totals.storage).toBe(gigabytes * 1024);
  });

  it.each([
    [
      'Name,RAM\nA,512\nB,1024',
      'list.csv: the column RAM has no unit, and its numbers can be MB or GB. Add the unit to its name: "RAM (MB)" or "RAM (GB)".',
    ],
    ['Name\tRAM GB\tDisk GB\nA\t4\t10.240', 'list.csv: 10.240 in the column Disk GB can mean 10240 or about 10.'],
    [
      'Name,vCPU,Speicher\nA,2,8',
      'list.csv has no column for the memory of virtual machines. Its columns are Name, vCPU and Speicher.',
    ],
    ['System,RAM\nA,8', 'list.csv has no column for the names of virtual machines.'],
  ])('is refused with the column that is unclear: %j', (text, message) => {
    expect(() => importCsv(text)).toThrow(message);
  });

  it.each([
    ['Name,RAM GB,Disk GB\nA,4,"4,096"', 4096],
    ['Name;RAM GB;Disk GB\nA;4;4.096', 4096],
    ['Name;RAM GB;Disk GB\nA;4;4,125', 4.125],
    ['Name,RAM,Disk\nA,4,100', 100],
  ])('takes the decimal sign from the kind of CSV file if nothing else shows it: %j', (text, gigabytes) => {
    expect(importCsv(text).totals.storage).toBe(gigabytes * 1024);
  });

  it.each([
    ['Name,RAM (MB)\nA,8\nB,16', 'The numbers in the column RAM (MB) of list.csv are unusual as MB.'],
    ['Name,RAM GB\nA,4\nB,4\nC,8\nAlle,16', 'The last row, Alle, has the memory of all others together.'],
  ])('is read as written, with a warning: %j', (text, remark) => {
    expect(reportOf(importCsv(text))).toContain(remark);
  });

  it.each([
    ['an accent of its own', 'Bu\u0308cher', 'B\u00FCcher'],
    ['the colors of a terminal', '\u001B[32mSQL\u001B[0m'.repeat(5), 'SQL'.repeat(5)],
    ['a line break', '"SQL\nold"', 'SQL old'],
  ])('cleans a name with %s', (_, cell, name) => {
    const result = importCsv(`Name,RAM GB,State\n${cell},4,off`);
    expect(result.text).toContain(`group "${name}"`);
    expect(reportOf(result)).toContain(`does not count: ${name}.`);
  });

  it.each(['n/a', '-80', '1.2.2024', '80-100'])('names the column with the cell %s, which is not a size', (cell) => {
    const result = importCsv(`Name,RAM GB,Disk 1 size (In GB)\nA,4,${cell}\nB,4,50`);
    expect(result.totals.storage).toBe(51_200);
    expect(reportOf(result)).toContain(
      `The column Disk 1 size (In GB) of list.csv has cells without a usable number, for example ${cell}.`,
    );
  });
});

describe('a typed table', () => {
  it.each<readonly [columns: string, cells: string, gb: number | null, said: string]>([
    ['C: (GB),D: (GB)', '100,2000', 2100, 'disk from "C: (GB)", disk from "D: (GB)"'],
    ['OS GB,Data GB', '100,2000', 2100, 'disk from "OS GB", disk from "Data GB"'],
    ['Disk (GB),Data Disk (GB)', '100,2000', 2100, 'The storage of A counts as a disk of its own'],
    ['Disk 1 (GB),Disk 2 (GB),Total Storage (GB)', '100,200,3000', 3000, 'one more disk with the rest'],
    ['Disk 1 (GB),Disk 2 (GB),Total Storage (GB)', '100,200,301', 300, 'storage from "Total Storage (GB)"'],
    ['HDD (GB),HDD (GB)', '100,200', 100, 'only the first counts. If they are separate disks'],
    ['Disk (GB)', '100\n,,500', 100, 'Left out: 1 row with storage, but without a name: "500".'],
    ['Disk (GB),Used (GB)', '100,300', 100, 'Much more storage is in use than the disks have'],
    ['Qty', '10', null, 'The column Qty of list.csv is not read: each row counts as one virtual machine.'],
    ['Sockets,Cores', '2,4', null, 'the product Sockets × Cores. If Cores counts all sockets already'],
  ])('loses nothing without a word: %s with %j', (columns, cells, gb, said) => {
    const result = importCsv(`Name,RAM (GB),${columns}\nA,16,${cells}`);
    expect(result.totals.storage).toBe(gb && gb * 1024);
    expect(reportOf(result)).toContain(said);
  });

  it('says that the default columns of Get-VM have no processors', () => {
    const result = importCsv('Name,State,CPUUsage,MemoryAssigned,Uptime\nSQL,Running,3,34359738368,1.00:00:00');
    expect(reportOf(result)).toContain('The processors of SQL are not in the input: 1 applies.');
  });
});

describe('a sheet of disks that does not match the list', () => {
  const vDisk: Rows = [
    ['VM', 'Disk', 'Capacity MiB'],
    ['APP', 'Hard disk 1', 102_400],
    ['GONE', 'Hard disk 1', 102_400],
  ];
  it.each([
    ['Total disk capacity MiB', 'The individual disks of SQL are not in the input'],
    ['Provisioned MiB', 'They do not count for the capacity.'],
  ])('is reported, with the column %s', (column, said) => {
    const vInfo: Rows = [
      ['VM', 'Powerstate', 'CPUs', 'Memory', column],
      ['APP', 'poweredOn', 1, 1024, 102_400],
      ['SQL', 'poweredOn', 1, 1024, 204_800],
    ];
    const report = reportOf(importSheets({ vInfo, vDisk }));
    expect(report).toContain(said);
    expect(report).toContain('Disks that match no virtual machine in the list: those of GONE.');
  });
});

describe('the storage of an inventory', () => {
  const head = ['VM', 'Powerstate', 'CPUs', 'Memory'];
  const row = ['SQL', 'poweredOn', 1, 1024];
  it.each<readonly [what: string, sheets: Readonly<Record<string, Rows>>, lines: readonly string[]]>([
    [
      'the total of each virtual machine',
      {
        vInfo: [
          [...head, 'Total disk capacity MiB', 'Provisioned MiB', 'In Use MiB'],
          [...row, 102_400, 103_424, 51_200],
        ],
      },
      [String.raw`vhd "C:\ClusterStorage\Volume1\SQL\disk1.vhdx" { size = 100GB  used_size = 50GB  kind = dynamic }`],
    ],
    [
      'only the provisioned total',
      {
        vInfo: [
          [...head, 'Provisioned MB'],
          [...row, 102_400],
        ],
      },
      ['disk1.vhdx" { size = 100GB }', '# assumed: disks as large as the provisioned storage'],
    ],
    [
      'thick and thin disks',
      {
        vInfo: [
          [...head, 'In Use MiB'],
          [...row, 61_440],
        ],
        vDisk: [
          ['VM', 'Capacity MiB', 'Thin'],
          ['SQL', 40_960, 'False'],
          ['SQL', 102_400, 'True'],
        ],
      },
      ['disk1.vhdx" { size = 40GB }', 'disk2.vhdx" { size = 100GB  used_size = 20GB  kind = dynamic }'],
    ],
    [
      'a file share',
      {
        vInfo: [head, row],
        vDisk: [
          ['VM', 'Capacity MiB', 'Path'],
          ['SQL', 1024, String.raw`\\FS\VMs\db.vhdx`],
        ],
      },
      ['storage "FS" { kind = smb }', String.raw`vhd "\\FS\VMs\db.vhdx" { size = 1GB }`],
    ],
    [
      'real paths',
      {
        vInfo: [head, row],
        vDisk: [
          ['VM', 'Capacity MiB', 'Path', 'Disk Path'],
          ['SQL', 1024, '', String.raw`C:\ClusterStorage\Fast\db.vhdx`],
        ],
      },
      ['disk "Fast"', String.raw`vhd "C:\ClusterStorage\Fast\db.vhdx" { size = 1GB }`],
    ],
  ])('reaches the design: %s', (_, sheets, lines) => {
    const { text } = importSheets(sheets);
    for (const line of lines) expect(text).toContain(line);
  });

  it('gives two virtual machines of one name only their own disks', () => {
    const { totals } = importSheets({
      vInfo: [
        [...head, 'Host'],
        [...row, 'esx1'],
        [...row, 'esx2'],
      ],
      vDisk: [
        ['VM', 'Capacity MiB', 'Host'],
        ['SQL', 1024, 'esx1'],
        ['SQL', 2048, 'esx2'],
      ],
    });
    expect(totals.storage).toBe(3072);
  });
});

describe('leaving out virtual machines', () => {
  const list = fileOf('list.csv', 'Name,RAM GB\nvcsa01,16\nSQL (old),8\nSQL2,8\nWEB,4');
  it.each<readonly [exclude: readonly string[], left: readonly string[], said: string]>([
    [[], ['vcsa01', 'SQL (old)', 'SQL2', 'WEB'], 'These seem to belong to the old platform, but are imported: vcsa01.'],
    [['VCSA*', 'web'], ['SQL (old)', 'SQL2'], 'Left out as you asked: vcsa01 and WEB.'],
    [['SQL?'], ['vcsa01', 'SQL (old)', 'WEB'], 'Left out as you asked: SQL2.'],
    [['*(old)'], ['vcsa01', 'SQL2', 'WEB'], 'Left out as you asked: SQL (old).'],
    [['SQL'], ['vcsa01', 'SQL (old)', 'SQL2', 'WEB'], 'No virtual machine matches SQL'],
  ])('goes by whole names and wildcards: %j', (exclude, left, said) => {
    const result = imported([list], { exclude });
    expect([...result.text.matchAll(/^group "(.*)"/gm)].map(([, name]) => name)).toEqual(left);
    expect(result.totals.vms).toBe(left.length);
    expect(reportOf(result)).toContain(said);
  });

  it('removes the group of a virtual machine in a real cluster, and the references to it', () => {
    const names = ['SQL', 'DC'];
    const cluster = collected({
      Groups: [group('SQL', { StartsAfter: ['DC'] }), group('DC')],
      Resources: names.flatMap((name) => machineResources(name)),
      VMs: names.map((name) => machine(name)),
    });
    const { text, totals } = imported([fileOf('cluster.json', JSON.stringify(cluster))], { exclude: ['dc'] });
    expect(text.match(/\S.*DC.*/g)).toEqual(['# left out: DC (on request)']);
    expect(totals).toMatchObject({ vms: 1, memory: 4096, storage: 40_960 });
  });

  it('names a template only once, with its own cluster', () => {
    const vInfo: Rows = [
      ['VM', 'Powerstate', 'Template', 'Memory', 'Cluster'],
      ['APP', 'poweredOn', 'False', 1024, 'PROD'],
      ['GOLD', 'poweredOff', 'True', 1024, 'TEST'],
    ];
    const sheets = { ...whole, vInfo, vHost: [...vHost, ['lab1', 'TEST', 'True', 1, 8, 65_536]] };
    expect(reportOf(importSheets(sheets, { cluster: 'PROD' }))).toContain('outside PROD: GOLD.');
    expect(reportOf(importSheets(sheets, { cluster: 'TEST' }))).toContain('Left out as templates: GOLD.');
  });
});

describe('dynamic memory', () => {
  const gigabyte = 1024 ** 3;
  it.each<readonly [properties: Json, demand: string | undefined, said: RegExp]>([
    [{ DynamicMemoryEnabled: true, MemoryAssigned: 60 * gigabyte }, '50GB', /it counts as memory_demand/],
    [{ DynamicMemoryEnabled: true, MemoryDemand: 50 * gigabyte }, '50GB', /it counts as memory_demand/],
    [{ DynamicMemoryEnabled: true, MemoryAssigned: 2 * gigabyte }, undefined, /^(?!.*memory_demand)/s],
    [{ DynamicMemoryEnabled: true }, undefined, /The startup memory counts for SQL, although dynamic memory can grow/],
  ])('counts if it is more than the startup memory: %j', (properties, demand, said) => {
    const result = imported([fileOf('cluster.json', JSON.stringify(collected({ VMs: [machine('SQL', properties)] })))]);
    expect(/memory_demand += (\w+)/.exec(result.text)?.[1]).toBe(demand);
    expect(reportOf(result)).toMatch(said);
  });
});

describe('the limits of an import', () => {
  it.each([
    [100_001, 'The input has more than 100,000 virtual machines, the limit.'],
    [50_001, 'The design would have 50,001 virtual machines, and the limit is 50,000.'],
  ])('refuse %i virtual machines as JSON', { tags: 'slow' }, (count, message) => {
    const machines = Array.from({ length: count }, (_, index) => ({ Name: `VM${index}`, MemoryStartup: 2 ** 30 }));
    expect(() => importCsv(JSON.stringify(machines), 'vms.json')).toThrow(message);
  });
});
