/** Describes how a run ends, or the state before the next action: what is down, and why. */

import { needsAnyDisk, downReasonTexts } from '../../analysis/failures/reasons';
import { possibleFaults } from '../../analysis/failures/faults';
import type { Service } from '../../analysis/failures/services';
import { FailureSimulator } from '../../analysis/failures/simulator';
import { untestedAmong } from '../../analysis/failures/untested';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { availabilityGroupOf } from '../../model/replicas';
import { roleState } from '../../run/subjects';
import type { RuleId } from '../../simulation/rules';
import { capitalised, countOf, formatList, formatSome } from '../../util/text';
import type { PhaseView } from '../../protocol/timeline';
import { historyOf } from '../../run/history';
import { isAvailable } from '../../run/outages';
import type { ClusterState } from '../../run/state';
import type { Outage, Run, TraceEvent } from '../../run/trace';
import { describeWhyUntested, formatServiceNames } from '../verdict';
import { isClusterStop } from './phases';

export type PhaseWords = Pick<PhaseView, 'label' | 'state' | 'headline' | 'sentence'>;

/** Returns the names of the services in outages. An application is left out if its virtual machine is among them. */
export function serviceNames(cluster: Cluster, outages: readonly Outage[]): readonly string[] {
  const machines = new Set(
    outages
      .filter(({ subject }) => subject.kind === 'virtual_machine')
      .map(({ subject }) => subject.name.toLowerCase()),
  );
  const own = outages.filter(
    ({ subject: { kind, name } }) =>
      kind !== 'workload' || !machines.has(cluster.workloads.get(name.toLowerCase())?.machine ?? ''),
  );
  return [...new Set(own.map(({ subject }) => subject.name))];
}

/** Returns `A stops`, `A and B stop` or `12 roles stop`. */
export function withVerb(names: readonly string[], singular: string, plural: string): string {
  const who = names.length > 2 ? countOf(names.length, 'role') : formatList(names);
  return `${who} ${names.length === 1 ? singular : plural}`;
}

/** Returns the total duration of the outages of each element in ms, by kind and name; Infinity if one does not end. */
export function outageTotals(outages: readonly Outage[]): ReadonlyMap<string, number> {
  const totals = new Map<string, number>();
  for (const { subject, from_ms, to_ms } of outages) {
    const key = `${subject.kind} ${subject.name}`;
    totals.set(key, (totals.get(key) ?? 0) + (to_ms ?? Infinity) - from_ms);
  }
  return totals;
}

/** Returns the nodes and the witness whose votes the cluster lacked when it stopped. */
function missingVotes(cluster: Cluster, run: Run, stop: TraceEvent): readonly string[] {
  const state = historyOf(run).at(stop.id - 1);
  const isGone = (name: string): boolean =>
    state.get('node', name, 'state') === 'down' || state.get('node', name, 'present') === false;
  const nodes = cluster.nodes.all.filter(({ name, values }) => values.node_weight !== 0 && isGone(name));
  const witness = cluster.quorum?.values.witness?.text;
  const isWitnessGone = witness !== undefined && state.get('witness', witness, 'state') === 'failed';
  return [...(isWitnessGone ? ['the witness'] : []), ...nodes.map(({ name }) => name)];
}

const domainRules: ReadonlySet<unknown> = new Set<RuleId>(['needs-domain', 'witness-needs-domain']);

function describeStop(cluster: Cluster, run: Run, stop: TraceEvent, down: readonly string[]): PhaseWords {
  const { votes, present, needed } = stop.details ?? {};
  const isCounted = typeof votes === 'number' && typeof present === 'number' && typeof needed === 'number';
  const missing = missingVotes(cluster, run, stop);
  const lacksDomain = run.events.some(
    ({ id, kind, details }) => id > stop.id && kind === 'node' && domainRules.has(details?.['rule']),
  );
  const domain = lacksDomain ? ' It cannot form again without a domain controller.' : '';
  const why =
    missing.length > 0
      ? `Without the ${missing.length === 1 ? 'vote' : 'votes'} of ${formatSome(missing)}, it has no quorum.`
      : 'The nodes cannot communicate, and no partition has enough votes.';
  return {
    label: 'Stops',
    state: 'failed',
    headline: isCounted ? `The cluster stopped: ${present} of ${countOf(votes, 'vote')}, ${needed} needed` : stop.text,
    sentence: down.length > 0 ? `${why}${domain} ${withVerb(down, 'is', 'are')} down.` : `${why}${domain}`,
  };
}

