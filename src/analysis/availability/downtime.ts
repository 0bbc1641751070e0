/** Adds up the downtime that single faults and pairs cause in a year, from their rates and from simulated outages. */
import { type Member, machineOfWorkload } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { reactionTimeOf } from '../../model/tiers';
import { memberOfSubject } from '../../run/applications';
import type { TimedAction } from '../../run/input';
import type { Run, Subject } from '../../run/trace';
import { subjectKey } from '../../run/trace';
import { structureOf } from '../../simulation/structure/structure';
import { distinct } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { faultAction, repairAction, witnessAction, type Fault } from '../failures/faults';
import { SurvivalProof } from '../failures/proof';
import { timeAfter, type FailureOutcome, type FailureSimulator } from '../failures/simulator';
import { RecoveryPlan } from '../recovery/plan/plan';
import type { Recovery } from '../recovery/recovery';
import { SimulatedRecovery } from '../recovery/simulated';
import { runWithRepair, timedRecovery } from '../recovery/timed-runs';
import { dataAtRiskAfter } from '../tolerance/recoverable';
import { availabilityAssumptions, type RatedFault } from './rates';

const { year_ms } = availabilityAssumptions;

/** The downtime that some faults cause in a year. */
export interface DowntimeContribution {
  readonly faults: readonly Fault[];
  readonly downtime_ms: number;
  /** How often that happens in a year; 0 if the subject is down from the start. */
  readonly times: number;
  /** Whether it includes the assumed wait for an administrator. */
  readonly needsAdministrator: boolean;
}

/** How long an application, service or workload is expected to be down in a year. */
export interface ExpectedDowntime {
  readonly subject: Subject;
  readonly downtime_ms: number;
  /** The largest first. */
  readonly contributions: readonly DowntimeContribution[];
}

/** Returns the keys of the subjects that are down at the end of a run. */
function downAtEnd({ outages }: Run): ReadonlySet<string> {
  return new Set(outages.filter(({ to_ms }) => to_ms === null).map(({ subject }) => subjectKey(subject)));
}

/** Returns the total outage of each subject in ms, by its key. An outage that does not end counts until `end_ms`. */
function outageLengths({ outages }: Run, end_ms: number): ReadonlyMap<string, number> {
  const lengths = new Map<string, number>();
  for (const { subject, from_ms, to_ms } of outages)
    lengths.set(
      subjectKey(subject),
      (lengths.get(subjectKey(subject)) ?? 0) + Math.max(0, (to_ms ?? end_ms) - from_ms),
    );
  return lengths;
}

/** A plan counts a virtual machine until its last workload serves. Returns by how many ms it, or a workload, is back sooner. */
function timeAheadOfWorkloads(cluster: Cluster, member: Member): number {
  const machine = member.kind === 'workload' ? machineOfWorkload(cluster, member) : member;
  if (machine?.kind !== 'virtual_machine') return 0;
  const last_ms = Math.max(0, ...machine.workloads.map(({ values }) => values.online_time));
  return last_ms - (member.kind === 'workload' ? member.values.online_time : 0);
}

/** Joins two contributions of the same faults. The two orders of a pair are separate events. */
function sumOf(earlier: DowntimeContribution | undefined, added: DowntimeContribution): DowntimeContribution {
  if (!earlier) return added;
  return {
    faults: earlier.faults,
    downtime_ms: earlier.downtime_ms + added.downtime_ms,
    times: added.faults.length === 2 ? earlier.times + added.times : added.times,
    needsAdministrator: earlier.needsAdministrator || added.needsAdministrator,
  };
}

/** By the key of the subject. */
type Contributions = Map<string, DowntimeContribution>;

/** What one fault does alone, with one owner of the witness. */
interface SingleFailure extends RatedFault {
  /** The fault at 0 ms, after a move of the witness if that has another owner. */
  readonly actions: readonly TimedAction[];
  /** The steps with which an administrator ends outages before the repair, with their times after the fault. */
  readonly steps: readonly TimedAction[];
  /** When the cluster is at rest again. */
  readonly settled_ms: number;
  /** The subjects that stay down until the repair. */
  readonly down: ReadonlySet<string>;
  /** How the failure ends if no administrator acts. */
  readonly unattended: Pick<SingleFailure, 'settled_ms' | 'down'>;
  /** Whether it may take an alternative from an application. The survival proof only knows services. */
  readonly mayTakeAlternative: boolean;
}

