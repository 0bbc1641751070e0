// @module-tag slow

import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../../src/checks/check';
import { fourMachines, hardware, TableUser } from './table-user';

const open = (): TableUser => new TableUser([fourMachines]);
const threeRoles =
  hardware + ['A', 'B', 'C'].map((name) => `group ${name} { owner = H1  virtual_machine ${name} }\n`).join('');
const addedNames = (user: TableUser): string => user.column('name').slice(4).join('|');

describe('the titles of a pasted sheet', () => {
  it.each([
    ['CSV', 'CSV2', 'volume', 'CSV2'],
    ['Datastore', 'CSV2', 'volume', 'CSV2'],
    ['Cluster Shared Volume', 'CSV2', 'volume', 'CSV2'],
    ['Host', 'h2.contoso.local', 'owner', 'H2'],
    ['Owner\tHost', 'Anna\tH2', 'owner', 'H2'],
    ['GB RAM', '12', 'memory', '12 GB'],
    ['"RAM\n(MB)"', '512', 'memory', '0.5 GB'],
    ['Memory (bytes)', '2147483648', 'memory', '2 GB'],
    ['RAM (bytes)', '8,589,934,592', 'memory', '8 GB'],
    ['RAM (bytes)', '8.589.934.592', 'memory', '8 GB'],
    ['RAM (bytes)', '8 589 934 592,00', 'memory', '8 GB'],
    ['VM Memory Allocated', '12', 'memory', '12 GB'],
    ['Mémoire (Go)', '12', 'memory', '12 GB'],
    ['# CPU', '6', 'processors', '6'],
    ['Disks\tDisks (GB)', '2\t70', 'storage', '70 GB'],
    ['OS Disk (GB)\tData Disk (GB)', '70\t200', 'storage', '270 GB'],
    ['OS Disk (GB)\tData Disk (GB)', '70\t0', 'storage', '70 GB'],
    ['Powered On', 'no', 'state', 'Off'],
    ['App', 'Shop', 'application', 'Shop'],
  ])('%j with %j sets the %s', (titles, cells, key, expected) => {
    const user = open().paste(`Name\t${titles}\nNEW\t${cells}\n`);
    expect(user.column(key)[4]).toBe(expected);
  });

  it.each([
    ['VM Name\nX01\nX02\n', 'X01|X02', 'Not pasted: the title “VM Name”.'],
    ['Server\nX01\nX02', 'X01|X02', 'Not pasted: the title “Server”.'],
    ['\uFEFF"Hostname"\r\nX01\r\n\r\n\r\n', 'X01', 'Not pasted: the title “Hostname”.'],
    ['Server list\n\nVM Name\nX01', 'X01', 'Not pasted: 1 row above the titles and the title “VM Name”.'],
    ['Server\t\nStand\t5.1.\nVM\tRAM\nX01\t8', 'X01', 'Not pasted: 2 rows above the titles.'],
    ['Guest Name\tHost\nX01\tH1', 'X01', undefined],
    ['VM\tTicket\nX01\tCHG-1', 'X01', 'Columns that are not read: Ticket.'],
    ['VM\tRAM\nX01\t8\tspare', 'X01', 'Columns that are not read: column 3.'],
    ['VM\tRAM\tRAM\nX01\t8\t16', 'X01', 'Columns that are not read: RAM (column 3).'],
    ['VM\tRAM\nX01\t8\nVM\tRAM\nX02\t8\n\t16', 'X01|X02', 'Not pasted: the row VM and rows without a name.'],
    ['VM\tRAM\n--\t---\nX01\t8', 'X01', 'Not pasted: rows without a name.'],
    ['VM;RAM (GB)\n"X;1";1,5\n', 'X;1', undefined],
    ['"Name","vCPU"\r\n"X01","2"\r\n', 'X01', undefined],
  ])('%j adds %s', (text, names, notice) => {
    const user = open().paste(text);
    expect([addedNames(user), user.state.notice]).toEqual([names, notice]);
    expect(user.column('name').slice(0, 4)).toEqual(open().column('name'));
  });

  it.each([
    ['X01\nServer\nX02', 'X01|Server|X02'],
    ['Server\tH1\t8', 'Server'],
    ['Guest', 'Guest'],
    ['Smith, A\nMiller, B', 'Smith, A|Miller, B'],
  ])('%j has none', (text, names) => {
    expect(addedNames(open().select(4, 'name').paste(text))).toBe(names);
  });

  it.each([
    ['application', 'App\nCRM\nERP', 'CRM|ERP', 'Not pasted: the title “App”.'],
    ['owner', 'Host\nH2', 'H2', 'Not pasted: the title “Host”.'],
    ['application', 'Server\nCRM\nERP', 'Server|CRM|ERP', undefined],
    ['application', 'Storage\nCRM', 'Storage|CRM', undefined],
  ])('in the column %s, the single column %j gives %s', (key, text, cells, notice) => {
    const user = new TableUser([threeRoles], { application: true }).select(0, key).paste(text);
    const pasted = user.column(key).slice(0, cells.split('|').length);
    expect([pasted.join('|'), user.state.notice]).toEqual([cells, notice]);
  });

  it.each([
    ['memory', 'RAM (MB)\n512', 'no column of names'],
    ['name', 'Rechner\tRAM\tvCPU\nX01\t8\t2', 'no column of names'],
    ['name', 'VM\tRAM\n\t8', 'rows without a name'],
  ])('in the column %s, %j changes nothing', (key, text, message) => {
    const user = open().select(0, key).paste(text);
    expect([user.state.notice, user.texts]).toEqual([expect.stringContaining(message), [fourMachines]]);
  });

  it.each([
    ['csv2', ' The column X has volumes. If it should count, call it “Volume”.'],
    ['H2', ' The column X has nodes. If it should count, call it “Owner node”.'],
    ['stopped', ' The column X has states. If it should count, call it “State”.'],
    ['80', ' The column X has numbers. If it should count, call it “vCPU” or “Disk (GB)”.'],
    ['ask Anna', ''],
  ])('are advised by the cells of an unknown column: %s', (cell, advice) => {
    expect(open().paste(`VM\tRAM\tX\nNEW\t8\t${cell}`).state.notice).toBe(`Columns that are not read: X.${advice}`);
  });
});

