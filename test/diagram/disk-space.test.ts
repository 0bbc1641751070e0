import { expect, it } from 'vitest';
import { toSvgText } from '../../src/diagram/paint/tree';
import { diagramOf, shapeOf } from './draw';
import { fitProblems } from './fit';

const design = `cluster C { version = "2022" }
defaults { node { memory = 64GB }  virtual_machine { memory = 4GB } }
node A
node B
storage SAN
disk CSV { storage = SAN  lun = 0  size = 800GB  shared_volume = true  volume "C:/ClusterStorage/V" }
disk Own { storage = SAN  lun = 7  volume "S:" }
group Files { owner = A  physical_disk Own }
group G1 { owner = A  virtual_machine G1 {
  vhd "C:/ClusterStorage/V/g1.vhdx" { size = 100GB }
  vhd "C:/ClusterStorage/V/data.vhds" { size = 300GB } } }
group G2 { owner = B  virtual_machine G2 { vhd "C:/ClusterStorage/V/data.vhds" } }`;

it.each([
  ['disk:CSV', 'LUN 0 · 400 of 800 GB'],
  ['disk:CSV', 'data.vhds · 300 GB · shared by G1 and G2'],
  ['disk:CSV>resource:G1', '100 GB · shares 1 disk'],
  ['disk:Own', 'LUN 7'],
])('in Storage, %s says "%s"', async (id, words) => {
  const diagram = await diagramOf(design, { view: 'storage' });
  expect(shapeOf(diagram, id).accessibleName).toContain(words);
  expect(fitProblems(diagram)).toEqual([]);
});

it.each([
  ['is half full', design, [44, 22]],
  ['is too small', design.replace('800GB', '200GB'), [44, 44]],
  ['has no size', design.replace('size = 800GB', ''), []],
  ['has a file without a size', design.replace('size = 100GB', ''), []],
])('the bar of a disk that %s', async (_, text, widths) => {
  const { drawing } = await diagramOf(text, { view: 'storage' });
  const bars = toSvgText(drawing).matchAll(/width="(\d+)" height="4" rx="2"/g);
  expect(Array.from(bars, ([, width]) => Number(width))).toEqual(widths);
});

it.each([
  ['800GB', 'edge', 'owns'],
  ['450GB', 'warning', 'The files on CSV can take more than 80 % of the space'],
  ['200GB', 'warning', 'The files on CSV'],
])('a disk of %s for 400 GB has a bar in the color %s', async (size, color, lead) => {
  const { drawing, sentence } = await diagramOf(design.replace('800GB', size), { view: 'storage' });
  expect(toSvgText(drawing)).toContain(`height="4" rx="2" fill="var(--hacd-${color})"`);
  expect(sentence.lead).toContain(lead);
});

it.each([
  ['disk:CSV', '1 differencing disk'],
  ['disk:Own', '1 parent disk'],
])('%s says without being unfolded that it has %s', async (id, words) => {
  const text = design.replace('size = 100GB', 'kind = differencing  parent = "S:/base.vhdx"');
  const diagram = await diagramOf(text, { view: 'storage' });
  expect(shapeOf(diagram, id).accessibleName).toContain(words);
  expect(toSvgText(diagram.drawing)).toContain(words);
});

it('names an overfull disk among many', async () => {
  const disks = Array.from({ length: 20 }, (_, index) => `disk D${index} { storage = SAN }`);
  const { sentence } = await diagramOf([design.replace('800GB', '200GB'), ...disks].join('\n'), { view: 'storage' });
  expect(sentence.lead).toContain('The files on CSV');
});

it.each([
  ['24375GB', '23.9 TB'],
  ['1.8TB', '1.8 TB'],
])('shows a disk of %s as %s', async (size, shown) => {
  const diagram = await diagramOf(design.replace('800GB', size), { view: 'storage' });
  expect(shapeOf(diagram, 'disk:CSV').accessibleName).toContain(`400 GB of ${shown}`);
});
