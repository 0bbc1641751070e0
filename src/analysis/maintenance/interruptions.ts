/** The outages of services in the run of a maintenance plan. */
import type { Cluster } from '../../model/cluster';
import type { VirtualMachine } from '../../model/elements';
import { providersOfWitness } from '../../model/needs/storage';
import { startingMachines } from '../../model/owners';
import { isPool } from '../../model/pools';
import { storagesOf } from '../../model/replicas';
import { hasDevices } from '../../model/ties';
import { memberOutagesIn } from '../../run/applications';
import { replicaSubject } from '../../run/subjects';
import type { Outage, Run, TraceEvent } from '../../run/trace';
import type { WaitReason } from '../../run/waits';
import { distinct, groupBy } from '../../util/arrays';
import { lossIn, withParts, blamedReason, longestObstacle, lossFor, type Loss } from '../failures/losses';
import type { DownReason } from '../failures/reasons';
import { findService, type Service } from '../failures/services';
import { hasLiveMigration } from '../../model/workgroup';
import { liveMigratedKinds } from '../../simulation/rules';
import { lacksDomainAt } from './domain';
import { isForMemory, type Stop } from './measures';
import { machineNames } from './moves';
import { lastsForWork, waitsForClients } from './outcome';
import { restartedRoles } from './role-moves';
import type { HostUpdate } from './step';

/**
 * Why a service is interrupted, the gravest first. These words are part of the JSON output.
 * - `quorum`: the cluster stops. `storage`: a pool or a Cluster Shared Volume goes offline.
 * - `stuck`: a drain cannot move it.
 * - `stopped`: the plan stops it, because it could not run during the work. `preempted`: it is stopped because memory is short.
 * - `not_running`: it is down before the first action.
 * - `other`: it fails, or loses something that it needs, such as the file server with its files.
 * - `replica`: its Cluster Shared Volume is unavailable until the replica has taken over.
 * - `reconnect`: it moves to another subnet, and clients need its `reconnect_time`.
 * - `device`: its role does not move live because of an assigned device.
 * - `restarted`: a virtual machine is shut down to move, because the processors differ.
 * - `no_domain`: a virtual machine does not move live, because no domain controller runs.
 * - `saved`: a virtual machine does not move live.
 * - `member`: a virtual machine of a guest cluster or NLB cluster is interrupted.
 * - `moved`: a role goes offline to move.
 */
const interruptionReasons = [
  'quorum',
  'storage',
  'stuck',
  'stopped',
  'preempted',
  'not_running',
  'other',
  'replica',
  'reconnect',
  'device',
  'restarted',
  'no_domain',
  'saved',
  'member',
  'moved',
] as const;

export type InterruptionReason = (typeof interruptionReasons)[number];

/** A time in which a service is unavailable, in ms. */
export interface OutagePeriod {
  readonly from_ms: number;
  readonly to_ms: number;
}

/** How long a service is unavailable for one reason, during the whole plan. */
export interface PlannedOutage {
  readonly service: Service;
  readonly why: InterruptionReason;
  /** A virtual machine counts until its workloads serve. An outage that does not end counts until the end of the run. */
  readonly ms: number;
  /** The outages of which that time consists. */
  readonly periods: readonly OutagePeriod[];
  /** During the maintenance of which hosts, and how long each time. */
  readonly during: readonly { readonly host: string; readonly ms: number }[];
  /** The hosts during whose maintenance a guest cluster loses quorum. */
  readonly quorumLostDuring: readonly string[];
  /** Whether it is down until an element that is off is back. */
  readonly waitsForHost: boolean;
  /** Whether it is a domain controller outside the cluster that nothing misses. */
  readonly isSpareController: boolean;
  /** Whether it is stopped because the whole cluster was to be, and returns. */
  readonly isRequested: boolean;
  /** Why it is still down at the end; undefined if it returns. */
  readonly staysDown: DownReason | undefined;
  /** What keeps it down; undefined if it only takes time to move. */
  readonly cause: Loss | undefined;
  /** Whether it does not return, but is partially online at the end. */
  readonly isPartial: boolean;
}

/** A period in which the cluster, a pool or a Cluster Shared Volume does not work. */
export interface Breakdown {
  readonly kind: 'quorum' | 'storage';
  /** The host that was being maintained. */
  readonly host: string;
  readonly from_ms: number;
  /** Infinity if it does not end. */
  readonly to_ms: number;
  /** The text of its event in the run. */
  readonly text: string;
}

