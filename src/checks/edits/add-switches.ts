/** Gives a design without cabling two switches, and each node an adapter on each of them. */

import type { Edit } from '../../language/declaration';
import type { Document } from '../../language/document';
import { writeName } from '../../language/tokens';
import { blocksIn } from '../../model/bind/element';
import { hasAdapters } from '../../model/cabling';
import type { Design } from '../../model/design';
import { isConnected } from '../../model/networks';
import { formatList } from '../../util/text';
import type { DesignEdit } from './change-element';
import { insertAfter } from './new-blocks';
import { insertStatements, type BlockAt } from './text';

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

/**
 * Both adapters carry every network that the cluster uses on all nodes, so they are a team. A design without networks,
 * such as an imported inventory, gets one.
 */
export function addSwitches(design: Design): DesignEdit {
  const { cluster, documents } = design;
  const { nodes, networks } = cluster;
  if (hasAdapters(cluster) || cluster.switches.all.length > 0)
    return { refused: 'The design already has switches or adapters.' };
  const shared = networks.all.filter(
    (network) => network.values.role !== 'none' && nodes.all.every((node) => isConnected(node, network)),
  );
  const [first] = nodes.all;
  if (!first) return { refused: 'Add a node first.' };
  const added = networks.all.length === 0 ? ['LAN'] : [];
  const carried = [...shared.map(({ name }) => name), ...added];
  if (carried.length === 0) return { refused: 'First add a network that all nodes are connected to.' };
  const names = ['Switch1', 'Switch2'];
  const list = carried.map((name) => writeName(name)).join(', ');
  const adapters = names.map((name, index) => `adapter NIC${index + 1} { switch = ${name}  networks = [${list}] }`);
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
