/** What the design uses a network for. */

import type { Cluster } from '../../model/cluster';
import type { Network, Storage } from '../../model/elements';

/** Returns the storages that list a network. */
export function storagesOn({ storages }: Cluster, network: Network): readonly Storage[] {
  return storages.all.filter(({ values }) => values.networks?.some(({ key }) => key === network.key));
}

const blockStorageKinds: ReadonlySet<Storage['values']['kind']> = new Set(['iscsi', 'fibre_channel', 'sas']);

/** Returns a storage that needs the network for itself. SMB can share it with the cluster. */
export function blockStorageOn(cluster: Cluster, network: Network): Storage | undefined {
  return storagesOn(cluster, network).find(({ values }) => blockStorageKinds.has(values.kind));
}

/** Checks whether virtual machines are connected to a network. */
export function hasVirtualSwitches({ values }: Network): boolean {
  return (values.virtual_switches ?? []).length > 0;
}