function stepAt<T extends HostUpdate>(steps: readonly T[], time_ms: number): T | undefined {
  return steps.findLast(({ from_ms }) => from_ms <= time_ms);
}

/** Returns the keys of the disks that all nodes use, with whether they are in a pool. */
function sharedDisks({ disks, storages }: Cluster): ReadonlyMap<string, boolean> {
  const shared = new Map<string, boolean>();
  for (const { key, values } of disks.all) {
    const storage = storages.get(values.storage?.key);
    const isInPool = storage !== undefined && isPool(storage);
    if (isInPool || values.shared_volume) shared.set(key, isInPool);
  }
  return shared;
}

/** The failure of a disk whose replica takes over. */
interface Takeover {
  readonly disk: string;
  readonly from_ms: number;
}

/** Returns the failures of disks that a replica ends while the host is still off. */
function takeoversIn(cluster: Cluster, { events }: Run, steps: readonly HostUpdate[]): readonly Takeover[] {
  return cluster.disks.all
    .filter(({ replica }) => replica)
    .flatMap((disk) => {
      const copies = storagesOf(cluster, disk).map(({ name }) => replicaSubject(disk.name, name).name);
      const found: Takeover[] = [];
      let from_ms: number | undefined;
      for (const { time_ms, changes } of events) {
        for (const { subject, after } of changes.filter(({ property }) => property === 'state')) {
          if (subject.kind === 'disk' && subject.name === disk.name) from_ms = after === 'failed' ? time_ms : undefined;
          const isPromoted = subject.kind === 'replica' && after === 'primary' && copies.includes(subject.name);
          if (isPromoted && from_ms !== undefined && time_ms < (stepAt(steps, from_ms)?.started_ms ?? 0))
            found.push({ disk: disk.key, from_ms });
        }
      }
      return found;
    });
}

const healthCodes: readonly TraceEvent['code'][] = ['degraded', 'healthy'];

/** A plan with prevention has stopped what needs a storage that goes offline. What it has overlooked shows as an outage. */
function isIntended(kind: Breakdown['kind'], { measures }: HostUpdate): boolean {
  return kind === 'quorum' ? measures.stopsCluster : measures.kinds.has('prevention');
}

/** Returns the periods in which the cluster is stopped, or Cluster Shared Volumes or disks of a pool have failed and no replica takes over. */
export function breakdownsIn(cluster: Cluster, run: Run, steps: readonly HostUpdate[]): readonly Breakdown[] {
  const all: (Breakdown & { to_ms: number })[] = [];
  const note = (kind: Breakdown['kind'], isBroken: boolean, { time_ms, text }: TraceEvent): void => {
    const open = all.find((one) => one.kind === kind && one.to_ms === Infinity);
    if (open && !isBroken) open.to_ms = time_ms;
    const step = stepAt(steps, time_ms);
    if (isBroken && !open && !(step && isIntended(kind, step)))
      all.push({ kind, host: step?.host ?? '', from_ms: time_ms, to_ms: Infinity, text });
  };
  const shared = sharedDisks(cluster);
  const takeovers = takeoversIn(cluster, run, steps);
  const failedDisks = new Set<string>();
  let ofPool: TraceEvent | undefined;
  for (const event of run.events) {
    const { kind, subject, to } = event;
    if (kind === 'quorum' && subject.kind === 'cluster' && to !== undefined) note('quorum', to === 'stopped', event);
    if (kind === 'storage' && event.node === undefined && !healthCodes.includes(event.code)) ofPool = event;
    for (const { subject: changed, property, after } of event.changes) {
      const key = changed.kind === 'disk' && property === 'state' ? changed.name.toLowerCase() : '';
      if (!shared.has(key) || (after !== 'failed' && after !== 'online')) continue;
      if (after === 'failed' && takeovers.some(({ disk, from_ms }) => disk === key && from_ms === event.time_ms))
        continue;
      if (after === 'failed') failedDisks.add(key);
      else failedDisks.delete(key);
      note('storage', failedDisks.size > 0, after === 'failed' && shared.get(key) && ofPool ? ofPool : event);
    }
  }
  return all;
}

/** The reasons of the engine that are more than the time which a move takes. */
const reasonsOfWaits: Readonly<Partial<Record<WaitReason, InterruptionReason>>> = {
  quorum: 'quorum',
  service_restart: 'quorum',
  preempted: 'preempted',
  stopped: 'stopped',
  takeover: 'replica',
  reconnect: 'reconnect',
};

