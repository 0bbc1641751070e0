/** Puts the phases of a run into words: a label for the stepper, a headline and one sentence. */

import { isRebalancing } from '../../analysis/result/moved';
import { runResult, type RunResult } from '../../analysis/result/result';
import { isDriveAction } from '../../language/schema/actions';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { PhaseView } from '../../protocol/timeline';
import { statusesAt, downSubjectsOf } from '../../run/status/statuses';
import { eventOf, formOf, subjectKey, subjectOf, type Outage, type Run, type TraceEvent } from '../../run/trace';
import { groupBy } from '../../util/arrays';
import { countOf, formatList, formatSome, paragraph } from '../../util/text';
import { fitsHeadline } from '../headline-length';
import { describeApplicationsBack, describeApplicationsSince } from '../result/applications';
import { withVerb } from '../result/subjects';
import { actionVerbs, describeAction, describeRefused, subjectName, verbOf } from './actions';
import { describeGuestStops, describePauses, pausesAt } from './interruptions';
import { describeEnd, describeOutcome, outagesBeginningIn, subjectsIn, type PhaseWords } from './outcome';
import { isClusterStop, isMove, isNewPrimary, isOwnerChange, phasesOf, type Phase, type PhaseKind } from './phases';
import { describeDriveEffect, describeRepair } from './pools';
import { describeDynamicQuorum, describeVotes } from './votes';

/** Returns `HostA and HostB fail`, or lists actions of different kinds. */
function describeAll(actions: readonly TraceEvent[], { refused }: RunResult): string {
  const isRefused = (one: TraceEvent): boolean => refused.some(({ action }) => action === one);
  if (actions.some(isRefused))
    return formatSome(
      actions.map((one) => (isRefused(one) ? describeRefused(one) : describeAction(one))),
      2,
    );
  const verb = ['fail', 'restart'].find((word) => actions.every((action) => verbOf(action) === actionVerbs[word]));
  if (actions.length < 2 || verb === undefined) return formatSome(actions.map(describeAction), 2);
  const names = actions.map(({ subject }) => subjectName(subject));
  return `${formatSome(names, 2)} ${verb}`;
}

/** Says what the actions of a run do: `HostA fails and SAN is repaired`. */
export function describeActions(cluster: Cluster, run: Run): string {
  const result = runResult(cluster, run);
  const actions = run.events.filter(({ kind }) => kind === 'action');
  const [failure, ...others] = actions.filter((action) => !result.recoverySteps.includes(action));
  const isRecovered = failure && failure === actions[0] && others.length === 0 && actions.length > 1;
  return isRecovered && result.mark !== 'red' && result.affected.length > 0
    ? `${describeAll([failure], result)}, and is recovered`
    : describeAll(actions, result);
}

/** Returns the title of a run: the name of its scenario, or what its actions do. */
export function describeRun(cluster: Cluster, run: Run): string {
  const { scenario, actions } = run.input;
  const isNamed = actions.length === 0 || cluster.scenarios.get(scenario.toLowerCase()) !== undefined;
  if (!isNamed) return describeActions(cluster, run);
  const injected = actions.filter(({ apart }) => apart).length;
  return injected > 0 ? `${scenario} + ${countOf(injected, 'action')}` : scenario;
}

interface Context {
  readonly cluster: Cluster;
  readonly run: Run;
  readonly phase: Phase;
  readonly previous: Phase | undefined;
  /** The events of the phase up to its stop. A wait has none yet. */
  readonly events: readonly TraceEvent[];
  /** Whether all actions of the run are at one time. */
  readonly isSingle: boolean;
}

function timeOf(run: Run, id: number): number {
  return run.events[id - 1]?.time_ms ?? 0;
}

/** Returns the event from which the wait for another one counts. A resiliency period counts from its cause. */
function startOfWait(run: Run, id: number): number {
  const cause = awaitedNode(run, id) === undefined ? undefined : run.events[id - 1]?.cause;
  return cause ?? id - 1;
}

function waitBefore(run: Run, id: number, start = startOfWait(run, id)): string {
  return formatRounded(timeOf(run, id) - timeOf(run, start));
}

/** If other phases have come since a wait began, its own phase only has the rest of it. */
function lengthOfWait({ run, phase, previous }: Context): string {
  const start = startOfWait(run, phase.first);
  const isRest = previous !== undefined && start < previous.first;
  return waitBefore(run, phase.first, isRest ? Math.max(previous.first, previous.stop) : start);
}

