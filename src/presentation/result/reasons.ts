/** The reason of an outage in words: why something stays down, or how it came back. */

import { describeCauses } from '../../analysis/failures/causes';
import { describeReason, reasonKey, settingsBehind, type Loss } from '../../analysis/failures/losses';
import { describeMemoryShortage } from '../../analysis/failures/memory-shortage';
import { downReasonOf, downReasonTexts } from '../../analysis/failures/reasons';
import { settingOf, withoutLines } from '../../analysis/failures/settings';
import { describeState } from '../../analysis/failures/wording';
import type { OutageReason } from '../../analysis/result/reasons';
import type { Affected, RunResult } from '../../analysis/result/result';
import { formatRounded } from '../../model/duration';
import type { Setting } from '../../run/causes';
import { totalDuration, outageReasons } from '../../run/outages';
import type { ServiceOutage } from '../../run/partial-roles';
import { eventOf, formOf, type Outage, type Run } from '../../run/trace';
import { isPlacementReason, type PlacementReason, type Wait } from '../../run/waits';
import { distinct, groupBy } from '../../util/arrays';
import { formatSome, capitalised } from '../../util/text';

type Reason<Kind> = Extract<OutageReason, { readonly kind: Kind }>;

/** Names the votes that a guest cluster lacks or, if all its members run, what made it stop. */
function whyNoGuestQuorum({ events }: Run, { members = [], names, event }: Wait): string {
  const missing = names ? ['its witness', ...members] : members;
  if (members.length > 0)
    return `the guest cluster has no quorum while ${formatSome(missing)} ${missing.length === 1 ? 'is' : 'are'} down`;
  const cause = eventOf(events, eventOf(events, event ?? 0)?.cause ?? 0);
  const member = cause?.code === 'removed' ? ` with ${cause.subject.name}` : '';
  return `${downReasonTexts.guest_quorum}${member}, and does not form again by itself`;
}

function whyDown(run: Run, reasons: readonly [Reason<'down'>, ...Reason<'down'>[]]): string {
  const losses = reasons.flatMap(({ loss }) => loss ?? []);
  const [{ wait, isWorkload }] = reasons;
  if (losses.length === 0)
    return isWorkload ? 'the workload does not start again' : downReasonTexts[downReasonOf(wait.why)];
  const lacksWitness = wait.causes?.some(({ code }) => code === 'no_witness');
  if (wait.why === 'guest_quorum' && losses.length === 1 && !lacksWitness) return whyNoGuestQuorum(run, wait);
  if (wait.why === 'cut_off')
    return describeReason(losses) + (wait.detail && losses.length === 1 ? `, and ${wait.detail}` : '');
  const detail = wait.detail && losses[0]?.detail === undefined ? `: ${wait.detail}` : '';
  if (wait.why !== 'preempted') return describeReason(losses) + detail;
  const preemptors = distinct(reasons.flatMap((reason) => reason.wait.names ?? []));
  return `${losses.length === 1 ? 'it was' : 'they were'} preempted by ${formatSome(preemptors)}, and ${describeReason(losses)}`;
}

/** What a role waits for while the nodes are rejected for a reason. */
const awaited: Readonly<Partial<Record<PlacementReason, string>>> = {
  memory: 'memory',
  affinity: 'a node that anti-affinity allows',
  no_path: 'a node with a path to its disk',
  no_network: 'a node with its network',
  local_tpm: 'the node with its TPM certificates',
  tied_by_device: 'the node with its device',
  no_device: 'a node with a free device',
};

function describeRetry({ restart, repair }: NonNullable<Reason<'interrupted'>['retry']>): string {
  const wait = `waited for the retry period of ${restart.subject.name}`;
  if (!repair || repair.time_ms === restart.time_ms) return wait;
  const late = formatRounded(restart.time_ms - repair.time_ms);
  return `${wait}, which ended ${late} after “${repair.text}”; bringing the role online avoids that wait`;
}

function describeReattachment({ retry }: Reason<'interrupted'>): string {
  const wait = 'waited for Hyper-V to attach its shared virtual hard disk again';
  return retry ? `${wait}, and then for the retry period of ${retry.restart.subject.name}` : wait;
}

function howItEnded(reason: Reason<'interrupted'>): string {
  const { unreachable, awaitedAction, rejection, waitFor, movedTo } = reason;
  const preemptedBy = waitFor('preempted')?.names?.[0];
  const until = awaitedAction && `“${awaitedAction.text}”`;
  const lacking = rejection && (awaited[rejection] ?? (until ? undefined : 'a node that could take it'));
  const volume = waitFor('detection')?.names?.[0];
  const missing = lacking ?? (volume && `a new owner of ${volume}`);
  const wait = missing && `waited for ${missing}`;
  const state = unreachable
    ? `was ${outageReasons[unreachable]}`
    : waitFor('unmonitored') && !until
      ? 'was unmonitored'
      : undefined;
  const before = wait ?? state;
  const waited = until ? `${before ?? 'waited'} until ${until}` : before;
  const first = preemptedBy ? `was preempted by ${preemptedBy}${waited ? ` and ${waited}` : ''}` : waited;
  if (movedTo === undefined)
    return (
      first ?? (waitFor('takeover') ? 'waited for the replica of its disk to take over' : 'came back on the same node')
    );
  // The role can have moved before the action that it waited for.
  const moved = `${until ? 'came back on' : 'moved to'} ${movedTo}${waitFor('preempting') ? ', where another role was preempted' : ''}`;
  return first ? `${first}, then ${moved}` : moved;
}

