/** Changes the quorum and the primaries of replicas for the work, and changes them back afterwards. */
import { writeName } from '../../language/tokens';
import type { ClusterNode } from '../../model/elements';
import type { ClusterState } from '../../run/state';
import { replicaSubject } from '../../run/subjects';
import type { StateValue } from '../../run/trace';
import type { QuorumMeasures, Switchover } from './measures';
import { perform, type PlanRun } from './plan-run';

function voteAction({ name }: ClusterNode, hasVote: boolean): string {
  return `${hasVote ? 'give vote to' : 'take vote from'} node ${writeName(name)}`;
}

/** Votes are given before others are taken, so that a majority remains. */
export function keepQuorum(run: PlanRun, { removesWitness, givesVotes, takesVotes }: QuorumMeasures): void {
  perform(
    run,
    givesVotes.map((node) => voteAction(node, true)),
  );
  perform(
    run,
    takesVotes.map((node) => voteAction(node, false)),
  );
  if (removesWitness) perform(run, ['remove witness']);
}

/** The vote of a node that has not come back can cost the majority. */
function restoreVote(run: PlanRun, node: ClusterNode, hasVote: boolean): void {
  run.wait(() => run.mayChangeVote(node, hasVote));
  if (run.mayChangeVote(node, hasVote)) perform(run, [voteAction(node, hasVote)]);
}

export function restoreQuorum(run: PlanRun, { removesWitness, givesVotes, takesVotes }: QuorumMeasures): void {
  if (removesWitness) {
    run.wait(() => run.mayAddWitness());
    // A witness that was unavailable even before the work stays removed.
    if (run.mayAddWitness()) perform(run, ['add witness']);
  }
  for (const node of takesVotes.toReversed()) restoreVote(run, node, true);
  for (const node of givesVotes) restoreVote(run, node, false);
}

function stateOfReplica(state: ClusterState, name: string, copy: string): StateValue {
  return state.get('replica', replicaSubject(name, copy).name, 'state');
}

export function isPrimary(state: ClusterState, name: string, copy: string): boolean {
  return stateOfReplica(state, name, copy) === 'primary';
}

/** Switches replicas over together, and waits until they serve. One that has changed by itself meanwhile is left out. */
export function switchOver(run: PlanRun, switchovers: readonly Switchover[]): void {
  if (switchovers.length > 0) run.wait(() => !run.areGroupsChanging());
  const due = switchovers.filter(({ name, to }) => !isPrimary(run.state, name, to));
  if (due.length === 0) return;
  perform(
    run,
    due.map(({ name, to }) => `switch over ${writeName(name)} to ${writeName(to)}`),
  );
  run.wait(() => due.every(({ name, to }) => isPrimary(run.state, name, to)) && !run.areGroupsChanging());
}

/** Returns the ways back to the replicas that are up to date again. */
export function readySwitchbacks({ state }: PlanRun, switchovers: readonly Switchover[]): readonly Switchover[] {
  return switchovers
    .filter(({ name, from }) => stateOfReplica(state, name, from) === 'secondary')
    .map((switchover) => ({ ...switchover, from: switchover.to, to: switchover.from }));
}
