/** What to do about a run in which services stay down: the steps of an administrator, and what has to be repaired. */

import { findRecoveryInSlices, type Recovery } from '../../analysis/recovery/recovery';
import { findRepairs, type Repairs } from '../../analysis/recovery/repairs';
import { writeDuration } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { RecoveryView } from '../../protocol/result';
import type { TimedAction } from '../../run/input';
import type { Run } from '../../run/trace';
import { formatList, formatSome } from '../../util/text';
import { describeRecovery } from '../recovery/recovery';
import { describeResult, withVerb } from './headline';

/** Returns what a failure has broken: `node DB1`, `the link between London and Leeds`. */
function formatBroken({ phrase: { form, arguments: slots } }: TimedAction): string {
  const [one = '', other = ''] = slots.map(({ words }) => formatSome(words.map(({ text }) => text)));
  const [verb, kind = ''] = form.split(' ');
  if (form === 'fail witness') return 'the witness';
  if (form === 'fail adapter') return `adapter ${one} of ${other}`;
  if (form === 'isolate node') return `the networks of ${one}`;
  if (form === 'disconnect site') return `the link between ${one} and ${other}`;
  if (verb === 'disconnect' || verb === 'partition') return `the connection between ${one} and ${other}`;
  return `${kind === 'workload' ? 'application' : kind} ${one}`;
}

function describeRepairs(recovery: Recovery | undefined, repairs: Repairs | undefined): string {
  const left = recovery?.staysDown ?? [];
  const what = repairs && `Repair ${formatList(repairs.failures.map(formatBroken), repairs.any ? 'or' : 'and')}.`;
  if (!recovery) return what ? `No step of an administrator helps. ${what}` : '';
  return left.length > 0 ? `${withVerb(left, 'still stays', 'still stay')} down. ${what ?? ''}`.trim() : '';
}

function describeReturn({ restores, steps, back_ms }: Recovery): string {
  const when = back_ms === 0 ? 'with' : `${formatRounded(back_ms)} after`;
  return `simulated: ${withVerb(restores, 'is', 'are')} back ${when} ${steps.length > 1 ? `step ${steps.length}` : 'the step'}`;
}

/** Finds and describes the way out of a run, in slices. Returns null if there is nothing to say. */
export function* recoveryView(cluster: Cluster, run: Run): Generator<undefined, RecoveryView | null, undefined> {
  const recovery = yield* findRecoveryInSlices(cluster, run);
  const repairs = describeRepairs(recovery, yield* findRepairs(cluster, recovery?.run ?? run));
  if (!recovery) return repairs === '' ? null : { plan: null, repairs };
  const { headline, sentence } = describeResult(cluster, run, recovery);
  const plan = {
    headline,
    sentence,
    outcome: describeReturn(recovery),
    ...describeRecovery(cluster, run, recovery),
    actions: recovery.steps.map(({ action }) => `${writeDuration(action.time_ms)} ${action.text}`),
  };
  return { plan, repairs };
}
