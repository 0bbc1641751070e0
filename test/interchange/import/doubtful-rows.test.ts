import { describe, expect, it } from 'vitest';
import { run } from '../../cli/run';
import { fileOf, imported, reportOf } from './collected';

const importRows = (rows: string) => imported([fileOf('list.csv', rows.replaceAll(' / ', '\n'))]);
const list = 'Name,RAM (GB),Disk size (GB) / A,4,80 / B,8,120';
const nodes = 'node N1 { memory = 64GB }\nnode N2 { memory = 64GB }';

describe('rows that may be disks', () => {
  it.each([
    [',,900 / ,,250', '1,150 GB in 2 rows'],
    [',,900 / Total,12,1100', '900 GB in 1 row'],
    [',,900 / ,,1100', '900 GB in 1 row'],
    [',,200 / C,4,50', '200 GB in 1 row'],
    [',,200', undefined],
  ])('%s leaves out %s', (rows, amount) => {
    expect(/# left out: storage: (.*) without/.exec(importRows(`${list} / ${rows}`).text)?.[1]).toBe(amount);
  });

  it.each([
    [
      ',,900',
      'left_out',
      /900 GB of storage is not counted.*column "Disk"/,
      'not fully counted: the import has left out 900 GB',
    ],
    [
      'B,8,900 / B,8,50',
      'missing',
      /too high by 2 virtual machines with 16 GB.*column "Disk"/,
      'a further 2 virtual machines with 16 GB',
    ],
  ])('%s is named by the import, by capacity and on the first page', async (rows, kind, note, said) => {
    const { report, text } = importRows(`${list} / ${rows}`);
    expect(report.find((remark) => note.test(remark.text))?.kind).toBe(kind);
    for (const command of [['capacity'], ['export', '--to', 'markdown']]) {
      const { stdout } = await run([...command, '-', '--verbose'], text + nodes);
      expect(stdout.split('## Failures')[0]).toContain(said);
    }
  });

  it.each([
    ['Hard disk 1', false],
    ['', true],
  ])('a single row with the disk %j is a total: %s', (disk, isTotal) => {
    const rows = `Name,RAM (GB),Disk,Disk size (GB) / A,4,${disk},80 / B,8,Hard disk 1,120 / B,8,Hard disk 2,50`;
    expect(reportOf(importRows(rows)).includes('The individual disks of A')).toBe(isTotal);
  });
});

it.each(['Name,RAM GB,vCPU', 'Server,Memory GB,Cores'])('refuses a second table with the columns %s', (titles) => {
  expect(() => importRows(`Name,vCPU,RAM GB / A,4,16 / ${titles} / B,128,8`)).toThrow(
    'second table with other columns',
  );
});

it.each([
  'A,4,16,200 / B,4,32,400 / Finance,8,48,600 / C,2,4,50',
  'C,2,4,50 / Finance,8,48,600 / A,4,16,200 / B,4,32,400',
])('says that Finance may be a total in %s', (rows) => {
  expect(reportOf(importRows(`Name,vCPU,RAM GB,Disk GB / ${rows}`))).toMatch(
    /missing: These rows may be totals.*Finance/,
  );
});
