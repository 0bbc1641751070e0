/** The rule `node/updates-differ`, explained in docs/rules/node/updates-differ.md. */

import type { Cluster } from '../../../model/cluster';
import type { ClusterNode } from '../../../model/elements';
import { groupBy } from '../../../util/arrays';
import { countOf, shortListOf } from '../../../util/text';
import { isSameInstalled, lacksInstalled } from '../../../model/installed';
import { addInstalled } from '../../queries/nodes';
import { writtenValueOf } from '../../queries/syntax';
import type { DesignRule, Found } from '../../rule';
import { releaseUpdate } from './update-missing';

/**
 * Finds nodes that lack updates which other nodes have. Only nodes with a list of updates are compared. If only one
 * node differs, it is their common cause.
 */
export const updatesDiffer: DesignRule = {
  code: 'node/updates-differ',
  severity: 'warning',
  checkAll: ({ cluster }) => {
    const withUpdates = cluster.nodes.all.filter(({ values }) => values.updates !== undefined);
    const all = updatesOf(cluster, withUpdates);
    const differing = onlyDifferingNode(withUpdates, all);
    return withUpdates.flatMap((node) => missingUpdates(node, all, differing));
  },
};

function onlyDifferingNode(nodes: readonly ClusterNode[], all: readonly Update[]): ClusterNode | undefined {
  const levels = groupBy(nodes, (node) => all.map(({ name }) => lacksInstalled(node, 'updates', name)).join());
  return nodes.length > 2 && levels.size === 2
    ? [...levels.values()].find((alike) => alike.length === 1)?.[0]
    : undefined;
}

interface Update {
  readonly name: string;
  /** The first node that has the update. */
  readonly holder: ClusterNode;
}

/**
 * Returns all updates without duplicates. The one required on every Windows Server 2008 node is left out, because
 * another rule reports it.
 */
function updatesOf({ version }: Cluster, nodes: readonly ClusterNode[]): readonly Update[] {
  const found: Update[] = [];
  for (const holder of nodes) {
    for (const name of holder.values.updates ?? []) {
      const isRequired = version === releaseUpdate.version && isSameInstalled(name, releaseUpdate.name);
      if (!isRequired && !found.some((one) => isSameInstalled(one.name, name))) found.push({ name, holder });
    }
  }
  return found;
}

/** Maximum number of updates to name in a message. */
const maxShown = 3;

function missingUpdates(
  node: ClusterNode,
  all: readonly Update[],
  differing: ClusterNode | undefined,
): readonly Found[] {
  const missing = all.filter(({ name }) => lacksInstalled(node, 'updates', name));
  const [first] = missing;
  if (!first) return [];
  const names = missing.map(({ name }) => name);
  const edits = [addInstalled(node, 'updates', names)];
  return [
    {
      message: `${node.name} does not have ${shortListOf(names, maxShown)}, but ${first.holder.name} does.`,
      detail: 'Virtual machines can behave differently after a move. Install the same updates on all nodes.',
      place: writtenValueOf(node, 'updates'),
      related: [{ place: writtenValueOf(first.holder, 'updates'), message: `${first.holder.name} has ${first.name}.` }],
      fixes: [
        {
          title: `Add ${missing.length === 1 ? first.name : countOf(missing.length, 'update')} to ${node.name}`,
          preferred: false,
          edits,
        },
      ],
      cause: differing && {
        message: `${differing.name} does not have the same updates as the rest of the cluster.`,
        place: writtenValueOf(differing, 'updates'),
        affected: node.name,
        fixes: [{ title: 'Add the missing updates to all nodes', preferred: false, edits }],
      },
    },
  ];
}
