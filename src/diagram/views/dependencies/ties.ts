/** The TPM certificates and devices that a virtual machine needs, for the Dependencies view. */

import type { Cluster } from '../../../model/cluster';
import type { VirtualMachine } from '../../../model/elements';
import { devicesOf, isRestricted, tieOf } from '../../../model/ties';
import { distinct } from '../../../util/arrays';
import { formatSome } from '../../../util/text';

/** The certificates of a TPM, or a kind of device, with the nodes on which a virtual machine can use them. */
interface DeviceNeed {
  readonly name: string;
  readonly where: string;
}

/** Returns what restricts the nodes of a virtual machine. */
export function deviceNeedsOf(cluster: Cluster, machine: VirtualMachine): readonly DeviceNeed[] {
  if (!isRestricted(machine)) return [];
  const group = cluster.groups.get(machine.group);
  const home = cluster.nodes.get((group ? group.values.owner : machine.values.host)?.key);
  const onlyAtHome = `only on ${home?.name ?? 'first owner'}`;
  const stays = !group || tieOf(cluster, [machine]) !== undefined;
  const whereIs = (device: string): string => {
    const names = (stays && home ? [home] : cluster.nodes.all)
      .filter(({ values }) => values.devices?.some((one) => one.toLowerCase() === device.toLowerCase()))
      .map(({ name }) => name);
    if (names.length === 0) return `not on ${stays && home ? home.name : 'any node'}`;
    return stays ? onlyAtHome : `${names.length === 1 ? 'only on' : 'on'} ${formatSome(names)}`;
  };
  const devices = distinct(devicesOf([machine])).map((name): DeviceNeed => ({ name, where: whereIs(name) }));
  if (machine.values.virtual_tpm !== 'local') return devices;
  return [{ name: 'TPM certificates', where: onlyAtHome }, ...devices];
}
