/** Why a service stays down at the end of a run. */
import type { Cluster } from '../../model/cluster';
import { isConfiguration, isDiskResource, type Group } from '../../model/elements';
import { isOnShare, storageKeysOf } from '../../model/needs/storage';
import { machinesOf, nodesLackingProcessors, nodesThatCanTake, possibleOwners, shouldRun } from '../../model/owners';
import { lacksProcessors } from '../../model/processors';
import { availabilityGroupOf } from '../../model/replicas';
import { siteOf } from '../../model/sites';
import { candidatesOf } from '../../run/placements';
import { endState, type ClusterState } from '../../run/state';
import { replicaSubject } from '../../run/subjects';
import type { Candidate, Rejection, Run, TraceEvent } from '../../run/trace';
import { structureOf } from '../../simulation/structure/structure';
import { storageUserOf, type Service } from './services';
import { lacksDevice, whyTied } from './ties';

/** Why a group does not run: why a placement rejected the nodes, or what else is missing. */
export type OfflineReason =
  Rejection | 'cut_off' | 'quorum' | 'disk' | 'dependency' | 'no_auto_start' | 'no_replica' | 'no_domain';

/** Why a service stays down. These words are part of the JSON output. */
export type DownReason = OfflineReason | 'not_clustered' | 'guest_quorum' | 'too_few_hosts';

/** Each reason in a few words, to follow the name of a service. Findings, commands, pages and reports all use these. */
export const downReasonTexts: Readonly<Record<DownReason, string>> = {
  memory: 'no node has enough free memory',
  affinity: 'every node that could run it has a role of the same anti-affinity class',
  no_path: 'no remaining node has a path to the disk',
  no_network: 'no remaining node has the network',
  too_few_processors: 'no remaining node has enough logical processors',
  local_tpm: 'the certificates of its virtual TPM are only on its first owner',
  tied_by_device: 'an assigned device ties it to its node before Windows Server 2025',
  no_device: 'no node that could run it has a free device for it',
  not_possible_owner: 'no remaining node is a possible owner',
  threshold: 'its role has reached its failover threshold',
  already_tried: 'it failed on every node that could run it',
  down: 'every node that could run it is down',
  paused: 'the nodes that could run it are paused',
  isolated: 'the nodes that could run it are isolated',
  quarantined: 'the nodes that could run it are quarantined',
  ranked_lower: 'the cluster found no node for it',
  cut_off: 'clients cannot reach it: its node has lost the network',
  quorum: 'the cluster has lost quorum',
  disk: 'a necessary disk or file is unavailable',
  dependency: 'a resource it depends on does not come online',
  no_auto_start: 'its priority is no_auto_start, so it is moved but not started',
  no_replica: 'no replica can take over without an administrator',
  no_domain: 'no domain controller is available',
  not_clustered: 'it is not clustered, and its node is down',
  guest_quorum: 'the guest cluster has lost quorum',
  too_few_hosts: 'too few of its virtual machines are available',
};

/** Reasons to reject a node, the most informative first. */
const rejections: readonly Rejection[] = [
  'threshold',
  'memory',
  'affinity',
  'no_path',
  'local_tpm',
  'tied_by_device',
  'no_device',
  'no_network',
  'too_few_processors',
  'not_possible_owner',
  'isolated',
  'quarantined',
  'paused',
  'already_tried',
  'down',
];

/** Reasons that explain more than the failure that led to the placement. */
const decisive: ReadonlySet<Rejection> = new Set<Rejection>(['threshold', 'memory', 'affinity']);

/** The reason for each obstacle that fails a resource; a missing file counts as its disk. */
const obstacles: Readonly<Record<string, OfflineReason>> = {
  memory: 'memory',
  disk: 'disk',
  file: 'disk',
  no_path: 'no_path',
  network: 'no_network',
  domain: 'no_domain',
  not_possible_owner: 'not_possible_owner',
  too_few_processors: 'too_few_processors',
  local_tpm: 'local_tpm',
  tied_by_device: 'tied_by_device',
  no_device: 'no_device',
  health: 'dependency',
  processor: 'already_tried',
};

