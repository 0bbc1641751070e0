import type { ClusterNode, Disk, VirtualMachine } from '../../model/elements';
import { groupOfDisk } from '../../model/owners';
import { countOf, someOf } from '../../model/words';
import { gatherings, ids, machineId } from '../ids';
import type { Scene, SceneEdge, SceneNode } from '../scene';
import { line, size } from '../words';
import { memoryTaken } from './memory';
import type { Sight } from './sight';
import { diskNodes, gatheringsUsed, nodeNode } from './storage-disks';
import { mapFiles } from './storage-files';
import { guestClusterNodes } from './storage-guests';

/** Describes a virtual machine by its guest cluster, its first workload, or its group. */
function purpose(machine: VirtualMachine, { cluster }: Sight): string | undefined {
  const guest = cluster.guestClusters.all.find(({ values }) => values.members?.some(({ key }) => key === machine.key));
  if (guest) return `guest cluster ${guest.name}`;
  if (machine.group === '') return 'not clustered';
  return machine.workloads[0]?.name ?? `group ${cluster.groups.get(machine.group)?.name ?? machine.group}`;
}

function machineNode(machine: VirtualMachine, home: string, sight: Sight): SceneNode {
  const { standing, counts } = sight;
  const id = machineId(machine);
  const host = standing.runsOn(machine);
  const isAway = home === gatherings.sharedVolumes || home === gatherings.noFiles;
  const elsewhere = isAway && host !== undefined;
  const memory = machine.values.memory === undefined ? undefined : size(machine.values.memory);
  return {
    id,
    kind: 'virtual_machine',
    label: machine.name,
    detail: line(memory, elsewhere ? `runs on ${host}` : purpose(machine, sight)),
    parent: home,
    state: standing.machineState(machine),
    findings: counts.get(id),
    node: host ?? standing.hostOf(machine),
    group: sight.cluster.groups.get(machine.group)?.name,
  };
}

/** Names of virtual machines or disks, by the name of a node. */
type ByNode = ReadonlyMap<string, readonly string[]>;

/** Returns the virtual machines on Cluster Shared Volumes that each node runs. */
function sharedWork({ cluster, standing }: Sight, homes: ReadonlyMap<string, string>): ByNode {
  const running = new Map<string, string[]>();
  for (const machine of cluster.virtualMachines.all) {
    const host = standing.runsOn(machine);
    if (host === undefined || homes.get(machineId(machine)) !== gatherings.sharedVolumes) continue;
    running.set(host, [...(running.get(host) ?? []), machine.name]);
  }
  return running;
}

/** Returns the Cluster Shared Volumes that each node coordinates. */
function coordinated({ cluster, standing }: Sight): ByNode {
  const disks = new Map<string, string[]>();
  for (const disk of cluster.disks.all) {
    const owner = disk.values.shared_volume ? standing.ownerOfDisk(disk) : undefined;
    if (owner !== undefined) disks.set(owner, [...(disks.get(owner) ?? []), disk.name]);
  }
  return disks;
}

/** Describes what a node does that its lane does not show: `Runs WEB3 from CSVs.`, `Coordinates LUN10.` */
function noteOf(runs: readonly string[], coordinates: readonly string[]): string | undefined {
  const sentences = [
    ...(runs.length > 0 ? [`Runs ${someOf(runs)} from CSVs.`] : []),
    ...(coordinates.length > 0 ? [`Coordinates ${someOf(coordinates)}.`] : []),
  ];
  return sentences.length > 0 ? sentences.join('\n') : undefined;
}

/** Explains why the lane of a node is empty. */
function idleNote(isRunning: boolean): string {
  return isRunning ? 'Owns no disk.' : 'Owns no disk and runs no virtual machine.';
}

/**
 * Returns a text such as `FILE1 cannot start here: LUN9 has no path to HV-04.` `disks` are those without a path to the
 * node. Those in no group prevent nothing.
 */
function barredBy(disks: readonly Disk[], node: ClusterNode, { cluster }: Sight): string | undefined {
  const inGroups = disks.filter((disk) => groupOfDisk(cluster, disk));
  if (inGroups.length === 0) return undefined;
  const names = [...new Set(inGroups.flatMap((disk) => groupOfDisk(cluster, disk)?.name ?? []))];
  const lacking = inGroups.map(({ name }) => name);
  return `${someOf(names)} cannot start here: ${someOf(lacking)} ${lacking.length === 1 ? 'has' : 'have'} no path to ${node.name}.`;
}

/**
 * Creates the storage view: nodes, their disks, the volumes and files on them, and the virtual machines that use the
 * files.
 */
export function storageScene(sight: Sight): Scene {
  const { cluster } = sight;
  const files = mapFiles(sight);
  const machines = cluster.virtualMachines.all;
  const wholeDisks = new Set(machines.flatMap(({ passthroughDisks }) => passthroughDisks.map(({ disk }) => disk.key)));
  const memory = memoryTaken(sight);
  const disks = cluster.disks.all.map((disk) => diskNodes(disk, files.use, wholeDisks.has(disk.key), sight));
  const machineNodes = machines.map((one) =>
    machineNode(one, files.homes.get(machineId(one)) ?? gatherings.noOwner, sight),
  );
  const passthroughEdges = machines.flatMap((machine) =>
    machine.passthroughDisks.flatMap(({ disk }): readonly SceneEdge[] => {
      const declared = cluster.disks.get(disk.key);
      if (!declared) return [];
      const from = ids.passthrough(declared.name);
      const to = machineId(machine);
      return [{ id: `stores:${from}>${to}`, from, to, kind: 'stores' }];
    }),
  );
  const contents = [...disks.flatMap(({ nodes }) => nodes), ...files.looseVolumes, ...files.nodes, ...machineNodes];
  const homes = new Set(contents.flatMap(({ parent }) => parent ?? []));
  const work = sharedWork(sight, files.homes);
  const coordinates = coordinated(sight);
  const hosts = new Set(machines.map((machine) => sight.standing.runsOn(machine)));
  const edges = disks.flatMap((disk) => disk.edges);
  const missing = new Set(edges.flatMap(({ from, to, missing: none }) => (none === true ? [`${from} ${to}`] : [])));
  const nodes = cluster.nodes.all.map((node): SceneNode => {
    const lacking = cluster.disks.all.filter(({ name }) => missing.has(`${ids.node(node.name)} ${ids.disk(name)}`));
    const barred = barredBy(lacking, node, sight);
    const own = noteOf(work.get(node.name) ?? [], coordinates.get(node.name) ?? []);
    const text = [own, barred].filter((one) => one !== undefined).join('\n');
    const isIdle = text === '' && contents.length > 0 && !homes.has(ids.node(node.name));
    const note = isIdle ? idleNote(hosts.has(node.name)) : text;
    return { ...nodeNode(node, memory.get(node.name) ?? 0, sight), ...(note === '' ? {} : { note }) };
  });
  const counts = [
    countOf(nodes.length, 'node'),
    countOf(cluster.disks.all.length, 'disk'),
    countOf(machines.length, 'VM'),
  ];
  return {
    view: 'storage',
    title: cluster.name,
    subtitle: counts.join(', '),
    nodes: [...nodes, ...gatheringsUsed(homes, sight), ...guestClusterNodes(homes, sight), ...contents],
    edges: [...edges, ...files.edges, ...passthroughEdges],
  };
}
