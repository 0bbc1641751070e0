/** Why a start has failed, or no node has taken a role, in the account of a run. */

import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { findGroup } from '../../model/guest-clusters';
import { formatMemory } from '../../model/memory';
import { historyOf } from '../../run/history';
import { candidatesOf } from '../../run/placements';
import { rejectionTexts } from '../../run/rejections';
import { statusesAt } from '../../run/status/statuses';
import { replicaSubject } from '../../run/subjects';
import type { Candidate, Run, TraceEvent } from '../../run/trace';
import type { Obstacle } from '../../simulation/questions/obstacles';
import { structureOf } from '../../simulation/structure/structure';
import { distinct, groupBy } from '../../util/arrays';
import { formatSome } from '../../util/text';
import { isHeldByReplica } from './event-details';
import { reliesOn } from './event-facts';
import type { AlikeFacts } from './fact';

type StartObstacle = Obstacle['reason'] | 'guid' | 'drive_letter' | 'local_file' | 'timeout' | 'no_partner';

/** Each text fits one resource or several, on one node or several. */
const obstacleTexts: Readonly<Record<string, string>> = {
  health: 'the health check fails',
  address: 'the address is already in use',
  network: 'the network is unavailable there',
  no_partner: 'no other node can confirm that the network works',
  domain: 'no domain controller answers',
  not_possible_owner: 'the role may not run there',
  no_path: 'there is no path to the disk',
  disk: 'the disk is unavailable',
  file: 'the files are unavailable there',
  guid: 'the volume GUID in the path is unknown there',
  drive_letter: 'a local drive has the letter of the disk there',
  local_file: 'a file only exists on another node',
  processor: 'the saved state needs other processors',
  too_few_processors: 'there are too few logical processors',
  local_tpm: 'the certificates of the virtual TPM are missing there',
  tied_by_device: 'a device ties the role to another node',
  no_device: 'no device is free there',
  memory: 'too little memory is free',
  timeout: 'the start takes longer than the pending timeout',
} satisfies Record<StartObstacle, string>;

/** Distinguishes a path that can never work on the node from a file whose disk is unavailable. */
function obstacleToFile(cluster: Cluster, run: Run, { subject, node = '' }: TraceEvent): StartObstacle {
  const part = structureOf(cluster).resources.get(subject.name.toLowerCase());
  if (!part) return 'file';
  const key = node.toLowerCase();
  const isFirstOwner = run.initial.get('group', part.group.subject.name, 'owner') === node;
  for (const place of part.files(cluster)) {
    if ((place.kind === 'drive' || place.kind === 'undeclared') && !isFirstOwner) return 'local_file';
    if (place.kind === 'volume' && place.onlyOn?.includes(key) === false) return 'guid';
    if (place.kind === 'volume' && place.hidden?.includes(key)) return 'drive_letter';
  }
  return 'file';
}

export function obstacleToStart(cluster: Cluster, run: Run, event: TraceEvent): string | undefined {
  if (reliesOn(event, 'progress-reports')) return 'timeout';
  if (reliesOn(event, 'no-partner')) return 'no_partner';
  return event.details?.reason === 'file' ? obstacleToFile(cluster, run, event) : event.details?.reason;
}

/** Returns `the disk is unavailable`; undefined if the simulation has recorded no reason. */
export function describeObstacle([{ reason, event }, ...others]: AlikeFacts): string | undefined {
  const { needed_mb, free_mb } = event.details ?? {};
  const isOne = others.every((other) => other.event.subject.name === event.subject.name && other.node === event.node);
  if (isOne && needed_mb !== undefined && free_mb !== undefined)
    return `it needs ${formatMemory(needed_mb)}, and ${formatMemory(Math.max(0, free_mb))} is free`;
  const word = reason ?? event.details?.reason ?? '';
  return Object.hasOwn(obstacleTexts, word) ? obstacleTexts[word] : undefined;
}

/** Returns the nodes that run, and have not had the role yet. */
function untriedNodes(decision: TraceEvent): readonly Candidate[] {
  const ignored: readonly unknown[] = ['down', 'already_tried', 'ranked_lower'];
  return candidatesOf(decision).filter(({ rejected_by }) => !ignored.includes(rejected_by));
}

/** Is equal for roles that the nodes reject for the same reasons. */
export function obstacleToPlacement(decision: TraceEvent): string {
  const rejections = distinct(untriedNodes(decision).map(({ rejected_by }) => rejected_by));
  return rejections.includes('threshold') ? 'threshold' : rejections.toSorted().join();
}

type Predicate = readonly [singular: string, plural: string];

const unreachable: Predicate = ['is out of contact', 'are out of contact'];
const outdatedReplica: Predicate = ['has an outdated replica', 'have outdated replicas'];
const manualReplica: Predicate = [
  'has a replica that cannot take over by itself',
  'have replicas that cannot take over by themselves',
];

function predicateOf(cluster: Cluster, run: Run, decision: TraceEvent, candidate: Candidate): Predicate {
  // It can also be the owner that is cut off.
  if (candidate.rejected_by === 'isolated') return unreachable;
  if (!isHeldByReplica(cluster, decision, candidate)) return rejectionTexts[candidate.rejected_by ?? 'ranked_lower'];
  const statuses = statusesAt(cluster, run, decision.id);
  const isOutdated = findGroup(cluster, decision.subject.name.toLowerCase())?.resources.some(
    ({ name }) => statuses.of(replicaSubject(name, candidate.node))?.state === 'outdated',
  );
  return isOutdated ? outdatedReplica : manualReplica;
}

/** Says why no node takes some roles. Of several roles, only what holds for all of them is reported about a node. */
export function describeRejections(cluster: Cluster, run: Run, facts: AlikeFacts): string | undefined {
  const [{ event, subject, reason }, ...others] = facts;
  if (reason === 'threshold') {
    const period_ms = findGroup(cluster, subject.name.toLowerCase())?.values.failover_period;
    if (others.length > 0) return 'they have reached their failover thresholds';
    return `it has reached its failover threshold${period_ms ? ` for a period of ${formatRounded(period_ms)}` : ''}`;
  }
  const ofOthers = others.map((other) => untriedNodes(other.event));
  const owner = historyOf(run)
    .at(event.id - 1)
    .get('group', subject.name, 'owner');
  const common = untriedNodes(event).filter(
    ({ node, rejected_by }) =>
      node !== owner &&
      ofOthers.every((nodes) => nodes.some((other) => other.node === node && other.rejected_by === rejected_by)),
  );
  const clauses = [...groupBy(common, (candidate) => predicateOf(cluster, run, event, candidate))].map(
    ([[singular, plural], some]) =>
      `${formatSome(some.map(({ node }) => node))} ${some.length > 1 ? plural : singular}`,
  );
  return clauses.join(', and ') || undefined;
}
