/** Keeps the memory that groups have reserved and use up to date, on each group and as sums on each node. */
import { givenUpResources, isActive, usedMb } from '../questions/groups';
import type { GroupRun, NodeRun, Reservation, ResourceRun } from '../state/records';

function computeNeededMb({ machines }: GroupRun): number {
  let sum = 0;
  for (const machine of machines) if (machine.wanted || isActive(machine)) sum += machine.part.memoryMb;
  return sum;
}

/** Returns the part that is not needed for now: that of virtual machines among `givenUp`. */
function computeIdleMb({ machines }: GroupRun, givenUp: ReadonlySet<ResourceRun>): number {
  if (givenUp.size === 0) return 0;
  let sum = 0;
  for (const machine of machines) if (machine.wanted && givenUp.has(machine)) sum += machine.part.memoryMb;
  return sum;
}

function countToStart({ machines }: GroupRun): number {
  let count = 0;
  for (const machine of machines) if (machine.wanted && !isActive(machine)) count += 1;
  return count;
}

function add(node: NodeRun | undefined, committedMb: number, usedMb: number): void {
  if (!node) return;
  node.committedMb += committedMb;
  node.usedMb += usedMb;
}

/**
 * Subtracts amounts. Adding negative ones would be shorter, but -0 is not a small integer, and sums with it are slow.
 */
function subtract(node: NodeRun | undefined, committedMb: number, usedMb: number): void {
  if (!node) return;
  node.committedMb -= committedMb;
  node.usedMb -= usedMb;
}

function addToPriority(node: NodeRun | undefined, priority: number, committedMb: number): void {
  if (!node || committedMb === 0) return;
  const { byPriority } = node;
  byPriority.set(priority, (byPriority.get(priority) ?? 0) + committedMb);
}

/**
 * Updates the memory that a group has reserved on its owner and on the target of its move. Called after every change
 * of owner, target or state, so that the free memory of a node is known without visiting its groups.
 */
export function updateReservation(group: GroupRun): void {
  const { owner, move, live, reservation } = group;
  const destination = move?.target ?? live?.target;
  const target = destination === owner ? undefined : destination;
  const needed = computeNeededMb(group);
  const givenUp = givenUpResources(group);
  group.hasGivenUpResources = givenUp.size > 0;
  const idle = computeIdleMb(group, givenUp);
  const targetCommitted = group.queued ? 0 : needed;
  const used = usedMb(group);
  // A group that has gone offline during a move needs no more memory on its owner.
  const committed = group.queued || (target && move && used === 0) ? 0 : needed - idle;
  const targetUsed = live ? used : 0;
  // Memory that is reserved and not used yet belongs to virtual machines that are about to start.
  const toStart = committed > used ? countToStart(group) : 0;
  // On the nodes, the old values are replaced by the new ones.
  if (reservation.owner !== owner || reservation.machinesToStart !== toStart) {
    if (reservation.owner) reservation.owner.machinesToStart -= reservation.machinesToStart;
    if (owner) owner.machinesToStart += toStart;
    reservation.machinesToStart = toStart;
  }
  if (reservation.owner) reservation.owner.revision += 1;
  if (reservation.owner !== owner || reservation.committedMb !== committed) {
    addToPriority(reservation.owner, group.part.priority, -reservation.committedMb);
    addToPriority(owner, group.part.priority, committed);
    if (owner) owner.revision += 1;
  }
  if (
    (reservation.target ?? target) &&
    (reservation.target !== target || reservation.targetCommittedMb !== targetCommitted)
  ) {
    addToPriority(reservation.target, group.part.priority, -reservation.targetCommittedMb);
    addToPriority(target, group.part.priority, targetCommitted);
    if (reservation.target) reservation.target.revision += 1;
    if (target) target.revision += 1;
  }
  subtract(reservation.owner, reservation.committedMb, reservation.usedMb);
  subtract(reservation.target, reservation.targetCommittedMb, reservation.targetUsedMb);
  add(owner, committed, used);
  add(target, targetCommitted, targetUsed);
  reservation.owner = owner;
  reservation.target = target;
  reservation.neededMb = needed;
  reservation.idleMb = idle;
  reservation.committedMb = committed;
  reservation.targetCommittedMb = targetCommitted;
  reservation.usedMb = used;
  reservation.targetUsedMb = targetUsed;
  reservation.revision += 1;
}

/** Handles a new state of a resource that uses no memory: results computed for the group and its node are outdated. */
export function increaseRevisions({ reservation }: GroupRun): void {
  reservation.revision += 1;
  if (reservation.owner) reservation.owner.revision += 1;
}

/** Returns the reservations of a new group. */
export function noReservation(): Reservation {
  return {
    owner: undefined,
    target: undefined,
    neededMb: 0,
    idleMb: 0,
    committedMb: 0,
    targetCommittedMb: 0,
    usedMb: 0,
    targetUsedMb: 0,
    machinesToStart: 0,
    revision: 0,
  };
}

/** Sets the reservations of a new group on its owner; the node has counted them already. */
export function initializeReservation(group: GroupRun): void {
  const { reservation } = group;
  reservation.owner = group.owner;
  reservation.neededMb = computeNeededMb(group);
  reservation.committedMb = reservation.neededMb;
  reservation.usedMb = usedMb(group);
}
