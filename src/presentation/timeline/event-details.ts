/** Explains one event of a run: its causes, consequences and changes, and why a node was chosen or rejected. */

import type { Place } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import { formatDuration } from '../../model/duration';
import { isDiskResource, type Group } from '../../model/elements';
import { findGroup } from '../../model/guest-clusters';
import { labelOfKind } from '../../model/kinds';
import { formatMemory } from '../../model/memory';
import { availabilityGroupOf } from '../../model/replicas';
import type { CandidateRow, ExpectationRow } from '../../protocol/common';
import type { EventDetails, EventLink } from '../../protocol/timeline';
import { historyOf } from '../../run/history';
import type { TimedExpectation } from '../../run/input';
import { lastStops } from '../../run/node-stops';
import { isOfApplication } from '../../run/outages';
import { candidatesOf, isPlanned } from '../../run/placements';
import { rejectionTexts } from '../../run/rejections';
import { findSubject } from '../../run/subjects';
import {
  detailEntries,
  causesOf,
  decisionIn,
  type Candidate,
  type Change,
  type Rejection,
  type Run,
  type StateValue,
  type TraceEvent,
} from '../../run/trace';
import { assumptionsIn, timings } from '../../simulation/rules';
import { runToEnd } from '../../util/slices';
import { countOf, formatList, formatSome, formatState } from '../../util/text';
import { linksInSlices, settledTime } from './events';
import { rankTexts } from './ranks';

/** Maximum number of consequences to list. The rest is only counted. */
const maxConsequences = 5;

/** Details that the panel shows elsewhere. */
const shownElsewhere: ReadonlySet<string> = new Set(['rule', 'candidates']);

type Line = EventLink['place'];

/** Finds the declaration of an event's subject, or the line of a place. */
interface EventLocator {
  readonly event: (event: TraceEvent) => Line;
  readonly place: (place: Place) => Line;
}

function assumedIn(chain: readonly TraceEvent[]): EventDetails['assumed'] {
  const decision = decisionIn(chain);
  return assumptionsIn([chain[0], decision].filter((event) => event !== undefined));
}

function factsOf(event: TraceEvent | undefined): EventDetails['facts'] {
  const trigger = event?.placement ? [['trigger', event.placement.trigger] as const] : [];
  const others = detailEntries(event?.details).flatMap(([name, value]): EventDetails['facts'] => {
    if (shownElsewhere.has(name) || value === null) return [];
    const shown = typeof value === 'object' ? value.filter((one) => typeof one === 'string').join(', ') : String(value);
    return shown === '' ? [] : [[formatState(name), formatState(shown)]];
  });
  return [...trigger, ...others];
}

/**
 * Returns the details of the event that leads to `step`. The time depends only on the length of its chain of causes,
 * once the links of the run have been computed.
 */
export function eventDetails(
  cluster: Cluster,
  run: Run,
  step: number,
  locator: EventLocator,
): Omit<EventDetails, 'run'> {
  const { events } = run;
  const event = events[step - 1];
  const chain = event ? causesOf(events, event) : [];
  const decision = decisionIn(chain);
  const link = (one: TraceEvent): EventLink => {
    const { id, time_ms, text } = one;
    return { id, time_ms, text, place: locator.event(one) };
  };
  const links = runToEnd(linksInSlices(run));
  const following = links.consequencesOf(step, maxConsequences);
  return {
    step,
    question: questionOf(chain),
    candidates: decision ? candidateRows(cluster, run, decision) : [],
    checks: decision ? metRequirements(cluster, run, decision) : [],
    assumed: assumedIn(chain),
    facts: factsOf(event),
    chain: chain.map(link),
    consequences: following.first.map(link),
    consequenceCount: following.count,
    expectations: expectationsAt(cluster, run, step, locator.place),
    ...describeChanges(event?.changes ?? []),
  };
}

function ordinal(number: number): string {
  const isTeen = Math.floor(number / 10) % 10 === 1;
  return `${number}${(isTeen ? undefined : ['th', 'st', 'nd', 'rd'][number % 10]) ?? 'th'}`;
}

