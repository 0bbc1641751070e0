import type { Cluster } from '../../model/cluster';
import { formatDuration } from '../../model/duration';
import { isDiskResource } from '../../model/elements';
import type { Group } from '../../model/elements';
import { findGroup } from '../../model/guest-clusters';
import { formatMemory } from '../../model/memory';
import { formatList } from '../../model/words';
import { candidatesOf } from '../../run/placements';
import type { TraceEvent } from '../../run/trace';
import { timings } from '../../simulation/rules';
import type { EventLinks } from './links';

/** Reasons of decisions that count as a failover. */
const failovers: ReadonlySet<string> = new Set(['node failure', 'resource failure']);

function pathCheck(cluster: Cluster, group: Group): readonly string[] {
  const disks = group.resources.filter(isDiskResource).map(({ disk }) => cluster.disks.get(disk.key));
  const known = disks.filter((disk) => disk !== undefined);
  const storages = [...new Set(known.map(({ values }) => values.storage?.name ?? ''))].filter((name) => name !== '');
  if (storages.length === 0) return [];
  return [`Path to ${formatList(storages)}, which holds ${formatList(known.map(({ name }) => name))}`];
}

/** Counts the failovers of the group in the current period, including this one. */
function failoverCheck(cluster: Cluster, group: Group, decision: TraceEvent, links: EventLinks): readonly string[] {
  if (!failovers.has(decision.placement?.trigger ?? '')) return [];
  const { failover_threshold, failover_period } = group.values;
  const unset = failover_threshold === undefined || failover_threshold >= timings.never;
  const allowed = unset ? Math.max(0, cluster.nodes.all.length - 1) : failover_threshold;
  const since = decision.time_ms - failover_period;
  const counted = links
    .decisionsOf(decision.subject.name)
    .filter(
      ({ id, node, placement, time_ms }) =>
        id <= decision.id && node !== undefined && time_ms > since && failovers.has(placement?.trigger ?? ''),
    ).length;
  return [`Failover ${counted} of ${allowed} allowed within ${formatDuration(failover_period)}`];
}

function ownedWords(resources: number): string {
  if (resources === 1) return 'its resource';
  return resources === 2 ? 'both resources' : `all ${resources} resources`;
}

/** Returns the requirements that the chosen node meets; empty if no node was chosen. */
export function checksOf(cluster: Cluster, decision: TraceEvent, links: EventLinks): readonly string[] {
  const chosen = candidatesOf(decision).find((candidate) => candidate.chosen);
  const group = findGroup(cluster, decision.subject.name.toLowerCase());
  if (!chosen || !group) return [];
  const { needed_mb, free_mb } = chosen;
  const owner = `Possible owner of ${ownedWords(group.resources.length)}`;
  const memory =
    needed_mb === undefined || free_mb === undefined
      ? []
      : [`${formatMemory(free_mb)} free, ${formatMemory(needed_mb)} needed`];
  const path = group.guestCluster === undefined ? pathCheck(cluster, group) : [];
  return [owner, ...path, 'Up, not paused', ...memory, ...failoverCheck(cluster, group, decision, links)];
}
