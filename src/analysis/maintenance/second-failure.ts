/** Whether a second node may fail while one is in maintenance. */
import type { Cluster } from '../../model/cluster';
import { domainControllersOf } from '../../model/needs/needs';
import { witnessNeedsDomain } from '../../model/quorum';
import type { TimedAction } from '../../run/input';
import { isOfApplication } from '../../run/outages';
import { applyChanges, overlay, type ClusterState } from '../../run/state';
import type { Run, Subject } from '../../run/trace';
import { balancing } from '../../simulation/rules';
import { faultAction, possibleFaults, witnessAction, type Fault } from '../failures/faults';
import { type Outcome, allDown, narrowOutcome, worstFirst } from '../failures/outcome';
import { SurvivalProof } from '../failures/proof';
import type { Service } from '../failures/services';
import { FailureSimulator } from '../failures/simulator';
import { ownerIn } from '../placement/snapshot';
import { withOwners } from '../variants/with-owners';
import { leavingNodes, type Measures } from './measures';
import { second_ms } from './plan-run';
import type { HostUpdate } from './step';

/** The outcome if a second node fails during the maintenance of the first. */
export interface SecondFailureRisk extends Outcome {
  /** The worst of the first few nodes whose failure is not survived. */
  readonly host: string;
  /** The other nodes that were found. */
  readonly others: readonly string[];
  /** Whether other services are down too, because they wait for the host anyway. They are not counted. */
  readonly isAdditional: boolean;
  /** Whether no other node runs. */
  readonly isLastNode: boolean;
  /** Whether the loss of the witness keeps services down too while the host is off. */
  readonly needsWitness: boolean;
  /** When the cluster has a reserve again, ms. */
  readonly until_ms: number;
}

/** A node in maintenance uses up the one failure that most designs tolerate, so a second one only counts if it can cost data. */
export function isUnacceptable({ tolerates }: Cluster, risk: SecondFailureRisk | undefined): boolean {
  return risk !== undefined && (tolerates > 1 || risk.dataAtRisk.length > 0);
}

export interface StepRisks {
  /** While the host is off; undefined if any other node may fail. */
  readonly risk: SecondFailureRisk | undefined;
  /** While its copies in storage pools are brought up to date. */
  readonly repairRisk: SecondFailureRisk | undefined;
}

/**
 * The search ends when this many critical nodes are found: in a large cluster without reserve, every node is critical.
 */
const maxCriticalNodes = 5;

/**
 * Maximum number of events to simulate again for each second failure. Later steps start from their current placement
 * instead.
 */
const maxReplayedEvents = 2000;

/** More than a cluster usually needs to notice a failed node. */
const detection_ms = 60_000;

/** Returns a function that advances through a run, and returns the state before a time. Times must not decrease. */
function createPlayback({ initial, events }: Run): (time_ms: number) => ClusterState {
  const state = overlay(initial);
  const groups = new Map<string, Subject>();
  let next = 0;
  return (time_ms) => {
    for (let event = events[next]; event && event.time_ms < time_ms; event = events[(next += 1)]) {
      const { changes } = event;
      applyChanges(state, changes);
      for (const { subject } of changes) if (subject.kind === 'group') groups.set(subject.name, subject);
    }
    return { get: (...key) => state.get(...key), changedSince: () => [...groups.values()] };
  };
}

/** Repeats the plan from some point on, which is at 0 ms in its runs. */
interface Replay {
  readonly simulator: FailureSimulator;
  readonly offset_ms: number;
  readonly actions: readonly TimedAction[];
}

/** Runs the plan up to a time, at which a fault ends it. A node that fails owns a witness that needs the domain (rule `witness-owner`). */
function runWithFault({ simulator, offset_ms, actions }: Replay, fault: Fault, at_ms: number): Run {
  const { cluster } = simulator;
  const ownsWitness = fault.kind === 'node' && witnessNeedsDomain(cluster) && domainControllersOf(cluster).length > 0;
  const all = [
    ...actions.filter(({ time_ms }) => time_ms < at_ms),
    ...(ownsWitness ? [witnessAction(fault.name, at_ms)] : []),
    faultAction(fault, at_ms),
  ];
  return simulator.run(all.map((action) => ({ ...action, time_ms: action.time_ms - offset_ms })));
}

/** The search during one step. */
interface StepSearch {
  readonly step: HostUpdate;
  /** Positions of the services that are off anyway. */
  readonly excused: ReadonlySet<number>;
  readonly replay: () => Replay;
}

