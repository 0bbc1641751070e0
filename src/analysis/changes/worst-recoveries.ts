/** For each service, the worst cells of the recovery table among the failures of each kind. */
import type { Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { FaultKind } from '../../model/kinds';
import { scopeOf } from '../../run/failure-scope';
import { memoizeSlices } from '../../util/memoize';
import type { Fault } from '../failures/faults';
import { type RecoveryCase, type RecoveryColumn, type RecoveryTable, recoveryTableOf } from '../grid/recovery-table';
import type { Work } from '../progress';
import {
  type Figure,
  keepsRunning,
  type MissingFact,
  type RecoveryMethod,
  type RecoveryOption,
} from '../recovery/option';

export type FailureKind = FaultKind | 'at_rest';

const aspects = ['way', 'downtime', 'dataLoss', 'unknown'] as const;
export type Aspect = (typeof aspects)[number];

/** The worst case in each aspect. */
export type Cell = Readonly<Record<Aspect, RecoveryCase>>;

/** Has only the kinds of failure that the design declares, and only the services that they affect. */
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

/** A disk that is only the witness counts as the witness. */
export function kindOfFailure(cluster: Cluster, fault: Fault | undefined): FailureKind {
  if (!fault) return 'at_rest';
  return fault.kind === 'disk' && scopeOf(cluster, fault) === 'component' ? 'witness' : fault.kind;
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

function* findWorstRecoveries(cluster: Cluster): Work<WorstRecoveries> {
  const { atRest, columns, redundant, skipped } = yield* recoveryTableOf(cluster);
  const worst = new Map<FailureKind, Map<Member, Cell>>();
  const cellsOfKind = (fault: Fault | undefined): Map<Member, Cell> => {
    const kind = kindOfFailure(cluster, fault);
    const cells = worst.get(kind) ?? new Map<Member, Cell>();
    worst.set(kind, cells);
    return cells;
  };
  for (const { faults, cases } of [atRest, ...columns]) {
    const cells = cellsOfKind(faults[0]);
    for (const [service, own] of cases) cells.set(service, own.reduce(withCase, cells.get(service) ?? unaffectedCell));
  }
  // These affect nothing, but their kind is declared.
  for (const fault of redundant) if (!skipped.includes(fault.kind)) cellsOfKind(fault);
  return worst;
}

export const worstRecoveriesOf = memoizeSlices(findWorstRecoveries);

export function* tabledDesignOf(cluster: Cluster): Work<TabledDesign> {
  return { cluster, cells: yield* recoveryTableOf(cluster), table: yield* worstRecoveriesOf(cluster) };
}
