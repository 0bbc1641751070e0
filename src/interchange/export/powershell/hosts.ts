import { withoutMemory } from '../../../analysis/tolerance/compare';
import type { Cluster } from '../../../model/cluster';
import { possibleOwners } from '../../../model/owners';
import { endState } from '../../../run/state';
import { simulate } from '../../../simulation/simulate';

/**
 * The host for the virtual machines of each group, by the key of the group: the declared owner, or the node on which a simulation places the group.
 * If the design cannot be simulated, the possible owners take turns.
 */
export function hostsOf(cluster: Cluster): ReadonlyMap<string, string> {
  const groups = cluster.groups.all;
  const canPlace = groups.some(({ values }) => values.owner === undefined) && withoutMemory(cluster).length === 0;
  const state =
    canPlace &&
    endState(simulate(cluster, { scenario: '', seed: 1, actions: [], expectations: [], until_ms: 0, periodic: false }));
  const hosts = groups.map((group, index): readonly [string, string] => {
    const placed = group.values.owner?.name ?? (state ? state.get('group', group.name, 'owner') : undefined);
    const nodes = possibleOwners(cluster, group);
    return [group.key, typeof placed === 'string' ? placed : (nodes[index % nodes.length]?.name ?? '')];
  });
  return new Map(hosts.filter(([, host]) => host !== ''));
}
