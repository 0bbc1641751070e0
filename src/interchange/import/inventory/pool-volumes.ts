/** Spreads the virtual machines of an inventory over the volumes of a new pool. */
import { sumBy } from '../../../util/arrays';
import type { InventoryMachine } from './elements';

export function storageOf({ disks, unlistedStorage = 0 }: InventoryMachine): number {
  return unlistedStorage + sumBy(disks, ({ size }) => size);
}

/** Returns the volume of each virtual machine. The largest goes first, each to the volume that holds the least. */
export function spreadOverVolumes<Machine>(
  machines: readonly Machine[],
  names: readonly string[],
  bytesOf: (machine: Machine) => number,
): ReadonlyMap<Machine, string> {
  const volumes = names.map((name) => ({ name, bytes: 0, machines: 0 }));
  const chosen = new Map<Machine, string>();
  for (const machine of machines.toSorted((left, right) => bytesOf(right) - bytesOf(left))) {
    const [emptiest] = volumes.toSorted((left, right) => left.bytes - right.bytes || left.machines - right.machines);
    if (!emptiest) break;
    emptiest.bytes += bytesOf(machine);
    emptiest.machines += 1;
    chosen.set(machine, emptiest.name);
  }
  return chosen;
}

export function poolVolumeNames(nodes: number): readonly string[] {
  return Array.from({ length: nodes }, (_, index) => `Volume${index + 1}`);
}
