/** The ways back that the engine simulates: by itself, with an administrator, and with the repair. They find all data intact. */
import { type Member, applicationsByServer } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { type DataOwner, isRoleWithData, type DataHolder } from '../../model/copies';
import { guestOf } from '../../model/guest-clusters';
import { DestroyedData } from '../../model/needs/data';
import { sharedVhdPlacesOf } from '../../model/needs/shared-vhds';
import { reactionTimeOf } from '../../model/tiers';
import { isOffByDesign, memberOutagesIn, subjectOfMember } from '../../run/applications';
import { dataLossIn, failoversOf } from '../../run/data-loss';
import { joinedDowntime } from '../../run/joined-outages';
import { isRecurring, totalDuration } from '../../run/outages';
import { type Run, type Outage, subjectKey } from '../../run/trace';
import type { Wait, WaitReason } from '../../run/waits';
import { timings } from '../../simulation/rules';
import { groupBy, sumBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { runToEnd } from '../../util/slices';
import { repairTimeOf } from './rates';
import { outageParts, type OutagePart } from '../downtime/parts';
import { serviceOfMember } from '../failures/applications';
import { causedOutagesIn } from '../failures/caused-outages';
import { recoversWithItsMembers } from '../failures/group-traits';
import { longestObstacle, lossFor } from '../failures/losses';
import { findService } from '../failures/services';
import type { FailureSimulator, FailureOutcome } from '../failures/simulator';
import { findAffectedMembers } from './affected';
import {
  type Figure,
  largestFigure,
  zero,
  type DowntimePart,
  type RecoveryOption,
  keepsRunning,
  withLossOf,
  sumOfFigures,
  neverBack,
} from './option';
import type { Recovery } from './recovery';
import { lossByEvent, lossOfReplica } from './replica-loss';
import { runWithRepair, recoveryAfterReaction } from './timed-runs';

/** A run, and what it does to each member. */
interface ReadRun {
  readonly run: Run;
  readonly outageOf: (member: Member) => number;
  /** Whether retries would interrupt it indefinitely. */
  readonly recurs: (member: Member) => boolean;
  /** The simulated parts of its downtime, and the short times between its outages. */
  readonly partsOf: (member: Member) => readonly DowntimePart[];
  readonly lossOf: (member: Member) => Figure;
}

export function isDataOwner(member: Member): member is DataOwner {
  return member.kind === 'virtual_machine' || (member.kind === 'group' && isRoleWithData(member));
}

function readRun({ cluster, atRest }: FailureSimulator, run: Run): ReadRun {
  const failovers = dataLossIn(run);
  const outagesOf = causedOutagesIn(cluster, run, atRest.run);
  const recurs = (member: Member): boolean =>
    run.repeatsFrom_ms !== undefined &&
    memberOutagesIn(cluster, run)(member).some((outage) => isRecurring(run, outage));
  return {
    run,
    outageOf: (member) => (recurs(member) ? Infinity : joinedDowntime(outagesOf(member))),
    recurs,
    partsOf: (member) => {
      const outages = outagesOf(member);
      const simulated = outageParts(cluster, run, member, outages).map(simulatedPart);
      const between_ms = joinedDowntime(outages) - totalDuration(outages);
      return between_ms > 0 ? [...simulated, { kind: 'between_outages', ms: between_ms }] : simulated;
    },
    lossOf: (member) =>
      failovers.length > 0 && isDataOwner(member)
        ? largestFigure(failoversOf(cluster, member, failovers).flatMap((one) => lossByEvent(cluster, run, one)))
        : zero,
  };
}

const partsByReason: Readonly<Partial<Record<WaitReason, DowntimePart['kind']>>> = {
  detection: 'detection',
  held_io: 'detection',
  unmonitored: 'resiliency',
  starting: 'start',
  reconnect: 'reconnect',
};

function simulatedPart(simulated: OutagePart): DowntimePart {
  return { kind: partsByReason[simulated.why] ?? 'waiting', ms: simulated.ms, simulated };
}

/** With these reasons a member only waits for its parts, which have reasons of their own. */
const waitsForParts: readonly WaitReason[] = ['machine', 'members', 'guest_quorum', 'too_few_hosts'];

function ownObstacle(outages: readonly Outage[]): Wait | undefined {
  const obstacle = longestObstacle(outages);
  return obstacle && !obstacle.causes && waitsForParts.includes(obstacle.why) ? undefined : obstacle;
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

/** Divides the downtime of a member in the same way. It can end with the time that clients need to find a new address. */
function partsOf(
  read: ReadRun,
  member: Member,
  first: readonly DowntimePart[],
  rest: DowntimePart['kind'],
): readonly DowntimePart[] {
  const total_ms = read.outageOf(member);
  const reconnect_ms = sumBy(read.partsOf(member), ({ kind, ms }) => (kind === 'reconnect' ? ms : 0));
  const untilOnline = divided(total_ms - reconnect_ms, first, rest);
  return divided(total_ms, untilOnline, 'reconnect');
}

/** Adds up the longest waits after a repair, in ms: for a boot, the witness, a shared disk, a retry, an administrator and clients. */
const longestWaitAfterRepair = memoize((cluster: Cluster): number => {
  const { nodes, servers, switches, resources, profile } = cluster;
  const longest = (times: readonly number[]): number => times.reduce((most, ms) => Math.max(most, ms), 0);
  return (
    longest([...nodes.all, ...servers.all, ...switches.all].map(({ values }) => values.boot_time)) +
    profile.witnessRestartInterval +
    (sharedVhdPlacesOf(cluster).size > 0 ? timings.sharedVhdReturn : 0) +
    longest(
      resources.all.map(({ values }) => (values.restart_action === 'none' ? Infinity : values.retry_period_on_failure)),
    ) +
    reactionTimeOf(cluster) +
    longest(resources.all.map(({ values }) => ('reconnect_time' in values ? values.reconnect_time : 0)))
  );
});

/** The runs after one outcome. Those with the repair are made when they are first needed. */
export class SimulatedRecovery {
  readonly #failed: ReadRun;
  readonly #recovered: ReadRun | undefined;
  readonly #outages: ReadonlyMap<string, readonly Outage[]>;
  readonly destroyed: DestroyedData;
  readonly #affected: ReadonlySet<Member> | undefined;
  #repaired: ReadRun | undefined;
  #recoveredAfterRepair: ReadRun | undefined;

  /** `recovery`: the result of `timedRecovery`. */
  constructor(
    readonly simulator: FailureSimulator,
    readonly outcome: FailureOutcome,
    readonly recovery: Recovery | undefined,
    readonly repairTime = repairTimeOf(simulator.cluster, outcome.faults),
  ) {
    const { cluster } = simulator;
    this.#failed = readRun(simulator, outcome.run);
    this.#recovered = recovery && readRun(simulator, recovery.run);
    this.destroyed = new DestroyedData(cluster, outcome.faults);
    this.#outages = groupBy(outcome.run.outages, ({ subject }) => subjectKey(subject));
    this.#affected = findAffectedMembers(simulator, outcome, this.destroyed);
  }

  /** False if a member certainly keeps running, and loses no data. */
  mayAffect(member: Member): boolean {
    return this.#affected?.has(member) ?? true;
  }

  /** Checks whether a member should run, but does not even without a failure. */
  neverRuns(member: Member): boolean {
    const { cluster, atRest, runsAtRest } = this.simulator;
    if (isOffByDesign(cluster, member)) return false;
    const service = findService(cluster, subjectOfMember(member));
    const staysDown = totalDuration(memberOutagesIn(cluster, atRest.run)(member)) === Infinity;
    return staysDown || (service !== undefined && !runsAtRest(service));
  }

  /** Returns the run in which a member is back without a repair. */
  runThatEnds(member: Member): ReadRun | undefined {
    if (member.kind === 'server' && this.destroyed.failed.has(member)) return undefined;
    if (this.#failed.outageOf(member) < Infinity) return this.#failed;
    return this.#recovered && this.#recovered.outageOf(member) < Infinity ? this.#recovered : undefined;
  }

  /** Returns for how long a primary still wrote after it was cut off, which the `lag` of its replica has to cover. */
  timeUntilPrimaryStops(): number {
    const failovers = dataLossIn((this.#recovered ?? this.#failed).run).filter(({ details }) => !details?.outdated);
    return failovers.reduce((most, { details }) => Math.max(most, details?.without_contact_ms ?? 0), 0);
  }

  waitsForDomain(member: DataHolder): boolean {
    return this.#outages.get(subjectKey(member))?.at(-1)?.waits.at(-1)?.why === 'no_domain';
  }

  whileOff(member: Member): RecoveryOption {
    return { ...keepsRunning, dataLoss: this.#lossWithout(member, this.#recovered ?? this.#failed) };
  }

  /** Returns what is lost by the failovers of a run, and with a source whose replica has not taken over. */
  #lossWithout(member: Member, read: ReadRun): Figure {
    const replicas = isDataOwner(member) ? this.destroyed.laggingReplicasOf(member) : [];
    return largestFigure([read.lossOf(member), ...replicas.map((one) => lossOfReplica(one))]);
  }

  /** A role of a guest cluster has no reasons of its own. It has those of the guest cluster while that lacks quorum. */
  #outagesOf(member: Member): readonly Outage[] {
    const own = this.#outages.get(subjectKey(subjectOfMember(member)));
    if (own) return own;
    const service = serviceOfMember(this.simulator.cluster, member);
    const ofService = (service && this.#outages.get(subjectKey(service))) ?? [];
    return ofService.filter(({ waits }) => waits.some(({ why }) => why === 'guest_quorum'));
  }

  /** `needed`: the option of what the member consists of. */
  withoutRepair(member: Member, read: ReadRun, needed = keepsRunning): RecoveryOption {
    const { cluster } = this.simulator;
    const [ms, dataLoss] = [read.outageOf(member), read.lossOf(member)];
    if (member.kind === 'virtual_machine' && ms + dataLoss.ms === 0) return keepsRunning;
    const isAutomatic = read === this.#failed;
    const waiting = needed.waitsFor && needed.downtime.ms >= ms ? needed.waitsFor : member;
    const obstacle = ownObstacle(this.#outagesOf(waiting));
    const service = obstacle && serviceOfMember(cluster, waiting);
    const own: RecoveryOption = {
      method: ms === 0 ? 'none' : isAutomatic ? 'automatic' : 'administrator',
      downtime: { ms },
      dataLoss,
      parts: isAutomatic
        ? read.partsOf(member)
        : partsOf(read, member, [{ kind: 'reaction', ms: reactionTimeOf(cluster) }], 'steps'),
      actions: read.run.input.actions,
      obstacle: service && lossFor(service, obstacle),
      waitsFor: waiting === member ? undefined : waiting,
    };
    return withLossOf(own, needed);
  }

  /** Checks without a run whether the repair would have let the role of a guest cluster start by some time. */
  isRepairedBy(holder: DataHolder, time_ms: number): boolean {
    const { cluster } = this.simulator;
    const guest = holder.kind === 'group' ? guestOf(cluster, holder) : undefined;
    if (!guest || time_ms < this.repairTime.ms + longestWaitAfterRepair(cluster)) return false;
    return recoversWithItsMembers(cluster, guest);
  }

  /** The repair alone, without the start after it. */
  untilRepair(member: Member): RecoveryOption {
    const repair: DowntimePart = { kind: 'repair', ...this.repairTime };
    return { method: 'repair', downtime: repair, dataLoss: this.#lossWithout(member, this.#failed), parts: [repair] };
  }

  afterRepair(member: Member): RecoveryOption {
    const { simulator, outcome } = this;
    const repair: DowntimePart = { kind: 'repair', ...this.repairTime };
    if (repair.ms === Infinity) return this.untilRepair(member);
    // A run only has the outages of the servers that applications need.
    if (member.kind === 'server' && !applicationsByServer(simulator.cluster).has(member)) {
      const parts = [repair, { kind: 'start', ms: member.values.boot_time } as const];
      return { method: 'repair', downtime: sumOfFigures(parts), dataLoss: zero, parts };
    }
    let read = (this.#repaired ??= readRun(simulator, runWithRepair(simulator, outcome, repair.ms)));
    const first = [repair];
    if (read.outageOf(member) === Infinity) {
      const { run } = read;
      read = this.#recoveredAfterRepair ??= readRun(
        simulator,
        runToEnd(recoveryAfterReaction(simulator.cluster, run))?.run ?? run,
      );
      first.push({ kind: 'reaction', ms: reactionTimeOf(simulator.cluster) });
    }
    const [ms, dataLoss] = [read.outageOf(member), this.#lossWithout(member, read)];
    if (ms === Infinity) return { ...neverBack, dataLoss };
    return {
      method: 'repair',
      downtime: { ms },
      dataLoss,
      parts: this.#failed.recurs(member) ? [{ kind: 'retries', ms }] : partsOf(read, member, first, 'start'),
      actions: read.run.input.actions,
    };
  }
}
