/** The computers that are tried as the only domain controller. */
import { createDocument } from '../../language/document';
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { readDesign } from '../../model/design';
import type { Group, Server, VirtualMachine } from '../../model/elements';
import { allGroups, membersOf } from '../../model/guest-clusters';
import { isOnShare } from '../../model/needs/storage';
import { witnessNeedsDomain } from '../../model/quorum';
import { siteOf } from '../../model/sites';
import type { Ref } from '../../model/values';
import { locationOfSubject } from '../../run/subjects';
import type { Subject } from '../../run/trace';
import { distinct, groupBy, unique } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { servicesOf } from '../failures/services';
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

/** Returns the key of the node that a role or virtual machine runs on while nothing has failed, also in a guest cluster. */
function nodeAtRest(cluster: Cluster, subject: Subject): string {
  const owner = String(locationOfSubject(cluster, simulatorOf(cluster).atRest.run.initial, subject)).toLowerCase();
  const member = cluster.nodes.get(owner) ? undefined : cluster.virtualMachines.get(owner);
  return member ? nodeAtRest(cluster, member) : owner;
}

/** Returns the running virtual machines, first those that stay down with their node, then those that boot longest. */
function slowestFirst(cluster: Cluster): readonly VirtualMachine[] {
  return servicesOf(cluster)
    .flatMap(({ machine, unprotected }) => (machine ? { machine, staysDown: Number(unprotected !== undefined) } : []))
    .sort(
      (left, right) =>
        right.staysDown - left.staysDown || right.machine.values.boot_time - left.machine.values.boot_time,
    )
    .map(({ machine }) => machine);
}

/** Returns a virtual machine on the node of each role. A node without one can fail together with its rack or any other node. */
function nearestMachines(
  cluster: Cluster,
  roles: readonly Group[],
  machines: readonly VirtualMachine[],
): readonly VirtualMachine[] {
  if (roles.length === 0 || machines.length === 0) return [];
  const rackOf = (node: string): string | undefined => cluster.nodes.get(node)?.values.rack?.key;
  const byNode = groupBy(machines, (machine) => nodeAtRest(cluster, machine));
  const nodes = [...byNode.keys()];
  return distinct(roles.map((role) => nodeAtRest(cluster, role))).flatMap((own) => {
    const nearest = byNode.has(own) ? own : (nodes.find((node) => rackOf(node) === rackOf(own)) ?? nodes[0]);
    return byNode.get(nearest ?? own)?.[0] ?? [];
  });
}

/**
 * A failover needs the domain if a role has a network name, if virtual machines are on a share, or if the loss of a site,
 * or of `failures` nodes, can leave the quorum to a witness that needs the domain. Otherwise nothing is tried.
 */
export function controllersToTry(cluster: Cluster, failures: number): readonly Ref[] {
  const machines = slowestFirst(cluster);
  const hasWitness = witnessNeedsDomain(cluster);
  const isVoteNeeded = hasWitness && cluster.nodes.all.length <= 2 * failures;
  const onShares = machines.filter((machine) => isOnShare(cluster, machine));
  const named = allGroups(cluster).filter(({ resources }) => resources.some(({ kind }) => kind === 'network_name'));
  // Nobody would take a member of a guest cluster for the domain controller.
  const members = new Set(cluster.guestClusters.all.flatMap((guest) => membersOf(cluster, guest)));
  const others = machines.filter((machine) => !members.has(machine));
  const candidates = [...onShares, ...(isVoteNeeded ? machines : []), ...nearestMachines(cluster, named, others)];
  // Any node can be the one that fails.
  const onNodes = unique(candidates, (machine) => nodeAtRest(cluster, machine));
  const inSites = hasWitness || onShares.length + named.length > 0 ? guessedControllers(cluster) : [];
  return [...onNodes, ...inSites].map(({ name, key, declaration, block }) => ({
    name,
    key,
    place: { declaration, span: block.header },
  }));
}
