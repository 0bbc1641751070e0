/** How much longer clients wait after a failover, because a network name has moved to another subnet. */
import { cachedByMember, type Member, needOfMember } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { Resource } from '../../model/elements';
import { allGroups } from '../../model/guest-clusters';
import { elementsBackFirst, elementsIn } from '../../model/needs/needs';
import { dependencyKeys } from '../../model/values';
import { historyOf } from '../../run/history';
import { type ClusterState, endState } from '../../run/state';
import type { Run } from '../../run/trace';
import { memoize } from '../../util/memoize';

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

/** Checks whether a name comes online in a run without any of the addresses that its clients know. */
function hasNewAddress(cluster: Cluster, name: Resource, run: Run, atRest: Run): boolean {
  const onlineIn = (state: ClusterState): readonly Resource[] =>
    addressesOf(cluster, name).filter((address) => state.get('resource', address.name, 'state') === 'online');
  const firstAction_ms = run.input.actions[0]?.time_ms ?? Infinity;
  const asWritten = firstAction_ms === 0 ? onlineIn(run.initial) : [];
  const known = asWritten.length > 0 ? asWritten : onlineIn(endState(atRest));
  return run.events.some(({ id, time_ms, subject, to }) => {
    if (time_ms < firstAction_ms || to !== 'online' || subject.kind !== 'resource' || subject.name !== name.name)
      return false;
    return !onlineIn(historyOf(run).at(id)).some((address) => known.includes(address));
  });
}

/** Returns a function that gives the time in ms which clients of a member need after its outage in a run. */
export function reconnectTimesIn(
  cluster: Cluster,
  run: Run,
  atRest: Run,
  outageOf: (member: Member) => number,
): (member: Member) => number {
  const moved = namesWithSeveralAddresses(cluster).filter(
    (name) => name.values.reconnect_time > 0 && hasNewAddress(cluster, name, run, atRest),
  );
  if (moved.length === 0) return () => 0;
  const reachableAfter = (member: Member): number => outageOf(member) + timeOf(member);
  const timeOf = cachedByMember(cluster, (member): number => {
    if (member.kind === 'group')
      return Math.max(
        0,
        ...moved.filter(({ group }) => group === member.key).map(({ values }) => values.reconnect_time),
      );
    const need = needOfMember(cluster, member);
    if (outageOf(member) === Infinity || elementsIn([need]).every((needed) => timeOf(needed) === 0)) return 0;
    const times = elementsBackFirst(need, reachableAfter).map(reachableAfter).filter(Number.isFinite);
    return Math.max(0, Math.max(...times) - outageOf(member));
  });
  return timeOf;
}
