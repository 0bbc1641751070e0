/** Puts the problems and restrictions of a real cluster into the cluster that is simulated. */

import { exemptServices, servicesOf } from '../../analysis/failures/services';
import { serviceKey } from '../../analysis/changes/node-outcomes';
import type { Cluster } from '../../model/cluster';
import type { Condition, FailedElement } from '../../model/condition';
import type { ClusterNode, Disk } from '../../model/elements';
import { lackingAtStart, volumeWorksWithout } from '../../model/pool-copies';
import { poolsOf } from '../../model/pools';
import { groupBy, present } from '../../util/arrays';
import { formatSome } from '../../util/text';
import type { ClusterHealth } from '../import/cluster/health';
import type { Problem } from '../import/cluster/problems';
import { plainText, type Draft } from '../import/draft';

function switchesWithout(node: Draft, dead: readonly Problem[]): readonly string[] {
  const names = [node.values?.['virtual_switches']].flat().filter((name) => typeof name === 'string');
  return names.filter((name) => dead.every((problem) => problem.name !== plainText(name)));
}

/** Applies what the language can express: the states of nodes, roles and virtual switches. */
export function draftsWithHealth(drafts: readonly Draft[], health: ClusterHealth): readonly Draft[] {
  const problems = new Map(health.problems.map((problem) => [`${problem.kind} ${problem.name}`, problem]));
  const deadSwitches = groupBy(
    health.problems.filter(({ kind }) => kind === 'virtual_switch'),
    ({ node }) => node,
  );
  const apply = (draft: Draft): Draft => {
    const { keyword } = draft;
    const name = plainText(draft.label ?? '');
    const problem = problems.get(`${keyword} ${name}`);
    const values = { ...draft.values };
    const blocks = (draft.blocks ?? []).map(apply);
    if (keyword === 'node') values['state'] = problem && (problem.state === 'paused' ? 'paused' : 'down');
    if (keyword === 'node' && deadSwitches.has(name))
      values['virtual_switches'] = switchesWithout(draft, deadSwitches.get(name) ?? []);
    if (keyword === 'group' && problem?.isOutage) values['state'] = 'offline';
    if (keyword === 'cluster' && health.nodeWithoutVote) values['lower_quorum_priority_node'] = health.nodeWithoutVote;
    return { ...draft, values, blocks };
  };
  return drafts.map(apply);
}

/** No resiliency survives the loss of more. */
const maxLackingCopies = 3;

/**
 * A degraded volume lacks one copy, or one for each unhealthy drive. A node that is down or paused puts all of its
 * drives into the state `warning`, so it only explains a whole share of such drives.
 */
function unexplainedCopies(cluster: Cluster, { problems, poolDrives }: ClusterHealth): number {
  const nodes = cluster.nodes.all;
  const absentNodes = nodes.filter((node) => lackingAtStart(cluster)(node) > 0).length;
  const drives = problems.filter(({ kind }) => kind === 'drive');
  const share = Math.floor((poolDrives * absentNodes) / nodes.length);
  const isExplained = absentNodes > 0 && drives.filter(({ state }) => state === 'warning').length >= share;
  return isExplained ? drives.length - share : Math.max(1, drives.length);
}

/** A degraded volume still works. */
function lackingCopiesOf(cluster: Cluster, health: ClusterHealth): Map<string, number> {
  const { problems, restrictions } = health;
  const lacking = lackingAtStart(cluster);
  const nodes = cluster.nodes.all;
  const unexplained = unexplainedCopies(cluster, health);
  const degraded = problems.filter(({ state }) => state === 'degraded').map(({ name }) => name);
  const simple = restrictions.filter((found) => found.kind === 'layout' && !found.isRedundant).map(({ name }) => name);
  const counts = new Map<string, number>();
  for (const pool of poolsOf(cluster, nodes)) {
    for (const { disk, resiliency } of pool.volumes) {
      let count = degraded.includes(disk.name) ? Math.min(unexplained, maxLackingCopies) : 0;
      while (count > 0 && !volumeWorksWithout(count, resiliency, pool, lacking)) count -= 1;
      if (simple.includes(disk.name)) count = 1;
      if (count > 0) counts.set(disk.key, count);
    }
  }
  return counts;
}

/** An adapter is only simulated if the design has one of its name. */
export function isDesignedAdapter({ nodes }: Cluster, { name, node }: Problem): boolean {
  return nodes.get(node?.toLowerCase())?.adapters.some(({ key }) => key === name.toLowerCase()) ?? false;
}

