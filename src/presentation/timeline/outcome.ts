/** Describes the last phase after an action: the result of the run, or the state before the next action. */

import { formatApplications } from '../../analysis/failures/wording';
import { untestedSteps, type Mark } from '../../analysis/result/result';
import type { Cluster } from '../../model/cluster';
import type { PhaseView } from '../../protocol/timeline';
import { isOfApplication } from '../../run/outages';
import { firstStepOfOutage } from '../../run/status/outage-steps';
import { statusesAt } from '../../run/status/statuses';
import { subjectKey, type Outage, type Run, type Subject } from '../../run/trace';
import { groupBy } from '../../util/arrays';
import { formatSome } from '../../util/text';
import { applicationsDownAt } from '../result/applications';
import { cautionsIn } from '../result/cautions';
import { describeResult, describeStop } from '../result/headline';
import { withVerb } from '../result/subjects';
import { describeBack } from '../result/reasons';
import { isClusterStop, type Phase } from './phases';

export type PhaseWords = Pick<PhaseView, 'label' | 'state' | 'headline' | 'sentence'>;

const statesOfMarks: Readonly<Record<Mark, string>> = { green: 'online', amber: 'warning', red: 'failed' };

/** Returns the subjects of outages. A workload is left out if its virtual machine is among them. */
export function subjectsIn(cluster: Cluster, outages: readonly Outage[]): readonly Subject[] {
  const all = new Map(outages.map(({ subject }) => [subjectKey(subject), subject]));
  const machineOf = (workload: string): string =>
    cluster.virtualMachines.get(cluster.workloads.get(workload.toLowerCase())?.machine)?.name ?? '';
  return [...all.values()].filter(
    ({ kind, name }) => kind !== 'workload' || !all.has(subjectKey({ kind: 'virtual_machine', name: machineOf(name) })),
  );
}

/** Returns the outages of services that begin at the stop of a phase, without those of another action at the same time. */
export function outagesBeginningIn(run: Run, { stop, episode }: Phase): readonly Outage[] {
  const time_ms = run.events[stop - 1]?.time_ms ?? 0;
  return run.outages.filter((outage) => {
    if (outage.from_ms !== time_ms || isOfApplication(outage)) return false;
    const first = Math.max(1, firstStepOfOutage(run, outage));
    return episode.first <= first && first <= stop;
  });
}

/** Returns the result of the whole run as its last phase. */
export function describeEnd(cluster: Cluster, run: Run): PhaseWords {
  const { mark, label, headline, sentence } = describeResult(cluster, run);
  return { label, state: statesOfMarks[mark], headline, sentence };
}

/** Describes the state after the event `last`, which is not the end of the run, and the outages since the event `first`. */
export function describeOutcome(cluster: Cluster, run: Run, first: number, last: number): PhaseWords {
  const timeOf = (id: number): number => run.events[id - 1]?.time_ms ?? 0;
  const [start_ms, end_ms] = [first > 1 ? timeOf(first) : -1, timeOf(last)];
  // The next action can follow at the same time: the outages that it causes have not begun yet.
  const outages = run.outages.filter(
    (outage) =>
      !isOfApplication(outage) && firstStepOfOutage(run, outage) <= last && (outage.to_ms ?? Infinity) > start_ms,
  );
  const down = subjectsIn(
    cluster,
    outages.filter(({ to_ms }) => to_ms === null || to_ms > end_ms),
  );
  const statuses = statusesAt(cluster, run, last);
  const runsInPart = down.every((subject) => statuses.of(subject)?.service === 'partial');
  const state = runsInPart ? 'only partially online' : 'still down';
  const stillDown = down.length > 0 ? `${withVerb(down, 'is', 'are')} ${state}` : '';
  const isStopped = statuses.infrastructure.clusterState() === 'stopped';
  const stop = isStopped ? run.events.findLast((event) => event.id <= last && isClusterStop(event)) : undefined;
  if (stop) return { ...describeStop(cluster, run, stop, stillDown, last), state: 'failed' };
  const [caution] = cautionsIn(cluster, run, first, last);
  const isPartly = (down.length > 0 && runsInPart) || subjectsIn(cluster, outages).length > down.length;
  const applications = applicationsDownAt(cluster, run, last);
  if (down.length > 0 || applications.length > 0)
    return {
      label: isPartly ? 'Partly back' : 'Down',
      state: 'failed',
      headline:
        stillDown || `${formatApplications(applications)} ${applications.length === 1 ? 'is' : 'are'} still down`,
      sentence: caution?.text ?? '',
    };
  if ([...untestedSteps(run, cluster).values()].some((step) => step <= last))
    return {
      label: 'Not tested',
      state: 'warning',
      headline: 'The design does not say whether everything runs',
      sentence: caution?.text ?? '',
    };
  const ofApplications = run.outages
    .filter(isOfApplication)
    .filter(({ from_ms, to_ms }) => from_ms < end_ms && start_ms < (to_ms ?? Infinity))
    .filter(({ subject }) => statusesAt(cluster, run, last).of(subject)?.service !== 'unavailable')
    .map((outage) => ({ ...outage, to_ms: Math.min(outage.to_ms ?? Infinity, end_ms) }));
  const leading = ofApplications.length > 0 ? ofApplications : outages;
  const [subjects, names] = [subjectsIn(cluster, leading), subjectsIn(cluster, outages).map(({ name }) => name)];
  const bySubject = [...groupBy(leading, ({ subject }) => subjectKey(subject)).values()];
  const back = describeBack(
    subjects.map(({ name }) => name),
    bySubject,
    leading === outages ? undefined : formatApplications(subjects, 1),
  );
  const label = subjects.length > 0 ? 'Available' : 'No outage';
  if (caution) return { label, state: 'warning', headline: `${back}, but ${caution.brief}`, sentence: caution.text };
  const sentence =
    names.length > 0
      ? `${formatSome(names)} ${names.length === 1 ? 'was' : 'were'} interrupted.`
      : 'Every role kept running.';
  return { label, state: 'online', headline: back, sentence };
}
