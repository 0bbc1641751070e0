/** Holds the result of a run, and the reasons that the engine records, against the states of the run. */
import { servicesOf } from '../../../src/analysis/failures/services';
import { runResult } from '../../../src/analysis/result/result';
import { scenarioStatements } from '../../../src/analysis/result/scenario';
import { verdictForRun } from '../../../src/analysis/result/verdict';
import type { Cluster } from '../../../src/model/cluster';
import type { Application } from '../../../src/model/elements';
import { scenarioQuestionViews } from '../../../src/presentation/questions/scenarios';
import { runRemedies } from '../../../src/presentation/remedies/run';
import { describeResult } from '../../../src/presentation/result/headline';
import { applicationsOffByDesign } from '../../../src/run/applications';
import { historyOf } from '../../../src/run/history';
import { observedState } from '../../../src/run/observed';
import { isAvailable } from '../../../src/run/outages';
import { candidatesOf } from '../../../src/run/placements';
import { endState, type ClusterState } from '../../../src/run/state';
import { eventOf, type Outage, type Run, type Subject, type TraceEvent } from '../../../src/run/trace';
import type { WaitReason } from '../../../src/run/waits';
import { runToEnd } from '../../../src/util/slices';
import { unexplainedOutages } from '../../simulation/every-run';
import { remediesIn } from '../../support/remedies';
import { runOf } from '../../support/result';
import { holds, mentions, none, same } from '../law';
import type { Sample } from '../sample';

function outagesOf({ outages }: Run, { kind, name }: Subject): readonly Outage[] {
  return outages.filter(({ subject }) => subject.kind === kind && subject.name === name);
}

function isDownAtEnd(run: Run, subject: Subject): boolean {
  return outagesOf(run, subject).some(({ to_ms }) => to_ms === null);
}

function stateAt(run: Run, time_ms: number): ClusterState {
  return historyOf(run).at(run.events.findLastIndex((event) => event.time_ms <= time_ms) + 1);
}

function namesOf(elements: readonly { readonly name: string }[]): readonly string[] {
  return elements.map(({ name }) => name).toSorted();
}

export function* everyOutageHasAReasonAndEveryEventACode({ run }: Sample) {
  const miscoded = run().events.filter(
    ({ kind, code, action }) => code === 'unknown' || (kind === 'action') !== (action !== undefined),
  );
  yield none('outages without a reason', unexplainedOutages(run()));
  yield none(
    'events without their code',
    miscoded.map(({ text }) => text),
  );
}

/** Checks the last reason of an outage that does not end, as far as the run shows it. */
function isConfirmed(cluster: Cluster, run: Run, { subject, from_ms, waits }: Outage): boolean {
  const end = endState(run);
  const { why, event } = waits.at(-1) ?? {};
  const machine = cluster.virtualMachines.get(subject.name.toLowerCase());
  const group = cluster.groups.get(machine?.group ?? subject.name.toLowerCase());
  const isRunning = end.get('cluster', cluster.name, 'state') === 'running';
  const status = end.get('group', group?.name ?? '', 'status');
  const wasRefused = run.events.some(
    (refusal) =>
      refusal.details?.reason === why || candidatesOf(refusal).some(({ rejected_by }) => rejected_by === why),
  );
  const hadConflict = run.events.some(({ changes }) => changes.some(({ after }) => after === 'anti_affinity_conflict'));
  const facts: Partial<Record<WaitReason, boolean>> = {
    threshold: wasRefused,
    affinity: wasRefused || hadConflict || from_ms === 0,
    quorum: !isRunning,
    guest_quorum: end.get('guest_cluster', subject.name, 'state') === 'stopped',
    not_clustered: end.get('node', machine?.values.host?.name ?? '', 'state') === 'down',
    preempted: isRunning && (status === 'queued' || status === 'anti_affinity_conflict'),
    stopped: eventOf(run.events, event ?? 0)?.kind === 'action',
    no_auto_start: subject.kind === 'guest_cluster' || group?.values.priority === why,
    paused:
      run.events.some(({ to }) => to === 'paused') || cluster.nodes.all.some(({ values }) => values.state === why),
  };
  return why !== undefined && facts[why] !== false;
}

export function* theEndStateConfirmsWhySomethingStaysDown({ cluster, run }: Sample) {
  for (const outage of run().outages.filter(({ to_ms }) => to_ms === null))
    yield holds(`${outage.subject.name} waits for ${outage.waits.at(-1)?.why}`, isConfirmed(cluster, run(), outage));
}

/** Returns every owner that a role has in one instant. */
function ownersAt(run: Run, role: string, time_ms: number): readonly unknown[] {
  const states = run.events.filter((event) => event.time_ms === time_ms).map(({ id }) => historyOf(run).at(id));
  return [stateAt(run, time_ms), ...states].map((state) => state.get('group', role, 'owner'));
}

export function* theRunConfirmsHowAnOutageEnded(sample: Sample) {
  const run = sample.run();
  const { affected, reasonOf } = runResult(sample.cluster, run);
  const refused = run.events.filter(({ code }) => code === 'refused').map(({ cause }) => cause);
  for (const interrupted of affected) {
    const { subject, service, outages } = interrupted;
    const reason = reasonOf(interrupted);
    if (reason.kind === 'stopped')
      yield holds(`${reason.action.text} was carried out`, !refused.includes(reason.action.id));
    if (reason.kind !== 'interrupted') continue;
    const { awaitedAction, movedTo } = reason;
    const isDuring = ({ time_ms }: TraceEvent): boolean =>
      outages.some(({ from_ms, to_ms }) => from_ms < time_ms && time_ms <= (to_ms ?? 0));
    if (awaitedAction) yield holds(`${subject.name} was down until ${awaitedAction.text}`, isDuring(awaitedAction));
    const role = service?.group?.name;
    if (role === undefined) continue;
    const endsThere = ({ from_ms, to_ms }: Outage): boolean =>
      ownersAt(run, role, to_ms ?? 0).includes(movedTo ?? stateAt(run, from_ms - 1).get('group', role, 'owner'));
    yield holds(`${subject.name} is back on ${movedTo ?? 'its node'}`, outages.some(endsThere));
  }
}

