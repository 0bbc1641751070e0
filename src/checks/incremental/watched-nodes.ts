import type { Collection } from '../../model/cluster';
import type { ClusterNode } from '../../model/elements';
import type { Notes } from './cells';
import { spelling, spellingsOf, whole } from './watched-names';

/**
 * Maximum number of nodes that a task can read individually. If it reads more, it is recorded as a reader of all nodes.
 */
const mostApart = 12;

/** Wraps the nodes of one version of a design, to record what is read from them. */
export type NodeWatch = (nodes: Collection<ClusterNode>) => Collection<ClusterNode>;

/**
 * Records which nodes are read, over several versions of a design. Thousands of groups use the names of nodes, but few
 * use their other properties. Names are therefore not recorded for each node. The wrapper of a node stays the same
 * object as long as the node does.
 */
export function createNodeWatch(cells: Notes): NodeWatch {
  const read = cells.readerOf('nodes');
  const readNames = cells.noteOf('nodes', spelling);
  const readSpelling = cells.readerOf(spellingsOf('nodes'));
  const wrappers = new WeakMap<ClusterNode, ClusterNode>();
  let turn = -1;
  let looks = 0;
  let last = '';

  const look = (key: string): void => {
    if (turn !== cells.turn()) looks = 0;
    else if (last === key) return;
    turn = cells.turn();
    last = key;
    looks += 1;
    read(looks > mostApart ? whole : key);
  };
  const wrapperOf = (node: ClusterNode): ClusterNode => {
    const known = wrappers.get(node);
    if (known) return known;
    const made = new StandIn(node, look);
    wrappers.set(node, made);
    return made;
  };
  return (nodes) => new WatchedNodes(nodes, wrapperOf, readNames, readSpelling);
}

class StandIn implements ClusterNode {
  readonly kind = 'node';
  readonly name: string;
  readonly key: string;
  readonly id: number;

  constructor(
    private readonly node: ClusterNode,
    private readonly look: (key: string) => void,
  ) {
    this.name = node.name;
    this.key = node.key;
    this.id = node.id;
  }

  get values(): ClusterNode['values'] {
    this.look(this.key);
    return this.node.values;
  }

  get adapters(): ClusterNode['adapters'] {
    this.look(this.key);
    return this.node.adapters;
  }

  get adapterNetworks(): ClusterNode['adapterNetworks'] {
    this.look(this.key);
    return this.node.adapterNetworks;
  }

  get block(): ClusterNode['block'] {
    this.look(this.key);
    return this.node.block;
  }

  get declaration(): ClusterNode['declaration'] {
    this.look(this.key);
    return this.node.declaration;
  }
}

class WatchedNodes implements Collection<ClusterNode> {
  #all: readonly ClusterNode[] | undefined;

  constructor(
    private readonly nodes: Collection<ClusterNode>,
    private readonly wrapperOf: (node: ClusterNode) => ClusterNode,
    private readonly readNames: () => void,
    private readonly readSpelling: (key: string) => void,
  ) {}

  get all(): readonly ClusterNode[] {
    this.readNames();
    return (this.#all ??= this.nodes.all.map(this.wrapperOf));
  }

  get names(): object {
    this.readNames();
    return this.nodes.names;
  }

  get(key: string | undefined): ClusterNode | undefined {
    if (key !== undefined) this.readSpelling(key);
    const node = this.nodes.get(key);
    return node && this.wrapperOf(node);
  }

  spelling(key: string): string | undefined {
    this.readSpelling(key);
    return this.nodes.spelling(key);
  }
}
