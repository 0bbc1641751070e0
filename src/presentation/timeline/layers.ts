/** The stops within the phases of a run at which a layer of resources has come online, from the disks upwards. */

import { shownStatusesAt } from '../../analysis/result/statuses';
import type { Cluster } from '../../model/cluster';
import { isConfiguration, isVirtualMachine, type Group } from '../../model/elements';
import { allGroups, findGroup } from '../../model/guest-clusters';
import type { LayerView, RunPosition } from '../../protocol/timeline';
import { countWhile } from '../../run/columns';
import { eventOf, subjectOf, type Run, type Subject, type TraceEvent } from '../../run/trace';
import { distinct, groupBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { formatCount, formatSome, paragraph } from '../../util/text';
import { fittingHeadline } from '../headline-length';
import { describeApplicationsBack, describeApplicationsSince } from '../result/applications';
import { isOwnerChange } from './event-facts';
import { phasesOf, phaseStop, type Phase } from './phases';

/** Maximum number of stops after one action. The roles that are declared first get theirs. */
const maxStops = 6;

/** An event at which a resource of a role is online. */
interface Start {
  readonly event: TraceEvent;
  readonly role: Group;
  /** When the lowest layer began to start, and how many layers the resource has waited for. */
  readonly from_ms: number;
  readonly depth: number;
}

/** Virtual machines are left out: they count as online when they have booted, which a phase shows. */
function startsIn(cluster: Cluster, { events }: Run, { first, last }: Phase['episode']): readonly Start[] {
  const starts = new Map<number, Start>();
  for (const event of events.slice(first - 1, last)) {
    if (event.kind !== 'resource' || event.to !== 'online') continue;
    const resource = cluster.resources.get(event.subject.name.toLowerCase());
    if (!resource || isVirtualMachine(resource) || isConfiguration(resource)) continue;
    const [role, pending] = [findGroup(cluster, resource.group), eventOf(events, event.cause ?? 0)];
    if (!role || !pending || role.resources.length < 2) continue;
    const provider = starts.get(pending.cause ?? 0);
    const [from_ms, depth] = provider?.role === role ? [provider.from_ms, provider.depth + 1] : [pending.time_ms, 0];
    starts.set(event.id, { event, role, from_ms, depth });
  }
  return [...starts.values()];
}

/** Returns the times at which the layers of one role are complete. */
function timesOfLayers(starts: readonly Start[]): readonly number[] {
  return [...new Map(starts.map(({ event, from_ms, depth }) => [`${from_ms} ${depth}`, event.time_ms])).values()];
}

function describeState(subjects: readonly Pick<Subject, 'name'>[], state: string, maxNames = 2): string {
  const names = distinct(subjects.map(({ name }) => name));
  return names.length === 0 ? '' : `${formatSome(names, maxNames)} ${names.length === 1 ? 'is' : 'are'} ${state}`;
}

/** `starts`: those since the stop before. There is nothing to show if none of their resources is online any more. */
function describeLayer(
  cluster: Cluster,
  run: Run,
  before: number,
  stop: number,
  starts: readonly Start[],
): LayerView | undefined {
  const statuses = shownStatusesAt(cluster, run, stop);
  const isOnline = (subject: Subject): boolean => statuses.of(subject)?.state === 'online';
  const online = starts.map(({ event }) => event.subject).filter(isOnline);
  if (online.length === 0) return undefined;
  const roles = distinct(starts.map(({ role }) => role));
  const starting = roles.flatMap(({ resources }) => {
    const pending = resources.filter(({ name }) => statuses.reported(subjectOf('resource', name)) === 'online_pending');
    // A virtual machine starts with its configuration.
    const machines = pending.some(isConfiguration)
      ? resources.filter(isVirtualMachine).filter((one) => statuses.of(one)?.state === 'pending')
      : [];
    return [...pending.filter((one) => !isConfiguration(one)), ...machines];
  });
  const nodes = distinct(starts.flatMap(({ event }) => event.node ?? []));
  const where = nodes.length === 1 ? ` on ${nodes.join()}` : '';
  const clauses = [
    describeApplicationsBack(cluster, run, before, stop),
    describeState(roles.filter(isOnline), `available${where}`),
    describeState(starting, `starting${where}`),
  ];
  return {
    stop,
    headline: fittingHeadline(
      describeState(online, 'online', 3),
      describeState(online, 'online', 1),
      `${formatCount(online.length, 'resource')} came online`,
    ),
    sentence: paragraph(
      describeApplicationsSince(cluster, run, before, stop),
      ...clauses.map((one) => one && `${one}.`),
    ),
  };
}

function layersOfEpisode(cluster: Cluster, run: Run, phases: readonly [Phase, ...Phase[]]): readonly LayerView[] {
  const [{ episode }] = phases;
  const timeOf = (step: number): number => eventOf(run.events, step)?.time_ms ?? 0;
  // Stepping begins at the stop of the first phase.
  const starts = startsIn(cluster, run, episode).filter(
    ({ event }) => event.id > (phasesOf(run, cluster)[0]?.stop ?? 0),
  );
  if (starts.length === 0) return [];
  const byRole = groupBy(starts, ({ role }) => role);
  // A phase reports a detection or a move before any layer that follows from it is shown.
  const untold = phases.map(({ first, stop }) => {
    const news = run.events.slice(first - 1, stop).find((event) => event.code === 'removed' || isOwnerChange(event));
    return { from_ms: news?.time_ms ?? timeOf(stop), to_ms: timeOf(stop) };
  });
  const stops = distinct(allGroups(cluster).flatMap((role) => timesOfLayers(byRole.get(role) ?? [])))
    .filter((time_ms) => untold.every(({ from_ms, to_ms }) => time_ms < from_ms || to_ms < time_ms))
    .slice(0, maxStops)
    .map((time_ms) => countWhile(episode.last, (index) => timeOf(index + 1) <= time_ms))
    .sort((one, other) => one - other);
  return stops.flatMap((stop, index) => {
    const before = Math.max(stops[index - 1] ?? 0, phaseStop(cluster, run, { step: stop }, -1).step);
    const since = starts.filter(({ event }) => before < event.id && event.id <= stop);
    return describeLayer(cluster, run, before, stop, since) ?? [];
  });
}

const layersOfRun = memoize((run: Run, cluster: Cluster) =>
  [...groupBy(phasesOf(run, cluster), ({ episode }) => episode).values()].flatMap((phases) =>
    layersOfEpisode(cluster, run, phases),
  ),
);

/** Returns the stops of the layers in order. None of them is the stop of a phase. */
export function layersOf(cluster: Cluster, run: Run): readonly LayerView[] {
  return layersOfRun(run, cluster);
}

/** Returns the stop of the next or previous layer, or that of a phase if it is nearer. */
export function layerStop(cluster: Cluster, run: Run, from: RunPosition, direction: 1 | -1): RunPosition {
  const phase = phaseStop(cluster, run, from, direction);
  const between = layersOf(cluster, run).filter(({ stop }) => (stop - from.step) * (phase.step - stop) > 0);
  const layer = between.at(direction > 0 ? 0 : -1);
  return layer ? { step: layer.stop } : phase;
}
