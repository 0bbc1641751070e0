/** The grid of a design: a column for the patch night and for each failure, with its judged cells. */
import type { Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { type FaultKind, faultKinds } from '../../model/kinds';
import { type Fault, faultsKey, possibleFaults } from '../failures/faults';
import { narrowOutcome } from '../failures/outcome';
import { untestedAmong } from '../failures/untested';
import type { Work } from '../progress';
import { recoveryPlanOf } from '../recovery/plan/shared-plans';
import { simulatorOf } from '../result/result';
import { lastingLosses, type WorstCase } from '../targets/targets';
import { findNotTolerated } from '../tolerance/single-faults';
import { doubtsOf, type FailureCell, failureCellOf, type GridCell, nightCellOf } from './cells';
import { patchNightOf } from './patch-night';
import { columnOfFaults, type RecoveryColumn, recoveryTableOf } from './recovery-table';

export type ColumnKind = 'at_rest' | 'patch_night' | 'combination' | FaultKind;

/**
 * Why a column says nothing about the services that have no cell in it: the patch night waits for a request, its plan
 * does not reach all nodes, or a kind has too many elements to fail each.
 */
export type ColumnGap = 'on_request' | 'incomplete' | 'skipped';

export interface GridColumn {
  /** Identifies it across versions of a design. */
  readonly key: string;
  readonly kind: ColumnKind;
  readonly faults: readonly Fault[];
  /** Has only the services that are affected, or may be. */
  readonly cells: ReadonlyMap<Member, GridCell>;
  /** False if the design does not describe all that the failure does. */
  readonly isTested: boolean;
  readonly gap?: ColumnGap | undefined;
}

export interface FailureGrid {
  readonly cluster: Cluster;
  readonly columns: readonly GridColumn[];
  /** These are not tried, because their data is in several places. */
  readonly redundant: readonly Fault[];
}

export const patchNightKey = 'patch night';
const atRestKey = 'at rest';

export function kindOfFaults([first, second]: readonly Fault[]): ColumnKind {
  if (second) return 'combination';
  return first?.kind ?? 'at_rest';
}

function judgedColumn(cluster: Cluster, { faults, cases }: RecoveryColumn): GridColumn {
  const cells = new Map<Member, GridCell>();
  for (const [service, own] of cases) {
    if (doubtsOf(cluster).has(service) && own.every(({ option }) => option.method === 'none')) continue;
    const cell = failureCellOf(cluster, faults, service, own);
    if (cell.tone !== 'none') cells.set(service, cell);
  }
  const kind = kindOfFaults(faults);
  const isTested = untestedAmong(cluster, faults).length === 0;
  // What runs on an unknown node can be stopped by any node, and by whatever stops others.
  const mayStopDoubtful = kind === 'node' || (kind !== 'at_rest' && cells.size > 0);
  for (const service of mayStopDoubtful ? doubtsOf(cluster).keys() : [])
    cells.set(service, failureCellOf(cluster, faults, service, cases.get(service) ?? []));
  return { key: faultsKey(faults) || atRestKey, kind, faults, cells, isTested };
}

const emptyNight = { key: patchNightKey, kind: 'patch_night', faults: [], cells: new Map() } as const;

function* patchNightColumn(cluster: Cluster): Work<GridColumn> {
  const night = yield* patchNightOf(cluster);
  const cells = new Map<Member, GridCell>();
  for (const [service, interruption] of night.interruptions)
    cells.set(service, nightCellOf(cluster, night, service, interruption));
  for (const service of doubtsOf(cluster).keys()) cells.set(service, failureCellOf(cluster, [], service, []));
  const isComplete = night.refusedHosts.length === 0 && !night.isCutOff;
  return { ...emptyNight, cells, isTested: isComplete, gap: isComplete ? undefined : 'incomplete' };
}

interface GridOptions {
  readonly includesPatchNight: boolean;
}

export function* failureGridOf(cluster: Cluster, { includesPatchNight }: GridOptions): Work<FailureGrid> {
  const simulator = simulatorOf(cluster);
  const table = yield* recoveryTableOf(cluster);
  const atRest = judgedColumn(cluster, table.atRest);
  const night: GridColumn = includesPatchNight
    ? yield* patchNightColumn(cluster)
    : { ...emptyNight, isTested: false, gap: 'on_request' };
  const notTolerated = yield* findNotTolerated(simulator);
  const combinations = notTolerated ? [yield* columnOfFaults(simulator, notTolerated.faults)] : [];
  const skipped = table.skipped.map((kind): GridColumn => ({
    key: kind,
    kind,
    faults: [],
    cells: new Map(),
    isTested: false,
    gap: 'skipped',
  }));
  const columns = [
    ...(atRest.cells.size > 0 ? [atRest] : []),
    night,
    ...[...combinations, ...table.columns].map((column) => judgedColumn(cluster, column)),
    ...skipped,
  ];
  return { cluster, columns, redundant: table.redundant };
}

/** Returns a grid without the column of the patch night, for a reader who cannot request it. */
export function* gridWithoutPatchNight(cluster: Cluster): Work<FailureGrid> {
  const grid = yield* failureGridOf(cluster, { includesPatchNight: false });
  return { ...grid, columns: grid.columns.filter(({ kind }) => kind !== 'patch_night') };
}

/** Checks whether a failure is known to stop nothing. */
export function stopsNothing({ faults, cells, isTested }: GridColumn): boolean {
  return faults.length > 0 && cells.size === 0 && isTested;
}

/** Returns the faults behind the key of a column; undefined if the design has no such elements. */
export function faultsOfColumn(cluster: Cluster, key: string): readonly Fault[] | undefined {
  if (key === atRestKey) return [];
  const keys = key.split('\n');
  const possible = new Map(possibleFaults(cluster, faultKinds).map((fault) => [faultsKey([fault]), fault]));
  const faults = keys.flatMap((own) => possible.get(own) ?? []);
  return faults.length === keys.length ? faults : undefined;
}

/** Adds what stays down until the repair, which takes further runs. */
function* withLastingLosses(cluster: Cluster, faults: readonly Fault[], worst: WorstCase): Work<WorstCase> {
  if (worst.option.method !== 'repair') return worst;
  const simulator = simulatorOf(cluster);
  const outcome = faults.length > 0 ? simulator.evaluate(simulator.run(worst.actions), faults) : simulator.atRest;
  const plan = yield* recoveryPlanOf(simulator, outcome, { done: 0, total: 1 });
  const lost = lastingLosses(simulator, outcome, plan.simulated.recovery);
  return { ...worst, untilRepair: { ...narrowOutcome(outcome), lost } };
}

/** Calculates one cell again, with the reasons for its card. It needs no other column. */
export function* explainedCell(cluster: Cluster, faults: readonly Fault[], service: Member): Work<FailureCell> {
  const column =
    faults.length > 0 ? yield* columnOfFaults(simulatorOf(cluster), faults) : (yield* recoveryTableOf(cluster)).atRest;
  const cell = failureCellOf(cluster, faults, service, column.cases.get(service) ?? []);
  return { ...cell, downtime: yield* withLastingLosses(cluster, faults, cell.downtime) };
}
