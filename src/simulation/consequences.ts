/** What follows a change: who reacts, and in which order. */
import { groupsToReconnect, leaveLostNetwork, reviewMachineNetworks } from './cluster/client-networks';
import { continueDrains, continueReturns, groupsStuckInDrains, retryDrain } from './cluster/drain';
import { followWitnessShare, recordNetworks } from './cluster/faults';
import { continueEvacuations } from './cluster/isolation';
import { balanceAfterJoin } from './cluster/load-balancing';
import { followQuorumDisk, joinCluster, reviewContact } from './cluster/membership';
import { countVotesNow, reviewWitness } from './cluster/quorum';
import { continueShutdowns, stopEmptyNodes, stopPostponedNodes, switchOffHosts } from './cluster/start-and-stop';
import {
  failBackIfDue,
  failBackOverNetwork,
  failBackOverPath,
  failBackTo,
  retryBlockedFailbacks,
} from './groups/failback';
import { placeStrandedGroups } from './groups/failover';
import {
  cancelInterruptedMigration,
  cancelMigrationsOnLostNetwork,
  shareBandwidth,
  startQueuedMigrations,
} from './groups/live-migration';
import { redirectMove } from './groups/moves';
import { handleFailures } from './groups/restart-policy';
import {
  advanceMove,
  advanceResources,
  reportGroupStates,
  startDependentGroups,
  startNextMachines,
} from './groups/steps';
import { leaveUnsuitableOwner, moveToFreeMemory, placeWaitingGroups } from './groups/waiting';
import { followVirtualMachines, reportAvailability } from './guests/guest-cluster';
import { followHostNetworks, followHostPaths } from './guests/host-faults';
import { followNlbCluster } from './guests/nlb-cluster';
import { followLocalDisks, followLocalNetworks } from './machines/unclustered';
import { sortForPlacement } from './questions/groups';
import { hasPendingMembershipChange } from './questions/nodes';
import { haveUngroupedDisksChanged } from './questions/storage';
import { checkAddresses, checkDiskUsers, followNeededResources, watchFailedWorkloads } from './resources/health';
import type { Engine, GuestRun } from './state/engine';
import { noteContactChange, noteMembershipChange, schedule } from './state/planning';
import type { Consequences } from './state/planning';
import { moveUngroupedDisks, recordDisks } from './storage/disks';
import { reviewPool } from './storage/pools';

/**
 * What happens after …
 * - a node loses power: what runs there stops (`failNode`); the others miss its heartbeats (`contact`), count votes and place its groups (`members`)
 * - a disk, a storage or a path fails: `storage`
 * - a node loses a network: `networks`, then `leaveLostNetwork`
 * - a resource fails: `handleFailures`
 * - the witness fails: `storage`, then `votes`
 * - a node is drained: `drainNode`, then `continueDrains`
 * - memory becomes free: `retryWaitingGroups`
 *
 * A change calls only the subjects below its own. This table calls the others at the same instant, and `react`, below it, after each task. New
 * behavior begins in one of them. `advanceGroups` visits the groups in `engine.affectedGroups`.
 */
