import type { Cluster } from '../../model/cluster';
import { findGroup } from '../../model/guest-clusters';
import { formatMemory } from '../../model/memory';
import type { CandidateRow } from '../../protocol/run';
import { candidatesOf } from '../../run/placements';
import type { Candidate, Rejection, TraceEvent } from '../../run/trace';

/** Texts for the reasons why a node was rejected. */
const rejections: Readonly<Record<Rejection, string>> = {
  down: 'rejected: down',
  paused: 'rejected: paused',
  isolated: 'rejected: isolated',
  quarantined: 'rejected: quarantined',
  not_possible_owner: 'rejected: not a possible owner',
  no_path: 'rejected: no path to its disks',
  no_network: 'rejected: lacks a network that it needs',
  too_few_processors: 'rejected: too few logical processors',
  memory: 'rejected: not enough memory',
  affinity: 'rejected: anti-affinity with a role that runs there',
  already_tried: 'rejected: already tried',
  threshold: 'not considered: failover threshold reached',
  ranked_lower: 'possible, ranked lower',
};

const ordinals: Readonly<Record<string, string>> = { one: 'st', two: 'nd', few: 'rd', other: 'th' };
const ordinalRules = new Intl.PluralRules('en', { type: 'ordinal' });

function ordinal(number: number): string {
  return `${number}${ordinals[ordinalRules.select(number)] ?? 'th'}`;
}

/** Returns the position of a node among the preferred owners of the group, from 1; 0 if it is not among them. */
function preference(cluster: Cluster, { subject }: TraceEvent, node: string): number {
  const owners = findGroup(cluster, subject.name.toLowerCase())?.values.preferred_owners ?? [];
  return owners.findIndex(({ key }) => key === node.toLowerCase()) + 1;
}

/** Returns why a node was rejected. For memory, includes how much is missing. */
function whyNot({ rejected_by, free_mb, needed_mb }: Candidate): string {
  if (rejected_by === undefined) return '';
  const short = rejected_by === 'memory' ? (needed_mb ?? 0) - (free_mb ?? 0) : 0;
  return short > 0 ? `rejected: memory, ${formatMemory(short)} short` : rejections[rejected_by];
}

function rowOf(cluster: Cluster, event: TraceEvent, candidate: Candidate): CandidateRow {
  const { node, chosen, free_mb, needed_mb } = candidate;
  const rank = preference(cluster, event, node);
  const taken = rank > 0 ? `chosen, ${ordinal(rank)} preferred` : 'chosen';
  return {
    node,
    chosen,
    rule: chosen ? taken : whyNot(candidate),
    free: free_mb === undefined ? null : formatMemory(free_mb),
    needs: needed_mb === undefined || needed_mb === 0 ? null : formatMemory(needed_mb),
  };
}

function rankOf({ chosen, rejected_by }: Candidate): number {
  if (chosen) return 0;
  return rejected_by === 'ranked_lower' ? 1 : 2;
}

/**
 * Returns every node that was considered in a decision: first the chosen one, then other suitable nodes, then the
 * rejected ones.
 */
export function candidateRows(cluster: Cluster, event: TraceEvent): readonly CandidateRow[] {
  return candidatesOf(event)
    .toSorted((one, other) => rankOf(one) - rankOf(other))
    .map((candidate) => rowOf(cluster, event, candidate));
}
