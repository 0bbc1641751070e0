/** The grid of failures: a row for each application or service, and a column for each failure. */
import type { VNode } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { ColumnView, GridFigure, GridView, RowView } from '../../src/protocol/grid';
import { cellAt, type ShownGroup, toneLegends } from '../../src/protocol/grid-cells';
import { LinkButton } from './controls';
import { type GridLayout, layOutGrid, moveFocus } from './failure-grid-layout';
import { Icon } from './icons';
import { useViewport } from './measure';
import './failure-grid.css';

/** A cell by the keys of its row and column. */
export interface GridPlace {
  readonly row: string;
  readonly column: string;
}

interface FailureGridProps {
  readonly grid: GridView;
  /** The cells that have not changed are faint. */
  readonly isComparison?: boolean;
  readonly selected?: GridPlace | undefined;
  readonly onSelect?: (place: GridPlace, figure: GridFigure) => void;
  /** Is called for the key Enter in the selected cell. */
  readonly onEnter?: () => void;
}

/** A longer comparison starts with closed rows. */
const maxOpenRows = 12;

const figureLabels = [
  ['downtime', 'Downtime'],
  ['dataLoss', 'Lost data'],
] as const;

function toggled(keys: ReadonlySet<string>, key: string): ReadonlySet<string> {
  const next = new Set(keys);
  if (!next.delete(key)) next.add(key);
  return next;
}

interface HeadProps {
  readonly layout: GridLayout;
  readonly figure: GridFigure;
  readonly onFigure: (figure: GridFigure) => void;
  readonly onOpen: (key: string) => void;
}

function Head({ layout: { groups, slanted }, figure, onFigure, onOpen }: HeadProps): VNode {
  return (
    <thead class={slanted && 'slanted'}>
      <tr style={{ height: slanted && `${slanted.height}px` }}>
        <td class="figures">
          {figureLabels.map(([own, label]) => (
            <button key={own} type="button" aria-pressed={own === figure} onClick={() => onFigure(own)}>
              {label}
            </button>
          ))}
        </td>
        {groups.flatMap(({ columns, isFolded }) =>
          columns.map(({ key, label, condition }, index) => (
            <th key={key} scope="col" class={index === 0 ? 'first' : undefined} title={condition}>
              {isFolded ? (
                <button type="button" tabIndex={-1} aria-expanded={false} onClick={() => onOpen(key)}>
                  {label}
                </button>
              ) : (
                <span>{label}</span>
              )}
            </th>
          )),
        )}
      </tr>
    </thead>
  );
}

interface RowHeadProps {
  readonly row: RowView;
  readonly isOpen: boolean;
  readonly onToggle: () => void;
}

function RowHead({ row, isOpen, onToggle }: RowHeadProps): VNode {
  const { label, tier, members, hasRedMember } = row;
  const name = (
    <span class="name">
      {label} {tier !== '' && <small>{tier}</small>}
    </span>
  );
  return (
    <th scope="row" title={`${label} ${tier}`.trim()}>
      {members.length > 0 ? (
        <button type="button" tabIndex={-1} aria-expanded={isOpen} onClick={onToggle}>
          <Icon name="right" size={12} />
          {name}
          {hasRedMember && !isOpen && <i role="img" aria-label="A member misses a requirement" />}
        </button>
      ) : (
        <div>{name}</div>
      )}
    </th>
  );
}

interface LegendProps {
  readonly grid: GridView;
  readonly figure: GridFigure;
  readonly onFold: (() => void) | undefined;
}

function Legend({ grid, figure, onFold }: LegendProps): VNode {
  const [showsHarmless, setShowsHarmless] = useState(false);
  const { harmless } = grid;
  return (
    <>
      <p class="grid-legend">
        {toneLegends[figure].map(([tone, text]) => (
          <span key={tone}>
            <i data-tone={tone} />
            {text}
          </span>
        ))}
        {figure === 'downtime' &&
          grid.rows.some(({ cells }) => Object.values(cells).some(({ losesData }) => losesData)) && (
            <span>
              <i data-tone="none" data-loss />
              loses data
            </span>
          )}
        <span class="space" />
        {onFold && <LinkButton onClick={onFold}>Fold Columns</LinkButton>}
        {harmless && <LinkButton onClick={() => setShowsHarmless(!showsHarmless)}>{harmless.title}</LinkButton>}
      </p>
      {showsHarmless && harmless && <p class="grid-note">{harmless.names}</p>}
    </>
  );
}

