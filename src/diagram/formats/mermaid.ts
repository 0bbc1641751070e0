import type { Scene, SceneEdge, SceneNode } from './scene/scene';

/** Returns a short name for each id, because Mermaid and DOT allow only some characters in names. */
export function shortNames(nodes: readonly SceneNode[]): ReadonlyMap<string, string> {
  return new Map(nodes.map(({ id }, index) => [id, `n${index}`]));
}

/** Quotes a text for Mermaid. Characters with a special meaning inside quotes become numeric entities. */
function mermaidString(text: string): string {
  const safe = text
    .replace(/[\r\n]+/g, ' ')
    .replace(/[#"<>&`\\]/g, (character) => `#${character.codePointAt(0) ?? 32};`);
  return `"${safe}"`;
}

function words({ kind, label, detail }: SceneNode): string {
  return kind === 'gate' || detail === '' ? label : `${label} (${detail})`;
}

const arrows: Readonly<Record<SceneEdge['kind'], string>> = {
  depends_on: '-->',
  owns: '-->',
  holds: '-->',
  stores: '-->',
  parent_of: '-->',
  reaches: '-.->',
  joins: '---',
};

/** Mermaid's defaults for `maxEdges` and `maxTextSize` (Mermaid documentation, MermaidConfig). A diagram itself cannot change them. */
const limits = { edges: 500, characters: 50_000 } as const;

const edgeLine = /^ *n\d+ (?:-->|-\.->|---|-\. missing \.->) n\d+$/gm;

/** Returns a warning if Mermaid does not draw a flow chart of `toMermaid` with its default settings, else undefined. */
export function mermaidWarning(text: string): string | undefined {
  const edges = text.match(edgeLine)?.length ?? 0;
  const exceeded = [
    { count: edges, limit: limits.edges, unit: 'edges', setting: 'maxEdges' },
    { count: text.length, limit: limits.characters, unit: 'characters', setting: 'maxTextSize' },
  ].filter(({ count, limit }) => count > limit);
  if (exceeded.length === 0) return undefined;
  const found = exceeded.map(({ count, limit, unit }) => `${count} ${unit} (limit ${limit})`);
  const settings = exceeded.map(({ count, setting }) => `${setting}: ${count}`);
  return (
    `Mermaid does not draw this diagram with its default settings: it has ${found.join(' and ')}. ` +
    `Raise them with mermaid.initialize({ ${settings.join(', ')} }), or export the diagram as SVG.`
  );
}

/** The scene as a Mermaid flow chart. */
export function toMermaid(scene: Scene): string {
  const names = shortNames(scene.nodes);
  const children = new Map<string | undefined, SceneNode[]>();
  for (const node of scene.nodes) children.set(node.parent, [...(children.get(node.parent) ?? []), node]);
  const write = (node: SceneNode, indent: string): readonly string[] => {
    const inside = children.get(node.id) ?? [];
    const name = names.get(node.id) ?? '';
    if (inside.length === 0 || scene.view === 'storage') {
      const open = node.kind === 'gate' ? '{{' : '[';
      const close = node.kind === 'gate' ? '}}' : ']';
      return [
        `${indent}${name}${open}${mermaidString(words(node))}${close}`,
        ...inside.flatMap((child) => write(child, indent)),
      ];
    }
    const lines = inside.flatMap((child) => write(child, `${indent}  `));
    return [`${indent}subgraph ${name}[${mermaidString(words(node))}]`, ...lines, `${indent}end`];
  };
  const nodes = (children.get(undefined) ?? []).flatMap((node) => write(node, '  '));
  const edges = scene.edges.flatMap(({ from, to, kind, missing }) => {
    const ends = [names.get(from), names.get(to)];
    if (ends.includes(undefined)) return [];
    return [`  ${ends[0] ?? ''} ${missing ? '-. missing .->' : arrows[kind]} ${ends[1] ?? ''}`];
  });
  return ['flowchart LR', ...nodes, ...edges, ''].join('\n');
}