/** The last failure of a resource in a group, and the nodes on which any of them has failed. */
interface ResourceFailure {
  readonly resource: string;
  readonly why: OfflineReason;
  readonly nodes: ReadonlySet<string>;
}

/** The last placement of a group in a run, and the last failure in it. */
interface GroupHistory {
  readonly placement: TraceEvent | undefined;
  readonly failure: ResourceFailure | undefined;
}

/** Returns the history of each group that was placed or failed in a run, by its key. */
export function groupHistories({ resources }: Cluster, { events }: Run): ReadonlyMap<string, GroupHistory> {
  const histories = new Map<string, GroupHistory>();
  for (const event of events) {
    if (event.kind === 'placement') {
      const key = event.subject.name.toLowerCase();
      histories.set(key, { placement: event, failure: histories.get(key)?.failure });
    } else if (event.kind === 'resource' && event.to === 'failed') {
      const reason = event.details?.['reason'];
      const why = typeof reason === 'string' ? obstacles[reason] : undefined;
      const key = resources.get(event.subject.name.toLowerCase())?.group;
      if (!why || key === undefined) continue;
      const { placement, failure } = histories.get(key) ?? {};
      const nodes = new Set(failure?.nodes).add(event.node ?? '');
      histories.set(key, { placement, failure: { resource: event.subject.name, why, nodes } });
    }
  }
  return histories;
}

/** Returns why a group was rejected by the nodes on which it has not failed. On the others it would fail again. */
function rejectionIn({ placement, failure }: GroupHistory): Rejection | undefined {
  const all = placement ? candidatesOf(placement) : [];
  if (all.some(({ chosen }) => chosen)) return undefined;
  const open = all.filter(({ rejected_by, node }) => rejected_by !== 'threshold' || !failure?.nodes.has(node));
  return mostInformative(open);
}

/** Returns the reason that says most about why some nodes were rejected. */
export function mostInformative(candidates: readonly Candidate[]): Rejection | undefined {
  return rejections.find((word) => candidates.some(({ rejected_by }) => rejected_by === word));
}

/** Returns why a group is offline after a resource has failed. A virtual machine depends on its configuration. */
export function whyAfterFailure(
  group: Group,
  { resource, why }: Pick<ResourceFailure, 'resource' | 'why'>,
): OfflineReason {
  const failed = group.resources.find(({ name }) => name === resource);
  return failed && isConfiguration(failed) ? 'dependency' : why;
}

/** Returns why a role waits although a node is up and no placement says more. Only virtual machines need memory. */
function whyQueued(group: Group): OfflineReason {
  if (machinesOf(group).length > 0) return 'memory';
  return availabilityGroupOf(group) ? 'no_replica' : 'ranked_lower';
}

function whyByState(state: ClusterState, group: Group): OfflineReason {
  const status = state.get('group', group.name, 'status');
  if (status === 'anti_affinity_conflict') return 'affinity';
  const owner = state.get('group', group.name, 'owner');
  if (typeof owner !== 'string' || state.get('node', owner, 'state') === 'down') return 'down';
  if (status === 'queued') return whyQueued(group);
  const isLeftOff = group.values.priority === 'no_auto_start' && state.get('group', group.name, 'state') === 'offline';
  return isLeftOff ? 'no_auto_start' : 'dependency';
}

/** Returns why a group is offline in the last state of a run in which the cluster keeps running. */
export function whyOffline(state: ClusterState, group: Group, history: GroupHistory | undefined): OfflineReason {
  const rejection = history && rejectionIn(history);
  if (rejection && decisive.has(rejection)) return rejection;
  if (history?.failure) return whyAfterFailure(group, history.failure);
  return rejection ?? whyByState(state, group);
}

