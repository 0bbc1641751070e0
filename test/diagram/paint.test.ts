import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { imageOf } from '../../src/diagram/paint/paint';
import { element, toSvgText } from '../../src/diagram/paint/tree';
import { readXml } from '../support/xml';
import { designs } from './designs';
import { diagramOf, shapeOf, views } from './draw';
import { twoNodes } from './two-nodes-2008';

describe('a diagram as a file', () => {
  it('is well-formed, self-contained, and the same for the same design', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.asyncProperty(designs, fc.constantFrom(...views), async (text, view) => {
        const once = toSvgText(imageOf(await diagramOf(text, { view })));
        expect(toSvgText(imageOf(await diagramOf(text, { view })))).toBe(once);
        expect(() => readXml(once)).not.toThrow();
        expect(once).not.toMatch(/var\(|url\(|style=|href=|NaN|Infinity|undefined/);
      }),
      { numRuns: 30 },
    );
  });

  const names = ['<script>alert(1)</script>', "a ' b", ']]>', '&amp;', '<!--', '漢字', 'e\u0301', 'שלום'];
  it.each(names)('shows the name %s and nothing else', async (name) => {
    const elements = readXml(
      toSvgText(imageOf(await diagramOf(`node "${name}" { memory = 4GB }`, { view: 'storage' }))),
    );
    const tags = ['svg', 'title', 'g', 'rect', 'circle', 'ellipse', 'path', 'text', 'tspan'];
    expect(elements.filter((one) => !tags.includes(one.name))).toEqual([]);
    expect(elements.flatMap((one) => (one.name === 'title' ? one.text : []))).toContainEqual(
      expect.stringContaining(`Node ${name}, up, owns no disk`),
    );
  });
});

describe('text of a tree', () => {
  const table = [
    ['"quoted" & \'quoted\'', '&quot;quoted&quot; &amp; &#39;quoted&#39;'],
    ['a<b>c', 'a&lt;b&gt;c'],
    ['bell \u0007 and half \uD800 a pair', 'bell \uFFFD and half \uFFFD a pair'],
    ['whole pair \u{1F600}', 'whole pair \u{1F600}'],
  ] as const;
  it.each(table)('escapes %j', (text, expected) => {
    expect(toSvgText(element('g', { name: text }, [text]))).toBe(`<g name="${expected}">${expected}</g>`);
  });
});

describe('a diagram in the panel', () => {
  it.each(views)('%s has one element for each shape, and no fixed colors', async (view) => {
    const { drawing, shapes } = await diagramOf(twoNodes, { view });
    const ids = drawing.children.flatMap((child) =>
      typeof child === 'string' ? [] : (child.attributes['data-id'] ?? []),
    );
    expect(ids).toEqual(shapes.map(({ id }) => id));
    expect(toSvgText(drawing)).not.toMatch(/(fill|stroke)="(?!none|var\(--hacd-)/);
  });

  it.each([
    ['overview', 'node:HostA', 'Node HostA, up, 4 of 30 GB in use'],
    ['overview', 'resource:VM1', 'Virtual machine VM1, online, 4 GB, on HostB'],
    ['dependencies', 'storage:SAN1', 'Storage SAN1, online, Fibre Channel'],
    ['dependencies', 'resource:VM1', 'Virtual machine VM1, online, VM · 4 GB, needs VM1 Configuration and LUN1'],
    ['storage', 'disk:LUN2', 'Disk LUN2, online, G: · 48 of 200 GB, owner HostA · 1 differencing disk'],
  ] as const)('%s names %s for screen readers', async (view, id, name) => {
    expect(shapeOf(await diagramOf(twoNodes, { view }), id).accessibleName).toBe(name);
  });
});
