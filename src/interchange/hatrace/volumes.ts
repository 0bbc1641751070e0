/** The volumes of the virtual hard disks in a saved run: saves them, and moves files back that have moved since. */

import { isInFolder } from '../../checks/edits/machine-folder';
import type { Cluster } from '../../model/cluster';
import { collectionOf } from '../../model/collection';
import { isConfiguration, isVirtualMachine, type Resource, type VirtualMachine } from '../../model/elements';
import { declaredVolumeOf, resolvePath } from '../../model/paths';
import type { PathValue } from '../../model/values';

/** Returns the path of the volume of each virtual hard disk; an empty text if that has none. */
export function volumesOfFiles(cluster: Cluster, { vhds }: VirtualMachine): readonly string[] {
  return vhds.map(({ path }) => declaredVolumeOf(resolvePath(cluster, path.text))?.volume.path?.text ?? '');
}

/** The volume that a file is on now, and the one that it was on. */
interface Move {
  readonly current: string;
  readonly saved: string;
}

function movedBack(path: PathValue, move: Move | undefined): PathValue {
  if (!move?.current || !move.saved || !isInFolder(path.text, move.current)) return path;
  return { ...path, text: move.saved + path.text.slice(move.current.length) };
}

/** Returns a design whose files are on their saved volumes. A configuration moves with the first virtual hard disk. */
export function withSavedVolumes(
  cluster: Cluster,
  savedVolumesOf: (machine: VirtualMachine) => readonly string[] | undefined,
): Cluster {
  const changed = new Map<Resource, Resource>();
  for (const machine of cluster.virtualMachines.all) {
    const saved = savedVolumesOf(machine);
    if (saved?.length !== machine.vhds.length) continue;
    const moves = volumesOfFiles(cluster, machine).map((current, index) => ({ current, saved: saved[index] ?? '' }));
    if (moves.every((move) => move.current === move.saved)) continue;
    const vhds = machine.vhds.map((vhd, index) => ({ ...vhd, path: movedBack(vhd.path, moves[index]) }));
    const { configuration_path: folder } = machine.values;
    const values = { ...machine.values, configuration_path: folder && movedBack(folder, moves[0]) };
    changed.set(machine, { ...machine, vhds, values });
    const configuration = cluster.resources.get(machine.values.configuration?.key);
    if (!configuration || !isConfiguration(configuration) || !configuration.values.path) continue;
    const path = movedBack(configuration.values.path, moves[0]);
    changed.set(configuration, { ...configuration, values: { ...configuration.values, path } });
  }
  if (changed.size === 0) return cluster;
  const replace = (resource: Resource): Resource => changed.get(resource) ?? resource;
  return {
    ...cluster,
    groups: collectionOf(cluster.groups.all.map((group) => ({ ...group, resources: group.resources.map(replace) }))),
    resources: collectionOf(cluster.resources.all.map(replace)),
    virtualMachines: collectionOf(cluster.virtualMachines.all.map(replace).filter(isVirtualMachine)),
  };
}
