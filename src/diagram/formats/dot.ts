import type { Scene, SceneEdge, SceneNode } from './scene/scene';
import { shortNames } from './mermaid';

/** Quotes a string of the DOT language, in which only quotes and backslashes have a special meaning. */
function dotString(text: string): string {
  return `"${text.replace(/[\r\n]+/g, ' ').replace(/["\\]/g, '\\$&')}"`;
}

function label({ kind, label: name, detail }: SceneNode): string {
  return kind === 'gate' || detail === ''
    ? dotString(name)
    : dotString(name).slice(0, -1) + '\\n' + dotString(detail).slice(1);
}

const styles: Readonly<Partial<Record<SceneEdge['kind'], string>>> = {
  reaches: ' [style=dashed]',
  joins: ' [dir=none]',
};

/**
 * Whether an element becomes a cluster of Graphviz: groups in the dependencies view, all containers in the
 * Overview.
 */
function isCluster({ view }: Scene, { parent }: SceneNode, inside: readonly SceneNode[]): boolean {
  return view === 'dependencies' ? parent === undefined : view === 'overview' && inside.length > 0;
}

/** Returns the scene as a Graphviz graph. */
export function toDot(scene: Scene): string {
  const names = shortNames(scene.nodes);
  const children = new Map<string | undefined, SceneNode[]>();
  for (const node of scene.nodes) children.set(node.parent, [...(children.get(node.parent) ?? []), node]);
  const write = (node: SceneNode, indent: string): readonly string[] => {
    const inside = children.get(node.id) ?? [];
    const name = names.get(node.id) ?? '';
    if (isCluster(scene, node, inside)) {
      const lines = inside.flatMap((child) => write(child, `${indent}  `));
      return [`${indent}subgraph cluster_${name} {`, `${indent}  label=${label(node)};`, ...lines, `${indent}}`];
    }
    const shape = node.kind === 'gate' ? 'hexagon' : 'box';
    return [
      `${indent}${name} [label=${label(node)}, shape=${shape}];`,
      ...inside.flatMap((child) => write(child, indent)),
    ];
  };
  const nodes = (children.get(undefined) ?? []).flatMap((node) => write(node, '  '));
  const edges = scene.edges.flatMap(({ from, to, kind, missing }) => {
    const ends = [names.get(from), names.get(to)];
    if (ends.includes(undefined)) return [];
    const style = missing ? ' [style=dotted, color=red, label="missing"]' : (styles[kind] ?? '');
    return [`  ${ends[0] ?? ''} -> ${ends[1] ?? ''}${style};`];
  });
  return [`digraph ${dotString(scene.title)} {`, '  rankdir=LR;', ...nodes, ...edges, '}', ''].join('\n');
}
