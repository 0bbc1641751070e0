/** Matches the columns of a pasted sheet with those of the table: by their labels, as an import does, or by their cells. */

import { volumeFinder } from '../../checks/edits/move-to-volume';
import { nodeKey } from '../../interchange/import/cluster/records';
import { powerStateWords, relevantColumn } from '../../interchange/import/inventory/columns';
import { columnsWithNames } from '../../interchange/import/inventory/named-columns';
import { tableOf, type Column } from '../../interchange/import/inventory/sheets';
import { nameIn } from '../../interchange/import/inventory/targets';
import type { Design } from '../../model/design';
import type { ColumnHead } from '../../protocol/machine-table';
import type { ListedMachine, MachineList } from '../../protocol/update';
import { distinct, sumBy } from '../../util/arrays';
import { columnKey } from '../../util/spreadsheet';
import { formatList, formatSome } from '../../util/text';
import { stateIn } from '../machine-table/changes';
import { unitOfColumn, withUnit } from '../machine-table/column-units';
import { machineColumnsOf, roundedMb } from '../machine-table/columns';
import { bytesOfCell } from './difference';
import { designedNames } from './matching';

/** The key of the table's column for each field of the import that has the same meaning. The first one counts. */
const keysOfFields = {
  host: 'owner',
  state: 'state',
  isRunning: 'state',
  processors: 'processors',
  memory: 'memory',
  storage: 'storage',
  provisioned: 'storage',
  volume: 'volume',
} as const;

const maxNamedColumns = 12;

const cellOf = ({ otherCells }: ListedMachine, { title }: Column): string => otherCells?.[title] ?? '';

/** Gives each column of the table at most one of the sheet. */
class ColumnMatches {
  readonly byKey = new Map<string, Column>();
  readonly free: Set<Column>;

  constructor(columns: readonly Column[]) {
    this.free = new Set(columns);
  }

  take(key: string, column: Column | undefined): boolean {
    if (!column || this.byKey.has(key) || !this.free.delete(column)) return false;
    this.byKey.set(key, column);
    return true;
  }

  takeByTitle({ key, kind }: ColumnHead, titles: readonly string[]): void {
    const fitting = [...this.free].filter(({ unit }) => unit === undefined || kind === 'size');
    const [best] = titles.map(columnKey).flatMap((wanted) => fitting.filter((column) => column.key === wanted));
    this.take(key, best);
  }
}

/** Returns the storage of a row that has a column for each disk. A size that cannot be read stands for the total. */
function withDisks(design: Design, machine: ListedMachine, sizes: readonly string[]): ListedMachine {
  if (sizes.length === 0) return machine;
  const bytesOf = (size: string): number => bytesOfCell(design, 'storage', size);
  const unreadable = sizes.find((size) => bytesOf(size) === 0);
  if (unreadable !== undefined) return { ...machine, texts: { ...machine.texts, storage: unreadable } };
  const storage = `${roundedMb(sumBy(sizes, bytesOf))} MB`;
  return { ...machine, texts: { ...machine.texts, storage }, disks: sizes.map((size) => ({ path: '', size })) };
}

/** A kind of cells, and the titles under which they are read, by the keys of the table's columns. */
interface CellKind {
  readonly noun: string;
  readonly matches: (text: string, column: Column) => boolean;
  readonly titles: Readonly<Record<string, string>>;
}

function cellKindsOf({ cluster }: Design): readonly CellKind[] {
  const findVolume = volumeFinder(cluster);
  const isNode = (text: string): boolean =>
    [text.toLowerCase(), nodeKey(text)].some((key) => cluster.nodes.get(key) !== undefined);
  return [
    { noun: 'volumes', matches: (text) => 'path' in findVolume(text), titles: { volume: 'Volume' } },
    { noun: 'nodes', matches: isNode, titles: { owner: 'Owner node' } },
    { noun: 'states', matches: (text) => Object.hasOwn(powerStateWords, stateIn(text)), titles: { state: 'State' } },
    {
      noun: 'numbers',
      // A title such as Disk Used says that its numbers are another figure.
      matches: (text, { key }) => !relevantColumn.test(key) && /^\d[\d\s.,]*(?:[kmgt]i?b)?$/i.test(text),
      titles: { memory: 'Memory (GB)', processors: 'vCPU', storage: 'Disk (GB)' },
    },
  ];
}

