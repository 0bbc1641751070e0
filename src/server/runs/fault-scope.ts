import type { Cluster } from '../../model/cluster';
import { isVirtualMachine } from '../../model/elements';
import type {
  ClusterNode,
  Disk,
  Group,
  Network,
  NlbCluster,
  Rack,
  Resource,
  Site,
  Storage,
  VirtualMachine,
} from '../../model/elements';
import { networkOfAddress } from '../../model/subnets';
import { networksOfMachine } from '../../model/switches';

/** The elements that something can happen to: those of the whole design, or those that one group needs. */
export interface Scope {
  readonly nodes: readonly ClusterNode[];
  readonly witness: string | undefined;
  readonly disks: readonly Disk[];
  readonly storages: readonly Storage[];
  readonly networks: readonly Network[];
  readonly sites: readonly Site[];
  readonly racks: readonly Rack[];
  readonly machines: readonly VirtualMachine[];
  readonly resources: readonly Resource[];
  readonly groups: readonly Group[];
  readonly nlbClusters: readonly NlbCluster[];
}

export function wholeDesign(cluster: Cluster): Scope {
  return {
    nodes: cluster.nodes.all,
    witness: cluster.quorum?.values.witness?.text,
    disks: cluster.disks.all,
    storages: cluster.storages.all,
    networks: cluster.networks.all,
    sites: cluster.sites.all,
    racks: cluster.racks.all,
    machines: cluster.virtualMachines.all,
    resources: cluster.resources.all,
    groups: cluster.groups.all,
    nlbClusters: cluster.nlbClusters.all,
  };
}

/** The networks of the IP addresses and virtual machines in a group. */
function networksOf(cluster: Cluster, { resources }: Group): readonly Network[] {
  const used = resources.flatMap((resource) =>
    isVirtualMachine(resource) ? networksOfMachine(cluster, resource) : (networkOfAddress(cluster, resource) ?? []),
  );
  return [...new Set(used)];
}

/** The owner of a group, its disks with their storage, its networks, and its resources. */
export function elementsNeededBy(cluster: Cluster, group: Group, owner: string | undefined): Scope {
  const disks = cluster.disks.all.filter(({ key }) => cluster.diskResources.get(key)?.group === group.key);
  const storages = new Set(disks.map(({ values }) => values.storage?.key));
  return {
    nodes: cluster.nodes.all.filter(({ name }) => name === owner),
    witness: undefined,
    disks,
    storages: cluster.storages.all.filter(({ key }) => storages.has(key)),
    networks: networksOf(cluster, group),
    sites: [],
    racks: [],
    machines: group.resources.filter(isVirtualMachine),
    resources: group.resources,
    groups: [group],
    nlbClusters: [],
  };
}
