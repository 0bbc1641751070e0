/** Chooses the state that a diagram shows: the start of the cluster, or a step of a simulation. */

import type { DiagramSource } from '../../diagram/views/input';
import type { Finding } from '../../language/finding';
import type { Cluster } from '../../model/cluster';
import { endState, type ClusterState } from '../../run/state';
import type { Run } from '../../run/trace';
import { simulate } from '../../simulation/simulate';

/** Whether every node is up and every group names its owner, so that the design alone says what runs where. */
function isSettled({ groups, nodes }: Cluster): boolean {
  return (
    nodes.all.every(({ values }) => values.state === 'up') &&
    groups.all.every(({ values }) => nodes.get(values.owner?.key) !== undefined)
  );
}

const starts = new WeakMap<Cluster, ClusterState>();

function startOf(cluster: Cluster): ClusterState {
  const input = { scenario: '', seed: 1, actions: [], expectations: [], until_ms: 0 };
  const state = starts.get(cluster) ?? simulate(cluster, input).initial;
  starts.set(cluster, state);
  return state;
}

/**
 * The design after the cluster has started. The start of 8,000 virtual machines takes several keystrokes to simulate, so
 * it is left out where it has nothing to decide.
 */
export function sourceAtStart(cluster: Cluster, findings: readonly Finding[] = []): DiagramSource {
  const isKnown = isSettled(cluster) && findings.every(({ severity }) => severity !== 'error');
  return { cluster, findings, state: isKnown ? undefined : startOf(cluster) };
}

const ends = new WeakMap<Run, ClusterState>();

/** A step of a run; by default its end. `time_ms` is that of the current event, and undefined before the first. */
export function sourceInRun(
  cluster: Cluster,
  findings: readonly Finding[],
  run: Run,
  step?: { readonly state: ClusterState; readonly time_ms: number | undefined },
): DiagramSource {
  const final = ends.get(run) ?? endState(run);
  ends.set(run, final);
  const now = step ? (step.time_ms ?? -1) : Infinity;
  const actions = run.input.actions
    .filter(({ time_ms }) => time_ms <= now)
    .sort((one, other) => one.time_ms - other.time_ms);
  return { cluster, findings, state: step?.state ?? final, run: { initial: run.initial, final, actions } };
}
