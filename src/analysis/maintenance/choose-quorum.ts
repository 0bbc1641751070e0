/** Finds the smallest change of the quorum with which a cluster gets through the work. */
import type { Cluster } from '../../model/cluster';
import type { ClusterNode } from '../../model/elements';
import { quorumSetup } from '../../model/quorum';
import { leavingNodes, unchangedQuorum, type Measures, type QuorumMeasures } from './measures';
import type { Prober, MeasuresResult } from './try-measures';

function hasVote({ values }: ClusterNode): boolean {
  return values.node_weight !== 0;
}

/** Returns the choices for the votes of the nodes, beginning with no change. */
function voteChoices({ nodes, version }: Cluster, measures: Measures): readonly QuorumMeasures[] {
  if (version === '2008') return [unchangedQuorum];
  const leaving = leavingNodes(measures);
  const down = nodes.all.filter(({ values }) => values.state === 'down');
  const givesVotes = nodes.all.filter((node) => !down.includes(node) && !leaving.includes(node) && !hasVote(node));
  // A node that is down loses its vote first, so that a majority is present after each change.
  const absent = measures.stopsCluster ? down : [...down, ...leaving];
  const takesVotes = absent.filter(hasVote);
  return [
    unchangedQuorum,
    ...(givesVotes.length > 0 ? [{ ...unchangedQuorum, givesVotes }] : []),
    ...(takesVotes.length > 0 ? [{ ...unchangedQuorum, givesVotes, takesVotes }] : []),
  ];
}

/** Returns each change of the quorum, the smallest first. */
export function quorumChanges(cluster: Cluster, measures: Measures): readonly QuorumMeasures[] {
  const witnessChoices = quorumSetup(cluster).witness === undefined ? [false] : [false, true];
  const [, ...changed] = voteChoices(cluster, measures).flatMap((votes) =>
    witnessChoices.map((removesWitness) => ({ ...votes, removesWitness })),
  );
  return changed;
}

/** Changes as little of the quorum as keeps it. If nothing does, the cluster is stopped in order. */
export function withQuorum(cluster: Cluster, probe: Prober, measures: Measures): MeasuresResult {
  const unchanged = probe(measures);
  if (!unchanged.losesQuorum) return unchanged;
  for (const change of quorumChanges(cluster, measures)) {
    const tried = probe({ ...measures, ...change });
    if (!tried.losesQuorum) return tried;
  }
  return probe({ ...measures, ...unchangedQuorum, switchovers: [], stopsCluster: true });
}
