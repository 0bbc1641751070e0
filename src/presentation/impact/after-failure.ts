/** The votes and the owners of disks at the end of the run of a preview. */

import { ids } from '../../diagram/ids';
import type { AfterFailure, Effect } from '../../diagram/preview';
import { votesOf } from '../../diagram/views/elements';
import { viewInputOf } from '../../diagram/views/input';
import type { Cluster } from '../../model/cluster';
import type { Run } from '../../run/trace';
import { sourceInRun } from '../diagram-source';
import { roleOfDisk } from '../recovery/disks';

export function clusterAfterFailure(cluster: Cluster, run: Run, effects: ReadonlyMap<string, Effect>): AfterFailure {
  const atEnd = viewInputOf(sourceInRun(cluster, [], run), { view: 'storage', width: 0 });
  const votes = votesOf(atEnd);
  const diskOwners = new Map<string, string | undefined>();
  for (const disk of cluster.disks.all) {
    const first = atEnd.initialView?.ownerOfDisk(disk);
    const role = roleOfDisk(cluster, disk);
    // The attempts to start a role that stays down are not moves.
    const staysDown = role !== undefined && effects.get(ids.group(role.name))?.level === 'down';
    const owner = staysDown ? first : atEnd.stateView.ownerOfDisk(disk);
    if (owner === undefined) continue;
    const isOwnerLost = !votes.hasQuorum || effects.has(ids.node(owner));
    if (isOwnerLost) diskOwners.set(disk.key, undefined);
    else if (owner !== first) diskOwners.set(disk.key, owner);
  }
  return { votes, diskOwners };
}
