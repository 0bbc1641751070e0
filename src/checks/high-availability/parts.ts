import type { PathValue } from '../../model/values';
import { isConfiguration } from '../../model/elements';
import type { Disk, VirtualMachine } from '../../model/elements';
import { diskHomeOf } from '../storage/disks';
import { configurationFile, configurationName } from '../../model/implied/plan';
import { managedPath } from '../storage/managed-path';
import type { Checked } from '../rule';
import { looseFilesOf } from './belongings';
import type { GroupContents, LooseFile } from './belongings';

/** The configuration resource of a virtual machine: its path, and the disk resource it depends on. */
export interface PlannedConfiguration {
  readonly name: string;
  /** Undefined if the configuration is in the group already. */
  readonly path: string | undefined;
  readonly provider: string | undefined;
}

/** What a virtual machine needs in its group. */
export interface MachineParts {
  readonly machine: VirtualMachine;
  /** The disk because of which the machine is added too; undefined for the selected machine. */
  readonly shared: Disk | undefined;
  /** Undefined if the location of its file cannot be determined. */
  readonly configuration: PlannedConfiguration | undefined;
  /** Names of the disk resources it depends on. */
  readonly providers: readonly string[];
  /** Paths that are only valid on one node, and the path of the same file that is valid on all nodes. */
  readonly paths: readonly { readonly old: PathValue; readonly managed: string }[];
}

/** Determines what a virtual machine needs in the group of its disks. */
export function plannedPartsOf(design: Checked, machine: VirtualMachine, contents: GroupContents): MachineParts {
  const { cluster } = design;
  const files = looseFilesOf(design, machine);
  const own = files.filter(({ role }) => role === 'vhd' || role === 'parent');
  const providers = [
    ...own.map((file) => providerOf(design, file)),
    ...machine.passthroughDisks.map(({ disk }) => resourceOf(design, cluster.disks.get(disk.key))),
  ];
  return {
    machine,
    shared: contents.shared.get(machine),
    configuration: existing(design, machine, contents) ?? planned(design, machine, files),
    providers: [...new Set(providers.filter((name) => name !== undefined))],
    paths: own.flatMap(({ path, resolution }) => {
      if (resolution.kind !== 'volume' || resolution.by !== 'node_guid') return [];
      const managed = managedPath(path.text, resolution.volume);
      return managed === undefined ? [] : [{ old: path, managed }];
    }),
  };
}

/** Returns the name of the disk resource for a file, existing or new. Undefined for Cluster Shared Volumes and file shares. */
function providerOf(design: Checked, { resolution }: LooseFile): string | undefined {
  return resolution.kind === 'volume' ? resourceOf(design, resolution.disk) : undefined;
}

function resourceOf({ cluster }: Checked, disk: Disk | undefined): string | undefined {
  const home = disk && diskHomeOf(cluster, disk);
  if (home?.kind === 'group') return home.resource.name;
  return home?.kind === 'available' ? disk?.name : undefined;
}

/** Returns an existing configuration in the future group, if only this machine uses it. */
function existing(
  { cluster, facts }: Checked,
  { values }: VirtualMachine,
  { groups }: GroupContents,
): PlannedConfiguration | undefined {
  const named = values.configuration && cluster.resources.get(values.configuration.key);
  if (!named || !isConfiguration(named) || facts.claims(named.key).length > 1) return undefined;
  return groups.some(({ key }) => key === named.group)
    ? { name: named.name, path: undefined, provider: undefined }
    : undefined;
}

/** Plans a new configuration. Its file is the declared one, or is in the folder of the first virtual hard disk. */
function planned(
  design: Checked,
  machine: VirtualMachine,
  files: readonly LooseFile[],
): PlannedConfiguration | undefined {
  const file = files.find(({ role }) => role === 'configuration') ?? files.find(({ role }) => role === 'vhd');
  if (!file) return undefined;
  const { resolution, path: written } = file;
  const path = resolution.kind === 'volume' ? managedPath(written.text, resolution.volume) : written.text;
  const cut = path?.lastIndexOf('\\') ?? -1;
  if (path === undefined || cut <= 0) return undefined;
  const { cluster } = design;
  return {
    name: configurationName(cluster, machine),
    path: file.role === 'vhd' ? configurationFile(path.slice(0, cut), machine, cluster.version) : path,
    provider: providerOf(design, file),
  };
}