/** Returns a clause for what stays down, such as `no node has enough free memory`; otherwise what follows its name, such as `moved to HV-02`. */
export function describeOutageReason(run: Run, { service, outages }: Affected, reason: OutageReason): string {
  const count = outages.length > 1 ? ` (in the longest of ${outages.length} outages)` : '';
  switch (reason.kind) {
    case 'down':
      return whyDown(run, [reason]);
    case 'stopped':
      if (formOf(reason.action) === 'fail resource on node')
        return `every start fails after “${reason.action.text}”, and no other node can run ${reason.action.subject.name}`;
      if (reason.action.action?.phrase.options.includes('permanently'))
        return `every start fails after “${reason.action.text}”`;
      return `nothing is started again after “${reason.action.text}”`;
    case 'failed_workload':
      return reason.isNoticed
        ? 'the cluster only raises an alert, and does not restart the workload'
        : 'the workload is not monitored, so the cluster cannot see that it has failed';
    case 'members':
      return outages.at(-1)?.to_ms === null
        ? `lacks ${formatSome(reason.members)}`
        : `waited for ${formatSome(reason.members)}${count}`;
    case 'open':
      return 'the run ends before the outage does';
    case 'not_recorded':
      return outages.at(-1)?.to_ms === null ? 'the saved simulation does not say why' : 'was down for a time';
    case 'interrupted': {
      const awaitedRestart = reason.awaitedAction && formOf(reason.awaitedAction) === 'restart virtual_machine';
      if (reason.waitFor('machine') && !awaitedRestart) return 'started after its virtual machine';
      if (reason.retry && reason.waitFor('threshold')) return `waited at its failover threshold${count}`;
      if (reason.waitFor('shared_vhd')) return describeReattachment(reason) + count;
      if (reason.retry) return describeRetry(reason.retry) + count;
      if (service?.kind === 'nlb_cluster' && !reason.awaitedAction) return 'had too few members for a time';
      const reconnect = reason.waitFor('reconnect') ? ', and clients had to find its new address' : '';
      if (service?.kind !== 'guest_cluster' || reason.awaitedAction) return howItEnded(reason) + reconnect + count;
      if (!reason.waitFor('guest_quorum')) return 'had a role that clients could not use';
      return `had lost quorum${reason.laterFailure ? ` after “${reason.laterFailure.text}”` : ''}`;
    }
  }
}

/** The same for a row of a table, which also marks a loss of data. */
export function describeOutageRow(run: Run, affected: Affected, reason: OutageReason): string {
  return describeOutageReason(run, affected, reason) + (affected.mayLoseData ? '; may lose data' : '');
}

/** Returns what stays down by its reason, in words that fit their number. */
export function reasonsOfDown(
  run: Run,
  { down, reasonOf }: RunResult,
): readonly (readonly [why: string, down: readonly Affected[]])[] {
  const textOf = (one: Affected): string => describeOutageReason(run, one, reasonOf(one));
  const keyOf = (one: Affected): string => {
    const reason = reasonOf(one);
    if (reason.kind !== 'down' || !reason.loss) return textOf(one);
    const { wait, loss } = reason;
    const sharesText =
      wait.why === 'preempted' || wait.why === 'dependency' || (isPlacementReason(wait.why) && wait.causes);
    return sharesText ? `${wait.why} ${reasonKey(loss)}` : textOf(one);
  };
  return [...groupBy(down, keyOf).values()].map((some) => {
    const [first, ...others] = some.map(reasonOf).filter((reason) => reason.kind === 'down');
    return [first ? whyDown(run, [first, ...others]) : textOf(some[0]), some];
  });
}

/** Returns the figures that follow the reason of some services if they lack memory. */
export function describeLackingMemory({ outcome }: RunResult, down: readonly Affected[]): string {
  const services = new Set(down.map(({ service }) => service));
  return describeMemoryShortage(outcome.lost.filter(({ service }) => services.has(service)));
}

function lossesOf({ down, reasonOf }: RunResult): readonly Loss[] {
  return down.map(reasonOf).flatMap((reason) => (reason.kind === 'down' ? (reason.loss ?? []) : []));
}

