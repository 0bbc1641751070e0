/** The computers that are tried as the only domain controller. */
import { createDocument } from '../../language/document';
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { readDesign } from '../../model/design';
import type { Server, VirtualMachine } from '../../model/elements';
import { isOnShare } from '../../model/needs/storage';
import { witnessNeedsDomain } from '../../model/quorum';
import { siteOf } from '../../model/sites';
import type { Ref } from '../../model/values';
import { locationOfSubject } from '../../run/subjects';
import { distinct, unique } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { initiallyRunningMachines } from '../failures/services';
import { simulatorOf } from '../result/result';

/** Returns the sites of the nodes if there are several, as they are named. */
export function sitesOfNodes(cluster: Cluster): readonly string[] {
  const names = distinct(cluster.nodes.all.flatMap((node) => cluster.sites.get(siteOf(cluster, node))?.name ?? []));
  return names.length > 1 ? names : [];
}

/** Returns a server in each of these sites, which the design does not have. */
export const guessedControllers = memoize((cluster: Cluster): readonly Server[] => {
  const servers = sitesOfNodes(cluster).map(
    (site) => `server ${writeName(`the domain controller in ${site}`)} { site = ${writeName(site)} }`,
  );
  return servers.length > 0 ? readDesign([createDocument('', servers.join('\n'))]).cluster.servers.all : [];
});

/** Any node can be the one that fails. */
function oneOfEachNode(cluster: Cluster, machines: readonly VirtualMachine[]): readonly VirtualMachine[] {
  if (machines.length === 0) return [];
  const { initial } = simulatorOf(cluster).atRest.run;
  return unique(machines, (machine) => String(locationOfSubject(cluster, initial, machine)));
}

/**
 * A failover needs the domain if virtual machines are on a share, or if the loss of a site, or of `failures` nodes, can
 * leave the quorum to a witness that needs the domain. Otherwise nothing is tried.
 */
export function controllersToTry(cluster: Cluster, failures: number): readonly Ref[] {
  const machines = initiallyRunningMachines(cluster);
  const hasWitness = witnessNeedsDomain(cluster);
  const isVoteNeeded = hasWitness && cluster.nodes.all.length <= 2 * failures;
  const onShares = machines.filter((machine) => isOnShare(cluster, machine));
  const inSites = hasWitness || onShares.length > 0 ? guessedControllers(cluster) : [];
  return [...oneOfEachNode(cluster, isVoteNeeded ? [...onShares, ...machines] : onShares), ...inSites].map(
    ({ name, key, declaration, block }) => ({ name, key, place: { declaration, span: block.header } }),
  );
}
