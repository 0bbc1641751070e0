/** The result of a run in words: a headline, one sentence, and a list of what else must be known. */

import type { Outcome } from '../../analysis/failures/outcome';
import { downReasonTexts } from '../../analysis/failures/reasons';
import type { ServiceKind } from '../../analysis/failures/services';
import { namesLosingData, describeState, formatServiceCount, serviceNouns } from '../../analysis/failures/wording';
import type { Recovery } from '../../analysis/recovery/recovery';
import { siteKeepingQuorum } from '../../analysis/result/links';
import { movedRoles } from '../../analysis/result/moved';
import { runResult, type Affected, type Mark, type RunResult } from '../../analysis/result/result';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { ResultNote } from '../../protocol/result';
import { applicationsWithoutHost } from '../../run/applications';
import { historyOf } from '../../run/history';
import { lostResourcesOfPartialRole, remainingServicesOf } from '../../run/partial-roles';
import { endState } from '../../run/state';
import { downSubjectsOf } from '../../run/status/statuses';
import { locationOfSubject } from '../../run/subjects';
import { formOf, type Run, type Subject, type TraceEvent } from '../../run/trace';
import type { RuleId } from '../../simulation/rules';
import { groupBy } from '../../util/arrays';
import { capitalised, countOf, formatCount, formatList, formatSome, paragraph } from '../../util/text';
import { isClusterStop } from '../timeline/phases';
import { describeWhyUntested } from '../assumptions';
import { fittingHeadline } from '../headline-length';
import { describeUntestedApplications } from '../without-host';
import { leadWithApplications, type ResultTexts } from './applications';
import { caveatsOfRun } from './caveats';
import { describeMoved } from './moved';
import {
  describeAfterOutage,
  describeBack,
  describeInterrupted,
  describeLackingMemory,
  describeLostResources,
  reasonsOfDown,
  describeStopCause,
} from './reasons';
import {
  describeAsynchronousPrimaries,
  describeLosses,
  describeOnlyCopies,
  describeOutdatedReplicas,
  describeResumed,
  describeSteps,
  describeWaits,
  isForcedWithoutOutage,
} from './recovered';

interface ResultWords extends ResultTexts {
  readonly mark: Mark;
  /** What the headline and the sentence have no space for. */
  readonly notes: readonly ResultNote[];
}

/** Maximum number of notes of one kind. */
const maxNotes = 5;

/** Returns `A`, `A and B`, `12 VMs` or `3 roles and 1 workload`. */
function formatSubjects(subjects: readonly Subject[], maxNames = 2): string {
  if (subjects.length <= maxNames) return formatList(subjects.map(({ name }) => name));
  const services = subjects.filter((one): one is Subject & { kind: ServiceKind } => one.kind in serviceNouns);
  const workloads = subjects.length - services.length;
  return formatList([
    ...(services.length > 0 ? [formatServiceCount(services, 'VM')] : []),
    ...(workloads > 0 ? [formatCount(workloads, 'workload')] : []),
  ]);
}

export function formatAffected(affected: readonly Affected[]): string {
  return formatSubjects(affected.map(({ subject }) => subject));
}

/** Returns `A stops`, `A and B stop` or `12 VMs stop`. */
export function withVerb(subjects: readonly Subject[], singular: string, plural: string): string {
  return `${formatSubjects(subjects)} ${subjects.length === 1 ? singular : plural}`;
}

function namesOf(affected: readonly Affected[]): string {
  return formatSome(affected.map(({ subject }) => subject.name));
}

/** Returns the nodes and the witness whose votes the cluster lacked when it stopped. */
function missingVotes(cluster: Cluster, run: Run, stop: TraceEvent): readonly string[] {
  const state = historyOf(run).at(stop.id - 1);
  const isGone = (name: string): boolean =>
    state.get('node', name, 'state') === 'down' || state.get('node', name, 'present') === false;
  // Dynamic quorum has taken the votes of nodes that left earlier.
  const hasVote = (name: string): boolean => state.get('node', name, 'votes') !== 0;
  const nodes = cluster.nodes.all.filter(
    ({ name, values }) => values.node_weight !== 0 && hasVote(name) && isGone(name),
  );
  const witness = cluster.quorum?.values.witness?.text;
  const isWitnessGone =
    witness !== undefined &&
    state.get('witness', witness, 'state') === 'failed' &&
    state.get('witness', witness, 'votes') !== 0;
  return [...(isWitnessGone ? ['the witness'] : []), ...nodes.map(({ name }) => name)];
}

