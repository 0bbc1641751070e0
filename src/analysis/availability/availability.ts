/** The expected downtime of every service and workload in a year, from the `mtbf` and `mttr` of the elements and from simulated outages. */
import type { Cluster } from '../../model/cluster';
import { failsWith } from '../../model/needs/failures';
import type { Run, Subject } from '../../run/trace';
import { timings } from '../../simulation/rules';
import type { DeviceElement } from '../../simulation/state/infrastructure';
import { structureOf } from '../../simulation/structure/structure';
import type { FaultKind } from '../../model/kinds';
import { faultAction, possibleFaults, repairAction, type Fault } from '../failures/faults';
import { SurvivalProof } from '../failures/proof';
import { timeAfter, type FailureSimulator } from '../failures/simulator';
import { untestedAmong } from '../failures/untested';
import type { UntestedFaults } from '../failures/outcome';
import type { Progress } from '../progress';

/** The assumptions of the calculation. */
export const availabilityAssumptions = {
  year_ms: 365 * timings.day,
  /**
   * Time to repair an element that has no `mttr`. An estimate: parts within four hours are the usual service contract.
   */
  mttr_ms: 4 * timings.hour,
  /** Time after a repair until an administrator starts a service that does not come back by itself. An estimate. */
  administrator_ms: timings.hour,
  /** Maximum number of simultaneous faults: three at once are too rare to count. */
  together: 2,
} as const;

const { year_ms, administrator_ms } = availabilityAssumptions;

/** The downtime that some faults cause in a year. */
export interface DowntimeContribution {
  readonly faults: readonly Fault[];
  readonly downtime_ms: number;
  /** How often that happens in a year; 0 if the subject is down from the start. */
  readonly times: number;
  /** Whether it includes the assumed wait for an administrator. */
  readonly needsAdministrator: boolean;
}

/** How long a service or workload is expected to be down in a year. */
export interface ExpectedDowntime {
  readonly subject: Subject;
  readonly downtime_ms: number;
  /** The largest first. */
  readonly contributions: readonly DowntimeContribution[];
}

/** The expected downtimes of a design in a year. */
export interface Availability {
  readonly subjects: readonly ExpectedDowntime[];
  /** Elements without `mtbf`: they are assumed never to fail. */
  readonly unrated: readonly Fault[];
  /** Number of elements with an `mtbf`. */
  readonly rated: number;
  readonly ratedKinds: readonly FaultKind[];
  /** Faults with an `mtbf` whose downtime is missing from the figures. */
  readonly untested: readonly UntestedFaults[];
}

/** A fault that happens every `mtbf_ms` and lasts for `mttr_ms`. */
interface RatedFault {
  readonly fault: Fault;
  readonly mtbf_ms: number;
  readonly mttr_ms: number;
}

/** Returns the faults of elements with an `mtbf`. */
export function ratedFaults(cluster: Cluster, faults: readonly Fault[]): readonly RatedFault[] {
  const { nodes, disks, storages, networks, sites, racks } = cluster;
  const elements = { node: nodes, disk: disks, storage: storages, network: networks, site: sites, rack: racks };
  const elementOf = (fault: Fault): { readonly values: Pick<DeviceElement['values'], 'mtbf' | 'mttr'> } | undefined => {
    const { kind, key } = fault;
    if (kind === 'switch' || kind === 'adapter' || kind === 'server') return failsWith(cluster, fault).devices[0];
    return kind === 'witness' || kind === 'link' ? undefined : elements[kind].get(key);
  };
  return faults.flatMap((fault) => {
    const { mtbf = 0, mttr = availabilityAssumptions.mttr_ms } = elementOf(fault)?.values ?? {};
    return mtbf > 0 ? [{ fault, mtbf_ms: Math.max(mtbf, mttr), mttr_ms: mttr }] : [];
  });
}

function keyOf({ kind, name }: Subject): string {
  return `${kind} ${name}`;
}

/** Returns the services, with the workloads of their virtual machines after the virtual machines. */
function subjectsOf({ cluster, services }: FailureSimulator): readonly Subject[] {
  const machines = new Set(services.map(({ machine }) => machine?.key));
  const workloads = cluster.workloads.all.filter(({ machine }) => machines.has(machine));
  return [
    ...services.filter(({ machine }) => machine),
    ...workloads.map(({ name }) => ({ kind: 'workload' as const, name })),
    ...services.filter(({ machine }) => !machine),
  ].map(({ kind, name }) => ({ kind, name }));
}

/** Returns the keys of the subjects that are down at the end of a run. */
function downAtEnd({ outages }: Run): ReadonlySet<string> {
  return new Set(outages.filter(({ to_ms }) => to_ms === null).map(({ subject }) => keyOf(subject)));
}

