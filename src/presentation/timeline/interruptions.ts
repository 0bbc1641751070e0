/** Sentences of a phase about guest clusters that lose quorum, and about paused virtual machines. */

import { isAtLeast } from '../../language/schema/version';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { Run, TraceEvent } from '../../run/trace';
import { firstWithStorageResiliency } from '../../simulation/rules';
import { countOf, formatSome } from '../../util/text';
import { withVerb } from '../result/subjects';

function guestNameOf({ subject }: TraceEvent): string | undefined {
  return subject.kind === 'guest_cluster' ? subject.name : subject.cluster;
}

/** Says which guest clusters lose quorum in some events; undefined if none does. */
export function describeGuestStops(run: Run, events: readonly TraceEvent[]): string | undefined {
  const stops = events.filter((one) => one.kind === 'quorum' && one.to === 'stopped' && guestNameOf(one) !== undefined);
  const names = [...new Set(stops.flatMap((stop) => guestNameOf(stop) ?? []))];
  const [stop] = stops;
  if (!stop) return undefined;
  if (names.length > 1) return `The guest clusters ${formatSome(names)} lose quorum.`;
  const { votes, present } = stop.details ?? {};
  const count =
    typeof votes === 'number' && typeof present === 'number' ? ` with ${present} of ${countOf(votes, 'vote')}` : '';
  const witness = run.events.findLast(
    ({ id, subject }) => id < stop.id && subject.kind === 'witness' && subject.cluster === names[0],
  );
  const why = witness?.to === 'failed' ? ': its witness is unavailable, too' : '';
  return `The guest cluster ${formatSome(names)} loses quorum${count}${why}.`;
}

/** Returns the events up to a step, and at its time, that pause a virtual machine without its storage. */
export function pausesAt({ events }: Run, step: number): readonly TraceEvent[] {
  const now_ms = events[step - 1]?.time_ms;
  return events.filter(({ id, time_ms, code }) => time_ms === now_ms && id <= step && code === 'paused');
}

/** Says that virtual machines are paused, and how long all of them can wait. */
export function describePauses(cluster: Cluster, pauses: readonly TraceEvent[]): string {
  const machines = pauses.map(({ subject }) => subject);
  const timeouts = machines.flatMap(
    ({ name }) => cluster.virtualMachines.get(name.toLowerCase())?.values.automatic_critical_error_action_timeout ?? [],
  );
  const hasLimit = timeouts.length > 0 && isAtLeast(cluster.version, firstWithStorageResiliency);
  const limit = hasLimit ? ` within ${formatRounded(Math.min(...timeouts))}` : '';
  return `${withVerb(machines, 'is', 'are')} paused, and can resume if the storage returns${limit}.`;
}
