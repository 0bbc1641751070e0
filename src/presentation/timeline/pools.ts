/** Puts into words what a pool of Storage Spaces Direct does in a phase. */

import { formatRounded } from '../../model/duration';
import { eventOf, type Run, type TraceEvent } from '../../run/trace';
import { paragraph } from '../../util/text';
import type { PhaseWords } from './outcome';

/** Says what a failed or replaced drive does to its pool: the worst for the volumes, and whether a rebuild runs. */
export function describeDriveEffect(events: readonly TraceEvent[]): string {
  const ofPool = events.filter(({ kind }) => kind === 'storage');
  const firstOf = (...codes: readonly TraceEvent['code'][]): TraceEvent | undefined =>
    codes.map((code) => ofPool.find((event) => event.code === code)).find((event) => event !== undefined);
  const loss = firstOf('volumes_destroyed', 'volumes_changed');
  const said = loss ? [loss] : [firstOf('degraded'), firstOf('rebuilding', 'postponed')];
  return paragraph(...said.map((event) => event && `${event.text}.`));
}

/** Describes the rebuild or repair that ends with the event `id`. */
export function describeRepair({ events }: Run, id: number): PhaseWords {
  const end = eventOf(events, id);
  const length = formatRounded(eventOf(events, end?.cause ?? 0)?.details?.duration_ms ?? 0);
  const node = end?.node ?? '';
  const health = events.slice(0, id).findLast((event) => event.code === 'degraded' || event.code === 'healthy');
  const isRebuild = end?.code === 'rebuilt';
  return {
    label: isRebuild ? 'Rebuilds' : 'Repairs',
    state: 'degraded',
    headline: isRebuild
      ? `The pool rebuilds the data of a failed drive in ${node}`
      : `The pool repairs the data on ${node}`,
    sentence: paragraph(`This takes ${length}.`, health?.code === 'degraded' && `Meanwhile, ${health.text}.`),
  };
}