/** Returns the total outage of each subject in ms, by its key. An outage that does not end counts until `end_ms`. */
function outageLengths({ outages }: Run, end_ms: number): ReadonlyMap<string, number> {
  const lengths = new Map<string, number>();
  for (const { subject, from_ms, to_ms } of outages)
    lengths.set(keyOf(subject), (lengths.get(keyOf(subject)) ?? 0) + Math.max(0, (to_ms ?? end_ms) - from_ms));
  return lengths;
}

/** Adds up the downtime of each subject, for faults that happen in one of the start states of a simulator. */
class DowntimeEstimate {
  /** By the key of the subject. */
  readonly contributions = new Map<string, DowntimeContribution[]>();
  readonly #downAnyway: ReadonlySet<string>;
  readonly #lengthsAtRest: ReadonlyMap<string, number>;
  /** The subjects that each fault keeps down alone until its repair. */
  readonly #downAlone = new Map<Fault, ReadonlySet<string>>();

  constructor(
    readonly simulator: FailureSimulator,
    readonly subjects: readonly string[],
    readonly start_ms: number,
  ) {
    this.#downAnyway = downAtEnd(simulator.atRest.run);
    this.#lengthsAtRest = outageLengths(simulator.atRest.run, 0);
    for (const key of this.#downAnyway)
      this.#add(key, { faults: [], downtime_ms: year_ms, times: 0, needsAdministrator: false });
  }

  /** Both orders of a pair are one contribution. */
  #add(key: string, added: DowntimeContribution): void {
    if (added.downtime_ms <= 0) return;
    const own = this.contributions.get(key) ?? [];
    const isSame = ({ faults }: DowntimeContribution): boolean =>
      faults[0] === added.faults[1] && faults[1] === added.faults[0];
    const at = added.faults.length === 2 ? own.findIndex(isSame) : -1;
    const other = own[at];
    if (other) {
      own[at] = {
        faults: other.faults,
        downtime_ms: other.downtime_ms + added.downtime_ms,
        times: other.times + added.times,
        needsAdministrator: other.needsAdministrator || added.needsAdministrator,
      };
    } else own.push(added);
    this.contributions.set(key, own);
  }

