/** The rows as the page shows them: sorted, filtered, and with the selected ranges of cells. */

import {
  cellSelectionFeature,
  columnFilteringFeature,
  constructTable,
  createFilteredRowModel,
  createSortedRowModel,
  rowSortingFeature,
  tableFeatures,
  type CellSelectionRange,
  type ColumnDef,
} from '@tanstack/table-core';
import { storeReactivityBindings } from '@tanstack/table-core/store-reactivity-bindings';
import { newRow } from '../../src/protocol/machine-rows';
import type {
  MachineCell,
  MachineColumn,
  MachineOutages,
  MachineTable,
  TableView,
} from '../../src/protocol/machine-table';
import { isSameList } from '../../src/util/arrays';
import type { CellAt } from '../shared/GridTable';
import { filteredRows } from './filter';

const features = tableFeatures({
  coreReactivityFeature: storeReactivityBindings(),
  rowSortingFeature,
  columnFilteringFeature,
  cellSelectionFeature,
  sortedRowModel: createSortedRowModel(),
  filteredRowModel: createFilteredRowModel(),
});

interface RowData {
  readonly id: string;
}

/** One version of the cells. `positions` leads from the id of a row to its place in the table. */
interface Cells {
  readonly table: MachineTable;
  readonly positions: ReadonlyMap<string, number>;
  readonly outages?: MachineOutages;
}

function cellIn({ table, positions, outages }: Cells, id: string, key: string): MachineCell | undefined {
  const position = positions.get(id) ?? -1;
  if (key === 'outage') return outages?.cells[table.elements[position] ?? ''];
  return table.columns.find((column) => column.key === key)?.cells[position];
}

/** Pads the numbers in a text, so that VM9 comes before VM10. Empty cells have no key, and come last. */
function sortKeyOf(cell: MachineCell | undefined, isByAmount: boolean): number | string | undefined {
  if (isByAmount || cell?.text === '') return cell?.amount;
  return cell?.text
    .toLowerCase()
    .normalize('NFD')
    .replace(/\d+/g, (digits) => digits.padStart(12, '0'));
}

