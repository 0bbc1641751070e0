import { describe, expect, it } from 'vitest';
import { applyDifferences, verdictAfterUpdate } from '../../../src/presentation/update/apply';
import { presentUpdate } from '../../../src/presentation/update/preview';
import { runToEnd } from '../../../src/util/slices';
import { collected, fileOf, group } from '../../interchange/import/collected';
import { workbook, type WorkbookCell } from '../../interchange/import/workbooks';
import { hardware, TableUser } from '../../server/features/machine-table/table-user';
import { designOf } from '../../support/design';
import { sampleOf } from '../../support/sample';
import { differencesOf, listIn, listInFiles, updated } from '../../support/update';

const text = String.raw`${hardware.replace('lun = 1', 'size = 1TB').replace('lun = 2', 'size = 4TB')}tier Gold { rto = 1h }
tier Top { rto = 5m }
tier Slow { rto = 4h }
tier Lossy { rto = 5m  disaster_rpo = 1h }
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
    .map(({ isPreselected, problem, name, setting, inDesign, inList, action, note }) =>
      [problem ? '!' : isPreselected ? 'x' : '-', name, ...(action ? [action] : [setting, inDesign, inList]), note]
        .filter(Boolean)
        .join(' '),
    )
    .join('; ');
}

describe('the differences between an inventory and a design', () => {
  it.each(
    sampleOf<[string, string]>([
      ['db,64,1,2100,gold,SHOP', ''],
      ['DB,64,,,n/a,-', ''],
      ['DB,96,4,,,', 'x DB memory 64 GB 96 GB; x DB processors 1 4'],
      ['WEB1,4,,50,,', '- WEB1 memory 8 GB 4 GB smaller; - WEB1 storage 60 GB 50 GB smaller'],
      ['DB,64,,2500,,', 'x DB storage 2,100 GB 2,500 GB changes data.vhdx'],
      ['DB,64,,90,,', '! DB storage 2,100 GB 90 GB smaller'],
      ['DB,96\nMAIL,8\nMail,4\nMAIL 2,4', 'x DB memory 64 GB 96 GB; ! MAIL 8 GB; ! Mail 4 GB; ! MAIL 2 4 GB'],
      ['DB,64,,,Top,', 'x DB tier Gold Top'],
      ['DB,64,,,Slow,', '- DB tier Gold Slow weaker'],
      ['DB,64,,,Lossy,', '- DB tier Gold Lossy weaker'],
      ['DB,64,,,Silver,', '- DB tier Gold Silver made-up targets'],
      ['WEB1,8,,,Silver,', 'x WEB1 tier Silver'],
      ['WEB1,8,,,,Mail', 'x WEB1 joins Mail; - WEB1 leaves Shop'],
      ['MAIL,8,,,,Shop', 'x MAIL joins Shop; ! MAIL leaves Mail'],
      ['DB,64,,,,\nWEB1,,4,,,\nWEB2,,,90,,', 'x WEB1 processors 1 4; x WEB2 storage 60 GB 90 GB'],
      ['DB,64,,,,\nA,,4,,,', '- A 4 processors has no memory, CSV2'],
      ['DB,64,,,,\nWEB1,8,,,,\nWEB2,8,,,,\nAll servers,80,,,,', '- All servers 80 GB may be a total, CSV2'],
      [
        'A,8,2,1500,Gold,Shop\nB,8,1,10,,',
        'x A 8 GB, 2 processors, 1,500 GB CSV2, Gold, Shop; x B 8 GB, 1 processor, 10 GB CSV1',
      ],
    ]),
  )('%j', (rows, expected) => {
    expect(shown(`${titles}\n${rows}`)).toBe(expected);
  });

  it.each([
    ['Name,RAM (GB),Disk 1 (GB),Disk 2 (GB)\nDB,64,100,2400', 'x DB data.vhdx 2,000 GB 2,400 GB'],
    ['Name,RAM (GB),Disk 1 (GB),Disk 2 (GB)\nDB,64,2000,150', 'x DB os.vhdx 100 GB 150 GB'],
    [
      'Name,RAM (GB),Disk 1 (GB),Disk 2 (GB)\nDB,64,2400,150',
      'x DB os.vhdx 100 GB 150 GB; x DB data.vhdx 2,000 GB 2,400 GB',
    ],
    ['Name,RAM (GB),Disk 1 (GB),Disk 2 (GB),Disk 3 (GB)\nDB,64,100,5,2000', 'x DB new disk 5 GB'],
    ['Name,RAM (GB),Disk 1 (GB)\nDB,64,2000', '- DB os.vhdx 100 GB removed'],
    ['VM,Powerstate,Memory,Provisioned MiB\nWEB1,poweredOn,8192,90000', '- WEB1 storage 60 GB 90,000 MB provisioned'],
    ['Name,RAM (GB),Used Space (GB)\nWEB1,8,70', 'x WEB1 storage 60 GB 70 GB in use'],
    ['Name,RAM (GB),Used Space (GB)\nWEB1,8,20', ''],
  ])('compares the disks: %j', (csv, expected) => {
    expect(shown(csv, csv.startsWith('VM') ? 'RVTools_tabvInfo.csv' : undefined)).toBe(expected);
  });

  it.each([
    ['[DS] DB/data.vmdk', '[DS] DB/OS.vmdk', ['os.vhdx 150 GB', 'data.vhdx 2,400 GB']],
    ['D:\\data.vhdx', 'D:\\boot.vhdx', ['os.vhdx 150 GB', 'data.vhdx 2,400 GB']],
    ['D:\\a.vhdx', 'D:\\b.vhdx', ['os.vhdx 150 GB', 'data.vhdx 2,400 GB']],
  ])('pairs the disks %s and %s by their file names or sizes', (large, small, expected) => {
    const disks = [
      { path: large, size: '2400GB' },
      { path: small, size: '150GB' },
    ];
    const machines = [{ name: 'DB', texts: { storage: '2550GB' }, disks }];
    const found = differencesOf(design, { machines, leftOut: ['WEB1', 'WEB2', 'MAIL'], remarks: [] });
    expect(found.map(({ setting, inList }) => `${setting} ${inList}`)).toEqual(expected);
  });

  it.each([
    ['MAIL,8', true],
    ['MAIL,,1', false],
    ['MAIL', false],
    ['MAIL,8\nNEW,8,9999', false],
    ['MAIL,8\n,8,2', false],
  ])('with %j, everything is compared: %s', (rows, expected) => {
    const list = listIn(`${titles}\nDB,64\nWEB1,8\nWEB2,8\n${rows}`);
    const { isComplete, headline, changes } = presentUpdate(design, list, differencesOf(design, list), '');
    expect([changes, isComplete, headline.includes('up to date')]).toEqual([[], expected, expected]);
  });

  it.each([
    ['WEB1,8,four,60', 'processors of WEB1'],
    ['WEB1,8,1,###', 'size of a disk of WEB1'],
    ['WEB1,8,1,?', 'size of a disk of WEB1'],
    ['WEB1,much,1,60', 'memory of WEB1'],
    ['WEB1,8,9999,60', 'leaves out WEB1'],
    ['WEB1,8,1,60,#N/A', 'tier of WEB1'],
    ['WEB1,8,1,60,#REF!', 'tier of WEB1'],
    ['WEB1,8,,60', 'no processors for WEB1'],
    ['WEB1,8,0,60', 'no processors for WEB1'],
    ['WEB1,8,1,', 'no storage for WEB1'],
    ['WEB1,8,1,0', 'no storage for WEB1'],
    ['WEB1,8,1,-', 'no storage for WEB1'],
  ])('counts and names %j, and does not call it the same', (row, gap) => {
    const list = listIn(`${titles}\nDB,64,1,2100,Gold\nMAIL,8,1,60\nWEB2,8,1,60\n${row}`);
    expect(presentUpdate(design, list, differencesOf(design, list), '')).toMatchObject({
      headline: '1 VM is not fully compared',
      same: 3,
      notCompared: ['WEB1'],
      gaps: [expect.stringContaining(gap)],
    });
  });

  it.each<[readonly WorkbookCell[], string]>([
    [[{ error: '#REF!' }, 60, null, null], 'processors of WEB1'],
    [[1, 60, { error: '#N/A' }, null], 'size of a disk of WEB1'],
    [[1, 60, null, { error: '#NAME?' }], 'tier of WEB1'],
  ])('does not call a row of a workbook with %j the same', (cells, gap) => {
    const VMs = [
      ['Name', 'RAM (GB)', 'vCPU', 'Disk 1 (GB)', 'Disk 2 (GB)', 'Tier'],
      ['WEB1', 8, ...cells],
    ];
    const list = listInFiles([fileOf('vms.xlsx', workbook({ VMs }))]);
    expect(presentUpdate(design, list, [], '')).toMatchObject({ same: 0, gaps: [expect.stringContaining(gap)] });
  });

  it.each([
    [20, 'WEB1,16', true],
    [20, 'WEB1,8\nNEW,8', true],
    [20, 'WEB1,4', false],
    [0, 'WEB1,16', false],
  ])('with a growth of %i and %j, says that the growth applies again: %s', (growth, rows, expected) => {
    const growing = designOf(text.replace(/cluster \S+ \{/, `$& growth = ${growth} `));
    const list = listIn(`${titles}\n${rows}`);
    const { notes } = presentUpdate(growing, list, differencesOf(growing, list), '');
    expect(notes.join().includes('20% growth on top of the new sizes')).toBe(expected);
  });

  it.each([
    ['State,vCPU,Disk (GB),Tier', 'On,1,60,Gold', 'Off,1,60,', '1 VM is not fully compared', 1],
    ['State,vCPU,Disk (GB),Tier', 'On,1,60,Gold', ',1,60,Top', '1 VM has changed, 1 is not fully compared', 1],
    ['State,vCPU,Disk (GB),Tier', 'On,1,60,Gold', '-,1,60,Top', '1 VM has changed, 1 is not fully compared', 1],
    ['State,vCPU,Disk (GB),Tier,Notes', 'On,1,60,Gold,a', 'Off,1,60,Top,b', 'The design is up to date', 2],
    ['vCPU,Disk (GB),Notes', '1,60,', '1,60,', 'The design is up to date in memory, processors and storage', 2],
    [
      'State,vCPU,Platz,Tier',
      'On,1,900,Gold',
      'Off,1,60,Top',
      'No difference was found, but the storage is not compared',
      2,
    ],
    [
      'Lage,Disk (GB),Tier',
      'On,90,Gold',
      'On,60,Top',
      '1 VM has changed, and the state and processors are not compared',
      1,
    ],
    [
      'State,vCPU,Disk (GB),Class',
      'On,1,60,X',
      'Off,1,60,Y',
      'No difference was found, but the tier is not compared',
      2,
    ],
    ['State,vCPU,Disk (GB),Class,Array', 'On,1,60,Gold,Gold', 'Off,1,60,Top,', 'The design is up to date', 2],
    [
      'State,vCPU,Disk (GB),Class,Array',
      'On,1,60,Top,Gold',
      'Off,1,60,Top,Top',
      '1 VM is not fully compared, there are other tiers in the column “Class”',
      1,
    ],
  ])('says in the first line what is compared of %s with %j and %j', (columns, first, second, headline, same) => {
    const vm = (name: string, tier: string, state: string): string =>
      `tier ${tier} { rto = 1h }\ngroup ${name} { tier = ${tier}  virtual_machine ${name} { memory = 8GB  state = ${state}  vhd "C:\\ClusterStorage\\V1\\${name}.vhdx" { size = 60GB } } }\n`;
    const small = designOf(hardware + vm('A', 'Gold', 'running') + vm('B', 'Top', 'off'));
    const list = listIn(`Name,RAM (GB),${columns}\nA,8,${first}\nB,8,${second}`, undefined, small);
    const preview = presentUpdate(small, list, differencesOf(small, list), '');
    expect(preview).toMatchObject({ headline, same });
    expect(preview.sentence).toMatch(/the same in .*memory/);
  });

  it.each([
    [['Gold', 'Platin', 'Platin', 'Iron'], 'Class'],
    [['Gold', 'a', 'b', 'c', 'd', 'e', 'f'], ''],
    [['Gold', '1', '2'], ''],
  ])('with the cells %j, reads the tiers from %j', (cells, tierColumn) => {
    const rows = cells.map((cell, index) => `VM${index},8,${cell}`);
    expect(listIn(['Name,RAM (GB),Class', ...rows].join('\n'), undefined, design).columns).toMatchObject({
      tierColumn,
    });
  });

  it('does not remove a virtual machine that an import has numbered', () => {
    const numbered = designOf(`${text}group "MAIL 2" { virtual_machine "MAIL 2" { memory = 4GB } }`);
    const list = listIn(`${titles}\nDB,64\nWEB1,8\nWEB2,8\nMAIL,16\nMAIL,2`);
    expect(updated(numbered, list, true)).toEqual(numbered.documents.map((document) => document.text()));
  });

  it.each([
    ['state = off', '', 'On', true],
    ['', 'state = offline', 'On', true],
    ['', '', 'Off', false],
  ])('with %j in a role with %j, selects the state %s at first: %s', (own, ofRole, state, isPreselected) => {
    const stopped = designOf(`${hardware}group A { ${ofRole}  virtual_machine A { memory = 8GB  ${own} } }`);
    const found = differencesOf(stopped, listIn(`Name,RAM (GB),State\nA,8,${state}`));
    expect(found).toMatchObject([{ setting: 'state', isPreselected }]);
  });

  it.each([
    ['Class,Tier', 'gold,SSD', 'Top,HDD', 'Class', ''],
    ['Class,System', 'Gold,Shop', 'New,"CRM, Mail"', 'Class', 'System'],
    ['Class,Notes', 'A,Shop floor', 'B,', '', ''],
  ])('finds the tiers and applications in the columns %s', (columns, first, second, tierColumn, applicationColumn) => {
    const list = listIn(`Name,RAM (GB),${columns}\nDB,64,${first}\nWEB1,8,${second}`, undefined, design);
    expect(list.columns).toMatchObject({ tierColumn, applicationColumn });
  });

  it.each([
    ['1', 'NICs'],
    ['2', ''],
  ])('takes numbers for tiers only if they are those of the design: %s', (cell, tierColumn) => {
    const tiers = 'tier "1" { rto = 1h }\ntier "2" { rto = 4h }';
    const numeric = designOf(`${hardware}${tiers}\ngroup A { tier = "1"  virtual_machine A { memory = 8GB } }`);
    expect(listIn(`Name,RAM (GB),NICs\nA,8,${cell}`, undefined, numeric).columns).toMatchObject({ tierColumn });
  });

  it('finds the tiers in a pasted column with any title', () => {
    const user = new TableUser([text]).paste('Name\tRAM\tClass\nDB\t64\tTop');
    expect(user.column('tier')[0]).toBe('Top');
  });

  it('does not take a row that cannot be read for a missing virtual machine', () => {
    const missing = differencesOf(design, listIn(`${titles}\nDB,64\nWEB1,8,9999\nWEB2,8`));
    expect(missing.map(({ name, note }) => [name, note])).toEqual([['MAIL', 'part of Mail']]);
  });

  it.each([
    ['memory', '16 GB', true],
    ['tier', 'Gold', true],
    ['priority', 'Low', false],
    ['state', 'off', false],
    ['owner', 'H2', false],
    ['minimum_memory', '1 GB', false],
    ['guest_os', 'Linux', false],
  ])('selects the pasted %s %s at first: %s', (key, cell, expected) => {
    const machines = [{ name: 'WEB1', texts: { [key]: cell } }];
    const found = differencesOf(design, { machines, leftOut: ['DB', 'WEB2', 'MAIL'], remarks: [] });
    expect(found.map(({ isPreselected }) => isPreselected)).toEqual([expected]);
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

  it.each(
    sampleOf<[string, RegExp]>([
      ['WEB1,200\nWEB2,200', /does not meet its targets.* It is not fully online/],
      [
        'WEB1,8,,5000\nWEB2,8',
        /^Afterwards the design has 1 new warning Disk CSV1 is too small for its files\. The virtual hard disks on disk CSV1 need 5 TB, but it has only 1 TB\. It does not meet its targets/,
      ],
      [
        'WEB1,8',
        /The update also removes the scenario “Stop”\. The update removes 1 expectation: “expect WEB2 online” in the scenario “Node”\./,
      ],
    ]),
  )('of %j says what it does to the design', (rows, expected) => {
    const before = designOf(`${text}scenario "Node" {\n  expect WEB2 online\n}
