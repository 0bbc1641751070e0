/** Templates for virtual machines and their disks. */

import { sizeUnits, writeSize } from '../../language/schema/units';
import { writeString } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Disk, Group, VirtualMachine } from '../../model/elements';
import { bytesPerMb, machineOverheadMb } from '../../model/memory';
import { nodesWithPath } from '../../model/owners';
import { declaredSpellingOf } from '../../model/paths';
import { formatSpace } from '../../model/pool-space';
import { logicalProcessorsOf } from '../../model/processors';
import { diskOfPath, shareOfPath } from '../../model/shares';
import { groupBy } from '../../util/arrays';
import { nodesByFreeMemory } from './change-element';
import { requireAll } from './dependency';
import { addInnerBlocks, statedValue, type NewBlock, type NewTopBlock } from './new-blocks';
import {
  diskBlocks,
  fittingSize,
  limitedOwners,
  nodesWithPathToNewDisk,
  usesSharedVolumes,
  usualStorage,
} from './new-disks';
import {
  attributesOf,
  bytesIn,
  field,
  keyIn,
  keyOf,
  lowest,
  many,
  textsIn,
  writeOptionalName,
  type NewField,
  type TemplateContext,
  type TemplateOf,
} from './templates';
import { folderNameOf, successorOf } from './unused-values';
import { switchOn, usualMachineNetwork, writeSwitches } from './virtual-switches';

const { GB, TB } = sizeUnits;

/** A folder for the files of virtual machines. */
interface FilePlace {
  readonly path: string;
  readonly label: string;
  readonly nodes: readonly ClusterNode[];
  /** Lower is better. */
  readonly score: number;
  /** In bytes; undefined if the size is not known. */
  readonly free?: number | undefined;
}

/** Bytes by which files are about to grow, by their paths. */
type FileGrowth = ReadonlyMap<string, number>;

/** A volume without a size counts as full with so many files. */
const filesOfFullVolume = 10_000;

function fullnessOf(size: number | undefined, files: number, bytes: number): number {
  return size ? bytes / size : files / filesOfFullVolume;
}

/** Returns the Cluster Shared Volumes, and the shares that virtual machines use. */
function filePlaces(cluster: Cluster, growth: FileGrowth = new Map()): readonly FilePlace[] {
  const used = new Map<Disk, { files: number; bytes: number }>();
  const shares = new Set<string>();
  for (const { vhds } of cluster.virtualMachines.all) {
    for (const { path, values } of vhds) {
      const disk = diskOfPath(cluster, path.text);
      const share = /^\\\\[^\\?]+\\[^\\]+/.exec(path.text)?.[0];
      if (share !== undefined) shares.add(declaredSpellingOf(cluster, share));
      if (!disk) continue;
      const { files = 0, bytes = 0 } = used.get(disk) ?? {};
      used.set(disk, {
        files: files + 1,
        bytes: bytes + (values.used_size ?? values.size ?? 0) + (growth.get(path.text) ?? 0),
      });
    }
  }
  const placeOn = (disk: Disk, path: string, name: string): FilePlace => {
    const { size } = disk.values;
    const { files = 0, bytes = 0 } = used.get(disk) ?? {};
    const free = size === undefined ? '' : ` · ${formatSpace(Math.max(0, size - bytes), Math.floor)} free`;
    const nodes = nodesWithPath(cluster, disk);
    const score = cluster.nodes.all.length - nodes.length + fullnessOf(size, files, bytes);
    return { path, label: name + free, nodes, score, free: size && size - bytes };
  };
  const volumes = cluster.disks.all.flatMap((disk) => {
    const path = disk.values.shared_volume && disk.values.clustered ? disk.volumes[0]?.path?.text : undefined;
    return path === undefined ? [] : placeOn(disk, path, disk.name);
  });
  const onShares = [...shares].map((path): FilePlace => {
    const disk = shareOfPath(cluster, path);
    return disk ? placeOn(disk, path, path) : { path, label: path, nodes: cluster.nodes.all, score: 1 };
  });
  return [...volumes, ...onShares];
}

