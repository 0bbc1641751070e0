/** Virtual machine load balancing: live migrations from full hosts to others. */
import { clusterBlocks } from '../../language/schema/cluster';
import { isAtLeast } from '../../language/schema/version';
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, machineMb } from '../../model/memory';
import { siteOf } from '../../model/sites';
import { memoize } from '../../util/memoize';
import { canMoveLive } from '../groups/live-migration';
import { mayMove, moveGroup, type MoveOrder } from '../groups/moves';
import { newRivalOn, wouldBreakAffinityRule } from '../placement/affinity';
import { neededMb } from '../questions/groups';
import { drawbackOf } from '../questions/networks';
import { reservedMb, takesGroups, uncommittedMb } from '../questions/nodes';
import { balancing, ruleDetails } from '../rules';
import { record, type Engine } from '../state/engine';
import { afterGroups, schedule } from '../state/planning';
import type { GroupRun, NodeRun } from '../state/records';

const { auto_balancer_mode, auto_balancer_level } = clusterBlocks.cluster.attributes;

/** When hosts are balanced: never, after a node has joined, or also periodically. */
export function balancingMode(cluster: Cluster): 'off' | 'on_join' | 'always' {
  if (!isAtLeast(cluster.version, balancing.since) || cluster.virtualMachines.all.length === 0) return 'off';
  return cluster.settings?.values.auto_balancer_mode ?? auto_balancer_mode.default;
}

/**
 * A host that takes groups, and its memory in MB: all of it, the part in use after all current moves, and the part that
 * may be in use.
 */
interface Host {
  readonly node: NodeRun;
  readonly totalMb: number;
  readonly usedMb: number;
  readonly allowedMb: number;
}

/** Returns the memory in MB that groups on their way to another node still have reserved on each owner. */
function leavingMb({ nodeList }: Engine): ReadonlyMap<NodeRun, number> {
  const sums = new Map<NodeRun, number>();
  for (const target of nodeList) {
    if (target.incoming.size === 0) continue;
    for (const group of target.incoming) {
      const { owner } = group;
      if (owner && owner !== target) sums.set(owner, (sums.get(owner) ?? 0) + reservedMb(group, owner));
    }
  }
  return sums;
}

function loadOf({ cluster }: Engine, node: NodeRun, leaving: ReadonlyMap<NodeRun, number>): Host {
  const totalMb = (node.node.values.memory ?? 0) / bytesPerMb;
  const level = cluster.settings?.values.auto_balancer_level ?? auto_balancer_level.default;
  const allowedMb = totalMb * (balancing.thresholds[level - 1] ?? 1);
  let usedMb = totalMb - uncommittedMb(node);
  if (usedMb > allowedMb) usedMb -= leaving.get(node) ?? 0;
  return { node, totalMb, usedMb, allowedMb };
}

function usedShare({ usedMb, totalMb }: Host): number {
  return usedMb / totalMb;
}

/** Returns the memory in MB that a host has to have spare for anything to move there. */
const smallestMachineMb = memoize((cluster: Cluster): number =>
  cluster.virtualMachines.all.reduce((least, one) => Math.min(least, machineMb(one)), Infinity),
);

/** A live migration that makes a full host less full. */
interface BalancingMove {
  readonly group: GroupRun;
  readonly from: Host;
  readonly target: NodeRun;
}

function balancingOrder(group: GroupRun, target: NodeRun): MoveOrder {
  const why = `Role ${group.subject.name} moves to ${target.subject.name} to balance the nodes`;
  return { target, mode: 'live', text: why, mayQueue: true };
}

/**
 * Returns the groups of a host that can move live: first those that are enough alone, the smallest first, then the
 * others, the largest first.
 */
function candidatesOn(engine: Engine, { node, usedMb, allowedMb }: Host): readonly GroupRun[] {
  const movable = [...node.groups]
    .filter((group) => !group.move && !group.live && !group.queued && canMoveLive(engine, group))
    .sort((left, right) => neededMb(left) - neededMb(right) || left.part.position - right.part.position);
  const isEnough = (group: GroupRun): boolean => usedMb - neededMb(group) <= allowedMb;
  const others = movable.filter((group) => !isEnough(group));
  return [...movable.filter(isEnough), ...others.sort((left, right) => neededMb(right) - neededMb(left))];
}

