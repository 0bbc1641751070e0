import type { Fault, FailureEffects, Question } from '../../analysis';
import { listOf } from '../../model/words';
import type { FailingKind, ToleranceTable, ToleranceTone } from '../../protocol/tolerance';
import { figure, figureOf } from '../figures';
import type { WorkState } from '../verification/begun';

export const kindWords: Readonly<Record<FailingKind, { readonly one: string; readonly many: string }>> = {
  node: { one: 'node', many: 'nodes' },
  storage: { one: 'storage', many: 'storages' },
  disk: { one: 'disk', many: 'disks' },
  network: { one: 'network', many: 'networks' },
  witness: { one: 'witness', many: 'witnesses' },
  site: { one: 'site', many: 'sites' },
  rack: { one: 'rack', many: 'racks' },
};

const second_ms = 1000;
const minute_s = 60;

/** An outage as it is written in a cell: minutes and seconds, `5:31`. */
export function clock(ms: number): string {
  const seconds = Math.round(ms / second_ms);
  return `${String(Math.floor(seconds / minute_s))}:${String(seconds % minute_s).padStart(2, '0')}`;
}

/** `HV-01`, `HV-01 or HV-02`, `5 of 64 nodes`, `any node`. */
function namesOf(faults: readonly Fault[], { faults: all }: Question): string {
  const mostNames = 2;
  if (faults.length <= mostNames)
    return listOf(
      faults.map(({ name }) => name),
      'or',
    );
  const kinds = new Set(faults.map(({ kind }) => kind));
  const [kind] = kinds;
  if (kind === undefined || kinds.size > 1) return `${figure(faults.length)} other elements`;
  const count = all.filter((one) => one.kind === kind).length;
  if (faults.length === count) return `any ${kindWords[kind].one}`;
  return `${figure(faults.length)} of ${figure(count)} ${kindWords[kind].many}`;
}

const numbers = ['no failure', 'each single failure', 'any two failures at once', 'any three failures at once'];

/** Whether a failure keeps virtual machines down, or lets them wait. */
export function keepsDown({ effects }: FailureEffects): boolean {
  return effects.some(({ why }) => why !== undefined);
}

function titleOf(
  question: Question,
  found: readonly FailureEffects[],
  points: readonly Fault[],
  failures: number,
): string {
  const failing = found.filter(keepsDown);
  const before = failing.find(({ faults }) => faults.length === 0);
  if (before) return `${figureOf(before.effects.length, 'virtual machine')} cannot run even without a failure`;
  const nodes = points.filter(({ kind }) => kind === 'node');
  if (nodes.length > 0) return `Does not survive the loss of ${namesOf(nodes, question)}`;
  const hasNodes = question.faults.some(({ kind }) => kind === 'node');
  if (points.length > 0) {
    const names = namesOf(points, question);
    return hasNodes ? `Survives the loss of each node, but not of ${names}` : `Does not survive the loss of ${names}`;
  }
  const [smallest] = failing;
  if (!smallest) return `Survives ${numbers[failures] ?? ''}`;
  const names = smallest.faults.flatMap((one) => question.faults[one]?.name ?? []);
  return `Survives ${numbers[smallest.faults.length - 1] ?? ''}, but not the loss of ${listOf(names)} together`;
}

/** Names the longest outage, so that its cell can be found. */
function longestText({ faults, machines }: Question, found: readonly FailureEffects[]): string {
  let longest = { outage_ms: 0, machine: -1, set: found[0]?.faults ?? [] };
  for (const { faults: set, effects } of found)
    for (const { outage_ms, machine } of effects)
      if (outage_ms > longest.outage_ms) longest = { outage_ms, machine, set };
  const name = machines[longest.machine]?.machine.name;
  if (name === undefined) return 'No virtual machine is interrupted.';
  const lost = longest.set.flatMap((one) => faults[one]?.name ?? []);
  const when = lost.length > 0 ? `after the loss of ${listOf(lost)}` : 'without a failure';
  return `The longest outage takes ${clock(longest.outage_ms)} minutes: ${name} ${when}.`;
}

function textOf(question: Question, found: readonly FailureEffects[]): string {
  if (found.length === 0) return '';
  const failing = found.filter(keepsDown);
  if (failing.length === 0) return longestText(question, found);
  const parts = [...new Set(question.faults.map(({ kind }) => kind))].flatMap((kind) => {
    const isOf = ({ faults }: FailureEffects): boolean =>
      faults.length === 1 && question.faults[faults[0] ?? -1]?.kind === kind;
    const count = failing.filter(isOf).length;
    return count === 0
      ? []
      : [`${figure(count)} of ${figure(found.filter(isOf).length)} ${kindWords[kind].one} failures`];
  });
  const together = failing.filter(({ faults }) => faults.length > 1).length;
  const all = [...parts, ...(together > 0 ? [figureOf(together, 'combination')] : [])];
  return all.length === 0 ? '' : `Virtual machines stay down after ${listOf(all)}.`;
}

/** The result in a sentence, with what it is based on. `points` are the single points of failure. */
export function verdictOf(
  question: Question,
  found: readonly FailureEffects[],
  points: readonly Fault[],
  { failures, done, state }: { readonly failures: number; readonly done: number; readonly state: WorkState },
): ToleranceTable['verdict'] {
  const { total, machines } = question;
  const what = failures === 1 ? 'failure' : 'combination';
  const simulated = `${figure(done)} of ${figureOf(total, what)} simulated.`;
  if (typeof state === 'object') return { state: 'failed', title: 'Could not verify the design', text: state.problem };
  if (machines.length === 0) {
    const text = 'Failover needs groups with virtual machines that at least two nodes can run.';
    return { state: 'offline', title: 'No virtual machine can fail over', text };
  }
  if (total === 0) return { state: 'offline', title: 'Nothing can fail', text: 'Select other kinds of elements.' };
  const text = `${simulated} ${textOf(question, found)}`.trim();
  if (state === 'working' && done < total) return { state: 'queued', title: 'Simulating failures…', text };
  if (state === 'stopped' && done < total) return { state: 'paused', title: 'Stopped before the end', text };
  const isFine = !found.some(keepsDown);
  return { state: isFine ? 'online' : 'failed', title: titleOf(question, found, points, failures), text };
}

/** What a cell says, without a number. */
export const toneWords: Readonly<Record<ToleranceTone, string>> = {
  restarts: 'restarts',
  waits: 'waits',
  down: 'down',
};

const endings: Readonly<Record<ToleranceTone, { readonly one: string; readonly many: string }>> = {
  restarts: { one: 'restarts', many: 'restart' },
  waits: { one: 'waits for a node that can take it', many: 'wait for a node that can take them' },
  down: { one: 'is down until the repair', many: 'are down until the repair' },
};

/** `ERP1 waits for a node that can take it`, `12 virtual machines restart after 5:31 minutes at most` */
export function sentenceOf(who: string, count: number, tone: ToleranceTone, outage_ms: number): string {
  const ending = endings[tone][count === 1 ? 'one' : 'many'];
  const after = tone === 'restarts' ? ` after ${clock(outage_ms)} minutes${count === 1 ? '' : ' at most'}` : '';
  return `${count === 1 ? who : figureOf(count, 'virtual machine')} ${ending}${after}`;
}