describe('pasted cells', () => {
  it.each([
    'csv2',
    '[CSV2]',
    '[csv2] WEB10/WEB10.vmdk',
    'v2',
    'Cluster Virtual Disk (CSV2)',
    'c:\\clusterstorage\\v2\\',
    'C:\\ClusterStorage\\V2\\WEB10\\os.vhdx',
    'C:/ClusterStorage/V2',
  ])('name a volume as %s', (text) => {
    const user = open().select(1, 'volume').paste(text).paste(`VM\tCSV\nWEB9\t${text}\nNEW\t${text}`);
    expect(user.column('volume')).toEqual(['CSV1, CSV2', 'CSV2', 'CSV2', '', 'CSV2']);
  });

  it.each(['C:\\ClusterStorage\\V22\\A', '[CSV1] a.vmdk, [CSV2] b.vmdk', 'C:'])('name no volume as %s', (text) => {
    expect(open().select(1, 'volume').paste(text).state.notice).toContain('Nothing was changed');
  });

  it.each([
    [2, '4|4|8|1'],
    [3, '4|4|8|4'],
  ])('clear a value with an empty last line only if it is selected: up to row %i', (row, processors) => {
    const user = open().select(2, 'processors').select(row, 'processors', 'extend').paste('8\n\n');
    expect(user.column('processors').join('|')).toBe(processors);
  });

  it('get volumes with GUIDs when the drive letters are used up', () => {
    const design = `${hardware.replaceAll(/^disk.*\n/gm, '')}disk LUN1 { storage = SAN  volume "E:" }
group A { owner = H1  virtual_machine A { memory = 1GB  vhd "E:\\A\\os.vhdx" { size = 40GB } } }`;
    const sheet = (prefix: string): string =>
      `VM\tRAM\n${Array.from({ length: 25 }, (_, index) => `${prefix}${index}\t1\n`).join('')}`;
    const user = new TableUser([design]).paste(sheet('X')).paste(sheet('Y'));
    expect(new Set(user.column('volume')).size).toBe(51);
    expect(user.texts[0]).toContain('vhd "\\\\?\\Volume{00000000-0000-0000-0000-000000000005}\\Y0\\os.vhdx"');
    expect(checkDesign(user.design).filter(({ severity }) => severity === 'error')).toEqual([]);
  });
});
