import type { Cluster } from '../../model/cluster';
import type { VirtualMachine } from '../../model/elements';
import type { Resolution } from '../../model/paths';
import { resolvePath, sharedVolumePath } from '../../model/paths';
import type { MachineFile } from '../files';
import { filesOf } from '../files';
import { gatherings, ids, machineId, volumeId } from '../ids';
import type { SceneEdge, SceneNode } from '../scene';
import { line, size } from '../words';
import { homeOf } from './storage-disks';
import type { Sight } from './sight';

/** A file with its volume, and the container in which the volume is drawn. */
interface Placed {
  readonly file: MachineFile;
  readonly volume: string;
  readonly home: string;
}

/** The files of all virtual machines, by file and by volume. */
export interface FileMap {
  /** Files of all volumes in the order of the file, but parents before their differencing disks. */
  readonly nodes: readonly SceneNode[];
  /** Volumes that are on no declared disk: local to a node, or not declared. */
  readonly looseVolumes: readonly SceneNode[];
  readonly edges: readonly SceneEdge[];
  readonly use: ReadonlyMap<string, number>;
  /** The container in which each virtual machine is drawn, by its id. */
  readonly homes: ReadonlyMap<string, string>;
}

function detailOf(file: MachineFile): string {
  return line(file.role, file.size === undefined ? undefined : size(file.size));
}

type Loose = Exclude<Resolution, { readonly kind: 'volume' }>;

/** Returns the root of a path without a declared volume, a description of it, and whether it is known to exist. */
function rootOf(found: Loose, nodeKey: string | undefined): readonly [root: string, detail: string, known: boolean] {
  switch (found.kind) {
    case 'share':
      return [`\\\\${found.server}\\${found.share}`, 'file share', true];
    case 'local':
      return [found.drive.toUpperCase(), 'local, not on a cluster disk', found.nodes.includes(nodeKey ?? '')];
    case 'unknown':
      return [found.volume, 'not declared', false];
  }
}

function looseVolume(cluster: Cluster, host: string | undefined, found: Loose): SceneNode {
  const node = cluster.nodes.get(host?.toLowerCase());
  const [label, detail, known] = rootOf(found, node?.key);
  const isShared = found.kind === 'unknown' && sharedVolumePath.test(label);
  const home = node ? ids.node(node.name) : gatherings.noOwner;
  return {
    id: ids.looseVolume(isShared ? 'shared volumes' : (host ?? 'no owner'), label), // words-ok: an id
    kind: isShared ? 'shared_volume' : 'volume',
    label,
    detail,
    parent: isShared ? gatherings.sharedVolumes : home,
    state: undefined,
    findings: undefined,
    ...(known ? {} : { absent: true }),
  };
}

/** Sorts files so that each parent is followed by its differencing disks. */
function inTreeOrder(
  rows: ReadonlyMap<string, SceneNode>,
  children: ReadonlyMap<string, readonly string[]>,
): SceneNode[] {
  const ordered = new Map<string, SceneNode>();
  const held = new Set([...children.values()].flat());
  const visit = (id: string): void => {
    const row = rows.get(id);
    if (!row || ordered.has(id)) return;
    ordered.set(id, row);
    for (const child of children.get(id) ?? []) if (rows.get(child)?.parent === row.parent) visit(child);
  };
  for (const id of rows.keys()) if (!held.has(id)) visit(id);
  for (const id of rows.keys()) visit(id);
  return [...ordered.values()];
}

/** Finds the volumes of all files. */
export function mapFiles(sight: Sight): FileMap {
  const { cluster, standing, counts } = sight;
  const rows = new Map<string, SceneNode>();
  const loose = new Map<string, SceneNode>();
  const edges = new Map<string, SceneEdge>();
  const children = new Map<string, string[]>();
  const use = new Map<string, number>();
  const homes = new Map<string, string>();

  const placeFile = (machine: VirtualMachine, file: MachineFile): Placed => {
    const found = resolvePath(cluster, file.path);
    if (found.kind === 'volume') {
      return { file, volume: volumeId(found.disk, found.volume), home: homeOf(found.disk, sight) };
    }
    const volume = looseVolume(cluster, standing.hostOf(machine), found);
    if (!loose.has(volume.id)) loose.set(volume.id, volume);
    return { file, volume: volume.id, home: volume.parent ?? gatherings.noOwner };
  };

  const addRow = ({ file, volume }: Placed): string => {
    const id = ids.file(file.path);
    const known = rows.get(id);
    if (known && file.role === 'parent') return id;
    if (!known) use.set(volume, (use.get(volume) ?? 0) + (file.size ?? 0));
    const kind =
      file.role === 'configuration' ? 'configuration' : file.role === 'differencing' ? 'differencing' : 'vhd';
    const bare = { parent: volume, state: undefined, findings: counts.get(id) } as const;
    rows.set(id, { id, kind, label: file.path, detail: detailOf(file), ...bare });
    return id;
  };

  for (const machine of cluster.virtualMachines.all) {
    const to = machineId(machine);
    const placed = filesOf(cluster, machine).map((file) => placeFile(machine, file));
    for (const one of placed) {
      const from = addRow(one);
      if (one.file.role !== 'parent')
        edges.set(`stores:${from}>${to}`, { id: `stores:${from}>${to}`, from, to, kind: 'stores' });
      if (one.file.parent === undefined) continue;
      const parent = ids.file(one.file.parent);
      const id = `parent_of:${parent}>${from}`;
      if (!edges.has(id)) children.set(parent, [...(children.get(parent) ?? []), from]);
      edges.set(id, { id, from: parent, to: from, kind: 'parent_of' });
    }
    const host = standing.hostOf(machine);
    const own = host === undefined ? gatherings.noOwner : ids.node(host);
    const ofFiles = placed.some(({ home }) => home === own) ? own : placed[0]?.home;
    homes.set(to, ofFiles ?? (machine.passthroughDisks.length > 0 ? own : gatherings.noFiles));
  }
  const known = [...edges.values()].filter(({ from }) => rows.has(from));
  return { nodes: inTreeOrder(rows, children), looseVolumes: [...loose.values()], edges: known, use, homes };
}
