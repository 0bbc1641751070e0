/** Which of the possible nodes is the best for a group: preferred owners, sites, free memory and affinity. */
import type { ClusterNode } from '../../model/elements';
import type { PlacementPolicy } from '../../model/profile';
import { faultDomainOf, siteOf } from '../../model/sites';
import type { Trigger } from '../../run/placements';
import type { Rejection } from '../../run/trace';
import { destinationOf, givenUpResources, isActive, isAntiAffinityEnforced } from '../questions/groups';
import { hasNetworkFaults, lostProtectedNetwork } from '../questions/networks';
import { availableMb, isUp, nodesAfter } from '../questions/nodes';
import type { RuleId } from '../rules';
import type { Engine } from '../state/engine';
import type { GroupRun, NodeRun } from '../state/records';

interface Choice {
  readonly target: NodeRun | undefined;
  /** The assumption that decided, if one did. */
  readonly rule: RuleId | undefined;
}

function hasPreferred({ part }: GroupRun): boolean {
  return (part.group.values.preferred_owners ?? []).length > 0;
}

/**
 * Returns the node list of a group: preferred owners first, then all other nodes by number (*Failover behavior on
 * clusters of three or more nodes*).
 */
export function nodeListOf({ nodeList }: Engine, { part }: GroupRun): readonly NodeRun[] {
  if (part.preferred.length === 0) return nodeList;
  const preferred = part.preferred.map((position) => nodeList[position]).filter((node) => node !== undefined);
  return [...new Set([...preferred, ...nodeList])];
}

/** Returns the nodes that follow the owner in the node list, then those before it. */
function afterOwner(engine: Engine, group: GroupRun): readonly NodeRun[] {
  return nodesAfter(nodeListOf(engine, group), group.owner);
}

function firstIn(list: readonly NodeRun[], nodes: readonly NodeRun[]): NodeRun | undefined {
  return list.find((node) => nodes.includes(node));
}

type Policy = (engine: Engine, group: GroupRun, trigger: Trigger, nodes: readonly NodeRun[]) => Choice;

/** The policy of 2008: the next node in the node list. */
const nextInList: Policy = (engine, group, trigger, nodes) => {
  const failure = trigger === 'resource failure' || trigger === 'node failure';
  const target = firstIn(failure ? afterOwner(engine, group) : nodeListOf(engine, group), nodes);
  const byChance = !hasPreferred(group) && trigger !== 'resource failure' && nodes.length > 1;
  return { target, rule: byChance ? 'next-by-number' : undefined };
};

/** Returns how many groups a node owns or will own, without the group that is being placed. */
function groupCount(node: NodeRun, { owner }: GroupRun): number {
  return node.groups.size + node.incoming.size - (owner === node ? 1 : 0);
}

/** The policy of 2008 R2: without preferred owners, the node with the fewest groups. */
const fewestGroups: Policy = (engine, group, trigger, nodes) => {
  if (hasPreferred(group) || trigger === 'resource failure') return nextInList(engine, group, trigger, nodes);
  const least = Math.min(...nodes.map((node) => groupCount(node, group)));
  const equals = nodes.filter((node) => groupCount(node, group) === least);
  const rule = equals.length > 1 ? 'fewest-groups-tie' : undefined;
  return { target: firstIn(afterOwner(engine, group), equals), rule };
};

/** Rates a node for a group; lower is better. */
type Criterion = (group: GroupRun, node: NodeRun) => number;

const preferredFirst: Criterion = ({ part: { preferred } }, { position }) => {
  const place = preferred.indexOf(position);
  return place < 0 ? preferred.length : place;
};

/** The criteria from 2012 on, most important first. */
const ranking: readonly Criterion[] = [
  preferredFirst,
  (group, node) => -availableMb(group, node),
  (group, node) => groupCount(node, group),
  (_, { node }) => node.id,
];

/** The criteria if no preferred owner is among the nodes. */
const unpreferred = ranking.slice(1);

function firstPreferred({ nodeList }: Engine, { part }: GroupRun, nodes: readonly NodeRun[]): NodeRun | undefined {
  for (const preferred of part.preferred) {
    const node = nodeList[preferred];
    if (node && nodes.includes(node)) return node;
  }
  return undefined;
}

