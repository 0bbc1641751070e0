import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Diagram } from '../../src/diagram/diagram';
import { farEnd } from '../../src/model/cabling';
import type { Cluster } from '../../src/model/cluster';
import type { ClusterNode } from '../../src/model/elements';
import { isConnected } from '../../src/model/networks';
import { racks, randomCabling } from './cabled-designs';
import { clusterWith, namings, sitesWith, withLongNames } from './designs';
import { draw, sourceOf, stepsOf } from './draw';
import { fitProblems } from './fit';
import { readCrossings } from './network-crossings';

const view = 'network';
const widths = fc.constantFrom(460, 540, 900);
const prefixes = fc.constantFrom('', 'CAMPUS-', 'DEFRAPRODUCTION', 'Production-Datacenter-Frankfurt-');
const upTo = (max: number) => fc.integer({ min: 1, max });

/** Designs whose nodes are alike in a few groups. */
const regularDesigns = fc.oneof(
  fc.tuple(upTo(2), upTo(8), fc.constantFrom('', 'DC1-')).map((size) => racks(...size)),
  fc.record({ nodes: upTo(64), machines: upTo(120), volumes: upTo(2), prefix: prefixes }).map(clusterWith),
  fc.tuple(fc.array(upTo(8), { minLength: 2, maxLength: 3 }), upTo(9)).map(([sites, count]) => sitesWith(sites, count)),
);

/** Random cabling, with nodes in up to five sites. */
const irregularDesigns = fc.tuple(randomCabling, fc.nat({ max: 5 }), namings).map(([text, sites, naming]) => {
  if (sites === 0) return withLongNames(text, naming);
  const placed = text.replaceAll(/^node N(\d) \{/gm, (start, at: string) => `${start} site = T${Number(at) % sites}`);
  return [withLongNames(placed, naming), ...Array.from({ length: sites }, (_, at) => `site T${at}`)].join('\n');
});

function designedConnections(cluster: Cluster, node: ClusterNode): readonly string[] {
  const cabled = node.adapters.map((adapter) => {
    const end = farEnd(cluster, adapter);
    if (!end) return `Not connected ${adapter.name}`;
    return `${end.kind === 'switch' ? end.switch.name : 'Direct cable'} ${adapter.name}`;
  });
  const uncabled = cluster.networks.all.filter(
    (network) => !node.adapterNetworks.has(network.key) && isConnected(node, network),
  );
  return [...cabled, ...uncabled.map(({ name }) => name)].toSorted();
}

/** Returns what each column of nodes shows, once for each of its nodes. */
function shownConnections(diagram: Diagram): readonly (readonly string[])[] {
  const crossings = readCrossings(diagram);
  return diagram.shapes
    .filter(({ kind }) => kind === 'node')
    .flatMap((shape) => {
      const shown = crossings
        .filter(({ column }) => column === shape)
        .flatMap(({ line, adapters }) => {
          if (adapters.length === 0) return [line.name];
          return adapters.filter(({ isReference }) => !isReference).map(({ name }) => `${line.name} ${name}`);
        });
      return Array.from({ length: shape.toggle ? Number.parseInt(shape.name) : 1 }, () => shown.toSorted());
    });
}

describe('the Network view of a random design', () => {
  const anyDesign = fc.oneof(regularDesigns, irregularDesigns);

  it('shows the connections of every node, merged or not', async () => {
    await fc.assert(
      fc.asyncProperty(anyDesign, widths, async (text, width) => {
        const source = sourceOf(text);
        const { cluster } = source;
        const designed = cluster.nodes.all.map((node) => designedConnections(cluster, node).join());
        const shown = shownConnections(await draw(source, { view, width })).map((some) => some.join());
        expect(shown.toSorted()).toEqual(designed.toSorted());
      }),
      { numRuns: 80 },
    );
  });

  it('has nothing that overlaps, folded or unfolded', async () => {
    await fc.assert(
      fc.asyncProperty(anyDesign, widths, fc.boolean(), async (text, width, isImage) => {
        const source = sourceOf(text);
        const folded = await draw(source, { view, width, isImage });
        const unfolded = folded.shapes.flatMap(({ toggle }) => toggle?.id ?? []);
        expect([folded, await draw(source, { view, width, isImage, unfolded })].flatMap(fitProblems)).toEqual([]);
      }),
      { numRuns: 80 },
    );
  });

  it('fits the width if its nodes are alike, also after one has failed', async () => {
    await fc.assert(
      fc.asyncProperty(regularDesigns, fc.constantFrom(540, 900), async (text, width) => {
        const source = sourceOf(text);
        const failure = `0s fail node "${source.cluster.nodes.all[0]?.name ?? ''}"`;
        for (const step of [source, ...stepsOf(text, [failure]).slice(-1)]) {
          const diagram = await draw(step, { view, width });
          expect([diagram.width, ...fitProblems(diagram)]).toEqual([width]);
        }
      }),
      { numRuns: 30 },
    );
  });
});
