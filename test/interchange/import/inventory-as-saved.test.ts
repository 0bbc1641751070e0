import { describe, expect, it } from 'vitest';
import { fileOf, imported, reportOf } from './collected';
import { importSheets, joined, vDatastore, vDisk, vHost, vInfo, whole, workbook, type Rows } from './workbooks';

describe('an inventory as people really save it', () => {
  const summary: Rows = [
    ['VM', 'Powerstate', 'CPUs', 'Memory'],
    ['SQL', 'poweredOn', 8, 32_768],
  ];
  it.each<readonly [what: string, sheets: Readonly<Record<string, Rows>>, remark: string]>([
    [
      'a copy of a sheet',
      { 'vInfo (2)': vInfo, ...whole },
      'left_out: Counted only once, because the original sheet has them, too: the rows of vInfo (2).',
    ],
    [
      'a summary',
      { Overview: summary, ...whole },
      'left_out: Counted only once, because the original sheet has them, too: the rows of Overview.',
    ],
    ['rows that are there twice', { ...whole, vInfo: [...vInfo, ...vInfo.slice(1)] }, ''],
    [
      'sums',
      { ...whole, vInfo: [...vInfo, ['Ergebnis', null, null, 12, 40_960]] },
      'left_out: Left out as totals: Ergebnis.',
    ],
    ['sums of hosts', { ...whole, vHost: [...vHost, ['Ergebnis', null, null, 4, 32, 262_144]] }, ''],
    ['datastores under another name', { vInfo, vHost, vDisk, Speicher: vDatastore }, ''],
  ])('counts each virtual machine once, whatever people add: %s', (_, sheets, remark) => {
    const result = importSheets(sheets);
    expect(result.text).toBe(joined);
    expect(reportOf(result)).toContain(remark);
  });

  it('counts other machines in a second sheet', () => {
    const others = vInfo.map((row) => row.map((cell) => String(cell).replace(/^(SQL|vm-)/, 'H$1')));
    const { text } = importSheets({ ...whole, 'vInfo Hamburg': others });
    expect(text.match(/group .*/g)).toEqual(['group "SQL" {', 'group "WEB" {', 'group "HSQL" {', 'group "WEB 2" {']);
  });

  it.each([
    ['WAHR', true],
    ['Vrai', true],
    ['ИСТИНА', true],
    ['FALSCH', false],
  ])('reads what Excel has translated: %s', (word, isTemplate) => {
    const text = `VM,Powerstate,CPUs,Memory,Template\nSQL,poweredOn,1,1024,False\nTPL,poweredOff,1,1024,${word}\n`;
    expect(imported([fileOf('vInfo.csv', text)]).text.includes('TPL')).toBe(!isTemplate);
  });

  it.each([
    [
      'VM,Powerstate,CPUs,Memory\nSQL,poweredOn,1,####\n',
      'The column Memory of vInfo.csv has cells without a usable number, for example ####.',
    ],
    [
      'Host,# Cores,# Memory,in Maintenance Mode\nESX1,8,65536,True\n',
      'In maintenance when this was exported, so they take no virtual machine: ESX1.',
    ],
  ])('says what a new design cannot know', (text, remark) => {
    const name = text.startsWith('VM') ? 'vInfo.csv' : 'vHost.csv';
    expect(reportOf(imported([fileOf(name, text)]))).toContain(remark);
  });

  it('gives each virtual machine a folder of its own', () => {
    const rows = ['WEB/1', 'WEB:1'].map((name): Rows[number] => [name, 'poweredOn', 1, 1024]);
    const disks = ['WEB/1', 'WEB:1'].map((name): Rows[number] => [name, 'Hard disk 1', 1024, 'True', '[SAN] a.vmdk']);
    const header = ['VM', 'Disk', 'Capacity MiB', 'Thin', 'Path'];
    const { text } = importSheets({
      vInfo: [['VM', 'Powerstate', 'CPUs', 'Memory'], ...rows],
      vDisk: [header, ...disks],
    });
    expect(text.match(/vhd .*/g)).toEqual([
      String.raw`vhd "C:\ClusterStorage\SAN\WEB_1\disk1.vhdx" { size = 1GB  kind = dynamic }`,
      String.raw`vhd "C:\ClusterStorage\SAN\WEB_1 2\disk1.vhdx" { size = 1GB  kind = dynamic }`,
    ]);
  });

  it.each<
    readonly [level: number, hasHa: string, hasAdmissionControl: string, tolerates: string | undefined, remark: RegExp]
  >([
    [0, 'True', 'True', undefined, /^(?!.*tolerates)/s],
    [1, 'True', 'True', undefined, /^(?!.*tolerates)/s],
    [2, 'True', 'True', 'tolerates = 2', /VMware keeps 2 hosts free for failures/],
    [4, 'False', 'True', undefined, /The Failover Level of 4 is not in force/],
    [4, 'True', 'False', undefined, /The Failover Level of 4 is not in force/],
  ])(
    'takes a failover level of %d only if it is in force: HA %s, admission control %s',
    (level, hasHa, hasControl, expected, remark) => {
      const vCluster: Rows = [
        ['Name', 'NumHosts', 'Failover Level', 'HA enabled', 'AdmissionControlEnabled'],
        ['PROD', 2, level, hasHa, hasControl],
      ];
      const result = importSheets({ ...whole, vCluster });
      expect(/tolerates += \d/.exec(result.text)?.[0].replace(/ +/, ' ')).toBe(expected);
      expect(reportOf(result)).toMatch(remark);
    },
  );

  it('says that a filter hides rows, which count', () => {
    const hidden = workbook({ vInfo }, '<row hidden="1">');
    expect(reportOf(imported([fileOf('export.xlsx', hidden)]))).toContain(
      'assumed: A filter hides 4 rows of vInfo in export.xlsx: they count, too.',
    );
  });
});
