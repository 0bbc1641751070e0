/** Finds the cells in which the grids of two designs differ. */
import type { Member } from '../../model/applications';
import { distinct } from '../../util/arrays';
import { faultsKey } from '../failures/faults';
import type { GridCell } from '../grid/cells';
import type { FailureGrid, GridColumn } from '../grid/grid';
import { tableServices } from '../grid/recovery-table';
import { Counterparts } from './counterparts';

/** What the older grid says in the place of a cell. */
export interface EarlierCell {
  readonly old: GridCell | undefined;
  /** Whether it has the service, and all of the column. Only then does the lack of a cell mean that it kept running. */
  readonly wasTried: boolean;
}

/** For each column of the newer grid: the services whose cell has changed. */
export type ChangedCells = ReadonlyMap<GridColumn, ReadonlyMap<Member, EarlierCell>>;

/** `looksSame` decides which differences count. A cell is undefined if its service keeps running. */
export function findChangedCells(
  before: FailureGrid,
  after: FailureGrid,
  looksSame: (old: GridCell | undefined, current: GridCell | undefined) => boolean,
): ChangedCells {
  const counterparts = new Counterparts(before.cluster, after.cluster);
  const oldColumns = new Map(before.columns.map((column) => [column.key, column]));
  const services = new Set(tableServices(after.cluster));
  const changed = new Map<GridColumn, Map<Member, EarlierCell>>();
  for (const column of after.columns) {
    const oldFaults = column.faults.map((fault) => ({
      ...fault,
      key: counterparts.keyOfFault(after.cluster, fault) ?? fault.key,
    }));
    const oldColumn = oldColumns.get(faultsKey(oldFaults) || column.key);
    const oldCells = oldColumn?.cells;
    // A grid only has the column without a failure if something is down in it.
    const isOldComplete = oldColumn ? !oldColumn.gap : column.kind === 'at_rest';
    const onceAffected = [...(oldCells?.keys() ?? [])].flatMap((service) => counterparts.of(service) ?? []);
    const ofColumn = new Map<Member, EarlierCell>();
    for (const service of distinct([...column.cells.keys(), ...onceAffected])) {
      const counterpart = counterparts.of(service);
      const old = counterpart && oldCells?.get(counterpart);
      const wasTried = isOldComplete && counterpart !== undefined;
      if (services.has(service) && !looksSame(old, column.cells.get(service))) ofColumn.set(service, { old, wasTried });
    }
    if (ofColumn.size > 0) changed.set(column, ofColumn);
  }
  return changed;
}