/** What a service waits for in a move in which nothing goes wrong. */
const stepsOfMove: ReadonlySet<WaitReason> = new Set<WaitReason>(['moving', 'preempting', 'start_order', 'starting']);

/** Returns the measure that stops a service in a step. A guest cluster or NLB cluster also stops with its roles or members. */
function stopOf(
  { measures }: HostUpdate,
  { kind, name, group, machine }: Service,
  { waits }: Outage,
): Stop | undefined {
  const own = group ?? machine;
  if (own) return measures.stops.find(({ target }) => target === own);
  const members = waits.flatMap((wait) => wait.members ?? []);
  return measures.stops.find(({ target }) => {
    if (target.kind !== 'group') return members.includes(target.name);
    const isOwnRole = kind === 'guest_cluster' && target.guestCluster === name.toLowerCase();
    return isOwnRole || machineNames([target]).some((member) => members.includes(member));
  });
}

function reasonOfOfflineMove(
  cluster: Cluster,
  { events }: Run,
  { group, machine }: Service,
  at_ms: number,
): InterruptionReason {
  if (group && startingMachines(group).some(hasDevices)) return 'device';
  if (!machine) return 'moved';
  const couldMoveLive = hasLiveMigration(cluster) && group?.resources.every(({ kind }) => liveMigratedKinds.has(kind));
  return couldMoveLive && lacksDomainAt(events, at_ms) ? 'no_domain' : 'saved';
}

/** Returns the gravest of the reasons that the engine has recorded for an outage, in the words of a plan. */
function reasonInPlan(
  cluster: Cluster,
  run: Run,
  service: Service,
  outage: Outage,
  steps: readonly HostUpdate[],
  breakdowns: readonly Breakdown[],
): InterruptionReason {
  const { name, group, machine } = service;
  const { from_ms, to_ms, began, waits } = outage;
  const step = stepAt(steps, from_ms);
  const stop = step && began !== null && from_ms <= step.drained_ms ? stopOf(step, service, outage) : undefined;
  if (stop) return isForMemory(stop) ? 'preempted' : 'stopped';
  const isStuck = step !== undefined && [...step.stuck, ...step.stuckRoles].includes(name);
  // A virtual machine that starts late can be shut down with its host before it has booted.
  if (began === null && !(group && isStuck && (to_ms ?? Infinity) > step.drained_ms)) return 'not_running';
  if (!group && !machine) {
    if (waits.some(({ members }) => members?.length)) return 'member';
    if (waits[0]?.why !== 'moving') return 'other';
  }
  if (!group && isStuck) return 'stuck';
  const reasons = waits.map(({ why, from_ms: time_ms }) => {
    if (why === 'stopped' && step && group && restartedRoles(step).has(group.name)) return 'restarted';
    const during = breakdowns.filter((one) => one.from_ms <= time_ms && time_ms <= one.to_ms);
    const isOfBreakdown = why === 'disk' || why === 'no_replica' || why === 'no_domain';
    const ofBreakdown = isOfBreakdown ? (during.find(({ kind }) => kind === 'quorum') ?? during[0])?.kind : undefined;
    return ofBreakdown ?? reasonsOfWaits[why] ?? (stepsOfMove.has(why) ? undefined : 'other');
  });
  if (isStuck) reasons.push('stuck');
  const gravest = interruptionReasons.find((reason) => reasons.includes(reason));
  return (
    gravest ??
    (waits.some(({ why }) => why === 'moving') ? reasonOfOfflineMove(cluster, run, service, from_ms) : 'other')
  );
}

/** Returns when a service and its workloads serve after one of its outages; null if they never do. */
function timeOfReturn(cluster: Cluster, run: Run, { machine }: Service, { to_ms }: Outage): number | null {
  if (!machine || to_ms === null) return to_ms;
  const whole = memberOutagesIn(cluster, run)(machine).findLast(({ from_ms }) => from_ms < to_ms);
  return whole ? whole.to_ms : to_ms;
}

/** Checks whether a virtual machine has the witness of a guest cluster that loses quorum in a run. */
function isMissedAsWitness(cluster: Cluster, { events }: Run, machine: VirtualMachine): boolean {
  return cluster.guestClusters.all.some(
    ({ name, quorum }) =>
      providersOfWitness(cluster, quorum).includes(machine) &&
      events.some(({ kind, subject, to }) => kind === 'quorum' && subject.name === name && to === 'stopped'),
  );
}

