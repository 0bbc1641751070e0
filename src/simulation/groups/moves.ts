/**
 * A requested move, by an administrator or for a drain, a failback or load balancing: it is planned, then refused with a
 * reason or begun.
 */
import { isConnected } from '../../model/networks';
import { missingSwitch } from '../../model/virtual-switches';
import { isRefusalCode } from '../../run/causes';
import type { WaitReason, Reason } from '../../run/waits';
import { newRivalOn } from '../placement/affinity';
import { placeGroup, recordPlacement, rejectionOf, whyNoOtherNode, type Placement } from '../placement/placement';
import { refusalCauses } from '../placement/refusals';
import { describeRejection, whyUnplaced } from '../placement/unplaced';
import { drawbackOf, inContact } from '../questions/networks';
import { hasLostAllContact, isUp, waitsToJoin } from '../questions/nodes';
import { addressObstacle, liveObstacle, networkObstacle, suitsProcessors } from '../questions/obstacles';
import { whyNoPartner, whyNotPrimary, type FailoverMode } from '../questions/replicas';
import { record, type Engine } from '../state/engine';
import { cancel } from '../state/planning';
import { noNodes, type GroupRun, type MoveReason, type NodeRun } from '../state/records';
import { beginLiveMigration, canMoveLive, hasFreeMigrationSlot, whyNotLive } from './live-migration';
import { beginMove } from './ownership';
import { stopWaiting } from './waiting';

/** A request to move a group, by an administrator or by the cluster. */
export interface MoveOrder {
  /** Undefined for the best possible node. */
  readonly target: NodeRun | undefined;
  readonly mode: 'live' | 'quick' | undefined;
  /** The text of the event, if the cluster requests the move. */
  readonly text?: string;
  /** The group fails back by itself, without an order. */
  readonly isFailback?: boolean;
  /** The move is part of a drain, or of its failback. */
  readonly isOfDrain?: boolean;
  /** Waits in the queue of live migrations even if an administrator's order would be refused. */
  readonly mayQueue?: boolean;
  /** How an availability group changes its primary; `automatic` by default. */
  readonly failoverMode?: FailoverMode;
}

/** Why a group cannot be moved: with the decision if nodes were considered, or with what its target lacks. */
interface Refusal {
  readonly why: string;
  readonly placement?: Placement;
  readonly reason?: WaitReason;
  readonly lacksFile?: string | undefined;
}

/** A move that can begin. */
interface Plan {
  readonly target: NodeRun;
  readonly live: boolean;
  readonly placement: Placement;
}

function refuseMove(engine: Engine, group: GroupRun, order: MoveOrder, refusal: Refusal, cause: number): void {
  const { subject, owner } = group;
  const { why, placement, reason, lacksFile } = refusal;
  const what = order.isFailback ? `Role ${subject.name} does not fail back` : `Role ${subject.name} cannot be moved`;
  const text = `${what}: ${why}`;
  if (placement) {
    recordPlacement(engine, group, placement, { cause, text });
    return;
  }
  record(engine, {
    kind: 'group',
    code: 'refused',
    subject,
    node: owner?.subject.name,
    cause,
    text,
    details: { refused: true, ...(reason && { reason }), ...(lacksFile && { lacks_file: lacksFile }) },
  });
}

/** Returns what a node lacks by design for the virtual machines and IP addresses of the group; undefined if nothing. */
function unpluggedText({ cluster }: Engine, { resources }: GroupRun, { node }: NodeRun): string | undefined {
  const names = resources.flatMap(({ part }) => part.machine?.values.virtual_switches ?? []);
  const missing = names.map((name) => missingSwitch(cluster, node, name)).find((why) => why !== undefined);
  if (missing !== undefined) return missing;
  const address = resources.find(({ part: { network } }) => network && !isConnected(node, network));
  const network = address?.part.network?.name;
  return address && network && `is not connected to network ${network}, which ${address.subject.name} is in`;
}

