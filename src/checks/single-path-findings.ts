/** The findings for adapters and switches without an alternative, shared by the rules for heartbeats and for storage. */
import { blockHeaderOf, findingSubject, type Edit, type Fix } from '../language/declaration';
import { writeName } from '../language/tokens';
import { adaptersOf } from '../model/cabling';
import type { Cluster } from '../model/cluster';
import type { Adapter, ClusterNode } from '../model/elements';
import type { MiscabledPaths } from '../model/single-paths';
import { shortListOf } from '../util/text';
import { insertStatements, setAttribute } from './edits/text';
import type { Found } from './rule';

/** Maximum number of nodes to name in a message. */
const maxNamed = 4;

/** Lists nodes for a message. */
export function formatNodes(nodes: readonly ClusterNode[]): string {
  return shortListOf(
    [...new Set(nodes)].map(({ name }) => name),
    maxNamed,
  );
}

/** Groups items by the block of their adapter, so that an adapter in `defaults` gets one finding for all its nodes. */
export function byAdapterBlock<T extends { readonly adapter: Adapter }>(
  items: readonly T[],
): readonly (readonly [T, ...T[]])[] {
  const groups = new Map<Adapter['block'], [T, ...T[]]>();
  for (const item of items) {
    const group = groups.get(item.adapter.block);
    if (group) group.push(item);
    else groups.set(item.adapter.block, [item]);
  }
  return [...groups.values()];
}

/** Reports wrong cables at their adapters. `describeEffect` says what happens to the nodes if their switch fails. */
export function wrongCableFindings(
  cluster: Cluster,
  cables: readonly MiscabledPaths[],
  describeEffect: (nodes: string, isPlural: boolean) => string,
): readonly Found[] {
  return byAdapterBlock(cables).map((group) => {
    const [{ adapter, adapters, storage, current, models, proposed }] = group;
    const nodes = formatNodes(group.map(({ node }) => node));
    const network = adapter.values.networks?.find(({ key }) =>
      adapters.every(({ values }) => values.networks?.some((one) => one.key === key)),
    );
    const purpose = storage ? 'storage' : (network?.name ?? 'heartbeat');
    const others =
      models.length === 0
        ? ''
        : `${formatNodes(models)} ${models.length > 1 ? 'have their' : 'has its'} ${adapter.name} on ${proposed.name}.`;
    return {
      message: `${adapters.length > 2 ? 'All' : 'Both'} ${purpose} adapters of ${nodes} are on switch ${current.name}: if it fails, ${describeEffect(group.length > 1 ? 'these nodes' : nodes, group.length > 1)}.`,
      detail: others,
      place: blockHeaderOf(adapter),
      subjects: group.map(({ node }) => findingSubject(node)),
      related: [{ place: blockHeaderOf(current), message: `Switch ${current.name} is declared here.` }],
      fixes: [reconnect(cluster, group)],
    };
  });
}

/** Not preferred, so that it is never applied with other fixes: somebody has to move the real cable too. */
function reconnect(cluster: Cluster, group: readonly [MiscabledPaths, ...MiscabledPaths[]]): Fix {
  const [{ adapter, proposed }] = group;
  const users = adaptersOf(cluster).filter(({ block }) => block === adapter.block);
  const isSameForAll = users.length === group.length && group.every((one) => one.proposed === proposed);
  const override = ({ node, proposed: { name } }: MiscabledPaths): Edit =>
    insertStatements(
      node,
      [`adapter ${writeName(adapter.name)} { switch = ${writeName(name)} }`],
      node.block.items.at(-1),
    );
  return {
    title: `Connect ${adapter.name} to ${proposed.name}`,
    preferred: false,
    edits: isSameForAll
      ? [setAttribute(adapter, 'switch', writeName(proposed.name))]
      : group.filter((one) => one.proposed === proposed).map(override),
  };
}
