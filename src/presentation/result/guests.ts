/** What the clients of guest clusters and NLB clusters notice in a run. Its headline has the outage of their members. */

import { runResult } from '../../analysis/result/result';
import type { Cluster } from '../../model/cluster';
import { membersOf } from '../../model/guest-clusters';
import { listedOutagesOf, memberOutagesIn } from '../../run/applications';
import { totalDuration } from '../../run/outages';
import type { ServiceOutage } from '../../run/partial-roles';
import type { Run } from '../../run/trace';
import { formatSome, paragraph } from '../../util/text';
import { describeInterrupted } from './reasons';

/** Returns the roles of guest clusters that are back. */
function interruptedRoles(cluster: Cluster, run: Run): readonly ServiceOutage[] {
  const outagesOf = memberOutagesIn(cluster, run);
  return cluster.guestClusters.all
    .flatMap(({ groups }) => groups)
    .map((role) => ({ name: role.name, outage_ms: totalDuration(outagesOf(role)) }))
    .filter(({ outage_ms }) => outage_ms > 0 && outage_ms < Infinity);
}

/** Returns the guest clusters and NLB clusters that have no outage although a member has one. */
function namesKeptServing(cluster: Cluster, run: Run): readonly string[] {
  const outagesOf = memberOutagesIn(cluster, run);
  return [...cluster.guestClusters.all, ...cluster.nlbClusters.all]
    .filter((nested) => outagesOf(nested).length === 0)
    .filter((nested) => membersOf(cluster, nested).some((machine) => listedOutagesOf(run, machine).length > 0))
    .map(({ name }) => name);
}

/** Returns `Orders was interrupted for 28 s. Farm kept serving.`, without the time of an application in the headline. */
export function describeGuestServices(cluster: Cluster, run: Run): string {
  const { applications, affected, outcome } = runResult(cluster, run);
  if (affected.length === 0 || outcome.untested) return '';
  const interrupted = interruptedRoles(cluster, run).filter(
    ({ outage_ms }) => outage_ms !== applications[0]?.outage_ms,
  );
  const serving = namesKeptServing(cluster, run);
  return paragraph(describeInterrupted(interrupted), serving.length > 0 && `${formatSome(serving)} kept serving.`);
}
