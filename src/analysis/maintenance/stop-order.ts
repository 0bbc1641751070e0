/** The order in which a plan stops roles: what depends on others first, and domain controllers last. */
import type { Cluster } from '../../model/cluster';
import { membersOf } from '../../model/guest-clusters';
import { domainControllersOf } from '../../model/needs/needs';
import { providersBehind } from '../../model/needs/storage';
import { distinct, groupBy, present } from '../../util/arrays';
import type { StopTarget } from './measures';

/** Returns the role of a virtual machine, or the machine if it is not clustered. */
export function stopTargetOf(cluster: Cluster, element: StopTarget): StopTarget {
  return (element.kind === 'virtual_machine' ? cluster.groups.get(element.group) : undefined) ?? element;
}

/** Returns the roles and virtual machines that something needs: for its files, to start, or to run in. */
export function targetsNeededBy(cluster: Cluster, target: StopTarget): readonly StopTarget[] {
  const shareHosts = [...providersBehind(cluster, target)].filter(
    (provider) => provider.kind === 'group' || provider.kind === 'virtual_machine',
  );
  const guest = cluster.guestClusters.get(target.kind === 'group' ? target.guestCluster : undefined);
  const earlier = (target.kind === 'group' ? (target.values.starts_after ?? []) : []).flatMap(({ key }) =>
    present(guest ? guest.groups.find((group) => group.key === key) : cluster.groups.get(key)),
  );
  const needed = [...shareHosts, ...earlier, ...(guest ? membersOf(cluster, guest) : [])];
  return distinct(needed.map((element) => stopTargetOf(cluster, element))).filter((other) => other !== target);
}

/** Returns the roles and virtual machines that are domain controllers. */
export function controllerTargets(cluster: Cluster): readonly StopTarget[] {
  return domainControllersOf(cluster).flatMap((controller) =>
    controller.kind === 'virtual_machine' ? stopTargetOf(cluster, controller) : [],
  );
}

/** Divides what has to stop into sets that stop together, one set after the other. */
export function inStopOrder(cluster: Cluster, targets: readonly StopTarget[]): readonly (readonly StopTarget[])[] {
  const positions = new Map<StopTarget, number>();
  // `path` ends the search in a cycle of needs.
  const stopNoEarlier = (target: StopTarget, position: number, path: readonly StopTarget[]): void => {
    if ((positions.get(target) ?? -1) >= position || path.includes(target)) return;
    positions.set(target, position);
    for (const needed of targetsNeededBy(cluster, target)) stopNoEarlier(needed, position + 1, [...path, target]);
  };
  for (const target of targets) stopNoEarlier(target, 0, []);
  const afterAll = positions.size;
  for (const controller of controllerTargets(cluster)) stopNoEarlier(controller, afterAll, []);
  const sets = groupBy(targets, (target) => positions.get(target) ?? 0);
  return [...sets].toSorted(([left], [right]) => left - right).map(([, together]) => together);
}
