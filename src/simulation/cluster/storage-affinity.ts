/** Storage affinity: virtual machines follow a replicated Cluster Shared Volume to the site of its source (rule `follows-volume`). */
import { isAtLeast } from '../../language/schema/version';
import { siteOf } from '../../model/sites';
import { canMoveLive } from '../groups/live-migration';
import { mayMove, moveGroup, type MoveOrder } from '../groups/moves';
import { newRivalOn, wouldBreakAffinityRule } from '../placement/affinity';
import { inPlacementOrder, neededMb } from '../questions/groups';
import { drawbackOf } from '../questions/networks';
import { takesGroups, uncommittedMb } from '../questions/nodes';
import { sharedDisksOf } from '../questions/storage';
import { firstWithStorageAffinity, ruleDetails, timings } from '../rules';
import { record, type Engine } from '../state/engine';
import type { ReplicaRun, ReplicatedDiskRun } from '../state/infrastructure';
import { afterGroups, cancel } from '../state/planning';
import type { GroupRun, NodeRun } from '../state/records';
import type { DiskPart } from '../structure/structure';

/** Returns the key of the site of a copy: that of its storage, or the one that all its nodes are in. */
function siteOfCopy({ cluster, nodeList }: Engine, disk: DiskPart, { key }: ReplicaRun): string | undefined {
  const storage = cluster.storages.get(key);
  const declared = storage && siteOf(cluster, storage);
  if (declared !== undefined) return declared;
  const { reachedBy } = (key === disk.storage?.key ? disk.storage : disk.replica) ?? {};
  const nodes = nodeList.filter(({ position }) => reachedBy?.[position] === 1);
  const [site, ...others] = new Set(nodes.map(({ node }) => siteOf(cluster, node)));
  return others.length === 0 ? site : undefined;
}

/** Returns the groups on the volume that can move live, and run in a site with the source of none of their volumes. */
function groupsLeftBehind(engine: Engine, volume: DiskPart): readonly GroupRun[] {
  const sourceSites = new Map<string, string | undefined>();
  for (const [key, { disk, source }] of engine.infrastructure.replicatedDisks)
    sourceSites.set(key, siteOfCopy(engine, disk, source));
  return engine.nodeList.flatMap(({ node, groups }) => {
    const site = siteOf(engine.cluster, node);
    if (site === undefined || site === sourceSites.get(volume.key)) return [];
    return [...groups].filter((group) => {
      if (!group.part.sharedDisks(engine.cluster).includes(volume)) return false;
      const follows = sharedDisksOf(engine, group).every(({ key }) => sourceSites.get(key) !== site);
      return follows && !group.move && !group.live && !group.queued && canMoveLive(engine, group);
    });
  });
}

/** Returns the live migration to the node of the site with the most free memory; undefined if none can take the group. */
function moveToSite(engine: Engine, group: GroupRun, site: string): MoveOrder | undefined {
  const suits = (node: NodeRun): boolean =>
    siteOf(engine.cluster, node.node) === site &&
    takesGroups(node) &&
    neededMb(group) <= uncommittedMb(node) &&
    !newRivalOn(engine, group, node) &&
    !wouldBreakAffinityRule(engine, group, node) &&
    drawbackOf(engine, group, node) === undefined;
  return engine.nodeList
    .filter(suits)
    .sort((left, right) => uncommittedMb(right) - uncommittedMb(left))
    .map((target): MoveOrder => {
      const text = `Role ${group.subject.name} moves to ${target.subject.name} to be in the site of its volume`;
      return { target, mode: 'live', text, mayQueue: true };
    })
    .find((order) => mayMove(engine, group, order));
}

function followVolume(engine: Engine, { disk, subject }: ReplicatedDiskRun, site: string, cause: number): void {
  const name = engine.cluster.sites.get(site)?.name ?? site;
  const text = `Virtual machines follow disk ${subject.name} to ${name}, the site of its source`;
  let event: number | undefined;
  for (const group of inPlacementOrder(engine, groupsLeftBehind(engine, disk))) {
    const order = moveToSite(engine, group, site);
    if (!order) continue;
    event ??= record(engine, {
      kind: 'storage',
      code: 'follows_volume',
      subject,
      cause,
      text,
      details: ruleDetails['follows-volume'],
    });
    moveGroup(engine, group, order, event);
  }
}

/** Plans that virtual machines follow a disk with a new source. This alone does not keep a run going if none would move. */
export function planToFollowVolume(engine: Engine, set: ReplicatedDiskRun, cause: number): void {
  const { disk, source, destination } = set;
  cancel(set.machinesFollow);
  if (!disk.isCsv || !isAtLeast(engine.cluster.version, firstWithStorageAffinity)) return;
  const site = siteOfCopy(engine, disk, source);
  if (site === undefined || site === siteOfCopy(engine, disk, destination)) return;
  const follow = (): void => {
    followVolume(engine, set, site, cause);
  };
  set.machinesFollow = engine.queue.add(engine.now + timings.followVolume, afterGroups(engine), follow, {
    text: undefined,
    settled: () => groupsLeftBehind(engine, disk).every((group) => !moveToSite(engine, group, site)),
  });
}