/** Returns the earlier outages of the virtual machines that an action stops while they start. */
function abortedStarts({ cluster, run, phase }: Context): readonly Outage[] {
  if (phase.kind !== 'action') return [];
  const hasStarted = ({ subject }: Outage, step: number): boolean =>
    ['online', 'online_pending'].includes(String(statusesAt(cluster, run, step).reported(subject)));
  const earlier = run.outages.filter(
    ({ subject, began, ended }) =>
      subject.kind === 'virtual_machine' && (began ?? 0) < phase.first && (ended ?? Infinity) > phase.stop,
  );
  return earlier.filter((one) => hasStarted(one, phase.first - 1)).filter((one) => !hasStarted(one, phase.stop));
}

/** Says which services lose their clients at the time of the phase; undefined if none does. */
function describeLosses(context: Context): string | undefined {
  const { cluster, run, phase } = context;
  const newOutages = [...outagesBeginningIn(run, phase), ...abortedStarts(context)];
  const statuses = statusesAt(cluster, run, phase.stop);
  const stopped = subjectsIn(cluster, newOutages).flatMap((subject) =>
    downSubjectsOf(cluster, run, subject, phase.stop),
  );
  const pauses = pausesAt(run, phase.stop).filter(({ id }) => id >= phase.episode.first);
  if (pauses.length > 0) {
    const paused = new Set(pauses.map(({ subject }) => subjectKey(subject)));
    const others = stopped.filter((one) => !paused.has(subjectKey(one)));
    return describePauses(cluster, pauses) + (others.length > 0 ? ` ${withVerb(others, 'stops', 'stop')}.` : '');
  }
  if (stopped.length === 0) return undefined;
  const reasons = stopped.map((subject) => statuses.of(subject)?.reason);
  if (reasons.every((reason) => reason === 'no_storage') && run.events[phase.stop - 1]?.details?.rule === 'held-io')
    return `${withVerb(stopped, 'waits', 'wait')} for storage.`;
  const isCutOff = newOutages.every(
    ({ subject, reason }) => reason === 'cut_off' || statuses.of(subject)?.reason === 'cut_off',
  );
  if (isCutOff) return `${withVerb(stopped, 'is', 'are')} cut off from clients.`;
  const byExtent = groupBy(stopped, (subject) => statuses.of(subject)?.service === 'partial');
  return paragraph(
    ...[...byExtent].map(([isPartial, some]) => `${withVerb(some, 'stops', 'stop')}${isPartial ? ' in part' : ''}.`),
  );
}

function isResumption({ kind, from, to }: TraceEvent): boolean {
  return kind === 'node' && from === 'paused' && to === 'up';
}

/** Returns the first effect of an action, or all nodes that lose power with a site or rack; undefined if the headline says it. */
function describeEffect(action: TraceEvent, events: readonly TraceEvent[]): string | undefined {
  if (isDriveAction(formOf(action))) return describeDriveEffect(events) || undefined;
  const effects = events.filter(({ cause }) => cause === action.id);
  const off = effects.filter(({ code }) => code === 'lost_power');
  if (off.length > 1) return `${formatSome(off.map(({ subject }) => subject.name))} lose power.`;
  const [effect] = effects;
  if (formOf(action) === 'fail resource' && effect?.to === 'failed') return undefined;
  if (effect?.code === 'draining') return 'Its roles move to other nodes.';
  if (effect?.kind === 'node' && effect.to === 'paused' && formOf(action) === 'pause node')
    return 'It accepts no further roles.';
  if (effect && isResumption(effect)) return 'It accepts roles again.';
  return effect && `${effect.text}.`;
}

function describeActionPhase(context: Context): PhaseWords {
  const { cluster, run, events, isSingle } = context;
  const actions = events.filter(({ kind }) => kind === 'action');
  const [action] = actions;
  if (!action && events.some((event) => isRebalancing(run, event))) return describeRebalancing(events);
  if (!action) return { label: 'Start', state: 'pending', headline: 'The cluster starts', sentence: '' };
  const refused = runResult(cluster, run).refused.find((one) => actions.includes(one.action));
  if (refused && actions.length === 1)
    return {
      label: 'Refused',
      state: 'warning',
      headline: describeRefused(action),
      sentence: `${refused.refusal.text}.`,
    };
  const state = verbOf(action)?.[1] ?? 'pending';
  const effect = actions.length > 1 ? undefined : describeEffect(action, events);
  const headline = describeAll(actions, runResult(cluster, run));
  const label = actions.length > 1 ? countOf(actions.length, 'action') : headline;
  return {
    label: isSingle && state === 'failed' ? 'Fails' : label,
    state,
    headline,
    sentence: [effect, refused && `${refused.refusal.text}.`, describeLosses(context)]
      .filter((part) => part !== undefined)
      .join(' '),
  };
}

