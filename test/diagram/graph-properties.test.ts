import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ViewName } from '../../src/diagram/diagram';
import { graphOptions, nodeIdOf, viewGraph } from '../../src/diagram/formats/graph';
import { defaultImageWidth } from '../../src/diagram/formats/pixels';
import { toDot, toJson, toMermaid } from '../../src/diagram/formats/text';
import type { DiagramSource } from '../../src/diagram/views/input';
import { anyDesign } from '../analysis/any-design';
import { clusterOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { sampleOf } from '../support/sample';
import { randomCabling } from './cabled-designs';
import { designs } from './designs';
import { draw, sourceAfter, sourceOf } from './draw';
import { examples, exampleText } from './examples';

const views = ['overview', 'dependencies', 'storage', 'network'] as const;

/** A narrow picture has a frame around nodes that wrap, and lists in a row what the box of a role says in words. */
const onlyInNarrowPictures = /^(cluster|passthrough|volume):/;

/** Draws with the real layout engine. */
async function idsInPicture(source: DiagramSource, view: ViewName, width: number): Promise<readonly string[]> {
  const { shapes } = await draw(source, { ...graphOptions, view, width });
  return [...new Set(shapes.flatMap((shape) => nodeIdOf(shape) ?? []))].toSorted();
}

function namesDeclaredIn(text: string, declaration: RegExp): readonly string[] {
  return Array.from(text.matchAll(declaration), ([, name = '']) => name).toSorted();
}

async function expectSameElements(source: DiagramSource, view: ViewName): Promise<void> {
  const graph = await viewGraph(source, view);
  const { nodes, edges } = toJson(graph, () => undefined);
  const ids = nodes.map(({ id }) => id);
  const elements = nodes.filter(({ kind }) => kind !== 'gate').map(({ id }) => id);
  expect(elements.toSorted()).toEqual(await idsInPicture(source, view, graphOptions.width));
  const usual = await idsInPicture(source, view, defaultImageWidth);
  // The box of a role can name a virtual machine outside the cluster in words.
  const drawn = usual.filter((id) => view !== 'storage' || !id.startsWith('virtual_machine:'));
  expect(drawn.filter((id) => !ids.includes(id) && !onlyInNarrowPictures.test(id))).toEqual([]);

  expect(ids.filter((id) => !/^[a-z_]+:/.test(id))).toEqual([]);
  const referred = [...edges.flatMap(({ from, to }) => [from, to]), ...nodes.flatMap(({ parent }) => parent ?? [])];
  expect(referred.filter((id) => !ids.includes(id))).toEqual([]);
  const gates = ids.filter((id) => !elements.includes(id));
  expect(gates.filter((gate) => !edges.some(({ from }) => from === gate))).toEqual([]);

  const names = nodes.map((_, index) => `n${index}`).toSorted();
  expect(namesDeclaredIn(toMermaid(graph), /^ *(?:subgraph )?(n\d+)[[{]/gm)).toEqual(names);
  expect(namesDeclaredIn(toDot(graph), /^ *(n\d+) \[/gm)).toEqual(names);
}

/** The design at its start, or after the failure of its first node. */
function sourceFor(text: string, hasFailure: boolean): DiagramSource {
  const [first] = clusterOf(text).nodes.all;
  return hasFailure && first ? sourceAfter(text, [`0s fail node "${first.name}"`]) : sourceOf(text);
}

describe.each(views)('JSON, Mermaid and DOT have the elements of the picture: %s', (view) => {
  it.each(sampleOf(examples))('in %s', async (name) => {
    for (const hasFailure of [false, true]) await expectSameElements(sourceFor(exampleText(name), hasFailure), view);
  });

  it('in any design', { tags: 'slow' }, async () => {
    const property = fc.asyncProperty(fc.oneof(anyDesign, designs, randomCabling), fc.boolean(), (text, hasFailure) =>
      expectSameElements(sourceFor(text, hasFailure), view),
    );
    await fc.assert(property, { numRuns: propertyRuns(40) });
  });
});
