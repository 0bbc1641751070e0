/** Matches the rows of a list with the virtual machines of a design by name, and finds out what cannot be compared. */

import { UniqueNames } from '../../interchange/import/draft';
import type { DesignedNames } from '../../interchange/import/inventory/named-columns';
import { keyOf } from '../../interchange/import/inventory/targets';
import type { Design } from '../../model/design';
import type { VirtualMachine } from '../../model/elements';
import { runningMemory } from '../../model/memory';
import { tierOf } from '../../model/tiers';
import type { ListedMachine, MachineList } from '../../protocol/update';
import { groupBy, present } from '../../util/arrays';
import { errorValue } from '../../util/spreadsheet';
import { roundedMb } from '../machine-table/columns';
import { applicationsNaming } from './applications';
import { coverageOf, figures, figuresIn, type Figure } from './coverage';
import { bytesOfCell } from './difference';
import { storageOf } from './disks';

/** Why a virtual machine, or one of its figures, is not compared. */
export interface Gap {
  readonly name: string;
  readonly reason:
    `${'unreadable' | 'no'} ${Figure}` | `estimated ${'memory' | 'storage'}` | 'left out' | 'numbered' | 'other tier';
  /** The column that has the other tier. */
  readonly column?: string;
}

export interface Matches {
  /** The rows with a name of their own, without the figures that cannot be compared. */
  readonly rows: readonly ListedMachine[];
  /** The rows whose name does not tell which virtual machine they are. */
  readonly repeated: readonly ListedMachine[];
  readonly missing: readonly VirtualMachine[];
  readonly gaps: readonly Gap[];
}

export function designedNames({ cluster }: Design): DesignedNames {
  const namesOf = (elements: readonly { readonly name: string }[]): readonly string[] =>
    elements.map(({ name }) => name);
  return {
    tier: namesOf(cluster.tiers.all),
    application: namesOf(cluster.applications.all),
    machines: cluster.virtualMachines.all.map((machine) => ({
      name: machine.name,
      tier: namesOf(present(tierOf(cluster, machine))),
      application: namesOf(applicationsNaming(cluster, machine)),
    })),
  };
}

function repeatedKeys(all: readonly { readonly name: string }[]): readonly string[] {
  return [...groupBy(all, ({ name }) => keyOf(name))].flatMap(([key, { length }]) => (length > 1 ? key : []));
}

/** Checks whether a figure that is not the real one shows anything. What is in use only does if the design does not have more. */
function isComparable(design: Design, machine: VirtualMachine, row: ListedMachine, key: 'memory' | 'storage'): boolean {
  const listed = roundedMb(bytesOfCell(design, key, row.texts[key]));
  const designed = roundedMb(key === 'memory' ? runningMemory(machine) : storageOf(design.cluster, machine));
  if (row.estimates?.[key] === 'provisioned') return listed > 0 && designed > 0;
  // The sum of the disks that have a size is too small, but these disks can be compared one by one.
  if (row.unreadable?.includes('storage') && key === 'storage') return listed >= designed || machine.vhds.length > 1;
  return row.estimates?.[key] === undefined || listed >= designed;
}

const isUnknownValue = (text = ''): boolean => /^\?+$/.test(text.trim()) || errorValue.test(text.trim());

/** Returns the figures that a virtual machine has in the design, and of which its row says nothing. */
function emptyFigures({ cluster }: Design, machine: VirtualMachine, row: ListedMachine): readonly Figure[] {
  const isDesigned: Readonly<Record<Figure, boolean>> = {
    state: true,
    memory: true,
    processors: true,
    storage: machine.vhds.length + machine.passthroughDisks.length > 0,
    tier: tierOf(cluster, machine) !== undefined,
  };
  const given = figuresIn(row);
  return figures.filter((figure) => isDesigned[figure] && !given.includes(figure));
}

export function matchRows(design: Design, list: MachineList): Matches {
  const { machines, leftOut, unusable = [], otherTiers = [] } = list;
  const { compared } = coverageOf(design, list);
  const { virtualMachines } = design.cluster;
  const allRows = [...machines, ...unusable.map((name) => ({ name }))];
  const repeatedNames = new Set([...repeatedKeys(allRows), ...repeatedKeys(virtualMachines.all)]);
  const importedNames = new UniqueNames([]);
  const otherTiersOf = groupBy(otherTiers, ({ name }) => keyOf(name));
  const gaps: Gap[] = [];
  const rows: ListedMachine[] = [];
  const repeated: ListedMachine[] = [];
  for (const row of machines) {
    const { name, unreadable = [] } = row;
    // An import numbers the second row with a name, and then also a row that has this numbered name.
    if (keyOf(importedNames.take(name)) !== keyOf(name) || repeatedNames.has(keyOf(name))) {
      repeated.push(row);
      continue;
    }
    const machine = virtualMachines.get(keyOf(name));
    const skipped = (['memory', 'storage'] as const).filter(
      (key) => machine && !isComparable(design, machine, row, key),
    );
    const unknown = (['tier'] as const).filter((key) => isUnknownValue(row.texts[key]));
    for (const figure of [...unreadable, ...unknown]) gaps.push({ name, reason: `unreadable ${figure}` });
    for (const figure of machine ? emptyFigures(design, machine, row) : [])
      if (compared.includes(figure) && !unknown.some((key) => key === figure))
        gaps.push({ name, reason: `no ${figure}` });
    for (const { column } of otherTiersOf.get(keyOf(name)) ?? []) gaps.push({ name, reason: 'other tier', column });
    for (const key of skipped) if (row.estimates?.[key]) gaps.push({ name, reason: `estimated ${key}` });
    rows.push({
      ...row,
      texts: { ...row.texts, ...Object.fromEntries([...skipped, ...unknown].map((key) => [key, ''])) },
    });
  }
  const listed = new Set(machines.map(({ name }) => keyOf(name)));
  const leftOutKeys = new Set(leftOut.map(keyOf));
  const missing: VirtualMachine[] = [];
  for (const machine of virtualMachines.all.filter(({ key }) => !listed.has(key))) {
    const { name, key } = machine;
    if (leftOutKeys.has(key)) gaps.push({ name, reason: 'left out' });
    else if (repeatedNames.has(key.replace(/( \d+)+$/, ''))) gaps.push({ name, reason: 'numbered' });
    else missing.push(machine);
  }
  for (const name of unusable) if (!virtualMachines.get(keyOf(name))) gaps.push({ name, reason: 'left out' });
  return { rows, repeated, missing, gaps };
}
