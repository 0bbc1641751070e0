/** Reports equal rows that count as several virtual machines, because nothing says that they are the devices of one. */
import { sizeUnits } from '../../../language/schema/units';
import { importMarks } from '../../../model/stated';
import { sumBy } from '../../../util/arrays';
import { formatCount, formatNumber } from '../../../util/text';
import type { ImportReport } from '../remark';
import type { RowGroup } from './contradictions';

/** `namesakes`: for each name, the virtual machines that it has become. */
export function reportNamesakes(namesakes: readonly (readonly RowGroup[])[], report: ImportReport): void {
  const further = namesakes.flatMap((machines) => machines.slice(1).map(([row]) => row));
  const memory = sumBy(further, (row) => row.number('memory') ?? row.number('assignedMemory'));
  const amount = `${formatCount(further.length, 'virtual machine')} with ${formatNumber(Math.round(memory / sizeUnits.GB))} GB of memory`;
  for (const name of new Set(further.map((row) => row.text('name') ?? '')))
    report.collect(
      'missing',
      name,
      (names) =>
        `Rows with the same name count as several virtual machines: ${names}. If they are the disks or adapters of one, the totals are too high by ${amount}. Then add a column "Disk" that names each disk, or add a column "ID" with one value for each virtual machine.`,
      { toConfirm: () => `${importMarks.namesakes} a further ${amount}, not disks of the others` },
    );
}