/** Returns the position of a node among the preferred owners of the group, from 1; 0 if it is not among them. */
function preference(cluster: Cluster, { subject }: TraceEvent, node: string): number {
  const owners = findGroup(cluster, subject.name.toLowerCase())?.values.preferred_owners ?? [];
  return owners.findIndex(({ key }) => key === node.toLowerCase()) + 1;
}

/** Returns why a node was rejected. For memory, includes how much is missing. */
function whyNot({ rejected_by, ranked_by, free_mb, needed_mb }: Candidate): string {
  if (ranked_by) return rankTexts[ranked_by];
  if (rejected_by === undefined) return '';
  if (rejected_by === 'threshold') return 'not considered: failover threshold reached';
  if (rejected_by === 'ranked_lower') return 'possible, ranked lower';
  const short = rejected_by === 'memory' ? (needed_mb ?? 0) - (free_mb ?? 0) : 0;
  return short > 0
    ? `rejected: memory, ${formatMemory(short)} short`
    : `rejected: it ${rejectionTexts[rejected_by][0]}`;
}

/** The cluster records a replica that is asynchronous, manual or outdated as no possible owner. */
export function isHeldByReplica(cluster: Cluster, { subject }: TraceEvent, { node, rejected_by }: Candidate): boolean {
  const group = rejected_by === 'not_possible_owner' ? findGroup(cluster, subject.name.toLowerCase()) : undefined;
  return (
    group !== undefined && availabilityGroupOf(group)?.replicas.some(({ key }) => key === node.toLowerCase()) === true
  );
}

/** Returns ` after preempting Lab`; empty if the decision preempts nothing. */
function afterPreempting({ events }: Run, { id }: TraceEvent): string {
  const names: string[] = [];
  // What a decision does to other roles follows it at once.
  for (let next = events[id]; next && (next.cause ?? 0) >= id && next.kind !== 'placement'; next = events[next.id])
    if (next.code === 'preempted' && next.cause === id) names.push(next.subject.name);
  return names.length === 0 ? '' : ` after preempting ${formatSome(names)}`;
}

function rowOf(cluster: Cluster, run: Run, event: TraceEvent, candidate: Candidate): CandidateRow {
  const { node, chosen, free_mb, needed_mb } = candidate;
  const rank = preference(cluster, event, node);
  const taken = rank > 0 ? `chosen, ${ordinal(rank)} preferred` : 'chosen';
  return {
    node,
    chosen,
    rule: chosen
      ? taken + afterPreempting(run, event)
      : isHeldByReplica(cluster, event, candidate)
        ? 'rejected: its replica cannot take over'
        : whyNot(candidate),
    free: free_mb === undefined ? null : formatMemory(free_mb),
    needs: needed_mb === undefined || needed_mb === 0 ? null : formatMemory(needed_mb),
  };
}

function rankOf({ chosen, rejected_by }: Candidate): number {
  if (chosen) return 0;
  return rejected_by === 'ranked_lower' ? 1 : 2;
}

/**
 * Returns every node that was considered in a decision: first the chosen one, then other suitable nodes, then the
 * rejected ones.
 */
export function candidateRows(cluster: Cluster, run: Run, event: TraceEvent): readonly CandidateRow[] {
  const stops = lastStops(run, event.id);
  const lacksQuorum = ({ node, rejected_by }: Candidate): boolean =>
    rejected_by === 'down' && stops.get(node)?.lacksQuorum === true;
  // A planned move counts the owner as tried, although nothing has failed there.
  const left =
    isPlanned(event) &&
    historyOf(run)
      .at(event.id - 1)
      .get('group', event.subject.name, 'owner');
  return candidatesOf(event)
    .toSorted((one, other) => rankOf(one) - rankOf(other))
    .map((one) => ({
      ...rowOf(cluster, run, event, one),
      ...(lacksQuorum(one) && { rule: 'rejected: up, but no quorum' }),
      ...(one.rejected_by === 'already_tried' && one.node === left && { rule: 'rejected: its current owner' }),
    }));
}

