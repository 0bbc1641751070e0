/** Checks the expectations of a scenario against a run. */

import type { Place } from '../language/declaration';
import type { ExpectTerm, ExpectTime } from '../language/tree';
import type { Cluster } from '../model/cluster';
import { durationOf, formatDuration } from '../model/duration';
import { formatState } from '../util/text';
import type { TimedExpectation } from './input';
import { createBackdater, kindsWithOutages, outagesOf, type RunRecord } from './outages';
import type { ClusterState } from './state';
import {
  findSubject,
  isInState,
  isOn,
  isOutOfReach,
  machineSubject,
  locationOfSubject,
  reachabilityOf,
  roleState,
  stateOf,
} from './subjects';
import type { StateValue, Subject } from './trace';

/** Returns the periods in which `serves` was false, for subjects without outages. */
function gapsOf(
  run: RunRecord,
  subject: Subject,
  serves: (state: ClusterState) => boolean,
): readonly { readonly from_ms: number; readonly to_ms: number | null }[] {
  const gaps: { from_ms: number; to_ms: number | null }[] = [];
  const backdate = createBackdater(run.stalls);
  for (const { from_ms, state } of run.log.periods(run.initial)) {
    const last = gaps.at(-1);
    const open = last?.to_ms === null ? last : undefined;
    if (serves(state)) {
      if (open) open.to_ms = from_ms;
    } else if (!open) gaps.push({ from_ms: Math.max(backdate(subject, from_ms), last?.to_ms ?? 0), to_ms: null });
  }
  return gaps;
}

export interface ExpectationVerdict {
  readonly text: string;
  readonly place: Place;
  readonly passed: boolean;
  /** The state that was found instead, or the time at which the expectation came true. */
  readonly detail: string;
  /** Simulated time in ms from which the verdict could not change any more. */
  readonly settled_ms: number;
  /** It held at the beginning of its period, and no longer at the end: a fault was detected in between. */
  readonly lapsed?: true;
}

/** A condition on a state, and a description of what was found. */
interface Claim {
  readonly holds: (state: ClusterState) => boolean;
  readonly describe: (state: ClusterState) => string;
}

type Judgement = Pick<ExpectationVerdict, 'passed' | 'detail' | 'settled_ms' | 'lapsed'>;

function sameName(left: unknown, right: string): boolean {
  return typeof left === 'string' && left.toLowerCase() === right.toLowerCase();
}

function describerOf(cluster: Cluster, subject: Subject): Claim['describe'] {
  return (state) => {
    const word = formatState(String(stateOf(cluster, state, subject) ?? 'unknown'));
    const place = locationOfSubject(cluster, state, subject);
    return place === null ? word : `${word} on ${String(place)}`;
  };
}

function claimOf(cluster: Cluster, term: ExpectTerm): Claim | undefined {
  if (term.kind === 'cluster') {
    const stateNow = (state: ClusterState): string => String(state.get('cluster', cluster.name, 'state'));
    return {
      holds: (state) => stateNow(state) === term.state.text,
      describe: (state) => `the cluster is ${stateNow(state)}`,
    };
  }
  if (term.kind !== 'state' && term.kind !== 'owned') return undefined;
  const subject = findSubject(cluster, term.subject);
  if (!subject) return undefined;
  if (term.kind === 'owned') {
    const ownerOf = (state: ClusterState): StateValue => locationOfSubject(cluster, state, subject);
    return {
      holds: (state) => sameName(ownerOf(state), term.by.text),
      describe: (state) => `owned by ${String(ownerOf(state) ?? 'no node')}`,
    };
  }
  const { on } = term;
  return {
    holds: (state) =>
      isInState(cluster, state, subject, term.state.text) &&
      (on === undefined || isOn(cluster, state, subject, on.text)),
    describe: describerOf(cluster, subject),
  };
}

interface Window {
  readonly from_ms: number;
  readonly to_ms: number;
}

function windowOf(time: ExpectTime | undefined, since: number, end: number): Window {
  if (!time) return { from_ms: end, to_ms: end };
  if (time.kind === 'always') return { from_ms: since, to_ms: Math.max(since, end) };
  const duration = durationOf(time.duration) ?? 0;
  return time.kind === 'at' ? { from_ms: duration, to_ms: duration } : { from_ms: since, to_ms: since + duration };
}

/** Checks a condition during the window; `wanted` is the value to look for. */
function look(run: RunRecord, { holds, describe }: Claim, window: Window, wanted: boolean): Judgement | undefined {
  for (const { from_ms, to_ms, state } of run.log.periods(run.initial)) {
    if (to_ms <= window.from_ms) continue;
    const isFound = holds(state) === wanted;
    // The first period with the wanted value decides, or else the last one of the window.
    if (!isFound && to_ms <= window.to_ms) continue;
    const until = Math.min(window.to_ms, Math.max(run.end_ms, window.from_ms));
    const settled_ms = isFound ? Math.max(from_ms, window.from_ms) : until;
    return { passed: isFound === wanted, detail: `${describe(state)} at ${formatDuration(settled_ms)}`, settled_ms };
  }
  return undefined;
}