function isHostMembership({ kind, subject }: TraceEvent): boolean {
  return kind === 'membership' && subject.kind === 'node' && subject.cluster === undefined;
}

function describeDetection(context: Context): PhaseWords {
  const { events } = context;
  const removed = events.filter(isHostMembership).map(({ subject }) => subject.name);
  const owners = events.filter(({ kind, node, to }) => kind === 'disk' && node !== undefined && to === undefined);
  const first = events.find(({ kind }) => kind !== 'action');
  const takeovers = [...groupBy(owners, ({ node = '' }) => node)].map(
    ([node, disks]) => `${node} takes ${formatList(disks.map(({ subject }) => subject.name))}`,
  );
  const isFirstTitle = first !== undefined && fitsHeadline(first.text) && !events.some(isClusterStop);
  const change = isFirstTitle ? first.text : 'The cluster reacts';
  const reaction = events.some(isClusterStop) ? 'The cluster stops' : change;
  const parts = [
    removed.length === 0 && first && !isFirstTitle ? `${first.text}.` : undefined,
    describeGuestStops(context.run, events),
    owners.length > 0 && owners.length <= 2 ? `${formatList(takeovers)}.` : undefined,
    ...events
      .filter(isNewPrimary)
      .slice(0, 2)
      .map((event) => (event === first ? undefined : `${event.text}.`)),
    describeLosses(context),
  ];
  const gone = [...new Set(removed)];
  return {
    label: 'Detected',
    state: 'isolated',
    headline: gone.length > 0 ? `The heartbeats of ${formatSome(gone, 2)} are missed` : reaction,
    sentence: parts.filter((part) => part !== undefined).join(' '),
  };
}

/** Returns the node that the cluster has waited for, if the event ends a resiliency period. */
function awaitedNode({ events }: Run, id: number): string | undefined {
  const cause = events[(events[id - 1]?.cause ?? 0) - 1];
  return cause?.details?.resiliency_period_ms === undefined ? undefined : cause.subject.name;
}

/** A wait is explained by the event that has begun it. */
function describeWait(context: Context): PhaseWords {
  const { run, phase } = context;
  const length = lengthOfWait(context);
  const time = length === waitBefore(run, phase.first) ? length : `another ${length}`;
  const node = awaitedNode(run, phase.first);
  const end = eventOf(run.events, phase.first);
  const cause = eventOf(run.events, end?.cause ?? 0);
  const reason = cause && cause.kind !== 'action' ? `${cause.text}.` : '';
  const isDevice = end?.to === 'up' && (end.subject.kind === 'switch' || end.subject.kind === 'server');
  return {
    label: 'Waits',
    state: 'queued',
    headline: isDevice ? `${end.subject.name} is starting` : `The cluster waits for ${time}`,
    sentence: node === undefined ? reason : `${node} may only have lost its network.`,
  };
}

/** Returns the last node that some events give each role, by its name. */
function newOwners(events: readonly TraceEvent[]): ReadonlyMap<string, string> {
  const ownerIn = ({ changes, node }: TraceEvent) =>
    String(changes.find(({ property }) => property === 'owner')?.after ?? node);
  return new Map(events.filter(isMove).map((event) => [event.subject.name, ownerIn(event)]));
}

function describeOwners(owners: ReadonlyMap<string, string>, verb: readonly [string, string]): string {
  const targets = [...new Set(owners.values())];
  const [one, other] = [...owners];
  if (one && other && owners.size === 2 && targets.length === 2) {
    return `${one[0]} ${verb[0]} to ${one[1]}, ${other[0]} to ${other[1]}`;
  }
  const where = targets.length > 2 ? countOf(targets.length, 'node') : formatList(targets);
  return `${withVerb(
    [...owners.keys()].map((name) => subjectOf('group', name)),
    ...verb,
  )} to ${where}`;
}

/** Says where the roles go first that end on another node; undefined if there are none. */
function describeFirstOwners(moves: readonly TraceEvent[], verb: readonly [string, string]): string | undefined {
  const last = newOwners(moves);
  const first = new Map([...last, ...newOwners(moves.toReversed())]);
  const left = new Map([...first].filter(([name, node]) => last.get(name) !== node));
  return left.size > 0 ? `At first, ${describeOwners(left, verb)}.` : undefined;
}

