/** Virtual machines whose replica may start in another subnet. A backup is restored onto the nodes of the cluster. */
import type { Cluster } from './cluster';
import { copiesOf, destinationOf } from './copies';
import type { VirtualMachine } from './elements';
import { homeNodesOf } from './needs/data-places';
import { siteOf } from './sites';

/** Only a server in the site of the virtual machine is known to have its subnet. One without a site may be elsewhere. */
export function hasReplicaElsewhere(cluster: Cluster, machine: VirtualMachine): boolean {
  return copiesOf(cluster, machine).some((copy) => {
    const server = destinationOf(cluster, copy);
    if (copy.kind !== 'replication' || server?.kind !== 'server') return false;
    const site = siteOf(cluster, server);
    return site === undefined || homeNodesOf(cluster, machine).some((node) => siteOf(cluster, node) !== site);
  });
}
