/** Nodes, disks and volumes in the scene of the Storage view. */

import type { Cluster } from '../../../model/cluster';
import type { ClusterNode, Disk } from '../../../model/elements';
import { bytesPerMb, mbPerGb, nodeMb } from '../../../model/memory';
import { groupOfDisk, possibleOwners, reaches } from '../../../model/owners';
import { hostVolumeOf } from '../../../model/paths';
import { ids, machineId, volumeId } from '../../ids';
import { joinDetails, formatBytes, formatUsage } from '../../labels';
import { unownedContainers, type SceneEdge, type SceneInput, type SceneNode } from './scene';

/** Total declared size of the files on each volume in bytes, by the id of the volume. */
type VolumeUse = ReadonlyMap<string, number>;

function isWitness(disk: Disk, { quorum }: Cluster): boolean {
  return quorum?.values.witness?.key === disk.key;
}

/** Whether a cluster has Cluster Shared Volumes, and no disk in a group. */
function hasSharedOnly(cluster: Cluster): boolean {
  const { all } = cluster.disks;
  return all.some(({ values }) => values.shared_volume) && all.every((disk) => !groupOfDisk(cluster, disk));
}

/** Returns the id of the container in which a disk is drawn: its owner, or a container for disks without one. */
export function diskContainerId(disk: Disk, { cluster, stateView }: SceneInput): string {
  const guest = stateView.guestClusterOf(disk);
  if (guest) return ids.guestCluster(guest.name);
  if (disk.values.shared_volume) return unownedContainers.sharedVolumes;
  if (!disk.values.clustered) {
    const nodes = cluster.storages.get(disk.values.storage?.key)?.values.nodes;
    const only = nodes?.length === 1 ? cluster.nodes.get(nodes[0]?.key) : undefined;
    return only ? ids.node(only.name) : unownedContainers.notClustered;
  }
  const owner = stateView.ownerOfDisk(disk);
  if (owner === undefined) return unownedContainers.noOwner;
  if (isWitness(disk, cluster)) return hasSharedOnly(cluster) ? unownedContainers.witness : ids.node(owner);
  return groupOfDisk(cluster, disk) ? ids.node(owner) : unownedContainers.available;
}

const plain = { parent: undefined, state: undefined } as const;

const containerNodes: readonly SceneNode[] = [
  {
    id: unownedContainers.sharedVolumes,
    kind: 'shared_volume',
    label: 'CSVs',
    detail: 'open on every node',
    ...plain,
  },
  { id: unownedContainers.witness, kind: 'witness', label: 'Quorum witness', detail: 'one node owns it', ...plain },
  { id: unownedContainers.available, kind: 'group', label: 'Available Storage', detail: 'not in a role', ...plain },
  {
    id: unownedContainers.noFiles,
    kind: 'virtual_machine',
    label: 'Without storage',
    detail: 'no file, no disk',
    ...plain,
  },
  { id: unownedContainers.noOwner, kind: 'lane', label: 'No owner', detail: 'no node owns these', ...plain },
  {
    id: unownedContainers.notClustered,
    kind: 'lane',
    label: 'Not clustered',
    detail: 'not managed by the cluster',
    ...plain,
  },
];

/**
 * Returns a text such as `owned by HV-01`. Available Storage is the cluster's own group for disks that no other group
 * uses.
 */
function ownersOfAvailable(input: SceneInput): string {
  const disks = input.cluster.disks.all.filter((disk) => diskContainerId(disk, input) === unownedContainers.available);
  const owners = new Set(disks.map((disk) => input.stateView.ownerOfDisk(disk)));
  const [owner] = owners;
  return owners.size === 1 && owner !== undefined ? `owned by ${owner}` : 'owned by several nodes';
}

