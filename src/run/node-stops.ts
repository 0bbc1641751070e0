/** Tells a node that runs without quorum from one without power. A run records both as down, as the cluster does. */
import { memoize } from '../util/memoize';
import { eventOf, type Run } from './trace';

/** An event in which a node goes down, or changes while it is down. */
export interface NodeStop {
  readonly node: string;
  readonly step: number;
  readonly time_ms: number;
  /** Whether the host runs, and only waits to form or join the cluster. */
  readonly lacksQuorum: boolean;
}

export const nodeStops = memoize((run: Run): readonly NodeStop[] =>
  run.events.flatMap((event) => {
    const { id, kind, code, time_ms, subject, to } = event;
    if (kind !== 'node' || subject.kind !== 'node' || subject.cluster !== undefined) return [];
    const lacksQuorum = code === 'no_quorum';
    const isOrdered = code !== 'refused' && eventOf(run.events, event.cause ?? 0)?.kind === 'action';
    const isStop = to === 'down' || (to === undefined && (lacksQuorum || isOrdered));
    return isStop ? [{ node: subject.name, step: id, time_ms, lacksQuorum }] : [];
  }),
);

/** Returns the last stop of each node up to a step, by its name. */
export function lastStops(run: Run, step: number): ReadonlyMap<string, NodeStop> {
  return new Map(nodeStops(run).flatMap((stop) => (stop.step <= step ? [[stop.node, stop]] : [])));
}
