/** The placements in which redundant virtual machines share a node, as they can after any failover. */
import { type Hosted, type RedundantSet, redundantSetsOf, rolesOf } from '../../checks/queries/redundancy';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group } from '../../model/elements';
import { nodeMb } from '../../model/memory';
import { affinityRulesOf, antiAffinityClassesOf, shouldRun } from '../../model/owners';
import { siteOf } from '../../model/sites';
import { distinct, groupBy, sumBy, unique } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { stateAtStart } from '../failures/simulator';
import { createReach } from '../placement/reach';
import { enforcedClasses, groupMemoryMb, ownerIn, unclusteredMb } from '../placement/snapshot';
import { simulatorOf } from '../result/result';

/** Roles of one set that can be on one node. */
export interface SharedNode {
  readonly set: RedundantSet;
  readonly node: ClusterNode;
  readonly roles: readonly Group[];
}

/** The node on which each of some roles starts. */
export type Owners = ReadonlyMap<Group, ClusterNode>;

/** Roles without an owner are placed after the others, so they make way. */
const freeMemoryOf = memoize((cluster: Cluster) => {
  const owned = groupBy(cluster.groups.all, ({ values }) => values.owner?.key);
  const outsideMb = unclusteredMb(cluster);
  return memoize(
    (node: ClusterNode) => nodeMb(node) - outsideMb(node) - sumBy(owned.get(node.key) ?? [], groupMemoryMb),
  );
});

function fitOn(cluster: Cluster, node: ClusterNode, roles: readonly Group[]): boolean {
  const arriving = roles.filter(({ values }) => values.owner?.key !== node.key);
  return sumBy(arriving, groupMemoryMb) <= freeMemoryOf(cluster)(node);
}

/** Says where the roles of a design can be once every node is back after a failure. */
class PlacementRules {
  readonly startOf: (role: Group) => string | undefined;
  readonly #reachOf: ReturnType<typeof createReach>;
  readonly #classesOf: (role: Group) => readonly string[];
  readonly #enforcedOf: (role: Group) => readonly string[];
  readonly #classes: ReadonlyMap<string, readonly string[]>;

