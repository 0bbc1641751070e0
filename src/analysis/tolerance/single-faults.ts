/** Simulates each fault alone, and finds the single points of failure. */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode } from '../../model/elements';
import { failsWith } from '../../model/needs/failures';
import type { TimedAction } from '../../run/input';
import { endState } from '../../run/state';
import { declaredSubjects, holderOfReplica } from '../../run/subjects';
import { faultKinds, type FaultKind } from '../../model/kinds';
import { evenlyDividedLinks } from '../failures/assumptions';
import { elementsFailedBy, possibleFaults, isCabledNetwork, isRedundant, type Fault } from '../failures/faults';
import type { Loss } from '../failures/losses';
import type { Service } from '../failures/services';
import {
  dataLossIn,
  lossesOf,
  type FailureOutcome,
  type FailureSimulator,
  type Interruption,
} from '../failures/simulator';
import { servicesLeftOpen, untestedAmong, type UntestedFaults } from '../failures/untested';
import type { Progress } from '../progress';
import { lossesDespiteFailover } from '../recovery/recovery';
import { checkNodeFailures } from './node-failures';
import { summarizeRecovery, type RecoverySummary } from './recoverable';
import type { Counterexample } from './verify';

/** The worst outcome of one fault, without its run. `lost` and `unprotected` leave out the services that are down anyway. */
export interface SingleFault {
  readonly fault: Fault;
  /** The action with which `simulate` shows it. Its time is not 0 if the outcome is worse after the cluster has settled. */
  readonly action: TimedAction;
  readonly lost: readonly Loss[];
  /** What stays down from the placement as written, if `lost` is about the settled cluster and lacks some of it. */
  readonly lostAsWritten?: readonly Service[];
  readonly unprotected: readonly Service[];
  readonly interrupted: readonly Interruption[];
  /** The interrupted services that were stopped to free memory for others. Their outages begin after the fault. */
  readonly preempted: readonly Service[];
  /** Whether an asynchronous replica takes over by itself. */
  readonly mayLoseData: boolean;
  /** Services that are down even without a fault, and still are after this one. */
  readonly stillDown: readonly Service[];
  /** After a fault without an outage, or a link that keeps nothing down: for each replica that falls behind, the node or storage that has it. */
  readonly outdatedOn: readonly string[];
  /** After the loss of a link that either site could survive: the name of the one that keeps quorum in the run. */
  readonly continuingSite: string | undefined;
  /** Set if nothing is lost only because the design does not describe the effect of the fault. */
  readonly untested: UntestedFaults | undefined;
  /** Set if something is lost, and the design does not describe the effect on further services. */
  readonly partlyUntested: UntestedFaults | undefined;
  /** What an administrator can do; undefined if no step helps, or if that was not asked for. */
  readonly recovery: RecoverySummary | undefined;
  /** What a forced failover would not bring back, and why. Only known with the search for `recovery`. */
  readonly despiteFailover?: readonly Loss[];
  /** Whether the user has accepted it as a single point of failure. This changes no verdict. */
  readonly isAccepted?: boolean;
}

/** The single faults of a design. */
export interface SingleFaults {
  /** Services that are down even without a fault. */
  readonly lostAtRest: readonly Loss[];
  readonly results: readonly SingleFault[];
  /** Storages and disks that are not simulated, because their data is in several places. */
  readonly redundant: readonly Fault[];
  /** Kinds that are not simulated, because the design has too many elements of them. */
  readonly skipped: readonly FaultKind[];
}

/** A kind with more elements is only simulated on request: it would take minutes. */
export const maxFaultsOfKind = 500;

function holdersOfOutdated({ cluster, atRest }: FailureSimulator, outcome: FailureOutcome): readonly string[] {
  const isOutdated = ({ run }: FailureOutcome, name: string): boolean =>
    endState(run).get('replica', name, 'state') === 'outdated';
  return declaredSubjects
    .replica(cluster)
    .all.filter(({ name }) => isOutdated(outcome, name) && !isOutdated(atRest, name))
    .flatMap(({ name }) => holderOfReplica(cluster, name)?.name ?? []);
}

function siteThatContinues({ cluster }: FailureSimulator, { run }: FailureOutcome, link: Fault): string | undefined {
  const isUp = ({ name }: ClusterNode): boolean => endState(run).get('node', name, 'state') === 'up';
  const sites = evenlyDividedLinks(cluster).find(({ key }) => key === link.key)?.sites;
  return sites?.find((site) => failsWith(cluster, site).nodes.some(isUp))?.name;
}

function otherLossesAsWritten(simulator: FailureSimulator, { faults, run, down }: FailureOutcome): readonly Service[] {
  if (down.length === 0 || run.input.actions[0]?.time_ms === 0) return [];
  const asWritten = simulator.failAt(faults, 0).down;
  const settled = new Set(down);
  return asWritten.every((service) => settled.has(service)) ? [] : asWritten;
}

function preemptedAmong({ run, interrupted }: FailureOutcome): readonly Service[] {
  const groups = new Set(run.events.filter(({ code }) => code === 'preempted').map(({ subject }) => subject.name));
  return interrupted.map(({ service }) => service).filter(({ group }) => group && groups.has(group.name));
}

interface SingleFaultOptions {
  /** Whether to search for the steps of an administrator, which takes further runs. */
  readonly withRecovery?: boolean;
  /** Can read more from each run. */
  readonly onOutcome?: ((outcome: FailureOutcome) => void) | undefined;
}

