/** Chooses the drives and volumes of a pool for an inventory. */
import { sumBy } from '../../../util/arrays';
import type { InventoryHost, InventoryMachine } from './elements';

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

/** Returns the smallest figures that the hosts state, because a pool wants the same drives in each node. */
export function drivesOf(
  hosts: readonly InventoryHost[],
): Readonly<Record<'drives' | 'drive_size', number | undefined>> {
  const leastOf = (figures: readonly (number | undefined)[]): number | undefined =>
    figures.filter((figure) => figure !== undefined).toSorted((left, right) => left - right)[0];
  return {
    drives: leastOf(hosts.map(({ drives }) => drives)),
    drive_size: leastOf(hosts.map(({ driveSize }) => driveSize)),
  };
}

export function poolVolumeNames(nodes: number): readonly string[] {
  return Array.from({ length: nodes }, (_, index) => `Volume${index + 1}`);
}
