/** Makes one row for each virtual machine of a list, with its name and all its processors. */
import { distinct, groupBy } from '../../../util/arrays';
import type { ImportReport } from '../remark';
import { columnKeys, deviceColumns, deviceLabels, isId, maxDiskColumns, type FieldName } from './columns';
import { cellText, sheetLabel, type Column, type InventorySheet } from './sheets';
import { namesSummary } from './sums';
import type { InventoryRow } from './table';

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
const coreColumns = columnKeys('Cores, CPU Cores, Num Cores, Number of Cores, Kerne, Cœurs, Coeurs, Núcleos');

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

const idOf = (row: Row): string | undefined => [row.text('id'), row.text('uuid')].find(isId);

function textsIn({ cells }: Row, columns: readonly Column[]): string {
  return columns.map(({ index }) => cellText(cells[index])).join('\n');
}

function differs(rows: readonly Row[], valueOf: (row: Row) => unknown): boolean {
  return rows.length > 1 && new Set(rows.map(valueOf)).size > 1;
}

/** Checks whether the rows that have a number in a field have different ones. */
function differsIn(rows: readonly Row[], field: Field): boolean {
  return rows.length > 1 && new Set(rows.flatMap((row) => row.number(field) ?? [])).size > 1;
}

/** A clone can have the id of its original, and a replica also its name. So the place must be the same, too, and the size. */
function groupsById(rows: readonly Row[]): readonly Group[] {
  const keyOf = (row: Row): unknown =>
    idOf(row) === undefined
      ? row
      : [idOf(row), ...(['name', 'vcenter', 'cluster', 'host'] as const).map((field) => row.text(field))].join('\n');
  return [...groupBy(rows, keyOf).values()].flatMap((group): readonly Group[] =>
    (['memory', 'processors'] as const).some((field) => differsIn(group, field)) ? group.map((row) => [row]) : [group],
  );
}

/** Splits equal rows into virtual machines. Each has a device only once; a row without memory continues the one before it. */
function splitByDevice([first, ...others]: Group, labelOf: (row: Row) => string): readonly Group[] {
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

/** Joins the rows of a list that has one for each network adapter or disk. */
class DeviceRows {
  readonly #sizes: readonly Column[];
  readonly #adapters: readonly Column[];
  readonly #disks: readonly Column[];
  /** The columns that name one adapter or disk. */
  readonly #labels: readonly Column[];
  /** The columns that describe the virtual machine itself. */
  readonly #own: readonly Column[];

  constructor(private readonly source: InventorySheet) {
    const { headers, columns, sheet } = source;
    const read = new Set([...columns.values()].flat());
    const unread = (pattern: RegExp): readonly Column[] =>
      headers.filter((one) => !read.has(one) && pattern.test(one.key));
    this.#sizes = sizeFields.flatMap((field) => columns.get(field) ?? []);
    this.#adapters = unread(deviceColumns.adapter);
    this.#disks = unread(deviceColumns.disk);
    this.#labels = [
      ...this.#adapters.filter(({ key }) => deviceLabels.adapter.test(key)),
      ...this.#disks.filter(
        ({ key, index }) =>
          deviceLabels.disk.test(key) || sheet.rows.some((cells) => deviceLabels.diskCell.test(cellText(cells[index]))),
      ),
    ];
    const devices = new Set([...this.#sizes, ...this.#adapters, ...this.#disks, ...(columns.get('volume') ?? [])]);
    this.#own = headers.filter((one) => !devices.has(one) && (read.has(one) || !one.unit));
  }

  combine(rows: readonly Row[], report: ImportReport): readonly Row[] {
    const hasIds = rows.some((row) => idOf(row) !== undefined);
    const groups = hasIds ? groupsById(rows) : this.#groupsByName(rows, report);
    const repeated = groups.filter(({ length }) => length > 1);
    const perDisk = sizeFields.filter((field) => this.#isPerDisk(field, repeated));
    return groups.map(([first, ...others]) => {
      if (others.length === 0) return first;
      report.collect(
        'assumed',
        first.text('name') ?? '',
        (names) =>
          `Several rows are combined to one virtual machine, because they only describe its adapters or disks: ${names}. Its memory counts once: if they are several, give them different names.`,
      );
      return this.#join([first, ...others], perDisk);
    });
  }

  /** Rows that only differ in their devices. An empty cell repeats that of the row above. */
  #equalRows(rows: readonly Row[]): readonly Group[] {
    let above: Row | undefined;
    const keyOf = (row: Row): unknown => {
      const agrees = ({ index }: Column): boolean =>
        ['', cellText(above?.cells[index])].includes(cellText(row.cells[index]));
      if (!above || row.text('name') === undefined || !this.#own.every(agrees)) above = row;
      return row.text('name') === undefined ? row : textsIn(above, this.#own);
    };
    return [...groupBy(rows, keyOf).values()];
  }

  #labelsOf(group: Group): readonly Column[] {
    const networks = this.#adapters.filter(({ key }) => deviceLabels.network.test(key));
    const others = [...this.#adapters, ...this.#disks, ...this.#sizes].filter((column) => !networks.includes(column));
    return differs(group, (row) => textsIn(row, others)) ? this.#labels : [...this.#labels, ...networks];
  }

  /** Joins equal rows if a column names their devices. None are joined if the names do not tell the virtual machines apart. */
  #groupsByName(rows: readonly Row[], report: ImportReport): readonly Group[] {
    const equal = this.#equalRows(rows);
    const names = new Set(equal.map(([first]) => first.text('name'))).size;
    const areNamed =
      names > equal.length * 0.7 &&
      equal.every(({ length }) => length <= maxDevices) &&
      (names > 1 || this.#labels.some((column) => this.#disks.includes(column)));
    if (!areNamed) return rows.map((row) => [row]);
    const machines = equal.flatMap((group) => {
      const labels = this.#labelsOf(group);
      const split = splitByDevice(group, (row) => textsIn(row, labels).trim());
      if (split.length > 1)
        report.collect(
          'assumed',
          group[0].text('name') ?? '',
          (list) =>
            `Rows with the same name count as several virtual machines: ${list}. If they are the disks or adapters of one, add a column "ID" with one value for each virtual machine.`,
        );
      return split;
    });
    // Subtotals are found by the rows above them, so the order stays.
    const byFirstRow = new Map(machines.map((group) => [group[0], group]));
    return rows.map((row) => byFirstRow.get(row)).filter((group) => group !== undefined);
  }

  /** Checks whether a size is that of one disk, and not the total that each row repeats. */
  #isPerDisk(field: Field, groups: readonly Group[]): boolean {
    const key = this.source.columns.get(field)?.[0]?.key;
    if (key === undefined) return false;
    const hasDisks =
      !/total|provisioned|use/.test(key) && groups.some((group) => differs(group, (row) => textsIn(row, this.#disks)));
    return hasDisks || groups.some((group) => differsIn(group, field));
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
    const volumes = disks.flatMap((row) => row.text('volume') ?? []);
    return {
      ...rows[0],
      text: (field, prefer) =>
        field === 'volume'
          ? (sizes.has('disk1') ? volumes : distinct(volumes)).join(', ')
          : rows.find((row) => row.text(field) !== undefined)?.text(field, prefer),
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