function describeRebalancing(events: readonly TraceEvent[]): PhaseWords {
  const sentence = `${describeOwners(newOwners(events), ['moves', 'move'])}.`;
  return { label: 'Rebalances', state: 'pending', headline: 'The cluster rebalances its roles', sentence };
}

/** Checks for a move by an order, a drain or its end. The headlines already say all that its event does. */
function isOrderedMove({ events }: Run, event: TraceEvent | undefined): boolean {
  if (event?.code !== 'placed') return false;
  const cause = eventOf(events, event.cause ?? 0);
  if (!cause) return false;
  return cause.code === 'draining' || ['move group', 'resume node'].includes(formOf(cause));
}

function describeMoves({ run, events }: Context): PhaseWords {
  const decisions = events.filter(({ kind }) => kind === 'placement');
  // A migration that the load balancer began in an earlier phase can end in this one.
  const isReaction = decisions.some((decision) => !isRebalancing(run, decision));
  const all = events.filter((event) => isMove(event) && !(isReaction && isRebalancing(run, event)));
  if (all[0] && isRebalancing(run, all[0])) return describeRebalancing(all);
  const preempted = new Set(events.filter(({ code }) => code === 'preempted').map(({ subject }) => subject.name));
  // The headline is about the roles of the host cluster that the action itself displaces.
  const direct = all.filter(({ subject }) => subject.cluster === undefined && !preempted.has(subject.name));
  const moves = direct.length > 0 ? direct : all;
  const inGuests = newOwners(direct.length > 0 ? all.filter(({ subject }) => subject.cluster !== undefined) : []);
  const [owners, placed] = [newOwners(moves), newOwners(all)];
  const unplaced = [...new Set(decisions.map(({ subject }) => subject.name))].filter((name) => !placed.has(name));
  const first = events.find(({ kind }) => kind !== 'action');
  if (owners.size === 0) {
    const starting = events.filter(({ to }) => to === 'online_pending').map(({ subject }) => subject.name);
    const isRestart = starting.length > 0;
    const roles = events
      .filter(({ kind, to }) => kind === 'group' && to === 'pending')
      .map(({ subject }) => subject.name);
    return {
      label: isRestart ? 'Starts' : 'No failover',
      state: isRestart ? 'pending' : 'failed',
      headline: isRestart
        ? `The cluster starts ${formatSome([...new Set(roles.length > 0 ? roles : starting)], 2)}`
        : `No other node takes ${formatSome(unplaced, 2)}`,
      sentence: `${first?.text ?? ''}.`,
    };
  }
  const isFailover = decisions.some(({ placement, details }) => {
    const trigger = placement?.trigger ?? details?.trigger;
    return trigger === 'node failure' || trigger === 'resource failure';
  });
  const end = eventOf(run.events, decisions[0]?.cause ?? 0);
  const awaited = end && awaitedNode(run, end.id);
  const failure = events.find(({ kind, to }) => kind === 'resource' && to === 'failed');
  const reason = failure ?? (isFailover || isOrderedMove(run, first) ? undefined : first);
  const usual = reason && `${reason.text}.`;
  const verb = isFailover ? (['fails over', 'fail over'] as const) : (['moves', 'move'] as const);
  const why = end && awaited ? `${awaited} did not come back within ${waitBefore(run, end.id)}.` : usual;
  const sentences = [
    unplaced.length > 0 ? `No other node takes ${formatSome(unplaced)}.` : why,
    describeFirstOwners(moves, verb),
    preempted.size > 0 ? `To free memory, the cluster preempts ${formatSome([...preempted])}.` : undefined,
    describeGuestStops(run, events),
    inGuests.size > 0 ? `In the guests, ${describeOwners(inGuests, ['fails over', 'fail over'])}.` : undefined,
  ];
  const label = isFailover ? 'Fails over' : 'Moves';
  return {
    label: moves.every(({ subject }) => subject.cluster !== undefined) ? 'In guests' : label,
    state: 'pending',
    headline: describeOwners(owners, verb),
    sentence: sentences.filter((one) => one !== undefined).join(' '),
  };
}

const describers: Readonly<Record<PhaseKind, (context: Context) => PhaseWords>> = {
  action: describeActionPhase,
  detected: describeDetection,
  waits: describeWait,
  moves: describeMoves,
  repairs: ({ cluster, run, phase }) => describeRepair(cluster, run, phase.first),
  outcome: ({ cluster, run, phase }) => describeOutcome(cluster, run, phase.episode.first, phase.last),
  result: ({ cluster, run }) => ({ ...describeEnd(cluster, run), label: 'Result' }),
};

