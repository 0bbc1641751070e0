/** Reads from a runbook whether its way back restores what its steps take away. */
import type { RecoveryView } from '../../../src/protocol/result';
import { instructionsIn } from './designs';

/** What a step takes away, the later step that restores it, and the steps of the way back that need it. */
const loans: readonly (readonly [taken: RegExp, restored: RegExp, needed: RegExp])[] = [
  [/StartupType Disabled/, /StartupType Automatic/, /^(Restore|Resume|Wait|Fail|Move) /],
  [/NodeWeight = 0/, /NodeWeight = 1/, /^(Resume|Wait|Fail|Move) /],
  [/-NoWitness|-NodeMajority/, /^Restore .*witness/, /^(Resume|Wait|Fail|Move) /],
  [/REMOVE REPLICA/, /add the replicas/, /^(Resume|Make|Fail) /],
  [/disconnect .* from the cluster/, /^Reconnect /, /^Wait for the replication/],
];

/** Returns what the way back does not restore, or only after it is needed. */
export function notRestored(view: RecoveryView): readonly RegExp[] {
  const all = instructionsIn(view).map(({ title, text, commands }) => [title, text, ...commands].join('\n'));
  const start = all.length - (view.followUps.find(({ title }) => title === 'The way back')?.steps.length ?? 0);
  return loans.flatMap(([taken, restored, needed]) => {
    const first = all.slice(start).find((step) => restored.test(step) || needed.test(step)) ?? '';
    return all.slice(0, start).some((step) => taken.test(step)) && !restored.test(first) ? taken : [];
  });
}
