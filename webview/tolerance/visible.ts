/** The part of the table of failures that is shown: as many columns as fit, and the failures that matter most. */
import type { ToleranceCell, ToleranceColumn, ToleranceRow } from '../../src/protocol/tolerance';
import { formatCount, formatNumber, shortListOf } from '../../src/util/text';

/** A column on the page. The last one stands for all columns of the table that do not fit. */
export interface VisibleColumn {
  readonly name: string;
  /** Positions in the columns of the table. */
  readonly first: number;
  readonly last: number;
  readonly services: number;
}

/** Fits the columns that begin at `start`. `nameOfRest` names those that have to share the last one. */
function fitted(
  columns: readonly ToleranceColumn[],
  start: number,
  max: number,
  nameOfRest: (count: number) => string,
): readonly VisibleColumn[] {
  const own = columns.length <= max ? columns : columns.slice(0, max - 1);
  const visible = own.map(({ name, services }, at) => ({ name, first: start + at, last: start + at, services }));
  if (own === columns) return visible;
  const services = columns.slice(own.length).reduce((sum, column) => sum + column.services, 0);
  return [
    ...visible,
    { name: nameOfRest(services), first: start + own.length, last: start + columns.length - 1, services },
  ];
}

/** Applications get at least half of the columns, and share none with services. */
export function visibleColumns(columns: readonly ToleranceColumn[], max: number): readonly VisibleColumn[] {
  const applications = columns.filter(({ isApplication }) => isApplication);
  const services = columns.slice(applications.length);
  const share = Math.max(Math.ceil(max / 2), max - services.length);
  const first = fitted(applications, 0, share, (count) => formatCount(count, 'application'));
  const left = max - first.length;
  return [
    ...first,
    ...fitted(services, applications.length, left, (count) => formatCount(count, left > 1 ? 'other' : 'role')),
  ];
}

/** The worst of the cells that a column stands for, its text and its tooltip. */
export interface VisibleCell {
  readonly worst: ToleranceCell;
  readonly text: string;
  readonly title: string;
  /** Says who may lose data; empty if no one may. */
  readonly dataLoss: string;
  /** Says whose interruption is above the RTO. */
  readonly late?: string | undefined;
}

/** Names in a tooltip, and the characters of a name that fit into a shared column beside `down`. */
const limits = { names: 8, characters: 8 } as const;

/** Returns undefined if the failure affects no service of the column. */
export function visibleCell(
  { cells }: ToleranceRow,
  { first, last, services }: VisibleColumn,
): VisibleCell | undefined {
  const own = cells.filter(({ column }) => first <= column && column <= last);
  const [worst] = own;
  if (!worst) return undefined;
  const title = worst.sentence;
  const dataLoss = own.flatMap((cell) => cell.dataLoss ?? []).join('; ');
  if (worst.tone === 'untested') return { worst, dataLoss, text: 'not tested', title };
  const late = own.find((cell) => cell.late)?.late;
  if (worst.tone === 'restarts') return { worst, dataLoss, late, text: worst.outage, title };
  if (services === 1) return { worst, dataLoss, text: worst.tone === 'down' ? 'stays down' : 'not protected', title };
  const down = own.reduce((sum, cell) => sum + (cell.names.length === 0 ? 0 : cell.services), 0);
  const names = own.flatMap((cell) => cell.names);
  if (down > 1)
    return {
      worst,
      dataLoss,
      text: `${formatNumber(down)} stay down`,
      title: `${shortListOf(names, limits.names, down)} stay down`,
    };
  const name = names.find(({ length }) => length <= limits.characters);
  return { worst, dataLoss, text: name === undefined ? '1 stays down' : `${name} down`, title };
}

/** Returns the warning of the cells that a column stands for. A loss of data comes first. */
export function warningOf({ cells }: ToleranceRow, { first, last }: VisibleColumn): string | undefined {
  const own = cells.filter(({ column }) => first <= column && column <= last);
  const shown = own.filter(({ tone }) => tone === own[0]?.tone);
  return (own.find(({ dataLoss }) => dataLoss) ?? shown.find(({ late }) => late) ?? shown[0])?.warning;
}

/** Failures that are survived and still shown, as examples of how long it takes. */
const examples = 3;

/** Returns the number of rows before the fold, and its title; that is empty if nothing is folded. */
export function foldOf(rows: readonly ToleranceRow[]): { readonly shown: number; readonly title: string } {
  const isHarmful = ({ tone, dataLoss, late }: ToleranceCell): boolean =>
    tone === 'down' || (dataLoss ?? late) !== undefined;
  const shown = rows.findLastIndex(({ down, cells }) => (down ?? 0) > 0 || cells.some(isHarmful)) + 1 + examples;
  const rest = rows.slice(shown);
  if (rest.length < 2) return { shown: rows.length, title: '' };
  const count = (some: readonly ToleranceRow[]): number => some.reduce((sum, { failures }) => sum + failures, 0);
  const untested = count(rest.filter(({ down }) => down === null));
  const survived = count(rest) - untested;
  const title = [
    ...(survived > 0 ? [`${formatCount(survived, 'more failure is', 'more failures are')} survived`] : []),
    ...(untested > 0 ? [`${formatCount(untested, 'is', 'are')} not tested`] : []),
  ].join(', ');
  return { shown, title };
}
