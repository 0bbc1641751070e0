/** The keys of the table, which are those of a spreadsheet. */

import { newRow } from '../../src/protocol/machine-rows';
import { isShortcut } from '../shared/keys';
import { fillCells } from './clipboard';
import type { TableState } from './state';

const directions: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  PageUp: [-20, 0],
  PageDown: [20, 0],
  Home: [0, -Infinity],
  End: [0, Infinity],
  Enter: [1, 0],
  Tab: [0, 1],
};

/** Shift reverses Enter and Tab, and lets the other keys extend the range. Ctrl goes to the edge. */
function move(state: TableState, { key, shiftKey, ctrlKey, metaKey }: KeyboardEvent): boolean {
  const { rows } = state;
  const isEntry = key === 'Enter' || key === 'Tab';
  const isExtending = shiftKey && !isEntry;
  const [from, direction] = [isExtending ? rows.rangeEnd : rows.active, directions[key]];
  const isFar = ctrlKey || metaKey;
  // VS Code switches between editors with these.
  if (!from || !direction || (isFar && (isEntry || key.startsWith('Page')))) return false;
  const factor = isFar ? Number.MAX_SAFE_INTEGER : shiftKey && isEntry ? -1 : 1;
  const [down, right] = isFar && !Number.isFinite(direction[1]) ? [direction[1], direction[1]] : direction;
  const [row, column] = [from.row + down * factor, from.column + right * factor];
  // At the end of a row, Tab leaves the table.
  if (key === 'Tab' && !rows.table.columns[column]) return false;
  const leavesNewRow = down !== 0 && rows.ids[from.row] === newRow;
  if (leavesNewRow) state.addDraft();
  rows.select({ row, column: leavesNewRow && key === 'Enter' ? 0 : column }, isExtending ? 'extend' : 'replace');
  return true;
}

function pressWhileTyping(state: TableState, event: KeyboardEvent): boolean {
  const { key } = event;
  if (key === 'Escape') state.typing = undefined;
  // A cell only gets its field once it has been scrolled into view.
  else if (state.typing && key.length === 1 && !(event.target instanceof HTMLInputElement)) state.typing.text += key;
  else if (key === 'Enter' || key === 'Tab' || (state.typing?.isReplacing && key.startsWith('Arrow'))) {
    const isRange = key === 'Enter' && (state.typing?.names.size ?? 0) > 1;
    state.commit();
    if (!isRange) move(state, event);
  } else return false;
  return true;
}

/** Returns false for a key that means nothing to the table. */
export function pressKey(state: TableState, event: KeyboardEvent): boolean {
  const { rows } = state;
  const { key, altKey, ctrlKey, metaKey } = event;
  if (event.isComposing || !rows.active) return false;
  if (state.typing) return pressWhileTyping(state, event);
  const { row, column } = rows.active;
  const columnKey = rows.table.columns[column]?.key ?? '';
  if (isShortcut(event, 'a') || (ctrlKey && key === ' ')) {
    rows.select({ row: 0, column: key === ' ' ? column : 0 });
    rows.select({ row: Infinity, column: key === ' ' ? column : Infinity }, 'extend');
  } else if (isShortcut(event, 'd')) {
    const [first = '', second] = rows.selectedIds();
    const source = second === undefined ? (rows.ids[row - 1] ?? first) : first;
    fillCells(state, (filled) => state.cell(source, filled).text);
  } else if (isShortcut(event, 'y') || isShortcut(event, 'z', { shift: true })) state.edit({ type: 'redo' });
  else if (isShortcut(event, 'z')) state.edit({ type: 'undo' });
  else if (altKey && (key === 'ArrowUp' || key === 'ArrowDown'))
    state.arrange({ sortBy: columnKey, isDescending: key === 'ArrowDown' });
  else if (key === 'Delete') fillCells(state, () => '');
  else if (key === 'Escape') state.dismiss();
  else if (key === 'F2' || key === ' ') state.startTyping();
  else if (key === 'Backspace') state.startTyping('');
  // AltGr is reported as Ctrl and Alt.
  else if (key.length === 1 && ctrlKey === altKey && !metaKey) state.startTyping(key);
  else return !altKey && move(state, event);
  return true;
}
