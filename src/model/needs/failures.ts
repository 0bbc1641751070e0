/** What fails together with an element. The engine, the verdicts and the list of failures in the editor all ask here. */
import { present } from '../../util/arrays';
import type { Cluster } from '../cluster';
import type { Adapter, ClusterNode, Disk, Network, Rack, Server, Site, Storage, Switch } from '../elements';
import type { FaultKind } from '../kinds';
import { networksFailingWith } from '../networks';
import { quorumSetup } from '../quorum';
import { usableReplicaOf } from '../replicas';
import { referencesMarked } from './marks';

/** An element that can fail. An adapter is found by its own name and that of its node. */
export interface FailingElement {
  readonly kind: FaultKind;
  readonly key: string;
  readonly adapter?: { readonly name: string; readonly node: string };
  /** The names of the two sites of a link. */
  readonly sites?: readonly [string, string];
}

/** The elements that fail at one instant. */
interface FailedTogether {
  readonly nodes: readonly ClusterNode[];
  readonly devices: readonly (Switch | Server | Adapter)[];
  readonly networks: readonly Network[];
  readonly storages: readonly Storage[];
  /** A disk with a replica is only among them if it fails itself: its other copy may take over. */
  readonly disks: readonly Disk[];
  /** Whether a file share or cloud witness fails. A disk witness is among the disks. */
  readonly hasWitness: boolean;
}

const nothing: FailedTogether = { nodes: [], devices: [], networks: [], storages: [], disks: [], hasWitness: false };

type Located = ClusterNode | Switch | Server | Storage | Rack | Site | NonNullable<Cluster['settings']>;

/** Checks whether an element is in a site or rack, directly or through its rack. */
function isIn(cluster: Cluster, element: Located, location: FailingElement): boolean {
  return referencesMarked(element, 'location').some(({ to, key }) => {
    const rack = to === 'rack' ? cluster.racks.get(key) : undefined;
    return (to === location.kind && key === location.key) || (rack !== undefined && isIn(cluster, rack, location));
  });
}

function withTheirDisks(cluster: Cluster, storages: readonly Storage[]): FailedTogether {
  const isLost = (disk: Disk): boolean =>
    storages.some(({ key }) => key === disk.values.storage?.key) && !usableReplicaOf(cluster, disk);
  return { ...nothing, storages, disks: storages.length === 0 ? [] : cluster.disks.all.filter(isLost) };
}

function contentsOf(cluster: Cluster, location: FailingElement): FailedTogether {
  const { nodes, switches, servers, storages, settings } = cluster;
  const { witness, disk } = quorumSetup(cluster);
  const isInside = (element: Located): boolean => isIn(cluster, element, location);
  return {
    ...withTheirDisks(cluster, storages.all.filter(isInside)),
    nodes: nodes.all.filter(isInside),
    devices: [...switches.all, ...servers.all].filter(isInside),
    // The only location that the cluster block names is that of the witness.
    hasWitness: witness !== undefined && disk === undefined && settings !== undefined && isInside(settings),
  };
}

const failures: Readonly<Record<FaultKind, (cluster: Cluster, element: FailingElement) => Partial<FailedTogether>>> = {
  node: ({ nodes }, { key }) => ({ nodes: present(nodes.get(key)) }),
  disk: ({ disks }, { key }) => ({ disks: present(disks.get(key)) }),
  storage: (cluster, { key }) => withTheirDisks(cluster, present(cluster.storages.get(key))),
  network: (cluster, { key }) => ({
    networks: present(cluster.networks.get(key)).flatMap((network) => networksFailingWith(cluster, network)),
  }),
  witness: (cluster) => {
    const disk = cluster.disks.get(quorumSetup(cluster).disk);
    return disk ? { disks: [disk] } : { hasWitness: true };
  },
  site: contentsOf,
  rack: contentsOf,
  switch: ({ switches }, { key }) => ({ devices: present(switches.get(key)) }),
  adapter: ({ nodes }, { adapter }) => ({
    devices: nodes.get(adapter?.node.toLowerCase())?.adapters.filter(({ name }) => name === adapter?.name) ?? [],
  }),
  server: ({ servers }, { key }) => ({ devices: present(servers.get(key)) }),
  link: () => nothing,
};

/** Returns an element and everything that fails with it. */
export function failsWith(cluster: Cluster, element: FailingElement): FailedTogether {
  return { ...nothing, ...failures[element.kind](cluster, element) };
}