/** Returns why the placement has not selected the named node, or any. */
function whyNot(engine: Engine, group: GroupRun, placement: Placement, { target, failoverMode }: MoveOrder): string {
  if (!target) return whyNoPartner(engine, group, failoverMode) ?? whyNoOtherNode(placement);
  const reason = rejectionOf(group, placement, target) ?? 'ranked_lower';
  if (reason === 'down' && waitsToJoin(target)) return `${target.subject.name} runs, but has not joined the cluster`;
  const missing = reason === 'no_network' ? unpluggedText(engine, group, target) : undefined;
  const why = missing === undefined ? describeRejection(reason) : `it ${missing}`;
  return `${target.subject.name} cannot run the role because ${why}`;
}

/**
 * Returns why the group cannot be moved now, whatever the target. A group whose owner was removed from the membership
 * can be taken over.
 */
function obstacleOnOwner(engine: Engine, group: GroupRun): string | undefined {
  const { owner, move, live, unmonitored } = group;
  if (!engine.running) return 'the cluster is not running';
  if (move || live) return 'it is already being moved';
  if (owner && isUp(owner))
    return hasLostAllContact(engine, owner)
      ? `${owner.subject.name} cannot communicate with the other nodes`
      : undefined;
  if (unmonitored) return `it is unmonitored on ${owner?.subject.name ?? 'its node'} until its resiliency period ends`;
  return owner?.member ? 'its owner node is down, but the cluster has not detected this yet' : undefined;
}

function placeForMove(engine: Engine, group: GroupRun, { target, failoverMode }: MoveOrder, live: boolean): Placement {
  const { owner } = group;
  const suits = (node: NodeRun): boolean =>
    !owner || (live ? liveObstacle(engine, group, owner, node) === undefined : suitsProcessors(group, owner, node));
  return placeGroup(engine, group, {
    trigger: 'best possible',
    tried: owner ? [owner] : noNodes,
    failoverMode,
    ...(target ? { named: target } : { suits }),
  });
}

/** Returns why the virtual machines of the group cannot keep running while they move to the selected node. */
function obstacleToLiveMigration(
  engine: Engine,
  group: GroupRun,
  target: NodeRun,
  waits: boolean,
): Refusal | undefined {
  const { owner } = group;
  if (!owner) return undefined;
  const obstacle = liveObstacle(engine, group, owner, target);
  if (obstacle) {
    const why = `live migration to ${target.subject.name} is not possible because ${obstacle.text}`;
    return { why, reason: obstacle.why, lacksFile: obstacle.resource };
  }
  if (waits || engine.cluster.profile.queuesLiveMigrations || hasFreeMigrationSlot(engine, owner, target))
    return undefined;
  const names = `${owner.subject.name} and ${target.subject.name}`;
  return { why: `another live migration is in progress between ${names}` };
}

/** Returns why the group does not fail back although an administrator could move it. */
function obstacleToFailback(engine: Engine, group: GroupRun, { isFailback, target }: MoveOrder): string | undefined {
  const { owner } = group;
  if (!isFailback || !target || !owner) return undefined;
  const { name } = target.subject;
  const rival = newRivalOn(engine, group, target);
  if (rival) return `it is to be kept apart from ${rival.subject.name}, which is on ${name} or moving there`;
  if (!inContact(engine, owner, target)) return `${owner.subject.name} cannot communicate with ${name}`;
  const drawback = drawbackOf(engine, group, owner) ? undefined : drawbackOf(engine, group, target);
  if (drawback) return drawback.text;
  const needed = group.resources.filter(({ part }) => !part.staysOfflineOn(target.node));
  return needed.map((one) => addressObstacle(engine, one, target)?.text).find((text) => text !== undefined);
}

