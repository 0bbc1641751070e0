/** Guest clusters whose members can fail over to a host on which their roles do not work. Placement ignores what a guest needs. */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, GuestCluster } from '../../model/elements';
import { membersOf } from '../../model/guest-clusters';
import { areNeedsMet, type NeededElement } from '../../model/needs/needs';
import { guestsLack } from '../../model/networks';
import { possibleOwners } from '../../model/owners';
import { isForwarded, pathsLostWithHosts } from '../../simulation/guests/host-faults';
import { type DiskPart, structureOf } from '../../simulation/structure/structure';
import { distinct } from '../../util/arrays';

function lacksNetwork(cluster: Cluster, guest: GuestCluster, host: ClusterNode): boolean {
  const isMissing = (element: NeededElement): boolean =>
    element.kind === 'network' && guestsLack(cluster, host, element);
  return cluster.networks.all.some(isMissing) && !areNeedsMet(cluster, guest.groups, isMissing);
}

function lacksPath(cluster: Cluster, guest: GuestCluster, host: ClusterNode): boolean {
  const position = structureOf(cluster).nodes.findIndex(({ key }) => key === host.key);
  const hasPath = (_member: string, disk: DiskPart): boolean =>
    isForwarded(disk) || disk.replica !== undefined || disk.reachedBy?.[position] !== 0;
  return pathsLostWithHosts(cluster, guest, hasPath).size > 0;
}

export function guestsWithUnsuitableHosts(cluster: Cluster): readonly GuestCluster[] {
  return cluster.guestClusters.all.filter((guest) => {
    const roles = membersOf(cluster, guest).flatMap(({ group }) => cluster.groups.get(group) ?? []);
    // With two possible owners, a failover has no choice.
    const choices = roles.map((role) => possibleOwners(cluster, role)).filter((hosts) => hosts.length > 2);
    return distinct(choices.flat()).some(
      (host) => lacksNetwork(cluster, guest, host) || lacksPath(cluster, guest, host),
    );
  });
}