/**
 * Returns a function that gives each of many new virtual machines the place with the most free space, as the value of `place`.
 * With a `path`, it takes the space there.
 */
export function spreadOverPlaces(
  cluster: Cluster,
  growth?: FileGrowth,
): (bytes: number, path?: string) => string | undefined {
  const all = filePlaces(cluster, growth);
  const places = all
    .filter(({ nodes }) => all.every((other) => other.nodes.length <= nodes.length))
    .map(({ path, score, free = NaN }) => ({ path, score, free }));
  const areSized = places.every(({ free }) => !Number.isNaN(free));
  return (bytes, path) => {
    const best = path
      ? places.find((place) => place.path === path)
      : lowest(places, ({ score, free }) => (areSized ? -free : score));
    if (!best) return undefined;
    best.free -= bytes;
    best.score += fullnessOf(diskOfPath(cluster, best.path)?.values.size, 1, bytes);
    return writeString(best.path);
  };
}

/** Returns the last virtual machine with the most common size. */
function usualMachine({ virtualMachines }: Cluster): VirtualMachine | undefined {
  const sizes = [...groupBy(virtualMachines.all, ({ values }) => values.memory).values()];
  return lowest(sizes, ({ length }) => -length)?.at(-1);
}

export function fileFormat({ version }: Cluster): string {
  return version.startsWith('2008') ? 'vhd' : 'vhdx';
}

const onNewDisk = 'new';

/** The value of `place` for a virtual machine without a disk. */
export const withoutDisk = 'none';

/** A place, and the blocks that declare it if it is new. */
type ChosenPlace = Pick<FilePlace, 'path' | 'nodes'> & { readonly blocks?: readonly NewTopBlock[] };

/** Asks where the files of new virtual machines go. On request they share a new volume, or each gets a disk. */
export class PlaceChoice {
  readonly #places: readonly FilePlace[];
  readonly #isShared: boolean;
  #added: ChosenPlace | undefined;

  /** A virtual machine in an existing role only gets the places that the owner of this role has a path to. */
  constructor(
    private readonly context: TemplateContext,
    role?: Group,
  ) {
    const owner = context.cluster.nodes.get(role?.values.owner?.key);
    this.#places = filePlaces(context.cluster).filter(({ nodes }) => !owner || nodes.includes(owner));
    this.#isShared = usesSharedVolumes(context.cluster);
  }