/** Maximum number of changes to list: the failure of a host changes hundreds of elements. */
const maxChanges = 40;

function formatValue(value: StateValue): string {
  if (value === null || value === '') return 'none';
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  return formatState(String(value));
}

/** Returns names shared by elements of different kinds that changed differently. Their lines must include the kind. */
function sharedNames(changes: readonly Change[]): ReadonlySet<string> {
  const kinds = new Map<string, string>();
  const shared = new Set<string>();
  for (const { subject, property, before, after } of changes) {
    const key = `${subject.name} ${property}`;
    const transition = `${formatValue(before)}\n${formatValue(after)}`;
    if ((kinds.get(key) ?? transition) !== transition) shared.add(key);
    kinds.set(key, transition);
  }
  return shared;
}

/**
 * Describes the changes of an event, one line each. A disk and its resource share a line if they changed in the same
 * way.
 */
export function describeChanges(changes: readonly Change[]): Pick<EventDetails, 'changes' | 'changeCount'> {
  const shared = sharedNames(changes);
  const lines = new Map<string, EventDetails['changes'][number]>();
  for (const { subject, property, before, after } of changes) {
    const key = `${subject.name} ${property}`;
    const name = shared.has(key) ? `${labelOfKind(subject.kind)} ${key}` : key;
    lines.set(name, { name, before: formatValue(before), after: formatValue(after) });
  }
  const all = [...lines.values()];
  return { changes: all.slice(0, maxChanges), changeCount: all.length };
}

function pathCheck(cluster: Cluster, group: Group): readonly string[] {
  const disks = group.resources.filter(isDiskResource).map(({ disk }) => cluster.disks.get(disk.key));
  const known = disks.filter((disk) => disk !== undefined);
  const storages = [...new Set(known.map(({ values }) => values.storage?.name ?? ''))].filter((name) => name !== '');
  if (storages.length === 0) return [];
  return [`Path to ${formatList(storages)}, which holds ${formatList(known.map(({ name }) => name))}`];
}

function failoverCheck(cluster: Cluster, group: Group, { placement }: TraceEvent): readonly string[] {
  if (!placement?.failovers) return [];
  const { failover_threshold, failover_period } = group.values;
  const unset = failover_threshold === undefined || failover_threshold >= timings.never;
  const allowed = unset ? Math.max(0, cluster.nodes.all.length - 1) : failover_threshold;
  return [`Failover ${placement.failovers} of ${allowed} allowed within ${formatDuration(failover_period)}`];
}

function ownedWords(resources: number): string {
  if (resources === 1) return 'its resource';
  return resources === 2 ? 'both resources' : `all ${resources} resources`;
}

/** Returns the requirements that the chosen node meets; empty if no node was chosen. */
function metRequirements(cluster: Cluster, run: Run, decision: TraceEvent): readonly string[] {
  const chosen = candidatesOf(decision).find((candidate) => candidate.chosen);
  const group = findGroup(cluster, decision.subject.name.toLowerCase());
  if (!chosen || !group) return [];
  const { needed_mb, free_mb } = chosen;
  const preempting = afterPreempting(run, decision);
  const owner = `Possible owner of ${ownedWords(group.resources.length)}`;
  const memory =
    needed_mb === undefined || free_mb === undefined
      ? []
      : [
          `${formatMemory(free_mb)} free, ${formatMemory(needed_mb)} needed${preempting === '' ? '' : `: fits${preempting}`}`,
        ];
  const path = group.guestCluster === undefined ? pathCheck(cluster, group) : [];
  return [owner, ...path, 'Up, not paused', ...memory, ...failoverCheck(cluster, group, decision)];
}

type Where = (place: Place) => ExpectationRow['place'];

/**
 * Returns how long the subject of an expectation has been down until a point in time, in ms; undefined if the
 * expectation is not about an outage.
 */
