/** Merges services and faults that are alike, so that the table of failure tolerance stays short in a large design. */
import type { Effect } from '../../analysis/failures/outcome';
import { allEffectsOf, type TableOutcome } from '../../analysis/tolerance/effects';
import { groupBy } from '../../util/arrays';

/** Maximum number of services with a column each, and of merged columns: more cannot be compared at a glance. */
const maxServices = 48;
const maxColumns = 24;

/** From this number on, failures with the same effects share a row. */
const fewestAlike = 20;

/** Rows and columns of a table: positions of failures and of services that are shown together. */
export interface TableGrouping {
  readonly rows: readonly (readonly TableOutcome[])[];
  readonly columns: readonly (readonly number[])[];
}

function levelOf({ level, mayLoseData, missedRto_ms }: Effect): string {
  return `${level}${mayLoseData ? '+data' : ''}${missedRto_ms === undefined ? '' : '+late'}`;
}

/** Returns the effects on each service, with the failures named by `nameOf`. */
function effectsByService(
  found: readonly TableOutcome[],
  nameOf: (failure: TableOutcome) => string,
): Map<number, string> {
  const fates = new Map<number, Set<string>>();
  for (const failure of found) {
    const name = nameOf(failure);
    for (const effect of allEffectsOf(failure)) {
      const fate = fates.get(effect.service) ?? new Set();
      fates.set(effect.service, fate.add(`${name}:${levelOf(effect)}`));
    }
  }
  return new Map([...fates].map(([service, fate]) => [service, [...fate].toSorted().join(' ')]));
}

/** Returns a key for each failure that is equal for failures of one kind with the same effects on the same columns. */
function effectNames(
  found: readonly TableOutcome[],
  kindOf: (failure: TableOutcome) => string,
  columns: readonly (readonly number[])[],
): ReadonlyMap<TableOutcome, string> {
  const columnOf = new Map(columns.flatMap((column, position) => column.map((service) => [service, position])));
  const numbers = new Map<string, number>();
  return new Map(
    found.map((failure) => {
      const effects = new Set(
        allEffectsOf(failure).map((effect) => `${columnOf.get(effect.service) ?? ''}:${levelOf(effect)}`),
      );
      const key = `${kindOf(failure)} ${failure.concerns.join()} ${[...effects].toSorted().join(' ')}`;
      numbers.set(key, numbers.get(key) ?? numbers.size);
      return [failure, String(numbers.get(key))];
    }),
  );
}

/**
 * Divides services by what happens to them when *their* node, *their* disk and so on fails, whichever it is. Each division is
 * finer than the one before; the last with few enough columns is taken.
 */
function alikeServices(
  found: readonly TableOutcome[],
  kindOf: (failure: TableOutcome) => string,
  services: readonly number[],
): readonly (readonly number[])[] {
  let columns: readonly (readonly number[])[] = [services];
  for (;;) {
    const names = effectNames(found, kindOf, columns);
    const fates = effectsByService(found, (failure) => names.get(failure) ?? '');
    const finer = columns.flatMap((column) => [...groupBy(column, (service) => fates.get(service) ?? '').values()]);
    if (finer.length === columns.length || finer.length > maxColumns) return columns;
    columns = finer;
  }
}

/**
 * Groups the rows and columns. With few services, each has a column. With more, those with the same effect in every
 * failure share one; if that is not enough, similar ones do. Many failures with the same effects share a row.
 * `sections`: the applications and the services, which never share a column.
 */
export function groupTable(
  found: readonly TableOutcome[],
  kindOf: (failure: TableOutcome) => string,
  ...sections: readonly (readonly number[])[]
): TableGrouping {
  const columnsOf = (services: readonly number[]): readonly (readonly number[])[] => {
    if (services.length <= maxServices) return services.map((service) => [service]);
    const positions = new Map(found.map((failure, position) => [failure, String(position)]));
    const fates = effectsByService(found, (failure) => positions.get(failure) ?? '');
    const columns = [...groupBy(services, (service) => fates.get(service) ?? '').values()];
    return columns.length <= maxColumns ? columns : alikeServices(found, kindOf, services);
  };
  const columns = sections.flatMap(columnsOf);
  const names = effectNames(found, kindOf, columns);
  const alike = [...groupBy(found, (failure) => names.get(failure) ?? '').values()];
  const merged = new Map(
    alike.filter(({ length }) => length >= fewestAlike).flatMap((group) => group.map((one) => [one, group] as const)),
  );
  const rows = found.flatMap((failure) => {
    const group = merged.get(failure);
    if (!group) return [[failure]];
    return group[0] === failure ? [group] : [];
  });
  return { rows, columns };
}
