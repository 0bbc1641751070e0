import { describe, expect, it } from 'vitest';
import { moveToVolume } from '../../../src/checks/edits/move-to-volume';
import { planChange } from '../../../src/server/features/side-bar/changes';
import { designOf, editedDesign } from '../../support/design';

const guid = '11111111-2222-3333-4444-555555555555';
const hardware = `cluster C { quorum { witness = Q } }
node H1
disk Q { volume "Q:" }
disk One { volume "E:" { guid = "${guid}" } }
disk Two { volume "F:" }
`;

/** Moves the virtual machines whose names begin with A, and returns all paths or the refusal. Slashes stand for backslashes. */
function moved(blocks: string, volume = 'Two', from = ''): string | undefined {
  const design = designOf(`${hardware}group G { ${blocks.replaceAll('/', '\\').replaceAll('vm', 'virtual_machine')} }`);
  const edit = moveToVolume(
    design.cluster,
    design.cluster.virtualMachines.all.filter(({ name }) => name.startsWith('A')),
    volume,
    ({ path }) => path.text.startsWith(from),
  );
  if ('refused' in edit) return edit.refused;
  return editedDesign(design, edit.edits)
    .documents[0]?.text()
    .slice(hardware.length)
    .match(/".*?"/g)
    ?.join(' ')
    .replaceAll('"', '')
    .replaceAll('\\', '/');
}

describe('Move to Volume', () => {
  it.each([
    ['E:', 'F:/a X:/b'],
    ['X:', 'E:/a F:/b'],
    ['Y:', 'A has no files of its own on this volume.'],
  ])('moves only the files on %s', (from, expected) => {
    expect(moved('vm A { vhd "E:/a"  vhd "X:/b" }', 'Two', from)).toBe(expected);
  });

  it.each([
    ['vm A { vhd "e:/A/a"  vhd "C:/VMs/b"  vhd "//NAS/S/c"  vhd "X:/d" }', 'F:/A/a F:/VMs/b F:/c F:/d'],
    [`vm A { vhd "//?/Volume{${guid}}/a"  vhd "C:/ClusterStorage/Gone/b" }`, 'F:/a F:/b'],
    [
      'vm_configuration K { path = "E:/A" }  vm A { configuration = K  vhd "E:/a" { parent = "E:/p" } }',
      'F:/A F:/a F:/p',
    ],
    ['vm A { vhd "E:/a" { parent = "E:/p" } }  vm B { vhd "E:/b" { parent = "E:/p" } }', 'F:/a E:/p E:/b E:/p'],
    ['vm A1 { vhd "E:/s" }  vm A2 { vhd "E:/s" }', 'F:/s F:/s'],
    ['vm A { vhd "E:/a"  vhd "F:/a" }', 'Two files would have the path F:\\a. Rename one of them first.'],
    ['vm B { }', 'Only virtual machines can be moved to another volume.'],
  ])('%s', (blocks, expected) => {
    expect(moved(blocks)).toBe(expected);
  });

  it.each([
    ['depends_on = One  vhd "E:/a"', 'vhd "F:/a"'],
    ['depends_on = One and Q and Two  vhd "E:/a"', 'depends_on = Q and Two  vhd "F:/a"'],
    ['depends_on = One  vhd "E:/a"  passthrough_disk One', 'depends_on = One  vhd "F:/a"  passthrough_disk One'],
  ])('drops the dependency on a disk that is left: %s', (before, after) => {
    const textOf = (inner: string): string =>
      `${hardware}group G { physical_disk One  virtual_machine A { memory = 1GB  ${inner.replaceAll('/', '\\')} } }`;
    const design = designOf(textOf(before));
    const edit = moveToVolume(design.cluster, design.cluster.virtualMachines.all, 'Two');
    expect('edits' in edit && editedDesign(design, edit.edits).documents[0]?.text()).toBe(textOf(after));
  });

  it('does not take the witness', () => {
    expect(moved('vm A { vhd "E:/a" }', 'Q')).toContain('There is no Q that can be used here.');
  });
});

describe('a drag from one disk', () => {
  it('leaves the files in other places', () => {
    const design = designOf(
      String.raw`${hardware}group A { virtual_machine A { vhd "E:\os.vhdx"  vhd "X:\log.vhdx" } }`,
    );
    const plan = planChange(
      design,
      'resource:A',
      { kind: 'moveToVolume', volume: 'Two', others: [], from: ['one'] },
      () => 1,
    );
    expect(plan).toMatchObject({ summary: 'Moved some files of A to Two.' });
    expect(JSON.stringify(plan)).not.toContain('log.vhdx');
  });

  it.each([
    ['group A { owner = N1  virtual_machine A { vhd "E:/a.vhdx" } }', 'resource:A', 'N2', 2],
    ['group A { owner = N1  virtual_machine A { vhd "E:/a.vhdx" } }', 'resource:A', 'N1', 1],
    ['group A { preferred_owners = [N2]  virtual_machine A { vhd "E:/a.vhdx" } }', 'resource:A', 'N2', 1],
    ['virtual_machine A { host = N1  vhd "E:/a.vhdx" }', 'virtual_machine:A', 'N2', 2],
    ['group A { virtual_machine A { vhd "E:/a.vhdx" } }', 'resource:A', 'Gone', undefined],
  ])('into a cell changes `%s` (%s) for the node %s with %s edits', (role, id, node, count) => {
    const design = designOf(`${hardware}node N1\nnode N2\n${role}`);
    const plan = planChange(design, id, { kind: 'moveToVolume', volume: 'Two', others: [], node }, () => 1);
    expect('files' in plan ? plan.files.flatMap(({ edits }) => edits).length : undefined).toBe(count);
  });
});
