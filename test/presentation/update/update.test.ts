import { describe, expect, it } from 'vitest';
import { collected } from '../../interchange/import/collected';
import { hardware } from '../../server/features/machine-table/table-user';
import { designOf } from '../../support/design';
import { differencesOf, listIn, updated } from '../../support/update';

const text = String.raw`${hardware.replace('lun = 1', 'size = 1TB').replace('lun = 2', 'size = 4TB')}tier Gold { rto = 1h }
application Shop { needs = DB and (WEB1 or WEB2) }
application Mail { needs = MAIL  tier = Gold }
group DB {
  tier = Gold
  virtual_machine DB {
    memory = 64GB # measured
    vhd "C:\ClusterStorage\V2\DB\os.vhdx" { size = 100GB }
    vhd "C:\ClusterStorage\V2\DB\data.vhdx" { size = 2000GB }
  }
}
group WEB1 { virtual_machine WEB1 { memory = 8GB  vhd "C:\ClusterStorage\V1\1.vhdx" { size = 60GB } } }
group WEB2 { virtual_machine WEB2 { memory = 8GB  vhd "C:\ClusterStorage\V1\2.vhdx" { size = 60GB } } }
group MAIL { virtual_machine MAIL { memory = 8GB  vhd "C:\ClusterStorage\V1\3.vhdx" { size = 60GB } } }
`;
const design = designOf(text);
const titles = 'Name,RAM (GB),vCPU,Disk (GB),Tier,Application';

function shown(csv: string, file?: string): string {
  return differencesOf(design, listIn(csv, file))
    .filter(({ kind }) => kind !== 'missing')
    .map(({ isPreselected, problem, name, setting, inDesign, inList, note }) =>
      [problem ? '!' : isPreselected ? 'x' : '-', name, setting, inDesign, inList, note].filter(Boolean).join(' '),
    )
    .join('; ');
}

describe('the differences between an inventory and a design', () => {
  it.each([
    ['db,64,1,2100,gold,SHOP', ''],
    ['DB,64,,,n/a,-', ''],
    ['DB,96,4,,,', 'x DB memory 64 GB 96 GB; x DB processors 1 4'],
    ['WEB1,4,,50,,', '- WEB1 memory 8 GB 4 GB smaller; - WEB1 storage 60 GB 50 GB smaller'],
    ['DB,64,,2500,,', '! DB storage 2,100 GB 2,500 GB'],
    ['DB,64,,,Silver,', 'x DB tier Gold Silver'],
    ['WEB1,8,,,,Mail', 'x WEB1 application Mail; - WEB1 application Shop'],
    ['MAIL,8,,,,Shop', 'x MAIL application Shop; ! MAIL application Mail'],
    [
      'A,8,2,1500,Gold,Shop\nB,8,1,10,,',
      'x A 8 GB, 2 processors, 1,500 GB CSV2, Gold, Shop; x B 8 GB, 1 processor, 10 GB CSV1',
    ],
  ])('%j', (rows, expected) => {
    expect(shown(`${titles}\n${rows}`)).toBe(expected);
  });

  it.each([
    ['Name,RAM (GB),Disk 1 (GB),Disk 2 (GB)\nDB,64,100,2400', 'x DB data.vhdx 2,000 GB 2,400 GB'],
    ['VM,Powerstate,Memory,Provisioned MiB\nWEB1,poweredOn,8192,90000', ''],
    ['Name,RAM (GB),Used Space (GB)\nWEB1,8,20', ''],
  ])('compares only sizes of disks: %j', (csv, expected) => {
    expect(shown(csv, csv.startsWith('VM') ? 'RVTools_tabvInfo.csv' : undefined)).toBe(expected);
  });

  it('does not take a row that cannot be read for a missing virtual machine', () => {
    const missing = differencesOf(design, listIn(`${titles}\nDB,64\nWEB1,,2\nWEB2,8`));
    expect(missing.map(({ name, note }) => [name, note])).toEqual([['MAIL', 'Mail needs it']]);
  });

  it('reads the files of a real cluster', () => {
    const differences = differencesOf(design, listIn(JSON.stringify(collected()), 'collected.json'));
    expect(differences[0]).toMatchObject({ kind: 'new', name: 'SQL', inList: expect.stringMatching(/GB/) as unknown });
  });
});

describe('an update', () => {
  const others = 'WEB1,8\nWEB2,8\nMAIL,8';
  it.each<[string, string, string | RegExp, string]>([
    [`${titles}\nDB,96\n${others}`, 'a size', '64GB #', '96GB #'],
    [`Name,RAM (GB),Disk 1 (GB),Disk 2 (GB)\nDB,64,100,2400\n${others}`, 'a disk', '2000GB', '2400GB'],
    [`${titles}\nDB,64\nWEB1,8\nWEB2,8\nMAIL,8,,,,"Mail, Shop"`, 'needs', 'or WEB2)', 'or WEB2) and MAIL'],
    [`${titles}\nDB,64\nWEB1,8\nWEB2,8`, 'a role and its application', /^\w+ Mail .*\n/gim, ''],
  ])('of %j changes only %s', (csv, _, old, replacement) => {
    expect(updated(design, listIn(csv), true)).toEqual([text.replace(old, replacement)]);
  });

  it('declares a new tier with assumed targets, and a new application', () => {
    const [after = ''] = updated(design, listIn(`${titles}\nNEW,4,2,10,Silver,CRM`));
    expect(after).toMatch(/tier Silver \{ rto = 4h .* assumed = \["rto"/);
    expect(after).toContain('application CRM { needs = NEW }');
    expect(designOf(after).cluster.groups.get('new')?.values.tier?.name).toBe('Silver');
  });
});
