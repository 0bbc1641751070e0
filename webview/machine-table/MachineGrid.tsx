/** Draws the cells of the table with their titles and totals, and handles the mouse and the clipboard. */

import type { VNode } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { textWidth } from '../../src/diagram/paint/text';
import type { MenuItem } from '../../src/protocol/element-menu';
import { newRow } from '../../src/protocol/machine-rows';
import type { MachineColumn } from '../../src/protocol/machine-table';
import { sum, sumBy } from '../../src/util/arrays';
import { formatCount, formatNumber } from '../../src/util/text';
import { StateGlyph } from '../shared/drawing';
import { cellOfEvent, GridTable, type CellAt, type CellProps } from '../shared/GridTable';
import { Icon } from '../shared/icons';
import { CellInput } from './CellInput';
import { copyCells, pasteCells } from './clipboard';
import { pressKey } from './keys';
import type { TableRows } from './rows';
import type { TableState } from './state';

export interface TableProps {
  readonly state: TableState;
  /** Changes the state, and draws the page again. */
  readonly act: (change: () => void) => void;
}

const heights = { head: 28, row: 26 } as const;

const menu: readonly MenuItem[] = [
  'addApplication',
  'moveToVolume',
  'duplicate',
  'delete',
  'showInDependencies',
  'showInStorage',
  'goToText',
];

export function StateIcon({ state }: { readonly state: string }): VNode {
  return state === 'pending' ? <Icon name="warning" size={14} /> : <StateGlyph state={state} size={14} />;
}

/** Returns the sum of some rows, as a lower limit if cells are empty; empty for a column without one. */
export function totalOf(rows: TableRows, ids: readonly string[], { key, kind }: MachineColumn): string {
  const amounts = kind === 'size' || kind === 'count' ? ids.map((id) => rows.cell(id, key)?.amount) : [];
  const total = sumBy(amounts, (amount) => amount);
  const text =
    kind === 'size'
      ? `${(total / 2 ** 30).toLocaleString('en', { maximumFractionDigits: 1 })} GB`
      : formatNumber(total);
  return total === 0 ? '' : amounts.includes(undefined) ? `≥ ${text}` : text;
}

function isNumeric({ kind }: MachineColumn): boolean {
  return kind !== 'text' && kind !== 'list';
}

/** In px. Names are indented, and a browser that rounds the width of each letter draws long bold names wider. */
const spaceAroundName = 20;

/** Returns a width in px for the title, the total and the widest text, in steps so that few edits change it. */
function widthOf({ key, label, cells }: MachineColumn, total: string): number {
  const font = { size: 12, bold: key === 'name' };
  const texts = new Set(cells.map(({ text }) => text));
  const widest = [...texts].reduce((most, text) => Math.max(most, textWidth(text, font)), 0);
  const width = Math.max(
    textWidth(label, { size: 11 }) + (key === 'outage' ? 20 : 12),
    textWidth(total, { size: 12, bold: true }),
    key === 'name' ? Math.max(72, widest + spaceAroundName) : widest + (key === 'outage' ? 20 : 0),
  );
  return Math.min(280, Math.ceil((width + 16) / 4) * 4);
}

