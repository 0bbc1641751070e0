/** How much memory virtual machines need, and how much a node has for them. */
import { recommendedReserveGb } from '../util/memory-reserve';
import type { ClusterNode, VirtualMachine } from './elements';

/** Bytes in a MB, as in PowerShell. */
export const bytesPerMb = 1_048_576;

export const mbPerGb = 1024;

/** Memory in MB that a virtual machine needs on its host in addition to its own. */
export const machineOverheadMb = 64;

/** Dynamic memory gives a virtual machine this much more than its guest uses. It is the default buffer of Hyper-V. */
const bufferPercent = 20;

/**
 * Returns the memory in bytes that a virtual machine has while it runs: its startup memory or, if more, its demand with the buffer.
 * That much is placed, migrated and saved.
 */
export function runningMemory({ values }: { readonly values: Partial<VirtualMachine['values']> }): number {
  const { memory = 0, memory_demand: demand, maximum_memory: maximum = Infinity } = values;
  if (demand === undefined) return memory;
  return Math.max(memory, Math.min((demand * (100 + bufferPercent)) / 100, maximum));
}

/** Returns the memory in MB that virtual machines have together while they run. */
export function runningMb(machines: readonly VirtualMachine[]): number {
  return machines.reduce((sum, machine) => sum + runningMemory(machine), 0) / bytesPerMb;
}

/** Returns the memory in MB that a virtual machine needs on its host, with the overhead. */
export function machineMb(machine: VirtualMachine): number {
  return Math.ceil(runningMemory(machine) / bytesPerMb) + machineOverheadMb;
}

/** Returns the attribute that decides how much memory a virtual machine needs. */
export function memoryAttribute(machine: VirtualMachine): 'memory' | 'memory_demand' {
  return runningMemory(machine) > (machine.values.memory ?? 0) ? 'memory_demand' : 'memory';
}

/** Returns the memory of a node in MB that is available for virtual machines: all except its `memory_reserve` and that of its cache. */
export function nodeMb({ values, cacheReserve }: ClusterNode): number {
  return Math.floor(((values.memory ?? 0) - values.memory_reserve - cacheReserve) / bytesPerMb);
}

/**
 * Formats memory: `512 MB`, `30 GB`, `30.1 GB`. TB are not used, because rounding to a tenth would hide differences
 * larger than a virtual machine.
 */
export function formatMemory(mb: number): string {
  if (Math.abs(mb) < mbPerGb) return `${Math.round(mb)} MB`;
  return `${Math.round((mb / mbPerGb) * 10) / 10} GB`;
}

/** Returns a realistic `memory_reserve` for a node with some memory. Bytes. */
export function recommendedReserve(memory: number, hasPool: boolean): number {
  const gb = mbPerGb * bytesPerMb;
  return recommendedReserveGb(memory / gb, hasPool) * gb;
}

/** Returns the `memory` that a server needs for replicas of some sizes. Bytes, in whole GB. */
export function replicaMemoryFor(sizes: readonly number[]): number {
  const gb = mbPerGb * bytesPerMb;
  return Math.ceil(sizes.reduce((total, size) => total + size, 0) / gb) * gb;
}

/** Memory that a server can have, GB. */
export const memorySizesGb = [
  16, 24, 32, 48, 64, 96, 128, 192, 256, 384, 512, 768, 1024, 1536, 2048, 3072, 4096, 6144, 8192,
];

/** The sizes with which new servers are sold. */
export const serverMemoryGb = memorySizesGb.filter((gb) => gb >= 64);

/** A server reports up to this share less memory than it is sold with. */
const firmwareShare = 0.01;

/** Returns the memory with which a server is sold: 768 GB if it reports 766.7 GB. */
export function soldMemoryMb(mb: number): number {
  return memorySizesGb.map((gb) => gb * mbPerGb).find((sold) => sold >= mb && sold * (1 - firmwareShare) <= mb) ?? mb;
}
