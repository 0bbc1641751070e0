/**
 * Finds the steps of a run at which a pool can lose files that the design does not name. Besides failures, these are
 * failed drives, drains and unfinished repairs.
 */
import type { Cluster } from '../../model/cluster';
import { isPool } from '../../model/pools';
import type { Run, TraceEvent } from '../../run/trace';
import type { Fault } from '../failures/faults';

/** The first change of its volumes is a loss, because all of them work before it. */
function losesVolume({ code, to }: TraceEvent): boolean {
  return code === 'volumes_changed' || (code === 'votes_counted' && to === 'failed');
}

/** Returns the pools that count as failed for files that are not named, each with the step from which it does. */
export function poolLossesIn(cluster: Cluster, run: Run): readonly { readonly fault: Fault; readonly step: number }[] {
  return cluster.storages.all.filter(isPool).flatMap(({ kind, name, key }) => {
    const event = run.events.filter(losesVolume).find(({ subject }) => subject.kind === kind && subject.name === name);
    return event ? { fault: { kind, name, key }, step: event.id } : [];
  });
}
