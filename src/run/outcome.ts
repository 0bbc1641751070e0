/** Checks the expectations of a scenario against a run. */

import type { ExpectTerm, ExpectTime } from '../language/tree';
import type { Cluster } from '../model/cluster';
import { durationOf, formatRounded } from '../model/duration';
import { isDiskResource, isAccessPoint } from '../model/elements';
import { findGroup } from '../model/guest-clusters';
import { machinesOf } from '../model/owners';
import { expectedSiteOf } from '../model/sites';
import { formatState } from '../util/text';
import { checkAllServices } from './all-services';
import { allOutagesOf } from './applications';
import { checkNoDataLoss } from './data-loss';
import { historyOf } from './history';
import type { RunInput, TimedExpectation } from './input';
import { observedState } from './observed';
import { gapsOf, isAvailable, isRecurring, kindsWithOutages, outageReasons, type RunRecord } from './outages';
import type { ClusterState } from './state';
import {
  findSubject,
  isInState,
  isOn,
  isOutOfReach,
  isServing,
  machineSubject,
  locationOfSubject,
  siteOfSubject,
  stateOf,
} from './subjects';
import { type ExpectationVerdict, type Run, subjectOf, type StateValue, type Subject } from './trace';

/** A condition on a state, and a description of what was found. */
interface Claim {
  readonly holds: (state: ClusterState, time_ms: number) => boolean;
  readonly describe: (state: ClusterState, time_ms: number) => string;
}

type Judgement = Pick<ExpectationVerdict, 'passed' | 'detail' | 'settled_ms' | 'lapsed' | 'firstDown' | 'neverServes'>;

function sameName(left: unknown, right: string): boolean {
  return typeof left === 'string' && left.toLowerCase() === right.toLowerCase();
}

/**
 * Returns what a subject only serves with. For a file server or share, that is the network name of its role. For a
 * network name, an address, or a disk with the name of its role, it is the role.
 */
function subjectBehind(cluster: Cluster, { kind, name }: Subject): Subject | undefined {
  const resource = kind === 'resource' ? cluster.resources.get(name.toLowerCase()) : undefined;
  const role = findGroup(cluster, resource?.group);
  if (!resource || !role) return undefined;
  if (resource.kind === 'file_server' || resource.kind === 'file_share') {
    const networkName = role.resources.find((one) => one.kind === 'network_name');
    return networkName && subjectOf('resource', networkName.name);
  }
  const standsForRole = isAccessPoint(resource) || (isDiskResource(resource) && sameName(role.name, name));
  return standsForRole ? subjectOf('group', role.name) : undefined;
}

function describerOf(cluster: Cluster, subject: Subject, expected: string, namesSite = false): Claim['describe'] {
  const machine = machineSubject(cluster, subject);
  return (state) => {
    const word = formatState(String(stateOf(cluster, state, subject) ?? 'unknown'));
    const place = locationOfSubject(cluster, state, subject);
    const inSite = namesSite ? ` in ${siteOfSubject(cluster, state, subject)?.name ?? 'no site'}` : '';
    const reported = place === null ? word : `${word} on ${String(place)}${inSite}`;
    if (expected !== 'serving' || word !== 'online' || isInState(cluster, state, subject, expected)) return reported;
    const isBooting = machine && state.get('virtual_machine', machine.name, 'state') === 'starting';
    return isBooting ? `${reported} (still booting)` : `not serving, although reported as ${reported}`;
  };
}

/** Describes a subject that serves. The cluster may have reported it as online long before. */
function describerOfServing(cluster: Cluster, subject: Subject): Claim['describe'] {
  return (state) => {
    const place = locationOfSubject(cluster, state, subject);
    return place === null ? 'serving' : `serving on ${String(place)}`;
  };
}

/** An application either serves or is down. */
function claimOfApplication(run: RunRecord, subject: Subject, expected: string): Claim {
  const gaps = gapsFor(run, subject);
  const describe: Claim['describe'] = (_, time_ms) =>
    gaps.some(({ from_ms, to_ms }) => from_ms <= time_ms && time_ms < to_ms) ? 'down' : 'serving';
  return { holds: (state, time_ms) => describe(state, time_ms) === expected, describe };
}

