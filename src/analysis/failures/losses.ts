/** A service that stays down: the storage that it lacks, and its reason in words. */
import type { Cluster } from '../../model/cluster';
import { filePathsOf, isShareHost, providerKey, providersBehind } from '../../model/needs/storage';
import { resolvePath } from '../../model/paths';
import { distinct, groupBy } from '../../util/arrays';
import { shortListOf } from '../../util/text';
import { downReasonTexts, type DownReason } from './reasons';
import { storageUserOf, type Service } from './services';

/** A service that stays down, and why. */
export interface Loss {
  readonly service: Service;
  readonly why: DownReason;
  /** With the reason `disk`: what it lacks, such as `disk LUN1`. */
  readonly missing?: readonly string[] | undefined;
}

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

/** The texts of {@link downReasonTexts} that differ for several services. */
const pluralTexts: Readonly<Partial<Record<DownReason, string>>> = {
  affinity: 'every node that could run them has a role of the same anti-affinity class',
  local_tpm: 'the certificates of their virtual TPMs are only on their first owners',
  tied_by_device: 'assigned devices tie them to their nodes before Windows Server 2025',
  no_device: 'no node that could run them has a free device for them',
  threshold: 'their roles have reached their failover thresholds',
  already_tried: 'they failed on every node that could run them',
  down: 'every node that could run them is down',
  paused: 'the nodes that could run them are paused',
  isolated: 'the nodes that could run them are isolated',
  quarantined: 'the nodes that could run them are quarantined',
  ranked_lower: 'the cluster found no node for them',
  cut_off: 'clients cannot reach them: their nodes have lost the network',
  dependency: 'resources they depend on do not come online',
  no_auto_start: 'their priority is no_auto_start, so they are moved but not started',
  not_clustered: 'they are not clustered, and their nodes are down',
  too_few_hosts: 'too few of their virtual machines are available',
};

/** Returns the reason of the first loss, to follow the names of all: `disk LUN1 is unavailable`, `clients cannot reach them`. */
export function describeReason(losses: readonly Omit<Loss, 'service'>[]): string {
  const why = losses[0]?.why;
  if (!why) return '';
  const missing = why === 'disk' ? distinct(losses.flatMap((loss) => loss.missing ?? [])) : [];
  if (missing.length > 0) return `${shortListOf(missing, 3)} ${missing.length === 1 ? 'is' : 'are'} unavailable`;
  return (losses.length > 1 ? pluralTexts[why] : undefined) ?? downReasonTexts[why];
}

/** Says why a forced failover does not bring some services back; empty without any. */
export function describeFutileFailover(losses: readonly Loss[] = []): string {
  const sentences = [...groupBy(losses, ({ why }) => why).values()].map((some) => {
    const names = some.map(({ service }) => service.name);
    return `A forced failover would not bring back ${shortListOf(names, 3)}: ${describeReason(some)}.`;
  });
  return sentences.join(' ');
}
