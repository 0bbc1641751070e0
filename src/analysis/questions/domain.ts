/** The virtual machines that are tried as the only domain controller. */
import type { Cluster } from '../../model/cluster';
import type { VirtualMachine } from '../../model/elements';
import { isOnShare } from '../../model/needs/storage';
import { witnessNeedsDomain } from '../../model/quorum';
import { siteOf } from '../../model/sites';
import type { Ref } from '../../model/values';
import { locationOfSubject } from '../../run/subjects';
import { unique } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { initiallyRunningMachines } from '../failures/services';
import { simulatorOf } from '../result/result';

/** Returns one virtual machine from each place, because any of these can be the one that fails. */
function oneFromEach(cluster: Cluster, machines: readonly VirtualMachine[], place: 'node' | 'site'): readonly Ref[] {
  const { initial } = simulatorOf(cluster).atRest.run;
  const placeOf = (machine: VirtualMachine): string => {
    const node = cluster.nodes.get(String(locationOfSubject(cluster, initial, machine)).toLowerCase());
    return (place === 'site' && node ? siteOf(cluster, node) : node?.key) ?? '';
  };
  return unique(machines, placeOf).map(({ name, key, declaration, block }) => ({
    name,
    key,
    place: { declaration, span: block.header },
  }));
}

/**
 * A failover needs the domain if virtual machines are on a share, or if the loss of one of two nodes, or of a site,
 * leaves the quorum to a witness that needs the domain. Otherwise nothing is tried.
 */
export const controllersToTry = memoize((cluster: Cluster): readonly Ref[] => {
  const nodes = cluster.nodes.all;
  const machines = initiallyRunningMachines(cluster).filter(({ group }) => group !== '');
  const onShares = machines.filter((machine) => isOnShare(cluster, machine));
  if (onShares.length > 0) return oneFromEach(cluster, onShares, 'node');
  if (machines.length === 0 || !witnessNeedsDomain(cluster)) return [];
  if (nodes.length === 2) return oneFromEach(cluster, machines, 'node');
  const hasSites = new Set(nodes.flatMap((node) => siteOf(cluster, node) ?? [])).size > 1;
  return hasSites ? oneFromEach(cluster, machines, 'site') : [];
});
