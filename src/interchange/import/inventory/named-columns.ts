/** Finds the columns whose cells are the tiers or the applications of a design, whatever their titles are. */
import { plainText } from '../draft';
import { cellText, type InventorySheet } from './sheets';
import { keyOf, nameIn, targetColumn } from './targets';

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

/** Returns the columns that are not read, or only for the fields in `shared`. */
export function textColumnsOf(sheets: readonly InventorySheet[], shared = sharedFields): readonly TextColumn[] {
  return sheets
    .filter(({ kind }) => kind === 'machines')
    .flatMap(({ sheet, headers, columns }) => {
      const read = new Set([...columns].flatMap(([field, own]) => (shared.includes(field) ? [] : own)));
      const nameAt = columns.get('name')?.[0]?.index ?? -1;
      return headers
        .filter((column) => !read.has(column) && plainText(column.title) !== '')
        .map(({ title, index }) => ({
          title: plainText(title),
          cells: sheet.rows.map((row) => ({ machine: cellText(row[nameAt]), text: cellText(row[index]) })),
        }));
    });
}

type TextCell = TextColumn['cells'][number];

const isNumber = (key: string): boolean => /^\d+$/.test(key);

const namesByMachine = ({ machines }: DesignedNames, field: TargetField): ReadonlyMap<string, readonly string[]> =>
  new Map(machines.map((machine) => [keyOf(machine.name), machine[field].map(keyOf)]));

/** A column with more new names than this is more likely one of notes. */
const maxNewTiers = 5;

function areNewTiers(names: readonly string[]): boolean {
  return new Set(names.map(keyOf)).size <= maxNewTiers && !names.some(isNumber);
}

/**
 * Returns the columns with known names, the best first. At least half of their filled cells are known, or the others are a few new tiers.
 * The best one agrees most with the tiers that the virtual machines have, then has a usual title, and then the most known names.
 */
function candidatesFor(
  columns: readonly TextColumn[],
  designed: DesignedNames,
  field: TargetField,
): readonly TextColumn[] {
  const known = new Set(designed[field].map(keyOf));
  if (known.size === 0) return [];
  const namesOfMachine = namesByMachine(designed, field);
  const hasName = (machine: string, key: string): boolean => namesOfMachine.get(keyOf(machine))?.includes(key) === true;
  const isKnown = ({ machine, text }: TextCell): boolean =>
    [text, ...(field === 'application' ? text.split(/[,;\n]/) : [])]
      .map(keyOf)
      // A count or a further name of the virtual machine can be the name of a tier or an application by chance.
      .some((key) => (isNumber(key) || key === keyOf(machine) ? hasName(machine, key) : known.has(key)));
  return columns
    .flatMap((column) => {
      const { title, cells } = column;
      const count = cells.filter(isKnown).length;
      if (count === 0) return [];
      const others = cells.flatMap((cell) => (isKnown(cell) ? [] : nameIn(cell.text)));
      if (others.length > count && !(field === 'tier' && areNewTiers(others))) return [];
      const agreeing = field === 'tier' ? cells.filter(({ machine, text }) => hasName(machine, keyOf(text))).length : 0;
      return { column, count, agreeing, usual: Number(targetColumn([title], { preselects: true }, field) !== '') };
    })
    .toSorted(
      (first, second) => second.agreeing - first.agreeing || second.usual - first.usual || second.count - first.count,
    )
    .map(({ column }) => column);
}

/** `otherTiers`: the virtual machines to which a further column with tiers would give another one. */
export function columnsWithNames(columns: readonly TextColumn[], designed: DesignedNames) {
  const candidates = candidatesFor(columns, designed, 'tier');
  const tier = candidates[0]?.title;
  const tiers = new Map(namesByMachine(designed, 'tier'));
  for (const { machine, text } of columns.flatMap(({ title, cells }) => (title === tier ? cells : [])))
    for (const name of nameIn(text)) tiers.set(keyOf(machine), [keyOf(name)]);
  const differs = ({ machine, text }: TextCell): boolean =>
    nameIn(text).some((name) => !tiers.get(keyOf(machine))?.includes(keyOf(name)));
  return {
    tier,
    application: candidatesFor(columns, designed, 'application')[0]?.title,
    otherTiers: candidates
      .filter(({ title }) => title !== tier)
      .flatMap(({ title, cells }) =>
        cells.filter(differs).map(({ machine }) => ({ name: plainText(machine), column: title })),
      ),
  };
}