export function FailureGrid({ grid, isComparison = false, selected, onSelect, onEnter }: FailureGridProps): VNode {
  const frame = useRef<HTMLDivElement>(null);
  const { width } = useViewport(frame);
  const [figure, setFigure] = useState<GridFigure>('downtime');
  const [toggledRows, setToggledRows] = useState<ReadonlySet<string>>(new Set());
  const [openedKinds, setOpenedKinds] = useState<ReadonlySet<string>>(new Set());

  // A single row says little until it is open.
  const isShort = grid.rows.reduce((count, { members }) => count + 1 + members.length, 0) <= maxOpenRows;
  const startsOpen = (isComparison && isShort) || grid.rows.length === 1;
  const isOpen = ({ key }: RowView): boolean => toggledRows.has(key) !== startsOpen;
  const rows = grid.rows.flatMap((row) => [
    { row, isMember: false },
    ...(isOpen(row) ? row.members.map((member) => ({ row: member, isMember: true })) : []),
  ]);
  const space = width || window.innerWidth - 32;
  const layout = useMemo(() => layOutGrid(grid, space, openedKinds), [grid, space, openedKinds]);
  const { groups } = layout;
  const openKind = (key: string): void => setOpenedKinds(toggled(openedKinds, key));
  // The button of a folded column is gone when it has opened, and would take the focus with it.
  useLayoutEffect(() => {
    const first = grid.groups.find(({ folded }) => folded && folded.key === [...openedKinds].at(-1))?.columns[0];
    const index = groups.flatMap(({ columns }) => columns).findIndex(({ key }) => key === first?.key);
    if (index >= 0) frame.current?.querySelectorAll<HTMLElement>('tbody td')[index]?.focus();
  }, [openedKinds]);
  const showFigure = (next: GridFigure): void => {
    setFigure(next);
    if (selected) onSelect?.(selected, next);
  };

  /** The selected cell can be in a folded column, or in a row that has been closed. */
  const holdsSelected = ({ group, isFolded }: ShownGroup, column: ColumnView): boolean =>
    column.key === selected?.column || (isFolded && group.columns.some(({ key }) => key === selected?.column));
  const hasSelection =
    rows.some(({ row }) => row.key === selected?.row) &&
    groups.some((group) => group.columns.some((column) => holdsSelected(group, column)));

  const cellsOf = (row: RowView, rowIndex: number): readonly VNode[] =>
    groups.flatMap((group, groupIndex) =>
      group.columns.map((column, index) => {
        const cell = cellAt(row, column);
        const face = cell[figure];
        const sentence = cell.before === undefined ? face.sentence : `${face.sentence} ${cell.before}`;
        const isSelected = row.key === selected?.row && holdsSelected(group, column);
        const isEntry = hasSelection ? isSelected : rowIndex + groupIndex + index === 0;
        return (
          <td
            key={column.key}
            class={index === 0 ? 'first' : undefined}
            style={{ '--column-size': `${layout.widthOf(column)}px` }}
            tabIndex={isEntry ? 0 : -1}
            aria-selected={onSelect && isSelected}
            aria-label={sentence}
            title={sentence}
            onFocus={() => onSelect?.({ row: row.key, column: column.key }, figure)}
            onKeyDown={({ key }) => key === 'Enter' && onEnter?.()}
          >
            <span
              data-tone={face.tone}
              data-text={face.text}
              data-long={face.text.length > 3 || undefined}
              data-loss={figure === 'downtime' ? cell.losesData : undefined}
              data-changed={cell.before !== undefined || undefined}
            >
              {face.text || '·'}
            </span>
          </td>
        );
      }),
    );

  return (
    <div ref={frame} class={isComparison ? 'failure-grid comparison' : 'failure-grid'}>
      <div class="grid-scroller">
        <table
          role="grid"
          aria-label="What each failure does"
          data-large={layout.hasLargeText || undefined}
          style={{ '--label-width': `${layout.labelWidth}px`, marginRight: `${layout.slanted?.overhang ?? 0}px` }}
          onKeyDown={moveFocus}
        >
          <Head layout={layout} figure={figure} onFigure={showFigure} onOpen={openKind} />
          <tbody>
            {rows.map(({ row, isMember }, index) => (
              <tr key={row.key} class={isMember ? 'member' : undefined}>
                <RowHead
                  row={row}
                  isOpen={isOpen(row)}
                  onToggle={() => setToggledRows(toggled(toggledRows, row.key))}
                />
                {cellsOf(row, index)}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <Legend grid={grid} figure={figure} onFold={openedKinds.size > 0 ? () => setOpenedKinds(new Set()) : undefined} />
      {isComparison && <p class="grid-note">Cells that have changed have a frame.</p>}
    </div>
  );
}