/**
 * Returns the next live migration to balance the hosts (rule `load-balancing`); undefined if none is needed or
 * possible.
 */
function nextBalancingMove(engine: Engine): BalancingMove | undefined {
  const leaving = leavingMb(engine);
  const hosts = engine.nodeList.filter(takesGroups).map((node) => loadOf(engine, node, leaving));
  const full = hosts.filter(({ usedMb, allowedMb }) => usedMb > allowedMb);
  if (full.length === 0 || full.length === hosts.length) return undefined;
  const leastMb = smallestMachineMb(engine.cluster);
  if (hosts.every(({ usedMb, allowedMb }) => allowedMb - usedMb < leastMb)) return undefined;
  const emptiest = hosts.toSorted((left, right) => usedShare(left) - usedShare(right));
  for (const from of full.toSorted((left, right) => usedShare(right) - usedShare(left))) {
    const site = siteOf(engine.cluster, from.node.node);
    const others = emptiest.filter(({ node }) => node !== from.node && siteOf(engine.cluster, node.node) === site);
    const spareMb = Math.max(...others.map(({ usedMb, allowedMb }) => allowedMb - usedMb));
    if (spareMb <= 0) continue;
    for (const group of candidatesOn(engine, from)) {
      if (neededMb(group) > spareMb) continue;
      const target = others.find(
        ({ node, usedMb, allowedMb }) =>
          usedMb + neededMb(group) <= allowedMb &&
          !newRivalOn(engine, group, node) &&
          !wouldBreakAffinityRule(engine, group, node) &&
          drawbackOf(engine, group, node) === undefined &&
          mayMove(engine, group, balancingOrder(group, node)),
      );
      if (target) return { group, from, target: target.node };
    }
  }
  return undefined;
}

/**
 * Moves virtual machines live from full hosts to others, until no host is too full or no other host can take more. A
 * periodic review has no cause.
 */
function balanceHosts(engine: Engine, cause: number | null): void {
  if (!engine.running) return;
  const events = new Map<NodeRun, number>();
  for (let next = nextBalancingMove(engine); next; next = nextBalancingMove(engine)) {
    const { group, from, target } = next;
    const event = events.get(from.node) ?? recordFullHost(engine, from, cause);
    events.set(from.node, event);
    moveGroup(engine, group, balancingOrder(group, target), event);
  }
}

function recordFullHost(engine: Engine, host: Host, cause: number | null): number {
  const { subject } = host.node;
  const percent = (mb: number): string => `${Math.round((100 * mb) / host.totalMb)} %`;
  return record(engine, {
    kind: 'node',
    code: 'load_balancing',
    subject,
    node: subject.name,
    cause,
    text: `${subject.name} uses ${percent(host.usedMb)} of its memory, more than ${percent(host.allowedMb)}: virtual machines move to other nodes`,
    details: ruleDetails['load-balancing'],
  });
}

/** Balances the hosts after a node has joined, once the groups that waited for it are placed. */
export function balanceAfterJoin(engine: Engine, cause: number): void {
  if (balancingMode(engine.cluster) === 'off') return;
  schedule(engine, 0, afterGroups(engine), () => {
    balanceHosts(engine, cause);
  });
}

/** Plans to balance the hosts periodically. This alone does not keep a run going while there is nothing to move. */
export function balancePeriodically(engine: Engine): void {
  if (balancingMode(engine.cluster) !== 'always') return;
  const rank = afterGroups(engine);
  const balance = (): void => {
    balanceHosts(engine, null);
    balancePeriodically(engine);
  };
  engine.queue.add(engine.now + balancing.interval, rank, balance, {
    text: undefined,
    settled: () => !engine.running || nextBalancingMove(engine) === undefined,
  });
}
