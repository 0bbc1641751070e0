/** What the virtual machines and roles of a design need in total: memory, processors and disk space, today or after growth. */
import type { Cluster } from '../../model/cluster';
import type { VirtualMachine } from '../../model/elements';
import { bytesPerMb, machineMb } from '../../model/memory';
import { providersOf } from '../../model/needs/storage';
import { resolvePath } from '../../model/paths';
import { initiallyRunningMachines } from '../failures/services';
import { withMachineValues } from './variants';

/** Disk space in bytes. */
interface StorageTotals {
  /** The sizes of all virtual hard disks, and of the disks in use that have none with a size. */
  readonly provisioned: number;
  /** The same with `used_size` where it is declared; undefined if it is declared nowhere. */
  readonly inUse: number | undefined;
  /** Whether `inUse` counts some disks in full, because they have no `used_size`. */
  readonly isUsePartial: boolean;
  /** The part of `provisioned` on each disk, by its key. */
  readonly byDisk: ReadonlyMap<string, number>;
  /** Number of virtual hard disks that are not counted, because they have no size. */
  readonly uncounted: number;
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

/** Returns the keys of the disks that hold files of a virtual machine or role, or are attached to one. */
function disksInUse(cluster: Cluster): ReadonlySet<string> {
  const users = [...cluster.resources.all, ...cluster.virtualMachines.all.filter(({ group }) => group === '')];
  return new Set(
    users.flatMap((user) => providersOf(cluster, user).flatMap(({ kind, key }) => (kind === 'disk' ? key : []))),
  );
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
  const needed = others.length > 0 ? disksInUse(cluster) : new Set();
  const whole = others
    .filter(({ key }) => needed.has(key))
    .map(({ key, values }) => ({ disk: key, size: values.size, used: undefined }));
  const byDisk = new Map<string, number>();
  let [provisioned, inUse] = [0, 0];
  for (const { disk, used, size = used ?? 0 } of [...sized, ...whole]) {
    provisioned += size;
    inUse += used ?? size;
    if (disk !== undefined) byDisk.set(disk, (byDisk.get(disk) ?? 0) + size);
  }
  const countedWhole = new Set<string | undefined>(whole.map(({ disk }) => disk));
  return {
    provisioned: grow(provisioned, growth),
    inUse: sized.some(({ used }) => used !== undefined) ? grow(inUse, growth) : undefined,
    isUsePartial: [...sized, ...whole].some(({ used }) => used === undefined),
    byDisk: new Map([...byDisk].map(([disk, size]) => [disk, grow(size, growth)])),
    uncounted: [...files.values()].filter(({ disk }) => !countedWhole.has(disk)).length - sized.length,
    unused: others.filter(({ key }) => !needed.has(key)).map(({ name }) => name),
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
