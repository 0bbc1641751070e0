/** Finds nodes on which nothing starts. Such a reserve is easy to plan, but the other nodes carry a higher load every day. */
import { anyKey } from '../../facts/fact';
import { hostsAnything, isUpAtStart, loadMb } from '../../queries/load';
import { formatSomeNames } from '../../phrases';
import type { DesignRule } from '../../rule';
import { blockHeaderOf } from '../../queries/syntax';

export const idleReserve: DesignRule = {
  code: 'capacity/idle-reserve',
  severity: 'info',
  checkAll: (design) => {
    const nodes = design.cluster.nodes.all;
    const busy = nodes.filter((node) => hostsAnything(design, node));
    const idle = nodes.filter((node) => !hostsAnything(design, node) && isUpAtStart(node));
    if (busy.length === 0 || idle.length === 0 || design.facts.unownedProcessors(anyKey).length > 0) return [];
    // For a single SQL Server or file server, one active and one passive node are the norm.
    const isSingle = busy.flatMap(({ key }) => design.facts.hosts(key)).length === 1;
    if (isSingle && busy.every((node) => loadMb(design, node) === 0)) return [];
    const carry = busy.length === 1 ? 'carries' : 'carry';
    return idle.map((node) => ({
      message: `No role starts on ${node.name}. The reserve simplifies planning, but ${formatSomeNames(busy)} ${carry} its share of the load every day.`,
      place: blockHeaderOf(node),
    }));
  },
};
