/** What an administrator could have avoided or shortened in a run. Its result shows this, and keeps its mark. */

import { runResult, type Affected, type RunResult } from '../../analysis/result/result';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { Run, TraceEvent } from '../../run/trace';
import { distinct } from '../../util/arrays';
import { formatSome } from '../../util/text';
import { shortestReaction_ms } from './recovered';
import { formatAffected } from './subjects';

function describeUnfinishedRepairs({ events }: Run): readonly string[] {
  const nodes = distinct(events.flatMap(({ details }) => details?.unrepaired_nodes ?? []));
  if (nodes.length === 0) return [];
  return [
    `Volumes stopped before the pool had repaired the data on ${formatSome(nodes)}. Until a repair ends, no other node should go down.`,
  ];
}

/** Returns how long a quarantine lasts if nobody ends it; undefined if an action does. */
function lengthOfQuarantine({ events, end_ms }: Run, start: TraceEvent): number | undefined {
  const end = events.find(
    ({ id, subject, from, to }) =>
      id > start.id && subject.name === start.subject.name && from === 'quarantined' && to !== from,
  );
  if (end && end.cause !== start.id) return undefined;
  return (end?.time_ms ?? end_ms) - start.time_ms;
}

function describeQuarantines(run: Run): readonly string[] {
  const quarantines = run.events
    .filter(({ kind, from, to }) => kind === 'node' && to === 'quarantined' && from !== to)
    .map((start) => ({ node: start.subject.name, ms: lengthOfQuarantine(run, start) ?? 0 }))
    .filter(({ ms }) => ms >= shortestReaction_ms);
  if (quarantines.length === 0) return [];
  const nodes = distinct(quarantines.map(({ node }) => node));
  const length = formatRounded(Math.max(...quarantines.map(({ ms }) => ms)));
  return [
    `${formatSome(nodes)} ${nodes.length === 1 ? 'was' : 'were'} in quarantine for ${length}, and could run no roles. An administrator can end that with Start-ClusterNode -ClearQuarantine.`,
  ];
}

/** Returns for how long nothing but the retry period has kept a service from starting. */
function lengthOfRetryWait({ reasonOf }: RunResult, service: Affected): number {
  if (!service.outages.some(({ waits }) => waits.some(({ why }) => why === 'retry'))) return 0;
  const reason = reasonOf(service);
  if (reason.kind !== 'interrupted') return 0;
  const wait = reason.waitFor('retry');
  return wait && reason.retry ? reason.retry.restart.time_ms - wait.from_ms : 0;
}

function describeRetryWaits(cluster: Cluster, run: Run): readonly string[] {
  const result = runResult(cluster, run);
  const waiting = result.affected.filter((service) => lengthOfRetryWait(result, service) >= shortestReaction_ms);
  if (waiting.length === 0) return [];
  return [
    `${formatAffected(waiting)} waited for a retry after the fault had ended. An administrator can start ${waiting.length === 1 ? 'the role' : 'the roles'} at once.`,
  ];
}

export function describeAvoidable(cluster: Cluster, run: Run): readonly string[] {
  return [...describeUnfinishedRepairs(run), ...describeQuarantines(run), ...describeRetryWaits(cluster, run)];
}
