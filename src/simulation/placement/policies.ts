/** How each version of Windows chooses among the nodes that can take a group. */
import type { PlacementPolicy } from '../../model/profile';
import { siteOf } from '../../model/sites';
import type { PlacementTrigger } from '../../run/placements';
import type { RankReason } from '../../run/trace';
import { availableMb, nodesAfter } from '../questions/nodes';
import type { RuleId } from '../rules';
import type { Engine } from '../state/engine';
import type { GroupRun, NodeRun } from '../state/records';

interface Choice {
  readonly target: NodeRun | undefined;
  /** The assumption that decided, if one did. */
  readonly rule: RuleId | undefined;
}

/** Whether the node list alone decides before 2012. */
function followsNodeList({ part }: GroupRun, trigger: PlacementTrigger): boolean {
  return trigger === 'resource failure' || (part.group.values.preferred_owners ?? []).length > 0;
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

type Policy = (engine: Engine, group: GroupRun, trigger: PlacementTrigger, nodes: readonly NodeRun[]) => Choice;

/** The policy of 2008: the next node in the node list. */
const nextInList: Policy = (engine, group, trigger, nodes) => {
  const failure = trigger === 'resource failure' || trigger === 'node failure';
  const target = firstIn(failure ? afterOwner(engine, group) : nodeListOf(engine, group), nodes);
  const byChance = !followsNodeList(group, trigger) && nodes.length > 1;
  return { target, rule: byChance ? 'next-by-number' : undefined };
};

/** Returns how many groups a node owns or will own, without the group that is being placed. */
function groupCount(node: NodeRun, { owner }: GroupRun): number {
  return node.groups.size + node.incoming.size - (owner === node ? 1 : 0);
}

/** The policy of 2008 R2: without preferred owners, the node with the fewest groups. */
const fewestGroups: Policy = (engine, group, trigger, nodes) => {
  if (followsNodeList(group, trigger)) return nextInList(engine, group, trigger, nodes);
  const least = Math.min(...nodes.map((node) => groupCount(node, group)));
  const equals = nodes.filter((node) => groupCount(node, group) === least);
  const rule = equals.length > 1 ? 'fewest-groups-tie' : undefined;
  return { target: firstIn(afterOwner(engine, group), equals), rule };
};

interface Criterion {
  readonly name: RankReason;
  /** Rates a node for a group; lower is better. */
  readonly rate: (group: GroupRun, node: NodeRun) => number;
}

function preferenceOf({ part: { preferred } }: GroupRun, { position }: NodeRun): number {
  const index = preferred.indexOf(position);
  return index < 0 ? preferred.length : index;
}

const fewestRoles: Criterion = { name: 'roles', rate: (group, node) => groupCount(node, group) };

/** The criteria from 2012 on, most important first. */
const ranking: readonly Criterion[] = [
  { name: 'preferred_owners', rate: preferenceOf },
  { name: 'memory', rate: (group, node) => -availableMb(group, node) },
  fewestRoles,
  { name: 'node_number', rate: (_, { node }) => node.id },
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
  for (const { rate } of criteria) {
    const difference = rate(group, node) - rate(group, other);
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
  const inSite = (name: RankReason, site: string | undefined): readonly Criterion[] =>
    site === undefined ? [] : [{ name, rate: (_, { node }) => (siteOf(cluster, node) === site ? 0 : 1) }];
  return [...inSite('site', home), ...inSite('preferred_site', preferred)];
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
export function chooseByPolicy(
  engine: Engine,
  group: GroupRun,
  trigger: PlacementTrigger,
  nodes: readonly NodeRun[],
): Choice {
  if (nodes.length === 0) return { target: undefined, rule: undefined };
  return policies[engine.cluster.profile.placement](engine, group, trigger, nodes);
}

/** Returns the best of some nodes by the ranking of 2012 and later. */
export function bestNodeOf(engine: Engine, group: GroupRun, nodes: readonly NodeRun[]): NodeRun | undefined {
  return best(group, nodes, [...siteCriteria(engine, group), ...ranking]);
}

/** Returns a function that says why the policy has ranked a node below the one that it has selected. */
export function rankReasons(
  engine: Engine,
  group: GroupRun,
  trigger: PlacementTrigger,
  target: NodeRun,
): (node: NodeRun) => RankReason {
  const policy = engine.cluster.profile.placement;
  if (policy !== 'ranked' && followsNodeList(group, trigger)) return () => 'node_list';
  const criteria =
    policy === 'ranked'
      ? [...siteCriteria(engine, group), ...ranking]
      : policy === 'fewest_groups'
        ? [fewestRoles]
        : [];
  return (node) => criteria.find(({ rate }) => rate(group, node) !== rate(group, target))?.name ?? 'node_number';
}
