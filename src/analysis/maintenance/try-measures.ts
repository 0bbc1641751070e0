/** Simulates the measures for one element, and reads from the run what they leave unsolved. */
import type { Cluster } from '../../model/cluster';
import { shouldRun } from '../../model/owners';
import type { ClusterState } from '../../run/state';
import { subjectKey, type Outage, type Run } from '../../run/trace';
import { unique } from '../../util/arrays';
import { lossFor, longestObstacle } from '../failures/losses';
import { findService, type Service } from '../failures/services';
import { ownerIn } from '../placement/snapshot';
import { isClusterStop } from '../result/quorum-loss';
import { withOwners } from '../variants/with-owners';
import { withNodeValues } from '../variants/with-values';
import type { Measures, Stop, StopTarget } from './measures';
import { settledRun, type PlanRun } from './plan-run';
import type { DrainedHost } from './step';
import { timeOff } from './switch-on';
import { takeDown } from './take-down';

/** What some measures leave unsolved when the work is about to end. */
export interface MeasuresResult {
  readonly measures: Measures;
  readonly run: PlanRun;
  readonly drained: DrainedHost;
  /** Whether the cluster stops without an order, or refuses a change of its quorum. */
  readonly losesQuorum: boolean;
  /** What is down without having been stopped. */
  readonly down: readonly Stop[];
}

/** A guest cluster is stopped by its roles. An NLB cluster stops with its members. */
export function targetsOf({ guestClusters }: Cluster, { kind, name, group, machine }: Service): readonly StopTarget[] {
  if (kind === 'guest_cluster') return guestClusters.get(name.toLowerCase())?.groups.filter(shouldRun) ?? [];
  const target = group ?? machine;
  return target ? [target] : [];
}

function stopsForOutages(cluster: Cluster, outages: readonly Outage[], run: Run): readonly Stop[] {
  return outages.flatMap((outage) => {
    const service = findService(cluster, outage.subject);
    const obstacle = longestObstacle([outage]) ?? outage.waits.at(-1);
    if (!service || !obstacle) return [];
    const isDown = ({ kind, name }: StopTarget): boolean =>
      run.unlistedOutages.some(
        ({ subject, to_ms }) => subject.kind === kind && subject.name === name && to_ms === null,
      );
    // A guest cluster can be down in some of its roles only.
    const all = targetsOf(cluster, service);
    const targets = all.length > 1 && all.some(isDown) ? all.filter(isDown) : all;
    const loss = lossFor(service, obstacle);
    return targets.map((target): Stop => ({ target, why: 'cannot_run', loss }));
  });
}

/** Carries measures out, and lets the time of the work pass. */
export function tryMeasures(cluster: Cluster, run: PlanRun, measures: Measures, work_ms: number): MeasuresResult {
  const drained = takeDown(cluster, run, measures);
  const result = run.resultAt(drained.drained_ms + timeOff(measures, work_ms) - 1);
  const stopped = new Set(measures.stops.map(({ target }) => target));
  const caused = result.outages.filter(({ from_ms, began }) => began !== null && from_ms >= drained.from_ms);
  const open = caused.filter(({ to_ms }) => to_ms === null);
  const lasting = stopsForOutages(cluster, open, result);
  const events = result.events.filter(({ time_ms, subject }) => time_ms >= drained.from_ms && !subject.cluster);
  return {
    measures,
    run,
    drained,
    losesQuorum: events.some((event) => isClusterStop(event) || (event.kind === 'quorum' && event.code === 'refused')),
    down: unique(
      lasting.filter(({ target }) => !stopped.has(target)),
      ({ target }) => subjectKey(target),
    ),
  };
}

export type Prober = (measures: Measures) => MeasuresResult;

/** So much memory that no role lacks any, in bytes. */
const ampleMemory = 2 ** 50;

/** Tries measures on the current placement with ample memory, so that a lack of memory hides no other cause. */
export function proberOf(cluster: Cluster, state: ClusterState, work_ms: number): Prober {
  const placed = withOwners(cluster, (group) => cluster.nodes.get(ownerIn(state, group)));
  const ample = withNodeValues(placed, ({ values }) => ({ ...values, memory: ampleMemory }));
  return (measures) => tryMeasures(cluster, settledRun(ample, 0), measures, work_ms);
}
