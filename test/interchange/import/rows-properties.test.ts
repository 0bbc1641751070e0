import fc from 'fast-check';
import { expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { sumBy } from '../../../src/util/arrays';
import { designOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { fileOf, imported } from './collected';

const kinds = ['machine', 'namesake', 'adapter', 'template', 'no memory', 'impossible', 'note', 'unnamed'] as const;

const anyRow = fc.record({
  kind: fc.constantFrom('machine', 'machine', ...kinds),
  memory: fc.constantFrom(3, 7, 50, 130, 400),
  tier: fc.constantFrom('Gold', 'Tier 2', ''),
});
const anyList = fc.array(anyRow, { maxLength: 12 });

type Row = typeof anyRow extends fc.Arbitrary<infer Value> ? Value : never;

/** The lines of a list, the memory in GB of the virtual machines among them, and what names each other line. */
function written(rows: readonly Row[], prefix: string, nameTitle: string) {
  const lines = [`${nameTitle},Cores,RAM (GB),Template,NICs,MAC,Tier`];
  const memories: number[] = [];
  const mentions: string[] = [];
  for (const [index, { kind, memory, tier }] of [
    { kind: 'machine', memory: 5, tier: '' } as const,
    ...rows,
  ].entries()) {
    const name = `${prefix}${index}x`;
    const line = (label: string, size: number | string, isTemplate: boolean, adapters: number, mac: string): string =>
      [label, 2, size, isTemplate, adapters, `02:${index}:${mac}`, tier].join();
    const machine = (adapters: number, macs: readonly string[]) =>
      macs.map((mac) => line(name, memory, false, adapters, mac));
    const byKind: Record<Row['kind'], readonly [lines: readonly string[], memories: readonly number[]]> = {
      machine: [machine(1, ['0a']), [memory]],
      namesake: [machine(1, ['0a', '0b']), [memory, memory]],
      adapter: [machine(2, ['0a', '0b']), [memory]],
      template: [[line(name, memory, true, 1, '0a')], []],
      'no memory': [[line(name, '', false, 1, '0a')], []],
      impossible: [[line(name, 99_999, false, 1, '0a')], []],
      note: [[`${name},,,,,,`], []],
      unnamed: [[`,,,,,${name},`], []],
    };
    const [own, sizes] = byKind[kind];
    lines.push(...own);
    memories.push(...sizes);
    if (sizes.length === 0) mentions.push(name);
    if (kind === 'adapter') mentions.push('further row');
  }
  return { file: fileOf(`${prefix}.csv`, lines.join('\r\n')), memories, mentions };
}

it('each row of random lists is in the design, or named where no option hides it', () => {
  const anyTitle = fc.constantFrom('VM', 'Name', 'Server Name');
  fc.assert(
    fc.property(fc.array(fc.tuple(anyList, anyTitle), { minLength: 1, maxLength: 2 }), (tables) => {
      const lists = tables.map(([rows, title], at) => written(rows, `list${at}-`, title));
      const { text, report, totals } = imported(
        lists.map(({ file }) => file),
        { hosts: { count: 16, memory: 4 * 1024 ** 4, processors: undefined }, columns: { preselects: true } },
      );
      const memories = lists.flatMap((list) => list.memories);
      expect(totals).toMatchObject({ vms: memories.length, memory: sumBy(memories, (gb) => gb * 1024) });
      const shown = report.flatMap((remark) => (remark.kind === 'assumed' ? [] : remark.text)).join('\n');
      expect(lists.flatMap(({ mentions }) => mentions).filter((mention) => !shown.includes(mention))).toEqual([]);
      expect(checkDesign(designOf(text)).filter(({ severity }) => severity === 'error')).toEqual([]);
    }),
    { numRuns: propertyRuns(60) },
  );
});