export class TableRows {
  #cells: Cells = { table: { elements: [], columns: [], allColumns: [] }, positions: new Map() };
  /** The cells when the user last sorted or filtered. As in a spreadsheet, edits neither move nor hide a row. */
  #arranged = this.#cells;
  readonly #model = constructTable<typeof features, RowData>({
    features,
    data: [],
    columns: [],
    getRowId: ({ id }) => id,
    autoResetCellSelection: false,
  });
  /** The ids of the rows that are shown, in their order, with {@link newRow} at the end. */
  ids: readonly string[] = [];

  get table(): MachineTable {
    return this.#cells.table;
  }

  get outages(): MachineOutages | undefined {
    return this.#cells.outages;
  }

  setOutages(outages: MachineOutages): void {
    this.#cells = { ...this.#cells, outages };
  }

  cell(id: string, key: string): MachineCell | undefined {
    return cellIn(this.#cells, id, key);
  }

  elementOf(id: string): string | undefined {
    return this.table.elements[this.#cells.positions.get(id) ?? -1];
  }

  setTable(table: MachineTable, ids: readonly string[]): void {
    const { columns } = this.table;
    const oldIds = [...this.#cells.positions.keys()];
    const { active } = this;
    this.#cells = { table, positions: new Map(ids.map((id, position) => [id, position])) };
    const keysOf = (list: readonly MachineColumn[]): readonly string[] => list.map(({ key }) => key);
    if (isSameList(ids, oldIds) && isSameList(keysOf(columns), keysOf(table.columns))) return;
    this.#loadModel();
    this.#readModel(active);
  }

  arrange({ filter, sortBy, isDescending }: TableView): void {
    const column = this.active?.column ?? 0;
    if (this.#arranged !== this.#cells) {
      this.#arranged = this.#cells;
      this.#loadModel();
    }
    const cells = this.#arranged;
    const ids = [...cells.positions.keys()];
    const columns = cells.table.columns.map(({ key, label }) => ({
      label,
      texts: filter === '' ? [] : ids.map((id) => cellIn(cells, id, key)?.text ?? ''),
    }));
    const shown = filteredRows(columns, filter);
    // Rows that are added later are always shown.
    const hidden = shown && new Set(ids.filter((_, position) => !shown.has(position)));
    this.#model.setColumnFilters(hidden ? [{ id: 'name', value: hidden }] : []);
    this.#model.setSorting(sortBy === '' ? [] : [{ id: sortBy, desc: isDescending }]);
    // A range would cover other rows now.
    this.#model.setCellSelection([]);
    this.#readModel({ row: 0, column });
  }

  #loadModel(): void {
    const columns = this.table.columns.map(({ key, cells }): ColumnDef<typeof features, RowData> => {
      const isByAmount = key === 'outage' || cells.some(({ amount }) => amount !== undefined);
      return {
        id: key,
        accessorFn: ({ id }) => sortKeyOf(cellIn(this.#arranged, id, key), isByAmount),
        sortUndefined: 'last',
        sortFn: (a, b) => {
          const [left, right] = [a.getValue<number | string>(key), b.getValue<number | string>(key)];
          return Number(left > right) - Number(left < right);
        },
        filterFn: ({ id }, _, hidden: ReadonlySet<string>) => !hidden.has(id),
      };
    });
    const { positions } = this.#cells;
    const placed = [...this.#arranged.positions.keys()].filter((id) => positions.has(id));
    const data = [...new Set([...placed, ...positions.keys(), newRow])].map((id) => ({ id }));
    this.#model.setOptions((options) => ({ ...options, columns, data }));
  }

  #readModel(fallback: CellAt = { row: 0, column: 0 }): void {
    this.ids = this.#model.getRowModel().rows.map(({ id }) => id);
    if (!this.active || !this.rangeEnd) this.select(fallback);
  }

  #positionOf(id = '', key = ''): CellAt | undefined {
    const [row, column] = [this.ids.indexOf(id), this.table.columns.findIndex((head) => head.key === key)];
    return row < 0 || column < 0 ? undefined : { row, column };
  }

  /** Changes with each change of the selection. */
  get ranges(): readonly CellSelectionRange[] {
    return this.#model.atoms.cellSelection.get();
  }

  /** The cell that gets what is typed. */
  get active(): CellAt | undefined {
    const range = this.ranges.at(-1);
    return this.#positionOf(range?.anchorRowId, range?.anchorColumnId);
  }

  /** The corner of the last range that moves when it is extended. */
  get rangeEnd(): CellAt | undefined {
    const range = this.ranges.at(-1);
    return this.#positionOf(range?.focusRowId, range?.focusColumnId);
  }

  /** Selects a cell, or the nearest one in the table. Ranges do not grow into the empty last row. */
  select(cell: CellAt, mode: 'replace' | 'extend' | 'toggle' = 'replace'): void {
    const { columns } = this.table;
    const within = (index: number, count: number): number => Math.max(0, Math.min(count - 1, index));
    const focusRowId = this.ids[within(cell.row, this.ids.length - Number(mode === 'extend'))] ?? newRow;
    const focusColumnId = columns[within(cell.column, columns.length)]?.key ?? '';
    const last = this.ranges.at(-1);
    if (mode === 'extend' && last)
      return this.#model.setCellSelection([...this.ranges.slice(0, -1), { ...last, focusRowId, focusColumnId }]);
    const range = { anchorRowId: focusRowId, anchorColumnId: focusColumnId, focusRowId, focusColumnId };
    if (mode !== 'toggle') return this.#model.selectCellRange(range);
    const isRemoved = this.isSelected(cell);
    this.#model.selectCellRange(range, { mode: isRemoved ? 'exclude' : 'include' });
    if (!isRemoved) return;
    // The active cell is always a selected one.
    const [rest] = this.#model.getCellSelectionBounds();
    const anchorRowId = this.ids[rest?.minRowIndex ?? cell.row] ?? newRow;
    const anchorColumnId = columns[rest?.minColumnIndex ?? cell.column]?.key ?? '';
    this.#model.selectCellRange(
      { anchorRowId, anchorColumnId, focusRowId: anchorRowId, focusColumnId: anchorColumnId },
      { mode: 'include' },
    );
  }

  /** Selects the rows of some virtual machines in the active column, if any of them is shown. */
  selectElements(elements: readonly string[]): void {
    const wanted = new Set<string | undefined>(elements);
    const key = this.ranges.at(-1)?.anchorColumnId ?? 'name';
    const ranges: CellSelectionRange[] = [];
    for (const [row, id] of this.ids.entries()) {
      if (!wanted.has(this.elementOf(id))) continue;
      const last = ranges.at(-1);
      if (last && last.focusRowId === this.ids[row - 1]) last.focusRowId = id;
      else ranges.push({ anchorRowId: id, focusRowId: id, anchorColumnId: key, focusColumnId: key });
    }
    if (ranges.length > 0) this.#model.setCellSelection(ranges);
  }

  /** Without a row or a column, checks whether any of them is selected. */
  isSelected({ row, column }: Partial<CellAt>): boolean {
    return this.#model
      .getCellSelectionBounds()
      .some(
        (bounds) =>
          (row === undefined || (bounds.minRowIndex <= row && row <= bounds.maxRowIndex)) &&
          (column === undefined || (bounds.minColumnIndex <= column && column <= bounds.maxColumnIndex)),
      );
  }

  /** Returns the virtual machines that are selected in a column, or in any, as the ids of their rows. */
  selectedIds(column?: number): readonly string[] {
    const ranges = this.#model
      .getCellSelectionBounds()
      .filter((bounds) => column === undefined || (bounds.minColumnIndex <= column && column <= bounds.maxColumnIndex));
    return this.ids.filter(
      (id, row) => id !== newRow && ranges.some((bounds) => bounds.minRowIndex <= row && row <= bounds.maxRowIndex),
    );
  }

  selectedElements(): readonly string[] {
    return this.selectedIds().flatMap((id) => this.elementOf(id) ?? []);
  }

  selectedColumns(): readonly MachineColumn[] {
    return this.table.columns.filter((_, column) => this.isSelected({ column }));
  }
}