export const consequences: Consequences = {
  /**
   * A node has failed, or nodes can communicate again or no longer: nodes that are back join, others are removed after enough missed heartbeats
   * (`votes`, then `members`).
   */
  contactChanged: reviewContact,

  /** Votes may have changed: they are counted, and the cluster stops without quorum. */
  votesChanged: countVotesNow,

  /** The cluster has stopped: the membership that postponed stops waited for is known. */
  clusterStopped: stopPostponedNodes,

  quarantineEnded: joinCluster,

  /** A node was resumed or is no longer being stopped: groups that prefer it fail back. */
  nodeAvailable: (engine, node, cause) => {
    failBackTo(engine, node, cause);
  },

  /** The same for a node that has joined, to which the others may also move virtual machines. */
  nodeJoined: (engine, node, cause) => {
    failBackTo(engine, node, cause);
    balanceAfterJoin(engine, cause);
  },

  pathAvailable: failBackOverPath,
  networkAvailable: failBackOverNetwork,

  /**
   * Groups may have lost their node, or find one now: the membership has changed, a node was resumed, or a pool is back. Votes are counted before (`votes`). Groups without a node fail over,
   * wait or fail; from 2016 on, virtual machines of a failed node only after their resiliency period (`keepUnmonitored` in cluster/isolation.ts).
   */
  membershipChanged(engine, cause) {
    if (!hasPendingMembershipChange(engine)) stopPostponedNodes(engine);
    if (!engine.running) return;
    moveUngroupedDisks(engine, cause);
    // Without a node that can access it, a Cluster Shared Volume is unavailable. Other disks move with their groups.
    if (haveUngroupedDisksChanged(engine)) {
      engine.outsideChanges += 1;
      checkDiskUsers(engine, cause, recordDisks(engine, cause));
    }
    placeStrandedGroups(engine, cause);
    reviewMachineNetworks(engine, cause);
    // Waiting groups may have found no node before the failed one was removed.
    engine.retryWaitingAfter = cause;
  },

  /**
   * A network, a connection or a partition has changed. IP addresses on it fail at their next health check, and their groups fail over. Virtual machines on it move live,
   * or clients cannot reach them (`leaveLostNetwork`).
   */
  networkChanged(engine, cause, heartbeats) {
    engine.outsideChanges += 1;
    const event = recordNetworks(engine, cause);
    engine.networksChanged = event;
    engine.groupsWithoutNetwork.clear();
    // Groups may fail back to a node that has its networks again.
    engine.retryWaitingAfter = event;
    checkAddresses(engine, event);
    cancelMigrationsOnLostNetwork(engine, event);
    reviewMachineNetworks(engine, event);
    followLocalNetworks(engine, event);
    engine.guests.markAllAffected();
    engine.nlbClusters.markAllAffected();
    reviewWitness(engine, event);
    if (heartbeats) noteContactChange(engine, event);
  },

  /**
   * A disk, a storage, a path or the witness has failed, or is available again. Resources that use a lost disk fail at their next health check;
   * `react` then restarts them or moves their groups. Virtual machines with files on a Cluster Shared Volume are paused, or fail before 2016.
   */
  storageChanged(engine, cause, failed) {
    engine.outsideChanges += 1;
    // Waiting groups may find a node now.
    if (!failed) engine.retryWaitingAfter = cause;
    const events = recordDisks(engine, cause);
    // Only after all faults of this instant: a disk does not move to a node that the next fault takes it from.
    schedule(engine, 0, { class: 'storage' }, () => {
      if (engine.running) moveUngroupedDisks(engine, cause);
    });
    reviewWitness(engine, cause);
    followQuorumDisk(engine, cause);
    checkDiskUsers(engine, cause, events);
    for (const guest of engine.guests.all()) consequences.storageChanged(guest.engine, cause, failed);
    engine.guests.markAllAffected();
  },
};

/** A node, a path or the witness has changed: pools of Storage Spaces Direct may have lost or regained their quorum, or data. */
function followPools(engine: Engine): void {
  const { poolsChanged } = engine;
  if (poolsChanged === undefined) return;
  engine.poolsChanged = undefined;
  // Pools are reviewed when the cluster forms again.
  if (!engine.running) return;
  for (const pool of engine.structure.pools) {
    const event = reviewPool(engine, pool, poolsChanged);
    if (event === undefined) continue;
    const { pools, volumes } = engine.faults;
    const isLost = pools.has(pool.storage.key) || pool.volumes.some(({ disk }) => volumes.has(disk.key));
    consequences.storageChanged(engine, event, isLost);
    if (!isLost) noteMembershipChange(engine, event);
  }
}

/** Groups were affected: they take their next steps, in the order of placement. */
function advanceGroups(engine: Engine): void {
  for (const group of sortForPlacement(engine, engine.affectedGroups.take())) {
    cancelInterruptedMigration(engine, group);
    redirectMove(engine, group);
    leaveUnsuitableOwner(engine, group);
    // During the move, others may have taken the memory that was promised to the group.
    if (advanceMove(engine, group)) leaveUnsuitableOwner(engine, group);
    advanceResources(engine, group);
    leaveLostNetwork(engine, group);
  }
}

