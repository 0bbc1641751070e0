/** The servers with the witness share of a guest cluster, if the design does not say in which site they are. */
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { Server } from '../../model/elements';
import { membersOf } from '../../model/guest-clusters';
import { providersOfWitness } from '../../model/needs/storage';
import { resolvePath } from '../../model/paths';
import { siteOf } from '../../model/sites';
import type { Ref } from '../../model/values';
import { distinct, groupBy, unique } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { nodeAtRest, refTo, sitesOfNodes, undeclaredServers } from './domain';

/** Returns the name of the computer with the witness share, unless something else than a server provides that. */
function witnessComputerOf(cluster: Cluster, { quorum }: Pick<Cluster, 'quorum'>): string | undefined {
  const witness = quorum?.values.model === 'node_majority' ? undefined : quorum?.values.witness;
  const path = witness && resolvePath(cluster, witness.text);
  const [provider] = providersOfWitness(cluster, quorum);
  if (provider) return provider.kind === 'server' ? provider.name : undefined;
  return path?.kind === 'share' ? path.server : undefined;
}

/** A computer that the design does not declare is returned as a server too. */
export const unplacedWitnessServers = memoize((cluster: Cluster): readonly Server[] => {
  if (sitesOfNodes(cluster).length === 0) return [];
  const names = cluster.guestClusters.all.flatMap((guest) => witnessComputerOf(cluster, guest) ?? []);
  const declared = distinct(names.flatMap((name) => cluster.servers.get(name.toLowerCase()) ?? []));
  const others = names.filter((name) => !cluster.servers.get(name.toLowerCase()));
  const blocks = unique(others, (name) => name.toLowerCase()).map((name) => `server ${writeName(name)}`);
  return [...declared.filter((server) => siteOf(cluster, server) === undefined), ...undeclaredServers(blocks)];
});

/** Returns the site with the most members that need a server, unless `witness_site` says where that is. */
export function worstSiteOf(server: Server, cluster: Cluster): Ref | undefined {
  const stated = cluster.settings?.values.witness_site;
  if (stated && witnessComputerOf(cluster, cluster)?.toLowerCase() === server.key) return stated;
  const sites = cluster.guestClusters.all
    .filter((guest) => witnessComputerOf(cluster, guest)?.toLowerCase() === server.key)
    .flatMap((guest) => membersOf(cluster, guest))
    .flatMap((member) => nodeAtRest(cluster, member) ?? [])
    .flatMap((node) => cluster.sites.get(siteOf(cluster, node)) ?? []);
  const [largest] = [...groupBy(sites, (site) => site).values()].sort((left, right) => right.length - left.length);
  return largest && refTo(largest[0]);
}