  constructor(readonly cluster: Cluster) {
    const start = stateAtStart(simulatorOf(cluster).atRest.run);
    const classesOf = antiAffinityClassesOf(cluster);
    const rulesOf = affinityRulesOf(cluster);
    this.startOf = (role) => ownerIn(start, role);
    this.#reachOf = createReach(cluster, this.startOf);
    this.#classesOf = (role) => [
      ...classesOf(role),
      ...rulesOf(role.key).flatMap(({ key, values }) => (values.kind === 'different_fault_domain' ? `\n${key}` : [])),
    ];
    this.#enforcedOf = enforcedClasses(cluster);
    this.#classes = groupBy(cluster.groups.all.filter(shouldRun).flatMap(this.#classesOf), (name) => name);
  }

  #nodesOf(role: Group): readonly ClusterNode[] {
    return this.#reachOf(role).withFiles.filter(({ values }) => values.state === 'up');
  }

  /** A role returns to its preferred owner. But without a class, the load balancer can take it to another role of its set. */
  mayStayOn(role: Group, node: ClusterNode, set: RedundantSet): boolean {
    const nodes = this.#nodesOf(role);
    const { auto_failback, preferred_owners = [] } = role.values;
    const returns =
      auto_failback && (this.#classesOf(role).length > 0 || rolesOf(set.alternatives.flat()).length === 1);
    const home = returns ? preferred_owners.find(({ key }) => nodes.some((own) => own.key === key)) : undefined;
    return home ? home.key === node.key : nodes.includes(node);
  }

  /** A class spreads its roles evenly over the nodes that a failure leaves. */
  mayJoin(role: Group, others: readonly Group[]): boolean {
    const choices = [role, ...others].map((own) => this.#nodesOf(own).length).filter((count) => count > 1);
    const nodesLeft = Math.min(...choices) - 1;
    return this.#classesOf(role).every((name) => {
      const rivals = others.filter((other) => this.#classesOf(other).includes(name)).length;
      const share = (this.#classes.get(name)?.length ?? 0) / nodesLeft;
      return rivals === 0 || (rivals < share && !this.#enforcedOf(role).includes(name));
    });
  }

  startsOn({ role, nodes }: Hosted, node: ClusterNode): boolean {
    return role ? this.startOf(role) === node.key : nodes.includes(node);
  }
}

/** Puts a member of as many alternatives as possible on the node; undefined if that takes no more than are there now. */
function shareNode(rules: PlacementRules, set: RedundantSet, node: ClusterNode): SharedNode | undefined {
  const isThere = (member: Hosted): boolean => rules.startsOn(member, node);
  const absent = set.alternatives.filter((members) => !members.some(isThere));
  const there = rolesOf(set.alternatives.flat().filter(isThere));
  const roles = [...there];
  for (const members of absent) {
    const role = rolesOf(members).find(
      (candidate) =>
        shouldRun(candidate) &&
        !roles.includes(candidate) &&
        rules.mayStayOn(candidate, node, set) &&
        rules.mayJoin(candidate, roles) &&
        fitOn(rules.cluster, node, [...roles, candidate]),
    );
    if (role) roles.push(role);
  }
  const arrived = roles.length - there.length;
  return arrived > 0 && set.alternatives.length - absent.length + arrived > 1 ? { set, node, roles } : undefined;
}

/** Returns the nodes of its members on which the most of a set meet, or one other node if more can meet there. */
function nodesSharedBy(rules: PlacementRules, set: RedundantSet): readonly SharedNode[] {
  const members = set.alternatives.flat();
  const all = rules.cluster.nodes.all.flatMap((node) => shareNode(rules, set, node) ?? []);
  const own = all.filter(({ node }) => members.some((member) => rules.startsOn(member, node)));
  const larger = all.filter(({ roles }) => own.every((shared) => shared.roles.length < roles.length));
  return [...own, ...larger.sort((left, right) => right.roles.length - left.roles.length).slice(0, 1)];
}

export const sharedNodesOf = memoize((cluster: Cluster): readonly SharedNode[] => {
  const sets = redundantSetsOf(cluster);
  if (sets.length === 0) return [];
  const rules = new PlacementRules(cluster);
  return sets.flatMap((set) => nodesSharedBy(rules, set));
});

export function rolesOfSets(shared: readonly SharedNode[]): readonly Group[] {
  return rolesOf(distinct(shared.map(({ set }) => set)).flatMap(({ alternatives }) => alternatives.flat()));
}

/** Where every node fails in turn, one node of each rack and site stands for the others. */
export function oneInEachLocation(cluster: Cluster, shared: readonly SharedNode[]): readonly SharedNode[] {
  return [...groupBy(shared, ({ set }) => set).values()].flatMap((ofSet) =>
    unique(ofSet, ({ node, roles }) => JSON.stringify([siteOf(cluster, node), node.values.rack?.key, roles.length])),
  );
}

/** Combines the shared nodes into few placements, because each placement costs a whole trial. */
export function placementsWith(cluster: Cluster, shared: readonly SharedNode[]): readonly Owners[] {
  const placements: Map<Group, ClusterNode>[] = [];
  for (const { node, roles } of shared) {
    const hasSpace = (owners: Owners): boolean =>
      roles.every((role) => (owners.get(role) ?? node) === node) &&
      fitOn(cluster, node, distinct([...roles, ...[...owners.keys()].filter((role) => owners.get(role) === node)]));
    const owners = placements.find(hasSpace) ?? new Map<Group, ClusterNode>();
    if (owners.size === 0) placements.push(owners);
    for (const role of roles) owners.set(role, node);
  }
  return placements;
}
