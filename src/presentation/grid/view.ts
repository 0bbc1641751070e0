/** Arranges the cells of a grid in rows and columns: for a whole design, for a search, or for what a change alters. */
import { type ChangedCells, type EarlierCell, findChangedCells } from '../../analysis/changes/changed-cells';
import { describeState } from '../../analysis/failures/wording';
import {
  longestCellFirst,
  gravestOf,
  type GridCell,
  isTurnedOff,
  mostLosingOf,
  tiersOfServices,
} from '../../analysis/grid/cells';
import { type FailureGrid, type GridColumn, stopsNothing } from '../../analysis/grid/grid';
import { tableServices } from '../../analysis/grid/recovery-table';
import { type FigureName, figureNames } from '../../analysis/targets/misses';
import { type Member, membersBehind } from '../../model/applications';
import type { CellFace, CellView, GridView, RowView } from '../../protocol/grid';
import { append, distinct, groupBy, present } from '../../util/arrays';
import { formatCount, paragraph } from '../../util/text';
import { cellText, describeBrokenRequirement, describeCell, describeColumn, losesData } from './cells';
import { columnGroups, columnView, describeWithoutColumn, foldedKeyOf } from './columns';
import { designRows, type GridRow, listedRows } from './rows';

/** Identifies a service across versions of a design. */
export function serviceKeyOf({ kind, key }: Member): string {
  return `${kind} ${key}`;
}

type ShownColumns = Omit<FailureGrid, 'redundant'>;
type PlacedCell = GridCell & { readonly column: GridColumn };
type SomeCells = readonly [PlacedCell, ...PlacedCell[]];

/** Checks whether the headline above the grid is about a cell. */
export type IsInHeadline = (service: Member, column: GridColumn) => boolean;

/** A cell that a change has altered, and what it was. */
interface Change extends EarlierCell {
  readonly column: GridColumn;
  readonly service: Member;
}

function describeEarlier({ service, old, wasTried }: Change): string {
  if (old) return describeCell(old);
  return wasTried ? `${service.name} was not affected` : 'this was not tested';
}

function rankOfWidth({ kind, cells }: GridColumn): number {
  return 2 * cells.size + Number(kind === 'storage');
}

/** Builds the view of the columns of a grid. */
class GridViewBuilder {
  readonly #grid: ShownColumns;
  readonly #cells = new Map<Member, PlacedCell[]>();
  readonly #gravest = new Map<Member, PlacedCell>();
  readonly #changes = new Map<Member, Change[]>();
  readonly #canFold: ReadonlySet<GridColumn['kind']>;