const domainRules: ReadonlySet<unknown> = new Set<RuleId>(['needs-domain', 'witness-needs-domain']);

/** Describes the event at which the cluster lost quorum. `down` says what is down with it; it can be empty. */
export function describeStop(cluster: Cluster, run: Run, stop: TraceEvent, down: string, last = Infinity): ResultTexts {
  const { votes, present, needed } = stop.details ?? {};
  const isCounted = typeof votes === 'number' && typeof present === 'number' && typeof needed === 'number';
  const missing = missingVotes(cluster, run, stop);
  const lacksDomain = run.events.some(
    ({ id, kind, details }) => id > stop.id && id <= last && kind === 'node' && domainRules.has(details?.rule),
  );
  const wouldSuffice = !isCounted || present + missing.length >= needed;
  const sentences = [
    missing.length > 0 && wouldSuffice
      ? `Without the ${missing.length === 1 ? 'vote' : 'votes'} of ${formatSome(missing)}, it has no quorum`
      : 'The nodes cannot communicate, and no partition has enough votes',
    ...(lacksDomain ? ['It cannot form again without a domain controller'] : []),
    ...(down === '' ? [] : [down]),
  ];
  return {
    label: 'Stops',
    headline: isCounted ? `The cluster stopped: ${present} of ${countOf(votes, 'vote')}, ${needed} needed` : stop.text,
    sentence: `${sentences.join('. ')}.`,
  };
}

/** Something that keeps a result from being green: `brief` ends a headline, `text` is a sentence. */
interface Caution {
  readonly brief: string;
  readonly text: string;
  readonly isAboutUntested?: true;
}

/** Says which action was refused, and why. */
export function describeRefusal({ action, refusal }: RunResult['refused'][number]): string {
  return `“${action.text}” was refused. ${refusal.text}.`;
}

/** Returns the cautions about the events from `first` to `last`, the most serious first. */
export function cautionsIn(cluster: Cluster, run: Run, first = 1, last = Infinity): readonly Caution[] {
  const result = runResult(cluster, run);
  const isIn = ({ id }: TraceEvent): boolean => first <= id && id <= last;
  const losses = result.dataLoss.filter(isIn);
  const refused = result.refused.filter(({ action }) => isIn(action));
  const steps = result.recoverySteps.filter(isIn);
  const isForced = steps.some((step) => formOf(step) === 'force quorum');
  const otherSteps = isForcedWithoutOutage(run, steps) ? 'a failover was forced' : 'an administrator had to step in';
  return [
    ...(losses.length === 0
      ? []
      : [{ brief: 'data may be lost', text: describeLosses(cluster, run, losses, steps.length > 0) }]),
    ...refused.slice(0, maxNotes).map((one) => ({
      brief: `${refused.length === 1 ? 'an action was' : `${refused.length} actions were`} refused`,
      text: describeRefusal(one),
    })),
    ...(steps.length === 0
      ? []
      : [
          {
            brief: isForced ? 'quorum had to be forced' : otherSteps,
            text: describeSteps(run, steps),
          },
        ]),
  ];
}

function describeFailedExpectations({ verdicts }: Run, { failedExpectations }: RunResult): string {
  return `${verdicts.length === 1 ? 'the expectation' : `${failedExpectations} of ${verdicts.length} expectations`} failed`;
}

/** Names who may lose data, unless that is just what has failed over. */
function describeLosingData(outcome: Outcome): readonly string[] {
  const names = namesLosingData(outcome);
  const isKnown = names.every((name) => outcome.dataAtRisk.includes(name));
  return isKnown ? [] : [`${describeState('data', formatSome(names, maxNotes), names.length)}.`];
}

