/** What hovers say about failures: the worst that happens to a service, and what the failure of an element stops. */

import { possibleFaults } from '../analysis/failures/faults';
import { servicesOf } from '../analysis/failures/services';
import { formatFailed } from '../analysis/failures/wording';
import { doubtsOf, type GridCell, isTurnedOff, longestCellFirst } from '../analysis/grid/cells';
import { type GridColumn, gridWithoutPatchNight } from '../analysis/grid/grid';
import { designFailuresWithTable, tableServices } from '../analysis/grid/recovery-table';
import type { Work } from '../analysis/progress';
import { simulatorOf } from '../analysis/result/result';
import type { SingleFaults } from '../analysis/tolerance/single-faults';
import type { Member } from '../model/applications';
import type { Cluster } from '../model/cluster';
import { isConfiguration, isDiskResource, isVirtualMachine } from '../model/elements';
import { elementKinds, type FaultKind } from '../model/kinds';
import { machinesOf } from '../model/owners';
import { append, distinct, groupBy } from '../util/arrays';
import { formatList, formatSome, paragraph } from '../util/text';
import { describeBrokenRequirement, describeCell, describeColumn } from './grid/cells';
import { describeLoss } from './tolerance/losses';

/** The lines for each element, by `hoverKeyOf`. */
export type FailureHovers = ReadonlyMap<string, readonly string[]>;

export function hoverKeyOf({ kind, key }: { readonly kind: string; readonly key: string }): string {
  return `${kind} ${key}`;
}

const maxLines = 3;

/** Work is interrupted after this many services. */
const servicesInSlice = 200;

interface PlacedCell {
  readonly cell: GridCell;
  readonly column: GridColumn;
}

/** Returns `If HV-01 fails`, or for several single failures `If SAN or CSV1 fails`. */
function describeColumns([first, ...others]: readonly [PlacedCell, ...PlacedCell[]]): string {
  const names = distinct([first, ...others].flatMap(({ column }) => column.faults.map(formatFailed)));
  const { kind, faults } = first.column;
  if (faults.length !== 1 || names.length === 1) return describeColumn(kind, faults);
  const shown = names.length > 3 ? [...names.slice(0, 2), `one of ${names.length - 2} others`] : names;
  return `If ${formatList(shown, 'or')} fails`;
}

function isUntested({ cell }: PlacedCell): boolean {
  return cell.kind === 'failure' && cell.downtime.option.downtime.missing?.kind === 'not_tested';
}

/** Names the failures whose effect on some services is unknown; undefined if there are none. */
function describeUntested(cells: readonly PlacedCell[], skipped: readonly FaultKind[]): string | undefined {
  const names = [
    ...skipped.map((kind) => elementKinds[kind].plural),
    ...distinct(cells.filter(isUntested).flatMap(({ column }) => column.faults.map(formatFailed))),
  ];
  return names.length > 0 ? `Not tested: the failure of ${formatSome(names, 3, 'or')}.` : undefined;
}

/** Returns the gravest cells first. Single failures with the same outcome share a line, and what is not tested always has one. */
function worstLines(cluster: Cluster, cells: readonly PlacedCell[], skipped: readonly FaultKind[]): readonly string[] {
  const outcomeOf = ({ cell }: PlacedCell): string =>
    paragraph(`${describeCell(cell, isTurnedOff(cluster, cell.service))}.`, describeBrokenRequirement(cell));
  // A cell that is not tested can still be known to keep its service down.
  const known = cells.filter((placed) => !isUntested(placed) || placed.cell.figures.downtime.ms > 0);
  const sorted = known.toSorted((left, right) => longestCellFirst(left.cell, right.cell));
  const alike = groupBy(sorted, (placed) => `${placed.column.faults.length} ${outcomeOf(placed)}`);
  const lines = [...alike.values()].map((same) => `${describeColumns(same)}, ${outcomeOf(same[0])}`);
  const untested = describeUntested(cells, skipped);
  if (untested !== undefined) return [...lines.slice(0, maxLines - 1), untested];
  return lines.length > 0 ? lines.slice(0, maxLines) : ['No single failure that was tried stops it.'];
}

function* serviceHovers(cluster: Cluster, skipped: readonly FaultKind[]): Work<FailureHovers> {
  const { columns } = yield* gridWithoutPatchNight(cluster);
  const cellsOf = new Map<Member, PlacedCell[]>();
  for (const column of columns) {
    for (const [service, cell] of column.cells) append(cellsOf, service, { cell, column });
  }
  const servicesByKey = new Map<string, readonly Member[]>();
  for (const service of tableServices(cluster)) servicesByKey.set(hoverKeyOf(service), [service]);
  // The grid has rows for the virtual machines of a role instead of the role.
  const withOtherResources = new Set<string>();
  for (const role of cluster.groups.all.filter((group) => machinesOf(group).length > 0)) {
    servicesByKey.set(hoverKeyOf(role), machinesOf(role));
    const isPartOfMachine = [isVirtualMachine, isConfiguration, isDiskResource];
    if (role.resources.some((resource) => !isPartOfMachine.some((matches) => matches(resource))))
      withOtherResources.add(hoverKeyOf(role));
  }
  const hovers = new Map<string, readonly string[]>();
  for (const [key, services] of servicesByKey) {
    if (hovers.size % servicesInSlice === 0) yield { done: hovers.size, total: servicesByKey.size };
    const cells = services.flatMap((service) => cellsOf.get(service) ?? []);
    const isOff = cells.length === 0 && services.every((service) => isTurnedOff(cluster, service));
    const lines = isOff
      ? ['It is off, so no failure was tested with it running.']
      : worstLines(cluster, cells, skipped);
    hovers.set(key, withOtherResources.has(key) ? [...lines, 'Not tested: its other resources.'] : lines);
  }
  return hovers;
}

function elementHovers(cluster: Cluster, { results, redundant, skipped }: SingleFaults): FailureHovers {
  const total = servicesOf(cluster).length;
  const hovers = new Map<string, readonly string[]>();
  // As in the grid, any node can stop a service of which the design does not say where it runs.
  const unplaced = [...doubtsOf(cluster).keys()].map(({ name }) => name);
  const ofNodes = unplaced.length > 0 ? [`Not tested for ${formatSome(unplaced)}.`] : [];
  for (const result of results) {
    const { fault } = result;
    hovers.set(hoverKeyOf(fault), [`${describeLoss(result, total)}.`, ...(fault.kind === 'node' ? ofNodes : [])]);
  }
  for (const fault of redundant.filter(({ kind }) => kind === 'disk')) {
    hovers.set(hoverKeyOf(fault), ['Its failure is not tested alone, because its data is in several places.']);
  }
  for (const fault of possibleFaults(cluster, skipped)) {
    const { plural } = elementKinds[fault.kind];
    hovers.set(hoverKeyOf(fault), [`Its failure is not tested, because the design has too many ${plural}.`]);
  }
  return hovers;
}

/** The background job: simulates each single failure. */
export function* failureHoversOf(cluster: Cluster): Work<FailureHovers> {
  const failures = yield* designFailuresWithTable(simulatorOf(cluster));
  return new Map([...elementHovers(cluster, failures), ...(yield* serviceHovers(cluster, failures.skipped))]);
}
