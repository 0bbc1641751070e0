/** The last part of the Dependencies view: what the cluster itself needs. */

import { carriesHeartbeats } from '../../model/networks';
import { quorumSetup } from '../../model/quorum';
import { formatCount, formatList } from '../../util/text';
import { ids } from '../ids';
import { cardBlock, centered, stack, type LayoutBlock } from '../layout/blocks';
import type { Card } from '../layout/card';
import { layeredBlock } from '../layout/layers';
import type { VertexNeed, Vertex } from './dependency-vertices';
import { cardNode } from './dependency-nodes';
import { elementCard, networkCard, networkRoles, votesOf } from './elements';
import type { ViewInput } from './input';

/** Returns three layers: the cluster, the gate for its networks if it has several, and what it needs. */
function clusterVertices(input: ViewInput): readonly (readonly Vertex[])[] {
  const { cluster } = input;
  const { needed, hasQuorum, isForced, text } = votesOf(input);
  const id = ids.cluster(cluster.name);
  const leaf = (card: Card): Vertex => ({ id: `core:${card.id}`, card: { ...card, id: `core:${card.id}` }, needs: [] });
  const networks = cluster.networks.all
    .filter(carriesHeartbeats)
    .map((network) => leaf({ ...networkCard(network, input), detail: networkRoles[network.values.role] }));
  const witness = elementCard(
    ids.witness(quorumSetup(cluster).witness ?? ''),
    'witness',
    'Quorum',
    isForced ? 'forced' : hasQuorum ? 'online' : 'failed',
  );
  const quorum = leaf({
    ...witness,
    element: cluster.quorum && witness.id,
    detail: isForced ? text : `at least ${formatCount(needed, 'vote')}`,
  });
  const need = (vertex: Vertex): VertexNeed => ({ to: vertex.id, style: 'implied' });
  const choice =
    networks.length > 1 ? [{ id: 'core:networks', card: undefined, needs: networks.map(need), enough: 1 }] : [];
  const waiting = cluster.nodes.all.filter((node) => input.nodeState(node) === 'no_quorum');
  const card: Card = {
    ...elementCard(id, 'cluster', cluster.name || 'Cluster', hasQuorum ? 'running' : 'down'),
    detail: formatCount(cluster.nodes.all.length, 'node'),
    ...(waiting.length > 0 && {
      detail: `${waiting.length > 1 ? formatCount(waiting.length, 'node') : (waiting[0]?.name ?? '')} up, but no quorum`,
      detailColor: 'partial',
    }),
  };
  return [
    [{ id, card, needs: [...(choice.length > 0 ? choice : networks), quorum].map(need) }],
    choice,
    [...networks, quorum],
  ];
}

/** Lays out the cluster above the networks and the quorum that it needs. `canFold`: it may be one line. */
export function clusterSection(canFold: boolean, input: ViewInput): LayoutBlock | undefined {
  const { cluster, width, options, pinned } = input;
  if (cluster.nodes.all.length === 0) return undefined;
  const id = 'cluster itself';
  const vertices = clusterVertices(input);
  const isPinned = vertices.flat().some(({ card }) => card?.element !== undefined && pinned.has(card.element));
  const toggle =
    canFold && !isPinned && options.unmerged !== true ? { id, unfolded: input.unfolded.has(id) } : undefined;
  const networks = cluster.networks.all.filter(carriesHeartbeats).map(({ name }) => name);
  const choice = networks.length > 2 ? `one of ${networks.length} networks` : formatList(networks, 'or');
  const needs = `needs quorum${choice === '' ? '' : `, and ${choice}`}`;
  const isOpen = toggle?.unfolded !== false;
  const detail = isOpen ? 'every role needs it' : needs;
  const title = cardBlock(
    { id, kind: 'cluster', name: 'The cluster itself', detail, style: 'plain', bold: true, toggle },
    width,
  );
  // The cluster is above the middle of its needs, and the gate above the networks.
  const leaves = vertices.at(-1) ?? [];
  const columnsOf = [() => (leaves.length - 1) / 2, () => (leaves.length - 2) / 2, (index: number) => index];
  const layers = vertices.map((layer, depth) =>
    layer.map((vertex, index) => ({
      node: cardNode(
        {
          ...vertex,
          card: vertex.card && depth === 0 ? { ...vertex.card, description: needs } : vertex.card,
          gate: depth === 1 ? 'OR' : undefined,
        },
        () => undefined,
      ),
      column: columnsOf[depth]?.(index) ?? 0,
    })),
  );
  const graph = layeredBlock(
    layers.filter((layer) => layer.length > 0),
    width,
  );
  return stack([title, isOpen ? centered(graph, width) : undefined], 4);
}
