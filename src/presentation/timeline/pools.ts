/** Puts into words what a pool of Storage Spaces Direct does in a phase. */

import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { volumesOf } from '../../run/status/pools';
import { statusesAt } from '../../run/status/statuses';
import { eventOf, subjectOf, type Run, type TraceEvent } from '../../run/trace';
import { paragraph } from '../../util/text';
import type { PhaseWords } from './outcome';

/** Returns the event about the volumes that are nearest to stopping after some events; undefined if none is degraded. */
function worstHealth(
  events: readonly TraceEvent[],
  isWorking: (volume: string) => boolean = () => true,
): TraceEvent | undefined {
  const latest = new Map(events.flatMap((event) => volumesOf(event).map((volume) => [volume, event] as const)));
  const degraded = [...latest].flatMap(([volume, event]) =>
    event.code === 'degraded' && isWorking(volume) ? event : [],
  );
  return degraded.find(({ details }) => (details?.critical_nodes?.length ?? 0) > 0) ?? degraded[0];
}

/** Says what a failed or replaced drive does to its pool: the worst for the volumes, and whether a rebuild runs. */
export function describeDriveEffect(events: readonly TraceEvent[]): string {
  const ofPool = events.filter(({ kind }) => kind === 'storage');
  const firstOf = (...codes: readonly TraceEvent['code'][]): TraceEvent | undefined =>
    codes.map((code) => ofPool.find((event) => event.code === code)).find((event) => event !== undefined);
  const loss = firstOf('volumes_destroyed', 'volumes_changed');
  const said = loss ? [loss] : [worstHealth(events), firstOf('rebuilding', 'postponed')];
  return paragraph(...said.map((event) => event && `${event.text}.`));
}

/** Describes the rebuild or repair that ends with the event `id`. */
export function describeRepair(cluster: Cluster, run: Run, id: number): PhaseWords {
  const { events } = run;
  const end = eventOf(events, id);
  const length = formatRounded(eventOf(events, end?.cause ?? 0)?.details?.duration_ms ?? 0);
  const node = end?.node ?? '';
  const statuses = statusesAt(cluster, run, id - 1);
  const isWorking = (volume: string): boolean => statuses.of(subjectOf('disk', volume))?.service !== 'unavailable';
  const health = worstHealth(events.slice(0, id), isWorking);
  const isRebuild = end?.code === 'rebuilt';
  return {
    label: isRebuild ? 'Rebuilds' : 'Repairs',
    state: 'degraded',
    headline: isRebuild
      ? `The pool rebuilds the data of a failed drive in ${node}`
      : `The pool repairs the data on ${node}`,
    sentence: paragraph(`This takes ${length}.`, health && `Meanwhile, ${health.text}.`),
  };
}