/** Simulates each fault of some kinds alone, except for networks that adapters carry. */
export function* listSingleFaults(
  simulator: FailureSimulator,
  kinds: readonly FaultKind[],
  { withRecovery = false, onOutcome }: SingleFaultOptions = {},
): Generator<Progress, SingleFaults, undefined> {
  const { cluster, atRest } = simulator;
  const all = possibleFaults(cluster, kinds).filter((fault) => !isCabledNetwork(cluster, fault));
  const redundant = new Set(all.filter((fault) => isRedundant(cluster, fault)));
  const others = all.filter((fault) => !redundant.has(fault));
  const skipped = kinds.filter((kind) => others.filter((fault) => fault.kind === kind).length > maxFaultsOfKind);
  const faults = others.filter(({ kind }) => !skipped.includes(kind));
  const downAnyway = new Set(atRest.down);
  const results: SingleFault[] = [];
  for (const [done, fault] of faults.entries()) {
    const progress = { done, total: faults.length };
    yield progress;
    const outcome = simulator.fail([fault]);
    const [action] = outcome.run.input.actions;
    const lost = lossesOf(outcome).filter(({ service }) => !downAnyway.has(service));
    const unprotected = outcome.unprotected.filter((service) => !downAnyway.has(service));
    const [unknown] = untestedAmong(cluster, [fault]);
    const untested = lost.length === 0 ? unknown : undefined;
    const partlyUntested = !untested && servicesLeftOpen(unknown, outcome.down).length > 0 ? unknown : undefined;
    const stillDown = [...outcome.down, ...outcome.unprotected].filter((service) => downAnyway.has(service));
    const { interrupted } = outcome;
    const looksHarmless = lost.length === 0 && (fault.kind === 'link' || interrupted.length + unprotected.length === 0);
    const outdatedOn = looksHarmless ? holdersOfOutdated(simulator, outcome) : [];
    const continuingSite = fault.kind === 'link' ? siteThatContinues(simulator, outcome, fault) : undefined;
    const recovery = withRecovery ? yield* summarizeRecovery(simulator, outcome, progress) : undefined;
    const mayNeedFailover = withRecovery && lost.some(({ why }) => why === 'no_replica' || why === 'quorum');
    const despiteFailover = mayNeedFailover ? lossesDespiteFailover(cluster, outcome.run) : [];
    if (action)
      results.push({
        fault,
        action,
        lost,
        lostAsWritten: otherLossesAsWritten(simulator, outcome),
        unprotected,
        interrupted,
        preempted: preemptedAmong(outcome),
        mayLoseData: dataLossIn(outcome.run).length > 0,
        stillDown,
        outdatedOn,
        continuingSite,
        untested,
        partlyUntested,
        recovery,
        despiteFailover,
      });
    onOutcome?.(outcome);
  }
  return { lostAtRest: lossesOf(atRest), results, redundant: [...redundant], skipped };
}

/** The failures that the verdict on a design rests on. */
export interface DesignFailures extends SingleFaults {
  /** Several nodes whose failure at once the design should tolerate, but does not survive. */
  readonly notTolerated: Counterexample | undefined;
}

/** Looks for several nodes whose failure at once a design should tolerate, but does not survive. */
export function* findNotTolerated(
  simulator: FailureSimulator,
): Generator<Progress, Counterexample | undefined, undefined> {
  const { cluster, atRest } = simulator;
  if (cluster.tolerates < 2 || atRest.down.length > 0) return undefined;
  const [first] = (yield* checkNodeFailures(simulator, cluster.tolerates, 1)).counterexamples;
  return first && first.faults.length > 1 ? first : undefined;
}

/** Simulates each fault alone, and as many nodes at once as the design should tolerate. */
export function* designFailures(
  simulator: FailureSimulator,
  onOutcome?: (outcome: FailureOutcome) => void,
): Generator<Progress, DesignFailures, undefined> {
  const single = yield* listSingleFaults(simulator, faultKinds, { withRecovery: true, onOutcome });
  return { ...single, notTolerated: yield* findNotTolerated(simulator) };
}

interface FaultResult {
  readonly fault: Fault;
  readonly lost: readonly unknown[];
}

function fatalAmong<T extends FaultResult>(cluster: Cluster, results: readonly T[]): readonly T[] {
  return results.filter(
    ({ fault, lost }) => lost.length > 0 && !isRedundant(cluster, fault) && !isCabledNetwork(cluster, fault),
  );
}

/** Returns the single point of failure that each smaller one fails with, as a disk does with its storage. */
export function partsOfPoints(cluster: Cluster, results: readonly FaultResult[]): ReadonlyMap<Fault, Fault> {
  const faults = fatalAmong(cluster, results).map(({ fault }) => fault);
  const larger = faults
    .filter(({ kind }) => kind !== 'node' && kind !== 'disk')
    .map((whole) => ({ whole, ...elementsFailedBy(cluster, [whole]) }));
  return new Map(
    faults.flatMap((fault) => {
      const { kind, key } = fault;
      const found = larger.find(({ nodes, disks }) =>
        kind === 'node' ? nodes.has(key) : kind === 'disk' && disks.has(key),
      );
      return found ? [[fault, found.whole] as const] : [];
    }),
  );
}

/** Returns the single points of failure: faults that keep a service down alone, and are not part of a larger one. */
export function singlePointsAmong<T extends FaultResult>(cluster: Cluster, results: readonly T[]): readonly T[] {
  const parts = partsOfPoints(cluster, results);
  return fatalAmong(cluster, results).filter(({ fault }) => !parts.has(fault));
}