/** A domain controller with a workload does more than another one can take over. */
function isSpareController(
  cluster: Cluster,
  run: Run,
  { group, machine }: Service,
  step: HostUpdate | undefined,
): boolean {
  if (group || !machine || !step || machine.workloads.length > 0) return false;
  if (!cluster.settings?.values.domain_controllers?.some(({ key }) => key === machine.key)) return false;
  if (isMissedAsWitness(cluster, run, machine)) return false;
  const stopsApplication = cluster.applications.all
    .flatMap((application) => memberOutagesIn(cluster, run)(application))
    .some(({ from_ms, to_ms }) => from_ms < step.started_ms && (to_ms ?? Infinity) >= step.started_ms);
  return !stopsApplication && run.events.every(({ code }) => code !== 'domain_lost');
}

/** Returns the interruptions in a run, in the order of the services. A service has an entry for each reason. */
export function interruptionsIn(
  cluster: Cluster,
  run: Run,
  steps: readonly HostUpdate[],
  breakdowns: readonly Breakdown[],
): readonly PlannedOutage[] {
  const found = new Map<string, PlannedOutage>();
  const end_ms = Math.max(run.end_ms, steps.at(-1)?.to_ms ?? 0);
  const byService = groupBy(run.outages, ({ subject }) => findService(cluster, subject));
  for (const outage of run.outages) {
    const service = findService(cluster, outage.subject);
    if (!service) continue;
    const why = reasonInPlan(cluster, run, service, outage, steps, breakdowns);
    const key = `${service.position} ${why}`;
    const before = found.get(key);
    const host = stepAt(steps, outage.from_ms)?.host ?? '';
    // A virtual machine can stop again before its workloads serve.
    const next = byService.get(service)?.find(({ from_ms }) => from_ms > outage.from_ms);
    const ms =
      Math.min(timeOfReturn(cluster, run, service, outage) ?? end_ms, next?.from_ms ?? end_ms) - outage.from_ms;
    const during = [...(before?.during ?? [])];
    const earlier = during.at(-1)?.host === host ? during.pop() : undefined;
    const loss = outage.to_ms === null ? withParts(cluster, run, lossIn(run, service)) : undefined;
    const obstacle = longestObstacle([outage]);
    const losesQuorum = why !== 'not_running' && outage.waits.some((wait) => wait.why === 'guest_quorum');
    found.set(key, {
      service,
      why,
      ms: (before?.ms ?? 0) + ms,
      periods: [...(before?.periods ?? []), { from_ms: outage.from_ms, to_ms: outage.from_ms + ms }],
      during: [...during, { host, ms: (earlier?.ms ?? 0) + ms }],
      quorumLostDuring: distinct([...(before?.quorumLostDuring ?? []), ...(losesQuorum ? [host] : [])]),
      waitsForHost:
        before?.waitsForHost === true || (why !== 'reconnect' && steps.some((step) => lastsForWork(step, outage))),
      isSpareController:
        why === 'stuck' && !loss && isSpareController(cluster, run, service, stepAt(steps, outage.from_ms)),
      isRequested: !loss && stepAt(steps, outage.from_ms)?.measures.element.kind === 'cluster',
      staysDown: loss && blamedReason(loss),
      cause: loss ?? before?.cause ?? (obstacle && lossFor(service, obstacle)),
      isPartial: loss?.parts?.every(({ isPartial }) => isPartial) ?? false,
    });
  }
  const rank = ({ why }: PlannedOutage): number => interruptionReasons.indexOf(why);
  return [...found.values()].sort(
    (one, other) => one.service.position - other.service.position || rank(one) - rank(other),
  );
}

/** Returns the services that are down until a host starts again although the cluster and its pools work. */
export function waitingFor(
  step: HostUpdate,
  cluster: Cluster,
  run: Run,
  steps: readonly HostUpdate[],
  breakdowns: readonly Breakdown[],
): readonly Service[] {
  const { started_ms } = step;
  return run.outages.flatMap((outage) => {
    const isOpen = outage.from_ms < started_ms && (outage.to_ms ?? Infinity) >= started_ms;
    // It runs, so a second failure can stop it.
    const service = isOpen && !waitsForClients(step, outage) ? findService(cluster, outage.subject) : undefined;
    return service && !['quorum', 'storage'].includes(reasonInPlan(cluster, run, service, outage, steps, breakdowns))
      ? [service]
      : [];
  });
}
