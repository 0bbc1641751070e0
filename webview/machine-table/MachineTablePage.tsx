/** The page with the table of virtual machines: the controls above it, and messages and fixes below. */

import type { VNode } from 'preact';
import { useEffect, useMemo, useReducer, useRef, useState } from 'preact/hooks';
import type { FromMachineTable, ToMachineTable } from '../../src/protocol/machine-table';
import { isSameList } from '../../src/util/arrays';
import { formatNumber } from '../../src/util/text';
import { EffectsBar } from '../shared/EffectsBar';
import { Button, FilterField, LinkButton } from '../shared/controls';
import type { PageHost } from '../shared/host';
import { Icon } from '../shared/icons';
import { isShortcut } from '../shared/keys';
import { Notice } from '../shared/parts';
import { shownAsCsv } from './clipboard';
import { MachineGrid, StateIcon, totalOf, type TableProps } from './MachineGrid';
import { TableState } from './state';

/** The form and the side bar follow the selection once it has rested this long, in ms. */
const selectionPause_ms = 200;

function ColumnMenu({ state, act }: TableProps): VNode {
  const { columns, allColumns } = state.rows.table;
  const { shown } = state.view;
  return (
    <>
      <button type="button" class="columns" popovertarget="columns">
        Columns <Icon name="down" />
      </button>
      <div id="columns" class="popup" popover="auto" role="group" aria-label="Columns">
        {allColumns.slice(1).map(({ key, label }) => (
          <label key={key}>
            <input
              type="checkbox"
              checked={shown[key] ?? columns.some((column) => column.key === key)}
              onChange={({ currentTarget }) =>
                act(() => state.arrange({ shown: { ...shown, [key]: currentTarget.checked } }))
              }
            />
            {label}
          </label>
        ))}
      </div>
    </>
  );
}

function Toolbar({ state, act }: TableProps): VNode {
  const verdict = state.rows.outages?.verdict;
  return (
    <header class="toolbar">
      <h1 class="unseen">Virtual machines</h1>
      <FilterField
        value={state.view.filter}
        placeholder="Filter"
        icon={<Icon name="find" />}
        onInput={(filter) => act(() => state.arrange({ filter }))}
      />
      <span class="space verdict" title={verdict && `${verdict.title}\n${verdict.detail}`}>
        {verdict && <StateIcon state={verdict.state} />}
        {verdict ? (
          <LinkButton onClick={() => state.send({ type: 'verdict' })}>{verdict.title}</LinkButton>
        ) : (
          <span class="subtitle">Simulating failures…</span>
        )}
      </span>
      {state.canUndo && <Button onClick={() => act(() => state.edit({ type: 'undo' }))}>Undo</Button>}
      <ColumnMenu state={state} act={act} />
      <Button onClick={() => state.send({ type: 'csv', text: shownAsCsv(state) })}>Save as CSV…</Button>
    </header>
  );
}

/** The message of the last action, the findings of the active cell, and the totals of the selection. */
function StatusBar({ state, act }: TableProps): VNode {
  const { rows } = state;
  const { ids, active, table } = rows;
  const [id = '', key = ''] = [ids[active?.row ?? -1], table.columns[active?.column ?? -1]?.key];
  const notice = state.notice ?? state.rejectedAt(id, key)?.message;
  const summary = useMemo(() => {
    const [count, hidden] = [rows.selectedIds().length, table.elements.length + 1 - ids.length];
    if (count < 2) return hidden > 0 ? `${formatNumber(hidden)} hidden by the filter` : '';
    const totals = table.columns.flatMap((column, index) => totalOf(rows, rows.selectedIds(index), column) || []);
    return `${formatNumber(count)} selected${totals.length > 0 ? ': ' : ''}${totals.join(' · ')}`;
  }, [rows.ranges, table, ids]);
  return (
    <footer class="status">
      <div role="status">
        {notice !== undefined && (
          <p>
            <Icon name="warning" /> {notice}
          </p>
        )}
        {state.findingsAt(id, key).map(({ severity, message, detail, fixes, element }) => (
          <p key={message} title={detail}>
            <Icon name={severity === 'error' ? 'error' : 'warning'} /> {message}
            {fixes.map((title) => (
              <LinkButton key={title} onClick={() => act(() => state.edit({ type: 'fix', element, message, title }))}>
                {title}
              </LinkButton>
            ))}
          </p>
        ))}
      </div>
      <span class="subtitle">{summary}</span>
    </footer>
  );
}

/** Ctrl+F leads to the filter, Enter from there to the rows, and Ctrl+. to the fixes. */
function moveFocus(event: KeyboardEvent): void {
  const { key, ctrlKey, metaKey, target } = event;
  const isIn = (selector: string): boolean => target instanceof Element && target.closest(selector) !== null;
  const returns =
    (isIn('.filter-field') && (key === 'Enter' || key === 'ArrowDown')) || (isIn('.status') && key === 'Escape');
  const selector = isShortcut(event, 'f')
    ? '.filter-field'
    : key === '.' && (ctrlKey || metaKey)
      ? '.status button'
      : returns && '.grid';
  if (!selector) return;
  document.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true });
  event.preventDefault();
  event.stopPropagation();
}

export function MachineTablePage({ host }: { readonly host: PageHost<ToMachineTable, FromMachineTable> }): VNode {
  const [state] = useState(() => new TableState(host.send));
  const [, redraw] = useReducer<number, undefined>((count) => count + 1, 0);
  const shared = useRef<{ elements: readonly string[]; timer?: ReturnType<typeof setTimeout> }>({
    elements: [],
  }).current;
  const act = (change: () => void): void => {
    change();
    state.reportTyped();
    redraw(undefined);
    clearTimeout(shared.timer);
    shared.timer = setTimeout(() => {
      const elements = state.rows.selectedElements();
      if (!isSameList(elements, shared.elements)) host.send({ type: 'select', elements });
      shared.elements = elements;
    }, selectionPause_ms);
  };
  useEffect(() => {
    host.listen((message) => {
      // An edit can rename the selection.
      if (message.type === 'done' && document.hasFocus()) return act(() => state.receive(message));
      if (message.type === 'select') shared.elements = message.elements;
      state.receive(message);
      state.reportTyped();
      redraw(undefined);
    });
    // The command of VS Code would save before the edits that are still waiting.
    document.documentElement.addEventListener('keydown', (event) => {
      if (!isShortcut(event, 's')) return;
      event.preventDefault();
      act(() => state.save());
    });
    host.send({ type: 'ready' });
  }, [host]);
  if (state.rows.ids.length === 0) return <Notice>{state.notice ?? 'Reading the design…'}</Notice>;
  return (
    <div class="panel machines" onKeyDown={moveFocus}>
      <Toolbar state={state} act={act} />
      <main>
        <MachineGrid state={state} act={act} />
      </main>
      <StatusBar state={state} act={act} />
      <EffectsBar bar={state.bar} send={host.send} />
    </div>
  );
}