  get field(): NewField {
    const usual = lowest(this.#places, ({ score }) => score);
    return {
      name: 'place',
      label: 'On',
      schema: { type: 'string', doc: 'Where the files of the virtual machine are.' },
      value: usual ? writeString(usual.path) : onNewDisk,
      choices: [
        ...this.#places.map(({ path, label }) => ({ value: writeString(path), label })),
        { value: onNewDisk, label: this.#isShared ? 'A new Cluster Shared Volume' : 'A new disk of its own' },
      ],
    };
  }

  choose(written: string | undefined, machine: string, bytes: number): ChosenPlace {
    const { cluster, unused } = this.context;
    const known = this.#places.find(({ path }) => path === textsIn(written)[0]) ?? this.#added;
    if (known) return known;
    const isShared = this.#isShared;
    const path = isShared ? unused.volume() : unused.driveLetterOrGuid();
    const storage = usualStorage(cluster);
    const size = writeSize(fittingSize(cluster, storage, Math.max(isShared ? TB : 100 * GB, bytes)));
    const name = unused.name(isShared ? 'CSV1' : `${machine} Disk`);
    const attributes = { size, shared_volume: isShared ? 'true' : undefined };
    const place = { path, nodes: nodesWithPathToNewDisk(cluster, storage) };
    if (isShared) this.#added = place;
    return { ...place, blocks: diskBlocks(this.context, { name, storage, path, attributes }) };
  }
}

/** Returns the memory of the usual virtual machine in bytes, halved until it fits into `freeMb`. */
function fittingMemory(model: VirtualMachine | undefined, freeMb: number): number {
  let memory = model?.values.memory ?? 4 * GB;
  while (memory > GB && memory / bytesPerMb + machineOverheadMb > freeMb) memory = Math.ceil(memory / GB / 2) * GB;
  return memory;
}

/** A role with one virtual machine or, in a role, a further virtual machine. */
export const machineTemplate: TemplateOf = (context) => {
  const { design, cluster, parent, near, offered, unused } = context;
  if (parent?.declaration.blocks.some(({ keyword }) => keyword.text === 'guest_cluster')) {
    return { refused: 'A role of a guest cluster cannot have a virtual machine.' };
  }
  const free = nodesByFreeMemory(cluster);
  const role = parent && cluster.groups.get(keyOf(parent));
  const owner = parent ? role?.values.owner?.name : near('node');
  const first = free.find(({ node }) => node.key === owner?.toLowerCase()) ?? free[0];
  const model = usualMachine(cluster);
  const fewest = Math.min(...cluster.nodes.all.map(({ values }) => logicalProcessorsOf(values) ?? Infinity));
  const place = new PlaceChoice(context, role);
  const network = model ? undefined : usualMachineNetwork(cluster);
  const firstSwitch = network && switchOn(cluster, network);
  const switches = firstSwitch ? writeSwitches([firstSwitch.name]) : statedValue(design, model, 'virtual_switches');
  const last = cluster.virtualMachines.all.at(-1)?.name ?? '';
  const diskSize = {
    ...field('vhd', 'size', statedValue(design, model?.vhds[0], 'size') ?? '60GB'),
    name: 'disk_size',
  };
  return {
    name: offered.name(/^VM[-_ ]?\d+$/i.test(last) ? last : 'VM-01'),
    maxCount: many,
    fields: [
      field('virtual_machine', 'memory', writeSize(fittingMemory(model, first?.freeMb ?? Infinity))),
      field('virtual_machine', 'processors', `${Math.min(model?.values.processors ?? 2, fewest)}`),
      { ...diskSize, label: 'Disk' },
      place.field,
      ...(parent ? [] : [{ ...field('group', 'owner', writeOptionalName(owner)), automatic: 'the emptiest node' }]),
    ],
    write: (name, values, isFirst) => {
      const hasDisk = values['place'] !== withoutDisk;
      const chosen: ChosenPlace = hasDisk
        ? place.choose(values['place'], name, bytesIn(values['disk_size']) + bytesIn(values['memory']))
        : { path: '', nodes: cluster.nodes.all };
      const file = unused.file(`${chosen.path}\\${folderNameOf(name)}`, `os.${fileFormat(cluster)}`);
      const own = attributesOf('virtual_machine', values);
      const machine: NewBlock = {
        keyword: 'virtual_machine',
        label: name,
        attributes: {
          ...own,
          possible_owners: own['possible_owners'] ?? limitedOwners(cluster, chosen.nodes),
          generation: own['generation'] ?? statedValue(design, model, 'generation'),
          virtual_switches: own['virtual_switches'] ?? switches,
        },
        blocks: hasDisk ? [{ keyword: 'vhd', label: file, attributes: { size: values['disk_size'] } }] : [],
      };
      const blocks = chosen.blocks ?? [];
      const edits = firstSwitch && isFirst && own['virtual_switches'] === undefined ? firstSwitch.edits : [];
      if (parent) return { blocks, inner: [machine], edits };
      const best =
        free.find(({ node }) => node.key === keyIn(values['owner'])) ??
        lowest(free, ({ node, freeMb }) => (chosen.nodes.includes(node) ? -freeMb : Number.MAX_SAFE_INTEGER));
      if (best) best.freeMb -= bytesIn(values['memory']) / bytesPerMb + machineOverheadMb;
      const others = Object.entries(attributesOf('group', values)).filter(([attribute]) => !(attribute in own));
      const attributes = {
        ...Object.fromEntries(others),
        owner: values['owner'] ?? writeOptionalName(best?.node.name),
      };
      return { blocks: [...blocks, { keyword: 'group', label: name, attributes, blocks: [machine] }], edits };
    },
  };
};

/** Returns the folder of a virtual machine's first file or, without one, a folder on the usual volume. */
function folderOfMachine(cluster: Cluster, machine: VirtualMachine | undefined): string | undefined {
  const first = machine?.vhds[0]?.path.text;
  if (first?.includes('\\')) return first.slice(0, first.lastIndexOf('\\'));
  const configuration = cluster.resources.get(machine?.values.configuration?.key);
  const configured =
    configuration?.kind === 'virtual_machine_configuration' ? configuration.values.path?.text : undefined;
  if (configured !== undefined) return configured.replace(/\\[^\\]*\.(?:xml|vmcx)$/i, '');
  const shared = filePlaces(cluster).filter(({ nodes }) => nodes.length === cluster.nodes.all.length);
  const place = lowest(shared, ({ score }) => score);
  return place && `${place.path}\\${folderNameOf(machine?.name ?? '')}`;
}

/** A further file beside the first one. */
export const vhdTemplate: TemplateOf = ({ cluster, parent }) => {
  const machine = cluster.virtualMachines.get(keyOf(parent));
  const folder = folderOfMachine(cluster, machine);
  if (folder === undefined) return { refused: 'First add a Cluster Shared Volume that all nodes have a path to.' };
  const used = new Set(cluster.virtualMachines.all.flatMap(({ vhds }) => vhds.map(({ key }) => key)));
  const pathOf = (file: string): string => `${folder}\\${file}.${fileFormat(cluster)}`;
  let file = machine?.vhds.length === 0 ? 'os' : 'data';
  while (used.has(pathOf(file).toLowerCase())) file = successorOf(file);
  return {
    name: pathOf(file),
    fields: [field('vhd', 'size', '100GB'), field('vhd', 'kind')],
    write: (label, values) => ({ inner: [{ keyword: 'vhd', label, attributes: attributesOf('vhd', values) }] }),
  };
};

/** A new disk without a volume, which moves with the role of the virtual machine. */
export const passthroughTemplate: TemplateOf = (context) => {
  const { design, cluster, parent, offered } = context;
  const machine = cluster.virtualMachines.get(keyOf(parent));
  const group = cluster.groups.get(machine?.group);
  const storage = usualStorage(cluster);
  return {
    name: offered.name(`${machine?.name ?? 'VM'} Disk`),
    fields: [field('disk', 'size', writeSize(fittingSize(cluster, storage, 100 * GB)))],
    write: (name, values) => {
      const attributes = { ...attributesOf('disk', values), clustered: group ? undefined : 'false' };
      const possible_owners = limitedOwners(cluster, nodesWithPathToNewDisk(cluster, storage));
      const resource = { keyword: 'physical_disk', label: name, attributes: { possible_owners } };
      return {
        blocks: diskBlocks(context, { name, storage, path: undefined, attributes }),
        inner: [{ keyword: 'passthrough_disk', label: name }],
        edits:
          machine && group && (possible_owners !== undefined || !machine.shortForm)
            ? [addInnerBlocks(design, group, [resource]), ...requireAll(machine, [name])]
            : [],
      };
    },
  };
};

export const workloadTemplate: TemplateOf = ({ parent, offered }) => ({
  name: offered.name(`${parent?.block.label?.text ?? 'VM'} Workload`),
  fields: [field('workload', 'monitored')],
  write: (label, values) => ({ inner: [{ keyword: 'workload', label, attributes: attributesOf('workload', values) }] }),
});
