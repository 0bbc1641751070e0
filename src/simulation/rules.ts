/** The times and limits of the simulation, and how events name its assumptions. */
import type { EventCode } from '../run/event-codes';
import type { Choice, TraceEvent } from '../run/trace';
import { assumptionRules } from './assumptions';

/**
 * Times and figures of a run that no attribute of the language sets. Durations are in ms, rates in MB per second.
 * docs/assumptions.md lists them with their sources (`npm run generate`); no other file of the simulation contains such
 * a figure.
 */
export const timings = {
  /** Rate at which a saved state is written to disk, and read back. */
  saveRate: 80,
  /** Time that saving or restoring takes in addition. */
  saveBase: 1000,
  /** Turning a virtual machine off is immediate. */
  turnOff: 0,
  /** Time a guest needs to shut down. */
  shutDown: 30_000,
  /** Time that a node or server without `boot_time` is away when it restarts. */
  restart: 300_000,
  /** Shortest restart of a node of a pool. Without it, a volume that needs the node would have no outage. */
  shortestPoolRestart: 1000,
  /** Rate of a live migration for each Gb/s of its network. */
  liveRate: 100,
  /** Share of the memory that changes during a live migration and is copied again. */
  liveRecopyShare: 0.2,
  /** Pause of a virtual machine at the end of a live migration. It is not an outage. */
  livePause: 500,
  /** Interval of the quick health check if a resource uses the value of its type. */
  looksAlivePoll: 5000,
  /** Interval of the thorough health check if a resource uses the value of its type. */
  isAlivePoll: 60_000,
  /** Longest wait of a group for others that must be online first (GroupDependencyTimeout). */
  groupOrderWait: 600_000,
  /** Value of a period that means *never* (0xFFFFFFFF). */
  never: 4_294_967_295,
  /** Interval of the heartbeats of an NLB host. */
  nlbPeriod: 1000,
  /** Heartbeats an NLB host can miss before the other hosts converge without it. */
  nlbTolerance: 5,
  /** Time an NLB cluster needs to converge. */
  nlbConvergence: 5000,
  /** Time without contact after which the primary continues without a replica. */
  replicaTimeout: 10_000,
  /** Time that the replica of a disk needs to take over. */
  replicaTakeover: 30_000,
  /** Time after which virtual machines follow a replicated Cluster Shared Volume to another site. */
  followVolume: 600_000,
  /** Time after the return of its storage until a shared virtual hard disk is attached again. */
  sharedVhdReturn: 600_000,
  /** Time after which a cluster service starts again that has stopped for lack of quorum. */
  serviceRestart: 60_000,
  /** Time for which clients of a scale-out file server wait for an answer (SessTimeout). */
  smbTimeout: 60_000,
  /** Maximum number of events; a longer run is cut off and reports it. */
  maximumEvents: 500_000,
  /** Takes the place of a retry period of 0, in ms: otherwise a resource that fails at once would keep a run at one instant. */
  retryAtOnce: 1000,
  /** Tasks after which a run in slices yields: a few milliseconds of work. */
  tasksInSlice: 200,
  /** Length of a day and an hour, for failback windows. */
  day: 86_400_000,
  hour: 3_600_000,
} as const;

/** Checks whether a time in ms means never. */
export function isNever(ms: number): boolean {
  return ms >= timings.never;
}

/**
 * VM load balancing: the first release with it, the interval in ms, and the share of its memory that a host may use
 * before virtual machines leave it, by AutoBalancerLevel.
 */
export const balancing = { since: '2016', interval: 1_800_000, thresholds: [0.8, 0.7, 0.6] } as const;

/** At most one node in this many is in quarantine at the same time. */
export const nodesPerQuarantinedNode = 4;

/** First release that distributes the ownership of Cluster Shared Volumes automatically. */
export const firstWithSpreadVolumes = '2012R2';

/** First release in which virtual machines leave a node that has lost their network. */
export const firstWithProtectedNetworks = '2012R2';

/** First release in which a virtual machine that loses its storage is paused instead of failing. */
export const firstWithStorageResiliency = '2016';

/** First release in which virtual machines follow their Cluster Shared Volume to another site. */
export const firstWithStorageAffinity = '2016';

/** First release in which the cluster can monitor a workload inside a virtual machine. */
export const firstWithApplicationMonitoring = '2012';

/** First release whose cluster service starts, and whose network names come online, without a domain controller. */
export const firstWithoutDomainAccount = '2012';

/** Value of the Priority property of a group; groups are placed from the highest to the lowest. */
export const priorities = { high: 3000, medium: 2000, low: 1000, no_auto_start: 0 } as const;

/**
 * Lowest priority with which virtual machines leave a drained node by live migration (MoveTypeThreshold). Others are
 * saved, moved and restored.
 */
export const liveFromPriority = priorities.medium;

/** The kinds of resource that a live migration does not interrupt. */
export const liveMigratedKinds: ReadonlySet<string> = new Set([
  'virtual_machine',
  'virtual_machine_configuration',
  'physical_disk',
  'storage_class',
]);

/**
 * Priorities from which a group can preempt others, and from which it is never preempted (MinimumPreemptorPriority,
 * MinimumNeverPreemptPriority).
 */
export const preemptionBounds = { from: 1, neverFrom: 3000 } as const;

export type RuleId = keyof typeof assumptionRules;

/** Details of an event that only names a rule. Shared, since thousands of events may name the same one. */
export const ruleDetails: Readonly<Record<RuleId, { readonly rule: RuleId }>> = Object.fromEntries(
  (Object.keys(assumptionRules) as RuleId[]).map((rule) => [rule, { rule }]),
) as Record<RuleId, { readonly rule: RuleId }>;

/** Events whose code implies a rule. They have no `details`, because scripts for `fail storage` expect votes there. */
const rulesByCode: Readonly<Partial<Record<EventCode, RuleId>>> = { io_held: 'held-io', io_failed: 'held-io' };

/** Returns the id of the assumption that decided an event, if one did. */
export function ruleOfEvent({ code, details }: Pick<TraceEvent, 'code' | 'details'>): string | undefined {
  return details?.rule ?? rulesByCode[code];
}

/** An assumption that events relied on. `page` is its section in the manual: `assumptions.md#placement`. */
export interface Assumption {
  readonly text: string;
  readonly page: string;
}

/** Returns the assumptions that events and choices name, each once, in the order of the manual. Time: linear in the events. */
export function assumptionsIn(
  events: readonly Pick<TraceEvent, 'code' | 'details'>[],
  choices: readonly Choice[] = [],
): readonly Assumption[] {
  const named = new Set([...events.map(ruleOfEvent), ...choices.map(({ rule }) => rule)]);
  return Object.entries(assumptionRules)
    .filter(([id]) => named.has(id))
    .map(([, { text, section }]) => ({
      text,
      page: `assumptions.md#${section.toLowerCase().replaceAll(' ', '-')}`,
    }));
}
