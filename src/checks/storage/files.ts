import type { BoundDeclaration } from '../../model/bind/declaration';
import type { Cluster } from '../../model/cluster';
import { ofEach, together } from '../../model/each';
import { isConfiguration, isVirtualMachine } from '../../model/elements';
import type { Group, Resource, Vhd, VirtualMachine, VirtualMachineConfiguration } from '../../model/elements';
import { resolveInGroup, resolvePath } from '../../model/paths';
import type { Resolution } from '../../model/paths';
import type { PathValue } from '../../model/values';
import { looseMachinesIn, ofResources } from '../names/elements';
import type { Checked } from '../rule';

/** A path of a virtual machine's file, and the volume that contains it. */
export interface StoredPath {
  readonly path: PathValue;
  /** The virtual hard disk with this path; undefined for parent disks and configurations. */
  readonly vhd: Vhd | undefined;
  readonly resolution: Resolution;
}

/** A file of a clustered virtual machine. */
export interface ClusteredFile extends StoredPath {
  readonly role: 'vhd' | 'parent' | 'configuration';
  readonly resource: VirtualMachine | VirtualMachineConfiguration;
  readonly group: Group;
}

/**
 * Resolves the paths of a resource's files. Returns nothing for resources other than virtual machines and
 * configurations. Implied configurations are skipped: their file is next to that of the virtual machine, where problems
 * with the path are reported.
 */
export function resolvedFiles(cluster: Cluster, group: Group, resource: Resource): readonly ClusteredFile[] {
  if (resource.isImplied === true || !hasFiles(resource)) return none;
  return pathsOf(resource).map(({ path, role, vhd }) => ({
    path,
    role,
    vhd,
    resource,
    group,
    resolution: resolveInGroup(cluster, path.text, group.key),
  }));
}

const none: readonly never[] = [];

/** Checks whether a resource is a virtual machine or a configuration. */
export function hasFiles(resource: Resource): resource is ClusteredFile['resource'] {
  return isVirtualMachine(resource) || isConfiguration(resource);
}

/** Returns the files of a resource. Returns nothing for resources other than virtual machines and configurations. */
export function filesOf({ facts }: Pick<Checked, 'facts'>, resource: Resource): readonly ClusteredFile[] {
  if (!hasFiles(resource)) return none;
  const files = facts.files(resource.key);
  // Another resource may have the same name by mistake.
  return files.every((file) => file.resource === resource) ? files : files.filter((file) => file.resource === resource);
}

/** Returns the files of all groups of the host cluster in a declaration. */
export function filesIn(bound: BoundDeclaration, design: Pick<Checked, 'facts'>): readonly ClusteredFile[] {
  return ofResources(bound, hasFiles, (resource) => filesOf(design, resource));
}

function pathsOf(
  resource: VirtualMachine | VirtualMachineConfiguration,
): readonly Pick<ClusteredFile, 'path' | 'role' | 'vhd'>[] {
  if (!isVirtualMachine(resource)) {
    const { path } = resource.values;
    return path ? [{ path, role: 'configuration', vhd: undefined }] : none;
  }
  return ofEach(resource.vhds, (vhd) => {
    const own = { path: vhd.path, role: 'vhd' as const, vhd };
    const { parent } = vhd.values;
    return parent ? [own, { path: parent, role: 'parent' as const, vhd: undefined }] : [own];
  });
}

/**
 * Returns the paths of virtual hard disks, parent disks and configurations in a declaration, including virtual machines
 * outside groups.
 */
export function storedPathsIn(
  bound: BoundDeclaration,
  design: Pick<Checked, 'cluster' | 'facts'>,
): readonly StoredPath[] {
  const loose = ofEach(looseMachinesIn(bound), (machine) => loosePathsOf(machine, design.cluster));
  return together(filesIn(bound, design), loose);
}

/** Returns the paths of a virtual machine outside groups. */
export function loosePathsOf({ vhds, values }: VirtualMachine, cluster: Cluster): readonly StoredPath[] {
  const parents = vhds.map((vhd) => vhd.values.parent);
  return [
    ...vhds.map((vhd) => ({ path: vhd.path, vhd })),
    ...[...parents, values.configuration_path].flatMap((path) => (path ? [{ path, vhd: undefined }] : [])),
  ].map((one) => ({ ...one, resolution: resolvePath(cluster, one.path.text) }));
}
