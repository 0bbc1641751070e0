/**
 * Which groups are kept apart or together: anti-affinity classes and affinity rules. A rival is a group of the same
 * anti-affinity class.
 */
import type { ClusterNode } from '../../model/elements';
import { faultDomainOf } from '../../model/sites';
import { destinationOf, givenUpResources, isActive } from '../questions/groups';
import { isUp } from '../questions/nodes';
import type { RivalNodes } from '../questions/obstacles';
import type { Engine } from '../state/engine';
import type { GroupRun, NodeRun } from '../state/records';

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

/** Returns the nodes in the fault domain that a group is in, or moves to. One whose node is down is placed too, and has none. */
function faultDomainAround({ cluster, nodeList }: Engine, group: GroupRun): readonly NodeRun[] {
  const home = destinationOf(group);
  if (!home || !(isUp(home) || group.unmonitored)) return [];
  const domain = faultDomainOf(cluster, home.node);
  return nodeList.filter(({ node }) => faultDomainOf(cluster, node) === domain);
}

const noRivals: RivalNodes = { avoided: new Set(), excluded: new Set() };

/**
 * Returns the nodes on which the group would meet a rival, now or after its move (*Group Common Properties*). A move to
 * a named node obeys only what is enforced.
 */
export function nodesOfRivals(
  engine: Engine,
  group: GroupRun,
  obeys: 'all' | 'enforced' = 'all',
  classes = group.part.antiAffinityClasses,
): RivalNodes {
  if (classes.length === 0) return noRivals;
  const avoided = new Set<NodeRun>();
  const excluded = new Set<NodeRun>();
  for (const { members, isEnforced, separates } of classes) {
    if (!isEnforced && obeys === 'enforced') continue;
    const nodes = isEnforced ? excluded : avoided;
    for (const key of members) {
      const rival = key === group.part.group.key ? undefined : engine.groups.get(key);
      if (!rival) continue;
      // A preempted group keeps others of its class off the node until it is offline.
      const isStopping = isEnforced && rival.queued && rival.resources.some(isActive);
      if (!isStopping && !countsForAffinity(rival)) continue;
      if (rival.owner) nodes.add(rival.owner);
      const target = rival.move?.target ?? rival.live?.target;
      if (target) nodes.add(target);
      if (separates === 'fault domains') for (const node of faultDomainAround(engine, rival)) nodes.add(node);
    }
  }
  return { avoided, excluded };
}

/** Returns a group of the same anti-affinity class that will be on the node after all current moves. */
function rivalOn(engine: Engine, { part }: GroupRun, node: NodeRun): GroupRun | undefined {
  for (const { members } of part.antiAffinityClasses) {
    for (const key of members) {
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

/** Checks whether an enforced class or a strict rule keeps the group off a node. */
export function violatesAntiAffinity(engine: Engine, group: GroupRun, node: NodeRun): boolean {
  return nodesOfRivals(engine, group, 'enforced').excluded.has(node);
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
  if (violatesAntiAffinity(engine, group, node)) return true;
  return misplacedFor(engine, group, node) > misplacedFor(engine, group, group.owner);
}
