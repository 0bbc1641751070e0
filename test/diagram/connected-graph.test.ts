// @module-tag slow

import { describe, expect, it } from 'vitest';
import type { Diagram } from '../../src/diagram/diagram';
import { drawDiagram } from '../../src/diagram/draw';
import type { LayoutEngine } from '../../src/diagram/layout/engine';
import { panelInk } from '../../src/diagram/paint/theme';
import { toSvgText } from '../../src/diagram/paint/tree';
import { clusterWith } from './designs';
import { diagramOf, draw, shapeOf, sourceOf, sourceWithLosses, stepsOf } from './draw';
import { arrowsIn } from './drawn-needs';
import { exampleText } from './examples';
import { fitProblems } from './fit';
import { shop } from './shop';

const view = 'dependencies';
const sixteen = exampleText('sixteen-hosts');
const lab = exampleText('three-node-lab');
const replicated = exampleText('storage-replica');

function drawingOf({ drawing }: Diagram, id: string): string {
  const card = drawing.children.find((child) => typeof child !== 'string' && child.key === id);
  return card === undefined || typeof card === 'string' ? '' : toSvgText(card);
}

function textOf(diagram: Diagram, id: string): string {
  return [...drawingOf(diagram, id).matchAll(/>([^<>\n]+)</g)].map(([, text]) => text).join(' | ');
}

function storagesWithLines(diagram: Diagram): readonly string[] {
  return [...new Set(arrowsIn(diagram).flatMap(([, to]) => (to.kind === 'storage' ? to.name : [])))].sort();
}

describe('the whole design as one graph', () => {
  it.each([
    ['sixteen-hosts', 540, ['SAN-A', 'SAN-B']],
    ['sixteen-hosts', 460, []],
    ['hyper-converged', 540, ['Pool']],
    ['two-nodes-2008', 540, []],
  ])('of %s in %i px has lines to %j', async (name, width, storages) => {
    const diagram = await diagramOf(exampleText(name), { view, width });
    expect([storagesWithLines(diagram), diagram.width, fitProblems(diagram)]).toEqual([storages, width, []]);
  });

  it.each([sixteen, lab, exampleText('hyper-converged')])('keeps the order of the volumes, case %#', async (text) => {
    const { shapes } = await diagramOf(text, { view });
    const names = shapes.flatMap(({ kind, name }) => (kind === 'shared_volume' ? name : []));
    expect(names).toEqual(names.toSorted());
  });

  it.each([
    [540, 600, 'MAIL-01 | on CAMPUS-01', 33],
    [900, 350, 'MAIL-01 | on CAMPUS-01', 19],
    [540, 350, 'MAIL-01', 19],
  ])('has in %i × %i px the row “%s”, %i px high', async (width, height, text, rowHeight) => {
    const diagram = await diagramOf(sixteen, { view, width, height });
    const row = shapeOf(diagram, 'resource:MAIL-01');
    expect([textOf(diagram, row.id), row.height]).toEqual([text, rowHeight]);
    expect(row.accessibleName).toContain('on CAMPUS-01');
  });

  it('does not call a replica that is switched by hand a need', async () => {
    const diagram = await diagramOf(replicated, { view });
    expect(shapeOf(diagram, 'disk:CSV2').accessibleName).toMatch(/needs NorthSAN$/);
    expect(toSvgText(diagram.drawing)).toContain('replica, switched by hand');
  });

  it('stays in place when such a replica takes over', async () => {
    const steps = stepsOf(replicated, ['0s fail storage NorthSAN', '5m force failover of CSV2 to SouthSAN']);
    const diagrams = await Promise.all(steps.map((step) => draw(step, { view })));
    const places = diagrams.map(({ shapes }) => shapes.map(({ id, x, y }) => `${id} ${x} ${y}`).join());
    const needs = diagrams.map((diagram) => /needs \w+/.exec(shapeOf(diagram, 'disk:CSV2').accessibleName)?.[0]);
    expect([new Set(places).size, [...new Set(needs)]]).toEqual([1, ['needs NorthSAN', 'needs SouthSAN']]);
  });

  it.each([
    [{ nodes: 4, machines: 130, volumes: 13 }, 540],
    [{ nodes: 4, machines: 40, volumes: 4 }, 300],
  ])('is not laid out for %j in %i px, where it cannot fit', async (size, width) => {
    const engine: LayoutEngine = { layout: () => Promise.reject(new Error('The engine was asked.')) };
    await expect(drawDiagram(sourceOf(clusterWith(size)), { view, width }, engine)).resolves.toBeDefined();
  });
});

describe('what a failure stops', () => {
  it.each([
    [lab, 'disk:CSV1', 'CSV1 | if lost: Shop, 2 VMs'],
    [sixteen, 'storage:SAN-A', 'SAN-A | if lost: 8 VMs'],
    [sixteen, 'network:Campus', 'Campus | if lost: all 16 VMs'],
    [exampleText('hyper-converged'), 'disk:Volume 1', 'Volume 1 | if lost: 2 VMs'],
    [exampleText('two-nodes-2008'), 'resource:LUN1', 'LUN1 | Disk F: | if lost: VM1'],
    [shop, 'disk:CSV2', 'CSV2 | if lost: Shop, 2 VMs'],
  ])('is on the card, case %#', async (text, id, words) => {
    expect(textOf(await draw(sourceWithLosses(text), { view }), id)).toBe(words);
  });

  it('is whole in the accessible name', async () => {
    const { accessibleName } = shapeOf(await draw(sourceWithLosses(lab), { view }), 'disk:CSV1');
    expect(accessibleName).toContain('If it fails: Shop stays down; 2 VMs stay down');
  });

  it('is in the sentence of an application alone, and its tags are marked', async () => {
    const diagram = await draw(sourceWithLosses(shop), { view, show: 'application:Shop' });
    const marked = diagram.shapes.filter(({ id }) => drawingOf(diagram, id).includes(panelInk('pending-tint')));
    expect(diagram.sentence).toEqual({ lead: 'Shop', rest: ' stays down if CSV1, CSV2, SAN or network LAN fails.' });
    expect([...new Set(marked.map(({ name }) => name))].sort()).toEqual(['CSV1', 'CSV2', 'SAN']);
  });
});

describe('a design in pieces', () => {
  it.each([
    [400, true],
    [2000, false],
  ])('in a panel of %i px has its volumes folded: %s', async (height, isFolded) => {
    const { shapes } = await diagramOf(shop, { view, height });
    const ids = new Set(shapes.map(({ id }) => id));
    expect([ids.has('volumes'), ids.has('resource:ERP'), ids.has('disk:CSV1')]).toEqual([isFolded, !isFolded, true]);
  });
});