/** Returns why a group waits from the start: no placement is recorded for it until a node can take it. */
function whyNeverPlaced(cluster: Cluster, state: ClusterState, group: Group): OfflineReason | undefined {
  if (state.get('group', group.name, 'status') !== 'queued') return undefined;
  const states = nodesThatCanTake(cluster, group).map(({ name }) => state.get('node', name, 'state'));
  const owners = possibleOwners(cluster, group);
  if (owners.length === 0) return 'not_possible_owner';
  if (states.length === 0) return nodesLackingProcessors(owners, group).length > 0 ? 'too_few_processors' : 'no_path';
  return states.includes('up') ? whyQueued(group) : states.includes('paused') ? 'paused' : 'down';
}

/** Checks whether a service needs one of some disks or other providers of storage, by their keys. */
export function needsAnyDisk(cluster: Cluster, service: Service, disks: ReadonlySet<string>): boolean {
  const user = disks.size === 0 ? undefined : storageUserOf(cluster, service);
  return user !== undefined && [...storageKeysOf(cluster, user)].some((key) => disks.has(key));
}

/** Returns the keys of the disks with a replica, with storage paths or in a site that are unavailable at the end of a run. */
export function disksLostInRun(cluster: Cluster, run: Run): readonly string[] {
  const { replicatedDisks, storagesWithPaths } = structureOf(cluster).infrastructure;
  const mayLosePaths = cluster.storages.all.filter(
    (one) => storagesWithPaths.includes(one) || (cluster.sites.all.length > 1 && siteOf(cluster, one) !== undefined),
  );
  const behindPaths = mayLosePaths.flatMap(({ key }) =>
    cluster.disks.all.filter(({ values }) => values.storage?.key === key),
  );
  return [...replicatedDisks.map(({ disk }) => disk), ...behindPaths]
    .filter(({ name }) => endState(run).get('disk', name, 'state') === 'failed')
    .map(({ key }) => key);
}

/** Returns the keys of the lost disks that a forced failover could bring back. */
function disksAwaitingFailover(
  cluster: Cluster,
  state: ClusterState,
  failed: ReadonlySet<string>,
): ReadonlySet<string> {
  const waiting = structureOf(cluster).infrastructure.replicatedDisks.filter(({ disk, own, other }) => {
    const isOwnPrimary = state.get('replica', replicaSubject(disk.name, own.name).name, 'state') === 'primary';
    const hasCopy = state.get('storage', (isOwnPrimary ? other : own).name, 'state') === 'online';
    return hasCopy && !failed.has(disk.key) && state.get('disk', disk.name, 'state') === 'failed';
  });
  return new Set(waiting.map(({ disk }) => disk.key));
}

/** Returns why clients cannot use a role that is online; undefined if they can. */
function whyUnreachable(state: ClusterState, { name }: Group): OfflineReason | undefined {
  if (state.get('group', name, 'state') !== 'online' || state.get('group', name, 'reachable') !== false)
    return undefined;
  const reason = state.get('group', name, 'reason');
  return reason === 'no_domain' || reason === 'disk' ? reason : 'cut_off';
}

/** Checks whether a group has a replica that waits for an administrator: of a disk, or of an availability group on a running node. */
function hasIdleReplica(cluster: Cluster, state: ClusterState, group: Group): boolean {
  const replicas = availabilityGroupOf(group)?.replicas ?? [];
  if (
    group.resources.some(
      (one) => isDiskResource(one) && cluster.disks.get(one.disk.key)?.replica?.isAutomatic === false,
    )
  )
    return true;
  return replicas.some(({ key }) => state.get('node', key, 'state') === 'up');
}

/** Returns why a guest cluster is unavailable: it has no quorum, or the reason of its first role that clients cannot use. */
function whyGuestIsDown(
  cluster: Cluster,
  state: ClusterState,
  name: string,
  histories: ReadonlyMap<string, GroupHistory>,
): DownReason {
  if (state.get('guest_cluster', name, 'state') === 'stopped') return 'guest_quorum';
  for (const group of cluster.guestClusters.get(name.toLowerCase())?.groups.filter(shouldRun) ?? []) {
    const unreachable = whyUnreachable(state, group);
    if (unreachable) return unreachable;
    if (state.get('group', group.name, 'state') === 'online') continue;
    const why = whyOffline(state, group, histories.get(group.key));
    return why === 'not_possible_owner' && availabilityGroupOf(group) ? 'no_replica' : why;
  }
  return 'dependency';
}

