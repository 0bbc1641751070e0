/** Finds the tiers and applications of a pasted sheet among the columns that the table does not have. */

import { columnsWithNames } from '../../interchange/import/inventory/named-columns';
import type { Design } from '../../model/design';
import type { MachineList } from '../../protocol/update';
import { distinct } from '../../util/arrays';
import { formatSome } from '../../util/text';
import { designedNames } from './matching';

export function withOtherColumns(design: Design, list: MachineList): MachineList {
  const { machines, remarks } = list;
  const titles = distinct(machines.flatMap(({ otherCells = {} }) => Object.keys(otherCells)));
  const columns = titles.map((title) => ({
    title,
    cells: machines.map(({ name, otherCells }) => ({ machine: name, text: otherCells?.[title] ?? '' })),
  }));
  const named = columnsWithNames(columns, designedNames(design));
  const read = (['tier', 'application'] as const).flatMap((key) => {
    const title = named[key];
    return title === undefined || machines.some(({ texts }) => key in texts) ? [] : { key, title };
  });
  const unread = titles.filter((title) => !read.some((column) => column.title === title));
  return {
    ...list,
    unreadColumns: unread,
    otherTiers: read.some(({ key }) => key === 'tier') ? named.otherTiers : [],
    machines: machines.map(({ otherCells, ...machine }) => ({
      ...machine,
      texts: {
        ...machine.texts,
        ...Object.fromEntries(read.map(({ key, title }) => [key, otherCells?.[title] ?? ''])),
      },
    })),
    remarks: [
      ...remarks,
      ...read.map(({ key, title }) => ({ kind: 'assumed', text: `The column ${title} is read as the ${key}.` })),
      ...(unread.length > 0 ? [{ kind: 'left_out', text: `Columns that are not read: ${formatSome(unread)}.` }] : []),
    ],
  };
}
