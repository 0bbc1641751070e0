/** The computers that are tried as the only domain controller. */
import { createDocument } from '../../language/document';
import { writeName } from '../../language/tokens';
import type { Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { readDesign } from '../../model/design';
import type { ClusterNode, Server, VirtualMachine } from '../../model/elements';
import { allGroups, membersOf } from '../../model/guest-clusters';
import { isOnShare } from '../../model/needs/storage';
import { witnessNeedsDomain } from '../../model/quorum';
import { siteOf } from '../../model/sites';
import type { Ref } from '../../model/values';
import { locationOfSubject, nodeOfOwner } from '../../run/subjects';
import type { Run, Subject } from '../../run/trace';
import { distinct, groupBy, unique } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { servicesOf } from '../failures/services';
import { strictestTargets } from '../recovery/scope';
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

/** Returns the node that a role or virtual machine runs on while nothing has failed. */
function nodeAtRest(cluster: Cluster, subject: Subject): ClusterNode | undefined {
  const { initial } = simulatorOf(cluster).atRest.run;
  return nodeOfOwner(cluster, initial, locationOfSubject(cluster, initial, subject));
}

/** A running virtual machine, with what decides how soon it is back after the loss of its node. */
interface Candidate {
  readonly machine: VirtualMachine;
  readonly staysDown: boolean;
}

function slowestFirst(left: Candidate, right: Candidate): number {
  return (
    Number(right.staysDown) - Number(left.staysDown) || right.machine.values.boot_time - left.machine.values.boot_time
  );
}

/** Something that needs the domain in a failover, and its RTO in ms. */
interface DomainUser {
  readonly node: ClusterNode | undefined;
  readonly rto_ms: number;
}

/** Returns the roles with a network name, and the members of guest clusters whose witness needs the domain. */
function usersOfDomain(cluster: Cluster): readonly DomainUser[] {
  const userAt = (subject: Subject, services: readonly Member[]): DomainUser => ({
    node: nodeAtRest(cluster, subject),
    rto_ms: Math.min(
      ...services.map((service) => strictestTargets(cluster).component.get(service)?.rto_ms ?? Infinity),
    ),
  });
  const roles = allGroups(cluster).filter(({ resources }) => resources.some(({ kind }) => kind === 'network_name'));
  const guests = cluster.guestClusters.all.filter(({ quorum }) => quorum && witnessNeedsDomain(cluster, quorum));
  return [
    ...roles.map((role) => userAt(role, [role])),
    ...guests.flatMap((guest) => membersOf(cluster, guest).map((member) => userAt(member, [guest, ...guest.groups]))),
  ];
}

/**
 * Returns the slowest virtual machine on the nodes of the users of the domain. A node without one can fail together with
 * its rack or any other node.
 */
function machinesNearUsers(cluster: Cluster, candidates: readonly Candidate[], run?: Run): readonly VirtualMachine[] {
  // Nobody would take a member of a guest cluster for the domain controller.
  const members = new Set(cluster.guestClusters.all.flatMap((guest) => membersOf(cluster, guest)));
  const others = candidates.filter(({ machine }) => !members.has(machine));
  const users = others.length > 0 ? usersOfDomain(cluster) : [];
  if (users.length === 0) return [];
  const byNode = groupBy(others, ({ machine }) => nodeAtRest(cluster, machine));
  const nodes = [...byNode.keys()];
  const pairs = users.flatMap(({ node, rto_ms }) => {
    const inRack = nodes.find((other) => other?.values.rack?.key === node?.values.rack?.key);
    const nearest = (byNode.get(node) ?? byNode.get(inRack ?? nodes[0]))?.[0];
    return nearest ? { ...nearest, rto_ms, isBeside: byNode.has(node) } : [];
  });
  // Each trial repeats a whole answer. A run only depends on those that it interrupts, and equal pairs give equal verdicts.
  const interrupted = new Set(run?.outages.map(({ subject }) => subject.name));
  const tried = run
    ? pairs.filter(({ machine }) => interrupted.has(machine.name))
    : unique(pairs, ({ machine, ...rest }) => JSON.stringify([machine.values.boot_time, rest]));
  return tried.map(({ machine }) => machine);
}

/**
 * A virtual machine is only tried where a failover needs the domain: for a network name, for files on a share, or for a
 * witness that decides the loss of `failures` nodes. A server is tried in each site. `run` is that of a scenario.
 */
export function controllersToTry(cluster: Cluster, failures: number, run?: Run): readonly Ref[] {
  const candidates = servicesOf(cluster)
    .flatMap(({ machine, unprotected }) => (machine ? { machine, staysDown: unprotected !== undefined } : []))
    .sort(slowestFirst);
  const machines = candidates.map(({ machine }) => machine);
  const isVoteNeeded = witnessNeedsDomain(cluster) && cluster.nodes.all.length <= 2 * failures;
  const onShares = machines.filter((machine) => isOnShare(cluster, machine));
  const all = [...onShares, ...(isVoteNeeded ? machines : []), ...machinesNearUsers(cluster, candidates, run)];
  // Any node can be the one that fails.
  const onNodes = unique(all, (machine) => nodeAtRest(cluster, machine));
  return [...onNodes, ...guessedControllers(cluster)].map(({ name, key, declaration, block }) => ({
    name,
    key,
    place: { declaration, span: block.header },
  }));
}
