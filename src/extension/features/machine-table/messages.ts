/** Validates the messages and the stored state of the table of virtual machines. */

import type { FromMachineTable, RowTexts, SheetRow, TableView } from '../../../protocol/machine-table';
import { isRecord, isStringList, parseFromEffectsBar } from '../../../protocol/parse';

/** What is missing or invalid gets its default. */
export function parseTableView(value: unknown): TableView {
  const { shown, filter, sortBy, isDescending } = isRecord(value) ? value : {};
  return {
    shown: Object.fromEntries(
      Object.entries(isRecord(shown) ? shown : {}).map(([key, isShown]) => [key, isShown === true]),
    ),
    filter: typeof filter === 'string' ? filter : '',
    sortBy: typeof sortBy === 'string' ? sortBy : '',
    isDescending: isDescending === true,
  };
}

function isTextsByColumn(value: unknown): boolean {
  return isRecord(value) && isStringList(Object.values(value));
}

function isRowTexts(value: unknown): value is RowTexts {
  return isRecord(value) && typeof value['id'] === 'string' && isTextsByColumn(value['texts']);
}

function isSheetRow(value: unknown): value is SheetRow {
  return isRecord(value) && isTextsByColumn(value['otherCells'] ?? {}) && isTextsByColumn(value['texts']);
}

export function parseFromMachineTable(value: Readonly<Record<string, unknown>>): FromMachineTable | undefined {
  const { type, rows, element, elements, message, title, text, view, note } = value;
  switch (type) {
    case 'change':
    case 'typed':
      return Array.isArray(rows) && rows.every(isRowTexts) ? { type, rows } : undefined;
    case 'sheet':
      return Array.isArray(rows) && rows.every(isSheetRow) && typeof note === 'string'
        ? { type, rows, note }
        : undefined;
    case 'fix':
      return typeof element === 'string' && typeof message === 'string' && typeof title === 'string'
        ? { type, element, message, title }
        : undefined;
    case 'view':
      return { type, view: parseTableView(view) };
    case 'select':
      return isStringList(elements) ? { type, elements } : undefined;
    case 'csv':
      return typeof text === 'string' ? { type, text } : undefined;
    case 'effectsBar':
      return parseFromEffectsBar(value);
    case 'undo':
    case 'redo':
    case 'save':
    case 'verdict':
      return { type };
    default:
      return undefined;
  }
}
