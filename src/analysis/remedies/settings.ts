/** Remedies that change a setting: failover policies, processor compatibility, live moves or the resiliency period. */
import { withValues } from '../../checks/edits/new-blocks';
import { setAttribute } from '../../checks/edits/text';
import { writeDuration } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { formatDuration } from '../../model/duration';
import type { Group, VirtualMachine } from '../../model/elements';
import { machinesOf } from '../../model/owners';
import type { Run } from '../../run/trace';
import { distinct, present } from '../../util/arrays';
import { countOf, formatList, formatSome } from '../../util/text';
import { movesStoppedByPriority } from '../downtime/settings';
import type { AffectedGroup, RemedyContext, RemedyKind } from '../fixes/context';
import { attributePrices } from '../fixes/prices';
import { aloneAndTogether, type Remedy } from '../fixes/remedy';

const failoverThresholds = [5, 10, 20, 100];

/** Lets a group fail over more often before it is left failed. */
export const raiseFailoverThreshold: RemedyKind = ({ affectedWithGuests }) => {
  const refused = affectedWithGuests.filter(({ candidates }) =>
    candidates.some(({ rejected_by }) => rejected_by === 'threshold'),
  );
  return failoverThresholds.flatMap((threshold) => {
    const changes = refused.map(({ group }): Remedy => ({
      title: `Allow ${group.name} to fail over ${threshold} times per failover period`,
      ...attributePrices.failover_threshold,
      edits: [setAttribute(group, 'failover_threshold', String(threshold))],
    }));
    return aloneAndTogether('failover_threshold', changes);
  });
};

/** A group that has failed back was placed at least twice. */
function mayHaveFailedBack({ group, run }: AffectedGroup): boolean {
  if (!group.values.auto_failback) return false;
  return run.events.filter(({ code, subject }) => code === 'placed' && subject.name === group.name).length > 1;
}

export const disableFailback: RemedyKind = ({ affectedWithGuests }) => {
  const changes = affectedWithGuests.filter(mayHaveFailedBack).map(({ group }): Remedy => ({
    title: `Turn off failback for ${group.name}`,
    cost: 'setting',
    price: 'After a failover, a role then stays where it is until you move it back.',
    edits: withValues(group, {
      auto_failback: 'false',
      failback_window_start: undefined,
      failback_window_end: undefined,
    }),
  }));
  return aloneAndTogether('auto_failback', changes);
};

/** A failback only adds an outage, so it can only help a scenario that expects a role on its preferred owner. */
export const enableFailback: RemedyKind = ({ affectedWithGuests }) => {
  const changes = affectedWithGuests
    .filter(({ group: { values } }) => !values.auto_failback && (values.preferred_owners?.length ?? 0) > 0)
    .filter(({ run }) => run.verdicts.some(({ passed }) => !passed))
    .map(({ group }): Remedy => ({
      title: `Turn on failback for ${group.name}`,
      cost: 'setting',
      price: 'The move back is a second outage, unless it is a live migration.',
      edits: withValues(group, { auto_failback: 'true' }),
    }));
  return aloneAndTogether('enabled failback', changes);
};

/** Lets a resource restart, and its group fail over, if its policy does nothing after a failure. */
export const enableRestart: RemedyKind = ({ affectedWithGuests }) => {
  const changes = affectedWithGuests
    .flatMap(({ group }) => group.resources)
    .filter(({ values, isImplied }) => values.restart_action !== 'restart_and_fail_over' && isImplied !== true)
    .map((resource): Remedy => ({
      title: `Restart ${resource.name}, then fail over if that does not help`,
      cost: 'setting',
      edits: [setAttribute(resource, 'restart_action', 'restart_and_fail_over')],
    }));
  return aloneAndTogether('restart_action', changes);
};