function outSoFar(
  cluster: Cluster,
  { outages }: Run,
  { statement }: TimedExpectation,
  time_ms: number,
): number | undefined {
  const { term } = statement;
  if (term?.kind !== 'outage' && term?.kind !== 'no_outage') return undefined;
  const name = term.subject.name.text.toLowerCase();
  const isApplication = findSubject(cluster, term.subject)?.kind === 'application';
  const machines = outages.filter(
    (outage) => outage.subject.name.toLowerCase() === name && isOfApplication(outage) === isApplication,
  );
  const [first] = machines;
  return machines
    .filter(({ subject, from_ms }) => subject.kind === first?.subject.kind && from_ms < time_ms)
    .reduce((sum, { from_ms, to_ms }) => sum + Math.min(to_ms ?? Infinity, time_ms) - from_ms, 0);
}

/** Returns the state of all expectations after `step` events. An expectation without a final result is open. */
export function expectationsAt(cluster: Cluster, run: Run, step: number, where: Where): readonly ExpectationRow[] {
  const settled = settledTime(run, step);
  const now = run.events[step - 1]?.time_ms ?? 0;
  const over = step >= run.events.length;
  return run.verdicts.map(({ text, place, passed, detail, settled_ms }, index): ExpectationRow => {
    const line = where(place);
    if (over || settled_ms <= settled) return { text, state: passed ? 'passed' : 'failed', detail, place: line };
    const expectation = run.input.expectations[index];
    const out = expectation && outSoFar(cluster, run, expectation, now);
    return { text, state: 'open', detail: out === undefined ? '' : `${formatDuration(out)} so far`, place: line };
  });
}

type Question = NonNullable<EventDetails['question']>;

function whyNotChosen(candidates: readonly Candidate[]): string {
  const nodes = new Map<Rejection, string[]>();
  for (const { node, rejected_by } of candidates) {
    if (rejected_by !== undefined) nodes.set(rejected_by, [...(nodes.get(rejected_by) ?? []), node]);
  }
  const parts = [...nodes].map(([reason, names]) => {
    const who = names.length <= 2 ? formatList(names) : countOf(names.length, 'node');
    return `${who} ${rejectionTexts[reason][names.length === 1 ? 0 : 1]}`;
  });
  return formatList(parts);
}

function ofDecision(decision: TraceEvent): Question {
  const { id, time_ms, subject, text } = decision;
  const candidates = candidatesOf(decision);
  const chosen = candidates.find((candidate) => candidate.chosen);
  const others = candidates.filter((candidate) => !candidate.chosen);
  const about = { event: id, time_ms };
  if (!chosen) return { ...about, title: 'No node found', sentence: `${text}. ${whyNotChosen(candidates)}.` };
  const rivals = others.filter(({ rejected_by }) => rejected_by === 'ranked_lower');
  const because = whyNotChosen(others.filter(({ rejected_by }) => rejected_by !== 'ranked_lower'));
  const rest = because === '' ? '' : `: ${because}`;
  const sentence =
    rivals.length === 0
      ? `${chosen.node} is the only node that can own ${subject.name}${rest}.`
      : `${chosen.node} ranks first of ${rivals.length + 1} nodes that can own ${subject.name}${because === '' ? '' : `; ${because}`}.`;
  return { ...about, title: `Placement on ${chosen.node}`, sentence };
}

/**
 * Returns the decision that the panel explains: the latest one among the causes of the current event. If there is none,
 * returns the event and its cause. `chain` begins with the event.
 */
function questionOf(chain: readonly TraceEvent[]): Question | null {
  const [event, cause] = chain;
  if (!event) return null;
  const decision = decisionIn(chain);
  if (decision) return ofDecision(decision);
  const sentence = cause
    ? `Because of event ${cause.id}: ${cause.text}.`
    : event.kind === 'action'
      ? 'This is an action of the scenario or the user. The events after it follow from it.'
      : 'This is the start of the run.';
  return { event: event.id, time_ms: event.time_ms, title: event.text, sentence };
}