/** Returns why a cluster has stopped: nodes that would have had quorum with the witness can lack it for want of a domain controller. */
function whyStopped({ events }: Run): DownReason {
  const own = events.filter(({ kind, subject }) => kind === 'quorum' && subject.cluster === undefined);
  const stop = own.findLast(({ to }) => to === 'stopped')?.details;
  const witness = own.findLast(({ subject, to }) => subject.kind === 'witness' && to !== undefined)?.details;
  const lacksOneVote = Number(stop?.['present']) + 1 === stop?.['needed'];
  return lacksOneVote && witness?.['rule'] === 'witness-needs-domain' ? 'no_domain' : 'quorum';
}

/** Returns a function that explains why a service is down at the end of a run in which some disks have failed. */
export function createExplainer(
  cluster: Cluster,
  run: Run,
  failed: ReadonlySet<string>,
): (service: Service) => DownReason {
  const state = endState(run);
  const disks = new Set([...failed, ...disksLostInRun(cluster, run)]);
  const awaitingFailover = disksAwaitingFailover(cluster, state, failed);
  let histories: ReadonlyMap<string, GroupHistory> | undefined;
  let whyNoQuorum: DownReason | undefined;
  return (service) => {
    const { kind, name, group, machine } = service;
    if (kind === 'nlb_cluster') return 'too_few_hosts';
    if (group && cluster.nodes.all.length === 0) return 'not_possible_owner';
    if (group && state.get('cluster', cluster.name, 'state') !== 'running') return (whyNoQuorum ??= whyStopped(run));
    if (state.get(kind, name, 'state') === 'cut_off') return 'cut_off';
    if (needsAnyDisk(cluster, service, awaitingFailover)) return 'no_replica';
    const unreachable = group && whyUnreachable(state, group);
    if (unreachable) return unreachable;
    // A virtual machine that is paused without its storage is still online.
    const isPaused = machine !== undefined && state.get('resource', name, 'state') === 'online';
    if (isPaused || needsAnyDisk(cluster, service, disks)) return 'disk';
    if (group) {
      const tie = whyTied(cluster, run.initial, state, group);
      if (tie) return tie;
      const history = (histories ??= groupHistories(cluster, run)).get(group.key);
      const why = (history ? undefined : whyNeverPlaced(cluster, state, group)) ?? whyOffline(state, group, history);
      // The configuration fails first, but what it lacks is the share.
      if (why === 'dependency' && machine && history?.failure?.why === 'disk' && isOnShare(cluster, machine))
        return 'disk';
      // A device has become free since the last placement.
      if (why === 'no_device') return whyNeverPlaced(cluster, state, group) ?? why;
      // An availability group that has lost its network would run elsewhere if a replica could take over.
      const isRefused =
        why === 'no_network' && history && availabilityGroupOf(group) && rejectionIn(history) === 'not_possible_owner';
      return (why === 'not_possible_owner' || isRefused) && hasIdleReplica(cluster, state, group) ? 'no_replica' : why;
    }
    if (!machine) return whyGuestIsDown(cluster, state, name, (histories ??= groupHistories(cluster, run)));
    const host = cluster.nodes.get(machine.values.host?.key);
    if (host && lacksProcessors(host, machine)) return 'too_few_processors';
    if (state.get('node', machine.values.host?.name ?? '', 'state') === 'down') return 'not_clustered';
    if (host && lacksDevice(cluster, state, host, [machine])) return 'no_device';
    return storageKeysOf(cluster, machine).size > 0 && (disks.size > 0 || isOnShare(cluster, machine))
      ? 'disk'
      : 'memory';
  };
}
