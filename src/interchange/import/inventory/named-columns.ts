/** Finds the columns whose cells are the tiers or the applications of a design, whatever their titles are. */
import { plainText } from '../draft';
import { cellText, type InventorySheet } from './sheets';
import { nameIn, targetColumn, type TargetColumns } from './targets';

type TargetField = 'tier' | 'application';

/** The names in a design: those of all tiers and applications, and those that each virtual machine has. */
export interface DesignedNames extends Readonly<Record<TargetField, readonly string[]>> {
  readonly machines: readonly ({ readonly name: string } & Readonly<Record<TargetField, readonly string[]>>)[];
}

/** A column that can have tiers or applications. */
export interface TextColumn {
  readonly title: string;
  readonly cells: readonly { readonly machine: string; readonly text: string }[];
}

/** People also keep tiers and applications in the columns that an import reads for these fields. */
const sharedFields = ['priority', 'folder', 'serverType'];

export function textColumnsOf(sheets: readonly InventorySheet[]): readonly TextColumn[] {
  return sheets
    .filter(({ kind }) => kind === 'machines')
    .flatMap(({ sheet, headers, columns }) => {
      const read = new Set([...columns].flatMap(([field, own]) => (sharedFields.includes(field) ? [] : own)));
      const nameAt = columns.get('name')?.[0]?.index ?? -1;
      return headers
        .filter((column) => !read.has(column) && plainText(column.title) !== '')
        .map(({ title, index }) => ({
          title: plainText(title),
          cells: sheet.rows.map((row) => ({ machine: cellText(row[nameAt]), text: cellText(row[index]) })),
        }));
    });
}

const keyOf = (name: string): string => name.trim().toLowerCase();

/** Returns the column in which at least half of the filled cells are known names. Of several, a usual title wins, and then the most names. */
function columnWithNames(
  columns: readonly TextColumn[],
  designed: DesignedNames,
  field: TargetField,
): string | undefined {
  const known = new Set(designed[field].map(keyOf));
  if (known.size === 0) return undefined;
  const namesOfMachine = new Map(designed.machines.map((machine) => [keyOf(machine.name), machine[field].map(keyOf)]));
  const isKnown = ({ machine, text }: TextColumn['cells'][number]): boolean =>
    [text, ...(field === 'application' ? text.split(/[,;\n]/) : [])].map(keyOf).some((key) => {
      // A count or a further name of the virtual machine can be the name of a tier or an application by chance.
      const isCommon = /^\d+$/.test(key) || key === keyOf(machine);
      return isCommon ? namesOfMachine.get(keyOf(machine))?.includes(key) : known.has(key);
    });
  const titles = columns
    .flatMap(({ title, cells }) => {
      const count = cells.filter(isKnown).length;
      return count > 0 && 2 * count >= cells.flatMap(({ text }) => nameIn(text)).length ? { title, count } : [];
    })
    .toSorted((first, second) => second.count - first.count)
    .map(({ title }) => title);
  return targetColumn(titles, { preselects: true }, field) || titles[0];
}

export function columnsWithNames(columns: readonly TextColumn[], designed: DesignedNames): TargetColumns {
  return {
    tier: columnWithNames(columns, designed, 'tier'),
    application: columnWithNames(columns, designed, 'application'),
  };
}
