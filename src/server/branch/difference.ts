import { sharedSteps } from '../../debug/alike';
import type { Cluster } from '../../model/cluster';
import { allGroups } from '../../model/guest-clusters';
import { formatState } from '../../model/words';
import type {
  ComparedRun,
  ComparedState,
  DifferenceParams,
  DifferenceResult,
  DifferenceRow,
} from '../../protocol/difference';
import type { ClusterState } from '../../run/state';
import { stepOf } from '../runs/moments';
import type { RunningSimulation, Simulations } from '../runs/simulations';
import { alignedStep } from './align';
import { figuresOf, outagesThatDiffer } from './whole';

type Kind = DifferenceRow['kind'];

/** Maximum number of rows to list. The rest is only counted. */
const most = { rows: 500, outages: 200 } as const;

function textIn(state: ClusterState, kind: Kind, name: string, property: 'state' | 'owner' | 'status'): string | null {
  const value = state.get(kind, name, property);
  return typeof value === 'string' && value !== '' ? value : null;
}

function comparedIn(state: ClusterState, kind: Kind, name: string): ComparedState {
  const now = textIn(state, kind, name, 'state');
  const owner = textIn(state, kind, name, 'owner');
  const status = textIn(state, kind, name, 'status');
  if (now === null) return { state: null, text: 'not in this run' };
  const where = owner === null ? formatState(now) : `${formatState(now)} on ${owner}`;
  return { state: now, text: status === null ? where : `${where}, ${formatState(status)}` };
}

/**
 * Returns the nodes and groups of both designs without duplicates. The designs can differ because each session keeps
 * the one it started with.
 */
function elementsOf(clusters: readonly Cluster[]): readonly (readonly [Kind, string])[] {
  const things = new Map<string, readonly [Kind, string]>();
  for (const cluster of new Set(clusters)) {
    for (const { name, key } of cluster.nodes.all) things.set(`node ${key}`, ['node', name]);
    for (const { name, key } of allGroups(cluster)) things.set(`group ${key}`, ['group', name]);
  }
  return [...things.values()];
}

/** Returns a simulation as if it were paused at a step. */
function simulationAt(running: RunningSimulation, step: number): RunningSimulation {
  const { presentation } = running;
  const { run, history } = presentation;
  return {
    ...running,
    presentation: { ...presentation, step, event: run.events[step - 1], state: history.at(step) },
  };
}

function comparedRun(at: RunningSimulation, stands: number): ComparedRun {
  return { session: at.session, moment: stepOf(at), stands };
}

/** Compares two simulations at the current time of the leading one, and both runs as a whole. */
export function differenceOf(simulations: Simulations, { session, other, lead }: DifferenceParams): DifferenceResult {
  const [first, second] = [simulations.presentationIn(session), simulations.presentationIn(other)];
  if (!first || !second) return null;
  const [run, otherRun] = [first.presentation.run, second.presentation.run];
  const isOwnLead = lead === 'own';
  const one = isOwnLead ? first : simulationAt(first, alignedStep(otherRun, second.presentation.step, run));
  const two = isOwnLead ? simulationAt(second, alignedStep(run, first.presentation.step, otherRun)) : second;
  const { design, state } = one.presentation;
  const things = elementsOf([design.cluster, two.presentation.design.cluster]);
  const rows = things.flatMap(([kind, name]): readonly DifferenceRow[] => {
    const own = comparedIn(state, kind, name);
    const theirs = comparedIn(two.presentation.state, kind, name);
    return own.text === theirs.text ? [] : [{ kind, name, own, other: theirs }];
  });
  const shared = sharedSteps(run, otherRun);
  const next = Math.min(run.events[shared]?.time_ms ?? Infinity, otherRun.events[shared]?.time_ms ?? Infinity);
  const outages = outagesThatDiffer(run, otherRun);
  return {
    cluster: design.cluster.name,
    time_ms: (isOwnLead ? one : two).presentation.event?.time_ms ?? 0,
    own: comparedRun(one, first.presentation.step),
    other: comparedRun(two, second.presentation.step),
    fork: next === Infinity ? null : { step: shared, time_ms: next },
    rows: rows.slice(0, most.rows),
    unlisted: Math.max(0, rows.length - most.rows),
    same: things.length - rows.length,
    figures: figuresOf(run, otherRun),
    outages: outages.slice(0, most.outages),
    unlistedOutages: Math.max(0, outages.length - most.outages),
    end_ms: Math.max(run.end_ms, otherRun.end_ms),
  };
}
