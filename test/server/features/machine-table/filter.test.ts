import { describe, expect, it } from 'vitest';
import { filteredRows } from '../../../../webview/machine-table/filter';

const columns = Object.entries({
  Name: ['ERP1', 'WEB3', 'DB', 'DB2'],
  'Owner node': ['H1', 'H1', 'H2', 'H3'],
  Memory: ['128 GB', '8 GB', '3 GB', '8 GB'],
  Processors: ['4', '2', '4', '16'],
  Tier: ['Tier 1', 'Tier 10', 'Tier 3', 'Gold'],
  Application: ['ERP, Web Shop', 'Web Shop', '', 'ERP'],
}).map(([label, texts]) => ({ label, texts }));

describe('the filter of the table', () => {
  it.each([
    ['Tier 3', [2]],
    ['tier  1', [0]],
    ['Tier 4', []],
    ['"Tier 3"', [2]],
    ['“tier 1', [0]],
    ['tier 1, tier 3', [0, 2]],
    ['tier gold', [3]],
    ['8 gb', [1, 3]],
    ['db 8 gb', [3]],
    ['web sh', [0, 1]],
    ['tier 1 h1 erp', [0]],
    ['processors 4', [0, 2]],
    ['owner node h1', [0, 1]],
    ['application web shop', [0, 1]],
    ['db', [2, 3]],
    ['"erp, web"', [0]],
    [' , ""', undefined],
  ])('%j shows the rows %j', (filter, expected) => {
    const rows = filteredRows(columns, filter);
    expect(rows && [...rows].sort()).toEqual(expected);
  });
});
