/** Which site of a run continues when the link between two sites fails. */

import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Site } from '../../model/elements';
import { siteOf } from '../../model/sites';
import { actionBehind, type Run } from '../../run/trace';

/** Returns the site that keeps quorum, if the last action that costs the cluster nodes is the failure of its link. */
export function siteKeepingQuorum(cluster: Cluster, { events }: Run): Site | undefined {
  const removals = events.filter(({ code, subject }) => code === 'removed' && subject.cluster === undefined);
  const action = actionBehind(events, removals.at(-1)?.id);
  if (action?.subject.kind !== 'link') return undefined;
  const removed = removals
    .filter(({ id }) => id > action.id)
    .flatMap(({ subject }) => cluster.nodes.get(subject.name.toLowerCase()) ?? []);
  const hasLeft = new Set(removals.map(({ subject }) => subject.name));
  const stayed = cluster.nodes.all.filter(({ name, values }) => !hasLeft.has(name) && values.state !== 'down');
  const has = (nodes: readonly ClusterNode[], { key }: Site): boolean =>
    nodes.some((node) => siteOf(cluster, node) === key);
  const remaining = cluster.sites.all.filter((site) => has(stayed, site) && !has(removed, site));
  return remaining.length === 1 ? remaining[0] : undefined;
}