/** Names the filled columns that are not read. A title is only advised if it fits the cells, and no other column has it. */
function describeUnread(design: Design, machines: readonly ListedMachine[], { free, byKey }: ColumnMatches): string[] {
  const unread = [...free]
    .map((column) => ({ column, cells: machines.flatMap((machine) => nameIn(cellOf(machine, column))) }))
    .filter(({ cells }) => cells.length > 0);
  if (unread.length === 0) return [];
  const kinds = cellKindsOf(design);
  const advice = unread.flatMap(({ column, cells }) => {
    const samples = distinct(cells).slice(0, 10);
    const kind = kinds.find(
      ({ matches }) => samples.filter((text) => matches(text, column)).length > samples.length / 2,
    );
    const titles = Object.entries(kind?.titles ?? {}).flatMap(([key, usual]) => (byKey.has(key) ? [] : `“${usual}”`));
    if (!kind || titles.length === 0) return [];
    return `The column ${column.title} has ${kind.noun}. If it should count, call it ${formatList(titles, 'or')}.`;
  });
  const titles = unread.map(({ column }) => column.title);
  return [`Columns that are not read: ${formatSome(titles, maxNamedColumns)}.`, ...advice.slice(0, 3)];
}

/** Turns the `otherCells` of a list into texts for the columns of the table. */
export function withOtherColumns(design: Design, list: MachineList): MachineList {
  const { machines } = list;
  const titles = distinct(machines.flatMap(({ otherCells = {} }) => Object.keys(otherCells)));
  // The names have their column already, so that Host can only mean the node.
  const sheet = tableOf({ name: '', file: '', header: ['VM', ...titles], rows: [] }, 'machines');
  const matches = new ColumnMatches(sheet.headers.slice(1));
  const heads = machineColumnsOf(design.cluster).flatMap(({ head }) => (head.key === 'name' ? [] : head));
  for (const head of heads) matches.takeByTitle(head, [head.label]);
  for (const [field, key] of Object.entries(keysOfFields)) matches.take(key, sheet.columns.get(field)?.[0]);
  const diskColumns = matches.byKey.has('storage')
    ? []
    : [...sheet.columns].flatMap(([field, [column]]) => (column && /^disk\d/.test(field) ? column : []));
  for (const [index, column] of diskColumns.entries()) matches.take(index === 0 ? 'storage' : `disk${index}`, column);

  const textColumns = [...matches.free].map((column) => ({
    title: column.title,
    cells: machines.map((machine) => ({ machine: machine.name, text: cellOf(machine, column) })),
  }));
  const named = columnsWithNames(textColumns, designedNames(design));
  const byCells = (['tier', 'application'] as const).filter((key) =>
    matches.take(
      key,
      [...matches.free].find(({ title }) => title === named[key]),
    ),
  );
  for (const head of heads) matches.takeByTitle(head, head.titles ?? []);

  const editable = heads.flatMap(({ key, readOnly }) => {
    const column = matches.byKey.get(key);
    return column && readOnly === undefined ? { key, column } : [];
  });
  const sizeColumns = [
    ...heads.flatMap(({ key, kind }) => (kind === 'size' ? { key, column: matches.byKey.get(key) } : [])),
    ...diskColumns.map((column) => ({ key: 'storage', column })),
  ];
  const unitOf = (key: string, column: Column): Column['unit'] =>
    column.unit ??
    unitOfColumn(
      key,
      machines.map((machine) => cellOf(machine, column)),
    );
  const units = new Map(sizeColumns.map(({ key, column }) => [column, column && unitOf(key, column)]));
  const read = (row: ListedMachine): ListedMachine => {
    const { otherCells: _, ...machine } = row;
    const textOf = (column: Column): string => withUnit(cellOf(row, column), units.get(column));
    const texts = Object.fromEntries(editable.map(({ key, column }) => [key, textOf(column)]));
    const sizes = diskColumns.flatMap((column) => nameIn(textOf(column))).filter((size) => !/^0+(?: |$)/.test(size));
    const storage = diskColumns.length > 0 && { storage: '' };
    return withDisks(design, { ...machine, texts: { ...texts, ...storage, ...machine.texts } }, sizes);
  };
  return {
    ...list,
    otherTiers: byCells.includes('tier') ? named.otherTiers : [],
    machines: machines.map(read),
    remarks: [
      ...list.remarks,
      ...byCells.map((key) => ({ kind: 'assumed', text: `The column ${named[key] ?? ''} is read as the ${key}.` })),
      ...describeUnread(design, machines, matches).map((text) => ({ kind: 'left_out', text })),
    ],
  };
}
