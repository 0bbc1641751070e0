import type { ClusterNode, VirtualMachine } from './elements';

/** Bytes in a MB, as in PowerShell. */
export const bytesPerMb = 1_048_576;

export const mbPerGb = 1024;

/** Memory in MB that a virtual machine needs on its host in addition to its own. */
export const machineOverheadMb = 64;

/** Returns the memory in MB that a virtual machine needs on its host, including the additional memory. */
export function machineMb(machine: VirtualMachine): number {
  return Math.ceil((machine.values.memory ?? 0) / bytesPerMb) + machineOverheadMb;
}

/**
 * Returns the memory of a node in MB that is available for virtual machines: all except the reserve of the parent
 * partition.
 */
export function nodeMb({ values }: Pick<ClusterNode, 'values'>): number {
  return Math.floor(((values.memory ?? 0) - values.memory_reserve) / bytesPerMb);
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