/** Returns the time at which the last outage has ended, up to a time. */
function lastReturn({ outages }: Run, until_ms: number): number {
  return outages.reduce((last, { to_ms }) => (to_ms !== null && to_ms <= until_ms ? Math.max(last, to_ms) : last), 0);
}

/** If everything was back before the last action, a phase only shows the end of what that action has started. */
function labelOfPhase({ run, phase }: Context, { label }: PhaseWords): string {
  if (label !== 'Available') return label;
  const back_ms = lastReturn(run, timeOf(run, phase.stop));
  const wasBack = run.outages.every(({ to_ms, ended }) => to_ms !== back_ms || (ended ?? 0) < phase.episode.first);
  return wasBack ? 'Still available' : label;
}

/** Returns the time at which what the label says begins to happen. */
function timeOfLabel({ run, phase, events }: Context, label: string): number | undefined {
  if (phase.kind === 'detected') return (events.find(isHostMembership) ?? events[0])?.time_ms;
  if (phase.kind === 'moves') return events.find(isOwnerChange)?.time_ms;
  if (label === 'Stops') return run.events.findLast((event) => event.id <= phase.stop && isClusterStop(event))?.time_ms;
  return label === 'Available' ? lastReturn(run, timeOf(run, phase.stop)) : undefined;
}

/** Formats the time of the stop, with `by` if what the label says has begun earlier. A wait has its length instead. */
function formatTimeOfPhase(context: Context, label: string): string {
  const { run, phase } = context;
  if (phase.kind === 'repairs') return `until ${formatRounded(timeOf(run, phase.first))}`;
  if (phase.waiting_ms !== undefined) return `for ${lengthOfWait(context)}`;
  if (phase.last === run.events.length && ['Stays down', 'Partly back', 'Result'].includes(label)) return 'at the end';
  const stop_ms = timeOf(run, phase.stop);
  const time = formatRounded(stop_ms);
  if (formatRounded(timeOfLabel(context, label) ?? stop_ms) !== time) return `by ${time}`;
  // After a later action, this time differs from the length of the outage in the headline.
  const isLater = run.input.actions.some(({ time_ms }) => time_ms > 0 && time_ms <= timeOf(run, phase.first - 1));
  return label === 'Still available' || (label === 'Available' && isLater) ? `at ${time}` : time;
}

/** Adds what has changed for the applications since the stop `before`. Nothing else changes in a wait, so a return is its title. */
function withApplications({ cluster, run, phase }: Context, before: number, words: PhaseWords): PhaseWords {
  const down = describeApplicationsSince(cluster, run, before, phase.stop);
  const back = phase.kind === 'outcome' ? '' : describeApplicationsBack(cluster, run, before, phase.stop);
  if (back && phase.waiting_ms !== undefined)
    return { ...words, headline: back, sentence: paragraph(down, `${words.headline}.`, words.sentence) };
  return { ...words, sentence: paragraph(back && `${back}.`, down, words.sentence) };
}

/** Returns the phases of a run in words. The last one is the result of the whole run. */
export function describePhases(
  cluster: Cluster,
  run: Run,
  { namesApplications = true } = {},
): readonly Omit<PhaseView, 'decisions'>[] {
  const phases = phasesOf(run);
  const isSingle = phases[0]?.episode === phases.at(-1)?.episode;
  return phases.map((phase, index) => {
    const { kind, first, last, stop } = phase;
    const previous = phases[index - 1];
    const context = { cluster, run, phase, previous, events: run.events.slice(first - 1, stop), isSingle };
    const result = index === phases.length - 1 ? describeEnd(cluster, run) : undefined;
    // A last phase that is not an outcome keeps its label, such as that of its action.
    const own = result && kind === 'outcome' ? result : describers[kind](context);
    const label = labelOfPhase(context, own);
    const when = formatTimeOfPhase(context, label);
    const before = previous?.stop ?? 0;
    const words = result ?? (namesApplications ? withApplications(context, before, own) : own);
    const votes = (kind === 'detected' ? describeVotes : describeDynamicQuorum)(cluster, run, before, stop);
    return {
      ...words,
      sentence: paragraph(words.sentence, votes),
      label,
      when,
      first,
      last,
      stop,
      isWaiting: phase.waiting_ms !== undefined,
    };
  });
}
