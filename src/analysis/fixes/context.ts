/** What has gone wrong in an answer, as the candidates for remedies read it. */
import { checkDesign } from '../../checks/check';
import type { Finding } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { ClusterNode, Group } from '../../model/elements';
import { memberOutagesIn } from '../../run/applications';
import { candidatesOf } from '../../run/placements';
import { findSubject } from '../../run/subjects';
import type { Candidate, Rejection, Run, Subject } from '../../run/trace';
import { distinct, present } from '../../util/arrays';
import { lazy } from '../../util/memoize';
import type { SizingChoices } from '../capacity/sizing';
import type { Fault } from '../failures/faults';
import type { Loss } from '../failures/losses';
import type { Outcome } from '../failures/outcome';
import type { SomeResults } from '../targets/misses';
import type { Remedy } from './remedy';

export interface FailedRun {
  readonly run: Run;
  readonly outcome: Outcome;
  /** The subjects of refused actions and failed moves, which need not have an outage. */
  readonly unmoved?: readonly Subject[];
}

export interface Failures {
  /** The worst first. */
  readonly runs: readonly FailedRun[];
  /** The missed targets, grouped by their cause. */
  readonly missed?: readonly SomeResults[];
  /** Set if capacity can size for the failures of the answer. */
  readonly sizing?: SizingChoices;
  /** A drain lacks memory that live moves before it may free. */
  readonly movesHelp?: boolean;
  /** Why drains have left services behind. */
  readonly refusals?: readonly Loss[];
  /** Nothing has gone wrong, but an outage could be shorter. That is only worth a setting. */
  readonly isOnlySlow?: boolean;
}

/** A group with an outage or a failed expectation. */
export interface AffectedGroup {
  readonly group: Group;
  readonly run: Run;
  /** The nodes that were rejected in its last failed placement; empty if no placement failed. */
  readonly candidates: readonly Candidate[];
}

export interface RemedyContext extends Failures {
  readonly design: Design;
  readonly cluster: Cluster;
  /** The findings that need no simulation. */
  readonly findings: () => readonly Finding[];
  readonly affected: readonly AffectedGroup[];
  /** Also the groups of guest clusters that have an outage. Their nodes are not those of `cluster`. */
  readonly affectedWithGuests: readonly AffectedGroup[];
}

/** Returns all changes of one kind that are worth trying, the most promising first. */
export type RemedyKind = (context: RemedyContext) => readonly Remedy[];

function groupAt(cluster: Cluster, kind: string, name: string): Group | undefined {
  const key = name.toLowerCase();
  if (kind === 'group') return cluster.groups.get(key);
  if (kind === 'workload') return groupAt(cluster, 'virtual_machine', cluster.workloads.get(key)?.machine ?? '');
  if (kind === 'virtual_machine') return cluster.groups.get(cluster.virtualMachines.get(key)?.group ?? '');
  return cluster.groups.get(cluster.resources.get(key)?.group ?? '');
}

function subjectsOfFailedExpectations(cluster: Cluster, { input, verdicts }: Run): readonly Subject[] {
  return input.expectations
    .filter((_, index) => verdicts[index]?.passed === false)
    .flatMap(({ statement: { term } }) =>
      term && 'subject' in term ? present(findSubject(cluster, term.subject)) : [],
    );
}

/** Returns the candidates of the last placement that found no node, by the name of the group. */
function failedPlacements({ events }: Run): ReadonlyMap<string, readonly Candidate[]> {
  const placements = events
    .filter(({ kind }) => kind === 'placement')
    .map((event) => [event.subject.name, candidatesOf(event)] as const);
  return new Map(placements.filter(([, candidates]) => candidates.every(({ chosen }) => !chosen)));
}

/**
 * Returns the groups that stay down or fail an expectation. If there are none, it returns those that could not move, and
 * those with outages, the longest first.
 */
function affectedGroupsOf(cluster: Cluster, { run, outcome, unmoved = [] }: FailedRun): readonly AffectedGroup[] {
  const groupsOf = (subjects: readonly Subject[]): readonly Group[] =>
    distinct(subjects.flatMap(({ kind, name }) => present(groupAt(cluster, kind, name))));
  const failed = groupsOf([...outcome.down, ...outcome.unprotected, ...subjectsOfFailedExpectations(cluster, run)]);
  const interrupted = outcome.interrupted.toSorted((left, right) => right.outage_ms - left.outage_ms);
  const groups = failed.length > 0 ? failed : groupsOf([...unmoved, ...interrupted.map(({ service }) => service)]);
  const placements = failedPlacements(run);
  return groups.map((group) => ({ group, run, candidates: placements.get(group.name) ?? [] }));
}

function affectedGuestGroupsOf(cluster: Cluster, { run }: FailedRun): readonly AffectedGroup[] {
  const placements = lazy(() => failedPlacements(run));
  return cluster.guestClusters.all
    .flatMap(({ groups }) => groups)
    .filter((group) => memberOutagesIn(cluster, run)(group).length > 0)
    .map((group) => ({ group, run, candidates: placements().get(group.name) ?? [] }));
}

export function remedyContext(design: Design, failures: Failures): RemedyContext {
  const { cluster } = design;
  const affected = failures.runs.flatMap((failed) => affectedGroupsOf(cluster, failed));
  return {
    ...failures,
    design,
    cluster,
    findings: lazy(() => checkDesign(design)),
    affected,
    affectedWithGuests: [...affected, ...failures.runs.flatMap((failed) => affectedGuestGroupsOf(cluster, failed))],
  };
}

const maxGroups = 3;

/** Returns the groups for which changes are tried that cannot be combined. */
export function worstAffected({ affected }: RemedyContext): readonly AffectedGroup[] {
  return affected.slice(0, maxGroups);
}

export function nodesRejectedBy(
  { nodes }: Cluster,
  { candidates }: AffectedGroup,
  rejection: Rejection,
): readonly ClusterNode[] {
  return candidates
    .filter(({ rejected_by }) => rejected_by === rejection)
    .flatMap(({ node }) => present(nodes.get(node.toLowerCase())));
}

/** Returns the elements that fail in the runs, or that decide a missed downtime. */
export function faultsOf({ runs, missed = [] }: Failures): readonly Fault[] {
  return distinct([
    ...runs.flatMap(({ outcome }) => outcome.faults),
    ...missed.flatMap((alike) => alike.flatMap(({ downtime }) => present(downtime.fault))),
  ]);
}