  constructor(grid: ShownColumns, changed: ChangedCells = new Map()) {
    this.#grid = grid;
    // Of equal cells the first is shown, so a storage stands for its disks.
    for (const column of grid.columns.toSorted((left, right) => rankOfWidth(right) - rankOfWidth(left)))
      for (const [service, cell] of column.cells) append(this.#cells, service, { ...cell, column });
    for (const [service, [first, ...others]] of this.#cells)
      if (first) this.#gravest.set(service, gravestOf([first, ...others], longestCellFirst));
    for (const [column, services] of changed)
      for (const [service, earlier] of services) append(this.#changes, service, { column, service, ...earlier });
    const byKind = [...groupBy(grid.columns, ({ kind }) => kind)];
    this.#canFold = new Set(byKind.filter(([, { length }]) => length > 1).map(([kind]) => kind));
  }

  readonly gravestOf = (service: Member): PlacedCell | undefined => this.#gravest.get(service);

  /** Returns the gravest of the cells of a service that have changed, as it was or as it is. */
  readonly gravestChangeOf = (service: Member): GridCell | undefined => {
    const changes = this.#changes.get(service) ?? [];
    const [first, ...others] = changes.flatMap(({ column, old }) => [old, column.cells.get(service)].flatMap(present));
    return first && gravestOf([first, ...others], longestCellFirst);
  };

  /** `opens` selects the members that a row opens into. */
  view(
    rows: readonly GridRow[],
    opens: (member: Member) => boolean = () => true,
    isInHeadline: IsInHeadline = () => true,
  ): GridView {
    const views = rows.map((row, index) => this.#rowView(row, this.#keyOf(row, index), opens));
    const runs = (service: Member): boolean => !isTurnedOff(this.#grid.cluster, service);
    const gravest =
      this.#gravestPlace(rows, (service, column) => runs(service) && isInHeadline(service, column)) ??
      this.#gravestPlace(rows, isInHeadline) ??
      this.#gravestPlace(rows, runs) ??
      this.#gravestPlace(rows, () => true);
    return { groups: columnGroups(this.#grid), rows: views, ...(gravest && { gravest }) };
  }

  #keyOf({ services: [first], isShared }: GridRow, index: number): string {
    return first && !isShared ? serviceKeyOf(first) : `shared ${index}`;
  }

  #gravestPlace(rows: readonly GridRow[], isWanted: IsInHeadline): GridView['gravest'] {
    const places = rows.flatMap((row, index) => {
      const cells = row.services.flatMap((service) => this.#cells.get(service) ?? []);
      const [first, ...others] = cells.filter(({ service, column }) => isWanted(service, column));
      return first ? { cell: gravestOf([first, ...others], longestCellFirst), row: this.#keyOf(row, index) } : [];
    });
    const [place] = places.toSorted((left, right) => longestCellFirst(left.cell, right.cell));
    return place && { row: place.row, column: place.cell.column.key };
  }

  /** Without `opens`, the row is itself a member. */
  #rowView(row: GridRow, key: string, opens?: (member: Member) => boolean): RowView {
    const { cluster } = this.#grid;
    const { label, services, members, isShared } = row;
    const [first] = services;
    const isOff = services.every((service) => isTurnedOff(cluster, service));
    const memberRows = opens ? listedRows(cluster, members.filter(opens), this.gravestOf) : [];
    const off = `${label} ${isShared ? 'are' : 'is'} off`;
    const unaffected = isOff ? off : describeState('running', label, services.length);
    return {
      key,
      label,
      tier: first && !isShared ? (tiersOfServices(cluster).get(first)?.name ?? '') : '',
      unaffected,
      isOff,
      cells: this.#cellViews(services, unaffected),
      members: memberRows.map((member, index) => this.#rowView(member, `${key}/${this.#keyOf(member, index)}`)),
      hasRedMember: members.some((member) => this.gravestOf(member)?.tone === 'red'),
    };
  }

  /** Each column has the gravest cell of the services, and each folded column the gravest of its kind. */
  #cellViews(services: readonly Member[], unaffected: string): Record<string, CellView> {
    const keysOf = ({ key, kind }: GridColumn): readonly string[] =>
      this.#canFold.has(kind) ? [key, foldedKeyOf(kind)] : [key];
    const byKey = new Map<string, PlacedCell[]>();
    for (const cell of services.flatMap((service) => this.#cells.get(service) ?? []))
      for (const key of keysOf(cell.column)) append(byKey, key, cell);

    const views: Record<string, CellView> = {};
    for (const [key, [first, ...others]] of byKey) if (first) views[key] = this.#cellView([first, ...others]);
    for (const change of services.flatMap((own) => this.#changes.get(own) ?? [])) {
      const { column } = change;
      const condition = describeColumn(column.kind, column.faults);
      const running = { text: '', tone: 'none', sentence: `${condition}, ${unaffected}.` } as const;
      const empty = columnView(this.#grid.cluster, column).otherwise ?? { downtime: running, dataLoss: running };
      const before = `Before: ${describeEarlier(change)}.`;
      for (const key of keysOf(column)) views[key] = { before, ...empty, ...views[key] };
    }
    return views;
  }

  #cellView(cells: SomeCells): CellView {
    const others = distinct(cells.map(({ service }) => service)).length - 1;
    const remark = others > 0 ? `${formatCount(others, 'other is', 'others are')} affected too.` : '';
    return {
      downtime: this.#faceOf(gravestOf(cells), 'downtime', remark),
      dataLoss: this.#faceOf(mostLosingOf(cells), 'dataLoss', remark),
      ...(cells.some(losesData) && { losesData: true }),
    };
  }

  #faceOf(cell: PlacedCell, figure: FigureName, remark: string): CellFace {
    const { column, service } = cell;
    const isOff = isTurnedOff(this.#grid.cluster, service);
    const outcome = `${describeColumn(column.kind, column.faults)}, ${describeCell(cell, isOff)}.`;
    return {
      text: cellText(cell, figure, isOff),
      tone: figure === 'dataLoss' ? cell.dataLossTone : cell.tone,
      sentence: paragraph(outcome, describeBrokenRequirement(cell), remark),
      address: { service: serviceKeyOf(service), column: column.key },
    };
  }
}

/** Returns the grid of a whole design. `opensRows`: whether its rows get the members that they open into. */
export function gridView(
  { cluster, columns, redundant }: FailureGrid,
  opensRows = true,
  isInHeadline?: IsInHeadline,
): GridView {
  const harmless = describeWithoutColumn(columns.filter(stopsNothing), redundant);
  const builder = new GridViewBuilder({ cluster, columns: columns.filter((column) => !stopsNothing(column)) });
  const view = builder.view(designRows(cluster, builder.gravestOf), () => opensRows, isInHeadline);
  return { ...view, ...(harmless && { harmless }) };
}

/** Returns the rows whose name or tier has some text. If there are none, it returns the columns whose name has it. */
export function searchedGridView({ cluster, columns, redundant }: FailureGrid, words: string): GridView {
  const wanted = words.trim().toLowerCase();
  const tiers = tiersOfServices(cluster);
  const named = tableServices(cluster).filter(
    (service) => service.name.toLowerCase().includes(wanted) || tiers.get(service)?.key === wanted,
  );
  if (named.length > 0) {
    const shown = new Set(named.flatMap((service) => [...membersBehind(cluster, service)]));
    const affectsShown = ({ cells }: GridColumn): boolean => [...cells.keys()].some((service) => shown.has(service));
    const kept = columns.filter((column) => column.faults.length === 0 || affectsShown(column));
    const builder = new GridViewBuilder({ cluster, columns: kept });
    return builder.view(listedRows(cluster, named, builder.gravestOf));
  }
  const kept = columns.filter(({ faults }) => faults.some(({ key }) => key.includes(wanted)));
  const builder = new GridViewBuilder({ cluster, columns: kept });
  const view = builder.view(kept.length > 0 ? designRows(cluster, builder.gravestOf) : []);
  const harmless = describeWithoutColumn(
    [],
    redundant.filter(({ key }) => key.includes(wanted)),
  );
  return { ...view, ...(harmless && { harmless }) };
}

function looksSame(old: GridCell | undefined, current: GridCell | undefined): boolean {
  if (!old || !current) return old === current;
  return old.tone === current.tone && figureNames.every((name) => cellText(old, name) === cellText(current, name));
}

/** Returns the rows of `after` that differ from `before`, with their changed cells marked; undefined if none does. */
export function changedGridView(before: FailureGrid, after: FailureGrid): GridView | undefined {
  const { cluster } = after;
  const changed = findChangedCells(before, after, looksSame);
  if (changed.size === 0) return undefined;
  const services = new Set([...changed.values()].flatMap((cells) => [...cells.keys()]));
  const columns = after.columns.filter((column) => changed.has(column) || !stopsNothing(column));
  const builder = new GridViewBuilder({ cluster, columns }, changed);
  const behind = (application: Member): readonly Member[] => [...membersBehind(cluster, application)];
  const applications = cluster.applications.all.filter((own) => behind(own).some((member) => services.has(member)));
  const inApplications = new Set(applications.flatMap(behind));
  const others = [...services].filter((service) => !inApplications.has(service));
  const rows = [applications, others].flatMap((some) => listedRows(cluster, some, builder.gravestChangeOf));
  return builder.view(rows, (member) => services.has(member));
}
