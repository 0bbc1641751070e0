import { strToU8, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { collected, fileOf, imported, importCollected, machine, reportOf } from './collected';

const design = importCollected(collected()).text;

/** Virtual machines as Get-VM returns them, in the formats that PowerShell has for files. */
const rows = [
  { Name: 'SQL', ComputerName: 'HV01', State: 'Running', ProcessorCount: 8, MemoryStartup: 2 ** 35, IsClustered: true },
  { Name: 'BÜCHER', ComputerName: 'HV02', State: 'Off', ProcessorCount: 2, MemoryStartup: 2 ** 32, IsClustered: true },
];
const enumerated = rows.map((row) => ({ ...row, State: row.State === 'Off' ? 3 : 2 }));
const header = 'Name,ComputerName,State,ProcessorCount,MemoryStartup,IsClustered';
const lines = rows.map((row) => Object.values(row).map((value) => `"${String(value)}"`));
const plain = lines.map((cells) => cells.join(',').replaceAll('"', ''));
const clixml = `<Objs Version="1.1.0.1" xmlns="http://schemas.microsoft.com/powershell/2004/04">${rows
  .map(
    (row, index) => `<Obj RefId="${index * 2}">
    ${index === 0 ? '<TN RefId="0"><T>Deserialized.Microsoft.HyperV.PowerShell.VirtualMachine</T><T>System.Object</T></TN>' : '<TNRef RefId="0" />'}
    <Props><S N="Name">${row.Name.replace('Ü', '_x00DC_')}</S><S N="ComputerName">${row.ComputerName}</S>
    <Obj N="State" RefId="${index * 2 + 1}"><TN RefId="${index + 1}"><T>VMState</T></TN><ToString>${row.State}</ToString><I32>2</I32></Obj>
    <I64 N="ProcessorCount">${row.ProcessorCount}</I64><I64 N="MemoryStartup">${row.MemoryStartup}</I64><B N="IsClustered">true</B>
    <S N="Notes">line_x000D__x000A_</S><Nil N="Path" /></Props></Obj>`,
  )
  .join('')}</Objs>`;

const utf16 = (text: string): Uint8Array => Buffer.from(`\uFEFF${text}`, 'utf16le');
const body = (text: string): string => text.replace(/^#.*\n/, '');

describe('an import of what PowerShell has saved', () => {
  const expected = body(imported([fileOf('vms.json', JSON.stringify(rows))]).text);

  it.each<readonly [string, string | Uint8Array]>([
    ['ConvertTo-Json with numbers for words', JSON.stringify(enumerated)],
    ['a list that Windows PowerShell has wrapped', JSON.stringify({ value: rows, Count: 2 })],
    ['UTF-16, as > writes it', utf16(JSON.stringify(rows, null, 4))],
    ['UTF-8 with a byte order mark', `\uFEFF${JSON.stringify(rows)}`],
    ['Windows-1252', Buffer.from(JSON.stringify(rows), 'latin1')],
    ['Export-Clixml', utf16(clixml)],
    ['Export-Csv', [header, ...lines.map((cells) => cells.join(','))].join('\r\n')],
    [
      'Export-Csv -UseCulture',
      [
        `#TYPE Selected.Microsoft.HyperV.PowerShell.VirtualMachine`,
        header.replaceAll(',', ';'),
        ...lines.map((cells) => cells.join(';')),
      ].join('\r\n'),
    ],
    ['a spreadsheet, with a title above', ['Virtual machines', 'Date,2026-12-01', header, ...plain].join('\r\n')],
    [
      'a spreadsheet, with words as column names',
      [header.replace('ProcessorCount', 'Processor Count'), ...plain].join('\n'),
    ],
    [
      'a spreadsheet, with its separator',
      ['sep=;', ...[header, ...plain].map((one) => one.replaceAll(',', ';'))].join('\r\n'),
    ],
    ['a list with spaces between its cells', [header, ...lines.map((cells) => cells.join(' , '))].join('\n')],
    [
      'Export-Csv with a last cell that begins with a quotation mark',
      [`${header},Notes`, ...lines.map((cells) => `${cells.join(',')},"""Test"`)].join('\r\n'),
    ],
    [
      'a spreadsheet, with thousands',
      [header, ...lines.map((cells) => cells.join(','))].join('\r\n').replace('34359738368', '34,359,738,368'),
    ],
    [
      'Export-Csv with a column of text that has more separators than the table',
      [
        `${header},Notes`,
        ...lines.map((cells) => `${cells.join(',')},"Ann; Bob; Cy; Di; Ed; Flo; Gus; Hal; Ida"`),
      ].join('\r\n'),
    ],
    ['several commands that appended JSON', rows.map((row) => JSON.stringify([row], undefined, 2)).join('\r\n')],
    [
      'CSV files that were joined',
      lines.map((cells) => `#TYPE X.VirtualMachine\n${header}\n${cells.join(',')}\n`).join(''),
    ],
    ['a ZIP archive', zipSync({ 'folder/vms.json': strToU8(JSON.stringify(rows)) })],
  ])('is the same from %s', (_, content) => {
    expect(body(imported([fileOf('vms', content)]).text)).toBe(expected);
  });

  it('says that an old encoding is a guess', () => {
    const remark = 'missing: The code page of vms.csv is not stated, so Windows-1252';
    const text = [header, ...plain].join('\n');
    expect(reportOf(imported([fileOf('vms.csv', Buffer.from(text, 'latin1'))]))).toContain(remark);
    for (const content of [text, utf16(text), text.replace('Ü', 'U')])
      expect(reportOf(imported([fileOf('vms.csv', content)]))).not.toContain(remark);
  });

  it('says that Export-Csv has not written a list', () => {
    const lost = 'System.Collections.Specialized.StringCollection';
    const text = `Name,State,OwnerNode,AntiAffinityClassNames\nSQL,Online,HV01,${lost}\nCluster Group,Online,HV01,${lost}`;
    const result = imported([fileOf('groups.csv', text)]);
    expect(reportOf(result)).toContain('missing: AntiAffinityClassNames of SQL is not in the input.');
    expect(result.text).not.toMatch(/anti_affinity|Cluster Group/);
  });

  it('reads long numbers that a spreadsheet has shortened', () => {
    const shortened = [header, 'SQL,HV01,Running,8,1.37439E+11,True'].join('\n');
    expect(imported([fileOf('vms.csv', shortened)]).text).toContain('memory     = 128GB');
  });

  it('joins the output of several cmdlets', () => {
    const { VMs: machines, ...others } = collected();
    const files = [fileOf('a.json', JSON.stringify(machines)), fileOf('b.json', JSON.stringify(others))];
    expect(body(imported(files).text)).toBe(body(design));
  });

  it('reads records that several files contain only once', () => {
    const file = fileOf('a.json', JSON.stringify(collected()));
    expect(body(imported([file, file]).text)).toBe(body(design));
  });

  it('takes one of several clusters', () => {
    const other = collected({ Cluster: { Name: 'LAB' }, VMs: [machine('TEST')], Groups: [], Resources: [] });
    const files = [fileOf('a.json', JSON.stringify(collected())), fileOf('b.json', JSON.stringify(other))];
    expect(() => imported(files)).toThrow('The input has 2 clusters: HVCL (2 nodes) and LAB (2 nodes).');
    expect(body(imported(files, { cluster: 'hvcl' }).text)).toBe(body(design));
  });

  it('leaves out files that it does not know', () => {
    const result = imported([fileOf('a.json', JSON.stringify(rows)), fileOf('b.json', '{"a":1}')]);
    expect(reportOf(result)).toContain('left_out: Files without anything to import: b.json.');
  });

  const json = JSON.stringify(rows);
  it.each<readonly [string, string | Uint8Array, RegExp]>([
    ['nothing', ' ', /^a is empty\. Export it again\.$/],
    [
      'a file that ends in a text',
      json.slice(0, 20),
      /^a is incomplete: it ends at line 1, column 21\. Copy the file again\.$/,
    ],
    ['a file that ends between values', json.slice(0, json.indexOf('"State"')), /^a is incomplete/],
    ['a comma too many', '[\n  1,\n]', /^a is not valid JSON: see line 3, column 1\./],
    [
      'a secret in a broken file',
      '{"Password": "hidden" x}',
      /^a is not valid JSON: see line 1, column 23\. Write the file again with ConvertTo-Json\.$/,
    ],
    ['deep nesting', '['.repeat(100) + ']'.repeat(100), /nested more than 64 levels deep/],
    [
      'another tool',
      '{"Status":"success","Nodes":[{"name":"a","state":"up"}]}',
      /^a has no known table\. Expected a table of virtual machines .* collector script/,
    ],
    [
      'half of a CSV file',
      'Name,Id,State,OwnerNode\nSQL,1,Online,"HV',
      /^a is incomplete: it ends inside a text in quotes/,
    ],
    [
      'a CSV file that ends behind a comma in quotes',
      'Name,Notes,State,OwnerNode\nSQL,"Web server, Ber',
      /^a is incomplete: it ends inside a text in quotes, which begins on line 2\. Copy the file again\.$/,
    ],
    [
      'a quotation mark in quotes',
      'Name,Notes,State,OwnerNode\nSQL,"The "best", by far",Online,HV01\n"WEB","",Online,HV01',
      /^a has a text in quotes with a quotation mark inside \(line 2\)\. Write this mark twice, or remove it\.$/,
    ],
    ['half of a CLIXML file', clixml.slice(0, 900), /^a is incomplete: it ends at line \d+/],
    ['other XML', '<html></html>', /^a is not a file that Export-Clixml has written\./],
    [
      'a console table',
      'Name   State\n----   -----\nSQL... Online\n',
      /^a is text copied from a console.*collector script.*Get-VM \| ConvertTo-Json/,
    ],
    [
      'a list of servers without their memory',
      '*Server name,*Cores,*OS name\nAPP,4,Linux\n',
      /^a has no column for the memory of virtual machines\. Its columns are \*Server name, \*Cores and \*OS name\./,
    ],
    [
      'a transcript',
      `PS C:\\> Get-VM | ConvertTo-Json\n${JSON.stringify(rows, null, 2)}`,
      /^a has other text above its JSON\./,
    ],
    ['a console list', 'Name  : SQL\nState : Online\nOwner : HV01\n', /^a is text copied from a console/],
    [
      'a picture',
      Buffer.concat([Buffer.from('89504e470d0a1a0a', 'hex'), new Uint8Array(1000)]),
      /^a is not a text file\./,
    ],
    ['too many rows', `${header}\n${'VM,HV01,Off,1,1,True\n'.repeat(100_001)}`, /^a has more than 100,000 rows/],
    [
      'a damaged archive',
      zipSync({ 'a.json': strToU8(json) }).slice(0, 60),
      /^a is damaged or protected with a password\./,
    ],
    [
      'an old workbook',
      new Uint8Array([0xd0, 0xcf, 0x11, 0xe0, 0xa1]),
      /^a is an old \.xls file or protected with a password\./,
    ],
    [
      'an archive that is too large',
      zipSync({ 'a.json': new Uint8Array(257 * 1024 ** 2) }),
      /^a is larger than 256 MB when unpacked, the limit\./,
    ],
    ['an archive without data', zipSync({ 'a.txt': strToU8('text') }), /^a has no file to import\./],
  ])('refuses %s', (_, content, message) => {
    expect(() => imported([fileOf('a', content)])).toThrow(message);
  });
});
