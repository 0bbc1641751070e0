import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../../src/checks/check';
import type { NewHosts } from '../../../../src/interchange/import/hosts';
import { importFiles } from '../../../../src/interchange/import';
import { machineCsv, presentCellFindings } from '../../../../src/presentation/machine-table/table';
import { simulateSingleFaults } from '../../../../src/presentation/overview';
import { runToEnd } from '../../../../src/util/slices';
import { pasteCells } from '../../../../webview/machine-table/clipboard';
import { designOf } from '../../../support/design';
import { fourMachines, hardware, TableUser } from './table-user';

const open = (): TableUser => new TableUser([fourMachines]);

function importedFrom(csv: string, hosts: NewHosts): TableUser {
  const { text } = importFiles([{ name: 'vms.csv', bytes: new TextEncoder().encode(csv) }], {
    decode: (bytes) => new TextDecoder().decode(bytes),
    cluster: undefined,
    hosts,
  });
  return new TableUser([text]);
}

describe('pasting into the table of virtual machines', () => {
  it.each([
    [0, 'memory', '1,5 TB\r\n24 GB\r\n16.384 MB\r\n8\u00a0192\r\n', '1536 GB|24 GB|16 GB|8 GB'],
    [0, 'memory', '512\n2048\n4096\n32768', '0.5 GB|2 GB|4 GB|32 GB'],
    [0, 'memory', 'VM\tRAM\nLAB\t512\nNEW\t2048', '64 GB|8 GB|4 GB|0.5 GB|2 GB'],
    [1, 'storage', '2,400 GB\n1.200,5', '1328.8 GB|2400 GB|1200.5 GB|'],
    [0, 'processors', '8\r\n\r\n2\r\n\r\n', '8|4|2|1'],
    [1, 'owner', 'h1\nh1\nh2', 'H1|H1|H1|H2'],
    [0, 'priority', 'no auto start', 'No auto start|Medium|Medium|'],
    [0, 'volume', 'csv2\n\\\\NAS\\VMs', 'CSV2|\\\\NAS\\VMs|CSV1|'],
    [4, 'name', "'=1+1\nNEW\n\n", 'DB|WEB10|WEB9|LAB|=1+1|NEW'],
    [0, 'state', 'VM\tPowerstate\nLAB\tpoweredOff', 'Running|Running|Running|Off'],
    [0, 'memory', 'RAM (MB)\tVM\n512\tlab\n768\tNEW', '64 GB|8 GB|4 GB|0.5 GB|0.75 GB'],
  ])('row %i, %s: %j', (row, key, text, expected) => {
    const user = open().select(row, key).paste(text);
    expect([user.state.notice, user.column(key).join('|')]).toEqual([undefined, expected]);
  });

  it.each([
    [0, 'memory', '8\t2\nmuch\t2', 'Memory of WEB10, “much”: Type a size'],
    [0, 'memory', '1.500 GB', 'without a separator'],
    [0, 'memory', '"8\n9"', 'line break'],
    [0, 'storage', '5 TB', 'Only a single'],
    [1, 'owner', 'H1\nH2', 'WEB10 is in the same role'],
    [3, 'priority', 'high', 'setting of a role'],
    [0, 'volume', 'CVS2', 'Did you mean CSV2?'],
    [3, 'volume', 'CSV2', 'no files'],
    [3, 'memory', '1\n2', 'New rows need a name'],
    [0, 'name', 'A\na', 'Another row has this name'],
    [4, 'name', 'DB', 'already exists'],
    [4, 'name', 'A\tH1\t8\nB\tH7\t8', 'Owner node of B'],
  ])('row %i, %s: %j changes nothing', (row, key, text, message) => {
    const user = open().select(row, key).paste(text);
    expect(user.state.notice).toContain(message);
    expect(user.texts).toEqual([fourMachines]);
  });

  it('only touches shown rows, which keep their places', () => {
    const user = open();
    user.state.arrange({ filter: 'web 4 h2, lab', sortBy: 'memory' });
    expect(user.select(0, 'memory').paste('30\n20\n10').column('name')).toEqual(['LAB', 'WEB9', 'WEB10']);
    user.state.arrange({ filter: '', sortBy: 'name' });
    expect(user.column('memory')).toEqual(['64 GB', '30 GB', '20 GB', '10 GB']);
  });

  it.each(['Total', 'Summe', 'Ergebnis', 'HV1 Ergebnis'])('leaves out the row %s', (name) => {
    const user = new TableUser([hardware]).paste(`VM\tRAM\nSUM01\t8\nB\t4\n${name}\t12`);
    expect([user.state.notice, user.column('name')]).toEqual([`Not pasted: the row ${name}.`, ['SUM01', 'B']]);
  });

  it('names a pasted row that the filter hides', () => {
    const user = open();
    user.state.arrange({ filter: 'web' });
    expect(user.paste('VM\tRAM\nWEB9\t1\ndb\t8').state.notice).toContain('The filter hides DB');
    expect(user.texts).toEqual([fourMachines]);
  });

  it('asks for a preview of a sheet with titles, also without a new name', () => {
    const user = open();
    pasteCells(user.state, 'VM\tRAM\nWEB9\t1');
    expect(user.sent.map(({ type }) => type)).toEqual(['sheet']);
  });

  it('names the columns that it leaves out', () => {
    expect(open().paste('Name\tNotes\tvCPU\nDB\told\t2').state.notice).toBe('Columns that are not read: Notes.');
  });

  it('spreads new rows over volumes without a size', () => {
    const user = new TableUser([hardware.replace(/size = \w+/g, '')]).paste('A\t\t8').settle();
    expect(user.paste('VM\tRAM\nB\t8\nC\t8\nD\t8').column('volume')).toEqual(['CSV1', 'CSV2', 'CSV1', 'CSV2']);
  });

  it('adds rows without errors, spread over the nodes and volumes', () => {
    const user = new TableUser([hardware]).paste('A\t\t100\t8\t50\tCSV2\thigh\nB\t\t8\nC\t\t8');
    expect(user.column('owner')).toEqual(['H1', 'H2', 'H2']);
    expect(user.column('volume')).toEqual(['CSV2', 'CSV2', 'CSV1']);
    expect(checkDesign(user.design).filter(({ severity }) => severity === 'error')).toEqual([]);
  });
});