function gapsFor(run: RunRecord, subject: Subject): readonly Window[] {
  const { cluster } = run;
  const machine = machineSubject(cluster, subject);
  const own = machine ?? (kindsWithOutages.has(subject.kind) ? subject : undefined);
  const group = subject.kind === 'group' ? cluster.groups.get(subject.name.toLowerCase()) : undefined;
  const machines = group?.resources.filter(({ kind }) => kind === 'virtual_machine') ?? [];
  const serves = (state: ClusterState): boolean => {
    if (machines.length > 0)
      return machines.every(({ name }) => state.get('virtual_machine', name, 'state') === 'serving');
    if (isOutOfReach(cluster, state, subject)) return false;
    const word = roleState(stateOf(cluster, state, subject), reachabilityOf(cluster, state, subject));
    return word === 'online' || word === 'up' || word === 'paused';
  };
  const gaps = own
    ? outagesOf(run).filter((outage) => outage.subject.kind === own.kind && outage.subject.name === own.name)
    : gapsOf(run, subject, serves);
  return gaps.map(({ from_ms, to_ms }) => ({ from_ms, to_ms: to_ms ?? Infinity }));
}

/** Returns the time in ms at which the outages, in their order, add up to `bound`. */
function timeReached(gaps: readonly { readonly from_ms: number; readonly length: number }[], bound: number): number {
  let left = bound;
  for (const { from_ms, length } of gaps) {
    if (length >= left) return from_ms + left;
    left -= length;
  }
  return 0;
}

function checkOutage(run: RunRecord, term: ExpectTerm, window: Window, cut: boolean): Judgement | undefined {
  if (term.kind !== 'outage' && term.kind !== 'no_outage') return undefined;
  const subject = findSubject(run.cluster, term.subject);
  if (!subject) return undefined;
  const end = cut ? window.to_ms : Infinity;
  const gaps = gapsFor(run, subject)
    .filter(({ from_ms }) => from_ms < end)
    .map(({ from_ms, to_ms }) => ({ from_ms, length: Math.min(to_ms, end) - from_ms }));
  const total = gaps.reduce((sum, { length }) => sum + length, 0);
  const bound = term.kind === 'no_outage' ? 0 : (durationOf(term.below) ?? 0);
  const passed = term.kind === 'no_outage' ? total === 0 : total < bound;
  const detail =
    total === Infinity ? 'out of service until the end of the run' : `out of service for ${formatDuration(total)}`;
  const settled_ms = passed ? window.to_ms : timeReached(gaps, bound);
  return { passed, detail: total === 0 ? 'no outage' : detail, settled_ms };
}

/**
 * Checks a condition `within` a time. Most faults are detected with a delay, so a condition that holds at once proves
 * little: its state at the end of the period is reported too.
 */
function checkWithin(run: RunRecord, claim: Claim, window: Window): Judgement | undefined {
  const first = look(run, claim, window, true);
  if (!first?.passed || first.settled_ms > window.from_ms) return first;
  const last = look(run, claim, { from_ms: window.to_ms, to_ms: window.to_ms }, false);
  return last?.passed === false ? { ...first, detail: `${first.detail}, but ${last.detail}`, lapsed: true } : first;
}

function checkTerm(
  run: RunRecord,
  term: ExpectTerm,
  expectation: TimedExpectation,
  cut: boolean,
): Judgement | undefined {
  const { since_ms, statement } = expectation;
  const window = windowOf(statement.time, since_ms, run.end_ms);
  const claim = claimOf(run.cluster, term);
  // Its state at the end is unknown if the run was cut off earlier.
  const isWhole = !cut || run.end_ms >= window.to_ms;
  if (claim && isWhole && statement.time?.kind === 'within') return checkWithin(run, claim, window);
  if (claim) return look(run, claim, window, statement.time?.kind !== 'always');
  const timed = statement.time !== undefined && statement.time.kind !== 'always';
  return checkOutage(run, term, window, cut || timed);
}

/**
 * Checks an expectation: within a time, at a time, always, or at the end. `cut` is true if the run ended at a given
 * time: an open outage then counts up to it, and not indefinitely.
 */
export function checkExpectations(run: RunRecord, expectation: TimedExpectation, cut: boolean): ExpectationVerdict {
  const { statement, text, place, since_ms } = expectation;
  const judgement = statement.term && checkTerm(run, statement.term, expectation, cut);
  const unknown: Judgement = { passed: false, detail: 'the design has no such element', settled_ms: since_ms };
  return { text, place, ...(judgement ?? unknown) };
}
