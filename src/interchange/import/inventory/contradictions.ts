/** Checks whether rows can describe one virtual machine, and splits those that cannot. */
import { deviceCounts, deviceLabels, isId } from './columns';
import { diskNameColumns, diskNameIn } from './disk-names';
import { cellText, unreadColumns, type Column, type InventorySheet } from './sheets';
import type { InventoryRow } from './table';

type Row = InventoryRow<'machines'>;

/** The rows of one virtual machine. */
export type RowGroup = readonly [Row, ...Row[]];

/** A virtual machine has one value for each of these. */
const figures = ['memory', 'processors'] as const;
const facts = ['host', 'state', 'guestOs'] as const;

/** A row is compared with this many virtual machines, and as many rows of each, so that a huge list stays fast. */
export const maxCompared = 16;

export const idOf = (row: Row): string | undefined => [row.text('id'), row.text('uuid')].find(isId);

/** An empty cell is no value. */
function countValues(rows: readonly Row[], valueOf: (row: Row) => unknown): number {
  return new Set(rows.map(valueOf).filter(Boolean)).size;
}

/** Checks whether the rows that have a number in a field have different ones. */
export function differsIn(rows: readonly Row[], field: Parameters<Row['number']>[0]): boolean {
  return rows.length > 1 && countValues(rows, (row) => row.number(field)) > 1;
}

/** The columns that state how many devices of a kind a virtual machine has, and the ways to tell these apart. */
interface CountedDevices {
  readonly counts: readonly Column[];
  readonly labels: readonly ((row: Row) => string)[];
}

function exceedsCount(rows: readonly Row[], { counts, labels }: CountedDevices): boolean {
  const stated = rows.flatMap(({ cells }) => counts.map(({ index }) => Number(cellText(cells[index]))));
  const most = Math.max(0, ...stated.filter(Number.isInteger));
  return most > 0 && labels.some((labelOf) => countValues(rows, labelOf) > most);
}

export class Contradictions {
  readonly #devices: readonly CountedDevices[];

  constructor(source: InventorySheet) {
    const titled = (pattern: RegExp): readonly Column[] =>
      unreadColumns(source).filter(({ key, unit }) => !unit && pattern.test(key));
    const addressIn =
      ({ index }: Column) =>
      ({ cells }: Row): string =>
        [cellText(cells[index]).toLowerCase()].find(isId) ?? '';
    const diskNames = diskNameColumns(source);
    // One disk can have several drive letters.
    const diskIn = ({ cells }: Row): string => diskNameIn(cells, diskNames).replace(/^[a-z]:\\?$/, '');
    this.#devices = [
      { counts: titled(deviceCounts.adapter), labels: titled(deviceLabels.address).map(addressIn) },
      { counts: titled(deviceCounts.disk), labels: [diskIn] },
    ];
  }

  /** With a common id, only their size can tell rows apart: an adapter can have several addresses. */
  readonly areIn = (rows: readonly Row[]): boolean => {
    if (figures.some((field) => differsIn(rows, field))) return true;
    if (rows.every(idOf) && countValues(rows, idOf) === 1) return false;
    return (
      facts.some((field) => countValues(rows, (row) => [row.text(field)?.toLowerCase()].find(isId)) > 1) ||
      this.#devices.some((devices) => exceedsCount(rows, devices))
    );
  };

  /** Each row joins the latest virtual machine that it does not contradict. */
  readonly split = (group: RowGroup): readonly RowGroup[] => {
    if (group.length === 1 || !this.areIn(group)) return [group];
    const machines: [Row, ...Row[]][] = [];
    for (const row of group) {
      const own = machines.slice(-maxCompared).findLast((rows) => !this.areIn([...rows.slice(0, maxCompared), row]));
      if (own) own.push(row);
      else machines.push([row]);
    }
    return machines;
  };
}
