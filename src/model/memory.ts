/** How much memory virtual machines need, and how much a node has for them. */
import type { ClusterNode, VirtualMachine } from './elements';

/** Bytes in a MB, as in PowerShell. */
export const bytesPerMb = 1_048_576;

export const mbPerGb = 1024;

/** Memory in MB that a virtual machine needs on its host in addition to its own. */
export const machineOverheadMb = 64;

/** Dynamic memory gives a virtual machine this much more than its guest uses. It is the default buffer of Hyper-V. */
const bufferPercent = 20;

function startupMb({ values }: VirtualMachine): number {
  return Math.ceil((values.memory ?? 0) / bytesPerMb);
}

function demandMb({ values: { memory_demand: demand, maximum_memory: maximum } }: VirtualMachine): number {
  return demand === undefined
    ? 0
    : Math.ceil(Math.min((demand * (100 + bufferPercent)) / 100, maximum ?? Infinity) / bytesPerMb);
}

/** Returns the memory in MB that a virtual machine needs on its host: its startup memory or, if more, its demand with the buffer; plus the overhead. */
export function machineMb(machine: VirtualMachine): number {
  return Math.max(startupMb(machine), demandMb(machine)) + machineOverheadMb;
}

/** Returns the attribute that decides how much memory a virtual machine needs. */
export function memoryAttribute(machine: VirtualMachine): 'memory' | 'memory_demand' {
  return demandMb(machine) > startupMb(machine) ? 'memory_demand' : 'memory';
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

/**
 * Returns a realistic `memory_reserve` for a new node, in bytes: 8 % of its memory in whole GB, as in the sizer of ODIN for Azure Local,
 * and at least 4 GB or, in a very small node, a quarter.
 */
export function recommendedReserve(memory: number): number {
  const gb = memory / bytesPerMb / mbPerGb;
  return Math.ceil(Math.max(gb * 0.08, Math.min(4, gb / 4))) * mbPerGb * bytesPerMb;
}

/** Memory that servers are sold with, GB. */
export const serverMemoryGb = [64, 96, 128, 192, 256, 384, 512, 768, 1024, 1536, 2048, 3072, 4096, 6144, 8192] as const;
