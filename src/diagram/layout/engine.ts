/** The only use of elkjs: it places the boxes of a graph, and routes its arrows. All sizes are in px. */

import type { ELK, ElkNode, ElkPort } from 'elkjs/lib/elk.bundled.js';
import type { Point } from './blocks';

/** Boxes, and arrows between them by index. */
export interface LayoutGraph {
  readonly direction: 'DOWN' | 'RIGHT';
  /** Boxes are close together, at the price of more bends in the arrows. */
  readonly isCompact: boolean;
  readonly boxes: readonly (readonly [width: number, height: number])[];
  /** A distinct arrow only shares its end with other distinct ones. */
  readonly arrows: readonly (readonly [from: number, to: number, isDistinct?: boolean])[];
  /** Of the orders with the fewest crossings, it takes the one that is closest to that of the boxes. */
  readonly keepsOrder?: boolean | undefined;
  /** The boxes of each layer, from the top. Without it, the engine chooses the layers. */
  readonly layers?: readonly (readonly number[])[] | undefined;
}

export interface GraphLayout {
  readonly width: number;
  readonly height: number;
  /** The top left corner of each box. */
  readonly corners: readonly Point[];
  /** The points of each arrow. */
  readonly routes: readonly (readonly Point[])[];
}

/** The same graph always has the same result. */
export interface LayoutEngine {
  layout(graph: LayoutGraph): Promise<GraphLayout>;
}

const maxCached = 500;

/** Caches the results of an engine. A graph has no names, and its sizes are rounded, so typing rarely needs a new layout. */
export function cachedLayout(engine: LayoutEngine): LayoutEngine {
  const results = new Map<string, Promise<GraphLayout>>();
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

export const layerGap = 22;
export const boxGap = 8;

/** Each layer keeps the order of the file where that adds no crossings, so that a new box moves few others. */
const layoutOptions = {
  'elk.algorithm': 'layered',
  'elk.edgeRouting': 'ORTHOGONAL',
  'elk.padding': '[top=0,left=0,bottom=0,right=0]',
  'elk.separateConnectedComponents': 'false',
  'elk.layered.considerModelOrder.strategy': 'NODES_AND_EDGES',
  'elk.layered.nodePlacement.bk.fixedAlignment': 'BALANCED',
  'elk.spacing.nodeNode': String(boxGap),
  'elk.spacing.edgeNode': '9',
  'elk.spacing.nodeSelfLoop': '14',
  'elk.layered.spacing.nodeNodeBetweenLayers': String(layerGap),
  'elk.layered.spacing.edgeNodeBetweenLayers': '13',
  'elk.layered.spacing.edgeEdgeBetweenLayers': '10',
};

const sides = { DOWN: ['SOUTH', 'NORTH'], RIGHT: ['EAST', 'WEST'] } as const;

/**
 * The arrows of a box leave it together. Arrows only arrive together if their boxes have the same targets: any other
 * shared line would suggest an arrow that does not exist.
 */
function toElk({ direction, isCompact, boxes, arrows, layers, keepsOrder }: LayoutGraph): ElkNode {
  const [exit, entry] = sides[direction];
  const ports = boxes.map(() => new Map<string, ElkPort>());
  const portOf = (box: number, side: string, name = ''): string => {
    const id = `${box} ${side} ${name}`;
    ports[box]?.set(id, { id, layoutOptions: { 'elk.port.side': side } });
    return id;
  };
  const targets = boxes.map((_, box) => arrows.flatMap(([from, ...end]) => (from === box ? end.join() : [])).sort());
  const edges = arrows.map(([from, to], index) => ({
    id: `arrow${index}`,
    sources: [portOf(from, exit)],
    targets: [portOf(to, entry, targets[from]?.join())],
  }));
  // A box without arrows needs nothing, so it belongs into the last layer.
  const connected = new Set(arrows.flatMap(([from, to]) => [from, to]));
  // The interactive strategy reads the layers from the positions of the boxes.
  const layerHeight = Math.max(...boxes.map(([, height]) => height)) + layerGap;
  const children = boxes.map(([width, height], index) => ({
    id: `box${index}`,
    width,
    height,
    ...(layers && { x: 0, y: layerHeight * layers.findIndex((layer) => layer.includes(index)) }),
    ports: [...(ports[index]?.values() ?? [])],
    layoutOptions: {
      'elk.portConstraints': 'FIXED_SIDE',
      'elk.alignment': direction === 'DOWN' ? 'TOP' : 'LEFT',
      'elk.layered.layering.layerConstraint': !layers && !connected.has(index) ? 'LAST' : 'NONE',
    },
  }));
  const own = {
    'elk.direction': direction,
    'elk.layered.cycleBreaking.strategy': layers ? 'INTERACTIVE' : 'GREEDY',
    'elk.layered.layering.strategy': layers ? 'INTERACTIVE' : 'NETWORK_SIMPLEX',
    'elk.layered.nodePlacement.strategy': isCompact ? 'SIMPLE' : 'BRANDES_KOEPF',
    'elk.layered.considerModelOrder.crossingCounterNodeInfluence': keepsOrder === true ? '0.001' : '0',
  };
  return { id: 'graph', layoutOptions: { ...layoutOptions, ...own }, children, edges };
}

function fromElk({ width = 0, height = 0, children = [], edges = [] }: ElkNode): GraphLayout {
  // Without the small shift, two results of x.5 can differ in their last digit and be rounded apart.
  const rounded = ({ x = 0, y = 0 }): Point => ({ x: Math.round(x - 0.01), y: Math.round(y - 0.01) });
  return {
    width: Math.ceil(width),
    height: Math.ceil(height),
    corners: children.map(rounded),
    routes: edges.map(({ sections = [] }) =>
      sections.flatMap(({ startPoint, bendPoints = [], endPoint }) =>
        [startPoint, ...bendPoints, endPoint].map(rounded),
      ),
    ),
  };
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