  /**
   * Adds the downtime of a single fault: the outages from the failure until the cluster has settled after the repair,
   * multiplied by the failures in a year.
   */
  addSingle({ fault, mtbf_ms, mttr_ms }: RatedFault): void {
    const { simulator, start_ms } = this;
    const repair_ms = start_ms + mttr_ms;
    const lasting = simulator.run([faultAction(fault, start_ms)]);
    this.#downAlone.set(fault, downAtEnd(lasting));
    // A run that reaches its limit of events before the repair would be the same with it.
    const isCutOff = lasting.bounded && lasting.end_ms < repair_ms;
    const run = isCutOff ? lasting : simulator.run([faultAction(fault, start_ms), repairAction(fault, repair_ms)]);
    const waiting = run.bounded ? new Set() : downAtEnd(run);
    const times = year_ms / mtbf_ms;
    for (const [key, length] of outageLengths(run, repair_ms)) {
      const needsAdministrator = waiting.has(key);
      const each_ms = length - (this.#lengthsAtRest.get(key) ?? 0) + (needsAdministrator ? administrator_ms : 0);
      if (!this.#downAnyway.has(key))
        this.#add(key, { faults: [fault], downtime_ms: each_ms * times, times, needsAdministrator });
    }
  }

  #stopsAll({ fault }: RatedFault): boolean {
    const down = this.#downAlone.get(fault);
    return this.subjects.every((key) => down?.has(key));
  }

  /**
   * Adds the downtime of each other fault while `first` waits for its repair, and yields after each. Call `addSingle`
   * for all faults first.
   */
  *addPairs(first: RatedFault, all: readonly RatedFault[]): Generator<undefined, void, undefined> {
    const { simulator, start_ms } = this;
    const alone = this.#stopsAll(first) ? undefined : simulator.failAt([first.fault], start_ms);
    const settled_ms = alone ? timeAfter(alone.run) : 0;
    const second_ms = Math.min(settled_ms, start_ms + first.mttr_ms);
    const proof = alone && second_ms === settled_ms ? SurvivalProof.after(simulator, alone) : undefined;
    for (const second of all) {
      if (second === first) continue;
      if (alone && !this.#stopsAll(second) && !proof?.addsNoLoss([second.fault]))
        this.#addPair(first, second, second_ms);
      yield;
    }
  }

  #addPair(first: RatedFault, second: RatedFault, second_ms: number): void {
    const { simulator, start_ms } = this;
    const faults = [first.fault, second.fault];
    const failures = [faultAction(first.fault, start_ms), faultAction(second.fault, second_ms)];
    const keys = [...downAtEnd(simulator.run(failures))].filter(
      (key) => !faults.some((fault) => this.#downAlone.get(fault)?.has(key)),
    );
    if (keys.length === 0) return;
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
      const each_ms = overlap_ms + (needsAdministrator ? administrator_ms : 0);
      this.#add(key, { faults, downtime_ms: times * each_ms, times, needsAdministrator });
    }
  }

  /**
   * Simulates the second fault while a pool or a replica catches up after the first. Returns the time from the first fault until the data
   * is up to date, and the outages that last until the second is repaired; undefined if no data needs a repair.
   */
  #duringCatchUp(
    first: RatedFault,
    second: RatedFault,
  ): { readonly window_ms: number; readonly lengths: ReadonlyMap<string, number> } | undefined {
    const { simulator, start_ms } = this;
    const { pools, infrastructure } = structureOf(simulator.cluster);
    if (pools.length + infrastructure.replicatedDisks.length + infrastructure.availabilityGroups.length === 0)
      return undefined;
    const repair_ms = start_ms + first.mttr_ms;
    const actions = [faultAction(first.fault, start_ms), repairAction(first.fault, repair_ms)];
    const times = simulator
      .run(actions)
      .events.filter(
        ({ kind, subject, node }) => (kind === 'storage' && node !== undefined) || subject.kind === 'replica',
      )
      .filter(({ time_ms }) => time_ms >= repair_ms)
      .map(({ time_ms }) => time_ms);
    const [begins_ms = 0, ends_ms = 0] = [times[0], times.at(-1)];
    if (ends_ms === begins_ms) return undefined;
    const second_ms = begins_ms + 1000;
    const end_ms = second_ms + second.mttr_ms;
    const run = simulator.run([...actions, faultAction(second.fault, second_ms), repairAction(second.fault, end_ms)]);
    const lasting = run.outages.filter(
      ({ from_ms, to_ms }) => from_ms >= second_ms && to_ms !== null && to_ms > end_ms,
    );
    const lengths = new Map(lasting.map(({ subject, from_ms, to_ms }) => [keyOf(subject), (to_ms ?? 0) - from_ms]));
    return { window_ms: ends_ms - start_ms, lengths };
  }

  /** Returns the result for a subject. */
  resultOf(subject: Subject): ExpectedDowntime {
    const own = this.contributions.get(keyOf(subject)) ?? [];
    const total = own.reduce((sum, { downtime_ms }) => sum + downtime_ms, 0);
    const contributions = own.toSorted((one, other) => other.downtime_ms - one.downtime_ms);
    return { subject, downtime_ms: Math.min(total, year_ms), contributions };
  }
}

/**
 * Estimates the downtime of every service and workload. Faults are independent, so the second of two comes when the effects of the first
 * have ended; both orders count. If the load balancer changes the placement, each subject gets the worse figure of the two placements.
 */
export function* estimateAvailability(
  simulator: FailureSimulator,
  kinds: readonly FaultKind[],
): Generator<Progress, Availability, undefined> {
  const { cluster, starts } = simulator;
  const all = possibleFaults(cluster, kinds);
  const rated = ratedFaults(cluster, all);
  const subjects = subjectsOf(simulator);
  const estimates = starts.map((start_ms) => new DowntimeEstimate(simulator, subjects.map(keyOf), start_ms));
  const total = starts.length * rated.length ** 2;
  let done = 0;
  for (const estimate of estimates) {
    for (const one of rated) {
      yield { done: done++, total };
      estimate.addSingle(one);
    }
    for (const first of rated)
      for (const pairs = estimate.addPairs(first, rated); !pairs.next().done;) yield { done: done++, total };
  }
  const failing = rated.map(({ fault }) => fault);
  const known = new Set(failing);
  const worstOf = (subject: Subject): ExpectedDowntime =>
    estimates
      .map((estimate) => estimate.resultOf(subject))
      .reduce((worst, one) => (one.downtime_ms > worst.downtime_ms ? one : worst));
  return {
    subjects: subjects.map(worstOf),
    unrated: all.filter((fault) => !known.has(fault)),
    rated: rated.length,
    ratedKinds: [...new Set(rated.map(({ fault }) => fault.kind))],
    untested: untestedAmong(cluster, failing).filter(({ faults }) => faults.length <= availabilityAssumptions.together),
  };
}
