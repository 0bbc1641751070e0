/** What can be said about the services that no step brings back. */
import type { Loss } from '../../analysis/failures/losses';
import type { Service } from '../../analysis/failures/services';
import { lossesIn } from '../../analysis/recovery/recovery';
import { runResult, type Affected } from '../../analysis/result/result';
import { describeMissingAddress } from '../../checks/queries/addresses';
import { connectedOwners } from '../../checks/queries/owners';
import type { Cluster } from '../../model/cluster';
import { statusesAt } from '../../run/status/statuses';
import type { Run } from '../../run/trace';
import { distinct } from '../../util/arrays';
import { formatSome, paragraph } from '../../util/text';
import { reasonsOfDown } from '../result/reasons';

/** Maximum number of reasons that are named. */
const maxReasons = 3;

/** Names the guest clusters that have lost quorum although a member runs; empty if there are none. */
export function describeGuestQuorum(cluster: Cluster, losses: readonly Loss[], down: readonly Service[]): string {
  const downKeys = new Set(down.filter(({ kind }) => kind === 'virtual_machine').map(({ name }) => name.toLowerCase()));
  const runs = ({ key }: { readonly key: string }): boolean =>
    !downKeys.has(key) && cluster.virtualMachines.get(key)?.values.state === 'running';
  const names = losses
    .filter(({ why }) => why === 'guest_quorum')
    .map(({ service }) => service.name)
    .filter((name) => cluster.guestClusters.get(name.toLowerCase())?.values.members?.some(runs));
  if (names.length === 0) return '';
  return `Forcing quorum in ${formatSome(names)}, on a member that still runs, may help. That is not simulated.`;
}

/** Like {@link describeGuestQuorum}, for the end of a run. */
export function describeGuestQuorumIn(cluster: Cluster, run: Run): string {
  const down = runResult(cluster, run).down.flatMap(({ service }) => service ?? []);
  return describeGuestQuorum(cluster, lossesIn(cluster, run), down);
}

/** Names the IP addresses without which the remaining nodes cannot run some roles; empty if none is missing. `failed`: keys of nodes. */
export function describeMissingAddresses(
  cluster: Cluster,
  losses: readonly Loss[],
  failed: ReadonlySet<string>,
): string {
  const sentences = losses.flatMap(({ service: { group }, why }) => {
    if (!group) return [];
    const { possible, nodes } = connectedOwners(cluster, group);
    if (why !== 'no_network' && nodes.some(({ key }) => !failed.has(key))) return [];
    const excluded = possible.filter((one) => !nodes.includes(one) && !failed.has(one.key));
    return describeMissingAddress(cluster, group, excluded) || [];
  });
  return paragraph(...distinct(sentences).slice(0, maxReasons));
}

/** Like {@link describeMissingAddresses}, for the end of a run. */
export function describeMissingAddressesIn(cluster: Cluster, run: Run): string {
  const { infrastructure } = statusesAt(cluster, run);
  const failed = cluster.nodes.all.filter((node) => infrastructure.nodeState(node) === 'down');
  return describeMissingAddresses(cluster, lossesIn(cluster, run), new Set(failed.map(({ key }) => key)));
}

/** Says what stays down in a run that has the steps of a recovery, and why; empty if nothing does. */
export function describeLeftDown(cluster: Cluster, recovered: Run): string {
  const reasons = reasonsOfDown(recovered, runResult(cluster, recovered));
  const others = reasons.slice(maxReasons).flatMap(([, down]) => down);
  const stillDown = (down: readonly Affected[]): string =>
    `${formatSome(down.map(({ subject }) => subject.name))} still ${down.length === 1 ? 'stays' : 'stay'} down`;
  return paragraph(
    ...reasons.slice(0, maxReasons).map(([why, down]) => `${stillDown(down)}: ${why}.`),
    others.length > 0 && `${stillDown(others)} for other reasons.`,
    lossesIn(cluster, recovered).some(({ why }) => why === 'memory') &&
      'Stopping less important roles can free memory.',
    describeMissingAddressesIn(cluster, recovered),
    describeGuestQuorumIn(cluster, recovered),
  );
}