describe('typing in the table', () => {
  it('changes the defaults if all who inherit a value are selected', () => {
    const user = open().select(0, 'processors').select(2, 'processors', 'extend').type('6').settle();
    expect(user.texts).toEqual([fourMachines.replace('processors = 4', 'processors = 6')]);
  });

  it('gives a tier to the role of a single virtual machine, and otherwise to the virtual machine', () => {
    const user = new TableUser([`${fourMachines}tier Gold { rto = 1h }`])
      .select(0, 'tier')
      .select(1, 'tier', 'toggle')
      .type('gold')
      .settle();
    expect(user.column('tier')).toEqual(['Gold', 'Gold', '', '']);
    expect(user.design.cluster.groups.all.map(({ values }) => values.tier?.name)).toEqual(['Gold', undefined]);
  });

  it.each([
    ['priority', 'hi', 'High'],
    ['volume', 'CSV', 'CSV1'],
    ['application', 'Sh', 'Sh'],
  ])('completes only the beginning of a single choice: %s %s', (key, text, expected) => {
    const user = new TableUser([`${fourMachines}application Shop { needs = DB }`]);
    expect(user.select(1, key).type(text).settle().column(key)[1]).toBe(expected);
  });

  it('follows a new name with references, and with the edits that were typed ahead', () => {
    const user = open().select(0, 'name').type('SQL').select(0, 'memory').type('32').settle();
    expect(user.texts).toEqual([fourMachines.replace(/(?<!\\)DB/g, 'SQL').replace('64GB', '32GB')]);
  });

  it('refuses an edit of a row that the text has given to another virtual machine', () => {
    const swapped = fourMachines.replace(/WEB(9|10) /g, (name) => (name === 'WEB9 ' ? 'WEB10 ' : 'WEB9 '));
    const user = open().select(1, 'memory').type('1');
    user.texts = [swapped];
    expect(user.settle().texts).toEqual([swapped]);
    expect(user.state.notice).toContain('The design has changed');
  });

  it('refuses a text if its virtual machine was replaced while it was typed', () => {
    const user = open().select(3, 'memory');
    user.state.startTyping('1');
    user.texts = [fourMachines.replace('LAB', 'OTHER')];
    user.refresh();
    user.state.commit();
    expect(user.settle().column('memory')[3]).toBe('2 GB');
  });
});

