/** Joins the rows that name different disks of one virtual machine. */
import { groupBy } from '../../../util/arrays';
import { isId } from './columns';
import { maxCompared, type Contradictions, type RowGroup } from './contradictions';
import { nameKey } from './join';
import type { InventoryRow } from './table';

type Row = InventoryRow<'machines'>;

/** The limit of Hyper-V. A name that occurs more often does not identify a virtual machine. */
const maxDisks = 256;

/** Virtual machines of one name are different ones if one of these differs. */
const identityFields = ['id', 'uuid', 'cluster', 'datacenter', 'vcenter', 'isTemplate', 'isPlaceholder'] as const;

interface Machine {
  readonly rows: RowGroup;
  readonly identity: readonly (string | undefined)[];
  readonly disks: ReadonlySet<string>;
  readonly hasMemory: boolean;
}

function machineOf(rows: RowGroup, diskOf: (row: Row) => string): Machine {
  return {
    rows,
    identity: identityFields.map((field) => rows.map((row) => row.text(field)?.toLowerCase()).find(isId)),
    disks: new Set(rows.flatMap((row) => diskOf(row) || [])),
    hasMemory: rows.some((row) => row.number('memory') ?? row.number('assignedMemory')),
  };
}

function continues(earlier: Machine, later: Machine): boolean {
  const isOther = later.identity.some(
    (value, index) => value !== undefined && (earlier.identity[index] ?? value) !== value,
  );
  if (isOther || later.disks.size === 0) return false;
  if (earlier.hasMemory && !later.hasMemory) return true;
  return earlier.disks.size > 0 && [...later.disks].every((disk) => !earlier.disks.has(disk));
}

function joined(earlier: Machine, later: Machine): Machine {
  return {
    rows: [...earlier.rows, ...later.rows],
    identity: earlier.identity.map((value, index) => value ?? later.identity[index]),
    disks: new Set([...earlier.disks, ...later.disks]),
    hasMemory: earlier.hasMemory || later.hasMemory,
  };
}

function joinNamesakes(
  groups: readonly RowGroup[],
  diskOf: (row: Row) => string,
  contradictions: Contradictions,
): readonly RowGroup[] {
  const machines: Machine[] = [];
  for (const rows of groups) {
    const later = machineOf(rows, diskOf);
    const earlier = machines
      .filter((machine) => continues(machine, later))
      .slice(-maxCompared)
      .findLast((machine) => !contradictions.areIn([...machine.rows.slice(0, maxCompared), ...rows]));
    if (earlier) machines[machines.indexOf(earlier)] = joined(earlier, later);
    else machines.push(later);
  }
  return machines.map(({ rows }) => rows);
}

/** Keeps the order of the first rows. `diskOf` is empty for a row that names no disk. */
export function joinDiskRows(
  groups: readonly RowGroup[],
  diskOf: (row: Row) => string,
  contradictions: Contradictions,
): readonly RowGroup[] {
  const machines = [...groupBy(groups, ([first]) => nameKey(first))].flatMap(([name, own]) =>
    name === '' || own.length === 1 || own.length > maxDisks ? own : joinNamesakes(own, diskOf, contradictions),
  );
  const byFirstRow = new Map(machines.map((rows) => [rows[0], rows]));
  return groups.map(([first]) => byFirstRow.get(first)).filter((rows) => rows !== undefined);
}
