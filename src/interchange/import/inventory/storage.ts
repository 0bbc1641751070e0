/** Turns the disks and datastores of an inventory into virtual hard disks and Cluster Shared Volumes. */
import { defaultVersion, type Version } from '../../../language/schema/version';
import { usualFreeSpace, volumeSizeFor } from '../../../model/free-space';
import { runningMemory } from '../../../model/memory';
import type { Resiliency } from '../../../model/pools';
import { supportsNesting } from '../../../model/resiliency';
import { groupBy, sumBy } from '../../../util/arrays';
import { formatList, formatNumber } from '../../../util/text';
import { shareBlocks } from '../cluster/disks';
import { demandFor } from '../cluster/machines';
import type { Draft } from '../draft';
import type { NewHosts } from '../hosts';
import type { NewStorageKind } from '../new-storage';
import type { ImportReport } from '../remark';
import { hostFinder } from './choice';
import type { Datastore, Inventory, InventoryDisk, InventoryMachine } from './elements';
import { drivesOf, poolVolumeNames, spreadOverVolumes, storageOf } from './pool-volumes';

const megabyte = 1024 ** 2;

/** The size of a new volume that holds nothing yet. */
const emptyVolumeSize = 64 * 1024 * megabyte;

/** The Cluster Shared Volume for disks whose datastore is unknown. */
export const defaultVolume = 'Volume1';

