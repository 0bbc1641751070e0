/** The votes and the owners of disks at the end of the run of a preview. */

import { ids } from '../../diagram/ids';
import type { AfterFailure, Effect } from '../../diagram/preview';
import { votesOf } from '../../diagram/views/elements';
import { viewInputOf } from '../../diagram/views/input';
import type { Cluster } from '../../model/cluster';
import type { Run } from '../../run/trace';
import { sourceInRun } from '../diagram-source';

export function clusterAfterFailure(cluster: Cluster, run: Run, effects: ReadonlyMap<string, Effect>): AfterFailure {
  const atEnd = viewInputOf(sourceInRun(cluster, [], run), { view: 'storage', width: 0 });
  const votes = votesOf(atEnd);
  const diskOwners = new Map<string, string | undefined>();
  for (const disk of cluster.disks.all) {
    const owner = atEnd.stateView.ownerOfDisk(disk);
    if (owner === undefined) continue;
    const isOwnerLost = !votes.hasQuorum || effects.has(ids.node(owner));
    if (isOwnerLost) diskOwners.set(disk.key, undefined);
    else if (owner !== atEnd.initialView?.ownerOfDisk(disk)) diskOwners.set(disk.key, owner);
  }
  return { votes, diskOwners };
}