/** Returns the containers in `used` that are not nodes, in a fixed order. */
export function containersUsed(used: ReadonlySet<string>, input: SceneInput): readonly SceneNode[] {
  return containerNodes
    .filter(({ id }) => used.has(id))
    .map((node) => (node.id === unownedContainers.available ? { ...node, detail: ownersOfAvailable(input) } : node));
}

/** A longer text about memory leaves out the word "used". */
const maxCharacters = 16;

/**
 * Returns a text such as `36 of 44 GB used`, rounded to GB. `whole` is in
 * bytes.
 */
function usedWords(usedMb: number, whole: number): string {
  const rounded = usedMb < mbPerGb ? usedMb : Math.round(usedMb / mbPerGb) * mbPerGb;
  const words = formatUsage(rounded * bytesPerMb, whole);
  const sentence = `${words} used`;
  return sentence.length > maxCharacters ? words : sentence;
}

/** Returns a node. `usedMb`: memory in use by its virtual machines, in MB. */
export function clusterNodeInScene(node: ClusterNode, usedMb: number, { stateView }: SceneInput): SceneNode {
  const id = ids.node(node.name);
  const state = stateView.nodeState(node);
  const whole = node.values.memory === undefined ? undefined : Math.max(0, nodeMb(node)) * bytesPerMb;
  const detail = state === 'down' || whole === undefined ? state : usedWords(usedMb, whole);
  return { id, kind: 'node', label: node.name, detail, parent: undefined, state };
}

function volumeNodes(disk: Disk, home: string, use: VolumeUse, input: SceneInput): readonly SceneNode[] {
  return disk.volumes.map((volume) => {
    const id = volumeId(disk, volume);
    const path = volume.path?.text;
    const hostVolume = hostVolumeOf(input.cluster, volume);
    const host = hostVolume && input.cluster.disks.get(hostVolume.disk);
    const nested = host !== undefined && host !== disk && diskContainerId(host, input) === home;
    const used = use.get(id) ?? 0;
    const whole = disk.values.size;
    const sizeText = whole === undefined ? '' : used > 0 ? formatUsage(used, whole) : formatBytes(whole);
    return {
      id,
      kind: disk.values.shared_volume ? 'shared_volume' : host ? 'mount_point' : 'volume',
      label: path ?? `Volume ${volume.values.guid ?? ''}`.trim(),
      detail: host ? `mount point of ${disk.name}` : sizeText,
      parent: nested && hostVolume ? volumeId(host, hostVolume) : ids.disk(disk.name),
      state: undefined,
    };
  });
}

/** Whether this is the card of a disk's coordinator or owner, and not part of the disk's contents. */
function isHolder({ kind }: SceneNode): boolean {
  return kind === 'node' || kind === 'virtual_machine';
}

/**
 * Returns what a disk contains apart from volumes: the vote of a witness, or a pass-through disk. Also returns the card
 * of its coordinator or owner.
 */
function specialNodes(disk: Disk, input: SceneInput, passthrough: boolean): readonly SceneNode[] {
  const { cluster, stateView } = input;
  const parent = ids.disk(disk.name);
  const bare = { parent, state: undefined } as const;
  const nodes: SceneNode[] = [];
  if (isWitness(disk, cluster)) {
    const detail = disk.volumes.length === 0 ? 'one vote, no files of VMs' : 'one vote';
    nodes.push({ id: ids.witness(disk.name), kind: 'witness', label: 'Quorum witness', detail, ...bare });
  }
  if (passthrough) {
    const id = ids.passthrough(disk.name);
    const detail = 'no volume on the node';
    nodes.push({ id, kind: 'passthrough', label: 'Pass-through', detail, ...bare });
  }
  const guest = stateView.guestClusterOf(disk);
  if (guest && guest.quorum?.values.witness?.key === disk.key) {
    const detail = `one vote in ${guest.name}`;
    nodes.push({ id: ids.witness(disk.name), kind: 'witness', label: 'Quorum witness', detail, ...bare });
  }
  const owner = stateView.ownerOfDisk(disk);
  if (owner === undefined) return nodes;
  const id = ids.coordinator(disk.name);
  if (guest) {
    const machine = cluster.virtualMachines.get(owner.toLowerCase());
    const host = machine && stateView.runsOn(machine);
    const detail = host === undefined ? 'not running' : `runs on ${host}`;
    nodes.push({ id, kind: 'virtual_machine', label: `${owner} owns it`, detail, ...bare });
  } else if (disk.values.shared_volume) {
    const detail = 'metadata writes';
    nodes.push({ id, kind: 'node', label: `${owner} coordinates`, detail, ...bare });
  } else if (diskContainerId(disk, input) === unownedContainers.witness) {
    nodes.push({ id, kind: 'node', label: `${owner} owns it`, detail: 'and has its vote', ...bare });
  }
  return nodes;
}

