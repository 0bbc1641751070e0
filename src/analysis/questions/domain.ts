/** The computers that are tried as the only domain controller. */
import { createDocument } from '../../language/document';
import { writeName } from '../../language/tokens';
import type { Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { readDesign } from '../../model/design';
import type { ClusterNode, Group, Server, Site, VirtualMachine } from '../../model/elements';
import { allGroups, membersOf } from '../../model/guest-clusters';
import { isOnShare } from '../../model/needs/storage';
import { witnessNeedsDomain } from '../../model/quorum';
import { siteOf } from '../../model/sites';
import type { Scope } from '../../model/tiers';
import type { Ref } from '../../model/values';
import { locationOfSubject, nodeOfOwner } from '../../run/subjects';
import type { Outage, Run, Subject } from '../../run/trace';
import { distinct, unique } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { outageLengthsIn } from '../failures/applications';
import { findService, initiallyRunningMachines, servicesOf } from '../failures/services';
import { rankOf } from '../recovery/option';
import type { RecoveryPlan } from '../recovery/plan/plan';
import { strictestTargets } from '../recovery/scope';
import { simulatorOf } from '../result/result';

/** Returns the sites of the nodes if there are several, as they are named. */
export function sitesOfNodes(cluster: Cluster): readonly string[] {
  const names = distinct(cluster.nodes.all.flatMap((node) => cluster.sites.get(siteOf(cluster, node))?.name ?? []));
  return names.length > 1 ? names : [];
}

/** Returns the servers of some blocks that are not part of the design. */
export function undeclaredServers(blocks: readonly string[]): readonly Server[] {
  return blocks.length > 0 ? readDesign([createDocument('', blocks.join('\n'))]).cluster.servers.all : [];
}

/** Returns a server in each site of the nodes, which the design does not have. */
export const guessedControllers = memoize((cluster: Cluster): readonly Server[] =>
  undeclaredServers(
    sitesOfNodes(cluster).map(
      (site) => `server ${writeName(`the domain controller in ${site}`)} { site = ${writeName(site)} }`,
    ),
  ),
);

/** Returns the node that a role or virtual machine runs on while nothing has failed. */
function nodeAtRest(cluster: Cluster, subject: Subject): ClusterNode | undefined {
  const { initial } = simulatorOf(cluster).atRest.run;
  return nodeOfOwner(cluster, initial, locationOfSubject(cluster, initial, subject));
}

/** Something that needs the domain in a failover. */
interface DomainUser {
  /** The role or member whose failure begins that failover. */
  readonly failing: Group | VirtualMachine;
  /** What then waits for a domain controller. */
  readonly waiting: readonly Member[];
}

/** Returns the roles with a network name, and the members of guest clusters whose witness needs the domain. */
export const usersOfDomain = memoize((cluster: Cluster): readonly DomainUser[] => {
  const roles = allGroups(cluster).filter(({ resources }) => resources.some(({ kind }) => kind === 'network_name'));
  const guests = cluster.guestClusters.all.filter(({ quorum }) => quorum && witnessNeedsDomain(cluster, quorum));
  return [
    ...roles.map((role) => ({ failing: role, waiting: [role] })),
    ...guests.flatMap((guest) =>
      membersOf(cluster, guest).map((member) => ({ failing: member, waiting: [guest, ...guest.groups] })),
    ),
  ];
});

/** The members of all guest clusters. Nobody would take one of them for the domain controller. */
const guestMembers = memoize(
  (cluster: Cluster) => new Set(cluster.guestClusters.all.flatMap((guest) => membersOf(cluster, guest))),
);

/** Returns the outages of the virtual machines that may be a domain controller. */
function outagesOfCandidates(cluster: Cluster, { outages }: Run) {
  if (usersOfDomain(cluster).length === 0) return [];
  return outages.flatMap((outage) => {
    const machine = findService(cluster, outage.subject)?.machine;
    return machine && !guestMembers(cluster).has(machine) ? { machine, outage } : [];
  });
}

/** Returns the virtual machine that is back last in a plan, if a user of the domain may miss its RTO by waiting for it. */
export function lateController(plan: RecoveryPlan, scope: Scope): VirtualMachine | undefined {
  const { cluster } = plan.simulated.simulator;
  const { run } = plan.simulated.outcome;
  const [last] = outagesOfCandidates(cluster, run)
    .map(({ machine }) => ({ machine, ms: rankOf(plan.of(machine), 'downtime') }))
    .sort((left, right) => right.ms - left.ms);
  if (!last) return undefined;
  const outageOf = outageLengthsIn(cluster, run, undefined);
  const mayBeLate = (member: Member): boolean => {
    const rto_ms = strictestTargets(cluster)[scope].get(member)?.rto_ms ?? Infinity;
    return outageOf(member) <= rto_ms && outageOf(member) + last.ms > rto_ms;
  };
  const isNeeded = usersOfDomain(cluster).some(
    ({ failing, waiting }) => outageOf(failing) > 0 && waiting.some(mayBeLate),
  );
  return isNeeded ? last.machine : undefined;
}

/** Returns the virtual machines that stay down with their node, if that can fail together with a user of the domain. */
function lostWithUsers(cluster: Cluster, failures: number): readonly VirtualMachine[] {
  const unprotected = servicesOf(cluster).flatMap(({ machine, unprotected: why }) => (why && machine) ?? []);
  if (unprotected.length === 0) return [];
  const placeOf = (subject: Subject): string | undefined => {
    const node = nodeAtRest(cluster, subject);
    return failures > 1 ? '' : (node?.values.rack?.key ?? node?.key);
  };
  const places = new Set(usersOfDomain(cluster).map(({ failing }) => placeOf(failing)));
  return unprotected.filter((machine) => !guestMembers(cluster).has(machine) && places.has(placeOf(machine)));
}

/** Returns the virtual machine that is back last after each failure of a scenario. */
function backLast(cluster: Cluster, run: Run): readonly VirtualMachine[] {
  const endOf = ({ to_ms }: Outage): number => to_ms ?? Number.MAX_SAFE_INTEGER;
  const lastFirst = outagesOfCandidates(cluster, run).sort((left, right) => endOf(right.outage) - endOf(left.outage));
  return unique(lastFirst, ({ outage }) => outage.from_ms).map(({ machine }) => machine);
}

export function refTo({ name, key, declaration, block }: Server | Site | VirtualMachine): Ref {
  return { name, key, place: { declaration, span: block.header } };
}

/**
 * A virtual machine is only tried where a failover needs the domain: for a network name, for files on a share, or for a
 * witness that decides the loss of `failures` nodes. A server is tried in each site. `run` is that of a scenario.
 */
export function controllersToTry(cluster: Cluster, failures: number, run?: Run): readonly Ref[] {
  const machines = initiallyRunningMachines(cluster);
  const isVoteNeeded = witnessNeedsDomain(cluster) && cluster.nodes.all.length <= 2 * failures;
  const onShares = machines.filter((machine) => isOnShare(cluster, machine));
  const decisive = [...onShares, ...lostWithUsers(cluster, failures), ...(isVoteNeeded ? machines : [])];
  // Any node can be the one that fails.
  const onNodes = unique(decisive, (machine) => nodeAtRest(cluster, machine));
  return [...distinct([...onNodes, ...(run ? backLast(cluster, run) : [])]), ...guessedControllers(cluster)].map(refTo);
}
