/** Finds out which figures a list has at all, and so what "the same" covers. */

import type { Design } from '../../model/design';
import type { ListedMachine, MachineList } from '../../protocol/update';
import { statedIn } from './difference';

export type Figure = NonNullable<ListedMachine['unreadable']>[number] | 'tier';

export interface Coverage {
  readonly compared: readonly Figure[];
  /** The figures that no row has. The tier only counts if the design has tiers. */
  readonly lacking: readonly Figure[];
  /** The lacking figures, if they can be in a column that is not read. */
  readonly unread: readonly Figure[];
}

export const figures: readonly Figure[] = ['state', 'memory', 'processors', 'storage', 'tier'];

/** Returns the figures for which a row has a value or an estimate, or something that cannot be read. */
export function figuresIn({ texts, unreadable = [], estimates = {} }: ListedMachine): readonly string[] {
  return [
    ...Object.keys(statedIn(texts)),
    ...Object.entries(estimates).flatMap(([figure, estimate]) => (estimate ? figure : [])),
    ...unreadable,
  ];
}

export function coverageOf({ cluster }: Design, { machines, unreadColumns = [] }: MachineList): Coverage {
  const stated = new Set(machines.flatMap(figuresIn));
  const lacking = figures.filter(
    (figure) => !stated.has(figure) && (figure !== 'tier' || cluster.tiers.all.length > 0),
  );
  return {
    compared: figures.filter((figure) => stated.has(figure)),
    lacking,
    unread: unreadColumns.length > 0 ? lacking : [],
  };
}