export function MachineGrid({ state, act }: TableProps): VNode {
  const { rows, view, typing } = state;
  const { ids, active, table } = rows;
  const { columns } = table;
  const grid = useRef<HTMLTableElement>(null);
  const isDragging = useRef(false);
  const lines = useMemo(() => ids.map((_, row) => row), [ids]);
  const totals = useMemo(() => columns.map((column) => totalOf(rows, ids.slice(0, -1), column)), [table, ids]);
  // The last outages keep their column as wide while the next ones are simulated.
  const outages = useRef(rows.outages);
  outages.current = rows.outages ?? outages.current;
  const widths = useMemo(() => {
    const cells = Object.values(outages.current?.cells ?? {});
    return columns.map((column, index) =>
      widthOf(column.key === 'outage' ? { ...column, cells } : column, totals[index] ?? ''),
    );
  }, [totals, outages.current]);

  useLayoutEffect(() => {
    const focus = (): void => {
      if (document.hasFocus() && document.activeElement === document.body) grid.current?.focus({ preventScroll: true });
    };
    // Desktop VS Code cancels the keys, and sends these events to the document instead.
    const onClipboard = (event: ClipboardEvent): void => {
      const text = event.clipboardData?.getData('text/plain') ?? '';
      // Several cells are not meant for the field of one.
      if (state.typing && /[\t\n]/.test(text.trim())) state.typing = undefined;
      else if (document.activeElement !== grid.current) return;
      event.preventDefault();
      if (event.type === 'copy') event.clipboardData?.setData('text/plain', copyCells(state));
      else if (text !== '') act(() => pasteCells(state, text));
    };
    const listeners = new AbortController();
    const { signal } = listeners;
    for (const type of ['copy', 'paste'] as const) document.addEventListener(type, onClipboard, { signal });
    window.addEventListener('focus', focus, { signal });
    window.addEventListener('mouseup', () => (isDragging.current = false), { signal });
    focus();
    return () => listeners.abort();
  });

  const classOf = (index: number, ...more: readonly unknown[]): string =>
    [columns[index] && isNumeric(columns[index]) && 'numeric', ...more].filter(Boolean).join(' ');

  const headOf = (index: number): CellProps => {
    const column = columns[index];
    if (!column) return {};
    const isSorted = view.sortBy === column.key;
    const isLargestFirst = isNumeric(column) || column.key === 'outage';
    const isDescending = isSorted ? !view.isDescending : isLargestFirst;
    // The third click restores the order of the text.
    const sortBy = isSorted && isDescending === isLargestFirst ? '' : column.key;
    return {
      class: classOf(index, index === 0 && 'corner'),
      title: `Sort by ${column.label} (Alt+Up, Alt+Down)`,
      'aria-sort': isSorted ? (view.isDescending ? 'descending' : 'ascending') : undefined,
      onClick: () => act(() => state.arrange({ sortBy, isDescending })),
      children: [column.label, isSorted && <Icon name={view.isDescending ? 'down' : 'up'} size={12} />],
    };
  };

  const cellOf = (at: CellAt): CellProps => {
    const [id = '', key = ''] = [ids[at.row], columns[at.column]?.key];
    const cell = state.cell(id, key);
    const rejected = state.rejectedAt(id, key);
    const [finding] = state.findingsAt(id, key);
    const isActive = at.row === active?.row && at.column === active.column;
    if (typing?.id === id && typing.column.key === key) {
      const commit = (): void => act(() => state.typing === typing && state.commit());
      return {
        class: classOf(at.column, 'typing'),
        'aria-selected': true,
        children: <CellInput typing={typing} onType={() => state.reportTyped()} onCommit={commit} />,
      };
    }
    const isHint =
      id === newRow &&
      key === 'name' &&
      typing?.id !== id &&
      columns.every((column) => state.cell(id, column.key).text === '');
    const isAwaited = key === 'outage' && !rows.outages && id !== newRow;
    const text = isHint
      ? 'Type a name, or paste rows, to add virtual machines'
      : isAwaited
        ? '…'
        : (rejected ?? cell).text;
    return {
      class: classOf(
        at.column,
        isActive && 'active',
        cell.isInherited && 'inherited',
        isHint && 'hint',
        finding?.severity,
      ),
      title: (rejected ?? finding)?.message ?? (cell.isInherited ? `${text} (inherited)` : text),
      'aria-selected': rows.isSelected(at),
      'aria-invalid': rejected && true,
      'aria-readonly': columns[at.column]?.readOnly === undefined ? undefined : true,
      children:
        cell.state === undefined ? (
          text
        ) : (
          <span class="verdict">
            <StateIcon state={cell.state} />
            {text}
          </span>
        ),
    };
  };

  const isInField = ({ target }: Event): boolean => target instanceof Element && target.closest('.typing') !== null;
  const onMouseDown = (event: MouseEvent): void => {
    const cell = cellOfEvent(event);
    if (!cell || isInField(event) || (event.button !== 0 && rows.isSelected({ row: cell.row }))) return;
    isDragging.current = event.button === 0;
    act(() => {
      state.commit();
      if (ids[cell.row] !== newRow) state.addDraft();
      rows.select(cell, event.shiftKey ? 'extend' : event.ctrlKey || event.metaKey ? 'toggle' : 'replace');
    });
  };
  const onMouseOver = (event: MouseEvent): void => {
    const cell = isDragging.current && event.buttons === 1 ? cellOfEvent(event) : undefined;
    if (cell) act(() => rows.select(cell, 'extend'));
  };
  const onContextMenu = (): void => {
    const [element, ...others] = state.typing ? [] : rows.selectedElements();
    const context =
      element === undefined
        ? {}
        : { uri: state.uri, element, others, haclusterMenu: menu.join(' '), preventDefaultContextMenuItems: true };
    grid.current?.setAttribute('data-vscode-context', JSON.stringify(context));
  };
  const onKeyDown = (event: KeyboardEvent): void =>
    act(() => {
      const cell = event.key === 'F10' && event.shiftKey ? grid.current?.querySelector('.active') : undefined;
      const box = cell?.getBoundingClientRect();
      if (box)
        cell?.dispatchEvent(
          new MouseEvent('contextmenu', { bubbles: true, cancelable: true, clientX: box.left, clientY: box.bottom }),
        );
      else if (!pressKey(state, event)) return;
      event.preventDefault();
      event.stopPropagation();
    });
  const onDblClick = (event: MouseEvent): void => act(() => cellOfEvent(event) && !state.typing && state.startTyping());
  const onFocusOut = (): void =>
    void setTimeout(() => grid.current?.matches(':focus-within') === false && act(() => state.addDraft()));

  return (
    <GridTable
      id="machine"
      table={{
        ref: grid,
        'aria-label': 'Virtual machines',
        'aria-multiselectable': true,
        'aria-busy': state.isBusy,
        onMouseDown,
        onMouseOver,
        onContextMenu,
        onKeyDown,
        onDblClick,
        onFocusOut,
      }}
      widthsIn={(width) => widths.map((own) => own + Math.max(0, Math.floor((width - sum(widths)) / widths.length)))}
      heights={heights}
      firstColumn={0}
      lines={lines}
      headOf={headOf}
      cellOf={cellOf}
      footOf={(index) => ({
        class: classOf(index),
        children: index === 0 ? formatCount(ids.length - 1, 'VM') : totals[index],
      })}
      active={active}
      isEditing={typing !== undefined}
      revealed={typing ? active : rows.rangeEnd}
    />
  );
}
