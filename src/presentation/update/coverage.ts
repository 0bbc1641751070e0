/** Finds out which figures a list has at all, and so what "the same" covers. */

import type { Design } from '../../model/design';
import type { MachineList } from '../../protocol/update';
import { statedIn } from './difference';
import type { Figure } from './matching';

export interface Coverage {
  readonly compared: readonly Figure[];
  /** The figures that no row has. The tier only counts if the design has tiers. */
  readonly lacking: readonly Figure[];
  /** The lacking figures, if they can be in a column that is not read. */
  readonly unread: readonly Figure[];
}

const figures: readonly Figure[] = ['state', 'memory', 'processors', 'storage', 'tier'];

export function coverageOf({ cluster }: Design, { machines, unreadColumns = [] }: MachineList): Coverage {
  const stated = new Set(
    machines.flatMap(({ texts, unreadable = [], estimates = {} }) => [
      ...Object.keys(statedIn(texts)),
      ...Object.entries(estimates).flatMap(([figure, estimate]) => (estimate ? figure : [])),
      ...unreadable,
    ]),
  );
  const lacking = figures.filter(
    (figure) => !stated.has(figure) && (figure !== 'tier' || cluster.tiers.all.length > 0),
  );
  return {
    compared: figures.filter((figure) => stated.has(figure)),
    lacking,
    unread: unreadColumns.length > 0 ? lacking : [],
  };
}
