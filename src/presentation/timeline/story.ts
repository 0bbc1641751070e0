/** The account of a run: its title, and its phases with their labels, times and sentences. */

import { runResult, untestedSteps, type RunResult } from '../../analysis/result/result';
import type { Mark } from '../../analysis/verdict/verdict';
import { idOfSubject } from '../../diagram/subjects';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { PhaseView, RunPosition } from '../../protocol/timeline';
import { eventOf, type Run, type TraceEvent } from '../../run/trace';
import { present } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { countOf, formatSome, paragraph } from '../../util/text';
import { fitsHeadline } from '../headline-length';
import { statedResult } from '../result/headline';
import { describeAction, describeActionList, describeRefused, verbOf } from './actions';
import type { Fact, FactKind } from './fact';
import { describeFacts, groupAlikeFacts } from './fact-words';
import { factsOfPhase } from './facts';
import { isAnythingDown } from './outage-facts';
import { phasesOf, type Phase, type PhaseKind } from './phases';

function describeAll(actions: readonly TraceEvent[], { refused }: RunResult): string {
  const isRefused = (one: TraceEvent): boolean => refused.some(({ action }) => action === one);
  if (actions.some(isRefused))
    return formatSome(
      actions.map((one) => (isRefused(one) ? describeRefused(one) : describeAction(one))),
      2,
    );
  return describeActionList(actions);
}

/** Says what the actions of a run do: `HostA fails and SAN is repaired`. */
export function describeActions(cluster: Cluster, run: Run): string {
  const result = runResult(cluster, run);
  const actions = run.events.filter(({ kind }) => kind === 'action');
  const [failure, ...others] = actions.filter((action) => !result.recoverySteps.includes(action));
  const isRecovered = failure && failure === actions[0] && others.length === 0 && actions.length > 1;
  return isRecovered && !result.staysDown && result.affected.length > 0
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
  readonly facts: readonly Fact[];
}

const contextOf = memoize((phase: Phase, cluster: Cluster, run: Run): Context => {
  const phases = phasesOf(run, cluster);
  const previous = phases[phases.indexOf(phase) - 1];
  return { cluster, run, phase, previous, facts: factsOfPhase(cluster, run, phase, previous?.stop ?? 0) };
});

function contextsOf(cluster: Cluster, run: Run): readonly Context[] {
  return phasesOf(run, cluster).map((phase) => contextOf(phase, cluster, run));
}

/** Returns the ids of the elements that a step is about: those in the headline of a phase, or else that of its event. */
export function elementsOfStep(cluster: Cluster, run: Run, { step, isWaiting }: RunPosition): readonly string[] {
  const phase = phasesOf(run, cluster).find(({ last }) => step + (isWaiting === true ? 1 : 0) <= last);
  const [headlineFacts] = phase?.stop === step ? groupAlikeFacts(contextOf(phase, cluster, run).facts) : [];
  return (headlineFacts ?? present(eventOf(run.events, step))).map(({ subject }) => idOfSubject(cluster, subject));
}

/** The word in the stepper, and the state whose glyph is shown. */
type Label = readonly [label: string, state: string];

function labelOfActions({ cluster, run, phase }: Context): Label {
  const actions = run.events.slice(phase.first - 1, phase.stop).filter(({ kind }) => kind === 'action');
  const [action] = actions;
  if (!action) return ['Start', 'pending'];
  const isRefused = runResult(cluster, run).refused.some((refused) => refused.action === action);
  if (isRefused && actions.length === 1) return ['Refused', 'warning'];
  const state = verbOf(action)?.[1] ?? 'pending';
  const isOnlyEpisode = phase.episode.first === 1 && phase.episode.last === run.events.length;
  if (isOnlyEpisode && state === 'failed') return ['Fails', state];
  return [actions.length > 1 ? countOf(actions.length, 'action') : describeAction(action), state];
}

function labelOfMoves({ facts }: Context): Label {
  const has = (kind: FactKind): boolean => facts.some((fact) => fact.kind === kind);
  const moves = facts.filter(({ kind }) => kind === 'moved' || kind === 'placed');
  if (moves.length === 0) {
    if (has('notPlaced')) return ['No failover', 'failed'];
    return has('failedStart') ? ['Start fails', 'failed'] : ['Starts', 'pending'];
  }
  if (moves.every(({ subject }) => subject.cluster !== undefined)) return ['In guests', 'pending'];
  if (!has('moved')) return ['Move begins', 'pending'];
  return [moves.some(({ reason }) => reason === 'failover') ? 'Fails over' : 'Moves', 'pending'];
}

function labelOfOutcome({ cluster, run, phase }: Context): Label {
  if (isAnythingDown(cluster, run, phase.stop)) return ['Partly back', 'partial_online'];
  const isUntested = [...untestedSteps(run, cluster).values()].some((step) => step <= phase.stop);
  return isUntested ? ['Not tested', 'warning'] : ['Available', 'online'];
}

function labelOfWait({ run, phase }: Context): Label {
  const code = eventOf(run.events, phase.first)?.code;
  if (code === 'rebuilt') return ['Rebuilds', 'degraded'];
  return code === 'repaired' ? ['Repairs', 'degraded'] : ['Waits', 'queued'];
}

