import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { hasSyntaxErrors } from '../../../../src/checks/queries/syntax';
import { writeString } from '../../../../src/language/tokens';
import { presentMachineTable } from '../../../../src/presentation/machine-table/table';
import { designOf } from '../../../support/design';
import { propertyRuns } from '../../../support/property-runs';
import { hardware, TableUser } from './table-user';

const allKeys = presentMachineTable(designOf(hardware)).allColumns.map(({ key }) => key);
const allShown = Object.fromEntries(allKeys.map((key) => [key, true]));

const anyRole = fc.record({
  name: fc.constantFrom('VM', '=A', "'+", 'a "b", ', '00', 'DEC', 'Ü <b>'),
  gap: fc.constantFrom('  ', '\n  ', ' # note\n\t', ' /* note */ '),
  role: fc.subarray(['owner = h1', 'priority = high', 'preferred_owners = [H2, "H1"]']),
  machine: fc.subarray(['memory = 1.3GB', 'processors = 2', 'boot_time = 90s', 'guest_os = "-x"']),
  size: fc.constantFrom('', '{ size = 1.2TB }', '{ size = 1000001KB }'),
});

/** Two files, each with its own defaults. */
const anyFiles = fc
  .tuple(fc.array(anyRole, { minLength: 1, maxLength: 6 }), fc.constantFrom('\n', '\r\n'))
  .map(([roles, lineBreak]) => {
    const blocks = roles.map(({ name, gap, role, machine, size }, index) => {
      const label = writeString(`${name}${index}`);
      const vhd = `vhd "C:\\ClusterStorage\\V1\\${index}\\os.vhdx" ${size}`;
      return [`group ${label} {`, ...role, `virtual_machine ${label} {`, ...machine, vhd, '} }\n'].join(gap);
    });
    return [
      `${hardware}defaults { virtual_machine { memory = 2GB }  group { priority = low } }\n${blocks.slice(0, 3).join('')}`,
      `defaults { virtual_machine { memory = 3GB  processors = 8 }  vhd { size = 9GB } }\n${blocks.slice(3).join('')}`,
    ].map((text) => text.replaceAll('\n', lineBreak));
  });

const values = {
  owner: ['H1', 'H2'],
  memory: ['2 GB', '0.5 GB'],
  processors: ['1', '6'],
  storage: ['9 GB', '2400 GB'],
  volume: ['CSV1', 'CSV2'],
  priority: ['High', 'Low'],
};

function expectRoundTrip(texts: readonly string[], sortBy: string): void {
  const user = new TableUser(texts, allShown);
  user.state.arrange({ sortBy });
  for (const first of ['name', 'owner']) {
    user.paste(user.copyFrom(first));
    expect([user.state.notice, user.texts]).toEqual([undefined, texts]);
  }
}

describe('the table of virtual machines', () => {
  it('changes no byte if all is copied and pasted back', () => {
    fc.assert(fc.property(anyFiles, fc.constantFrom(...allKeys), expectRoundTrip), { numRuns: propertyRuns(30) });
    for (const name of readdirSync('examples').filter((file) => file.endsWith('.hacluster')))
      expectRoundTrip([readFileSync(`examples/${name}`, 'utf8')], 'name');
  });

  it('changes only the cells of an edit, and no comment', () => {
    const anyCells = fc.array(
      fc.tuple(fc.nat(), fc.constantFrom(...Object.entries(values), ['name', []] as [string, string[]]), fc.nat(1)),
      { minLength: 1, maxLength: 12 },
    );
    fc.assert(
      fc.property(anyFiles, anyCells, (files, cells) => {
        const user = new TableUser(files, allShown);
        const read = () => new Map(allKeys.map((key) => [key, [...user.column(key)]]));
        const expected = read();
        const { ids } = user.state.rows;
        const texts = new Map<string, Record<string, string>>();
        for (const [number, [key, choices], choice] of cells) {
          const row = number % (ids.length - 1);
          const [id = '', text = `new ${row}`] = [ids[row], choices[choice]];
          texts.set(id, { ...texts.get(id), [key]: text });
          expected.get(key)?.splice(row, 1, text);
        }
        user.state.edit({ type: 'change', texts });
        user.settle();
        expect(read()).toEqual(expected);
        expect(user.texts.join().match(/note/g)).toEqual(files.join().match(/note/g));
        expect(user.design.bound.some(({ declaration }) => hasSyntaxErrors(declaration))).toBe(false);
      }),
      { numRuns: propertyRuns(100) },
    );
  });
});