scenario "Stop" {\n  at 0s stop virtual_machine WEB2\n  expect WEB2 offline\n}\n`);
    const result = applyDifferences(before, differencesOf(before, listIn(`${titles}\nDB,64\nMAIL,8\n${rows}`)));
    if ('refused' in result) throw new Error(result.refused);
    const verdict = runToEnd(verdictAfterUpdate(result));
    expect(`${verdict.title} ${verdict.detail}`).toMatch(expected);
  });

  it.each([
    ['', 'CSV2'],
    ['DB,64,100,3900', 'CSV1'],
  ])('puts a new virtual machine where there is most room after %j', (row, volume) => {
    const list = listIn(`Name,RAM (GB),Disk 1 (GB),Disk 2 (GB)\nNEW,4,10,\n${row}`);
    expect(differencesOf(design, list).find(({ kind }) => kind === 'new')?.note).toBe(volume);
  });

  it.each(
    sampleOf<[string, string, string, RegExp]>([
      ['NEW,4,2,10,csv1,h2.example.com', 'CSV1', 'H2', /^$/],
      ['NEW,4,2,10,V1,', 'CSV1', 'H1', /^$/],
      ['NEW,4,2,10,SSD,ESX1', 'CSV2', 'H1', /no volume “SSD”, so .* for NEW.* no node “ESX1”, so NEW/],
      ['NEW,4,2,10,,\nBIG,4,2,1900,CSV2,', 'CSV1', 'H1', /^$/],
      ['NEW,4,,,CSV1,H2', 'CSV1', 'H2', /no processors for NEW.*: 1\. .*no storage for NEW.*: 60 GB\./],
    ]),
  )('places %j alike from a file and from a pasted sheet', (rows, volume, owner, notes) => {
    const keys = ['memory', 'processors', 'storage', 'volume', 'owner'];
    const lines = [...rows.split('\n'), 'WEB1,8,1,60,CSV2,H2'];
    const machines = lines
      .map((line) => line.split(','))
      .map(([name = '', ...cells]) => ({
        name,
        texts: Object.fromEntries(keys.map((key, at) => [key, cells[at] ?? ''])),
      }));
    const pasted = { machines, leftOut: [], remarks: [] };
    const file = listIn(['Name,RAM (GB),vCPU,Disk (GB),Volume,Host', ...lines].join('\n'));
    const user = new TableUser(updated(design, file));
    expect(updated(design, pasted)).toEqual(user.texts);
    expect([user.column('volume')[1], user.column('volume')[4], user.column('owner')[4]]).toEqual([
      'CSV1',
      volume,
      owner,
    ]);
    for (const list of [file, pasted])
      expect(presentUpdate(design, list, differencesOf(design, list), '').notes.slice(0, -1).join(' ')).toMatch(notes);
  });

  it.each([
    ['Priority', 'High', 'priority = high', 'Priority'],
    ['HA Restart Priority', 'lowest', 'priority = low', 'Priority'],
    ['Priority', 'No auto start', 'priority = no_auto_start', 'Priority'],
    ['OS,Firmware', '"Debian, ""12""",bios', '= "Debian, ', 'Generation and Operating system'],
    ['Cluster rule(s),Cluster rule name(s)', 'Anti Affinity,Web [1] or 2', '["Web [1] or 2"]', 'Anti-affinity classes'],
  ])('takes %s as %s for a new virtual machine, and names it as not compared', (columns, cells, written, named) => {
    const list = listIn(`Name,RAM (GB),${columns}\nWEB1,8,${cells}\nNEW,4,${cells}`);
    const [after = ''] = updated(design, list);
    expect(after.slice(after.indexOf('group NEW'))).toContain(written);
    expect(after.split(written)).toHaveLength(2);
    expect(presentUpdate(design, list, differencesOf(design, list), '').assumptions).toContain(
      `Only used for new virtual machines, and not compared for the others: ${named}.`,
    );
  });

  it('gives a new virtual machine the priority of its role in a real cluster', () => {
    const groups = [group('SQL', { Priority: 3000 })];
    expect(updated(design, listIn(JSON.stringify(collected({ Groups: groups })), 'collected.json'))[0]).toMatch(
      /group SQL \{[^{]*priority = high/,
    );
  });

  it.each([
    ['# B is old\nB\nC', 'C'],
    ['# old\nB # too\n# new\nC', '# new\nC'],
    ['# Web servers\nB\nC', '# Web servers\nC'],
  ])('removes the comments of B in %j', (before, after) => {
    const written = (lines: string): string =>
      `${hardware}${lines.replace(/^[BC]/gm, 'group $& { virtual_machine $& { memory = 8GB } }')}\n`;
    expect(updated(designOf(written(before)), listIn('Name,RAM (GB)\nC,8'), true)).toEqual([written(after)]);
  });

  it.each([
    ['Name,RAM (GB)\nA,8\nNEW,4', false],
    ['Name,RAM (GB),Disk (GB)\nA,8,\nNEW,4,50', true],
    ['Name,RAM (GB),Disk (GB)\nA,8,50', true],
  ])('of %j adds and announces a storage: %s', (csv, isAdded) => {
    const bare = designOf('cluster C { }\nnode H1 { memory = 64GB }\ngroup A { virtual_machine A { memory = 8GB } }\n');
    const list = listIn(csv);
    const notes = presentUpdate(bare, list, differencesOf(bare, list), '').notes.join();
    expect([/vhd|storage/.test(updated(bare, list).join()), notes.includes('adds storage SAN')]).toEqual([
      isAdded,
      isAdded,
    ]);
  });

  it('follows the storage in use, on which restore times depend', () => {
    const thin = text.replace('1.vhdx" { size = 60GB', '$&  used_size = 10GB');
    const list = listIn('Name,RAM (GB),Disk (GB),Used Space (GB)\nWEB1,8,90,70\nWEB2,8,60,20');
    expect(updated(designOf(thin), list)).toEqual([thin.replace('60GB  used_size = 10GB', '90GB  used_size = 70GB')]);
  });

  it.each([
    ['WEB1,8,30', '60GB', '50GB', '30GB  used_size = 30GB'],
    ['WEB1,8,55', '60GB', '50GB', '55GB  used_size = 50GB'],
    ['DB,64,600', '2000GB', '1500GB', '500GB  used_size = 500GB'],
  ])('of %j keeps the use of a disk within its size', (row, size, used, expected) => {
    const thin = designOf(text.replace(`size = ${size}`, `$&  used_size = ${used}`));
    expect(updated(thin, listIn(`Name,RAM (GB),Disk (GB)\n${row}`), true)[0]).toContain(`{ size = ${expected} }`);
  });

  it('declares a new tier with assumed targets, and a new application', () => {
    const [after = ''] = updated(design, listIn(`${titles}\nNEW,4,2,10,Silver,CRM`));
    expect(after).toMatch(/tier Silver \{\s+rto += 4h[^}]* assumed += \["rto"/);
    expect(after).toContain('application CRM { needs = NEW }');
    expect(designOf(after).cluster.groups.get('new')?.values.tier?.name).toBe('Silver');
  });
});