function claimOf(run: RunRecord, term: ExpectTerm): Claim | undefined {
  const { cluster } = run;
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
  if (subject.kind === 'application' && !on) return claimOfApplication(run, subject, term.state.text);
  const site = expectedSiteOf(cluster, term);
  const isThere = (state: ClusterState): boolean => {
    if (site) return siteOfSubject(cluster, state, subject)?.key === site.key;
    return on === undefined || (on.kind !== 'site' && isOn(cluster, state, subject, on.name.text));
  };
  const own: Claim = {
    holds: (state) => isInState(cluster, state, subject, term.state.text) && isThere(state),
    describe: describerOf(cluster, subject, term.state.text, site !== undefined),
  };
  const needed = term.state.text === 'serving' ? subjectBehind(cluster, subject) : undefined;
  if (!needed) return own;
  const describeNeeded = describerOf(cluster, needed, 'serving');
  return {
    holds: (state, time_ms) => own.holds(state, time_ms) && isServing(cluster, state, needed),
    describe: (state, time_ms) =>
      own.holds(state, time_ms) && !isServing(cluster, state, needed)
        ? `${needed.kind === 'group' ? 'role' : 'network name'} ${needed.name} is ${describeNeeded(state, time_ms)}`
        : own.describe(state, time_ms),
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
    const isFound = holds(state, from_ms) === wanted;
    // The first period with the wanted value decides, or else the last one of the window.
    if (!isFound && to_ms <= window.to_ms) continue;
    const until = Math.min(window.to_ms, Math.max(run.end_ms, window.from_ms));
    const settled_ms = isFound ? Math.max(from_ms, window.from_ms) : until;
    return {
      passed: isFound === wanted,
      detail: `${describe(state, from_ms)} at ${formatRounded(settled_ms)}`,
      settled_ms,
    };
  }
  return undefined;
}

