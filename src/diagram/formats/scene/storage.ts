/** The scene of the Storage view. */

import type { VirtualMachine } from '../../../model/elements';
import { machineMb } from '../../../model/memory';
import { countOf } from '../../../util/text';
import { ids, machineId } from '../../ids';
import { joinDetails, formatBytes } from '../../labels';
import { unownedContainers, type SceneGraph, type SceneEdge, type SceneInput, type SceneNode } from './scene';
import { containersUsed, diskNodes, clusterNodeInScene } from './storage-disks';
import { mapFiles } from './storage-files';

/**
 * Returns the memory in MB that virtual machines use on each node, by the name of the node. It includes the overhead of
 * each, like the rules and the simulation.
 */
function memoryTaken({ cluster, stateView }: SceneInput): ReadonlyMap<string, number> {
  const taken = new Map<string, number>();
  for (const machine of cluster.virtualMachines.all) {
    const host = stateView.runsOn(machine);
    if (host !== undefined) taken.set(host, (taken.get(host) ?? 0) + machineMb(machine));
  }
  return taken;
}

/** Returns the guest clusters in `used` as containers for their disks. */
function guestClusterNodes(used: ReadonlySet<string>, { cluster, stateView }: SceneInput): readonly SceneNode[] {
  return cluster.guestClusters.all.flatMap((guest): readonly SceneNode[] => {
    const id = ids.guestCluster(guest.name);
    const detail = countOf(guest.values.members?.length ?? 0, 'member');
    const state = stateView.serviceState(guest);
    const node = { kind: 'guest_cluster', label: guest.name, detail, parent: undefined } as const;
    return used.has(id) ? [{ id, ...node, state }] : [];
  });
}

/** Describes a virtual machine by its guest cluster, its first workload, or its group. */
function purpose(machine: VirtualMachine, { cluster }: SceneInput): string | undefined {
  const guest = cluster.guestClusters.all.find(({ values }) => values.members?.some(({ key }) => key === machine.key));
  if (guest) return `guest cluster ${guest.name}`;
  if (machine.group === '') return 'not clustered';
  return machine.workloads[0]?.name ?? `group ${cluster.groups.get(machine.group)?.name ?? machine.group}`;
}

function machineNode(machine: VirtualMachine, home: string, input: SceneInput): SceneNode {
  const { stateView } = input;
  const id = machineId(machine);
  const host = stateView.runsOn(machine);
  const isAway = home === unownedContainers.sharedVolumes || home === unownedContainers.noFiles;
  const elsewhere = isAway && host !== undefined;
  const memory = machine.values.memory === undefined ? undefined : formatBytes(machine.values.memory);
  return {
    id,
    kind: 'virtual_machine',
    label: machine.name,
    detail: joinDetails(memory, elsewhere ? `runs on ${host}` : purpose(machine, input)),
    parent: home,
    state: stateView.machineState(machine),
  };
}

/**
 * Creates the storage view: nodes, their disks, the volumes and files on them, and the virtual machines that use the
 * files.
 */
export function storageScene(input: SceneInput): SceneGraph {
  const { cluster } = input;
  const files = mapFiles(input);
  const machines = cluster.virtualMachines.all;
  const wholeDisks = new Set(machines.flatMap(({ passthroughDisks }) => passthroughDisks.map(({ disk }) => disk.key)));
  const memory = memoryTaken(input);
  const disks = cluster.disks.all.map((disk) => diskNodes(disk, files.use, wholeDisks.has(disk.key), input));
  const machineNodes = machines.map((one) =>
    machineNode(one, files.homes.get(machineId(one)) ?? unownedContainers.noOwner, input),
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
  const nodes = cluster.nodes.all.map((node) => clusterNodeInScene(node, memory.get(node.name) ?? 0, input));
  return {
    nodes: [...nodes, ...containersUsed(homes, input), ...guestClusterNodes(homes, input), ...contents],
    edges: [...disks.flatMap((disk) => disk.edges), ...files.edges, ...passthroughEdges],
  };
}
