/** What to say about a witness that is still lost after the steps of a recovery. */
import { isAtLeast } from '../../language/schema/version';
import { sources } from '../../language/sources';
import type { Cluster } from '../../model/cluster';
import { quorumSetup } from '../../model/quorum';
import type { ClusterState } from '../../run/state';
import { formatList } from '../../util/text';
import { instruction, type Instruction } from './instruction';

function runsWithoutWitness(cluster: Cluster, state: ClusterState): boolean {
  const { witness } = quorumSetup(cluster);
  if (witness === undefined || state.get('cluster', cluster.name, 'state') === 'stopped') return false;
  return state.get('witness', witness, 'state') === 'failed';
}

function howToReplace({ version }: Cluster): string {
  if (version === '2008') return 'in Failover Cluster Management';
  return isAtLeast(version, '2016') ? 'with Set-ClusterQuorum, for example -CloudWitness' : 'with Set-ClusterQuorum';
}

/** Returns the warning about a lost witness; empty if it is not lost. `allVote`: the steps give every running node a vote. */
export function describeLostWitness(cluster: Cluster, recovered: ClusterState, allVote: boolean): string {
  if (!runsWithoutWitness(cluster, recovered)) return '';
  const voters = cluster.nodes.all
    .filter(({ name }) => ['up', 'paused'].includes(String(recovered.get('node', name, 'state'))))
    .filter(({ values }) => allVote || values.node_weight !== 0)
    .map(({ name }) => name);
  const effect =
    voters.length === 1 || voters.length === 2
      ? `the loss or restart of ${formatList(voters, 'or')} can stop it`
      : 'it has no vote to break a tie';
  return `The cluster then runs without its witness, so ${effect}: repair the witness, or replace it ${howToReplace(cluster)}.`;
}

/** Returns the instruction that brings the witness of the design back; none if it is not lost. */
export function witnessInstructions(cluster: Cluster, recovered: ClusterState): readonly Instruction[] {
  if (!runsWithoutWitness(cluster, recovered)) return [];
  const note =
    'Bring its resource online if it is still failed, or set the witness of the design again if you have replaced it.';
  return [instruction({ title: 'Check the witness', note, page: sources.quorum })];
}
