/** The reason of an outage in words: why something stays down, or how it came back. */

import { describeReason } from '../../analysis/failures/losses';
import { downReasonTexts, needsAnyDisk } from '../../analysis/failures/reasons';
import type { Service } from '../../analysis/failures/services';
import type { OutageReason } from '../../analysis/result/reasons';
import type { Affected, RunResult } from '../../analysis/result/result';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { membersOf } from '../../model/guest-clusters';
import { availabilityGroupOf } from '../../model/replicas';
import { isAvailable, outageReasons } from '../../run/outages';
import { endState } from '../../run/state';
import { eventOf, type Rejection, type Run } from '../../run/trace';
import { distinct, groupBy } from '../../util/arrays';
import { formatSome } from '../../util/text';

type Reason<Kind> = Extract<OutageReason, { readonly kind: Kind }>;

/** Returns what the run says about the replicas that did not take over for a service, such as that one is outdated. */
function whyNoReplica(cluster: Cluster, { events }: Run, service: Service): string | undefined {
  const { group } = service;
  const isDatabase = group !== undefined && availabilityGroupOf(group) !== undefined;
  const event = events.findLast(({ kind, subject, details }) =>
    isDatabase
      ? kind === 'placement' && subject.name === group.name
      : details?.['waits_for_failover'] === true &&
        needsAnyDisk(cluster, service, new Set([subject.name.toLowerCase()])),
  );
  const detail = event?.text.slice(event.text.lastIndexOf(': ') + 2);
  return detail && `${downReasonTexts.no_replica}: ${detail}`;
}

/** Names the members that a guest cluster lacks or, if all run, what made it stop. */
function whyNoGuestQuorum(cluster: Cluster, run: Run, { name }: Service): string {
  const { events } = run;
  const guest = cluster.guestClusters.get(name.toLowerCase());
  const down = (guest ? membersOf(cluster, guest) : []).flatMap((member) => {
    const state = endState(run).get('virtual_machine', member.name, 'state');
    return isAvailable(state) || state === 'cut_off' ? [] : [member.name];
  });
  if (down.length > 0)
    return `the guest cluster has no quorum while ${formatSome(down)} ${down.length === 1 ? 'is' : 'are'} down`;
  const stop = events.findLast(
    ({ kind, subject, to }) => kind === 'quorum' && to === 'stopped' && (subject.cluster ?? subject.name) === name,
  );
  const cause = eventOf(events, stop?.cause ?? 0);
  const member = cause?.kind === 'membership' ? ` with ${cause.subject.name}` : '';
  return `${downReasonTexts.guest_quorum}${member}, and does not form again by itself`;
}

function whyDown(cluster: Cluster, run: Run, reasons: readonly Reason<'down'>[]): string {
  const losses = reasons.flatMap(({ loss }) => loss ?? []);
  const [first] = losses;
  if (!first) return 'the application does not start again';
  if (first.why === 'guest_quorum' && losses.length === 1) return whyNoGuestQuorum(cluster, run, first.service);
  const preemptors = distinct(reasons.flatMap(({ preemptedBy }) => preemptedBy ?? []));
  if (preemptors.length > 0)
    return `${losses.length === 1 ? 'it was' : 'they were'} preempted by ${formatSome(preemptors)}, and ${describeReason(losses)}`;
  return (first.why === 'no_replica' ? whyNoReplica(cluster, run, first.service) : undefined) ?? describeReason(losses);
}

/** What a role waits for while the nodes are rejected for a reason. */
const awaited: Readonly<Partial<Record<Rejection, string>>> = {
  memory: 'memory',
  affinity: 'a node without a role of its anti-affinity class',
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

function howItEnded(reason: Reason<'interrupted'>): string {
  const { unreachable, awaitedAction, rejection, wasUnmonitored, hasPreempted, preemptedBy, movedTo } = reason;
  const until = awaitedAction && `“${awaitedAction.text}”`;
  const lacking = rejection && (awaited[rejection] ?? (until ? undefined : 'a node that could take it'));
  const wait = lacking && `waited for ${lacking}`;
  const state = unreachable
    ? `was ${outageReasons[unreachable]}`
    : wasUnmonitored && !until
      ? 'was unmonitored'
      : undefined;
  const before = wait ?? state;
  const waited = until ? `${before ?? 'was down'} until ${until}` : before;
  const first = preemptedBy ? `was preempted by ${preemptedBy}${waited ? ` and ${waited}` : ''}` : waited;
  if (movedTo === undefined) return first ?? 'came back without moving';
  const moved = `moved to ${movedTo}${hasPreempted ? ' and preempted another role there' : ''}`;
  return first ? `${first}, then ${moved}` : moved;
}

/** Returns a clause for what stays down, such as `no node has enough free memory`; otherwise what follows its name, such as `moved to HV-02`. */
export function describeOutageReason(
  cluster: Cluster,
  run: Run,
  { service, outages }: Affected,
  reason: OutageReason,
): string {
  switch (reason.kind) {
    case 'down':
      return whyDown(cluster, run, [reason]);
    case 'stopped':
      return `nothing is started again after “${reason.action.text}”`;
    case 'open':
      return 'the run ends before the outage does';
    case 'interrupted': {
      const count = outages.length > 1 ? ` (the last of ${outages.length} outages)` : '';
      if (reason.followsMachine) return 'started after its virtual machine';
      if (reason.retry) return describeRetry(reason.retry) + count;
      if (service?.kind === 'nlb_cluster' && !reason.awaitedAction) return 'had too few members for a time';
      if (service?.kind !== 'guest_cluster' || reason.awaitedAction) return howItEnded(reason) + count;
      if (!reason.lostQuorum) return 'had a role that clients could not use';
      return `had lost quorum${reason.laterFailure ? ` after “${reason.laterFailure.text}”` : ''}`;
    }
  }
}

/** Returns what stays down by its reason, in words that fit their number. */
export function reasonsOfDown(
  cluster: Cluster,
  run: Run,
  { down, reasonOf }: RunResult,
): readonly (readonly [why: string, down: readonly Affected[]])[] {
  const textOf = (one: Affected): string => describeOutageReason(cluster, run, one, reasonOf(one));
  const keyOf = (one: Affected): string => {
    const reason = reasonOf(one);
    return reason.kind === 'down' && reason.preemptedBy ? 'preempted' : textOf(one);
  };
  return [...groupBy(down, keyOf).values()].map((some) => {
    const reasons = some.map(reasonOf).filter((reason) => reason.kind === 'down');
    return [reasons.length > 1 ? whyDown(cluster, run, reasons) : textOf(some[0]), some];
  });
}

/** Returns the total length of some outages, `none` or `stays down`. */
export function formatOutageTotal(outage_ms: number): string {
  if (outage_ms === Infinity) return 'stays down';
  return outage_ms === 0 ? 'none' : formatRounded(outage_ms);
}
