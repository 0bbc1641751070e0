/** What the Dependencies view asks of a layout library: the layer of each box, and its place in that layer. */

/** `count` boxes, and arrows between them by index. */
export interface LayoutGraph {
  readonly count: number;
  readonly arrows: readonly (readonly [from: number, to: number])[];
}

/** Layers count downwards. Neighbors in a layer are at least one `column` apart. */
export interface Position {
  readonly layer: number;
  readonly column: number;
}

/** The same graph always has the same result. */
export interface LayoutEngine {
  layout(graph: LayoutGraph): Promise<readonly Position[]>;
}

const maxCached = 500;

/** Caches the results of an engine. A graph has no names or sizes, so typing rarely needs a new layout. */
export function cached(engine: LayoutEngine): LayoutEngine {
  const results = new Map<string, Promise<readonly Position[]>>();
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
