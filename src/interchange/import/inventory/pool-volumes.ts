/** Spreads the virtual machines of an inventory over the volumes of a new pool. */
import { sumBy } from '../../../util/arrays';
import type { InventoryMachine } from './elements';

function storageOf({ disks, unlistedStorage = 0 }: InventoryMachine): number {
  return unlistedStorage + sumBy(disks, ({ size }) => size);
}

/** Returns the volume of each virtual machine. The largest goes first, each to the volume that holds the least. */
export function spreadOverVolumes(
  machines: readonly InventoryMachine[],
  names: readonly string[],
): ReadonlyMap<InventoryMachine, string> {
  const volumes = names.map((name) => ({ name, bytes: 0, machines: 0 }));
  const chosen = new Map<InventoryMachine, string>();
  for (const machine of machines.toSorted((left, right) => storageOf(right) - storageOf(left))) {
    const [emptiest] = volumes.toSorted((left, right) => left.bytes - right.bytes || left.machines - right.machines);
    if (!emptiest) break;
    emptiest.bytes += storageOf(machine);
    emptiest.machines += 1;
    chosen.set(machine, emptiest.name);
  }
  return chosen;
}