function applicationsDownIn(cluster: Cluster, run: Run): readonly Application[] {
  const staysOffByDesign = (application: Application): boolean =>
    applicationsOffByDesign(cluster).has(application.name) &&
    outagesOf(run, application).some(({ from_ms, to_ms }) => from_ms === 0 && to_ms === null);
  return cluster.applications.all.filter(
    (application) => observedState(cluster, endState(run), application) === 'down' && !staysOffByDesign(application),
  );
}

export function* aResultIsRedExactlyIfSomethingStaysDown(sample: Sample) {
  const { cluster } = sample;
  const run = sample.run();
  const { mark, headline } = describeResult(cluster, run);
  const down = servicesOf(cluster).filter((service) => isDownAtEnd(run, service));
  const applications = applicationsDownIn(cluster, run);
  const isStopped = endState(run).get('cluster', cluster.name, 'state') === 'stopped';
  const isWorkloadDown = run.outages.some(({ subject, to_ms }) => subject.kind === 'workload' && to_ms === null);
  yield same('the result is red', mark === 'red', down.length + applications.length > 0 || isStopped || isWorkloadDown);
  yield same('down', namesOf(runResult(cluster, run).down.flatMap(({ service }) => service ?? [])), namesOf(down));
  for (const { name } of applications) yield mentions(headline, name);
}

export function* aGreenResultHasNoRefusalForceOrLoss(sample: Sample) {
  const { cluster } = sample;
  const run = sample.run();
  const { outcome, concerns } = runResult(cluster, run);
  const mayLoseData = run.events.some(({ details }) => details?.may_lose_data === true);
  yield same('data may be lost', concerns.includes('data_loss'), mayLoseData);
  if (verdictForRun(cluster, run).mark !== 'green') return;
  const isRefusal = ({ code, cause, details }: TraceEvent): boolean => {
    const form = eventOf(run.events, cause ?? 0)?.action?.phrase.form;
    return form !== undefined && (details?.refused === true || (form === 'move group' && code === 'not_placed'));
  };
  const offline = servicesOf(cluster).filter((service) => observedState(cluster, endState(run), service) !== 'online');
  yield none(
    'refused',
    run.events.filter(isRefusal).map(({ text }) => text),
  );
  yield holds('nothing is forced', !run.input.actions.some(({ phrase }) => phrase.verb === 'force'));
  yield none('data at risk', outcome.dataAtRisk);
  yield none('not online', namesOf(offline));
}

function runWith({ text }: Sample, statements: readonly string[]): Run {
  return runOf(text, statements.join(';'))[1];
}

export function* onlineWithinFollowsTheOutages(sample: Sample) {
  const services = servicesOf(sample.cluster);
  const period_s = sample.pick([10, 60, 600], 0);
  const lines = services.map(
    ({ kind, name }) =>
      `expect ${kind} "${name}" ${kind.endsWith('cluster') ? 'serving' : 'online'} within ${period_s}s`,
  );
  const run = runWith(sample, [...sample.actions(), ...lines]);
  const start_ms = run.input.actions.at(-1)?.time_ms ?? 0;
  const end_ms = start_ms + period_s * 1000;
  const before = start_ms > 0 ? stateAt(run, start_ms - 1) : run.initial;
  for (const [index, service] of services.entries()) {
    const { text = '', passed } = run.verdicts[index] ?? {};
    const during = outagesOf(run, service).filter(
      ({ from_ms, to_ms }) => from_ms <= end_ms && (to_ms ?? Infinity) > start_ms,
    );
    const wasUp =
      isAvailable(before.get(service.kind, service.name, 'state')) &&
      during.every(({ from_ms }) => from_ms >= start_ms);
    const isBooting = stateAt(run, end_ms).get('virtual_machine', service.name, 'state') === 'starting';
    const isDownInTheEnd = during.some(({ to_ms }) => (to_ms ?? Infinity) > end_ms) && !isBooting;
    if (during.length === 0 && service.kind !== 'group') yield same(text, passed, true);
    if (wasUp && isDownInTheEnd) yield same(text, passed, false);
  }
}

export function* aRunBecomesAScenarioOfWhichOnlyCommentedExpectationsFail(sample: Sample) {
  const statements = scenarioStatements(sample.cluster, sample.run());
  const passing = runWith(sample, statements).verdicts.flatMap(({ passed, text }) => (passed ? `expect ${text}` : []));
  yield same(
    'passing',
    passing,
    statements.filter((line) => line.startsWith('expect') && !line.includes('#')),
  );
}

export function* aRemedyForAScenarioHelpsAsItSays(sample: Sample) {
  if (sample.isLarge()) return;
  for (const { title, mark, passes, text } of remediesIn(runRemedies(sample.design, sample.run()))) {
    const [cluster, run] = runOf(text, sample.actions().join(';'));
    const verdict = verdictForRun(cluster, run, runToEnd(scenarioQuestionViews(cluster, run)));
    yield same(title, [mark, passes], [verdict.mark, verdict.passes]);
    const downBefore = runResult(sample.cluster, sample.run()).down.length;
    yield holds(`"${title}" leaves no more down`, runResult(cluster, run).down.length <= downBefore);
  }
}