function delayed(actions: readonly TimedAction[], by_ms: number): readonly TimedAction[] {
  return actions.map((action) => ({ ...action, time_ms: action.time_ms + by_ms }));
}

/** Returns a fault at some time, and the steps that recover from it alone. */
function withSteps({ actions, steps }: SingleFailure, time_ms: number): readonly TimedAction[] {
  return delayed([...actions, ...steps], time_ms);
}

/** Adds up the downtime of each subject, for faults that happen in one of the start states of a simulator. */
export class DowntimeEstimate {
  /** The disks, availability groups and virtual machines that may lose data in a recovery that is counted. */
  readonly dataAtRisk = new Set<string>();
  /** By the key of the subject. */
  readonly #contributions = new Map<string, DowntimeContribution[]>();
  readonly #reaction_ms: number;
  readonly #downAnyway: ReadonlySet<string>;
  readonly #lengthsAtRest: ReadonlyMap<string, number>;
  /** By the key of the fault. */
  readonly #alone = new Map<string, readonly SingleFailure[]>();

  constructor(
    readonly simulator: FailureSimulator,
    readonly subjects: readonly Subject[],
    readonly start_ms: number,
  ) {
    this.#reaction_ms = reactionTimeOf(simulator.cluster);
    this.#downAnyway = new Set([...downAtEnd(simulator.atRest.run), ...simulator.atRest.down.map(subjectKey)]);
    this.#lengthsAtRest = outageLengths(simulator.atRest.run, 0);
    for (const key of this.#downAnyway)
      this.#add(key, { faults: [], downtime_ms: year_ms, times: 0, needsAdministrator: false });
  }

  /** The same faults are one contribution, in either order. */
  #add(key: string, added: DowntimeContribution): void {
    if (added.downtime_ms <= 0) return;
    const own = this.#contributions.get(key) ?? [];
    const isSame = ({ faults }: DowntimeContribution): boolean =>
      faults.length === added.faults.length && faults.every((fault) => added.faults.includes(fault));
    const at = own.findIndex(isSame);
    if (at < 0) own.push(added);
    else own[at] = sumOf(own[at], added);
    this.#contributions.set(key, own);
  }