/** Returns a name without the characters that a Windows path cannot have. */
export function folderName(name: string): string {
  return name.replace(/[<>:"/\\|?*\p{Cc}]/gu, '_').replace(/[. ]+$/, '');
}

export function volumePath(datastore: string): string {
  return `C:\\ClusterStorage\\${folderName(datastore)}`;
}

const onSharedVolume = /^C:\\ClusterStorage\\[^\\]+\\./i;
const onShare = /^\\\\[^\\?.][^\\]*\\[^\\]+\\./;

/** Hyper-V can keep using a file on a Cluster Shared Volume or a file share. */
const hasRealPath = ({ path = '' }: InventoryDisk): boolean => onSharedVolume.test(path) || onShare.test(path);

/** Returns the datastore or Cluster Shared Volume in the path of a disk. */
export function datastoreOf({ path = '' }: Pick<InventoryDisk, 'path'>): string | undefined {
  return (/^\[([^\]]+)\]/.exec(path) ?? /^C:\\ClusterStorage\\([^\\]+)/i.exec(path))?.[1];
}

const sizeOf = (disks: readonly InventoryDisk[]): number => disks.reduce((sum, { size = 0 }) => sum + size, 0);

/** Returns the size of the file that Hyper-V reserves for the memory of a virtual machine. */
function memoryFileSize({ state, memory, assignedMemory }: InventoryMachine): number {
  return state === 'off' ? 0 : runningMemory({ values: { memory, memory_demand: demandFor(memory, assignedMemory) } });
}

/**
 * Returns the part of each disk that is in use, if that is known and not all of it. An inventory has one figure for each virtual machine. It is
 * spread over the thin disks, or over all files if the input names none as thin.
 */
function usedSizesOf({ disks, storageInUse }: InventoryMachine): ReadonlyMap<InventoryDisk, number | undefined> {
  if (storageInUse === undefined) return new Map();
  const files = disks.filter(({ isRaw }) => !isRaw);
  const growing = files.some(({ isThin }) => isThin) ? files.filter(({ isThin }) => isThin) : files;
  const share = (storageInUse - (sizeOf(files) - sizeOf(growing))) / sizeOf(growing);
  const used = (size: number): number => Math.max(1, Math.round((size * share) / megabyte)) * megabyte;
  return new Map(share < 1 ? growing.map((disk) => [disk, disk.size && used(disk.size)]) : []);
}

const shortestGroup = 'group "" {\n  virtual_machine "" {\n    memory = 1GB\n  }\n}\n\n';
const shortestDisk = '    vhd "" { size = 1GB }\n';
const shortestUse = '  used_size = 1GB';

/** Returns how many characters a virtual machine takes in a design at least, without writing it. */
export function leastTextLength(machine: InventoryMachine): number {
  const { name, disks } = machine;
  const usedSizes = usedSizesOf(machine);
  const pathLength = (disk: InventoryDisk): number =>
    hasRealPath(disk)
      ? (disk.path ?? '').length
      : `C:\\ClusterStorage\\${datastoreOf(disk) ?? defaultVolume}\\${name}\\disk1.vhdx`.length;
  return disks
    .filter(({ size, shared }) => size !== undefined && shared === undefined)
    .reduce(
      (sum, disk) => sum + shortestDisk.length + pathLength(disk) + (usedSizes.has(disk) ? shortestUse.length : 0),
      shortestGroup.length + 2 * name.length,
    );
}

/** A datastore in the path of a disk is no volume of Hyper-V, and a pool does better with one for each node. */
function namesVolume({ volume, disks }: InventoryMachine): boolean {
  return disks.some((disk) => onSharedVolume.test(disk.path ?? '') || (volume !== undefined && datastoreOf(disk)));
}

type Volume = Pick<Datastore, 'name' | 'size'>;

/** Writes the disks of the virtual machines in an inventory, and then the storage that they need. */
export class InventoryStorage {
  /** The virtual hard disks that several virtual machines open, by what identifies them in the input. */
  readonly #shared = new Map<string, Draft>();
  readonly #rawDisks: Draft[] = [];
  /** The bytes of the files on each volume, by its name in lower case; NaN if a file has no size. */
  readonly #stored = new Map<string, number>();
  #hasDisks: boolean | undefined;
  readonly #storage: string;
  /** A pool has one volume for each node, unless the input names volumes. Both are empty for other storage. */
  readonly #poolVolumes: readonly string[];
  readonly #poolVolumeOf: ReadonlyMap<InventoryMachine, string>;
  /** Undefined for the default. */
  readonly #resiliency: Resiliency | undefined;

  constructor(
    private readonly inventory: Inventory,
    private readonly newHosts: NewHosts | undefined,
    private readonly report: ImportReport,
    private readonly kind: NewStorageKind = 'san',
    version: Version = defaultVersion,
  ) {
    const isPool = kind === 'storage_spaces_direct';
    const nodes = Math.max(1, newHosts?.count ?? inventory.hosts.length);
    this.#storage = isPool ? 'Pool' : 'Storage';
    this.#resiliency = isPool && supportsNesting(version, nodes) ? 'nested_two_way_mirror' : undefined;
    const needsVolumes = isPool && !inventory.machines.some(namesVolume);
    this.#poolVolumes = needsVolumes ? poolVolumeNames(nodes) : [];
    this.#poolVolumeOf = spreadOverVolumes(needsVolumes ? inventory.machines : [], this.#poolVolumes, storageOf);
  }

  /** Returns the `vhd` and `passthrough_disk` blocks of a virtual machine. `name` and `folder` are unique in the design. */
  disksOf(machine: InventoryMachine, name: string, folder: string): readonly Draft[] {
    this.#reportMachine(machine);
    const vhds: Draft[] = [];
    const passthrough: Draft[] = [];
    const usedSizes = usedSizesOf(machine);
    const before = this.#rawDisks.length;
    const storage = this.#storage;
    const poolVolume = this.#poolVolumeOf.get(machine);
    for (const disk of machine.disks) {
      const { size, isRaw, isThin, shared, path = '' } = disk;
      const known = this.#shared.get(shared ?? '');
      const raw = `${name} raw disk ${this.#rawDisks.length - before + 1}`;
      const saved = vhds.length === 0 ? memoryFileSize(machine) : 0;
      if (isRaw && !known) {
        const blocks: readonly Draft[] = shared === undefined ? [] : [{ keyword: 'volume', label: volumePath(raw) }];
        this.#rawDisks.push({
          keyword: 'disk',
          label: raw,
          values:
            shared === undefined
              ? { storage, size }
              : { storage, size: size && this.#newVolumeSize(raw, size + saved), shared_volume: true },
          blocks,
        });
      }
      if (isRaw && shared === undefined) {
        passthrough.push({ keyword: 'passthrough_disk', label: raw });
        continue;
      }
      const volume = poolVolume ?? datastoreOf(disk) ?? defaultVolume;
      const keepsPath = poolVolume === undefined ? hasRealPath(disk) : onShare.test(path);
      const madeUp = `${volumePath(isRaw ? raw : volume)}\\${folder}\\disk${vhds.length + 1}`;
      const vhd: Draft = known ?? {
        keyword: 'vhd',
        label: keepsPath ? path : `${madeUp}.${shared === undefined ? 'vhdx' : 'vhds'}`,
        values: {
          size,
          used_size: usedSizes.get(disk),
          kind: (isThin || usedSizes.has(disk)) && shared === undefined ? 'dynamic' : undefined,
        },
      };
      if (!isRaw && !onShare.test(path)) this.#store(volume, saved + (known ? 0 : (size ?? NaN)));
      if (shared) this.#shared.set(shared, vhd);
      vhds.push(vhd);
    }
    return [...vhds, ...passthrough];
  }

  /** Returns the folder of a virtual machine if the input has its storage, but no disks at all. It makes the machine depend on the volume. */
  folderOf(machine: InventoryMachine, folder: string): string | undefined {
    this.#hasDisks ??= this.inventory.machines.some(({ disks }) => disks.length > 0);
    if (machine.unlistedStorage === undefined || this.#hasDisks) return undefined;
    const volume = this.#poolVolumeOf.get(machine) ?? defaultVolume;
    this.#store(volume, machine.unlistedStorage + memoryFileSize(machine));
    return `${volumePath(volume)}\\${folder}`;
  }

  /** Returns the storage block and its disks; none if the input has no sizes and no pool is chosen. Call it after `disksOf`. */
  blocks(): readonly Draft[] {
    this.#reportPaths();
    const volumes = this.#poolVolumes.length > 0 ? this.#volumesOfPool() : this.#volumesOfDatastores();
    const disks = [...volumes.map((volume) => this.#volumeBlock(volume)), ...this.#rawDisks].map((disk) => ({
      ...disk,
      values: { ...disk.values, resiliency: this.#resiliency },
    }));
    const paths = this.inventory.machines.flatMap((machine) => machine.disks.flatMap(({ path }) => path ?? []));
    return [...(disks.length > 0 ? [this.#storageBlock(), ...disks] : []), ...shareBlocks(paths, this.report)];
  }

  #store(volume: string, bytes: number): void {
    const key = volume.toLowerCase();
    this.#stored.set(key, (this.#stored.get(key) ?? 0) + bytes);
  }

  #storageBlock(): Draft {
    const { kind } = this;
    const block = { keyword: 'storage', label: this.#storage } as const;
    if (kind !== 'storage_spaces_direct' && !this.newHosts && drivesOf(this.inventory.hosts).drives !== undefined)
      this.report.add('left_out', 'drives', 'The drives of the hosts only count for Storage Spaces Direct.', {
        option: 'If they form a pool, add --storage pool.',
      });
    if (kind === 'san') return { ...block, notes: ['assumed: one storage for all disks', 'kind: not in the input'] };
    return { ...block, values: { kind, ...(kind === 'storage_spaces_direct' && this.#drives()) } };
  }

  /** New nodes need not have the drives of the old ones. */
  #drives(): Draft['values'] {
    const hosts = this.newHosts ? [] : this.inventory.hosts;
    const values = drivesOf(hosts);
    if (values.drive_size === undefined)
      this.report.add(
        'missing',
        this.#storage,
        `The drives of ${this.#storage} are not chosen yet. State drive_size, and Capacity says how many you need.`,
      );
    if (hosts.some(({ drives, driveSize }) => drives !== values.drives || driveSize !== values.drive_size))
      this.report.add(
        'left_out',
        'drives',
        'The hosts have different drives: each counts with the fewest and smallest.',
      );
    if (this.#resiliency)
      this.report.add(
        'assumed',
        'resiliency',
        'The volumes are nested two-way mirrors, which survive a failed drive while one node is away. They take four times their size, and allow no third node.',
      );
    return values;
  }

  #volumeBlock({ name, size }: Volume): Draft {
    return {
      keyword: 'disk',
      label: name,
      notes: size === undefined ? ['size: not in the input'] : [],
      values: { storage: this.#storage, size, shared_volume: true },
      blocks: [{ keyword: 'volume', label: volumePath(name) }],
    };
  }

  #volumesOfPool(): readonly Volume[] {
    return this.#poolVolumes.map((name) => {
      const stored = this.#stored.get(name.toLowerCase());
      if (stored) return { name, size: this.#newVolumeSize(name, stored) };
      return { name, size: stored === undefined && this.#stored.size > 0 ? emptyVolumeSize : undefined };
    });
  }

  /** Returns the size of a volume that the import makes up for so many bytes of files. */
  #newVolumeSize(name: string, contents: number): number {
    const growth = this.newHosts?.growth ?? 0;
    const grown = growth > 0 ? ` after the growth of ${growth}%` : '';
    this.report.collect(
      'assumed',
      name,
      (names) =>
        `New volumes hold their virtual disks and saved memory${grown} and keep ${usualFreeSpace}% free: ${names}.`,
    );
    return volumeSizeFor(contents * (1 + growth / 100));
  }

  /** A Cluster Shared Volume for each datastore that the virtual machines use. On new nodes, it is sized for its files. */
  #volumesOfDatastores(): readonly Volume[] {
    const { machines, isRvtools } = this.inventory;
    const files = machines.flatMap(({ disks }) =>
      disks.filter(({ isRaw, path = '' }) => !isRaw && !onShare.test(path)),
    );
    const used = new Map(
      files.map((disk) => datastoreOf(disk) ?? defaultVolume).map((name) => [name.toLowerCase(), name]),
    );
    const known = this.#datastores(used);
    for (const { name } of known) used.delete(name.toLowerCase());
    const all = [...known, ...[...used.values()].map((name) => ({ name, size: undefined }))].map((one) => {
      const isNew = this.newHosts !== undefined || (this.kind === 'storage_spaces_direct' && one.size === undefined);
      const stored = isNew ? this.#stored.get(one.name.toLowerCase()) : undefined;
      return stored ? { ...one, size: this.#newVolumeSize(one.name, stored) } : one;
    });
    const unsized = all.filter(({ size }) => size === undefined).map(({ name }) => name);
    const advice =
      isRvtools && this.inventory.datastores.length === 0
        ? 'The sheet vDatastore of RVTools has it.'
        : 'Add it to the design.';
    if (unsized.length > 0)
      this.report.add('missing', 'datastores', `The size of ${formatList(unsized)} is not in the input. ${advice}`);
    const unlisted = machines.reduce((sum, { unlistedStorage = 0 }) => sum + unlistedStorage, 0);
    if (all.length === 0 && unlisted > 0) {
      all.push({ name: defaultVolume, size: volumeSizeFor(unlisted + sumBy(machines, memoryFileSize)) });
      this.report.add(
        'assumed',
        defaultVolume,
        `Without their disks, the virtual machines are not assigned to datastores: all are on one Cluster Shared Volume, ${defaultVolume}, which holds all provisioned storage and saved memory, and keeps ${usualFreeSpace}% free.`,
      );
    }
    return all;
  }

  /** Datastores of several vCenter servers can have one name. Those of the imported hosts count, and become one volume. */
  #datastores(used: ReadonlyMap<string, string>): readonly Volume[] {
    const findHost = hostFinder(this.inventory.hosts);
    const ownHosts = ({ hosts }: Datastore): number => hosts.filter((host) => findHost(host)).length;
    const hasDatastores = this.inventory.machines.some(({ disks }) => disks.some((disk) => datastoreOf(disk)));
    const byName = groupBy(this.inventory.datastores, ({ name }) => name.toLowerCase());
    return [...byName].flatMap(([key, all]) => {
      const own = all.filter((one) => ownHosts(one) > 0);
      const [first, ...others] = own.length > 0 ? own : all;
      if (!first) return [];
      if (used.has(key))
        return { name: first.name, size: others.reduce((sum, one) => sum && one.size && sum + one.size, first.size) };
      if (own.length > 0 || first.hosts.length === 0)
        this.report.collect('left_out', first.name, (names) =>
          hasDatastores
            ? `Datastores that hold no disk of an imported virtual machine, and do not count: ${names}.`
            : `These datastores do not count, because the input does not say which disks they hold: ${names}.`,
        );
      return [];
    });
  }

  #reportMachine({ name, disks }: InventoryMachine): void {
    const reportIf = (
      test: (disk: InventoryDisk) => boolean,
      kind: 'assumed' | 'missing',
      sentence: (names: string) => string,
    ): void => {
      if (disks.some(test)) this.report.collect(kind, name, sentence);
    };
    reportIf(
      ({ isRaw, shared }) => isRaw && shared === undefined,
      'assumed',
      (names) => `Raw device mappings become pass-through disks: ${names}.`,
    );
    reportIf(
      ({ shared }) => shared !== undefined,
      'assumed',
      (names) =>
        `Disks that virtual machines share become VHD Sets: ${names}. These are probably a guest cluster: if so, add a guest_cluster block.`,
    );
    reportIf(
      ({ size }) => size === undefined,
      'missing',
      (names) => `The size of a disk of ${names} is not in the input.`,
    );
    if (this.#poolVolumes.length > 0) return;
    reportIf(
      (disk) => !disk.isRaw && disk.path !== undefined && !hasRealPath(disk) && datastoreOf(disk) === undefined,
      'assumed',
      (names) =>
        `Disks of ${names} are not on a datastore or Cluster Shared Volume: the design has them on ${defaultVolume}.`,
    );
  }

  #reportPaths(): void {
    const { machines, isRvtools, possibleSizes } = this.inventory;
    const disks = machines.flatMap((machine) => machine.disks);
    const without = machines.filter((machine) => machine.disks.length === 0);
    const unlisted = without.reduce((sum, { unlistedStorage = 0 }) => sum + unlistedStorage, 0);
    const advice = isRvtools && disks.length === 0 ? ' The sheet vDisk of RVTools has them.' : '';
    const provisioned =
      unlisted > 0
        ? ` The ${formatNumber(Math.round(unlisted / 1024 ** 3))} GB that are provisioned for them count in the totals, but can include swap files and snapshots.${advice && ' To give each one disk of that size, plan new nodes, or call the column Provisioned "Storage MB".'}`
        : '';
    if (possibleSizes !== '' && sizeOf(disks) + unlisted === 0)
      this.report.add('missing', 'disks', `The sizes of the virtual disks were not found. ${possibleSizes}`);
    else if (disks.length === 0)
      this.report.add(
        'missing',
        'disks',
        `The virtual disks are not in the input: the virtual machines have none.${advice}${provisioned}`,
      );
    else
      for (const { name } of without)
        this.report.collect(
          'missing',
          name,
          (names) =>
            `The input has no disks for ${names}.${provisioned}${provisioned && ' They do not count for the capacity.'}`,
        );
    const madeUp = disks.filter((disk) => !disk.isRaw && !hasRealPath(disk));
    if (this.#poolVolumes.length > 0)
      this.report.add(
        'assumed',
        'disks',
        'The pool has one Cluster Shared Volume for each node. The virtual machines are spread over them by size, with made-up paths.',
      );
    else if (madeUp.length > 0)
      this.report.add(
        'assumed',
        'disks',
        madeUp.some((disk) => datastoreOf(disk) !== undefined)
          ? 'The paths of virtual disks are made up: each datastore becomes a Cluster Shared Volume.'
          : `The paths of virtual disks are made up: all are on one Cluster Shared Volume, ${defaultVolume}.`,
      );
  }
}
