import type { Range } from '../../language/span';
import type { Scene, SceneEdge } from './scene/scene';

/** An element of a scene in the output of `hacluster graph --format json`. */
export interface SceneJsonNode {
  readonly id: string;
  readonly kind: string;
  readonly label: string;
  readonly detail: string;
  readonly parent: string | null;
  readonly state: string | null;
  readonly range: Range | null;
}

export interface SceneJsonEdge {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  /** The path or dependency should exist, but does not. */
  readonly missing?: true;
  /** The same for all alternatives of an OR expression: one of these dependencies is enough. */
  readonly any_of?: string;
}

export interface SceneJson {
  readonly version: 1;
  readonly view: string;
  readonly nodes: readonly SceneJsonNode[];
  readonly edges: readonly SceneJsonEdge[];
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
    .map(({ id, kind, label, detail, parent = null, state = null }) => {
      const range = locate(id) ?? null;
      return { id, kind, label, detail, parent, state, range };
    });
  return { version: 1, view, nodes, edges: withoutGates(scene) };
}
