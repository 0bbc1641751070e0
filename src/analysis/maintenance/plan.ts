/**
 * A plan takes elements out of service one after the other, in one run with the load balancer. The patch night does that with
 * each host. Everything that a plan says is read from its run.
 */
import type { TimedAction } from '../../run/input';
import type { Run } from '../../run/trace';
import type { Loss } from '../failures/losses';
import type { UntestedFaults } from '../failures/outcome';
import type { Service } from '../failures/services';
import type { DriveRisk } from './drive-failure';
import type { Breakdown, OutagePeriod, PlannedOutage } from './interruptions';
import type { ClusterOfGuests } from './member-relief';
import type { MissedRto } from './missed-targets';
import type { OtherStart } from './other-start';
import type { SaveTime } from './save-time';
import type { StepRisks } from './second-failure';
import type { MemoryShortage } from './shortage';
import type { HostUpdate, RefusedDrain } from './step';

export interface MaintenanceRequest {
  /** What to take out of service, one after the other, each as `WorkElement.text`; undefined: the patch night. */
  readonly of?: readonly string[] | undefined;
  /** Names of the hosts in their order; undefined: the suggested order. */
  readonly order: readonly string[] | undefined;
  /** The time that each element is off, ms. For a node, that includes its boot. */
  readonly update_ms: number;
  /** Whether to make live moves before a drain that lacks memory. A plain drain, as in Cluster-Aware Updating, makes none. */
  readonly moveFirst?: boolean;
}

export interface PlannedUpdate extends HostUpdate {
  /** What a drain lacks if nothing is done for it; undefined if the plan gets by without a stop. */
  readonly shortage: MemoryShortage | undefined;
}

export interface MaintenanceStep extends PlannedUpdate, StepRisks {
  /** Whether the cluster has a witness that is off during the work. */
  readonly isWitnessOff: boolean;
  readonly driveRisk: DriveRisk | undefined;
  /** What is saved and restored until the host is off, and after it is resumed. */
  readonly savingInDrain: SaveTime | undefined;
  readonly savingInReturn: SaveTime | undefined;
}

/** What the loss of the elements would do beyond the plan, as `verify` finds it. */
export interface WithoutPlan {
  readonly stopsCluster: boolean;
  /** The services that the plan keeps running, and that would be down until the end of the work. */
  readonly down: readonly Service[];
  /** The names of such applications. */
  readonly applicationsDown: readonly string[];
  /** The services that it does not interrupt, and that would be interrupted. */
  readonly interrupted: readonly Service[];
  /** The disks, storages and availability groups that may lose data. */
  readonly dataAtRisk: readonly string[];
}

/** All times but those of `actions`, also in the steps, count from `start_ms`. */
export interface Maintenance {
  /** False if the request names elements. */
  readonly isPatchNight: boolean;
  /** When the plan begins in its run: one of the starts of `FailureSimulator`. */
  readonly start_ms: number;
  /** Whether that is after the cluster has moved roles by itself. */
  readonly isAfterSettling: boolean;
  /** False while the steps have no risks only because no second failure was tried yet. */
  readonly hasSecondFailures: boolean;
  /** Undefined if the design has only one start. */
  readonly otherStart: OtherStart | undefined;
  /** Whether the run keeps quorum and pools, no drain is refused, and no service or application is off during the work or stays down. Only the work on the whole cluster may stop services. */
  readonly isPossible: boolean;
  /**
   * The source of the order: the request, the replicas of availability groups, the number of high-priority groups, or the
   * file if the hosts do not differ in these.
   */
  readonly orderedBy: 'request' | 'replicas' | 'priority' | 'file';
  readonly steps: readonly MaintenanceStep[];
  /** Each application that should serve, with the total length of its outages and that of each joined one; Infinity if it stays down. */
  readonly applications: readonly {
    readonly name: string;
    readonly ms: number;
    readonly lengths_ms: readonly number[];
    /** The joined outages. One that does not end has Infinity as its end. */
    readonly outages: readonly OutagePeriod[];
  }[];
  /** The services that are off while an element is, be they stopped or not. */
  readonly stopped: readonly Service[];
  /** The names of the applications that are off while an element is, or do not come back. */
  readonly applicationsOff: readonly string[];
  /** The disks, storages and availability groups that may lose data. */
  readonly dataAtRisk: readonly string[];
  /** Undefined for the patch night, or if no plan is needed. */
  readonly withoutPlan: WithoutPlan | undefined;
  /** The losses of elements whose effect the design does not describe. */
  readonly untested: readonly UntestedFaults[];
  readonly interrupted: readonly PlannedOutage[];
  /** These do not make a plan impossible: an announced outage may be longer than the RTO. */
  readonly missedRtos: readonly MissedRto[];
  readonly breakdowns: readonly Breakdown[];
  /** In the patch night, these hosts stay up with their roles, and have no step. Other work has its first refused action here. */
  readonly refusedDrains: readonly RefusedDrain[];
  /** The clusters whose steps would make an outage longer. */
  readonly leftOutGuests: readonly ClusterOfGuests[];
  /** Services that are down even without any maintenance. */
  readonly downAtRest: readonly Loss[];
  /** Groups that are on another host or member at the end than at the start. */
  readonly displaced: readonly { readonly group: string; readonly host: string }[];
  /** Whether no domain controller runs while an element is off. */
  readonly lacksDomain: boolean;
  /** Whether the load balancer has moved virtual machines. */
  readonly isBalanced: boolean;
  /** Whether the run had too many events to be simulated to its end. */
  readonly isCutOff: boolean;
  /** With these, `simulate` repeats the run. */
  readonly actions: readonly TimedAction[];
}

/** The part of a plan that says why it is impossible. */
export interface PlanObstacles extends Pick<
  Maintenance,
  | 'isPossible'
  | 'isPatchNight'
  | 'applicationsOff'
  | 'downAtRest'
  | 'breakdowns'
  | 'refusedDrains'
  | 'interrupted'
  | 'isCutOff'
> {
  readonly steps: readonly HostUpdate[];
}

/** The run of a plan from one start, before any second failure is tried. Its times are those of `run`. */
export interface MaintenanceRun extends Pick<
  Maintenance,
  | 'isPatchNight'
  | 'start_ms'
  | 'isAfterSettling'
  | 'isPossible'
  | 'orderedBy'
  | 'interrupted'
  | 'breakdowns'
  | 'refusedDrains'
  | 'leftOutGuests'
  | 'dataAtRisk'
  | 'applicationsOff'
> {
  readonly run: Run;
  readonly updates: readonly PlannedUpdate[];
}

/** The runs from all starts, the worst first. */
export type MaintenanceRuns = readonly [MaintenanceRun, ...MaintenanceRun[]];
