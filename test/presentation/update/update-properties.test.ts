import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { blockingFindings } from '../../../src/checks/check';
import { createDocument } from '../../../src/language/document';
import { writeString } from '../../../src/language/tokens';
import { readDesign, type Design } from '../../../src/model/design';
import { machineCsv } from '../../../src/presentation/machine-table/table';
import { hardware } from '../../server/features/machine-table/table-user';
import { propertyRuns } from '../../support/property-runs';
import { differencesOf, listIn, updated } from '../../support/update';

const names = ['VM1', '=A', 'a "b", c', '007', 'Ü <b>', 'web-2', 'and'];

const anyRole = fc.record({
  gap: fc.constantFrom('  ', '\n  ', ' /* note */ '),
  tier: fc.constantFrom('', 'tier = Gold', 'tier = "tier 2"'),
  values: fc.subarray(['memory = 1.3GB', 'processors = 2', 'state = off']),
  sizes: fc.subarray(['', '{ size = 1.2TB }', '{ size = 1000001KB }']),
});

/** Two files, each with its own defaults. */
const anyFiles = fc
  .tuple(fc.array(anyRole, { minLength: 2, maxLength: 5 }), fc.constantFrom('and', 'or'), fc.constantFrom('\n', '\r\n'))
  .map(([roles, operator, lineBreak]) => {
    const labels = names.map(writeString);
    const blocks = roles.map(({ gap, tier, values, sizes }, index) => {
      const disks = sizes.map((size, disk) => `vhd "C:\\ClusterStorage\\V1\\${index}\\${disk}.vhdx" ${size}`);
      const label = labels[index] ?? '';
      return [`# kept\ngroup ${label} {`, tier, `virtual_machine ${label} {`, ...values, ...disks, '} }\n'].join(gap);
    });
    const targets = `tier Gold { rto = 1h }\ntier "Tier 2" { rto = 4h }
application Shop { needs = ${labels.slice(0, 2).join(` ${operator} `)} }
application "Sales, old" { needs = Shop and ${labels[roles.length - 1] ?? ''}  tier = Gold }\n`;
    return [
      `${hardware}defaults { virtual_machine { memory = 2GB } }\n${targets}${blocks.slice(0, 2).join('')}`,
      `defaults { virtual_machine { memory = 3GB  processors = 8 }  vhd { size = 9GB } }\n${blocks.slice(2).join('')}`,
    ].map((text) => text.replaceAll('\n', lineBreak));
  });

const anyCsv = fc
  .uniqueArray(
    fc.tuple(
      fc.constantFrom(...names),
      fc.constantFrom('1', '2', '1.3', '16'),
      fc.constantFrom('', '1', '8'),
      fc.constantFrom('', '9', '2000'),
      fc.constantFrom('', 'GOLD', 'Tier 2', 'Bronze'),
      fc.constantFrom('', 'shop', 'Sales, old', 'Shop; CRM'),
    ),
    { minLength: 1, selector: ([name]) => name },
  )
  .map((rows) =>
    [
      'Name,RAM (GB),vCPU,Disk (GB),Tier,Application',
      ...rows.map((row) => row.map((cell) => `"${cell.replaceAll('"', '""')}"`).join()),
    ].join('\n'),
  );

const read = (texts: readonly string[]): Design =>
  readDesign(texts.map((text, index) => createDocument(`${index}.hacluster`, text)));

function expectNoChange(texts: readonly string[]): void {
  const design = read(texts);
  const list = listIn(machineCsv(design));
  expect(differencesOf(design, list).map(({ id }) => id)).toEqual([]);
  expect(updated(design, list, true)).toEqual(texts);
}

describe('an update', () => {
  it("from the design's own CSV changes no byte", () => {
    fc.assert(fc.property(anyFiles, expectNoChange), { numRuns: propertyRuns(40) });
    for (const name of readdirSync('examples').filter((file) => file.endsWith('.hacluster'))) {
      const texts = [readFileSync(`examples/${name}`, 'utf8')];
      if (read(texts).cluster.virtualMachines.all.length > 0) expectNoChange(texts);
    }
  });

  it('changes nothing the second time, and keeps comments and line breaks', () => {
    fc.assert(
      fc.property(anyFiles, anyCsv, fc.boolean(), (texts, csv, all) => {
        const list = listIn(csv);
        const once = updated(read(texts), list, all);
        const design = read(once);
        expect(
          differencesOf(design, list)
            .filter((one) => (all ? !one.problem : one.isPreselected))
            .map(({ id }) => id),
        ).toEqual([]);
        expect(updated(design, list, all)).toEqual(once);
        expect(blockingFindings(design).map(({ message }) => message)).toEqual([]);
        // A removed virtual machine takes its comment with it.
        const missing = differencesOf(read(texts), list).filter(({ kind }) => all && kind === 'missing');
        const lost = texts.join().split('# kept').length - once.join().split('# kept').length;
        expect(lost).toBeGreaterThanOrEqual(0);
        expect(lost).toBeLessThanOrEqual(missing.length);
        expect(once.join()).not.toMatch(texts[0]?.includes('\r') ? /[^\r]\n/ : /\r/);
      }),
      { numRuns: propertyRuns(80) },
    );
  });
});
