/** Assembles what the panel gets once for each run: its phases with their decisions, and the time line. */

import type { Cluster } from '../../model/cluster';
import { runToEnd } from '../../model/slices';
import { timelineRows } from '../../presentation/timeline/rows';
import { describePhases, describeRun } from '../../presentation/timeline/story';
import type { DecisionView, RunView } from '../../protocol/run';
import type { Run, TraceEvent } from '../../run/trace';
import { candidateRows } from './candidates';
import { foldsOf } from './folds';

/** Decisions that a phase explains. The others are in its list of events. */
const maxDecisions = 3;

function decisionsIn(cluster: Cluster, events: readonly TraceEvent[]): readonly DecisionView[] {
  const first = events.filter(({ kind }) => kind === 'placement').slice(0, maxDecisions);
  return first.flatMap((event) => {
    const { id, subject } = event;
    const candidates = candidateRows(cluster, event);
    const node = candidates.find(({ chosen }) => chosen)?.node;
    const question =
      node === undefined ? `Why does no node take ${subject.name}?` : `Why does ${subject.name} go to ${node}?`;
    return candidates.length > 0 ? [{ event: id, question, candidates }] : [];
  });
}

/** Computes the view of a run in slices, without the ids of run and session. */
export function* timelineInSlices(
  cluster: Cluster,
  run: Run,
): Generator<undefined, Omit<RunView, 'run' | 'session'>, undefined> {
  const { events, end_ms, bounded } = run;
  const phases = describePhases(cluster, run).map((phase) => ({
    ...phase,
    decisions: decisionsIn(cluster, events.slice(phase.first - 1, phase.last)),
  }));
  yield;
  const rows = yield* timelineRows(cluster, run);
  const times = events.map(({ time_ms }) => time_ms);
  return { title: describeRun(cluster, run), end_ms, times, phases, rows, folds: foldsOf(times, end_ms), bounded };
}

/** Computes the view without interruption and adds the ids. */
export function runViewOf(cluster: Cluster, run: Run, identity: Pick<RunView, 'run' | 'session'>): RunView {
  return { ...identity, ...runToEnd(timelineInSlices(cluster, run)) };
}
