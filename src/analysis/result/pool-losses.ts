/**
 * Finds the steps of a run at which a pool can lose files that the design does not name. Besides failures, these are
 * failed drives, drains and unfinished repairs.
 */
import type { Cluster } from '../../model/cluster';
import { defaultResiliency, poolsOf, volumeSurvives, type Pool } from '../../model/pools';
import { eventOf, type Run, type TraceEvent } from '../../run/trace';
import type { Fault } from '../failures/faults';

function firstLossOfVolume({ volumes }: Pool, { events }: Run): TraceEvent | undefined {
  return events.find(({ kind, subject, to, cause }) => {
    if (kind !== 'disk' || to !== 'failed' || !volumes.some(({ disk }) => disk.name === subject.name)) return false;
    const code = eventOf(events, cause ?? 0)?.code;
    return code === 'volumes_changed' || code === 'votes_counted';
  });
}

/** Returns the name of the node whose drives an event takes out of use, all or one. */
function nodeLosingDrives({ kind, code, subject, node, to }: TraceEvent): string | undefined {
  if (code === 'drive_failed' || code === 'maintenance_began') return node;
  return kind === 'node' && (to === 'down' || to === 'isolated' || to === 'quarantined') ? subject.name : undefined;
}

/** A run does not repair a pool without volumes. So a node that has lacked data once may still lack it. */
function firstPossibleLoss(pool: Pool, { events }: Run): TraceEvent | undefined {
  const lacking = new Set(pool.servers.filter(({ values }) => values.state !== 'up').map(({ name }) => name));
  for (const event of events) {
    if (event.code === 'votes_counted' && event.to === 'failed' && event.subject.name === pool.storage.name)
      return event;
    const node = nodeLosingDrives(event);
    if (node === undefined) continue;
    lacking.add(node);
    if (!volumeSurvives(defaultResiliency(pool), pool, ({ name }) => lacking.has(name))) return event;
  }
  return undefined;
}

/** Returns the pools that count as failed for files that are not named, each with the step from which it does. */
export function poolLossesIn(cluster: Cluster, run: Run): readonly { readonly fault: Fault; readonly step: number }[] {
  return poolsOf(cluster, cluster.nodes.all).flatMap((pool) => {
    const { kind, name, key } = pool.storage;
    const event = pool.volumes.length > 0 ? firstLossOfVolume(pool, run) : firstPossibleLoss(pool, run);
    return event ? { fault: { kind, name, key }, step: event.id } : [];
  });
}
