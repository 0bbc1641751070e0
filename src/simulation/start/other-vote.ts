/** Lets another node lose its vote to dynamic quorum. The run keeps the start that all runs of its design share. */
import { countVotes, quorumSetup } from '../../model/quorum';
import type { RunInput } from '../../run/input';
import { subjectOf } from '../../run/trace';
import { hasWitnessVote, voters, votesSettings } from '../questions/quorum';
import { record, type Engine } from '../state/engine';

export function takeVoteByChance(host: Engine, { losesVoteByChance: node }: RunInput): void {
  if (!node) return;
  const engine = host.guests.all().find(({ guest }) => guest.name === node.cluster)?.engine ?? host;
  const { cluster } = engine;
  const losesVoteByChance = node.name.toLowerCase();
  engine.losesVoteByChance = losesVoteByChance;
  const members = voters(engine);
  // If no node is up, the cluster last ran with all of them.
  const keys = (members.length > 0 ? members : engine.nodeList).map((member) => member.node.key);
  const counted = countVotes(
    cluster,
    { ...quorumSetup(cluster), losesVoteByChance },
    keys,
    hasWitnessVote(engine, members),
  );
  if (counted.victim !== losesVoteByChance) return;
  record(engine, {
    kind: 'quorum',
    code: 'votes_counted',
    subject: subjectOf('cluster', cluster.name),
    cause: null,
    text: `Dynamic quorum takes the vote from ${node.name}`,
    sets: votesSettings(engine, counted),
  });
}