function failedElement(cluster: Cluster, problem: Problem): readonly FailedElement[] {
  const { kind, name, state, node } = problem;
  if (kind === 'adapter') return isDesignedAdapter(cluster, problem) ? [{ kind, name, node }] : [];
  if (kind === 'disk') return node === undefined && state !== 'degraded' && state !== 'full' ? [{ kind, name }] : [];
  return kind === 'witness' || kind === 'network' ? [{ kind, name, node }] : [];
}

function lacksPath({ problems }: ClusterHealth, from: ClusterNode, disk: Disk): boolean {
  return problems.some(({ kind, name, node }) => kind === 'disk' && name === disk.name && node === from.name);
}

/** A node that lacks all known paths to a storage has lost its other disks too, unless it has one online. */
function lostStorages(cluster: Cluster, health: ClusterHealth): readonly FailedElement[] {
  return cluster.storages.all.flatMap(({ key, name }) => {
    const disks = cluster.disks.all.filter(({ values }) => values.storage?.key === key);
    const volumes = disks.filter((disk) => health.disksWithPaths.includes(disk.name));
    const others = disks.filter(({ values }) => !values.shared_volume);
    return cluster.nodes.all
      .filter((node) => volumes.length > 0 && volumes.every((volume) => lacksPath(health, node, volume)))
      .filter((node) => others.every((disk) => health.diskOwners.get(disk.name) !== node.name))
      .map((node) => ({ kind: 'storage', name, node: node.name }) as const);
  });
}

/** A node that has lost the path to one disk may have lost any other disk of that storage, which can stand for several arrays. */
export function unknownPaths(cluster: Cluster, health: ClusterHealth): readonly string[] {
  const lost = lostStorages(cluster, health);
  const known = [...health.disksWithPaths, ...health.disksSeenByAll];
  return cluster.nodes.all.flatMap((node) => {
    const affected = cluster.disks.all
      .filter((disk) => lacksPath(health, node, disk))
      .flatMap(({ values }) => present(cluster.storages.get(values.storage?.key)))
      .filter(({ name }) => !lost.some((failed) => failed.name === name && failed.node === node.name));
    const disks = cluster.disks.all
      .filter(({ values }) => !values.shared_volume && affected.some(({ key }) => key === values.storage?.key))
      .filter(({ name }) => health.diskOwners.has(name) && health.diskOwners.get(name) !== node.name);
    const unknown = disks.map(({ name }) => name).filter((name) => !known.includes(name));
    return unknown.length > 0 ? `the path from ${node.name} to ${formatSome(unknown)}` : [];
  });
}

function volumeOwnersOf(cluster: Cluster, health: ClusterHealth): Condition['volumeOwners'] {
  const restricted = health.restrictions.filter((restriction) => restriction.kind === 'volume_owners');
  const byDisk = new Map<string, readonly string[]>();
  for (const disk of cluster.disks.all) {
    const allowed = restricted.find(({ name }) => name.toLowerCase() === disk.key)?.owners;
    const owners = cluster.nodes.all.filter(
      (node) => allowed?.includes(node.name) !== false && !lacksPath(health, node, disk),
    );
    if (owners.length < cluster.nodes.all.length)
      byDisk.set(
        disk.key,
        owners.map(({ key }) => key),
      );
  }
  return byDisk;
}

function onlyProtectedIn(design: Cluster, cluster: Cluster): readonly string[] {
  const keys = new Set(
    servicesOf(design)
      .filter(({ unprotected }) => !unprotected)
      .map(serviceKey),
  );
  return exemptServices(cluster)
    .filter((service) => keys.has(serviceKey(service)))
    .map(({ name }) => name);
}

/** Applies the rest. */
export function clusterWithHealth(cluster: Cluster, health: ClusterHealth, design: Cluster | undefined): Cluster {
  const failed = [
    ...health.problems.flatMap((problem) => failedElement(cluster, problem)),
    ...lostStorages(cluster, health),
  ];
  const lackingCopies = lackingCopiesOf(cluster, health);
  const volumeOwners = volumeOwnersOf(cluster, health);
  const requiredServices = new Set(design && onlyProtectedIn(design, cluster));
  if (health.problems.length + health.restrictions.length + requiredServices.size === 0) return cluster;
  return { ...cluster, condition: { failed, lackingCopies, volumeOwners, requiredServices } };
}