/**
 * Memory may be free, or a node or storage available: waiting groups are placed, others leave a node that is drained or has lost their network,
 * and groups fail back that could not before.
 */
function retryWaitingGroups(engine: Engine): void {
  const { retryWaitingAfter } = engine;
  engine.retryWaitingAfter = undefined;
  if (retryWaitingAfter === undefined || !engine.running) return;
  moveToFreeMemory(engine, retryWaitingAfter);
  placeWaitingGroups(engine, retryWaitingAfter, {
    groups: new Set([...groupsStuckInDrains(engine), ...groupsToReconnect(engine)]),
    leave: (group) => {
      retryDrain(engine, group, retryWaitingAfter);
      leaveLostNetwork(engine, group, retryWaitingAfter);
    },
  });
  retryBlockedFailbacks(engine, retryWaitingAfter);
}

/**
 * Checks whether a task has changed nothing that a group or node reacts to. A list that a step of `react` reads must be counted here, unless
 * a group is affected whenever it grows: otherwise the step is skipped.
 */
function hasNothingToReactTo(engine: Engine): boolean {
  const { failures, failedWorkloads, affectedGroups, nodesReadyForStarts, queuedMigrations, retryWaitingAfter } =
    engine;
  const changes = failedWorkloads.length + nodesReadyForStarts.length + queuedMigrations.size;
  const orders = engine.drainingNodes.size + engine.stoppingNodes.size + engine.shutdowns.size;
  return failures.length + affectedGroups.size + changes + orders === 0 && retryWaitingAfter === undefined;
}

/** Lets everything in one cluster react, in this order, until nothing more happens at this instant. */
function react(engine: Engine): void {
  if (hasNothingToReactTo(engine)) return;
  do {
    // An application has failed: its virtual machine is restarted or moved, if it is monitored.
    watchFailedWorkloads(engine);
    // A disk or file has changed: resources that need it fail or start.
    followNeededResources(engine);
    // A resource has failed: it is restarted, its group fails over, or it is tried again later.
    handleFailures(engine);
    // A virtual machine has started: the next one on its node may.
    startNextMachines(engine);
    advanceGroups(engine);
    // A live migration has ended: the next ones begin.
    startQueuedMigrations(engine);
    // Groups have left or reached a node: drains, returns, evacuations, shutdowns and stops continue.
    continueDrains(engine);
    continueReturns(engine);
    continueEvacuations(engine);
    continueShutdowns(engine);
    stopEmptyNodes(engine);
    switchOffHosts(engine);
  } while (engine.failures.length > 0 || engine.affectedGroups.size > 0);
  const affected = reportGroupStates(engine);
  startDependentGroups(engine);
  retryWaitingGroups(engine);
  for (const group of affected) if (group.failbackDueAfter !== undefined) failBackIfDue(engine, group);
  if (engine.failures.length > 0 || engine.affectedGroups.size > 0) react(engine);
}

/** The virtual machines of a guest cluster, or their hosts, have changed. */
function reactInGuest(engine: Engine, guest: GuestRun): void {
  followVirtualMachines(engine, guest);
  followHostNetworks(engine, guest);
  followHostPaths(engine, guest);
  followWitnessShare(engine, guest.engine);
  if (guest.engine.voteCountPlanned) return;
  react(guest.engine);
  reportAvailability(engine, guest);
}

/**
 * Called after each task: first the host cluster reacts, then the guest clusters and NLB clusters in its virtual machines that were
 * affected. Nothing in a guest affects the host cluster. If votes are counted at this instant, that comes first: a cluster that is about to
 * stop places no groups.
 */
export function reactToTask(engine: Engine): void {
  if (!engine.voteCountPlanned) {
    followPools(engine);
    react(engine);
    shareBandwidth(engine);
  }
  followLocalDisks(engine);
  if (engine.witnessServerChanged) {
    engine.witnessServerChanged = false;
    followWitnessShare(engine, engine);
  }
  for (const guest of engine.guests.takeAffected()) reactInGuest(engine, guest);
  for (const nlb of engine.nlbClusters.takeAffected()) followNlbCluster(engine, nlb);
}
