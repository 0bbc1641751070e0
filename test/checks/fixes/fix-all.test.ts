import { describe, expect, it } from 'vitest';
import { applyEdits, fixAll } from '../../../src/checks/fix';
import { createDocument } from '../../../src/language/document';
import type { Edit } from '../../../src/language/declaration';
import { disks, errorsOf, fabric, fixText, goodGroup } from '../support';

const right = fabric + disks + goodGroup('VM1', 'LUN1', 'F:') + goodGroup('VM2', 'LUN2', 'G:');

describe('fixAll', () => {
  it('returns a design without problems unchanged', () => {
    const document = createDocument('test.hacluster', right);
    const { documents, applied } = fixAll([document]);
    expect(documents[0]).toBe(document);
    expect(applied).toEqual([]);
  });

  it('fixes several findings of several rules', () => {
    const broken = right
      .replaceAll('  depends_on = LUN1 }', ' }')
      .replace(' and LUN2\n', '\n')
      .replaceAll('owner = HV-01', 'owner = hv-01');
    const result = fixText(broken);
    expect(result.text).toBe(right);
    expect(result.applied.toSorted()).toEqual([
      'configuration/storage-dependency-missing',
      'language/name-case',
      'language/name-case',
      'vm/storage-dependency-missing',
    ]);
  });

  it('applies only the fixes for the requested code', () => {
    const broken = right.replace('  depends_on = LUN1 }', ' }').replace('owner = HV-01', 'owner = hv-01');
    expect(fixText(broken, 'language/name-case').text).toBe(right.replace('  depends_on = LUN1 }', ' }'));
  });

  it('adds the missing disk resource and all dependencies on it', () => {
    const broken = right.replace('  physical_disk LUN1\n', '').replace('" and LUN1\n', '"\n');
    expect(fixText(broken).text).toBe(right);
  });

  it('fixes syntax errors first, although this reveals more findings', () => {
    const unquoted = right.replace('" and LUN1\n', '"\n').replace('memory        = 2GB', 'memory 2GB');
    expect(errorsOf(unquoted)).toEqual([expect.stringMatching(/^language\/syntax:/)]);
    expect(fixText(unquoted)).toEqual({
      text: right.replace('memory        = 2GB', 'memory = 2GB'),
      applied: ['language/syntax', 'vm/storage-dependency-missing'],
    });
  });

  it('does not merge groups that are connected by disks', () => {
    const chain = `${right}${goodGroup('VM3', 'LUN3', 'H:')}`
      .replace('    vhd "F:\\VM1\\os.vhd" { size = 40GB }', '    vhd "F:\\VM1\\os.vhd"\n    vhd "G:\\VM1\\data.vhd"')
      .replace('    vhd "G:\\VM2\\os.vhd" { size = 40GB }', '    vhd "G:\\VM2\\os.vhd"\n    vhd "I:\\VM2\\data.vhd"');
    expect(fixText(chain).text.match(/^group /gm)).toHaveLength(3);
  });

  it('edits each file separately', () => {
    const [design, part] = [
      createDocument('design', right.replace(/disk LUN1.*\n/, '')),
      createDocument('part', 'disk LUN1 { storage = san1  volume "F:" }\n'),
    ];
    const { documents } = fixAll([design, part]);
    expect(documents[0]).toBe(design);
    expect(documents[1]?.text()).toBe('disk LUN1 { storage = SAN1  volume "F:" }\n');
  });
});

describe('applyEdits', () => {
  const document = createDocument('test.hacluster', 'cluster C { }\nnode A { }\n');
  const declarations = document.declarations.slice(1);
  const edit = (start: number, end: number, newText: string): readonly Edit[] =>
    declarations.map((declaration) => ({ place: { declaration, span: { start, end } }, newText }));

  it.each([
    ['nothing', [], 'node A { }'],
    ['a replacement', edit(5, 6, 'B'), 'node B { }'],
    ['insertions at one place in the order given', [...edit(5, 5, 'x'), ...edit(5, 5, 'y')], 'node xyA { }'],
    ['edits in any order', [...edit(9, 9, 'z '), ...edit(0, 4, 'NODE')], 'NODE A { z }'],
    ['not one that overlaps an earlier one', [...edit(0, 6, 'node B'), ...edit(5, 6, 'C')], 'node B { }'],
  ])('%s', (_, edits, expected) => {
    expect(applyEdits(document, edits)).toBe(`cluster C { }\n${expected}\n`);
  });

  it('ignores edits of other documents', () => {
    const other = createDocument('other.hacluster', 'node A { }\n');
    expect(applyEdits(other, edit(5, 6, 'B'))).toBe('node A { }\n');
  });
});