/** Returns what the run says about the replicas that did not take over for a service, such as that one is outdated. */
function whyNoReplica(cluster: Cluster, { events }: Run, service: Service): string | undefined {
  const { group } = service;
  const isDatabase = group !== undefined && availabilityGroupOf(group) !== undefined;
  const event = events.findLast(({ kind, subject, details }) =>
    isDatabase
      ? kind === 'placement' && subject.name === group.name
      : details?.['waits_for_failover'] === true &&
        needsAnyDisk(cluster, service, new Set([subject.name.toLowerCase()])),
  );
  const detail = event?.text.slice(event.text.lastIndexOf(': ') + 2);
  return detail && `${downReasonTexts.no_replica}: ${detail}`;
}

/** Says why the services of a run stay down, in the words of every other verdict; undefined if only applications do. */
function describeWhyDown(cluster: Cluster, run: Run): string | undefined {
  const { down, unprotected, whyDown } = new FailureSimulator(cluster).evaluate(run);
  const [first] = [...down, ...unprotected];
  if (!first) return undefined;
  const cause = whyDown(first);
  const why = (cause === 'no_replica' ? whyNoReplica(cluster, run, first) : undefined) ?? downReasonTexts[cause];
  const reason = down.length + unprotected.length > 1 ? `${first.name}: ${why}.` : `${capitalised(why)}.`;
  return unprotected.length > 0 ? `${reason} Not protected: ${formatServiceNames(unprotected)}.` : reason;
}

/** Says that the run shows no outage only because the design leaves something open; undefined if it does not. */
function describeUntestedRun(cluster: Cluster, state: ClusterState): PhaseWords | undefined {
  const failed = possibleFaults(cluster, ['network', 'switch', 'adapter']).filter(
    ({ kind, name }) => state.get(kind, name, 'state') === 'down',
  );
  const [untested] = untestedAmong(cluster, failed);
  const headline = 'The design does not say what this fault does';
  return untested && { label: 'Not tested', state: 'unknown', headline, sentence: describeWhyUntested(untested) };
}

function describeRecovery(cluster: Cluster, events: readonly TraceEvent[], outages: readonly Outage[]): PhaseWords {
  const names = serviceNames(cluster, outages);
  if (names.length === 0) {
    return { label: 'No outage', state: 'online', headline: 'No outage', sentence: 'Every role kept running.' };
  }
  const longest = [...outageTotals(outages).values()].reduce((max, one) => Math.max(max, one), 0);
  const period = events.find(({ details }) => details?.['resiliency_period_ms'] !== undefined);
  const waited_ms = Number(period?.details?.['resiliency_period_ms']);
  const isOnce = new Set(outages.map(({ subject }) => `${subject.kind} ${subject.name}`)).size === outages.length;
  return {
    label: 'Available',
    state: 'online',
    headline: `${names.length === 1 ? `${formatList(names)} is` : 'All roles are'} back after ${formatRounded(longest)}${isOnce ? '' : ' in total'}`,
    sentence:
      period && waited_ms <= longest
        ? `For ${formatRounded(waited_ms)} of that, the cluster waited in case ${period.subject.name} came back.`
        : `${formatSome(names)} ${names.length === 1 ? 'was' : 'were'} interrupted.`,
  };
}

/** Describes the state after the event `last`, and the outages since the event `first`. */
export function describeOutcome(cluster: Cluster, run: Run, first: number, last: number): PhaseWords {
  const events = run.events.slice(first - 1, last);
  const [start_ms, end_ms] = [first > 1 ? (events[0]?.time_ms ?? 0) : -1, events.at(-1)?.time_ms ?? 0];
  const state = historyOf(run).at(last);
  const isOpen = ({ subject: { kind, name } }: Outage): boolean =>
    !isAvailable(roleState(state.get(kind, name, 'state'), state.get(kind, name, 'reachable')));
  // The next action can follow at the same time: the outages that it causes have not begun yet.
  const outages = run.outages.filter(
    (outage) =>
      (outage.from_ms < end_ms || (outage.from_ms === end_ms && isOpen(outage))) &&
      (outage.to_ms ?? Infinity) > start_ms,
  );
  const open = outages.filter(({ to_ms }) => to_ms === null || to_ms > end_ms);
  const down = serviceNames(cluster, open);
  const isStopped = state.get('cluster', cluster.name, 'state') === 'stopped';
  const stop = isStopped ? run.events.findLast((event) => event.id <= last && isClusterStop(event)) : undefined;
  if (stop) return describeStop(cluster, run, stop, down);
  if (down.length === 0) return describeUntestedRun(cluster, state) ?? describeRecovery(cluster, events, outages);
  if (last < run.events.length) {
    return { label: 'Down', state: 'failed', headline: `${withVerb(down, 'is', 'are')} still down`, sentence: '' };
  }
  const lastWord = events.findLast(({ subject }) => down.includes(subject.name));
  return {
    label: 'Stays down',
    state: 'failed',
    headline: `${withVerb(down, 'stays', 'stay')} down`,
    sentence: describeWhyDown(cluster, run) ?? (lastWord ? `${lastWord.text}.` : ''),
  };
}
