/** Makes one row for each virtual machine of a list, with its name and all its processors. */
import { groupBy } from '../../../util/arrays';
import type { ImportReport } from '../remark';
import { columnKeys, deviceColumns, maxDiskColumns, type FieldName } from './columns';
import { cellText, sheetLabel, type Column, type InventorySheet } from './sheets';
import { hasWordForSums } from './sums';
import type { InventoryRow } from './table';

type Row = InventoryRow<'machines'>;
type Field = FieldName<'machines'>;

/** Gives the rows of a list without names a number. A row with a word for sums is named after that, so that it is found as a total. */
function numbered(rows: readonly Row[], { sheet }: InventorySheet, report: ImportReport): readonly Row[] {
  const digits = String(rows.length).length;
  const names = rows.map(
    ({ cells }, index) => cells.map(cellText).find(hasWordForSums) ?? `VM${String(index + 1).padStart(digits, '0')}`,
  );
  report.add(
    'assumed',
    'names',
    `The virtual machines in ${sheetLabel(sheet)} have no names, so they are numbered in the order of their rows. If a column has their names, call it "Name".`,
  );
  return rows.map((row, index) => ({
    ...row,
    text: (field, prefer) => (field === 'name' ? names[index] : row.text(field, prefer)),
  }));
}

/** Returns the columns whose product is the processors of a virtual machine. */
function processorFactors(rows: readonly Row[], { columns }: InventorySheet): readonly Field[] {
  const perUnit = (['coresPerProcessor', 'coresPerSocket'] as const).find((field) => columns.has(field));
  const holds = (test: (processors: number, row: Row) => boolean): boolean =>
    rows.every((row) => row.number('processors') === undefined || test(row.number('processors') ?? 0, row));
  const isMultipleOf = (field: Field): boolean =>
    holds((processors, row) => processors % (row.number(field) ?? 1) === 0);
  if (!columns.has('processors')) return perUnit ? ['sockets', perUnit, 'threadsPerCore'] : ['sockets'];
  if (!perUnit) return isMultipleOf('sockets') ? ['processors'] : ['sockets', 'processors', 'threadsPerCore'];
  const isProduct = (processors: number, row: Row): boolean =>
    processors >= (row.number('sockets') ?? 1) * (row.number(perUnit) ?? 1);
  // In AHV, a vCPU is a socket. In VMware, the processors are the product already, so the cores of a socket divide them.
  const isTotal = columns.has('sockets') ? holds(isProduct) : perUnit === 'coresPerSocket' && isMultipleOf(perUnit);
  return isTotal ? ['processors'] : ['processors', perUnit, 'threadsPerCore'];
}

/** Columns for the processors that can also mean the cores of one socket. */
const coreColumns = columnKeys('Cores, CPU Cores, Num Cores, Number of Cores, Kerne');

function withAllProcessors(rows: readonly Row[], source: InventorySheet, report: ImportReport): readonly Row[] {
  const { columns, sheet } = source;
  const factors = processorFactors(rows, source).filter((field) => columns.has(field));
  const titleOf = (field: Field): string => columns.get(field)?.[0]?.title ?? '';
  const [first] = factors;
  if (!first) return rows;
  if (factors.length === 1 && first === 'processors') {
    const mayBeOfSocket = coreColumns.includes(columns.get(first)?.[0]?.key ?? '') && !columns.has('coresPerSocket');
    const other = mayBeOfSocket ? 'sockets' : 'coresPerSocket';
    if (rows.some((row) => (row.number(other) ?? 0) > 1))
      report.add(
        'assumed',
        titleOf(other),
        `In ${sheetLabel(sheet)}, ${titleOf(first)} counts as all processors, and is not multiplied by ${titleOf(other)}. If it should be, add a column vCPU with the product.`,
      );
    return rows;
  }
  report.add(
    'assumed',
    titleOf(first),
    `The processors in ${sheetLabel(sheet)} are ${factors.length > 1 ? 'the product ' : ''}${factors.map(titleOf).join(' × ')}.`,
  );
  const product = (row: Row): number | undefined =>
    row.number(first) && factors.reduce((all, field) => all * (row.number(field) ?? 1), 1);
  return rows.map((row) => ({
    ...row,
    number: (field) => (field === 'processors' ? product(row) : row.number(field)),
  }));
}

/** The fields that can be those of one disk. */
const sizeFields = ['storage', 'provisioned', 'storageInUse'] as const;

/** Without an id, more rows of one name are different virtual machines. */
const maxDevices = 64;

type Group = readonly [Row, ...Row[]];

const idOf = (row: Row): string | undefined => row.text('id') ?? row.text('uuid');

function textsIn({ cells }: Row, columns: readonly Column[]): string {
  return columns.map(({ index }) => cellText(cells[index])).join('\n');
}

function differs(rows: readonly Row[], valueOf: (row: Row) => unknown): boolean {
  return rows.length > 1 && new Set(rows.map(valueOf)).size > 1;
}

