/** The only use of elkjs: it chooses the layer of each box of the Dependencies view, and its place in that layer. */

import type { ELK, ElkNode } from 'elkjs/lib/elk.bundled.js';

/** `count` boxes, and arrows between them by index. */
export interface LayoutGraph {
  readonly count: number;
  readonly arrows: readonly (readonly [from: number, to: number])[];
}

/** Layers count downwards. Neighbors in a layer are at least one `column` apart. */
export interface LayerPosition {
  readonly layer: number;
  readonly column: number;
}

/** The same graph always has the same result. */
export interface LayoutEngine {
  layout(graph: LayoutGraph): Promise<readonly LayerPosition[]>;
}

const maxCached = 500;

/** Caches the results of an engine. A graph has no names or sizes, so typing rarely needs a new layout. */
export function cachedLayout(engine: LayoutEngine): LayoutEngine {
  const results = new Map<string, Promise<readonly LayerPosition[]>>();
  return {
    layout: (graph) => {
      const key = JSON.stringify(graph);
      const known = results.get(key);
      if (known) return known;
      const result = engine.layout(graph);
      results.set(key, result);
      result.catch(() => results.delete(key));
      const [oldest] = results.keys();
      if (results.size > maxCached && oldest !== undefined) results.delete(oldest);
      return result;
    },
  };
}

/** All boxes have the same size, and arrows use their middle. */
const box = { width: 100, height: 20, gap: 10 } as const;

/** Each layer keeps the order of the file where that adds no crossings, so that a new box moves few others. */
const layoutOptions = {
  'elk.algorithm': 'layered',
  'elk.direction': 'DOWN',
  'elk.separateConnectedComponents': 'false',
  'elk.layered.mergeEdges': 'true',
  'elk.layered.considerModelOrder.strategy': 'NODES_AND_EDGES',
  'elk.layered.nodePlacement.bk.fixedAlignment': 'BALANCED',
  'elk.spacing.nodeNode': String(box.gap),
};

function toElk({ count, arrows }: LayoutGraph): ElkNode {
  return {
    id: 'graph',
    layoutOptions,
    children: Array.from({ length: count }, (_, index) => ({
      id: `box${index}`,
      width: box.width,
      height: box.height,
    })),
    edges: arrows.map(([from, to], index) => ({ id: `arrow${index}`, sources: [`box${from}`], targets: [`box${to}`] })),
  };
}

function fromElk({ children = [] }: ElkNode): readonly LayerPosition[] {
  const tops = [...new Set(children.map(({ y = 0 }) => Math.round(y)))].sort((one, other) => one - other);
  return children.map(({ x = 0, y = 0 }) => ({
    layer: tops.indexOf(Math.round(y)),
    column: x / (box.width + box.gap),
  }));
}

/** The library has 1.5 MB, so it is loaded for the first graph. */
export function elkEngine(): LayoutEngine {
  let loading: Promise<ELK> | undefined;
  const load = async (): Promise<ELK> => {
    const { default: Elk } = await import('elkjs/lib/elk.bundled.js');
    return new Elk();
  };
  return {
    layout: async (graph) => {
      loading ??= load();
      return fromElk(await (await loading).layout(toElk(graph)));
    },
  };
}

/** Computes layouts in this thread. */
export function inlineLayout(): LayoutEngine {
  return cachedLayout(elkEngine());
}
