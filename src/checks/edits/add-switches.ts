/** Connects every node to a switch, or gives a design without cabling two switches. */

import type { Edit } from '../../language/declaration';
import type { Document } from '../../language/document';
import { writeName } from '../../language/tokens';
import { blocksIn } from '../../model/bind/element';
import { adaptersOf, hasAdapters } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { Network } from '../../model/elements';
import { isConnected } from '../../model/networks';
import { formatList } from '../../util/text';
import type { DesignEdit } from './change-element';
import { insertAfter, plainLines } from './new-blocks';
import { insertStatements, type BlockAt } from './text';
import { successorOf } from './unused-values';

/**
 * Adds adapters to the `defaults` of a file, if it declares nodes. `switches` are the lines that go before new `defaults`,
 * or after the existing ones. Only the first `node` block in `defaults` counts, so an existing one is extended.
 */
function editsOfFile(
  { declarations }: Document,
  adapters: readonly string[],
  switches: readonly string[],
): readonly Edit[] {
  const blocks = declarations.flatMap((declaration) =>
    declaration.blocks.map((block): BlockAt => ({ block, declaration })),
  );
  const firstNode = blocks.findIndex(({ block }) => block.keyword.text === 'node');
  const neighbor = blocks[Math.max(0, firstNode - 1)];
  if (firstNode < 0 || !neighbor) return [];
  const allDefaults = blocks.filter(({ block }) => block.keyword.text === 'defaults');
  const defaults = allDefaults.find(({ block }) => blocksIn(block, 'node').length > 0) ?? allDefaults[0];
  const nodeLines = ['node {', ...adapters.map((line) => `  ${line}`), '}'];
  if (!defaults) {
    const lines = [...switches, 'defaults {', ...nodeLines.map((line) => `  ${line}`), '}'];
    return [insertAfter(neighbor, lines, true)];
  }
  const [node] = blocksIn(defaults.block, 'node');
  const block = node ?? defaults.block;
  return [
    insertStatements({ ...defaults, block }, node ? adapters : [nodeLines.join('\n')], block.items.at(-1)),
    ...(switches.length > 0 ? [insertAfter(defaults, switches, true)] : []),
  ];
}

/** Returns the networks that the cluster uses on all nodes. */
export function teamNetworks({ nodes, networks }: Cluster): readonly Network[] {
  return networks.all.filter(
    (network) => network.values.role !== 'none' && nodes.all.every((node) => isConnected(node, network)),
  );
}

/** Returns the lines of an adapter in `defaults`. */
function adapterLines(label: string, switchName: string, networks: readonly string[]): readonly string[] {
  const attributes = { switch: writeName(switchName), networks: `[${networks.map(writeName).join(', ')}]` };
  return plainLines({ keyword: 'adapter', label, attributes });
}

/** Gives every node a further adapter on a switch. Without networks, nothing is connected. */
export function connectSwitch(
  { cluster, documents }: Design,
  name: string,
  networks: readonly string[],
): readonly Edit[] {
  if (networks.length === 0) return [];
  const used = new Set(adaptersOf(cluster).map(({ key }) => key));
  let adapter = 'NIC1';
  while (used.has(adapter.toLowerCase())) adapter = successorOf(adapter);
  return documents.flatMap((document) => editsOfFile(document, adapterLines(adapter, name, networks), []));
}

/**
 * Both adapters carry every network that the cluster uses on all nodes, so they are a team. A design without networks,
 * such as an imported inventory, gets one.
 */
export function addSwitches(design: Design): DesignEdit {
  const { cluster, documents } = design;
  const { nodes, networks } = cluster;
  if (hasAdapters(cluster) || cluster.switches.all.length > 0)
    return { refused: 'The design already has switches or adapters.' };
  const [first] = nodes.all;
  if (!first) return { refused: 'Add a node first.' };
  const added = networks.all.length === 0 ? ['LAN'] : [];
  const carried = [...teamNetworks(cluster).map(({ name }) => name), ...added];
  if (carried.length === 0) return { refused: 'First add a network that all nodes are connected to.' };
  const names = ['Switch1', 'Switch2'];
  const adapters = names.flatMap((name, index) => adapterLines(`NIC${index + 1}`, name, carried));
  const switches = [
    ...added.map((name) => `network ${name} { role = cluster_and_client }`),
    ...names.map((name) => `switch ${name}`),
  ];
  const edits = documents.flatMap((document) =>
    editsOfFile(document, adapters, document.file === first.declaration.file ? switches : []),
  );
  const parts = [...added.map((name) => `network ${name}`), `switches ${formatList(names)}`];
  return { summary: `Added ${parts.join(', ')}, and an adapter on each of them to every node.`, edits };
}