/** Checks whether a node is better than another by the first criterion in which they differ. */
function isBetter(group: GroupRun, node: NodeRun, other: NodeRun, criteria: readonly Criterion[]): boolean {
  for (const criterion of criteria) {
    const difference = criterion(group, node) - criterion(group, other);
    if (difference !== 0) return difference < 0;
  }
  return false;
}

/** Returns the best node; the first of them if several are equal. */
function best(group: GroupRun, nodes: readonly NodeRun[], criteria: readonly Criterion[]): NodeRun | undefined {
  let found: NodeRun | undefined;
  for (const node of nodes) if (!found || isBetter(group, node, found, criteria)) found = node;
  return found;
}

/**
 * Returns the criteria for sites, which come first: the site of the owner, then the preferred site of the group. A
 * waiting group still has its failed owner.
 */
function siteCriteria(engine: Engine, group: GroupRun): readonly Criterion[] {
  if (!engine.cluster.profile.sites || engine.cluster.sites.all.length === 0) return [];
  const home = group.owner && siteOf(engine.cluster, group.owner.node);
  const { cluster } = engine;
  const preferred = (group.part.group.values.preferred_site ?? cluster.settings?.values.preferred_site)?.key;
  return [home, preferred]
    .filter((site) => site !== undefined)
    .map(
      (site): Criterion =>
        (_, { node }) =>
          siteOf(engine.cluster, node) === site ? 0 : 1,
    );
}

/** The policy from 2012 on: by site, then by `ranking`. */
const ranked: Policy = (engine, group, _trigger, nodes) => {
  const usual = firstPreferred(engine, group, nodes) ?? best(group, nodes, unpreferred);
  const sites = siteCriteria(engine, group);
  const target = sites.length === 0 ? usual : best(group, nodes, [...sites, ...ranking]);
  if (target !== usual) return { target, rule: 'same-site-first' };
  return { target, rule: nodes.length > 1 ? 'ranked-2012' : undefined };
};

const policies: Readonly<Record<PlacementPolicy, Policy>> = {
  next_in_list: nextInList,
  fewest_groups: fewestGroups,
  ranked,
};

/** Returns the node that the policy of the version selects; undefined if no node can take the group. */
export function chooseByPolicy(engine: Engine, group: GroupRun, trigger: Trigger, nodes: readonly NodeRun[]): Choice {
  if (nodes.length === 0) return { target: undefined, rule: undefined };
  return policies[engine.cluster.profile.placement](engine, group, trigger, nodes);
}

/** Returns the best of some nodes by the ranking of 2012 and later. */
export function bestNodeOf(engine: Engine, group: GroupRun, nodes: readonly NodeRun[]): NodeRun | undefined {
  return best(group, nodes, [...siteCriteria(engine, group), ...ranking]);
}

/**
 * Checks whether a group counts for anti-affinity: it runs on its node or will. For a group with virtual machines only
 * these count.
 */
function countsForAffinity(group: GroupRun): boolean {
  if (group.queued) return false;
  const gone = givenUpResources(group);
  const { machines, resources } = group;
  return (machines.length > 0 ? machines : resources).some(
    (one) => one.state === 'online' || (one.wanted && !gone.has(one)),
  );
}

/** Returns the nodes that own a group of the same anti-affinity class, or will (*Group Common Properties*). */
export function nodesOfRivals(engine: Engine, group: GroupRun): ReadonlySet<NodeRun> {
  const nodes = new Set<NodeRun>();
  for (const rivals of group.part.antiAffinityClasses) {
    for (const key of rivals) {
      const rival = key === group.part.group.key ? undefined : engine.groups.get(key);
      if (!rival) continue;
      // A preempted group keeps others of its class off the node until it is offline.
      if (rival.queued && rival.owner && isAntiAffinityEnforced(engine) && rival.resources.some(isActive))
        nodes.add(rival.owner);
      if (!countsForAffinity(rival)) continue;
      if (rival.owner) nodes.add(rival.owner);
      const target = rival.move?.target ?? rival.live?.target;
      if (target) nodes.add(target);
    }
  }
  return nodes;
}

