/** The rule `copy/destination-too-small`, explained in docs/rules/copy/destination-too-small.md. */

import { formatSize } from '../../../language/schema/units';
import type { Cluster } from '../../../model/cluster';
import { copiesOf, destinationOf, type Copy, type Destination } from '../../../model/copies';
import { sum, sumBy } from '../../../util/arrays';
import { writtenValueOf } from '../../queries/syntax';
import type { DesignRule } from '../../rule';

/** Returns the sizes of the disks of a destination. A server has none. */
function diskSizesOf(cluster: Cluster, destination: Destination): readonly (number | undefined)[] {
  if (destination.kind === 'virtual_machine') return destination.vhds.map(({ values }) => values.size);
  if (destination.kind === 'server') return [];
  return cluster.disks.all
    .filter(({ values }) => values.storage?.key === destination.key)
    .map(({ values }) => values.size);
}

function copiedBytes(cluster: Cluster, backup: Copy): number {
  const machines = cluster.virtualMachines.all.filter((machine) => copiesOf(cluster, machine).includes(backup));
  return sumBy(machines, ({ vhds }) => sumBy(vhds, ({ values }) => values.used_size ?? values.size));
}

/** Finds backups that hold more data than all the disks of their destination. */
export const destinationTooSmall: DesignRule = {
  code: 'copy/destination-too-small',
  severity: 'warning',
  checkAll: ({ cluster }) =>
    cluster.backups.all.flatMap((backup) => {
      const destination = destinationOf(cluster, backup);
      const sizes = destination ? diskSizesOf(cluster, destination) : [];
      if (!destination || sizes.length === 0 || !sizes.every((size) => size !== undefined)) return [];
      const bytes = copiedBytes(cluster, backup);
      if (bytes <= sum(sizes)) return [];
      return {
        message: `Backup ${backup.name} copies ${formatSize(bytes)}, but the disks of ${destination.name} have only ${formatSize(sum(sizes))}.`,
        detail: 'Enlarge the destination, or state used_size in each vhd.',
        place: writtenValueOf(backup, 'destination'),
      };
    }),
};
