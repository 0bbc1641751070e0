/** For each service, the worst cells of the recovery table among the failures of each kind. */
import type { Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { memoize } from '../../util/memoize';
import { type Fault, faultsKey } from '../failures/faults';
import {
  columnOfFaults,
  type RecoveryCase,
  type RecoveryColumn,
  type RecoveryTable,
  recoveryTableOf,
} from '../grid/recovery-table';
import type { Work } from '../progress';
import {
  type Figure,
  keepsRunning,
  type MissingFact,
  type RecoveryMethod,
  type RecoveryOption,
} from '../recovery/option';
import { simulatorOf } from '../result/result';
import type { Counterparts } from './counterparts';
import { addedFaults, type FailureKind, kindOfFailure } from './same-failures';

const aspects = ['way', 'downtime', 'dataLoss', 'unknown'] as const;
export type Aspect = (typeof aspects)[number];

/** The worst case in each aspect. */
export type Cell = Readonly<Record<Aspect, RecoveryCase>>;

/** Has only the kinds of failure that are tried, and only the services that they affect. */
export type WorstRecoveries = ReadonlyMap<FailureKind, ReadonlyMap<Member, Cell>>;

export interface TabledDesign {
  readonly cluster: Cluster;
  readonly cells: RecoveryTable;
  readonly table: WorstRecoveries;
}

const unaffected: RecoveryCase = {
  option: keepsRunning,
  fault: undefined,
  actions: [],
  isPreempted: false,
  isDown: false,
  domainBack: undefined,
};
const unaffectedCell: Cell = { way: unaffected, downtime: unaffected, dataLoss: unaffected, unknown: unaffected };

const gravityOfMethod: Readonly<Record<RecoveryMethod, number>> = {
  none: 0,
  automatic: 0,
  administrator: 1,
  replication: 1,
  repair: 2,
  backup: 2,
  unrecoverable: 4,
};

const gravityOfUselessCopy = 3;

/** Checks whether the only way back is a copy that never starts. */
export function isCopyUseless({ method, downtime }: RecoveryOption): boolean {
  return (method === 'replication' || method === 'backup') && downtime.ms === Infinity && !downtime.missing;
}

/** Without these facts, a time is unknown, but the way back is known. */
const factsOfTimes: readonly MissingFact['kind'][] = ['lag', 'restore_speed', 'size', 'mttr', 'data_size', 'outdated'];

/** Checks whether a figure lacks no fact that could change the way back. */
export function isFromKnownMethod({ missing }: Figure): boolean {
  return !missing || factsOfTimes.includes(missing.kind);
}

export function isMethodKnown({ downtime, dataLoss }: RecoveryOption): boolean {
  return isFromKnownMethod(downtime) && isFromKnownMethod(dataLoss);
}

/** More is worse. An unknown way counts for more than two unknown figures. */
export const measures: Readonly<Record<Aspect, (option: RecoveryOption) => number>> = {
  way: (option) => (isCopyUseless(option) ? gravityOfUselessCopy : gravityOfMethod[option.method]),
  downtime: ({ downtime }) => downtime.ms,
  dataLoss: ({ dataLoss }) => dataLoss.ms,
  unknown: (option) =>
    isMethodKnown(option) ? [option.downtime, option.dataLoss].filter(({ missing }) => missing).length : 3,
};

export function cellOf(table: WorstRecoveries, kind: FailureKind, service: Member): Cell {
  return table.get(kind)?.get(service) ?? unaffectedCell;
}

function withCase(cell: Cell, next: RecoveryCase): Cell {
  const worst = { ...cell };
  for (const aspect of aspects)
    if (measures[aspect](next.option) > measures[aspect](cell[aspect].option)) worst[aspect] = next;
  return worst;
}

/** Returns the worst of the starts that are tried for one failure. */
export function cellIn({ cases }: Pick<RecoveryColumn, 'cases'>, service: Member): Cell {
  return (cases.get(service) ?? []).reduce(withCase, unaffectedCell);
}

function worstRecoveries(cluster: Cluster, { atRest, columns, redundant }: RecoveryTable): WorstRecoveries {
  const worst = new Map<FailureKind, Map<Member, Cell>>();
  for (const { faults, cases } of [atRest, ...columns]) {
    const kind = kindOfFailure(cluster, faults[0]);
    const cells = worst.get(kind) ?? new Map<Member, Cell>();
    worst.set(kind, cells);
    for (const [service, own] of cases) cells.set(service, own.reduce(withCase, cells.get(service) ?? unaffectedCell));
  }
  // The worst case of a kind is not known while one of its failures is not tried.
  for (const fault of redundant) worst.delete(kindOfFailure(cluster, fault));
  return worst;
}

function* withAddedColumns(cluster: Cluster, added: readonly Fault[]): Work<RecoveryTable> {
  const table = yield* recoveryTableOf(cluster);
  const columns = new Map(table.columns.map((column) => [faultsKey(column.faults), column]));
  for (const fault of added) {
    const key = faultsKey([fault]);
    if (!columns.has(key)) columns.set(key, yield* columnOfFaults(simulatorOf(cluster), [fault]));
  }
  const redundant = table.redundant.filter((fault) => !columns.has(faultsKey([fault])));
  return { ...table, columns: [...columns.values()], redundant };
}

const knownTables = memoize<Cluster, Map<string, TabledDesign>>(() => new Map());

/** Returns the table of one of two designs, with the failures that their comparison adds. */
export function* tabledDesignOf(cluster: Cluster, counterparts: Counterparts): Work<TabledDesign> {
  const added = addedFaults(cluster, counterparts);
  const key = faultsKey(added);
  const known = knownTables(cluster).get(key);
  if (known) return known;
  const cells = yield* withAddedColumns(cluster, added);
  const design = { cluster, cells, table: worstRecoveries(cluster, cells) };
  knownTables(cluster).set(key, design);
  return design;
}