/** Returns a group of the same anti-affinity class that will be on the node after all current moves. */
function rivalOn(engine: Engine, { part }: GroupRun, node: NodeRun): GroupRun | undefined {
  for (const keys of part.antiAffinityClasses) {
    for (const key of keys) {
      const rival = key === part.group.key ? undefined : engine.groups.get(key);
      if (rival && countsForAffinity(rival) && destinationOf(rival) === node) return rival;
    }
  }
  return undefined;
}

/**
 * Returns a group of the same anti-affinity class with which this one would share the node; undefined if it shares its
 * own node with one, too.
 */
export function newRivalOn(engine: Engine, group: GroupRun, node: NodeRun): GroupRun | undefined {
  const rival = rivalOn(engine, group, node);
  return rival && group.owner && rivalOn(engine, group, group.owner) ? undefined : rival;
}

/** Checks whether enforced anti-affinity keeps the group from starting on its owner. */
export function violatesAntiAffinity(engine: Engine, group: GroupRun): boolean {
  const { owner, part } = group;
  return (
    owner !== undefined &&
    part.antiAffinityClasses.length > 0 &&
    isAntiAffinityEnforced(engine) &&
    nodesOfRivals(engine, group).has(owner)
  );
}

/**
 * Returns how many groups are in the wrong place for the affinity rules of this group, if it is on the node. Groups on
 * nodes that are down do not count: they are placed too.
 */
function misplacedFor(engine: Engine, group: GroupRun, { node }: NodeRun): number {
  const { cluster, groups } = engine;
  let misplaced = 0;
  for (const { values } of group.part.affinityRules) {
    const { kind, groups: refs = [] } = values;
    if (kind === undefined) continue;
    const isAboutNodes = kind === 'same_node' || kind === 'different_node';
    const placeOf = (one: ClusterNode): string | undefined => (isAboutNodes ? one.key : faultDomainOf(cluster, one));
    for (const { key } of refs) {
      const other = key === group.part.group.key ? undefined : groups.get(key);
      const home = other && countsForAffinity(other) ? destinationOf(other) : undefined;
      if (!home || !isUp(home)) continue;
      if ((placeOf(home.node) === placeOf(node)) === kind.startsWith('different')) misplaced += 1;
    }
  }
  return misplaced;
}

/**
 * Returns the nodes on which the affinity rules of the group hold, or else those that come closest (rule
 * `affinity-rules`).
 */
export function nodesByAffinityRules(engine: Engine, group: GroupRun, nodes: readonly NodeRun[]): readonly NodeRun[] {
  const misplaced = nodes.map((node) => misplacedFor(engine, group, node));
  const least = Math.min(...misplaced);
  return nodes.filter((_, index) => misplaced[index] === least);
}

/** Checks whether a move from its owner to the node would break an affinity rule of the group. */
export function wouldBreakAffinityRule(engine: Engine, group: GroupRun, node: NodeRun): boolean {
  if (group.part.affinityRules.length === 0 || !group.owner) return false;
  return misplacedFor(engine, group, node) > misplacedFor(engine, group, group.owner);
}

/** Why a group avoids a node that could take it. */
interface Drawback {
  readonly rejection: Rejection;
  readonly rule: RuleId;
  readonly text: string;
}

/** Returns why a group avoids a node that could take it; undefined if it does not. */
export function drawbackOf(engine: Engine, { machines }: GroupRun, node: NodeRun): Drawback | undefined {
  const lost = lostProtectedNetwork(engine, machines, node);
  if (!lost) return undefined;
  const text = `${node.subject.name} has lost network ${lost.name}`;
  return { rejection: 'no_network', rule: 'leaves-lost-network', text };
}

const noDrawbacks: ReadonlyMap<NodeRun, Drawback> = new Map();

/** Returns the nodes that the group avoids, if there are others. */
export function avoidedNodes(
  engine: Engine,
  group: GroupRun,
  nodes: readonly NodeRun[],
): ReadonlyMap<NodeRun, Drawback> {
  // Every drawback needs a network fault, and this is asked for each placement.
  if (!hasNetworkFaults(engine)) return noDrawbacks;
  let avoided: Map<NodeRun, Drawback> | undefined;
  for (const node of nodes) {
    const drawback = drawbackOf(engine, group, node);
    if (drawback) avoided = (avoided ?? new Map<NodeRun, Drawback>()).set(node, drawback);
  }
  return avoided && avoided.size < nodes.length ? avoided : noDrawbacks;
}
