/** Queries about replications and backups, and about where the data is that they protect. */

import type { BoundDeclaration } from '../../model/bind/declaration';
import type { Cluster } from '../../model/cluster';
import { findComputer } from '../../model/collection';
import type { Copy, DataOwner } from '../../model/copies';
import { filePathsOf, providersOf, withoutIso, type StorageProvider } from '../../model/needs/storage';
import { resolvePath } from '../../model/paths';
import { computerOfPath, shareOfPath, type providersOfShare } from '../../model/shares';
import { ofEach, present } from '../../util/arrays';

export function copiesIn({ parts }: BoundDeclaration): readonly Copy[] {
  return [...parts.replications, ...parts.backups];
}

type Holder = Pick<StorageProvider, 'kind' | 'key' | 'name'>;

export function holderKey({ kind, key }: Holder): string {
  return `${kind} ${key}`;
}

/** Roles that serve a share are left out: finding one reads them all. */
const holdersOfShare: typeof providersOfShare = (cluster, path) => {
  const computer = computerOfPath(cluster, path);
  const holder = findComputer(cluster.servers, computer) ?? findComputer(cluster.storages, computer);
  return [...present(shareOfPath(cluster, path)), ...present(holder)];
};

/** Returns the storages, disks and computers that alone hold some of the data of a virtual machine or role. */
export function soleHoldersOf(cluster: Cluster, owner: DataOwner): readonly Holder[] {
  const withData = owner.kind === 'group' ? owner : withoutIso(owner);
  const resources = withData.kind === 'group' ? withData.resources : [withData];
  const providers = ofEach(resources, (resource) => providersOf(cluster, resource, holdersOfShare));
  const holders = providers.flatMap((provider): readonly Holder[] => {
    const storage = provider.kind === 'disk' && !provider.replica ? provider.values.storage : undefined;
    return storage ? [{ kind: 'storage', key: storage.key, name: storage.name }, provider] : [provider];
  });
  const isLocal =
    withData.kind === 'virtual_machine' &&
    withData.group === '' &&
    filePathsOf(cluster, withData).some(({ text }) => resolvePath(cluster, text).kind === 'local');
  return isLocal ? [...holders, ...present(cluster.nodes.get(withData.values.host?.key))] : holders;
}
