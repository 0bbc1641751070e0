/** Writes the graph of a view as Graphviz DOT, Mermaid or JSON. */

import type { Range } from '../../language/span';
import type { ServiceLevel } from '../../run/status/states';
import { joinDetails } from '../labels';
import { stateLook } from '../paint/states';
import type { Scene, SceneEdge, SceneNode } from './scene/scene';

/** Puts a text on one line, without characters that a terminal would take for commands. */
function oneLine(text: string): string {
  return text.replace(/[\r\n\t]+/g, ' ').replace(/\p{Cc}/gu, '\uFFFD');
}

/** Quotes a string of the DOT language. Graphviz reads `&amp;` and the like in it as entities. */
function dotString(text: string): string {
  return `"${oneLine(text)
    .replace(/["\\]/g, '\\$&')
    .replace(/&(?=#?\w+;)/g, '&amp;')}"`;
}

const colors: Readonly<Partial<Record<ServiceLevel, string>>> = {
  unavailable: 'red',
  partial: 'orange',
  not_tested: 'gray',
};

function colorOf({ status }: SceneNode): string | undefined {
  return status && colors[status.service];
}

/** The detail of an element. That of a colored element begins with its state, unless it says so already. */
function detailOf({ status, state, detail, hasResult }: SceneNode): string {
  if (hasResult === true || !status || !colors[status.service]) return detail;
  const { word } = stateLook(status.state);
  if (detail === state) return word;
  return detail.includes(word) ? detail : joinDetails(word, detail);
}

function label(node: SceneNode): string {
  const { kind, label: name } = node;
  const detail = detailOf(node);
  return kind === 'gate' || detail === ''
    ? dotString(name)
    : dotString(name).slice(0, -1) + '\\n' + dotString(detail).slice(1);
}

const styles: Readonly<Partial<Record<SceneEdge['kind'], string>>> = {
  reaches: ' [style=dashed]',
  joins: ' [dir=none]',
  cable: ' [dir=none]',
};

/**
 * Whether an element becomes a cluster of Graphviz: groups in the dependencies view, all containers in the
 * Overview.
 */
function isCluster({ view }: Scene, { parent }: SceneNode, inside: readonly SceneNode[]): boolean {
  return view === 'dependencies' ? parent === undefined : view !== 'storage' && inside.length > 0;
}

