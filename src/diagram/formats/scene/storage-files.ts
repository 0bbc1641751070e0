/** The files of virtual machines in the scene of the Storage view. */

import type { Cluster } from '../../../model/cluster';
import type { VirtualMachine } from '../../../model/elements';
import { declaredVolumeOf, resolvePath, sharedVolumePath } from '../../../model/paths';
import { machineFilesOf, inTreeOrder, pathRootOf, type StoredFile, type OffDiskPath } from '../../files';
import { ids, machineId, volumeId } from '../../ids';
import { joinDetails, formatBytes } from '../../labels';
import { unownedContainers, type SceneEdge, type SceneInput, type SceneNode } from './scene';
import { diskContainerId } from './storage-disks';

/** A file with its volume, and the container in which the volume is drawn. */
interface Placed {
  readonly file: StoredFile;
  readonly volume: string;
  readonly home: string;
}

/** The files of all virtual machines, by file and by volume. */
interface FileMap {
  /** Files of all volumes in the order of the file, but parents before their differencing disks. */
  readonly nodes: readonly SceneNode[];
  /** Volumes that are on no declared disk: local to a node, or not declared. */
  readonly looseVolumes: readonly SceneNode[];
  readonly edges: readonly SceneEdge[];
  readonly use: ReadonlyMap<string, number>;
  /** The container in which each virtual machine is drawn, by its id. */
  readonly homes: ReadonlyMap<string, string>;
}

function detailOf(file: StoredFile): string {
  return joinDetails(file.role, file.size === undefined ? undefined : formatBytes(file.size));
}

function looseVolume(cluster: Cluster, host: string | undefined, found: OffDiskPath): SceneNode {
  const node = cluster.nodes.get(host?.toLowerCase());
  const { name: label, detail } = pathRootOf(found);
  const isShared = found.kind === 'unknown' && sharedVolumePath.test(label);
  const home = node ? ids.node(node.name) : unownedContainers.noOwner;
  return {
    id: ids.looseVolume(isShared ? 'shared volumes' : (host ?? 'no owner'), label), // words-ok: an id
    kind: isShared ? 'shared_volume' : 'volume',
    label,
    detail,
    parent: isShared ? unownedContainers.sharedVolumes : home,
    state: undefined,
  };
}

/** Finds the volumes of all files. */
export function mapFiles(input: SceneInput): FileMap {
  const { cluster, stateView } = input;
  const rows = new Map<string, SceneNode>();
  const loose = new Map<string, SceneNode>();
  const edges = new Map<string, SceneEdge>();
  const parents = new Map<string, string>();
  const use = new Map<string, number>();
  const homes = new Map<string, string>();

  const placeFile = (machine: VirtualMachine, file: StoredFile): Placed => {
    const found = resolvePath(cluster, file.path);
    if (found.kind === 'volume') {
      return { file, volume: volumeId(found.disk, found.volume), home: diskContainerId(found.disk, input) };
    }
    const volume = looseVolume(cluster, stateView.hostOf(machine), found);
    const home = volume.parent ?? unownedContainers.noOwner;
    // No node owns a share, so a virtual machine on it is drawn on its own node.
    const share = declaredVolumeOf(found);
    if (share) return { file, volume: volumeId(share.disk, share.volume), home };
    if (!loose.has(volume.id)) loose.set(volume.id, volume);
    return { file, volume: volume.id, home };
  };

  const addRow = ({ file, volume }: Placed): string => {
    const id = ids.file(file.path);
    const known = rows.get(id);
    if (known && file.role === 'parent') return id;
    if (!known) use.set(volume, (use.get(volume) ?? 0) + (file.size ?? 0));
    const kind =
      file.role === 'configuration' ? 'configuration' : file.role === 'differencing' ? 'differencing' : 'vhd';
    const bare = { parent: volume, state: undefined } as const;
    rows.set(id, { id, kind, label: file.path, detail: detailOf(file), ...bare });
    return id;
  };

  for (const machine of cluster.virtualMachines.all) {
    const to = machineId(machine);
    const placed = machineFilesOf(cluster, machine).map((file) => placeFile(machine, file));
    for (const one of placed) {
      const from = addRow(one);
      if (one.file.role !== 'parent')
        edges.set(`stores:${from}>${to}`, { id: `stores:${from}>${to}`, from, to, kind: 'stores' });
      if (one.file.parent === undefined) continue;
      const parent = ids.file(one.file.parent);
      const id = `parent_of:${parent}>${from}`;
      parents.set(from, parent);
      edges.set(id, { id, from: parent, to: from, kind: 'parent_of' });
    }
    const host = stateView.hostOf(machine);
    const own = host === undefined ? unownedContainers.noOwner : ids.node(host);
    const ofFiles = placed.some(({ home }) => home === own) ? own : placed[0]?.home;
    homes.set(to, ofFiles ?? (machine.passthroughDisks.length > 0 ? own : unownedContainers.noFiles));
  }
  const known = [...edges.values()].filter(({ from }) => rows.has(from));
  const parentOf = ({ id, parent }: SceneNode): SceneNode | undefined => {
    const found = rows.get(parents.get(id) ?? '');
    return found?.parent === parent ? found : undefined;
  };
  const nodes = inTreeOrder([...rows.values()], parentOf).map(({ file }) => file);
  return { nodes, looseVolumes: [...loose.values()], edges: known, use, homes };
}