function withCompatibility(machines: readonly VirtualMachine[]): Remedy {
  return {
    title: `Set processor_compatibility for ${formatSome(machines.map(({ name }) => name))}`,
    ...attributePrices.processor_compatibility,
    series: 'processor_compatibility',
    edits: machines.map((machine) => setAttribute(machine, 'processor_compatibility', 'true')),
  };
}

/** Lets the affected virtual machines, or else all, move between processors of different generations. */
export const processorCompatibility: RemedyKind = ({ cluster, affected }) => {
  const generations = distinct(cluster.nodes.all.flatMap(({ values }) => present(values.processor_generation)));
  if (generations.length < 2) return [];
  return [distinct(affected.map(({ group }) => group)), cluster.groups.all].map((groups) =>
    withCompatibility(
      groups.flatMap((group) => machinesOf(group)).filter(({ values }) => !values.processor_compatibility),
    ),
  );
};

export const priorityForLiveMoves: RemedyKind = ({ cluster, affected }) => {
  const changes = affected
    .filter(({ group, run }) => movesStoppedByPriority(cluster, run, group).length > 0)
    .map(({ group }): Remedy => ({
      title: `Give ${group.name} the priority medium`,
      ...attributePrices.priority,
      edits: [setAttribute(group, 'priority', 'medium')],
    }));
  return aloneAndTogether('live priority', changes);
};

export const liveMovesFirst: RemedyKind = ({ cluster: { settings }, movesHelp }) => {
  if (!settings || !movesHelp) return [];
  return [
    {
      title: 'Free memory with live moves before a drain',
      cost: 'setting',
      price: 'An administrator has to make these moves, because a drain alone does not.',
      edits: [setAttribute(settings, 'move_first', 'true')],
    },
  ];
};

/** The resiliency period in Microsoft's guide for stretched clusters, ms: long enough for a short loss of contact. */
const shortPeriod = 10_000;

/** Maximum number of groups to name; more are only counted. */
const maxNames = 3;

function namesOf(groups: readonly Group[]): string {
  return groups.length > maxNames ? countOf(groups.length, 'role') : formatList(groups.map(({ name }) => name));
}

/** Returns the groups that were unmonitored for a time, because their node was isolated. */
function unmonitoredIn(cluster: Cluster, { events }: Run): readonly Group[] {
  const names = new Set<string>();
  for (const { changes } of events) {
    for (const { subject, property, after } of changes) {
      if (subject.kind === 'group' && property === 'status' && after === 'unmonitored') names.add(subject.name);
    }
  }
  return cluster.groups.all.filter(({ name }) => names.has(name));
}

/**
 * Shortens the resiliency period, so that the virtual machines of a lost host start elsewhere after 10 s instead of 4
 * minutes. Groups with a longer period of their own get the same.
 */
export function shorterPeriod({ cluster, runs }: RemedyContext): readonly Remedy[] {
  const { settings } = cluster;
  if (!settings) return [];
  const period = settings.values.resiliency_default_period;
  const periodOf = ({ values }: Group): number => values.resiliency_period ?? period;
  const waited = distinct(runs.flatMap(({ run }) => unmonitoredIn(cluster, run))).filter(
    (group) => periodOf(group) > shortPeriod,
  );
  if (waited.length === 0) return [];
  const written = writeDuration(shortPeriod);
  const own = waited.filter(({ values }) => values.resiliency_period !== undefined);
  const isDefault = period > shortPeriod;
  const before = formatDuration(Math.max(...waited.map(periodOf)));
  const whose = own.length === 0 ? '' : `${isDefault ? ', also' : ''} for ${namesOf(own)}`;
  return [
    {
      title: `Shorten the resiliency period from ${before} to ${formatDuration(shortPeriod)}${whose}`,
      cost: 'setting',
      price: 'A brief network fault then restarts VMs that it would only have paused.',
      edits: [
        ...(isDefault ? [setAttribute(settings, 'resiliency_default_period', written)] : []),
        ...own.map((group) => setAttribute(group, 'resiliency_period', written)),
      ],
    },
  ];
}
