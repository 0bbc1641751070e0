/** Finds nodes on which nothing starts. Such a reserve is easy to plan, but the other nodes carry a higher load every day. */
import { blockHeaderOf } from '../../../language/declaration';
import type { ClusterNode } from '../../../model/elements';
import { nodeMb } from '../../../model/memory';
import { availabilityGroupOf } from '../../../model/replicas';
import type { Checked } from '../../facts/types';
import { anyKey } from '../../facts/fact';
import { hostsAnything, isUpAtStart, loadMb } from '../../queries/load';
import { formatSomeNames } from '../../phrases';
import type { DesignRule } from '../../rule';

export const idleReserve: DesignRule = {
  code: 'capacity/idle-reserve',
  severity: 'info',
  checkAll: (design) => {
    const nodes = design.cluster.nodes.all;
    const busy = nodes.filter((node) => hostsAnything(design, node));
    const idle = nodes.filter((node) => !hostsAnything(design, node) && isUpAtStart(node));
    if (busy.length === 0 || idle.length === 0 || design.facts.unownedProcessors(anyKey).length > 0) return [];
    // What does not fit on its owner may start on an idle node.
    if (busy.some((node) => loadMb(design, node) > nodeMb(node))) return [];
    // For a single SQL Server or file server, one active and one passive node are the norm.
    const isSingle = busy.flatMap(({ key }) => design.facts.hosts(key)).length === 1;
    if (isSingle && busy.every((node) => loadMb(design, node) === 0)) return [];
    const carry = busy.length === 1 ? 'carries' : 'carry';
    return withoutStandbys(design, idle, busy).map((node) => ({
      message: `No role starts on ${node.name}, so ${formatSomeNames(busy)} ${carry} its share of the load.`,
      place: blockHeaderOf(node),
    }));
  },
};

/** Leaves out nodes that are idle on purpose: those with a replica of an availability group, and those of a site in which nothing starts. */
function withoutStandbys(
  { facts }: Checked,
  idle: readonly ClusterNode[],
  busy: readonly ClusterNode[],
): readonly ClusterNode[] {
  const groups = busy.flatMap(({ key }) => facts.groupsOn(key));
  const replicas = new Set(groups.flatMap((group) => availabilityGroupOf(group)?.replicas ?? []).map(({ key }) => key));
  const busySites = new Set(busy.map(({ values }) => values.site?.key));
  return idle.filter(({ key, values }) => !replicas.has(key) && (!values.site || busySites.has(values.site.key)));
}
