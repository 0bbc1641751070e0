import { describe, expect, it } from 'vitest';
import { toSvgText } from '../../src/diagram/paint/tree';
import { racks } from './cabled-designs';
import { clusterWith } from './designs';
import { diagramAfter, diagramOf } from './draw';
import { fitProblems } from './fit';

describe.each(['overview', 'storage', 'network'] as const)('the view %s', (view) => {
  it.each([
    [{ nodes: 3, machines: 100, volumes: 0 }, 100],
    [{ nodes: 12, machines: 100, volumes: 5 }, 100],
    [{ nodes: 3, machines: 101, volumes: 0 }, 0],
    [{ nodes: 12, machines: 300, volumes: 5 }, 0],
  ])('names in a picture of %j %i virtual machines, and has no links', async (size, count) => {
    const diagram = await diagramOf(clusterWith(size), { view, isImage: true });
    const text = toSvgText(diagram.drawing).replaceAll(/<[^>]*>/g, ' ');
    expect(new Set(text.match(/\bVM\d+/g)).size).toBe(count);
    expect(text).not.toMatch(/\d\s+(more|files?)\b/);
    expect(fitProblems(diagram)).toEqual([]);
  });

  it('fits in a picture of many cabled nodes', async () => {
    expect(fitProblems(await diagramOf(racks(2, 8), { view, isImage: true }))).toEqual([]);
  });

  it.each([0, 1])('names a role that has moved before the others, with %i CSVs', async (volumes) => {
    const text = clusterWith({ nodes: 2, machines: 30, volumes });
    const { shapes } = await diagramAfter(text, ['0s move group VM30 to HV1'], { view });
    expect(shapes.find(({ kind }) => kind === 'virtual_machine')?.name).toBe('VM30');
  });
});