/** Returns the scene as a Graphviz graph. */
export function toDot(scene: Scene): string {
  const names = shortNames(scene.nodes);
  const children = new Map<string | undefined, SceneNode[]>();
  for (const node of scene.nodes) children.set(node.parent, [...(children.get(node.parent) ?? []), node]);
  const write = (node: SceneNode, indent: string): readonly string[] => {
    const inside = children.get(node.id) ?? [];
    const name = names.get(node.id) ?? '';
    const color = colorOf(node);
    if (isCluster(scene, node, inside)) {
      const lines = inside.flatMap((child) => write(child, `${indent}  `));
      // After the contents, so that the clusters inside do not inherit it.
      if (color) lines.push(`${indent}  color=${color};`);
      return [`${indent}subgraph cluster_${name} {`, `${indent}  label=${label(node)};`, ...lines, `${indent}}`];
    }
    const shape = node.kind === 'gate' ? 'hexagon' : 'box';
    return [
      `${indent}${name} [label=${label(node)}, shape=${shape}${color ? `, color=${color}` : ''}];`,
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
  if (scene.notes) nodes.push(`  notes [label=${dotString(scene.notes.join(' '))}, shape=plaintext];`);
  return [`digraph ${dotString(scene.title)} {`, '  rankdir=LR;', ...nodes, ...edges, '}', ''].join('\n');
}

/** Returns a short name for each id, because Mermaid and DOT allow only some characters in names. */
function shortNames(nodes: readonly SceneNode[]): ReadonlyMap<string, string> {
  return new Map(nodes.map(({ id }, index) => [id, `n${index}`]));
}

/** Quotes a text for Mermaid. Characters with a special meaning inside quotes become numeric entities. */
function mermaidString(text: string): string {
  const safe = oneLine(text).replace(/[#"<>&`\\]/g, (character) => `#${character.codePointAt(0) ?? 32};`);
  return `"${safe}"`;
}

function words(node: SceneNode): string {
  const { kind, label } = node;
  const detail = detailOf(node);
  return kind === 'gate' || detail === '' ? label : `${label} (${detail})`;
}

const arrows: Readonly<Record<SceneEdge['kind'], string>> = {
  depends_on: '-->',
  caused_by: '-->',
  owns: '-->',
  holds: '-->',
  stores: '-->',
  parent_of: '-->',
  reaches: '-.->',
  joins: '---',
  cable: '---',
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
  const marks = scene.nodes.flatMap((node) => {
    const color = colorOf(node);
    return color ? `  style ${names.get(node.id) ?? ''} stroke:${color}` : [];
  });
  if (scene.notes) nodes.push(`  notes[${mermaidString(scene.notes.join(' '))}]`);
  return ['flowchart LR', ...nodes, ...edges, ...marks, ''].join('\n');
}

/** An element of a scene in the output of `hacluster graph --format json`. */
interface SceneJsonNode {
  readonly id: string;
  readonly kind: string;
  readonly label: string;
  readonly detail: string;
  readonly parent: string | null;
  readonly state: string | null;
  readonly service: ServiceLevel | null;
  readonly range: Range | null;
}

interface SceneJsonEdge {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  /** The path or dependency should exist, but does not. */
  readonly missing?: true;
  /** The same for all alternatives of an OR expression: one of these dependencies is enough. */
  readonly any_of?: string;
}

interface SceneJson {
  readonly version: 1;
  readonly view: string;
  readonly nodes: readonly SceneJsonNode[];
  readonly edges: readonly SceneJsonEdge[];
  readonly notes?: readonly string[];
}

/**
 * Returns the dependencies between resources. Gates exist only in the diagram, so each path through them becomes one
 * edge.
 */
function withoutGates(scene: Scene): readonly SceneJsonEdge[] {
  const alternatives = new Set(
    scene.nodes.flatMap(({ id, kind, label }) => (kind === 'gate' && label === 'OR' ? [id] : [])),
  );
  const gates = new Set(scene.nodes.flatMap(({ id, kind }) => (kind === 'gate' ? [id] : [])));
  const after = new Map<string, SceneEdge[]>();
  for (const edge of scene.edges)
    if (gates.has(edge.from)) after.set(edge.from, [...(after.get(edge.from) ?? []), edge]);
  const follow = (from: string, edge: SceneEdge, choice: string | undefined): readonly SceneJsonEdge[] => {
    if (gates.has(edge.to)) {
      const inner = alternatives.has(edge.to) ? edge.to : choice;
      return (after.get(edge.to) ?? []).flatMap((next) => follow(from, next, inner));
    }
    const { to, kind, missing } = edge;
    const plain = { id: `${kind}:${from}>${to}`, from, to, kind, ...(missing ? { missing } : {}) };
    return [choice === undefined ? plain : { ...plain, any_of: choice }];
  };
  return scene.edges.filter(({ from }) => !gates.has(from)).flatMap((edge) => follow(edge.from, edge, undefined));
}

/** Returns the scene as data. `view` is its name in the call; `locate` returns the range in which an element is declared. */
export function sceneToJson(scene: Scene, view: string, locate: (id: string) => Range | undefined): SceneJson {
  const nodes = scene.nodes
    .filter(({ kind }) => kind !== 'gate')
    .map(({ id, kind, label, detail, parent = null, state = null, status }) => {
      const range = locate(id) ?? null;
      return { id, kind, label, detail, parent, state, service: status?.service ?? null, range };
    });
  return { version: 1, view, nodes, edges: withoutGates(scene), ...(scene.notes && { notes: scene.notes }) };
}
