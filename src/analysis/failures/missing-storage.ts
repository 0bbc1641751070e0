/** Names the disk, share or file without which a service stays down. */
import type { Cluster } from '../../model/cluster';
import { filePathsOf, isShareHost, providerKey, providersBehind } from '../../model/needs/storage';
import { resolvePath } from '../../model/paths';
import { storageUserOf, type Service } from './services';

/** Returns what a service lacks: its storage among the `lost` providers, or else its file shares and files on local drives. */
export function missingStorageOf(cluster: Cluster, service: Service, lost: ReadonlySet<string>): readonly string[] {
  const user = storageUserOf(cluster, service);
  const providers = [...(user ? providersBehind(cluster, user) : [])];
  const failed = providers.filter((one) => lost.has(providerKey(one)));
  if (failed.length > 0)
    return failed.map((one) => (isShareHost(one) ? `the file share of ${one.name}` : `${one.kind} ${one.name}`));
  const resources = service.group?.resources ?? (service.machine ? [service.machine] : []);
  const elsewhere = resources
    .flatMap((resource) => filePathsOf(cluster, resource))
    .flatMap(({ text }) => {
      const found = resolvePath(cluster, text);
      if (found.kind === 'share') return [`file share \\\\${found.server}\\${found.share}`];
      return found.kind === 'local' ? [`file ${text}`] : [];
    });
  // Of several, it is not known which one it lacks.
  return new Set(elsewhere).size === 1 ? elsewhere.slice(0, 1) : [];
}