function cautionsBesideMachines({ besideMachines }: RunResult): readonly Caution[] {
  if (besideMachines.length === 0) return [];
  const down = besideMachines.filter(({ outage_ms }) => outage_ms === Infinity);
  const names = (down.length > 0 ? down : besideMachines).map(({ name }) => name);
  const who = formatSome(names, 2);
  const brief = down.length > 0 ? describeState('down', who, names.length) : `${who} stopped for a time`;
  const text = `The outage of ${who} is not counted, because only the virtual machines of a role are tested. Give other services a role of their own.`;
  return [{ brief, text }];
}

function cautionsOfRun(cluster: Cluster, run: Run, result: RunResult): readonly Caution[] {
  const { untested } = result.outcome;
  const late = result.downAtStart.map(({ subject }) => subject);
  const limit = run.bounded ? 'at the maximum number of events' : `after ${formatRounded(run.end_ms)}`;
  const failed = run.verdicts.find(({ passed }) => !passed);
  const brief = describeFailedExpectations(run, result);
  const [withoutHost, notTested = ''] = describeUntestedApplications(cluster);
  return [
    ...cautionsIn(cluster, run),
    ...[...describeLosingData(result.outcome), ...describeResumed(run, result.dataLoss)].map((text) => ({
      brief: 'data may be lost',
      text,
    })),
    ...(untested
      ? [{ brief: 'a failure is not tested', text: describeWhyUntested(untested), isAboutUntested: true as const }]
      : []),
    ...cautionsBesideMachines(result),
    ...(withoutHost ? [{ brief: notTested, text: `${withoutHost}. Expectations count such a VM as off.` }] : []),
    ...(late.length > 0
      ? [{ brief: 'not everything ran at the start', text: `${withVerb(late, 'is', 'are')} down before any failure.` }]
      : []),
    ...(result.isCutShort
      ? [{ brief: 'the run is incomplete', text: `The run was stopped ${limit}. More would have happened.` }]
      : []),
    ...(failed ? [{ brief, text: `Expected ${failed.text}, but found: ${failed.detail}.` }] : []),
  ];
}

/** Says why services stay down: one sentence for each reason. */
function whyDown(run: Run, result: RunResult): readonly string[] {
  const byReason = reasonsOfDown(run, result);
  const isNamed = byReason.length === 1 && result.down.length <= 2;
  return byReason.map(([why, some]) => {
    const reason = why + describeLackingMemory(result, some);
    return isNamed ? `${capitalised(reason)}.` : `${namesOf(some)}: ${reason}.`;
  });
}

/** Ends the headline of a result for which there are steps. */
function describeHelp(recovery: Recovery | undefined): string {
  if (!recovery) return '';
  const { restores, staysDown } = recovery;
  return staysDown.length === 0
    ? ' until an administrator acts'
    : `; an administrator can bring back ${formatSubjects(restores)}`;
}