function gapsFor(run: RunRecord, subject: Subject): readonly Window[] {
  const { cluster } = run;
  const machine = machineSubject(cluster, subject);
  const own = machine ?? (kindsWithOutages.has(subject.kind) ? subject : undefined);
  const needed = subjectBehind(cluster, subject);
  const gaps = own
    ? allOutagesOf(run).outages.filter((outage) => outage.subject.kind === own.kind && outage.subject.name === own.name)
    : gapsOf(
        run,
        [needed ?? subject],
        (state) => isServing(cluster, state, subject) && (!needed || isServing(cluster, state, needed)),
      );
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

/** What is off in the design has no outage until an action has started it. */
function neverServes({ cluster, log, initial }: RunRecord, subject: Subject): boolean {
  const { kind, name } = machineSubject(cluster, subject) ?? subject;
  if (kind !== 'virtual_machine' && kind !== 'workload') return false;
  for (const { state } of log.periods(initial)) if (isAvailable(state.get(kind, name, 'state'))) return false;
  return true;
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
  if (passed && end > run.end_ms && gaps.some((gap) => isRecurring(run, gap)))
    return { passed: false, detail: 'interrupted at every retry', settled_ms: run.end_ms };
  const detail = total === Infinity ? 'stays down' : `down for ${formatRounded(total)}`;
  const settled_ms = passed ? window.to_ms : timeReached(gaps, bound);
  if (total > 0) return { passed, detail, settled_ms };
  return { passed, detail: 'no outage', settled_ms, ...(neverServes(run, subject) && { neverServes: true }) };
}

const notAnswering = 'not answering';

/** Returns a function that checks whether some subjects are in an outage at a time, although no state shows that. */
function createStallCheck(run: RunRecord, subjects: readonly Subject[]): (time_ms: number) => boolean {
  const isOwn = (one: Subject): boolean => subjects.some(({ kind, name }) => kind === one.kind && name === one.name);
  const stalls = run.stalls.filter((stall) => stall.subjects.some(isOwn));
  // Requests that wait are only an outage if they fail in the end, or wait too long.
  const gaps = stalls.length === 0 ? [] : subjects.flatMap((subject) => gapsFor(run, subject));
  return (time_ms) => {
    const covers = ({ from_ms, to_ms }: Window): boolean => from_ms <= time_ms && time_ms < to_ms;
    return stalls.some(covers) && gaps.some(covers);
  };
}

/** Returns the claim that a subject serves and answers. */
function claimAnswering(run: RunRecord, subject: Subject, claim: Claim): Claim {
  const isStalled = createStallCheck(run, [machineSubject(run.cluster, subject) ?? subject]);
  return {
    holds: (state, time_ms) => claim.holds(state, time_ms) && !isStalled(time_ms),
    describe: (state, time_ms) => {
      const reported = claim.describe(state, time_ms);
      const isHidden = claim.holds(state, time_ms) && isStalled(time_ms);
      return isHidden ? `${notAnswering}, although reported as ${reported}` : reported;
    },
  };
}

/** Returns the virtual machine of a subject, or those of a role that are meant to run. */
function machinesOfSubject(cluster: Cluster, subject: Subject): readonly Subject[] {
  const group = subject.kind === 'group' ? cluster.groups.get(subject.name.toLowerCase()) : undefined;
  if (!group) return [machineSubject(cluster, subject) ?? []].flat();
  return machinesOf(group)
    .filter(({ values }) => values.state === 'running')
    .map(({ name }) => subjectOf('virtual_machine', name));
}

function hasBootingMachine(state: ClusterState, machines: readonly Subject[]): boolean {
  return machines.some(({ kind, name }) => state.get(kind, name, 'state') === 'starting');
}

/** Returns the claim that a subject is online or serving for its clients too, whatever the cluster still reports. */
function claimInService(run: RunRecord, subject: Subject, claim: Claim): Claim {
  const { cluster } = run;
  const machines = machinesOfSubject(cluster, subject);
  const isStalled = createStallCheck(run, [subject, ...machines]);
  const problemIn = (state: ClusterState, time_ms: number): string | undefined => {
    const states = [
      observedState(cluster, state, subject),
      ...machines.map(({ kind, name }) => state.get(kind, name, 'state')),
    ];
    if (['down', 'roles_down', 'stopped'].some((one) => states.includes(one))) return 'down';
    if (states.includes('cut_off') || isOutOfReach(cluster, state, subject)) return outageReasons.cut_off;
    return isStalled(time_ms) ? notAnswering : undefined;
  };
  return {
    holds: (state, time_ms) => claim.holds(state, time_ms) && problemIn(state, time_ms) === undefined,
    describe: (state, time_ms) => {
      const problem = claim.holds(state, time_ms) ? problemIn(state, time_ms) : undefined;
      const reported = claim.describe(state, time_ms);
      const isBooting = hasBootingMachine(state, machines);
      return problem === undefined
        ? `${reported}${isBooting && claim.holds(state, time_ms) ? ' (still booting)' : ''}`
        : `${problem}, although reported as ${reported}`;
    },
  };
}

/** Checks whether a condition holds just before the actions at a time. */
function holdsBefore({ log, initial }: RunRecord, { holds }: Claim, time_ms: number): boolean {
  if (time_ms === 0) return holds(initial, 0);
  for (const { from_ms, to_ms, state } of log.periods(initial)) if (to_ms >= time_ms) return holds(state, from_ms);
  return false;
}

/** Checks that a condition holds from some time in the window until its end, or until the next action after that time. */
function checkLasting(
  run: RunRecord,
  claim: Claim,
  window: Window,
  { actions, until_ms = Infinity }: RunInput,
): Judgement | undefined {
  const end_ms = Math.min(window.to_ms, Math.max(run.end_ms, window.from_ms));
  let held: string | undefined;
  let first: string | undefined;
  for (const { from_ms, to_ms, state } of run.log.periods(run.initial)) {
    if (to_ms <= window.from_ms) continue;
    if (held !== undefined && actions.some(({ time_ms }) => time_ms === from_ms))
      return { passed: true, detail: held, settled_ms: from_ms };
    const found = (time_ms: number): string => `${claim.describe(state, from_ms)} at ${formatRounded(time_ms)}`;
    held = claim.holds(state, from_ms) ? (held ?? found(Math.max(from_ms, window.from_ms))) : undefined;
    first ??= held;
    if (to_ms <= window.to_ms) continue;
    if (held !== undefined) return { passed: true, detail: held, settled_ms: end_ms };
    const last = found(Math.min(window.to_ms, until_ms));
    if (first === undefined) return { passed: false, detail: last, settled_ms: end_ms };
    return { passed: false, detail: `${first}, but ${last}`, settled_ms: end_ms, lapsed: true };
  }
  return undefined;
}

/** Most failures take effect with a delay, so a condition that holds already when the period begins has to last. */
function checkWithin(
  run: RunRecord,
  term: ExpectTerm,
  reported: Claim,
  window: Window,
  input: RunInput,
): Judgement | undefined {
  const isAboutService = term.kind === 'state' && isAvailable(term.state.text);
  const subject = isAboutService ? findSubject(run.cluster, term.subject) : undefined;
  const isAboutClients = term.kind === 'state' && term.state.text === 'serving';
  const needed = subject && isAboutClients ? subjectBehind(run.cluster, subject) : undefined;
  const claim = subject ? claimInService(run, needed?.kind === 'group' ? needed : subject, reported) : reported;
  const judgement = holdsBefore(run, reported, window.from_ms)
    ? checkLasting(run, claim, window, input)
    : look(run, claim, window, true);
  if (!judgement || judgement.passed) return judgement;
  const lateClaim =
    subject && isAboutClients ? { ...claim, describe: describerOfServing(run.cluster, subject) } : claim;
  const late = look(run, lateClaim, { from_ms: window.to_ms, to_ms: Infinity }, true);
  return late?.passed ? { ...judgement, detail: `${judgement.detail}, then ${late.detail}` } : judgement;
}

function checkTerm(
  run: RunRecord,
  term: ExpectTerm,
  expectation: TimedExpectation,
  input: RunInput,
  isCutOff: boolean,
): Judgement | undefined {
  const { since_ms, statement } = expectation;
  const window = windowOf(statement.time, since_ms, run.end_ms);
  if (term.kind === 'all_services') return checkAllServices(run, statement.time, window, input);
  if (term.kind === 'no_data_loss') {
    if (!('subject' in term)) return checkNoDataLoss(run, undefined);
    const subject = findSubject(run.cluster, term.subject);
    return subject && checkNoDataLoss(run, subject);
  }
  const claim = claimOf(run, term);
  if (claim && statement.time?.kind === 'within') return checkWithin(run, term, claim, window, input);
  if (claim) {
    const serving = term.kind === 'state' && term.state.text === 'serving' && findSubject(run.cluster, term.subject);
    return look(run, serving ? claimAnswering(run, serving, claim) : claim, window, statement.time?.kind !== 'always');
  }
  const timed = statement.time !== undefined && statement.time.kind !== 'always';
  return checkOutage(run, term, window, timed || isCutOff);
}

/**
 * Names an outage that `always` or `within` would not allow, but that was over before the `at` line from which they
 * count, unless another expectation is about it.
 */
function describeUncounted(
  run: RunRecord,
  { statement: { term, time }, since_ms }: TimedExpectation,
  { expectations }: RunInput,
): string | undefined {
  if (since_ms === 0 || !time || time.kind === 'at') return undefined;
  if (term?.kind !== 'state' || term.on !== undefined || !isAvailable(term.state.text)) return undefined;
  const subject = findSubject(run.cluster, term.subject);
  if (!subject) return undefined;
  const isCovered = expectations.some(({ statement: { term: other }, since_ms: from_ms }) => {
    if (other?.kind !== 'outage' && (other?.kind !== 'state' || from_ms >= since_ms)) return false;
    return findSubject(run.cluster, other.subject)?.name === subject.name;
  });
  if (isCovered) return undefined;
  const allowed_ms = time.kind === 'always' ? 0 : (durationOf(time.duration) ?? 0);
  const gap = gapsFor(run, subject).find(({ from_ms, to_ms }) => to_ms <= since_ms && to_ms - from_ms > allowed_ms);
  if (!gap) return undefined;
  return `It counts from the 'at' line above it, at ${formatRounded(since_ms)}. Before that, ${subject.name} was down for ${formatRounded(gap.to_ms - gap.from_ms)}. To test the whole run, use 'expect no outage of' or 'expect outage of … below'.`;
}

/** Except with `within`, `online` is what the cluster reports. Says so if clients could not use the subject meanwhile. */
function describeUnreported(
  run: RunRecord,
  { statement: { term, time }, since_ms }: TimedExpectation,
): string | undefined {
  if (term?.kind !== 'state' || term.state.text !== 'online' || time?.kind === 'within') return undefined;
  const subject = findSubject(run.cluster, term.subject);
  const reported = claimOf(run, term);
  if (!subject || !reported) return undefined;
  const found = look(
    run,
    claimInService(run, subject, reported),
    windowOf(time, since_ms, run.end_ms),
    time?.kind !== 'always',
  );
  if (!found || found.passed) return undefined;
  return `It only tests what the cluster reports. ${subject.name}: ${found.detail}. To test what clients get, use 'expect no outage of' or 'expect outage of … below'.`;
}

/** Returns the expectations that have passed with `online`, although a guest is still booting when their time is over. */
export function passedWhileBooting(cluster: Cluster, run: Run): readonly TimedExpectation[] {
  return run.input.expectations.filter(({ statement: { term, time }, since_ms }, index) => {
    if (term?.kind !== 'state' || term.state.text !== 'online' || !time || time.kind === 'always') return false;
    const subject = findSubject(cluster, term.subject);
    const machines = subject ? machinesOfSubject(cluster, subject) : [];
    if (machines.length === 0 || !run.verdicts[index]?.passed) return false;
    const deadline_ms = windowOf(time, since_ms, run.end_ms).to_ms;
    const step = run.events.findLastIndex(({ time_ms }) => time_ms <= deadline_ms) + 1;
    return hasBootingMachine(historyOf(run).at(step), machines);
  });
}

/** What has ended a run while more would have happened, and when. */
export interface RunLimit {
  readonly kind: 'events' | 'time';
  readonly time_ms: number;
  /** Set if every action has happened. Checks an expectation in the run without the limit. */
  readonly passesWithoutLimit?: (expectation: TimedExpectation) => boolean;
}

/** Checks whether an expectation asks about nothing later than a time at which the run is told to end. */
function isOverAt(
  { statement: { term, time }, since_ms }: TimedExpectation,
  { actions }: RunInput,
  end_ms: number,
): boolean {
  if (time) return windowOf(time, since_ms, Infinity).to_ms <= end_ms;
  const isAboutLastState = term?.kind !== 'outage' && term?.kind !== 'no_outage' && term?.kind !== 'no_data_loss';
  return isAboutLastState && actions.every(({ time_ms }) => time_ms <= end_ms);
}

/** Fails an expectation that was still open when a limit ended the run. The limit of events can end it within an instant. */
function withinLimit(judgement: Judgement, expectation: TimedExpectation, input: RunInput, limit: RunLimit): Judgement {
  const isOver = limit.kind === 'time' && isOverAt(expectation, input, limit.time_ms);
  if (isOver || judgement.settled_ms < limit.time_ms) return judgement;
  const detail = `not decided when the run reached its limit of ${limit.kind} at ${formatRounded(limit.time_ms)}`;
  return { passed: false, detail, settled_ms: limit.time_ms };
}

/** Checks an expectation: within a time, at a time, always, or at the end. */
export function checkExpectations(
  run: RunRecord,
  expectation: TimedExpectation,
  input: RunInput,
  limit: RunLimit | undefined,
): ExpectationVerdict {
  const { statement, text, place, since_ms } = expectation;
  const found = statement.term && checkTerm(run, statement.term, expectation, input, limit !== undefined);
  const isAboutWholeRun = statement.time === undefined || statement.time.kind === 'always';
  const isConfirmed = found?.passed === true && isAboutWholeRun && limit?.passesWithoutLimit?.(expectation) === true;
  const judgement = found && limit && !isConfirmed ? withinLimit(found, expectation, input, limit) : found;
  const unknown: Judgement = { passed: false, detail: 'the design has no such element', settled_ms: since_ms };
  const note = judgement?.passed
    ? (describeUnreported(run, expectation) ?? describeUncounted(run, expectation, input))
    : undefined;
  return { text, place, ...(judgement ?? unknown), ...(note !== undefined && { note }) };
}