describe('the cells of the table', () => {
  it.each([
    ['64GB', '64GB', ['information', 'information', 'information', 'pending']],
    ['64GB', '245GB', ['failed', 'failed', 'failed', 'pending']],
    ['host = H1', 'host = H1  state = off', ['information', 'information', 'information', 'offline']],
  ])('say what the loss of the node does, with %s as %s', (part, other, states) => {
    const { machines } = runToEnd(simulateSingleFaults(designOf(fourMachines.replace(part, other))));
    expect(Object.values(machines).map(({ state }) => state)).toEqual(states);
  });

  it.each([
    ['3m', 'pending', true],
    ['1h', 'information', false],
  ])('hold the outage to an RTO of %s', (rto, state, isMissed) => {
    const text = `${fourMachines.replace('owner = H1', 'owner = H1  tier = Gold')}tier Gold { rto = ${rto} }`;
    const [own, other] = Object.values(runToEnd(simulateSingleFaults(designOf(text))).machines);
    expect([own?.state, own?.text.endsWith('misses its RTO'), other?.state]).toEqual([state, isMissed, 'information']);
  });

  it('have the findings of their values', () => {
    const design = designOf(fourMachines.replace('8GB', '[8GB]'));
    expect(
      presentCellFindings(design, checkDesign(design), {}).filter(({ severity }) => severity === 'error'),
    ).toMatchObject([{ element: 'resource:WEB10', column: 'memory', fixes: ['Write 8GB'] }]);
  });

  it.each([
    ['H1', 2, 256, 'H2|H1'],
    ['H1', 2, 64, '|'],
    ['H1', 3, 256, '|'],
    ['H2', 2, 256, '|'],
  ])('keep priorities in an import onto %s, %i nodes of %i GB, and the owners %s', (first, count, gb, owners) => {
    const user = new TableUser([hardware]).paste('VM\tOwner\tRAM\tPriority\nA\tH2\t64\thigh\nB\tH1\t8\tno auto start');
    const imported = importedFrom(machineCsv(user.design), {
      first,
      count,
      memory: gb * 2 ** 30,
      processors: undefined,
    });
    expect([imported.column('owner').join('|'), imported.column('priority')]).toEqual([
      owners,
      ['High', 'No auto start'],
    ]);
  });

  it.each([
    ['CSV2', 'CSV2'],
    ['"Fast Data, CSV1"', 'Fast Data, CSV1'],
    ['C:', 'Volume1'],
    ['500', 'Volume1'],
  ])('are imported with the volume %s onto %s', (volume, expected) => {
    const csv = `Name,Memory (GB),Storage (GB),Volume\nA,8,100,${volume}\nB,8,50,CSV1\n`;
    const hosts = { count: 2, memory: 2 ** 37, processors: undefined };
    expect(importedFrom(csv, hosts).column('volume')).toEqual([expected, 'CSV1']);
  });

  it.each(['x;=1+1;', 'x; "@A1', "x;'-1", "'x;'y"])('are no formulas if %j is opened with semicolons', (name) => {
    const csv = machineCsv(open().select(0, 'name').type(name).settle().design);
    expect(csv).not.toMatch(/;[\s"]*[=+\-@]/);
    expect(importedFrom(csv, { count: 2, memory: 2 ** 38, processors: undefined }).column('name')[0]).toBe(name);
  });

  it('stay text in a CSV file, whose import has the same virtual machines', () => {
    const user = open().select(0, 'name').paste('=SUM(1;2)\n007\nDEC01\nMüller, "B"');
    const csv = machineCsv(user.design);
    expect(csv.split('\r\n').slice(0, 3)).toEqual([
      '\uFEFFName,Owner node,Memory (GB),Processors,Storage (MB),Volume,Priority',
      `"'=SUM(1;2)",H1,64,4,1360691,"CSV1, CSV2",Medium`,
      "'007,H2,8,4,61440,CSV1,Medium",
    ]);
    const { text } = importFiles([{ name: 'vms.csv', bytes: new TextEncoder().encode(csv) }], {
      decode: (bytes) => new TextDecoder().decode(bytes),
      cluster: undefined,
      hosts: undefined,
    });
    for (const key of ['name', 'memory', 'processors', 'storage'])
      expect(new TableUser([text]).column(key)).toEqual(user.column(key));
  });
});