/** A node that must not fail. */
type Critical = Omit<SecondFailureRisk, 'others' | 'needsWitness' | 'until_ms'>;

/** The load balancer can move groups until a failover begins, so the groups of the node have to find memory in any placement. */
function isProved(proof: SurvivalProof, fault: Fault): boolean {
  if (!proof.addsNoLoss([fault])) return false;
  const { nodes, largestMb } = proof.impactOf(fault);
  const largest = nodes.flatMap(({ groups }) => groups).filter((one) => one.needsMb === largestMb.get(one.nodes));
  const impacts = proof.impactsOf([fault]);
  return largest.every((group) => proof.alwaysPlaces(group, impacts));
}

function onlyTakesNodesDown(measures: Measures): boolean {
  const { equipment, switchovers, givesVotes, takesVotes, removesWitness, nodes } = measures;
  return (
    nodes.length === 1 && !removesWitness && [...equipment, ...switchovers, ...givesVotes, ...takesVotes].length === 0
  );
}

/** Finds the risks of the steps of one plan. Call `risksOf` for the steps in their order. */
export class SecondFailures {
  readonly #nodes: readonly Fault[];
  readonly #stateBefore: (time_ms: number) => ClusterState;
  readonly #stateBeforeStep: (time_ms: number) => ClusterState;
  readonly #isSurvivedAlone = new Map<Fault, boolean>();
  /** A node that is critical in one step often is in the next one too. */
  #suspects: readonly string[] = [];

  constructor(
    readonly simulator: FailureSimulator,
    readonly run: Run,
  ) {
    this.#nodes = possibleFaults(simulator.cluster, ['node']);
    this.#stateBefore = createPlayback(run);
    this.#stateBeforeStep = createPlayback(run);
  }

  /**
   * Fails each other node when the host is off, again just before it starts, and during its storage
   * repair. `offAnyway`: services that wait for the host, so that a second failure is not to blame.
   */
  *risksOf(step: HostUpdate, offAnyway: readonly Service[]): Generator<undefined, StepRisks, undefined> {
    const { host, drained_ms, started_ms, resumed_ms, returned_ms, to_ms } = step;
    if (step.measures.stopsCluster) return { risk: undefined, repairRisk: undefined };
    let replay: Replay | undefined;
    const search: StepSearch = {
      step,
      excused: new Set(offAnyway.map(({ position }) => position)),
      replay: () => (replay ??= this.#replayFor(step)),
    };
    const [first_ms, last_ms] = [drained_ms + second_ms, started_ms - second_ms];
    let critical = yield* this.#criticalAt(search, first_ms);
    if (critical.length === 0 && this.#mayDiffer(first_ms, last_ms))
      critical = yield* this.#criticalAt(search, last_ms);
    const repair_ms = returned_ms + second_ms;
    const inRepair = repair_ms < to_ms ? yield* this.#criticalAt(search, repair_ms) : [];
    if (critical.length > 0) this.#suspects = [host, ...critical.map((one) => one.host)];
    const until_ms = inRepair.length > 0 ? to_ms : resumed_ms;
    const riskOf = ([worst, ...others]: readonly Critical[], needsWitness = false): SecondFailureRisk | undefined =>
      worst && { ...worst, others: others.map((one) => one.host), needsWitness, until_ms };
    const risk = critical.length > 0 ? riskOf(critical, this.#needsWitness(search, last_ms)) : riskOf(inRepair);
    return { risk, repairRisk: riskOf(inRepair) };
  }

  /** A later failure ends like an earlier one, unless something happens between them or the load balancer runs during the failover. */
  #mayDiffer(earlier_ms: number, later_ms: number): boolean {
    const { settings, groups } = this.simulator.cluster;
    const wait_ms = groups.all.reduce(
      (longest, { values }) => Math.max(longest, values.resiliency_period ?? 0),
      settings?.values.resiliency_default_period ?? Infinity,
    );
    const meetsBalancer = (time_ms: number): boolean =>
      (time_ms % balancing.interval) + wait_ms + detection_ms >= balancing.interval;
    return (
      [earlier_ms, later_ms].some(meetsBalancer) ||
      this.run.events.some(({ time_ms }) => time_ms >= earlier_ms && time_ms <= later_ms)
    );
  }

  /** The loss of the witness is only simulated if the other nodes have no majority by themselves. */
  #needsWitness({ step, excused, replay }: StepSearch, at_ms: number): boolean {
    const { cluster } = this.simulator;
    const [witness] = possibleFaults(cluster, ['witness']);
    const voters = cluster.nodes.all.filter(({ values }) => values.node_weight !== 0);
    const leaving = leavingNodes(step.measures);
    const left = voters.filter((node) => !leaving.includes(node) && node.values.state !== 'down');
    if (!witness || step.measures.removesWitness || 2 * left.length > voters.length + 1) return false;
    const { down } = replay().simulator.evaluate(runWithFault(replay(), witness, at_ms), [
      ...this.#offIn(step),
      witness,
    ]);
    return down.some(({ position }) => !excused.has(position));
  }

  #nodesOf({ measures }: HostUpdate): readonly Fault[] {
    return this.#nodes.filter(({ key }) => measures.nodes.some(({ node }) => node.key === key));
  }