/** Returns the edge from the virtual machine that owns a disk of a guest cluster. */
function guestEdges(disk: Disk, { cluster, stateView }: SceneInput): readonly SceneEdge[] {
  const owner = cluster.virtualMachines.get(stateView.ownerOfDisk(disk)?.toLowerCase());
  if (!owner) return [];
  const [from, to] = [machineId(owner), ids.disk(disk.name)];
  return [{ id: `owns:${from}>${to}`, from, to, kind: 'owns' }];
}

/** With more nodes, the scene has no edges for paths. */
const maxNodesWithPaths = 12;

/** Returns the edges to a disk from its owner, and from its possible owners with or without a path. */
function nodeEdges(disk: Disk, { cluster, stateView }: SceneInput): readonly SceneEdge[] {
  const to = ids.disk(disk.name);
  const owner = stateView.ownerOfDisk(disk);
  const group = groupOfDisk(cluster, disk);
  const owners = group ? possibleOwners(cluster, group) : cluster.nodes.all;
  const storage = cluster.storages.get(disk.values.storage?.key);
  const hasPaths = disk.values.clustered && cluster.nodes.all.length <= maxNodesWithPaths;
  return cluster.nodes.all.flatMap((node): readonly SceneEdge[] => {
    const from = ids.node(node.name);
    if (node.name === owner) return [{ id: `owns:${from}>${to}`, from, to, kind: 'owns' }];
    if (!hasPaths || !owners.includes(node)) return [];
    return [
      { id: `reaches:${from}>${to}`, from, to, kind: 'reaches', ...(!reaches(node, storage) && { missing: true }) },
    ];
  });
}

/**
 * Returns a disk with its contents, and its edges to them and to the nodes. `passthrough`: whether a virtual machine
 * uses it as a pass-through disk.
 */
export function diskNodes(
  disk: Disk,
  use: VolumeUse,
  passthrough: boolean,
  input: SceneInput,
): { readonly nodes: readonly SceneNode[]; readonly edges: readonly SceneEdge[] } {
  const { stateView } = input;
  const id = ids.disk(disk.name);
  const home = diskContainerId(disk, input);
  const inside = stateView.guestClusterOf(disk) !== undefined;
  const lun = disk.values.lun === undefined ? undefined : `LUN ${disk.values.lun}`;
  const sizeText = disk.values.size === undefined ? undefined : formatBytes(disk.values.size);
  const node: SceneNode = {
    id,
    kind: 'disk',
    label: disk.name,
    detail: joinDetails(disk.values.storage?.name, lun, sizeText),
    parent: home,
    state: stateView.diskState(disk),
  };
  const contents = [...volumeNodes(disk, home, use, input), ...specialNodes(disk, input, passthrough)];
  const holds = contents
    .filter((one) => !isHolder(one))
    .map(({ id: to }): SceneEdge => ({ id: `holds:${id}>${to}`, from: id, to, kind: 'holds' }));
  return {
    nodes: [node, ...contents],
    edges: [...(inside ? guestEdges(disk, input) : nodeEdges(disk, input)), ...holds],
  };
}
