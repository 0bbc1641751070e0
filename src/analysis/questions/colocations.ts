/** The placements in which redundant virtual machines share a node, rack or site, as they can after any failover. */
import { type Hosted, type RedundantSet, redundantSetsOf, rolesOf } from '../../checks/queries/redundancy';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group } from '../../model/elements';
import { shouldRun } from '../../model/owners';
import { siteOf } from '../../model/sites';
import { distinct, groupBy, unique } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { addedMb, type FaultDomain, type PlacementRules, placementRulesOf } from './placement-rules';

/** The node on which each of some roles starts. */
export type Owners = ReadonlyMap<Group, ClusterNode>;

/** Roles of one set that can be in one fault domain. */
export interface Colocation {
  readonly set: RedundantSet;
  readonly domain: FaultDomain;
  readonly owners: Owners;
  /** How many alternatives of the set have a member there. */
  readonly count: number;
}

function rolesOn(owners: Owners, node: ClusterNode): readonly Group[] {
  return [...owners.keys()].filter((role) => owners.get(role) === node);
}

/** Puts a member of as many alternatives as possible into the domain; undefined if that takes no more than are there now. */
function colocate(rules: PlacementRules, set: RedundantSet, domain: FaultDomain): Colocation | undefined {
  const nodeThere = (member: Hosted): ClusterNode | undefined =>
    domain.nodes.find(
      (node) => rules.startsOn(member, node) && (!member.role || rules.mayStayOn(member.role, node, set)),
    );
  const owners = new Map<Group, ClusterNode>();
  for (const member of set.alternatives.flat()) {
    const node = nodeThere(member);
    if (member.role && node) owners.set(member.role, node);
  }
  const takes = (node: ClusterNode, role: Group): boolean =>
    rules.mayStayOn(role, node, set) &&
    rules.mayJoin(role, rolesOn(owners, node)) &&
    addedMb(node, [...rolesOn(owners, node), role]) <= rules.freeMbOf(node);
  const absent = set.alternatives.filter((members) => !members.some(nodeThere));
  const before = owners.size;
  for (const members of absent)
    for (const role of rolesOf(members).filter(shouldRun)) {
      const node = domain.nodes.find((candidate) => takes(candidate, role));
      if (!node || owners.has(role) || rules.isKeptOut(role, domain, [...owners.keys()])) continue;
      owners.set(role, node);
      break;
    }
  const count = set.alternatives.length - absent.length + owners.size - before;
  return owners.size > before && count > 1 ? { set, domain, owners, count } : undefined;
}

/** Returns the nodes of its members on which the most of a set meet, or one other node if more can meet there. */
function nodesSharedBy(rules: PlacementRules, set: RedundantSet): readonly Colocation[] {
  const all = rules.cluster.nodes.all.flatMap((node) => colocate(rules, set, { kind: 'node', nodes: [node] }) ?? []);
  const own = all.filter(({ domain }) => set.alternatives.flat().some((member) => rules.startsIn(member, domain)));
  const larger = all.filter(({ owners }) => own.every((shared) => shared.owners.size < owners.size));
  return [...own, ...larger.sort((left, right) => right.owners.size - left.owners.size).slice(0, 1)];
}

/** A rack or site only adds something if more of the set can meet there than in a part of it. */
function colocationsOfSet(rules: PlacementRules, set: RedundantSet): readonly Colocation[] {
  const found = [...nodesSharedBy(rules, set)];
  for (const location of rules.locationsOfSome(set)) {
    const whole = colocate(rules, set, location);
    const parts = found.filter(({ domain }) => domain.nodes.every((node) => location.nodes.includes(node)));
    if (whole && parts.every(({ count }) => count < whole.count)) found.push(whole);
  }
  return found;
}

export const colocationsOf = memoize((cluster: Cluster): readonly Colocation[] => {
  const sets = redundantSetsOf(cluster);
  if (sets.length === 0) return [];
  const rules = placementRulesOf(cluster);
  return sets.flatMap((set) => colocationsOfSet(rules, set));
});

export function rolesOfSets(shared: readonly Colocation[]): readonly Group[] {
  return rolesOf(distinct(shared.map(({ set }) => set)).flatMap(({ alternatives }) => alternatives.flat()));
}

/** Where every node fails in turn, one node of each rack and site stands for the others. */
export function oneInEachLocation(cluster: Cluster, shared: readonly Colocation[]): readonly Colocation[] {
  return [...groupBy(shared, ({ set }) => set).values()].flatMap((ofSet) =>
    unique(ofSet, ({ domain, count }) =>
      JSON.stringify([domain.nodes.map((node) => [siteOf(cluster, node), node.values.rack?.key]), count]),
    ),
  );
}

interface Placement {
  readonly owners: Map<Group, ClusterNode>;
  /** The memory that these roles add to each node, MB. */
  readonly added: Map<ClusterNode, number>;
}

/** Combines the colocations into few placements, because each placement costs a whole trial. */
export function placementsWith(cluster: Cluster, shared: readonly Colocation[]): readonly Owners[] {
  const placements: Placement[] = [];
  for (const { owners } of shared) {
    const nodes = distinct([...owners.values()]);
    const usedMb = (placement: Placement, node: ClusterNode): number => {
      const arriving = rolesOn(owners, node).filter((role) => !placement.owners.has(role));
      return (placement.added.get(node) ?? 0) + addedMb(node, arriving);
    };
    const hasSpace = (placement: Placement): boolean =>
      [...owners].every(([role, node]) => (placement.owners.get(role) ?? node) === node) &&
      nodes.every((node) => usedMb(placement, node) <= placementRulesOf(cluster).freeMbOf(node));
    const placement: Placement = placements.find(hasSpace) ?? { owners: new Map(), added: new Map() };
    if (placement.owners.size === 0) placements.push(placement);
    for (const node of nodes) placement.added.set(node, usedMb(placement, node));
    for (const [role, node] of owners) placement.owners.set(role, node);
  }
  return placements.map(({ owners }) => owners);
}

/** Returns the colocations that only have roles with these names. */
export function colocationsAmong(cluster: Cluster, roles: readonly { readonly name: string }[]): readonly Colocation[] {
  const names = new Set(roles.map(({ name }) => name));
  return colocationsOf(cluster).filter(({ owners }) => [...owners.keys()].every(({ name }) => names.has(name)));
}