/** Returns the settings that keep services down at the end of a run. */
export function settingsOfResult(result: RunResult): readonly Setting[] {
  const unmonitored = result.down.filter((affected) => {
    const reason = result.reasonOf(affected);
    return reason.kind === 'failed_workload' && !reason.isNoticed;
  });
  return [...settingsBehind(lossesOf(result)), ...unmonitored.map(({ subject }) => settingOf(subject, 'monitored'))];
}

/** Returns `It has no witness.`, to follow the votes of a stopped cluster. Those already name a witness that has failed. */
export function describeStopCause(result: RunResult): string | undefined {
  const { causes = [] } = lossesOf(result).find(({ why }) => why === 'quorum') ?? {};
  const further = causes.filter(({ code }) => code !== 'witness_lost');
  return further.length > 0 ? `${capitalised(describeCauses(further, 1, withoutLines))}.` : undefined;
}

/** Returns the total length of some outages, `none`, `stays down` or `partially online`. */
export function formatOutageTotal(outage_ms: number, isPartial = false): string {
  if (outage_ms === Infinity) return isPartial ? 'partially online' : 'stays down';
  return outage_ms === 0 ? 'none' : formatRounded(outage_ms);
}

/** Returns `: Backup stays down`, to follow the words for a role that is partially online; empty without resources. */
export function describeLostResources(names: readonly string[]): string {
  return names.length > 0 ? `: ${describeState('down', formatSome(names), names.length)}` : '';
}

/** Returns ` after an outage of 9 s`, to follow the same words; empty if the remaining services kept running. */
export function describeAfterOutage(services: readonly ServiceOutage[]): string {
  const longest_ms = Math.max(0, ...services.map(({ outage_ms }) => outage_ms));
  return longest_ms > 0 ? ` after an outage of ${formatRounded(longest_ms)}` : '';
}

/** Returns `Engine and Agent were interrupted for up to 13 s.`; empty if the remaining services kept running. */
export function describeInterrupted(services: readonly ServiceOutage[]): string {
  const interrupted = services.filter(({ outage_ms }) => outage_ms > 0);
  if (interrupted.length === 0) return '';
  const lengths = distinct(interrupted.map(({ outage_ms }) => outage_ms));
  const who = `${formatSome(interrupted.map(({ name }) => name))} ${interrupted.length === 1 ? 'was' : 'were'}`;
  return `${who} interrupted for ${lengths.length > 1 ? 'up to ' : ''}${formatRounded(Math.max(...lengths))}.`;
}

/** Returns the headline for outages that have all ended. `bySubject`: the outages of each service. */
export function describeBack(
  names: readonly string[],
  bySubject: readonly (readonly Outage[])[],
  several?: string,
  node?: string,
): string {
  const [only, other] = names;
  const longest = bySubject.reduce((max, own) => (totalDuration(own) > totalDuration(max) ? own : max), []);
  if (only === undefined) return 'No outage';
  const length = formatRounded(totalDuration(longest));
  const back =
    describeState('interrupted', other === undefined ? only : (several ?? 'All roles'), names.length) +
    (node ? ` on ${node}` : '');
  if (longest.length > 1) return `${back} after ${length} of outages in total`;
  const first_ms = bySubject.flat().reduce((first, { from_ms }) => Math.min(first, from_ms), Infinity);
  const last_ms = bySubject.flat().reduce((last, { to_ms }) => Math.max(last, to_ms ?? 0), 0);
  // A time after names reads as the time of each.
  const holdsForEach = several === undefined || bySubject.every((own) => formatRounded(totalDuration(own)) === length);
  const isExact = holdsForEach && formatRounded(last_ms - first_ms) === length;
  return `${back} after ${isExact ? '' : 'outages of up to '}${length}`;
}

/** Says for how long the cluster waited for an isolated node, if that is most of an outage. */
export function describeResiliencyWait(run: Run, outage: Outage): string | undefined {
  const { waits, from_ms, to_ms } = outage;
  const index = waits.findIndex(({ why }) => why === 'unmonitored');
  const wait = waits[index];
  if (!wait) return undefined;
  // The period can have begun while the service waited for something else, such as its disk.
  const isolations = run.events.filter(({ code, time_ms }) => code === 'unmonitored' && time_ms <= wait.from_ms);
  const own = isolations.findLast(({ changes }) => changes.some(({ subject }) => subject.name === outage.subject.name));
  const start_ms = own?.time_ms ?? wait.from_ms;
  const waited_ms = (waits[index + 1]?.from_ms ?? to_ms ?? 0) - Math.max(start_ms, from_ms);
  if (2 * waited_ms <= totalDuration([outage])) return undefined;
  const nodes = distinct(isolations.filter(({ time_ms }) => time_ms === start_ms).map(({ subject }) => subject.name));
  return `For ${formatRounded(waited_ms)} of that, the cluster waited in case ${formatSome(nodes) || 'a node'} came back.`;
}
