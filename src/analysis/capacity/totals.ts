/** What the virtual machines and roles of a design need in total: memory, processors and disk space, today or after growth. */
import type { Cluster } from '../../model/cluster';
import type { Disk, VirtualMachine } from '../../model/elements';
import { bytesPerMb, machineMb } from '../../model/memory';
import { filePathsOf, providersOf, providersOfPath, type StorageProvider } from '../../model/needs/storage';
import { resolvePath } from '../../model/paths';
import { sumBy } from '../../util/arrays';
import { initiallyRunningMachines } from '../failures/services';
import { withMachineValues } from './variants';

/** Disk space in bytes. */
interface StorageTotals {
  /** The sizes of all virtual hard disks after growth, and of the `whole` disks. */
  readonly provisioned: number;
  /** The same with `used_size` where it is declared; undefined if it is declared nowhere. */
  readonly inUse: number | undefined;
  /** Whether `inUse` counts some disks in full, because they have no `used_size`. */
  readonly isUsePartial: boolean;
  /** The part of `provisioned` on each disk, by its key. */
  readonly byDisk: ReadonlyMap<string, number>;
  /** Number of virtual hard disks that are not counted, because they have no size. */
  readonly uncounted: number;
  /** Number of virtual machines that have no disk at all, so that their storage is unknown. */
  readonly diskless: number;
  /** Names of the pass-through disks and the disks of other roles. They count with their size, which does not grow. */
  readonly whole: readonly string[];
  /** Names of the disks that hold files of virtual machines, but none with a size. They are not counted. */
  readonly unsized: readonly string[];
  /** Names of the disks with a size that no virtual machine or role uses. They are not counted. */
  readonly unused: readonly string[];
}

/** Memory and processors are those of the running virtual machines. Disk space includes the stopped ones. */
export interface DemandTotals extends StorageTotals {
  readonly machines: number;
  readonly running: number;
  /** Includes the memory that Hyper-V needs for each virtual machine. */
  readonly memoryMb: number;
  readonly processors: number;
  /** The highest number of virtual processors in one virtual machine. */
  readonly maxProcessors: number;
}

function grow(amount: number, percent: number): number {
  return Math.ceil(amount + (amount * percent) / 100);
}

function diskKeys(providers: readonly StorageProvider[]): ReadonlySet<string> {
  return new Set(providers.flatMap(({ kind, key }) => (kind === 'disk' ? key : [])));
}

/** Sorts disks by their use: as a whole, for files of virtual machines, or not at all. */
function byUse(cluster: Cluster, disks: readonly Disk[]): Record<'whole' | 'unsized' | 'unused', readonly Disk[]> {
  if (disks.length === 0) return { whole: [], unsized: [], unused: [] };
  const machines = cluster.virtualMachines.all;
  const users = [...cluster.resources.all, ...machines.filter(({ group }) => group === '')];
  const inUse = diskKeys(users.flatMap((user) => providersOf(cluster, user)));
  const withFiles = diskKeys(
    machines.flatMap((one) =>
      filePathsOf(cluster, one).flatMap(({ text }) => providersOfPath(cluster, text, one.group)),
    ),
  );
  return {
    whole: disks.filter(({ key }) => inUse.has(key) && !withFiles.has(key)),
    unsized: disks.filter(({ key }) => withFiles.has(key)),
    unused: disks.filter(({ key }) => !inUse.has(key)),
  };
}

function storageTotals(cluster: Cluster, growth: number): StorageTotals {
  const files = new Map(
    cluster.virtualMachines.all.flatMap(({ vhds, key, group }) =>
      vhds.map(({ path, values }) => {
        const found = resolvePath(cluster, path.text);
        const disk = found.kind === 'volume' ? found.disk.key : undefined;
        // Several virtual machines can share a file, but the same path on the local drives of two hosts is two files.
        const id = `${disk === undefined && group === '' ? key : ''} ${path.text.toLowerCase()}`;
        return [id, { disk, size: values.size, used: values.used_size }] as const;
      }),
    ),
  );
  const sized = [...files.values()].filter(({ size, used }) => (size ?? used) !== undefined);
  const withFiles = new Set(sized.map(({ disk }) => disk));
  const witness = cluster.quorum?.values.witness?.key;
  const others = cluster.disks.all.filter(
    ({ key, values }) => !withFiles.has(key) && key !== witness && values.size !== undefined,
  );
  const { whole, unsized, unused } = byUse(cluster, others);
  const byDisk = new Map<string, number>();
  let [provisioned, inUse] = [0, 0];
  for (const { disk, used, size = used ?? 0 } of sized) {
    provisioned += size;
    inUse += used ?? size;
    if (disk !== undefined) byDisk.set(disk, (byDisk.get(disk) ?? 0) + size);
  }
  // If the size of a disk grew, no size would ever be enough.
  const fixed = sumBy(whole, ({ values }) => values.size);
  const namesOf = (disks: readonly Disk[]): readonly string[] => disks.map(({ name }) => name);
  return {
    provisioned: grow(provisioned, growth) + fixed,
    inUse: sized.some(({ used }) => used !== undefined) ? grow(inUse, growth) + fixed : undefined,
    isUsePartial: whole.length > 0 || sized.some(({ used }) => used === undefined),
    byDisk: new Map([
      ...[...byDisk].map(([disk, size]) => [disk, grow(size, growth)] as const),
      ...whole.map(({ key, values }) => [key, values.size ?? 0] as const),
    ]),
    uncounted: files.size - sized.length,
    diskless: cluster.virtualMachines.all.filter((one) => one.vhds.length + one.passthroughDisks.length === 0).length,
    whole: namesOf(whole),
    unsized: namesOf(unsized),
    unused: namesOf(unused),
  };
}

/** Returns the virtual processors of the running virtual machines. */
export function virtualProcessors(cluster: Cluster): number {
  return initiallyRunningMachines(cluster).reduce((sum, { values }) => sum + values.processors, 0);
}

/** Adds up what a design needs after a `growth` in per cent. */
export function demandTotalsOf(cluster: Cluster, growth = 0): DemandTotals {
  const running = initiallyRunningMachines(cluster);
  return {
    machines: cluster.virtualMachines.all.length,
    running: running.length,
    memoryMb: running.reduce((sum, machine) => sum + machineMb(grownMachine(machine, growth)), 0),
    processors: grow(virtualProcessors(cluster), growth),
    maxProcessors: running.reduce((max, { values }) => Math.max(max, values.processors), 0),
    ...storageTotals(cluster, growth),
  };
}

function grownMachine(machine: VirtualMachine, growth: number): VirtualMachine {
  if (growth === 0) return machine;
  const { values } = machine;
  const [memory, memory_demand, maximum_memory] = [values.memory, values.memory_demand, values.maximum_memory].map(
    (bytes) => bytes && grow(bytes / bytesPerMb, growth) * bytesPerMb,
  );
  return { ...machine, values: { ...values, memory, memory_demand, maximum_memory } };
}

/** Returns a cluster in which every virtual machine has more memory by `growth` per cent. */
export function withGrownMemory(cluster: Cluster, growth: number): Cluster {
  return growth === 0 ? cluster : withMachineValues(cluster, (machine) => grownMachine(machine, growth).values);
}
