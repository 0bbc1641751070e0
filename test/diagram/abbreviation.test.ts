import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Diagram } from '../../src/diagram/diagram';
import { toSvgText } from '../../src/diagram/paint/tree';
import { sharedPrefix, withoutPrefix } from '../../src/diagram/views/abbreviation';
import { clusterWith } from './designs';
import { diagramOf, shapeOf } from './draw';

function textsOf({ drawing }: Diagram): readonly string[] {
  return Array.from(toSvgText(drawing).matchAll(/>([^<]+)</g), ([, text = '']) => text);
}

describe('the shared prefix', () => {
  it.each([
    ['FRA-HV-01 FRA-HV-02 FRA-DC-01', 'FRA-'],
    ['FRA-HV-01 FRA-HV-02', 'FRA-'],
    ['FRA-SQL FRA-SRV', 'FRA-'],
    ['FRA-PRD-DC FRA-PRD-WEB', 'FRA-PRD-'],
    ['FRA-RDS-GW FRA-RDS-CB FRA-DC', 'FRA-'],
    ['DEFRAHV01 DEFRAVM01 DEFRAVM02 DEFRAVM03', 'DEFRA'],
    ['FRA-DC FRA-WEB PRINT', 'FRA-'],
    ['FRA-DC FRA-WEB PRINT MAIL', undefined],
    ['FRA-DC FRA-WEB FRA-SQL web', undefined],
    ['SERVER01 SERVER02', undefined],
    ['FRA-DC', undefined],
  ])('of %s is %s', (names, prefix) => {
    expect(sharedPrefix(names.split(' '))).toBe(prefix);
  });

  it('leaves no name empty, and makes no two names equal', () => {
    const parts = fc.array(fc.constantFrom('FRA-', 'FRA-', 'DE', 'A', 'b', '1'), { minLength: 1, maxLength: 3 });
    const name = fc
      .tuple(fc.constantFrom('FRA-', 'FRA-', 'FRA-', ''), parts)
      .map(([start, rest]) => start + rest.join(''));
    fc.assert(
      fc.property(fc.uniqueArray(name, { maxLength: 12 }), (names) => {
        const shortened = names.map((whole) => withoutPrefix(whole, sharedPrefix(names)));
        expect(new Set(shortened.filter((short) => short !== '')).size).toBe(names.length);
      }),
    );
  });
});

describe('names that share a prefix', () => {
  const design = clusterWith({ nodes: 4, machines: 8, volumes: 2, prefix: 'FRANKFURTPRODUCTION-' });

  it.each([
    ['storage', 'All node and role names begin with “FRANKFURTPRODUCTION-”.'],
    ['overview', 'All node and role names begin with “FRANKFURTPRODUCTION-”.'],
    ['network', 'All node names begin with “FRANKFURTPRODUCTION-”.'],
  ] as const)('lose it in the view %s, unless there is space', async (view, note) => {
    const narrow = await diagramOf(design, { view, search: 'PRODUCTION-HV2' });
    expect(textsOf(narrow)).toEqual(expect.arrayContaining([note, 'HV2']));
    const { name, accessibleName, isMatch } = shapeOf(narrow, 'node:FRANKFURTPRODUCTION-HV2');
    expect([name, accessibleName.includes(name), isMatch]).toEqual(['FRANKFURTPRODUCTION-HV2', true, true]);
    const wide = textsOf(await diagramOf(design, { view, width: 1400, isImage: true }));
    expect([wide.includes(note), wide.includes(name)]).toEqual([false, true]);
  });

  it('have a note that names the others', async () => {
    const diagram = await diagramOf(design.replaceAll('FRANKFURTPRODUCTION-VM3', 'PRINT'), { view: 'storage' });
    expect(textsOf(diagram).join('')).toContain('begin with “FRANKFURTPRODUCTION-”, except for PRINT.');
  });
});