/** A clone can have the id of its original, and a replica also its name. So the place must be the same, too, and the memory. */
function groupsById(rows: readonly Row[]): readonly Group[] {
  const keyOf = (row: Row): unknown =>
    idOf(row) === undefined
      ? row
      : [idOf(row), ...(['name', 'vcenter', 'cluster', 'host'] as const).map((field) => row.text(field))].join('\n');
  return [...groupBy(rows, keyOf).values()].flatMap((group): readonly Group[] =>
    differs(
      group.filter((row) => row.number('memory')),
      (row) => row.number('memory'),
    )
      ? group.map((row) => [row])
      : [group],
  );
}

/** Joins the rows of a list that has one for each network adapter or disk. */
class DeviceRows {
  readonly #sizes: readonly Column[];
  readonly #adapters: readonly Column[];
  readonly #disks: readonly Column[];
  /** The columns that describe the virtual machine itself. */
  readonly #own: readonly Column[];

  constructor(private readonly source: InventorySheet) {
    const { headers, columns } = source;
    const read = new Set([...columns.values()].flat());
    const unread = (pattern: RegExp): readonly Column[] =>
      headers.filter((one) => !read.has(one) && pattern.test(one.key));
    this.#sizes = sizeFields.flatMap((field) => columns.get(field) ?? []);
    this.#adapters = unread(deviceColumns.adapter);
    this.#disks = unread(deviceColumns.disk);
    const devices = new Set([...this.#sizes, ...this.#adapters, ...this.#disks]);
    this.#own = headers.filter((one) => !devices.has(one) && (read.has(one) || !one.unit));
  }

  combine(rows: readonly Row[], report: ImportReport): readonly Row[] {
    const hasIds = rows.some((row) => idOf(row) !== undefined);
    const groups = hasIds ? groupsById(rows) : this.#groupsByName(rows);
    const repeated = groups.filter(({ length }) => length > 1);
    const perDisk = sizeFields.filter((field) => this.#isPerDisk(field, repeated));
    return groups.map(([first, ...others]) => {
      if (others.length === 0) return first;
      report.collect(
        'assumed',
        first.text('name') ?? '',
        (names) =>
          `Several rows are combined to one virtual machine, because they only describe its adapters or disks: ${names}.`,
      );
      return this.#join([first, ...others], perDisk);
    });
  }

  /** Rows that follow each other and only differ in their devices. None are joined if the names do not tell the virtual machines apart. */
  #groupsByName(rows: readonly Row[]): readonly Group[] {
    const groups: [Row, ...Row[]][] = [];
    for (const row of rows) {
      const last = groups.at(-1);
      const agrees = ({ index }: Column): boolean =>
        ['', cellText(last?.[0].cells[index])].includes(cellText(row.cells[index]));
      if (last && row.text('name') !== undefined && this.#own.every(agrees)) last.push(row);
      else groups.push([row]);
    }
    const names = new Set(groups.map(([first]) => first.text('name'))).size;
    const differIn = (columns: readonly Column[]): boolean =>
      groups.some((group) => differs(group, (row) => textsIn(row, columns)));
    const isByDevice =
      names > groups.length * 0.7 &&
      groups.every(({ length }) => length <= maxDevices) &&
      (differIn(this.#disks) || (names > 1 && differIn([...this.#sizes, ...this.#adapters])));
    return isByDevice ? groups : rows.map((row) => [row]);
  }

  /** Checks whether a size is that of one disk, and not the total that each row repeats. */
  #isPerDisk(field: Field, groups: readonly Group[]): boolean {
    const key = this.source.columns.get(field)?.[0]?.key;
    if (key === undefined) return false;
    const hasDisks =
      !/total|provisioned|use/.test(key) && groups.some((group) => differs(group, (row) => textsIn(row, this.#disks)));
    return (
      hasDisks ||
      groups.some((group) =>
        differs(
          group.filter((row) => row.number(field)),
          (row) => row.number(field),
        ),
      )
    );
  }

  #join(rows: Group, perDisk: readonly Field[]): Row {
    // With a row for each disk and adapter, the rows of one adapter have all disks.
    const countDisks = (some: readonly Row[]): number =>
      new Set(some.map((row) => textsIn(row, [...this.#disks, ...this.#sizes]))).size;
    const count = countDisks(rows);
    const disks =
      [...groupBy(rows, (row) => textsIn(row, this.#adapters)).values()].find((some) => countDisks(some) === count) ??
      rows;
    const sizes = new Map<string, number | undefined>(
      perDisk.map((field) => [field, disks.reduce((sum, row) => sum + (row.number(field) ?? 0), 0) || undefined]),
    );
    if (perDisk.includes('storage') && !this.source.columns.has('disk1'))
      for (const [index, size] of disks
        .flatMap((row) => row.number('storage') ?? [])
        .slice(0, maxDiskColumns)
        .entries())
        sizes.set(`disk${index + 1}`, size);
    return {
      ...rows[0],
      text: (field, prefer) => rows.find((row) => row.text(field) !== undefined)?.text(field, prefer),
      number: (field) => sizes.get(field) ?? rows.find((row) => row.number(field))?.number(field),
    };
  }
}

/** Returns one row for each virtual machine in the rows of a list. */
export function machineRows(rows: readonly Row[], source: InventorySheet, report: ImportReport): readonly Row[] {
  const named = source.columns.has('name')
    ? new DeviceRows(source).combine(rows, report)
    : numbered(rows, source, report);
  return withAllProcessors(named, source, report);
}
