/** Makes one row for each virtual machine of a list, with its name. */
import { distinct, groupBy, sumBy } from '../../../util/arrays';
import { sumName } from '../../../util/spreadsheet';
import { formatCount, formatSome } from '../../../util/text';
import type { ImportReport } from '../remark';
import { deviceColumns, deviceLabels, type FieldName } from './columns';
import { Contradictions, differsIn, idOf, type RowGroup } from './contradictions';
import { diskNameColumns, diskNameIn } from './disk-names';
import { joinDiskRows } from './disk-rows';
import { reportNamesakes } from './namesakes';
import { withAllProcessors } from './processors';
import { cellText, sheetLabel, type Column, type InventorySheet } from './sheets';
import { namesSummary } from './sums';
import { isUnreadable, type InventoryRow } from './table';

type Row = InventoryRow<'machines'>;
type Field = FieldName<'machines'>;

/** Gives the rows of a list without names a number. A row with a word for sums is named after that, so that it is found as a total. */
function numbered(rows: readonly Row[], { sheet }: InventorySheet, report: ImportReport): readonly Row[] {
  const digits = String(rows.length).length;
  const names = rows.map(
    ({ cells }, index) => cells.map(cellText).find(namesSummary) ?? `VM${String(index + 1).padStart(digits, '0')}`,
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

/** The fields that can be those of one disk. */
const sizeFields = ['storage', 'provisioned', 'storageInUse'] as const;

/** Without an id, more rows of one name are different virtual machines. */
const maxDevices = 64;

function textsIn({ cells }: Row, columns: readonly Column[]): string {
  return columns.map(({ index }) => cellText(cells[index])).join('\n');
}

function differs(rows: readonly Row[], valueOf: (row: Row) => unknown): boolean {
  return rows.length > 1 && new Set(rows.map(valueOf)).size > 1;
}

/** A clone can have the id of its original, and a replica also its name. So the place must be the same, too. */
function groupsById(rows: readonly Row[]): readonly RowGroup[] {
  const keyOf = (row: Row): unknown =>
    idOf(row) === undefined
      ? row
      : [idOf(row), ...(['name', 'vcenter', 'cluster', 'host'] as const).map((field) => row.text(field))].join('\n');
  return [...groupBy(rows, keyOf).values()];
}

/** Splits equal rows into virtual machines. Each has a device only once; a row without memory continues the one before it. */
function splitByDevice([first, ...others]: RowGroup, labelOf: (row: Row) => string): readonly RowGroup[] {
  let last: [Row, ...Row[]] = [first];
  const machines = [last];
  const seen = new Map([[labelOf(first), 1]]);
  for (const row of others) {
    const label = labelOf(row);
    const index = label === '' ? machines.length : (seen.get(label) ?? 0);
    seen.set(label, index + 1);
    const own = first.number('memory') && !row.number('memory') ? last : machines[index];
    own?.push(row);
    last = own ?? [row];
    if (!own) machines.push(last);
  }
  return machines;
}

/** Makes the storage of a row the size of a disk, and not a total. */
function asOneDisk(row: Row): Row {
  const size = row.number('storage');
  return { ...row, sizes: (field) => row.sizes(field) ?? (field === 'storage' && size ? [size] : undefined) };
}

function reportFurtherRows(groups: readonly RowGroup[], { sheet }: InventorySheet, report: ImportReport): void {
  if (groups.length === 0) return;
  const further = formatCount(
    sumBy(groups, ({ length }) => length - 1),
    'further row',
  );
  const names = formatSome(
    groups.map(([first]) => first.text('name') ?? ''),
    5,
  );
  report.add(
    'left_out',
    'further rows',
    `Several rows are combined to one virtual machine, because they only describe its adapters or disks: ${names} (${further} in ${sheetLabel(sheet)}). Its memory counts once: if they are several, give them different names.`,
  );
}

/** Joins the rows of a list that has one for each network adapter or disk. */
class DeviceRows {
  readonly #sizes: readonly Column[];
  readonly #adapters: readonly Column[];
  readonly #disks: readonly Column[];
  readonly #diskNames: readonly Column[];
  /** The columns that name one adapter or disk. */
  readonly #labels: readonly Column[];
  /** The columns that describe the virtual machine itself. */
  readonly #own: readonly Column[];
  readonly #contradictions: Contradictions;

  readonly #diskOf = ({ cells }: Row): string => diskNameIn(cells, this.#diskNames);

  constructor(private readonly source: InventorySheet) {
    const { headers, columns } = source;
    const read = new Set([...columns.values()].flat());
    const unread = (pattern: RegExp): readonly Column[] =>
      headers.filter((one) => !read.has(one) && pattern.test(one.key));
    this.#contradictions = new Contradictions(source);
    this.#sizes = sizeFields.flatMap((field) => columns.get(field) ?? []);
    this.#adapters = unread(deviceColumns.adapter);
    this.#diskNames = diskNameColumns(source);
    this.#disks = distinct([...unread(deviceColumns.disk), ...this.#diskNames]);
    this.#labels = [...this.#adapters.filter(({ key }) => deviceLabels.adapter.test(key)), ...this.#diskNames];
    const devices = new Set([...this.#sizes, ...this.#adapters, ...this.#disks, ...(columns.get('volume') ?? [])]);
    this.#own = headers.filter((one) => !devices.has(one) && (read.has(one) || !one.unit));
  }

  combine(rows: readonly Row[], report: ImportReport): readonly Row[] {
    const hasIds = rows.some((row) => idOf(row) !== undefined);
    const alike = hasIds ? groupsById(rows) : this.#groupsByName(rows, report);
    const groups = joinDiskRows(alike.flatMap(this.#contradictions.split), this.#diskOf, this.#contradictions);
    const repeated = groups.filter(({ length }) => length > 1);
    reportFurtherRows(repeated, this.source, report);
    const perDisk = sizeFields.filter((field) => this.#isPerDisk(field, repeated));
    return groups.map(([first, ...others]) => {
      if (others.length === 0) return perDisk.includes('storage') && this.#diskOf(first) ? asOneDisk(first) : first;
      this.#reportRepeatedSize([first, ...others], perDisk, report);
      return this.#join([first, ...others], perDisk);
    });
  }

  #reportRepeatedSize(rows: RowGroup, perDisk: readonly Field[], report: ImportReport): void {
    const name = rows[0].text('name') ?? '';
    const size = sizeFields.find((field) => rows.every((row) => row.number(field)));
    if (size && !perDisk.includes(size) && differs(rows, this.#diskOf))
      report.collect(
        'assumed',
        name,
        (names) =>
          `The rows of ${names} repeat one size, which counts once as their total. If it is that of each disk, call its column "Disk Size", with its unit.`,
      );
  }

  /** Rows that only differ in their devices. An empty cell repeats that of the row above. */
  #equalRows(rows: readonly Row[]): readonly RowGroup[] {
    let above: Row | undefined;
    const keyOf = (row: Row): unknown => {
      const agrees = ({ index }: Column): boolean =>
        ['', cellText(above?.cells[index])].includes(cellText(row.cells[index]));
      if (!above || row.text('name') === undefined || !this.#own.every(agrees)) above = row;
      return row.text('name') === undefined ? row : textsIn(above, this.#own);
    };
    return [...groupBy(rows, keyOf).values()];
  }

  #labelsOf(group: RowGroup): readonly Column[] {
    const networks = this.#adapters.filter(({ key }) => deviceLabels.network.test(key));
    const others = [...this.#adapters, ...this.#disks, ...this.#sizes].filter((column) => !networks.includes(column));
    return differs(group, (row) => textsIn(row, others)) ? this.#labels : [...this.#labels, ...networks];
  }

  /** Joins equal rows if a column names their devices. None are joined if the names do not tell the virtual machines apart. */
  #groupsByName(rows: readonly Row[], report: ImportReport): readonly RowGroup[] {
    const equal = this.#equalRows(rows);
    const named = equal.filter(([first]) => first.text('name') !== undefined);
    const names = new Set(named.map(([first]) => first.text('name'))).size;
    const areNamed =
      names > joinDiskRows(named, this.#diskOf, this.#contradictions).length * 0.7 &&
      equal.every(({ length }) => length <= maxDevices) &&
      (names > 1 || this.#diskNames.length > 0);
    if (!areNamed) return rows.map((row) => [row]);
    const namesakes = equal.map((group) => {
      const labels = this.#labelsOf(group);
      return splitByDevice(group, (row) => textsIn(row, labels).trim());
    });
    reportNamesakes(namesakes, report);
    // Subtotals are found by the rows above them, so the order stays.
    const byFirstRow = new Map(namesakes.flat().map((group) => [group[0], group]));
    return rows.map((row) => byFirstRow.get(row)).filter((group) => group !== undefined);
  }

  /** Checks whether a size is that of one disk, and not the total that each row repeats. */
  #isPerDisk(field: Field, groups: readonly RowGroup[]): boolean {
    const key = this.source.columns.get(field)?.[0]?.key;
    if (key === undefined) return false;
    const hasDisks =
      !/total|provisioned|use/.test(key) && groups.some((group) => differs(group, (row) => textsIn(row, this.#disks)));
    // A row that does not repeat the memory does not repeat a total either.
    const hasOwnSize = ([first, ...others]: RowGroup): boolean =>
      others.some((row) => first.number('memory') && !row.number('memory') && row.number(field) && this.#diskOf(row));
    return hasDisks || groups.some((group) => differsIn(group, field) || hasOwnSize(group));
  }

  /** Returns the size of each disk. A row that names none, and has the sum of those that do, is their total. */
  #sizesIn(rows: readonly Row[], field: Field): readonly (number | undefined)[] {
    const isDisk = (row: Row): boolean => this.#diskOf(row) !== '' && !sumName.test(this.#diskOf(row));
    const total = sumBy(rows.filter(isDisk), (row) => row.number(field));
    return rows
      .filter((row) => isDisk(row) || row.number(field) !== total)
      .filter((row) => row.number(field) ?? isUnreadable(row, field))
      .flatMap((row) => row.sizes(field) ?? [row.number(field)]);
  }

  #join(rows: RowGroup, perDisk: readonly Field[]): Row {
    // With a row for each disk and adapter, the rows of one adapter have all disks.
    const countDisks = (some: readonly Row[]): number =>
      new Set(some.map((row) => textsIn(row, [...this.#disks, ...this.#sizes]))).size;
    const count = countDisks(rows);
    const disks =
      [...groupBy(rows, (row) => textsIn(row, this.#adapters)).values()].find((some) => countDisks(some) === count) ??
      rows;
    const sizes = new Map(perDisk.map((field) => [field, this.#sizesIn(disks, field)]));
    const largest = (field: Field): number => rows.reduce((max, row) => Math.max(max, row.number(field) ?? 0), 0);
    const volumes = disks.flatMap((row) => row.text('volume') ?? []);
    return {
      ...rows[0],
      text: (field, prefer) =>
        field === 'volume'
          ? (sizes.has('storage') ? volumes : distinct(volumes)).join(', ')
          : rows.find((row) => row.text(field) !== undefined)?.text(field, prefer),
      number: (field) => sumBy(sizes.get(field) ?? [], (size) => size) || largest(field) || undefined,
      sizes: (field) => sizes.get(field) ?? rows[0].sizes(field),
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