/** Returns the move that the request leads to, or why there is none. */
function planMove(engine: Engine, group: GroupRun, order: MoveOrder): Plan | Refusal {
  const why = obstacleOnOwner(engine, group) ?? obstacleToFailback(engine, group, order);
  if (why !== undefined) return engine.running ? { why } : { why, reason: 'quorum' };
  const replicaProblem = order.target && whyNotPrimary(engine, group, order.target, order.failoverMode);
  if (replicaProblem !== undefined) return { why: replicaProblem, reason: 'no_replica' };
  const live = order.mode !== 'quick' && canMoveLive(engine, group);
  if (order.mode === 'live' && !live)
    return { why: `live migration is not possible because ${whyNotLive(engine, group)}` };
  const placement = placeForMove(engine, group, order, live);
  const { target } = placement;
  if (!target) return { why: whyNot(engine, group, placement, order), placement };
  // Only an administrator can order a quick migration to a node without the network.
  const lost = !live && !order.target && networkObstacle(engine, group, target);
  if (lost) return { why: lost.text, reason: lost.why };
  const obstacle = live ? obstacleToLiveMigration(engine, group, target, order.mayQueue ?? false) : undefined;
  return obstacle ?? { target, live, placement };
}

/** Returns why no node takes the group in a move to the best possible one; undefined if nodes are not the obstacle. */
export function whyNotMoved(engine: Engine, group: GroupRun, order: MoveOrder): Reason | undefined {
  const plan = planMove(engine, group, order);
  const { owner } = group;
  if (!('why' in plan) || !owner) return undefined;
  if (plan.placement) return whyUnplaced(engine, group, plan.placement);
  if (plan.reason === undefined) return undefined;
  if (plan.reason !== 'other_processors' && !isRefusalCode(plan.reason)) return { why: 'failed', detail: plan.why };
  const placement = placeForMove(engine, group, order, true);
  const refusals = engine.nodeList.flatMap((node) => {
    const rejection = rejectionOf(group, placement, node);
    const why = rejection && rejection !== 'ranked_lower' ? rejection : liveObstacle(engine, group, owner, node)?.why;
    return why ? { node, why } : [];
  });
  return { why: plan.reason, causes: refusalCauses(engine, group, refusals) };
}

/** Checks whether the group could be moved now. */
export function mayMove(engine: Engine, group: GroupRun, order: MoveOrder): boolean {
  return !('why' in planMove(engine, group, order));
}

/** Returns the node that the group would move to now; undefined if it cannot be moved. */
export function targetOfMove(engine: Engine, group: GroupRun, order: MoveOrder): NodeRun | undefined {
  const plan = planMove(engine, group, order);
  return 'why' in plan ? undefined : plan.target;
}

/** Before live migration, there was no type of migration to choose: each move took the offline action. */
function isQuickMigration({ cluster }: Engine, { mode }: MoveOrder): boolean {
  return mode === 'quick' && cluster.profile.liveMigration;
}

function reasonOf({ isOfDrain, target }: MoveOrder): MoveReason {
  if (isOfDrain) return target ? 'return' : 'drain';
  return target ? 'order' : 'placement';
}

/**
 * Moves a group to a named node or the best possible one: live if possible, otherwise by quick migration. A refused
 * move is an event.
 */
export function moveGroup(engine: Engine, group: GroupRun, order: MoveOrder, cause: number): void {
  const plan = planMove(engine, group, order);
  if ('why' in plan) {
    refuseMove(engine, group, order, plan, cause);
    return;
  }
  const { target, live, placement } = plan;
  const text = order.text ?? `Role ${group.subject.name} is moved to ${target.subject.name}`;
  const sets = stopWaiting(group);
  const event = recordPlacement(engine, group, placement, { cause, text, sets });
  cancel(group.nextPlacement);
  group.tried = noNodes;
  if (live) beginLiveMigration(engine, group, target, event);
  else beginMove(engine, group, target, event, reasonOf(order), isQuickMigration(engine, order));
}
