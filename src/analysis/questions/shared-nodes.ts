/** The placements in which redundant virtual machines share a node, as they can after any failover. */
import { type Hosted, type RedundantSet, redundantSetsOf, rolesOf } from '../../checks/queries/redundancy';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group } from '../../model/elements';
import { shouldRun } from '../../model/owners';
import { siteOf } from '../../model/sites';
import { distinct, groupBy, unique } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { addedMb, type PlacementRules, placementRulesOf } from './placement-rules';

/** Roles of one set that can be on one node. */
export interface SharedNode {
  readonly set: RedundantSet;
  readonly node: ClusterNode;
  readonly roles: readonly Group[];
}

/** The node on which each of some roles starts. */
export type Owners = ReadonlyMap<Group, ClusterNode>;

function startsOn(rules: PlacementRules, { role, nodes }: Hosted, node: ClusterNode): boolean {
  return role ? rules.startOf(role) === node : nodes.includes(node);
}

/** Puts a member of as many alternatives as possible on the node; undefined if that takes no more than are there now. */
function shareNode(rules: PlacementRules, set: RedundantSet, node: ClusterNode): SharedNode | undefined {
  const isThere = (member: Hosted): boolean =>
    startsOn(rules, member, node) && (!member.role || rules.mayStayOn(member.role, node, set));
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
        addedMb(node, [...roles, candidate]) <= rules.freeMbOf(node),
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
  const own = all.filter(({ node }) => members.some((member) => startsOn(rules, member, node)));
  const larger = all.filter(({ roles }) => own.every((shared) => shared.roles.length < roles.length));
  return [...own, ...larger.sort((left, right) => right.roles.length - left.roles.length).slice(0, 1)];
}

export const sharedNodesOf = memoize((cluster: Cluster): readonly SharedNode[] => {
  const sets = redundantSetsOf(cluster);
  if (sets.length === 0) return [];
  const rules = placementRulesOf(cluster);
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

interface Placement {
  readonly owners: Map<Group, ClusterNode>;
  /** The memory that these roles add to each node, MB. */
  readonly added: Map<ClusterNode, number>;
}

/** Combines the shared nodes into few placements, because each placement costs a whole trial. */
export function placementsWith(cluster: Cluster, shared: readonly SharedNode[]): readonly Owners[] {
  const placements: Placement[] = [];
  for (const { node, roles } of shared) {
    const usedMb = ({ owners, added }: Placement): number =>
      (added.get(node) ?? 0) +
      addedMb(
        node,
        roles.filter((role) => !owners.has(role)),
      );
    const hasSpace = (placement: Placement): boolean =>
      roles.every((role) => (placement.owners.get(role) ?? node) === node) &&
      usedMb(placement) <= placementRulesOf(cluster).freeMbOf(node);
    const placement: Placement = placements.find(hasSpace) ?? { owners: new Map(), added: new Map() };
    if (placement.owners.size === 0) placements.push(placement);
    placement.added.set(node, usedMb(placement));
    for (const role of roles) placement.owners.set(role, node);
  }
  return placements.map(({ owners }) => owners);
}
