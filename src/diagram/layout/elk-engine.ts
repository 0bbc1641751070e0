/** The only use of elkjs: its layered algorithm, downwards. */

import type { ELK, ElkNode } from 'elkjs/lib/elk.bundled.js';
import type { LayoutEngine, LayoutGraph, Position } from './engine';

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

function fromElk({ children = [] }: ElkNode): readonly Position[] {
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
