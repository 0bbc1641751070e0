/** Decides which services get a row of the grid, which share one, and in which order. */
import { type GridCell, isTurnedOff, longestCellFirst } from '../../analysis/grid/cells';
import { tableServices } from '../../analysis/grid/recovery-table';
import { type Member, membersBehind } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { formatCount } from '../../util/text';

export interface GridRow {
  readonly label: string;
  /** The row shows the worst of these. */
  readonly services: readonly Member[];
  /** What it opens into. */
  readonly members: readonly Member[];
  readonly isShared: boolean;
}

/** Returns the gravest cell of a service; undefined if it keeps running in all columns. */
export type GravestOf = (service: Member) => GridCell | undefined;

const maxRows = 20;

function gravestServiceFirst(services: readonly Member[], gravestOf: GravestOf): readonly Member[] {
  return services.toSorted((left, right) => {
    const leftCell = gravestOf(left);
    const rightCell = gravestOf(right);
    if (leftCell && rightCell) return longestCellFirst(leftCell, rightCell);
    return Number(rightCell !== undefined) - Number(leftCell !== undefined);
  });
}

/** Returns `33 VMs`, or with `areOthers`, `33 other VMs`. */
function labelOfShared(services: readonly Member[], areOthers: boolean): string {
  const other = areOthers ? 'other ' : '';
  const kinds = services.map(({ kind }) => kind);
  if (kinds.every((kind) => kind === 'application')) return formatCount(kinds.length, `${other}application`);
  if (kinds.every((kind) => kind === 'virtual_machine')) return formatCount(kinds.length, `${other}VM`);
  return formatCount(kinds.length, `${other}service`);
}

function ownRow(cluster: Cluster, service: Member): GridRow {
  const behind = service.kind === 'application' ? membersBehind(cluster, service) : undefined;
  const members = behind ? tableServices(cluster).filter((other) => other !== service && behind.has(other)) : [];
  return { label: service.name, services: [service], members, isShared: false };
}

function sharedRow(services: readonly Member[], areOthers: boolean): GridRow {
  return { label: labelOfShared(services, areOthers), services, members: services, isShared: true };
}

/** Fills `places` rows. If there are more services, the last row has the rest. */
function rowsWithRest(cluster: Cluster, sorted: readonly Member[], places: number, followsRows: boolean): GridRow[] {
  const own = sorted.length <= places ? sorted : sorted.slice(0, places - 1);
  const rest = sorted.slice(own.length);
  const rows = own.map((service) => ownRow(cluster, service));
  return rest.length > 0 ? [...rows, sharedRow(rest, followsRows || own.length > 0)] : rows;
}

/** What is off comes last. It shares no row with what runs, whose cells it would hide. */
function rowsInPlaces(
  cluster: Cluster,
  sorted: readonly Member[],
  places: number,
  followsRows: boolean,
): readonly GridRow[] {
  const off = sorted.filter((service) => isTurnedOff(cluster, service));
  const running = sorted.filter((service) => !isTurnedOff(cluster, service));
  const placesOfRunning = Math.max(1, off.length > 0 ? places - 1 : places);
  const runningRows = rowsWithRest(cluster, running, placesOfRunning, followsRows);
  const offRows = rowsWithRest(
    cluster,
    off,
    Math.max(1, places - runningRows.length),
    followsRows || running.length > 0,
  );
  return [...runningRows, ...offRows];
}

/** Returns the rows of some services: the gravest first, and the rest in one row if there are too many. */
export function listedRows(cluster: Cluster, services: readonly Member[], gravestOf: GravestOf): readonly GridRow[] {
  return rowsInPlaces(cluster, gravestServiceFirst(services, gravestOf), maxRows, false);
}

/** Returns the rows of a whole design: its applications, and then the services that belong to none. */
export function designRows(cluster: Cluster, gravestOf: GravestOf): readonly GridRow[] {
  const applications = listedRows(cluster, cluster.applications.all, gravestOf);
  const inApplications = new Set(cluster.applications.all.flatMap((own) => [...membersBehind(cluster, own)]));
  const others = gravestServiceFirst(
    tableServices(cluster).filter((service) => !inApplications.has(service)),
    gravestOf,
  );
  return [...applications, ...rowsInPlaces(cluster, others, maxRows - applications.length, applications.length > 0)];
}