/** `brief`: the headline without what an administrator can do, and with a count for several names. */
function describeRed(
  cluster: Cluster,
  run: Run,
  result: RunResult,
  recovery: Recovery | undefined,
): ResultTexts & { readonly more: readonly string[]; readonly brief: string } {
  const { down, isClusterRunning } = result;
  const stop = isClusterRunning ? undefined : run.events.findLast(isClusterStop);
  const isOpen = down.some((one) => result.reasonOf(one).kind === 'open');
  const named = down.flatMap(({ subject }) => downSubjectsOf(cluster, run, subject));
  // A count is one of services, as in every verdict.
  const subjects = named.length <= 2 ? named : down.map(({ subject }) => subject);
  const lostOf = (subject: Subject): readonly string[] => lostResourcesOfPartialRole(cluster, run, subject);
  const byState = groupBy(subjects, (subject) => (lostOf(subject).length > 0 ? 'partial' : 'down'));
  const describeDown = (maxNames: number): string =>
    isOpen
      ? `${formatSubjects(subjects, maxNames)} ${subjects.length === 1 ? 'is' : 'are'} still down at ${formatRounded(run.end_ms)}`
      : [...byState]
          .sort(([one], [other]) => (one < other ? -1 : 1))
          .map(([state, some]) => describeState(state, formatSubjects(some, maxNames), some.length))
          .join(', and ');
  const remaining = subjects.flatMap((subject) => remainingServicesOf(cluster, run, subject));
  const [start, end] = [describeDown(2), describeLostResources(subjects.flatMap(lostOf)) + describeHelp(recovery)];
  const headline = isOpen ? start : fittingHeadline(start + describeAfterOutage(remaining) + end, start + end);
  const brief = describeDown(1);
  if (stop) {
    const words = describeStop(cluster, run, stop, down.length > 0 && !recovery ? headline : '');
    const cause = describeStopCause(result);
    return recovery
      ? { ...words, headline, brief, sentence: paragraph(`${words.headline}.`, cause), more: [] }
      : { ...words, brief: 'The cluster stopped', sentence: paragraph(cause, words.sentence), more: [] };
  }
  if (down.length === 0) {
    const sentence = `${capitalised(downReasonTexts.quorum)}.`;
    const stopped = 'The cluster is not running';
    return { label: 'Stops', headline: stopped, brief: stopped, sentence, more: [] };
  }
  const reasons = whyDown(run, result);
  const [sentence, others] = [paragraph(...reasons.slice(0, 2), describeInterrupted(remaining)), reasons.slice(2)];
  const unprotected = down.filter(({ isUnprotected }) => isUnprotected);
  const more = [
    ...others.slice(0, maxNotes),
    ...(unprotected.length > 0 ? [`Not protected: ${namesOf(unprotected)}.`] : []),
  ];
  return {
    label: isOpen ? 'Down' : byState.has('down') ? 'Stays down' : 'Partly back',
    headline,
    brief,
    sentence,
    more,
  };
}

/** Ends a headline about what stays down. The data that may be lost is named, because it can be that of another role. */
function describeAlsoLost({ dataAtRisk }: Outcome, recovery: Recovery | undefined): string {
  if (dataAtRisk.length > 0) return `, and data may be lost in ${formatSome(dataAtRisk, 2)}`;
  return recovery?.mayLoseData ? '. Data may be lost' : '';
}

/** Returns `Sales is back on DR`, or `All roles are back`. */
function describeWhereBack(cluster: Cluster, run: Run, affected: readonly Affected[]): string {
  const [only, other] = affected;
  if (!only || other) return 'All roles are back';
  const node = locationOfSubject(cluster, endState(run), only.subject);
  return `${only.subject.name} is back${typeof node === 'string' ? ` on ${node}` : ''}`;
}

/** Returns `Sales was down for 10 min`, or `DWH was down longest: 46 min`. */
function describeLongestOutage(affected: readonly Affected[], longest: Affected): string {
  const length = formatRounded(longest.outage_ms);
  const alike = affected.filter(({ outage_ms }) => formatRounded(outage_ms) === length);
  const who = `${namesOf(alike)} ${alike.length === 1 ? 'was' : 'were'}`;
  return alike.length === affected.length ? `${who} down for ${length}` : `${who} down longest: ${length}`;
}

/** If a resource fails on one node, the answer names the node to which the only interrupted role has moved. */
function nodeAfterResourceFault({ input }: Run, { affected, reasonOf }: RunResult): string | undefined {
  const [only, other] = affected;
  if (only?.outages.length !== 1 || other) return undefined;
  if (!input.actions.every(({ phrase }) => phrase.form === 'fail resource on node')) return undefined;
  const reason = reasonOf(only);
  return reason.kind === 'interrupted' ? reason.movedTo : undefined;
}

