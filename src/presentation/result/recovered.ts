/** The words for a run in which an administrator has stepped in. */

import { stepInterval_ms } from '../../analysis/recovery/recovery';
import { formOf } from '../../analysis/result/reasons';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { isAvailabilityGroup } from '../../model/elements';
import { failoverTargetsOf } from '../../model/replicas';
import { observedState } from '../../run/observed';
import { endState, type ClusterState } from '../../run/state';
import { replicaSubject } from '../../run/subjects';
import type { Run, TraceEvent } from '../../run/trace';
import { distinct, groupBy } from '../../util/arrays';
import { formatList, formatSome } from '../../util/text';

/** Says what some steps did: `An administrator forced quorum and the failover.` */
export function describeSteps(run: Run, steps: readonly TraceEvent[]): string {
  const namesOf = (...forms: readonly string[]): readonly string[] =>
    distinct(steps.filter((step) => forms.includes(formOf(run, step) ?? '')).map(({ subject }) => subject.name));
  const failovers = namesOf('force failover');
  const forced = [
    ...(namesOf('force quorum').length > 0 ? ['quorum'] : []),
    ...(failovers.length > 0 ? [failovers.length === 1 ? 'the failover' : `${failovers.length} failovers`] : []),
  ];
  const parts = [
    ['ended the quarantine of', formatSome(namesOf('start node'))],
    ['forced', formatList(forced)],
    ['started', formatSome(namesOf('online group', 'online resource', 'start virtual_machine'))],
  ];
  return `An administrator ${parts.flatMap(([verb, what]) => (what ? `${verb} ${what}` : [])).join(', and ')}.`;
}

/** Nobody notices a failure and acts in less time. */
const shortestReaction_ms = 60_000;

/** Names the waits before the steps if they are those that a recovery assumes, or too short; otherwise empty. */
export function describeWaits({ input }: Run, steps: readonly TraceEvent[]): string {
  const waitBefore = ({ time_ms }: TraceEvent): number =>
    time_ms - input.actions.reduce((last, one) => (one.time_ms < time_ms ? Math.max(last, one.time_ms) : last), 0);
  const [first_ms = 0, ...later] = steps.map(waitBefore);
  if (first_ms < shortestReaction_ms) return ', if the administrator acts at once';
  if (first_ms % stepInterval_ms !== 0 || later.some((one) => one !== stepInterval_ms)) return '';
  const wait = `, with ${formatRounded(first_ms)} before`;
  if (later.length === 0) return `${wait} the step`;
  if (first_ms === stepInterval_ms) return `${wait} each step`;
  return `${wait} the first step and ${formatRounded(stepInterval_ms)} before each other`;
}

/** Returns a sentence for each node or storage that has been left with the only current copy of a disk or availability group. */
export function describeOnlyCopies(cluster: Cluster, run: Run): readonly string[] {
  const replicated = [
    ...cluster.disks.all.filter(({ replica }) => replica),
    ...cluster.resources.all.filter(isAvailabilityGroup),
  ];
  const alone = replicated.flatMap(({ name, key }) => {
    const holdersIn = (state: string, at: ClusterState) =>
      failoverTargetsOf(cluster, key).filter(
        (holder) => observedState(cluster, at, replicaSubject(name, holder.name)) === state,
      );
    const [before = 0, after = 0] = [run.initial, endState(run)].map((at) => holdersIn('secondary', at).length);
    return before === 0 || after > 0
      ? []
      : holdersIn('primary', endState(run)).map((one) => ({ name, holder: one.name }));
  });
  return [...groupBy(alone, ({ holder }) => holder)].map(
    ([holder, some]) =>
      `${holder} must not fail: it holds the only current copy of ${formatSome(some.map(({ name }) => name))}.`,
  );
}
