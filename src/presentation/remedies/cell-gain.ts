/** Says what a remedy gains in the grid of failures: `Patient Record: 73 min → 6 min if a node fails.` Both figures are simulated cells. */
import { type GridCell, gravestOf, longestCellFirst, mostLosingOf } from '../../analysis/grid/cells';
import {
  explainedCell,
  type FailureGrid,
  faultsOfColumn,
  type GridColumn,
  gridWithoutPatchNight,
} from '../../analysis/grid/grid';
import { tableServices } from '../../analysis/grid/recovery-table';
import type { Work } from '../../analysis/progress';
import { isMissed } from '../../analysis/recovery/option';
import type { FigureName } from '../../analysis/targets/misses';
import type { Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { unique } from '../../util/arrays';
import { withArticle } from '../../util/text';
import { spelledCellText } from '../grid/cells';
import { serviceKeyOf } from '../grid/view';

interface RedCell {
  readonly cell: GridCell;
  readonly column: GridColumn;
}

/** Returns the gravest red cell of each service for each kind of failure. Applications come first, as in the grid. */
function redCellsOf({ columns }: FailureGrid): readonly RedCell[] {
  const rankOf = ({ cell }: RedCell): number => Number(cell.service.kind !== 'application');
  const sorted = columns
    .flatMap((column) => [...column.cells.values()].map((cell) => ({ cell, column })))
    .filter(({ cell }) => cell.tone === 'red')
    .toSorted((left, right) => rankOf(left) - rankOf(right) || longestCellFirst(left.cell, right.cell));
  return unique(sorted, ({ cell, column }) => `${column.kind} ${serviceKeyOf(cell.service)}`);
}

/**
 * Returns the cells of a service for all failures of the kind of `column`, because a remedy can move an outage to another
 * one. Undefined if they were not all simulated.
 */
function* cellsOfKind(grid: FailureGrid, column: GridColumn, service: Member): Work<readonly GridCell[] | undefined> {
  const columns = grid.columns.filter(({ kind }) => kind === column.kind);
  if (columns.some(({ isTested }) => !isTested)) return undefined;
  const cells = columns.flatMap((own) => own.cells.get(service) ?? []);
  if (column.kind === 'at_rest' || columns.some(({ key }) => key === column.key)) return cells;
  // Several failures at once only have a column while they are not survived.
  const faults = column.kind === 'combination' ? faultsOfColumn(grid.cluster, column.key) : undefined;
  return faults && [...cells, yield* explainedCell(grid.cluster, faults, service)];
}

function figureToImprove(cell: GridCell): FigureName {
  const missesOnlyRpo = cell.kind === 'failure' && cell.dataLossTone === 'red' && !isMissed(cell.downtime.status);
  return missesOnlyRpo && !cell.isUnrecoverable ? 'dataLoss' : 'downtime';
}

/** Undefined if the figure is not better. */
function describeFigures(old: GridCell, [first, ...others]: readonly GridCell[]): string | undefined {
  const figure = figureToImprove(old);
  const worstOf = figure === 'downtime' ? gravestOf : mostLosingOf;
  const gravest = first && worstOf([first, ...others]);
  // The gravest cell has the worst color, but another can have a larger figure.
  const worst =
    gravest &&
    [first, ...others].reduce(
      (left, right) => (right.figures[figure].ms > left.figures[figure].ms ? right : left),
      gravest,
    );
  const before = spelledCellText(old, figure);
  const after = spelledCellText(worst, figure);
  const isShorter = !worst || worst.figures[figure].ms < old.figures[figure].ms;
  if (!isShorter || before === after) return undefined;
  return `${figure === 'dataLoss' ? 'lost data ' : ''}${before} → ${after}`;
}

function describeKind({ kind }: GridColumn): string {
  if (kind === 'at_rest') return 'without a failure';
  return kind === 'combination' ? 'if several fail at once' : `if ${withArticle(kind)} fails`;
}

/** Names the gravest red cell that becomes better; undefined if none does. */
export function* describeCellGain(original: Cluster, changed: Cluster): Work<string | undefined> {
  const before = yield* gridWithoutPatchNight(original);
  const after = yield* gridWithoutPatchNight(changed);
  const services = new Map(tableServices(changed).map((service) => [serviceKeyOf(service), service]));
  for (const { cell, column } of redCellsOf(before)) {
    const service = services.get(serviceKeyOf(cell.service));
    const cells = service && (yield* cellsOfKind(after, column, service));
    const figures = cells && describeFigures(cell, cells);
    if (!service || !figures) continue;
    return `${service.name}: ${figures} ${describeKind(column)}.`;
  }
  return undefined;
}
