/** Tells a list of virtual machines from one of hosts by what it holds, where the title of its memory does not decide. */
import type { Sheet } from '../read/csv';
import { inventoryFields, listSigns, type ColumnHeader } from './columns';
import { numberInCell } from './numbers';

interface IndexedColumn extends ColumnHeader {
  readonly index: number;
}

/** A sheet with the columns that it has as a list of virtual machines. */
interface List<Column extends IndexedColumn = IndexedColumn> {
  readonly sheet: Sheet;
  readonly headers: readonly Column[];
  readonly columns: ReadonlyMap<string, readonly Column[]>;
}

/** The first rows of a list are enough to tell what a column holds. */
export const sampledRows = 1000;

const [leastHostMemory] = inventoryFields.hosts.memory.usual;

function filledCells({ sheet }: List, { index }: IndexedColumn): readonly string[] {
  return sheet.rows.slice(0, sampledRows).flatMap((row) => String(row[index] ?? '').trim() || []);
}

/** Returns the sizes in bytes whose unit is stated, in the title or in the cell. */
function statedSizes(list: List, column: IndexedColumn): readonly number[] {
  return filledCells(list, column)
    .filter((text) => column.unit !== undefined || /\p{L}$/u.test(text))
    .flatMap((text) => numberInCell(text, '.', column.unit ?? 'bytes') ?? []);
}

/** Checks whether most rows have a state of hosts, such as Connected. */
function hasHostStates(list: List): boolean {
  const [column] = list.columns.get('state') ?? [];
  const states = column ? filledCells(list, column) : [];
  return states.filter((text) => listSigns.hostState.test(text)).length > states.length / 2;
}

/** Checks whether a list describes guests: their operating system, their tools or their provisioned storage. */
export function describesGuests({ headers }: Pick<List, 'headers'>): boolean {
  return headers.some(({ key }) => listSigns.guestColumns.test(key) || listSigns.provisionedColumns.test(key));
}

function describesHosts(list: List): boolean {
  const nameKey = list.columns.get('name')?.[0]?.key;
  return nameKey === 'host' || hasHostStates(list) || list.headers.some(({ key }) => listSigns.hostColumns.test(key));
}

const hostMemoryIn = <Column extends IndexedColumn>({ headers }: List<Column>): Column | undefined =>
  headers.find((column) => listSigns.hostMemory.test(column.key));

function isTooSmallForHosts(list: List, column: IndexedColumn): boolean {
  return statedSizes(list, column).some((size) => size < leastHostMemory);
}

function memorySizes(list: List): readonly number[] {
  const [memory] = list.columns.get('memory') ?? [];
  return memory ? statedSizes(list, memory).filter((size) => size > 0) : [];
}

/** Checks whether every row has as much memory as a host. */
function hasHostMemory(list: List): boolean {
  const sizes = memorySizes(list);
  return sizes.length > 0 && sizes.every((size) => size >= leastHostMemory);
}

/** Checks whether the rows have the states and the memory of hosts. Virtual desktops can be Connected, too. */
export function holdsHosts(list: List): boolean {
  return hasHostStates(list) && hasHostMemory(list);
}

/** Checks whether the rows are called hosts, and have their memory. A list of servers can have that title, too. */
export function namesHosts(list: List): boolean {
  const nameKey = list.columns.get('name')?.[0]?.key ?? '';
  return listSigns.hostSheet.test(nameKey) && hasHostMemory(list);
}

/** Checks whether the rows are virtual machines, although a title speaks of hosts. */
export function holdsMachines(list: List): boolean {
  if (list.headers.some(({ key }) => listSigns.guestColumns.test(key))) return true;
  // Other titles, such as Installed RAM, cannot mean what a virtual machine takes of its host.
  const memory = hostMemoryIn(list);
  if (!memory) return false;
  return describesGuests(list) || (!describesHosts(list) && isTooSmallForHosts(list, memory));
}

/**
 * Returns the column with what each virtual machine takes of the memory of its host, as Host Mem in the vSphere client. Such a title can also mean
 * all memory of the host. That is larger, is the same for many rows, and does not come with the load of the processors in Hz.
 */
export function consumedMemoryColumn<Column extends IndexedColumn>(list: List<Column>): Column | undefined {
  const column = hostMemoryIn(list);
  if (!column) return undefined;
  if (isTooSmallForHosts(list, column)) return column;
  const sizes = statedSizes(list, column);
  const hasLoad = list.headers.some(
    (other) => other.key.endsWith('hz') || filledCells(list, other).some((text) => /^[\d.,\s]+[KMG]?Hz$/i.test(text)),
  );
  return hasLoad && new Set(sizes).size > sizes.length / 2 ? column : undefined;
}
