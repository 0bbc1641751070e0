/** Exceeded RTOs in words. */

import { applicationsKeptRunning } from '../../analysis/result/applications';
import { runResult } from '../../analysis/result/result';
import { exceededRtos, tierHolderOf, type TimedDowntime } from '../../analysis/result/rto';
import type { Cluster } from '../../model/cluster';
import { formatDuration, formatRounded } from '../../model/duration';
import type { Run } from '../../run/trace';
import { distinct } from '../../util/arrays';
import { formatSome, paragraph } from '../../util/text';

/** Returns `ERP misses its RTO`, or `A, B and 3 more miss their RTO`. */
export function describeMissingRto(exceeded: readonly TimedDowntime[]): string {
  const names = distinct(exceeded.map(({ holder }) => holder.name));
  return `${formatSome(names, 2)} ${names.length === 1 ? 'misses its' : 'miss their'} RTO`;
}

/** From a minute on, an outage is shown in whole seconds. The excess must agree with that figure. */
function formatExcess({ outage_ms, rto_ms }: TimedDowntime): string {
  const shown_ms = outage_ms < 60_000 ? outage_ms : Math.round(outage_ms / 1000) * 1000;
  return formatRounded((shown_ms > rto_ms ? shown_ms : outage_ms) - rto_ms);
}

function describeOthers(exceeded: readonly TimedDowntime[], named: TimedDowntime): string {
  const others = exceeded.filter(({ holder }) => holder.name !== named.holder.name);
  return others.length > 0 ? `${describeMissingRto(others)} too.` : '';
}

/** Gives the figures of the first, and the names of the others. */
export function describeExceededRtos(exceeded: readonly TimedDowntime[]): string {
  const [first] = exceeded;
  if (!first) return '';
  const { holder, rto_ms } = first;
  return paragraph(
    `${holder.name} is down for ${formatExcess(first)} more than its RTO of ${formatDuration(rto_ms)}.`,
    first.isJoined && 'Outages that are less than a minute apart count as one.',
    describeOthers(exceeded, first),
  );
}

/** Returns `That is 41 s more than its RTO.` if the headline has one subject, and its time is the one that is too long. */
export function describeExcessOfHeadline(cluster: Cluster, run: Run): string | undefined {
  const { applications, affected, staysDown, concerns } = runResult(cluster, run);
  const isAboutApplications = applications.length > 0 || applicationsKeptRunning(cluster, run).length > 0;
  const [only, other] = isAboutApplications ? applications : affected;
  if (!only || other || staysDown || concerns[0] !== 'exceeded_rto') return undefined;
  const exceeded = exceededRtos(run, cluster);
  const own = exceeded.find(({ holder }) => holder === tierHolderOf(cluster, only.subject));
  if (own?.outage_ms !== only.outage_ms) return undefined;
  return paragraph(`That is ${formatExcess(own)} more than its RTO.`, describeOthers(exceeded, own));
}