const labelsOfChanges: Readonly<Partial<Record<FactKind, string>>> = {
  deviceStarted: 'Restarted',
  quorumRegained: 'Forms again',
  joined: 'Rejoins',
  leftCluster: 'Leaves',
  clusterStopped: 'Stopped',
  newPrimary: 'Takes over',
  caughtUp: 'In sync',
  poolRepaired: 'In sync',
};

const labels: Readonly<Record<PhaseKind, (context: Context) => Label>> = {
  action: labelOfActions,
  detected: () => ['Detected', 'isolated'],
  stops: () => ['Stops', 'failed'],
  waits: labelOfWait,
  changes: ({ facts }) => [facts.map(({ kind }) => labelsOfChanges[kind]).find(Boolean) ?? 'Reacts', 'pending'],
  leaves: ({ facts }) => [facts.every(({ kind }) => kind === 'notMoved') ? 'No move' : 'Move begins', 'pending'],
  moves: labelOfMoves,
  retries: () => ['Retries', 'failed'],
  rebalances: () => ['Rebalances', 'pending'],
  outcome: labelOfOutcome,
  result: () => ['Result', 'pending'],
};

function timeOf(run: Run, id: number): number {
  return eventOf(run.events, id)?.time_ms ?? 0;
}

/** If other phases have come since a wait began, its own phase only has the rest of it. */
function lengthOfWait({ run, phase, previous }: Context): number {
  const start = eventOf(run.events, phase.first)?.cause ?? 0;
  const isRest = previous !== undefined && start < previous.first;
  return timeOf(run, phase.first) - timeOf(run, isRest ? Math.max(previous.first, previous.stop) : start);
}

/** Formats the time of a step, with `by` if the facts began earlier. A wait has its length instead. */
function formatTimeOfPhase(context: Context, step: number): string {
  const { run, phase, facts } = context;
  if (phase.kind === 'waits') return `for ${formatRounded(lengthOfWait(context))}`;
  const time = formatRounded(timeOf(run, step));
  // "Has started" is still true at a later time, and a pool can have been degraded for long.
  const timed = facts.filter(({ kind }) => kind !== 'booted' && kind !== 'degraded');
  const first_ms = timed.reduce((min, { event }) => Math.min(min, event.time_ms), timeOf(run, step));
  return formatRounded(first_ms) === time ? time : `by ${time}`;
}

type PhaseWords = Pick<PhaseView, 'label' | 'state' | 'when' | 'headline' | 'sentence'>;

function describePhase(context: Context): PhaseWords {
  const { cluster, run, phase, facts } = context;
  const [label, state] = labels[phase.kind](context);
  const sentences = describeFacts(cluster, run, facts);
  const [first, ...others] = sentences;
  const isHeadline = first !== undefined && fitsHeadline(first);
  return {
    label,
    state,
    when: formatTimeOfPhase(context, phase.stop),
    headline: isHeadline ? first : label,
    sentence: joinSentences(isHeadline ? others : sentences),
  };
}

function joinSentences(sentences: readonly string[]): string {
  return paragraph(...sentences.map((sentence) => `${sentence}.`));
}

const statesOfMarks: Readonly<Record<Mark, string>> = {
  green: 'online',
  amber: 'warning',
  red: 'failed',
  none: 'warning',
};

/** The last phase shows the result of the whole run in place of its facts. */
function describeLastPhase(context: Context): PhaseWords {
  const { cluster, run, phase } = context;
  const { mark, label, headline, sentence } = statedResult(cluster, run);
  const words = { state: statesOfMarks[mark], headline, sentence };
  const when = formatTimeOfPhase(context, phase.stop);
  if (phase.kind === 'action') return { ...words, label: labelOfActions(context)[0], when };
  if (phase.kind === 'stops') return { ...words, label, when };
  if (isAnythingDown(cluster, run, phase.stop) || run.outages.length === 0)
    return { ...words, label, when: 'at the end' };
  if (phase.kind !== 'outcome') return { ...words, label: 'Result', when: 'at the end' };
  // After a later action, this time differs from the length of the outage in the headline.
  const isLater = run.input.actions.some(({ time_ms }) => time_ms > 0);
  return { ...words, label, when: isLater ? `at ${formatRounded(timeOf(run, phase.stop))}` : when };
}

/** Returns the phases of a run as the panel and the saved page show them. */
export function describePhases(cluster: Cluster, run: Run): readonly Omit<PhaseView, 'decisions'>[] {
  return contextsOf(cluster, run).map((context) => {
    const { kind, first, last, stop } = context.phase;
    const words = last === run.events.length ? describeLastPhase(context) : describePhase(context);
    return { ...words, first, last, stop, isWaiting: kind === 'waits' };
  });
}

/** Returns the time and the facts of each phase. The count of votes is left out, because it explains a picture. */
export function runAccount(cluster: Cluster, run: Run): readonly (readonly [when: string, text: string])[] {
  return contextsOf(cluster, run).flatMap((context) => {
    const facts = context.facts.filter(({ kind }) => kind !== 'votesChanged');
    const text = joinSentences(describeFacts(cluster, run, facts));
    return text === '' ? [] : [[formatTimeOfPhase(context, facts.at(-1)?.step ?? 0), text] as const];
  });
}
