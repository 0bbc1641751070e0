import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { importFiles, type ImportOptions } from '../../../src/interchange/import';
import { presentMachineTable } from '../../../src/presentation/machine-table/table';
import { designOf } from '../../support/design';

const csv = `Name;State;RAM (GB);Tier;Used for
WEB 1;On;4;Gold;Shop
ERP;On;8;gold;shop, ERP
or;On;8;1;ERP
OLD;Off;2;-;Shop
`;

function imported(columns: ImportOptions['columns'], text = csv): string {
  const hosts = { count: 3, memory: 2 ** 37, processors: 16 };
  return importFiles([{ name: 'vms.csv', bytes: new TextEncoder().encode(text) }], {
    decode: (bytes) => new TextDecoder().decode(bytes),
    cluster: undefined,
    hosts,
    columns,
  }).text;
}

describe('tiers and applications in an import', () => {
  it('come from the named columns, with assumed targets', () => {
    const design = designOf(imported({ tier: 'tier', application: 'Used for' }));
    const { columns } = presentMachineTable(design);
    const textsOf = (key: string) => columns.find((column) => column.key === key)?.cells.map(({ text }) => text);
    expect(textsOf('tier')).toEqual(['Gold', 'Gold', '1', '']);
    expect(textsOf('application')).toEqual(['Shop', 'Shop, ERP', 'ERP', '']);
    expect(design.cluster.tiers.get('gold')?.values.assumed).toEqual(['rto', 'rpo']);
    expect(checkDesign(design).filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  it('get shorter times the stricter they are', () => {
    const { cluster } = designOf(imported({ tier: 'Tier' }, 'Name;RAM (GB);Tier\nU;4;1\nV;4;3\nW;4;2'));
    expect(cluster.tiers.all.map(({ values }) => (values.rto ?? 0) / 3_600_000)).toEqual([2, 3, 4]);
  });

  it.each([
    ['Bronze', 'Silver'],
    ['Tier 10', 'Tier 2'],
    ['Non-critical', 'Medium'],
    ['B', 'A'],
  ])('with %s and %s, an application gets the latter', (lax, strict) => {
    const text = imported(
      { tier: 'Tier', application: 'App' },
      `Name;RAM (GB);Tier;App\nV;4;${lax};Shop\nW;4;${strict};Shop`,
    );
    expect(designOf(text).cluster.applications.get('shop')?.values).toMatchObject({
      tier: { name: strict },
      assumed: ['tier'],
    });
  });

  it.each([
    [undefined, 0, 0],
    [{ preselects: true }, 1, 1],
    [{ preselects: true, tier: '' }, 0, 1],
    [{ preselects: true, tier: 'Storage Tier', application: '' }, 2, 0],
  ])('with %j, there are %i tiers and %i applications', (columns, tiers, applications) => {
    const text = 'Name;RAM (GB);Storage Tier;TIER;Application\nV;4;SSD;Gold;Shop\nW;4;HDD;Gold;Shop';
    const { cluster } = designOf(imported(columns, text));
    expect([cluster.tiers.all.length, cluster.applications.all.length]).toEqual([tiers, applications]);
  });

  it.each(['#N/A', '#REF!', '#NV', '#¡VALOR!', '#DIV/0!'])('are not named after the error %s', (error) => {
    const text = `Name;RAM (GB);Tier;App;Host\nV;4;Gold;Shop;H1\nW;4;${error};${error};${error}`;
    expect(imported({ preselects: true }, text)).not.toContain(error);
  });

  it('need a column that exists', () => {
    expect(() => imported({ tier: 'SLA' })).toThrow('"SLA". The columns are Name, State, RAM (GB), Tier and Used for.');
  });
});
