/** Finds the rows that belong to a virtual machine in the other sheets of an inventory. */
import { distinct, groupBy } from '../../../util/arrays';

/** A row that belongs to a virtual machine. */
export interface MachineRow {
  readonly text: (field: 'name' | 'id' | 'vcenter' | 'cluster' | 'host') => string | undefined;
}

/** Returns the vCenter server of a row. Ids and names of clusters are only unique in one. */
export function vcenterOf(row: { readonly text: (field: 'vcenter') => string | undefined }): string | undefined {
  const server = row.text('vcenter');
  return server === undefined || /^[\d.]+$/.test(server) ? server : server.replace(/\..*$/, '');
}

/** Returns the id of the virtual machine in a row, together with its vCenter server. */
export function idKey(row: MachineRow): string {
  return `${row.text('id') ?? ''}@${vcenterOf(row) ?? ''}`;
}

/** Returns the name of the virtual machine in a row, in lower case. */
export function nameKey(row: MachineRow): string {
  return row.text('name')?.toLowerCase() ?? '';
}

/**
 * Returns a function that finds the rows of each of `all` virtual machines. Rows are found by id, because names can repeat. Merged exports can repeat ids, too: then the name decides. Virtual machines that nothing tells
 * apart share their rows in order, so that each row counts once.
 */
export function rowFinder<T extends MachineRow>(
  all: readonly MachineRow[],
  rows: readonly T[],
): (machine: MachineRow) => readonly T[] {
  if (rows.length === 0) return () => [];
  const [machinesById, machinesByName] = [groupBy(all, idKey), groupBy(all, nameKey)];
  const isRepeated = (some: readonly MachineRow[] = []): boolean => some.length > 1;
  const keyOf = (...parts: readonly (string | undefined)[]): string => parts.join('\n');
  const placeKey = (row: MachineRow): string => keyOf(nameKey(row), row.text('cluster'), row.text('host'));
  const withId = rows.filter((row) => row.text('id') !== undefined);
  const [byId, byIdAndName] = [
    groupBy(withId, (row) => row.text('id')),
    groupBy(withId, (row) => keyOf(row.text('id'), nameKey(row))),
  ];
  const [byName, byPlace] = [groupBy(rows, nameKey), groupBy(rows, placeKey)];
  const rowsWithId = (machine: MachineRow): readonly T[] => {
    const [id, vcenter] = [machine.text('id'), vcenterOf(machine)];
    const found = isRepeated(machinesById.get(idKey(machine)))
      ? byIdAndName.get(keyOf(id, nameKey(machine)))
      : byId.get(id);
    return (found ?? []).filter((row) => vcenter === undefined || (vcenterOf(row) ?? vcenter) === vcenter);
  };
  /** A row without a cluster or host can be in any. */
  const keysByName = (machine: MachineRow): readonly string[] =>
    distinct(
      [machine.text('cluster'), undefined].flatMap((cluster) =>
        [machine.text('host'), undefined].map((host) => keyOf(nameKey(machine), cluster, host)),
      ),
    );
  const found = new Map<MachineRow, readonly T[]>();
  const share = (machines: readonly MachineRow[], own: readonly T[]): void => {
    const startOf = (index: number): number => Math.ceil((index * own.length) / machines.length);
    for (const [index, machine] of machines.entries())
      found.set(machine, [...(found.get(machine) ?? []), ...own.slice(startOf(index), startOf(index + 1))]);
  };
  const byNameOnly: MachineRow[] = [];
  for (const twins of groupBy(all, (one) => keyOf(idKey(one), nameKey(one))).values()) {
    const own = rowsWithId(twins[0]);
    if (own.length > 0) share(twins, own);
    else for (const one of twins) byNameOnly.push(one);
  }
  const candidates = byNameOnly.flatMap((machine) =>
    isRepeated(machinesByName.get(nameKey(machine)))
      ? keysByName(machine).map((key) => ({ machine, named: byPlace.get(key) }))
      : [{ machine, named: byName.get(nameKey(machine)) }],
  );
  for (const [named = [], some] of groupBy(candidates, ({ named }) => named)) {
    const ids = new Set(named.map((row) => row.text('id')));
    const machines = some
      .map(({ machine }) => machine)
      .filter((one) => one.text('id') === undefined || ids.has(undefined));
    if (ids.size === 1) share(machines, named);
  }
  return (machine) => found.get(machine) ?? [];
}