function describeServicesOfRun(cluster: Cluster, run: Run, recovery: Recovery | undefined): ResultWords {
  const result = runResult(cluster, run);
  const { mark, affected, outcome } = result;
  const cautions = cautionsOfRun(cluster, run, result);
  const moved = movedRoles(cluster, run);
  const notesOf = (some: readonly Pick<Caution, 'text'>[]) =>
    some.map(({ text }): ResultNote => ({ mark: 'amber', text }));
  if (result.down.length > 0 || !result.isClusterRunning) {
    const { more, headline, brief, ...words } = describeRed(cluster, run, result, recovery);
    const open = outcome.notTested.length > 0 ? `; ${withVerb(outcome.notTested, 'is', 'are')} not tested` : '';
    const notes = [...more.map((text): ResultNote => ({ mark: 'red', text })), ...notesOf(cautions)];
    const failed = result.failedExpectations > 0 ? `; ${describeFailedExpectations(run, result)}` : '';
    const lost = describeAlsoLost(outcome, recovery);
    const full = headline + lost + open + failed;
    // What the shorter wordings leave out is in the notes, or in the steps of an administrator.
    const end = `${open && '; not all is tested'}${lost && '. Data may be lost'}`;
    return {
      ...words,
      mark,
      headline: fittingHeadline(full, headline + failed + end, brief + failed + end, brief + end),
      sentence: paragraph(words.sentence, result.isClusterRunning && describeMoved(moved)),
      notes,
    };
  }
  const [first, ...others] = cautions;
  const back = describeBack(
    affected.map(({ subject }) => subject.name),
    affected.map(({ outages }) => outages),
    undefined,
    nodeAfterResourceFault(run, result),
  );
  const label = affected.length > 0 ? 'Available' : 'No outage';
  if (!first) {
    const sentence = affected.length > 0 ? '' : paragraph('Every role kept running.', describeMoved(moved));
    const outdated = describeOutdatedReplicas(cluster, run).slice(0, maxNotes);
    return { mark, label, headline: back, sentence, notes: notesOf(outdated.map((text) => ({ text }))) };
  }
  const words = {
    mark,
    sentence: paragraph(first.text, affected.length === 0 && describeMoved(moved)),
    notes: notesOf(others),
  };
  if (first.isAboutUntested)
    return { ...words, label: 'Not tested', headline: 'The design does not say what this failure does' };
  if (affected.length === 0 && result.besideMachines.length > 0) {
    const running = 'The virtual machines keep running';
    return {
      ...words,
      label: 'Result',
      headline: fittingHeadline(`${running}, but ${first.brief}`, `${running}, but another service stopped`),
    };
  }
  const known = affected.length === 0 && applicationsWithoutHost(cluster).length > 0 ? 'No role is interrupted' : back;
  const headline = fittingHeadline(`${known}, but ${first.brief}`, `All roles are back, but ${first.brief}`);
  const { recoverySteps, dataLoss, refused } = result;
  const [longest] = affected;
  if (recoverySteps.length === 0 || refused.length > 0 || !longest || isForcedWithoutOutage(run, recoverySteps))
    return { ...words, label, headline };
  const steps = describeSteps(run, recoverySteps);
  const copies = [...describeOnlyCopies(cluster, run), ...describeAsynchronousPrimaries(cluster, run)].slice(
    0,
    maxNotes,
  );
  return {
    mark,
    label,
    headline: dataLoss.length > 0 ? `${describeWhereBack(cluster, run, affected)}. Data may be lost` : headline,
    sentence: `${steps} ${describeLongestOutage(affected, longest)}${describeWaits(cluster, run, recoverySteps)}.`,
    notes: notesOf([...cautions.filter(({ text }) => text !== steps), ...copies.map((text) => ({ text }))]),
  };
}

/** Says in a few words why the services keep a result from being green; undefined if they do not. */
function reservationOf(cluster: Cluster, run: Run): string | undefined {
  const result = runResult(cluster, run);
  if (!result.isClusterRunning) return 'the cluster stopped';
  return result.down.length > 0
    ? describeRed(cluster, run, result, undefined).brief
    : cautionsOfRun(cluster, run, result)[0]?.brief;
}

/** Puts the result of a run into words. `recovery`: its steps, once they are known. */
export function describeResult(cluster: Cluster, run: Run, recovery?: Recovery): ResultWords {
  const words = describeServicesOfRun(cluster, run, recovery);
  const hasApplications = cluster.applications.all.length > 0;
  const texts = hasApplications
    ? leadWithApplications(cluster, run, recovery, words, reservationOf(cluster, run))
    : words;
  const site = runResult(cluster, run).isClusterRunning ? siteKeepingQuorum(cluster, run) : undefined;
  const notes = [...words.notes, ...caveatsOfRun(cluster, run).map((text): ResultNote => ({ mark: 'amber', text }))];
  return { ...words, ...texts, notes, sentence: paragraph(site && `Site ${site.name} kept quorum.`, texts.sentence) };
}
