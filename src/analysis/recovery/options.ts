/** The most detailed part of an outcome: how each service and application gets back, when, and with which loss of data. */
import { cachedByMember, type Member, needOfMember } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { type DataOwner, dataOwnersOf } from '../../model/copies';
import { isOtherRole, type Replica } from '../../model/elements';
import { findGroup } from '../../model/guest-clusters';
import { DestroyedData, isDataPlaceUnknown } from '../../model/needs/data';
import { allOf, domainControllersOf, elementsBackFirst, type Need } from '../../model/needs/needs';
import { ownProviders } from '../../model/needs/storage';
import { availabilityGroupOf } from '../../model/replicas';
import { reactionTimeOf, type Scope, type Targets } from '../../model/tiers';
import { dependencyKeys } from '../../model/values';
import { isOffByDesign } from '../../run/applications';
import { dataLossIn, failoversOf } from '../../run/data-loss';
import { type Outage, type Run, subjectKey, type TraceEvent } from '../../run/trace';
import type { WaitReason } from '../../run/waits';
import { groupBy, present, sumBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { runToEnd } from '../../util/slices';
import { outageLengthsIn, serviceOfMember, untestedNeedsOf } from '../failures/applications';
import { findService, type Service } from '../failures/services';
import type { FailureOutcome, FailureSimulator } from '../failures/simulator';
import { untestedAmong } from '../failures/untested';
import { startOf, optionsFromCopies } from './copies';
import type { Recovery } from './recovery';
import { recoveryAfterReaction, repairTimeOf, runWithRepair } from './timed-runs';
import {
  later,
  withLossOf,
  chooseOption,
  type DowntimePart,
  endless,
  type Figure,
  keepsRunning,
  largestFigure,
  type MissingFact,
  rankOf,
  sumOfFigures,
  unrecoverable,
  type RecoveryOption,
  withMissing,
  zero,
} from './option';

/** A run, and what it does to each member. */
interface ReadRun {
  readonly run: Run;
  readonly outageOf: (member: Member) => number;
  readonly lossOf: (member: Member) => Figure;
}

function isDataOwner(member: Member): member is DataOwner {
  return member.kind === 'virtual_machine' || (member.kind === 'group' && isOtherRole(member));
}

/** An unknown lag is more than nothing. */
const leastLag_ms = 1;

function lagOf(element: Replica): Figure {
  if (element.isSynchronous) return { ms: leastLag_ms, missing: { kind: 'outdated', element } };
  const { lag } = element.values;
  return lag === undefined ? { ms: leastLag_ms, missing: { kind: 'lag', element } } : { ms: lag };
}

/** Returns the replica whose lag a failover loses. All secondaries of an asynchronous primary lag behind it. */
function replicaOfFailover(cluster: Cluster, { initial }: Run, { subject, node }: TraceEvent): Replica | undefined {
  const key = subject.name.toLowerCase();
  if (subject.kind === 'disk') return cluster.disks.get(key)?.replica;
  const replicas = present(findGroup(cluster, key)).flatMap((role) => availabilityGroupOf(role)?.replicas ?? []);
  const ends = [node, initial.get('group', key, 'owner')].flatMap((name) =>
    replicas.filter((end) => end.key === String(name).toLowerCase()),
  );
  return ends.find(({ isSynchronous }) => !isSynchronous) ?? ends[0];
}

function readRun({ cluster, atRest }: FailureSimulator, run: Run): ReadRun {
  const failovers = dataLossIn(run);
  const lossBy = (failover: TraceEvent): readonly Figure[] =>
    present(replicaOfFailover(cluster, run, failover)).map(lagOf);
  return {
    run,
    outageOf: outageLengthsIn(cluster, run, atRest.run),
    lossOf: (member) =>
      failovers.length > 0 && isDataOwner(member)
        ? largestFigure(failoversOf(cluster, member, failovers).flatMap(lossBy))
        : zero,
  };
}

const partsByReason: Readonly<Partial<Record<WaitReason, DowntimePart['kind']>>> = {
  detection: 'detection',
  held_io: 'detection',
  unmonitored: 'resiliency',
  starting: 'start',
};

/** Returns how long some outages wait before their start begins, by what they wait for. */
function partsBeforeStart(outages: readonly Outage[]): readonly DowntimePart[] {
  const parts = outages.flatMap(({ waits, to_ms }) =>
    waits.map(({ why, from_ms }, index) => ({
      kind: partsByReason[why] ?? 'waiting',
      ms: (waits[index + 1]?.from_ms ?? to_ms ?? from_ms) - from_ms,
    })),
  );
  const byKind = groupBy(parts, ({ kind }) => kind);
  return [...byKind].flatMap(([kind, same]) => (kind === 'start' ? [] : { kind, ms: sumBy(same, ({ ms }) => ms) }));
}

/** Divides a simulated downtime into its first parts and the rest. */
function divided(
  total_ms: number,
  first: readonly DowntimePart[],
  rest: DowntimePart['kind'],
): readonly DowntimePart[] {
  let left = total_ms;
  return [...first, { kind: rest, ms: total_ms }].flatMap((part) => {
    const ms = Math.min(part.ms, left);
    left -= ms;
    return ms > 0 ? { ...part, ms } : [];
  });
}

function isSimulated({ method }: RecoveryOption): boolean {
  return method !== 'replication' && method !== 'backup' && method !== 'unrecoverable';
}

const neverBack: RecoveryOption = { method: 'repair', downtime: endless, dataLoss: zero, parts: [] };

/** What decides between the options that apply. */
interface OptionCriteria {
  readonly scope: Scope;
  /** The strictest targets of a virtual machine or role, and of what needs it. */
  readonly targetsOf: (owner: DataOwner) => Targets | undefined;
}

/** The recovery options of an outcome. Each is found when it is first asked for, and so is the run with the repair. */
export class RecoveryOptions {
  readonly of: (member: Member) => RecoveryOption;
  readonly #cluster: Cluster;
  readonly #atRest: (member: Member) => number;
  readonly #failed: ReadRun;
  readonly #recovered: ReadRun | undefined;
  readonly #destroyed: DestroyedData;
  readonly #outages: ReadonlyMap<string, readonly Outage[]>;
  readonly #untested: ReadonlyMap<Service | undefined, MissingFact>;
  /** Servers of shares and domain controllers can need each other. */
  readonly #following = new Set<Member>();
  #repaired: ReadRun | undefined;
  #recoveredAfterRepair: ReadRun | undefined;
  #fromCopies: ReadonlyMap<DataOwner, readonly RecoveryOption[]> | undefined;

  /** `recovery`: the result of `timedRecovery`. */
  constructor(
    readonly simulator: FailureSimulator,
    readonly outcome: FailureOutcome,
    recovery: Recovery | undefined,
    readonly criteria: OptionCriteria,
  ) {
    const { cluster, atRest } = simulator;
    this.#cluster = cluster;
    this.#atRest = outageLengthsIn(cluster, atRest.run, undefined);
    this.#failed = readRun(simulator, outcome.run);
    this.#recovered = recovery && readRun(simulator, recovery.run);
    this.#destroyed = new DestroyedData(cluster, outcome.faults);
    this.#outages = groupBy(outcome.run.outages, ({ subject }) => subjectKey(subject));
    this.#untested = new Map(
      untestedAmong(cluster, outcome.faults).flatMap((untested) =>
        untested.services.map((service) => [service, { kind: 'not_tested', untested }] as const),
      ),
    );
    this.of = cachedByMember(cluster, (member) => withMissing(this.#find(member), this.#missingOf(member)));
  }

  #find(member: Member): RecoveryOption {
    const cluster = this.#cluster;
    if (isOffByDesign(cluster, member)) return isDataOwner(member) ? this.#whileOff(member) : keepsRunning;
    const service = findService(cluster, member);
    if (this.#atRest(member) === Infinity || (service && !this.simulator.runsAtRest(service))) return neverBack;
    const read = this.#runThatEnds(member);
    if (read) return this.#asSimulated(member, read);
    if (!isDataOwner(member)) return this.#afterNeeds(member);
    const options = (this.#copies().get(member) ?? []).map((option) =>
      // A restored role still needs the domain and, in a guest cluster, a member.
      member.kind === 'group'
        ? [this.#ofNeed(needOfMember(cluster, member)), this.#ofDomain(member)].reduce(later, option)
        : option,
    );
    if (!this.#destroyed.includesDirectly(member)) options.push(this.#afterNeeds(member));
    return chooseOption(options, this.criteria.targetsOf(member));
  }

  #missingOf(member: Member): MissingFact | undefined {
    const cluster = this.#cluster;
    const untested = this.#untested.size > 0 ? this.#untested.get(serviceOfMember(cluster, member)) : undefined;
    if (!isDataOwner(member)) return untested;
    const mayBeHit = this.criteria.scope === 'disaster' || this.#destroyed.includesHostOf(member);
    return mayBeHit && unplacedOwnersOf(cluster).has(member) ? { kind: 'files', element: member } : untested;
  }

  /** Returns the run in which a member is back without a repair. */
  #runThatEnds(member: Member): ReadRun | undefined {
    if (this.#failed.outageOf(member) < Infinity) return this.#failed;
    return this.#recovered && this.#recovered.outageOf(member) < Infinity ? this.#recovered : undefined;
  }

  #copies(): ReadonlyMap<DataOwner, readonly RecoveryOption[]> {
    const cluster = this.#cluster;
    const staysDown = (owner: DataOwner): boolean => isOffByDesign(cluster, owner) || !this.#runThatEnds(owner);
    return (this.#fromCopies ??= optionsFromCopies(
      cluster,
      this.outcome.faults,
      dataOwnersOf(cluster).filter(staysDown),
    ));
  }

  #whileOff(owner: DataOwner): RecoveryOption {
    if (this.#destroyed.includes(owner))
      return chooseOption(this.#copies().get(owner) ?? [], this.criteria.targetsOf(owner));
    return { ...keepsRunning, dataLoss: this.#lossWithout(owner, this.#recovered ?? this.#failed) };
  }

  /** Returns what is lost by the failovers of a run, and with a source whose replica has not taken over. */
  #lossWithout(member: Member, read: ReadRun): Figure {
    const replicas = isDataOwner(member) ? this.#destroyed.laggingReplicasOf(member) : [];
    return largestFigure([read.lossOf(member), ...replicas.map(lagOf)]);
  }

  #asSimulated(member: Member, read: ReadRun): RecoveryOption {
    const cluster = this.#cluster;
    const [ms, dataLoss] = [read.outageOf(member), read.lossOf(member)];
    if (member.kind === 'virtual_machine' && ms + dataLoss.ms === 0) return keepsRunning;
    const needed = this.#ofNeed(needOfMember(cluster, member));
    // A member that only a retry starts has no endless outage in a run.
    if (member.kind === 'application' && needed.downtime.ms === Infinity) return needed;
    const isAutomatic = read === this.#failed;
    const waiting = needed.waitsFor && needed.downtime.ms >= ms ? needed.waitsFor : member;
    const own: RecoveryOption = {
      method: ms === 0 ? 'none' : isAutomatic ? 'automatic' : 'administrator',
      downtime: { ms },
      dataLoss,
      parts: isAutomatic
        ? divided(ms, partsBeforeStart(this.#outages.get(subjectKey(waiting)) ?? []), 'start')
        : divided(ms, [{ kind: 'reaction', ms: reactionTimeOf(cluster) }], 'steps'),
      actions: read.run.input.actions,
      waitsFor: waiting === member ? undefined : waiting,
    };
    const missingOf = (other: Member) => (this.#runThatEnds(other) ? this.of(other).downtime.missing : undefined);
    const [untested] = untestedNeedsOf(cluster, member, read.outageOf, (other) => !missingOf(other));
    return withMissing(withLossOf(own, needed), untested && missingOf(untested));
  }

  #afterRepair(member: Member): RecoveryOption {
    const { simulator, outcome } = this;
    const repair: DowntimePart = { kind: 'repair', ...repairTimeOf(this.#cluster, outcome.faults) };
    if (repair.ms === Infinity)
      return { method: 'repair', downtime: repair, dataLoss: this.#lossWithout(member, this.#failed), parts: [repair] };
    let read = (this.#repaired ??= readRun(simulator, runWithRepair(simulator, outcome, repair.ms)));
    const first = [repair];
    if (read.outageOf(member) === Infinity) {
      const { run } = read;
      read = this.#recoveredAfterRepair ??= readRun(
        simulator,
        runToEnd(recoveryAfterReaction(this.#cluster, run))?.run ?? run,
      );
      first.push({ kind: 'reaction', ms: reactionTimeOf(this.#cluster) });
    }
    const [ms, dataLoss] = [read.outageOf(member), this.#lossWithout(member, read)];
    if (ms === Infinity) return { ...neverBack, dataLoss };
    return {
      method: 'repair',
      downtime: { ms },
      dataLoss,
      parts: divided(ms, first, 'start'),
      actions: read.run.input.actions,
    };
  }

  /** A run with the repair finds all data intact, so it only decides if nothing that the member needs comes from a copy. */
  #afterNeeds(member: Member): RecoveryOption {
    if (this.#following.has(member)) return unrecoverable;
    this.#following.add(member);
    const [needed, domain] = [this.#ofNeed(this.#needWithDestroyed(member)), this.#ofDomain(member)];
    this.#following.delete(member);
    if (isDataOwner(member)) {
      const before = later(needed, domain);
      if (isSimulated(before)) return withLossOf(this.#afterRepair(member), before);
      const start = startOf(member);
      const started = {
        ...before,
        downtime: sumOfFigures([before.downtime, start]),
        parts: withStart(before.parts, start),
      };
      return later(started, this.#afterRepair(member));
    }
    if (!isSimulated(needed)) return needed;
    const own = { ...this.#afterRepair(member), waitsFor: needed.waitsFor };
    const option = needed.method === 'repair' ? later(own, needed) : withLossOf(own, needed);
    return { ...option, downtime: largestFigure([option.downtime, { ms: 0, missing: needed.downtime.missing }]) };
  }

  /** Adds the destroyed virtual machines and roles whose shares a member uses, or that it depends on. */
  #needWithDestroyed(member: Member): Need<Member> {
    const providers = isDataOwner(member) ? ownProviders(this.#cluster, member) : [];
    const keys = member.kind === 'virtual_machine' ? dependencyKeys(member.values.depends_on) : [];
    const hosts = [...providers, ...keys.flatMap((key) => this.#cluster.virtualMachines.get(key) ?? [])].filter(
      (host) => host.kind === 'virtual_machine' || host.kind === 'group',
    );
    return allOf<Member>([
      needOfMember(this.#cluster, member),
      ...hosts.filter((host) => host !== member && this.#destroyed.includes(host)),
    ]);
  }

  /** Returns the option of the first domain controller, if all are destroyed and a member waits for one or has a network name. */
  #ofDomain(member: Member): RecoveryOption {
    const hasName = member.kind === 'group' && member.resources.some(({ kind }) => kind === 'network_name');
    if (!hasName && this.#outages.get(subjectKey(member))?.at(-1)?.waits.at(-1)?.why !== 'no_domain')
      return keepsRunning;
    const of = domainControllersOf(this.#cluster);
    if (!of.every((controller) => controller.kind === 'virtual_machine' && this.#destroyed.includes(controller)))
      return keepsRunning;
    return { ...this.#ofNeed({ kind: 'some', of, enough: 1 }), dataLoss: zero, losesWith: undefined };
  }

  /** Returns the option of the member that a need waits for longest, with the most that one of them loses. */
  #ofNeed(need: Need<Member>): RecoveryOption {
    const backAt = (member: Member): number =>
      isOffByDesign(this.#cluster, member) ? Infinity : rankOf(this.of(member), 'downtime');
    return elementsBackFirst(need, backAt).reduce((whole, member) => {
      const option = this.of(member);
      if (option === keepsRunning) return whole;
      return later(whole, {
        ...option,
        waitsFor: option.waitsFor ?? member,
        losesWith: option.losesWith ?? { member, option },
      });
    }, keepsRunning);
  }
}

const unplacedOwnersOf = memoize(
  (cluster: Cluster): ReadonlySet<DataOwner> =>
    new Set(dataOwnersOf(cluster).filter((owner) => isDataPlaceUnknown(cluster, owner))),
);

function withStart(parts: readonly DowntimePart[], start: DowntimePart): readonly DowntimePart[] {
  return parts.map((part) => (part.kind === 'start' ? { ...part, ms: part.ms + start.ms } : part));
}