  /** If the owner of the witness decides which part of the cluster continues, each subject gets its worst outcome. */
  #addWorst(outcomes: readonly Contributions[]): void {
    const ascending = outcomes
      .flatMap((contributions) => [...contributions])
      .sort(([, left], [, right]) => left.downtime_ms - right.downtime_ms);
    for (const [key, worst] of new Map(ascending)) this.#add(key, worst);
  }

  *addSingle<Progress>(rated: RatedFault, progress: Progress): Generator<Progress, void, undefined> {
    const all = [];
    for (const outcome of this.simulator.outcomesAt([rated.fault], this.start_ms))
      all.push(yield* this.#singleFailure(rated, outcome, progress));
    this.#addWorst(all.map(({ contributions }) => contributions));
    this.#alone.set(
      subjectKey(rated.fault),
      all.map(({ alone }) => alone),
    );
  }

  /** Returns the outages of one outcome until the repair or, if that is sooner, until the recovery, by the keys of the subjects. */
  *#singleFailure<Progress>(rated: RatedFault, outcome: FailureOutcome, progress: Progress) {
    const { simulator, start_ms } = this;
    const { fault, mtbf_ms, mttr_ms } = rated;
    const contributions: Contributions = new Map();
    const found = yield* timedRecovery(simulator, outcome, progress);
    const [down, untilRecovery] = [downAtEnd(outcome.run), found && outageLengths(found.run, Infinity)];
    const times = year_ms / mtbf_ms;
    const add = (key: string, each_ms: number, needsAdministrator: boolean): void => {
      const added = { faults: [fault], downtime_ms: each_ms * times, times, needsAdministrator };
      if (each_ms > 0) contributions.set(key, sumOf(contributions.get(key), added));
    };
    const fromReplicas = this.#fromReplicas(outcome, found, mttr_ms);
    let isRecovered = false;
    for (const [key, { length, waits }] of this.#untilRepair(outcome, rated)) {
      if (this.#downAnyway.has(key)) continue;
      const replica_ms = fromReplicas.get(key);
      if (replica_ms !== undefined) {
        add(key, replica_ms, true);
        continue;
      }
      const recovered = (down.has(key) ? untilRecovery?.get(key) : undefined) ?? Infinity;
      const isSooner = recovered < length;
      const each_ms = Math.min(recovered, length) - (this.#lengthsAtRest.get(key) ?? 0);
      isRecovered ||= isSooner;
      add(key, each_ms, waits || isSooner);
    }
    if (isRecovered) for (const name of dataAtRiskAfter(outcome, found?.steps ?? [])) this.dataAtRisk.add(name);
    // What the steps preempt is down until the repair.
    const preempted = (isRecovered && found ? found.run.outages : []).filter(
      ({ subject, to_ms }) => to_ms === null && !down.has(subjectKey(subject)),
    );
    for (const { subject, from_ms } of preempted) add(subjectKey(subject), start_ms + mttr_ms - from_ms, false);
    // An administrator can free memory in other ways, so a second failure does not rely on where these moves put roles.
    const hasMoves = preempted.length > 0 || found?.steps.some(({ kind }) => kind === 'move group');
    const { run, steps } =
      found && isRecovered && !hasMoves && mttr_ms > this.#reaction_ms ? found : { run: outcome.run, steps: [] };
    const alone: SingleFailure = {
      ...rated,
      actions: delayed(outcome.actions, -start_ms),
      steps: delayed(
        steps.map(({ action }) => action),
        -start_ms,
      ),
      settled_ms: timeAfter(run),
      down: downAtEnd(run),
      unattended: { settled_ms: timeAfter(outcome.run), down },
      mayTakeAlternative:
        simulator.cluster.applications.all.length > 0 &&
        [...run.outages, ...run.unlistedOutages].some(({ began, to_ms }) => began !== null && to_ms === null),
    };
    return { contributions, alone };
  }

  /** Returns the downtimes of the subjects for which the recovery plan prefers a replica to the repair, by their keys. */
  #fromReplicas(outcome: FailureOutcome, recovery: Recovery | undefined, mttr_ms: number): ReadonlyMap<string, number> {
    const { cluster } = this.simulator;
    const lengths = new Map<string, number>();
    if (cluster.replications.all.length === 0) return lengths;
    const plan = new RecoveryPlan(new SimulatedRecovery(this.simulator, outcome, recovery, { ms: mttr_ms }), {
      isDataIntact: true,
    });
    for (const subject of this.subjects) {
      const member = memberOfSubject(cluster, subject);
      if (!member) continue;
      const { method, downtime } = plan.of(member);
      if (method !== 'replication' || downtime.missing || downtime.ms === Infinity) continue;
      lengths.set(subjectKey(subject), downtime.ms - timeAheadOfWorkloads(cluster, member));
      if (member.kind === 'virtual_machine') this.dataAtRisk.add(member.name);
    }
    return lengths;
  }

  /** Returns the outages until the cluster has settled after the repair. What it does not start then waits for an administrator. */
  #untilRepair(
    outcome: FailureOutcome,
    { mttr_ms }: RatedFault,
  ): readonly (readonly [string, { readonly length: number; readonly waits: boolean }])[] {
    const repair_ms = this.start_ms + mttr_ms;
    const run = runWithRepair(this.simulator, outcome, mttr_ms);
    const waiting = run.bounded ? new Set() : downAtEnd(run);
    return [...outageLengths(run, repair_ms)].map(([key, length]) => {
      const waits = waiting.has(key);
      return [key, { length: length + (waits ? this.#reaction_ms : 0), waits }];
    });
  }

  /** Checks whether a fault alone keeps a subject down until its repair. */
  keepsDown(fault: Fault, subject: Subject): boolean {
    return this.#failuresOf(fault).some(({ down }) => down.has(subjectKey(subject)));
  }

  #failuresOf(fault: Fault): readonly SingleFailure[] {
    return this.#alone.get(subjectKey(fault)) ?? [];
  }

  #stopsAll({ fault }: RatedFault): boolean {
    return this.subjects.every((subject) => this.keepsDown(fault, subject));
  }

  /**
   * Adds the downtime of each other fault while `first` waits for its repair, and yields after each. Call `addSingle`
   * for all faults first.
   */
  *addPairs(first: RatedFault, all: readonly RatedFault[]): Generator<undefined, void, undefined> {
    const starts = (this.#stopsAll(first) ? [] : this.#failuresOf(first.fault)).map((alone) => this.#afterFirst(alone));
    for (const second of all) {
      if (second === first) continue;
      const failures = this.#stopsAll(second) ? [] : this.#failuresOf(second.fault);
      const outcomes = starts.flatMap(({ alone, second_ms, proof }) =>
        failures
          .filter((next) => (alone.mayTakeAlternative && next.mayTakeAlternative) || !proof?.addsNoLoss([next.fault]))
          .flatMap((next) => this.#outcomesOfPair(alone, next, second_ms)),
      );
      this.#addWorst(outcomes);
      yield;
    }
  }

  /** Returns the time of a second fault, and the proof for those that do no harm then. */
  #afterFirst(alone: SingleFailure) {
    const { simulator, start_ms } = this;
    const second_ms = Math.min(alone.settled_ms, start_ms + alone.mttr_ms);
    if (alone.steps.length > 0 || second_ms < alone.settled_ms) return { alone, second_ms };
    const outcome = simulator.evaluate(simulator.run(withSteps(alone, start_ms)), [alone.fault]);
    return { alone, second_ms, proof: SurvivalProof.after(simulator, outcome) };
  }

  /** Two faults can divide the cluster although neither does so alone. Either part can then have the witness. */
  #outcomesOfPair(first: SingleFailure, second: SingleFailure, second_ms: number): readonly Contributions[] {
    const runOf = (next: SingleFailure): Run =>
      this.simulator.run([...withSteps(first, this.start_ms), ...withSteps(next, second_ms)]);
    const run = runOf(second);
    const others = distinct(run.choices.flatMap(({ rival }) => rival ?? [])).map((rival) => ({
      ...second,
      actions: [witnessAction(rival, 0), faultAction(second.fault, 0)],
    }));
    return [second, ...others].map((next) => {
      const down = downAtEnd(next === second ? run : runOf(next));
      return new Map([
        ...this.#waitsForSteps(first, next, second_ms, down),
        ...this.#waitsForRepair(first, next, second_ms, down),
      ]);
    });
  }

  /** Returns the downtime of the subjects that survive each of two faults, but not both. */
  #waitsForRepair(
    first: SingleFailure,
    second: SingleFailure,
    second_ms: number,
    down: ReadonlySet<string>,
  ): Contributions {
    const { simulator, start_ms } = this;
    const faults = [first.fault, second.fault];
    const singles = faults.flatMap((fault) => this.#failuresOf(fault));
    const keys = [...down].filter((key) => !singles.some((alone) => alone.down.has(key)));
    const contributions: Contributions = new Map();
    if (keys.length === 0) return contributions;
    const failures = [...withSteps(first, start_ms), ...withSteps(second, second_ms)];
    const repairs = [first, second].map(({ fault, mttr_ms }) => repairAction(fault, second_ms + mttr_ms));
    const repaired = simulator.run([...failures, ...repairs]);
    const waiting = repaired.bounded ? new Set() : downAtEnd(repaired);
    const early = this.#duringCatchUp(first, second);
    for (const key of keys) {
      const length = early?.lengths.get(key);
      // A server that has returned counts as failed until its data is up to date.
      const window_ms = early && length !== undefined ? early.window_ms : first.mttr_ms;
      const times = (year_ms / first.mtbf_ms) * (window_ms / second.mtbf_ms);
      const overlap_ms = length ?? (first.mttr_ms * second.mttr_ms) / (first.mttr_ms + second.mttr_ms);
      const needsAdministrator = waiting.has(key);
      const each_ms = overlap_ms + (needsAdministrator ? this.#reaction_ms : 0);
      contributions.set(key, { faults, downtime_ms: times * each_ms, times, needsAdministrator });
    }
    return contributions;
  }

  /** The same for those that survive both only with the steps of an administrator. */
  #waitsForSteps(
    first: SingleFailure,
    second: SingleFailure,
    second_ms: number,
    downAfterSteps: ReadonlySet<string>,
  ): Contributions {
    const { simulator, start_ms } = this;
    const faults = [first.fault, second.fault];
    const singles = faults.flatMap((fault) => this.#failuresOf(fault));
    const contributions: Contributions = new Map();
    if (first.steps.length + second.steps.length === 0) return contributions;
    const early_ms = Math.min(first.unattended.settled_ms, second_ms);
    const withoutSteps = simulator.run([...delayed(first.actions, start_ms), ...delayed(second.actions, early_ms)]);
    const keys = [...downAtEnd(withoutSteps)].filter(
      (key) => !downAfterSteps.has(key) && !singles.some(({ unattended }) => unattended.down.has(key)),
    );
    if (keys.length === 0) return contributions;
    const downAfterFirstSteps = downAtEnd(
      simulator.run([...withSteps(first, start_ms), ...delayed(second.actions, second_ms)]),
    );
    for (const key of keys) {
      // What the steps after the first fault protect is only at risk until they are taken.
      const window_ms = downAfterFirstSteps.has(key) ? first.mttr_ms : this.#reaction_ms;
      const times = (year_ms / first.mtbf_ms) * (window_ms / second.mtbf_ms);
      contributions.set(key, { faults, downtime_ms: times * this.#reaction_ms, times, needsAdministrator: true });
    }
    return contributions;
  }

  /** Returns a fault with its repair, and when a pool or replica then catches up; undefined if none has to. */
  readonly #catchUpAfter = memoize((first: SingleFailure) => {
    const { simulator, start_ms } = this;
    const { pools, infrastructure } = structureOf(simulator.cluster);
    if (pools.length + infrastructure.replicatedDisks.length + infrastructure.availabilityGroups.length === 0)
      return undefined;
    const repair_ms = start_ms + first.mttr_ms;
    const actions = [...withSteps(first, start_ms), repairAction(first.fault, repair_ms)];
    const times = simulator
      .run(actions)
      .events.filter(
        ({ kind, subject, node }) => (kind === 'storage' && node !== undefined) || subject.kind === 'replica',
      )
      .filter(({ time_ms }) => time_ms >= repair_ms)
      .map(({ time_ms }) => time_ms);
    const begins_ms = times[0] ?? 0;
    const ends_ms = times.at(-1) ?? 0;
    return ends_ms === begins_ms ? undefined : { actions, begins_ms, ends_ms };
  });

  /**
   * Simulates the second fault while a pool or a replica catches up after the first. Returns the time from the first fault until the data
   * is up to date, and the outages that last until the second is repaired; undefined if no data needs a repair.
   */
  #duringCatchUp(
    first: SingleFailure,
    second: SingleFailure,
  ): { readonly window_ms: number; readonly lengths: ReadonlyMap<string, number> } | undefined {
    const { simulator, start_ms } = this;
    const catchUp = this.#catchUpAfter(first);
    if (!catchUp) return undefined;
    const { actions, begins_ms, ends_ms } = catchUp;
    const second_ms = begins_ms + 1000;
    const end_ms = second_ms + second.mttr_ms;
    const run = simulator.run([...actions, ...withSteps(second, second_ms), repairAction(second.fault, end_ms)]);
    const lasting = run.outages.filter(
      ({ from_ms, to_ms }) => from_ms >= second_ms && to_ms !== null && to_ms > end_ms,
    );
    const lengths = new Map(
      lasting.map(({ subject, from_ms, to_ms }) => [subjectKey(subject), (to_ms ?? 0) - from_ms]),
    );
    return { window_ms: ends_ms - start_ms, lengths };
  }

  /** Returns the result for a subject. */
  resultOf(subject: Subject): ExpectedDowntime {
    const own = this.#contributions.get(subjectKey(subject)) ?? [];
    const total = own.reduce((sum, { downtime_ms }) => sum + downtime_ms, 0);
    const contributions = own.toSorted((left, right) => right.downtime_ms - left.downtime_ms);
    return { subject, downtime_ms: Math.min(total, year_ms), contributions };
  }
}
