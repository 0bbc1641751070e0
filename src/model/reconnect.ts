/** The network names and virtual machines whose clients need time to follow a new address. */
import { memoize } from '../util/memoize';
import type { Cluster } from './cluster';
import type { Resource } from './elements';
import { allGroups } from './guest-clusters';
import { dependencyKeys } from './values';

function addressesOf({ resources }: Cluster, name: Resource): readonly Resource[] {
  return dependencyKeys(name.values.depends_on)
    .flatMap((key) => resources.get(key) ?? [])
    .filter(({ kind }) => kind === 'ip_address');
}

/** Returns the network names that can change their address. */
export const namesWithSeveralAddresses = memoize((cluster: Cluster) =>
  allGroups(cluster)
    .flatMap(({ resources }) => resources.filter((resource) => resource.kind === 'network_name'))
    .filter((name) => addressesOf(cluster, name).length > 1),
);

/** Returns the time in ms that clients need to find a resource at a new address. */
export function reconnectTimeOf(resource: Resource): number {
  return resource.kind === 'network_name' || resource.kind === 'virtual_machine' ? resource.values.reconnect_time : 0;
}
