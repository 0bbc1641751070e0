/** Dynamic quorum takes the vote from a node that Windows chooses at random. This repeats a run with the other choices. */

import type { Cluster } from '../../model/cluster';
import { membersOf } from '../../model/guest-clusters';
import { siteOf } from '../../model/sites';
import { historyOf, sharedSteps } from '../../run/history';
import { eventOf, type Run, type Subject } from '../../run/trace';
import { simulate } from '../../simulation/simulate';
import { distinct, unique } from '../../util/arrays';
import { memoize } from '../../util/memoize';

/** A run in which `node` loses its vote whenever Windows has the choice. */
export interface RunWithOtherVote {
  readonly node: Subject;
  readonly run: Run;
}

interface Voter extends Subject {
  readonly site?: string | undefined;
}

/** Returns the nodes that can have a vote: those of the host cluster, and those of each guest cluster. */
const votersByCluster = memoize((cluster: Cluster): readonly (readonly Voter[])[] => [
  cluster.nodes.all
    .filter(({ values }) => values.node_weight !== 0)
    .map((node) => ({ kind: 'node', name: node.name, site: siteOf(cluster, node) })),
  ...cluster.guestClusters.all.map((guest) =>
    membersOf(cluster, guest).map(({ name }): Voter => ({ kind: 'node', name, cluster: guest.name })),
  ),
]);

/**
 * Returns the nodes that could have lost their vote with another effect, between two counts of the votes. The choice only
 * matters if half of the nodes leave. One node stands for all of its site to which the same happens.
 */
function rivalsBetween(run: Run, nodes: readonly Voter[], first: number, last: number): readonly Voter[] {
  const history = historyOf(run);
  const state = history.at(first);
  const voting = nodes.filter(({ name, cluster }) => state.get('node', name, 'votes', cluster) === 1);
  if (voting.length === nodes.length || voting.length % 2 === 0) return [];
  const stateAt = ({ name, cluster }: Voter, step: number) => history.at(step).get('node', name, 'state', cluster);
  const changesOf = (node: Voter): readonly number[] =>
    history.changesOf(node, 'state').filter((step) => first < step && step <= last);
  const leaving = nodes.filter((node) =>
    [...(voting.includes(node) ? [first] : []), ...changesOf(node)].some((step) => stateAt(node, step) !== 'up'),
  );
  if (leaving.length * 2 < voting.length) return [];
  return unique(voting, (node) => {
    const events = changesOf(node).flatMap((step) => eventOf(run.events, step) ?? []);
    return [node.site, ...events.map(({ time_ms, code, to }) => [time_ms, code, to])].join();
  });
}

function rivalsAmong(run: Run, nodes: readonly Voter[]): readonly Voter[] {
  const changes = nodes.flatMap((node) => historyOf(run).changesOf(node, 'votes'));
  const counts = distinct([0, ...changes]).toSorted((left, right) => left - right);
  return distinct(counts.flatMap((step, index) => rivalsBetween(run, nodes, step, counts[index + 1] ?? Infinity)));
}

/** A saved run can be that of an earlier version of the design. */
function followsFromDesign(run: Run, cluster: Cluster): boolean {
  return run.final !== undefined || sharedSteps(run, simulate(cluster, run.input)) === run.events.length;
}

/** Returns the runs with the other choices. There are none if the votes are never close. */
export const runsWithOtherVotes = memoize((run: Run, cluster: Cluster): readonly RunWithOtherVote[] => {
  const rivals = votersByCluster(cluster).flatMap((nodes) => rivalsAmong(run, nodes));
  if (rivals.length === 0 || !followsFromDesign(run, cluster)) return [];
  return rivals.map((node) => ({ node, run: simulate(cluster, { ...run.input, losesVoteByChance: node }) }));
});