  #offIn(step: HostUpdate): readonly Fault[] {
    return [...this.#nodesOf(step), ...step.measures.equipment.flatMap(({ fault }) => fault ?? [])];
  }

  #replayFor({ from_ms }: HostUpdate): Replay {
    const { simulator, run } = this;
    const { cluster } = simulator;
    const isEarly = (run.events[maxReplayedEvents]?.time_ms ?? Infinity) >= from_ms;
    if (isEarly) return { simulator, offset_ms: 0, actions: run.input.actions };
    const state = this.#stateBeforeStep(from_ms);
    const placed = withOwners(cluster, (group) => cluster.nodes.get(ownerIn(state, group)));
    // The load balancer then runs at the same points of the step.
    const offset_ms = Math.floor((from_ms - 1) / balancing.interval) * balancing.interval;
    const actions = run.input.actions.filter(({ time_ms }) => time_ms >= from_ms);
    return { simulator: new FailureSimulator(placed), offset_ms, actions };
  }

  #survivesAlone(fault: Fault): boolean {
    const isSurvived = this.#isSurvivedAlone.get(fault) ?? this.simulator.failAt([fault], 0).down.length === 0;
    this.#isSurvivedAlone.set(fault, isSurvived);
    return isSurvived;
  }

  #proofAt(time_ms: number, away: readonly Fault[]): SurvivalProof | undefined {
    const isAnyDown = this.run.outages.some(
      (outage) => !isOfApplication(outage) && outage.from_ms <= time_ms && (outage.to_ms ?? Infinity) > time_ms,
    );
    // The proof does not know that a running member of an NLB cluster can be drained.
    const lastOfNlb = this.run.input.actions.findLast(
      (action) => action.time_ms < time_ms && ['drain nlb_host', 'start nlb_host'].includes(action.phrase.form),
    );
    if (lastOfNlb?.phrase.form === 'drain nlb_host') return undefined;
    return isAnyDown ? undefined : SurvivalProof.inState(this.simulator, this.#stateBefore(time_ms), away);
  }

  /** Returns nodes whose failure at a time is not survived, the worst first. */
  *#criticalAt(
    { step, excused, replay }: StepSearch,
    at_ms: number,
  ): Generator<undefined, readonly Critical[], undefined> {
    const own = this.#nodesOf(step);
    const away = at_ms < step.started_ms ? this.#offIn(step) : [];
    // The proof knows only the design, without the other measures of a plan.
    const proof = onlyTakesNodesDown(step.measures) ? this.#proofAt(at_ms, away) : undefined;
    const isSuspect = ({ name }: Fault): number => Number(this.#suspects.includes(name));
    const others = this.#nodes.filter((node) => !own.includes(node));
    const found: Critical[] = [];
    for (const fault of others.sort((one, other) => isSuspect(other) - isSuspect(one))) {
      if (found.length === maxCriticalNodes) break;
      if (proof && isProved(proof, fault) && this.#survivesAlone(fault)) continue;
      yield;
      const { simulator } = replay();
      const run = runWithFault(replay(), fault, at_ms);
      const outcome = simulator.evaluate(run, [...away, fault]);
      const isCounted = ({ position }: Service): boolean => !excused.has(position);
      if (!outcome.down.some(isCounted)) continue;
      found.push({
        ...narrowOutcome(outcome, isCounted),
        host: fault.name,
        isAdditional: !allDown(outcome).every(isCounted),
        isLastNode: simulator.cluster.nodes.all.every(
          ({ key, values }) => values.state === 'down' || outcome.faults.some((lost) => lost.key === key),
        ),
      });
    }
    return found.sort(worstFirst);
  }
}
