/** Remedies that change a setting: owners, restart policies, the resiliency period, or a witness. */
import { setQuorum } from '../../checks/edits/quorum';
import { addToList, attributeIn, setAttribute } from '../../checks/edits/text';
import { guestSplitOf } from '../../checks/queries/quorum';
import { writeDuration } from '../../language/schema/units';
import { writeName } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { formatDuration } from '../../model/duration';
import type { ClusterNode, Group } from '../../model/elements';
import { possibleOwners } from '../../model/owners';
import { hasTies } from '../../model/ties';
import { endState } from '../../run/state';
import type { Run } from '../../run/trace';
import { countOf, formatList } from '../../util/text';
import { groupMemoryMb } from '../placement/snapshot';
import { shortagesOf } from './capacity';
import type { AffectedGroup, Remedy, RemedyContext, RemedyKind } from './remedy';

/** Maximum number of changes of one kind that are tried for one group. */
const maxTries = 3;

function ownerLine(node: ClusterNode): string {
  return `owner = ${writeName(node.name)}`;
}

/** Returns other groups whose move would free enough memory on a node, each with a node that can take it. */
function groupsToMoveAway(
  { cluster, snapshot, run }: RemedyContext,
  { group }: AffectedGroup,
  name: string,
  lacksMb: number,
): readonly { readonly other: Group; readonly to: ClusterNode }[] {
  const here = snapshot.nodes.find(({ node }) => node.name === name);
  const others = (here?.groups ?? []).filter((one) => one !== group && !hasTies(one) && groupMemoryMb(one) >= lacksMb);
  return others
    .toSorted((one, two) => groupMemoryMb(one) - groupMemoryMb(two))
    .flatMap((other) => {
      const may = new Set(possibleOwners(cluster, other).map(({ key }) => key));
      const target = snapshot.nodes.find(
        ({ node, freeMb }) =>
          node !== here?.node &&
          endState(run).get('node', node.name, 'state') !== 'down' &&
          may.has(node.key) &&
          freeMb >= groupMemoryMb(other),
      );
      return target ? [{ other, to: target.node }] : [];
    })
    .slice(0, maxTries);
}

/** Lets another group start on a different node, which frees memory on its current owner. */
export const moveOtherGroup: RemedyKind = (context) =>
  context.affected.flatMap((affectedGroup) =>
    shortagesOf(affectedGroup)
      .flatMap(({ node, lacksMb }) => groupsToMoveAway(context, affectedGroup, node, lacksMb))
      .slice(0, maxTries)
      .map(({ other, to }): Remedy => ({
        title: `Move ${other.name} to ${to.name} before the failure`,
        line: ownerLine(to),
        cost: 'none',
        edits: [setAttribute(other, 'owner', writeName(to.name))],
      })),
  );

/** Puts another node first in the preferred owners. */
export const preferOtherOwner: RemedyKind = ({ cluster, affected }) =>
  affected.flatMap(({ group }) => {
    const [first] = group.values.preferred_owners ?? [];
    const owner = group.values.owner?.key;
    return possibleOwners(cluster, group)
      .filter(({ key }) => key !== first?.key && key !== owner)
      .slice(0, maxTries)
      .map((node): Remedy => {
        const rest = (group.values.preferred_owners ?? []).filter(({ key }) => key !== node.key);
        const names = [node.name, ...rest.map(({ key, name }) => cluster.nodes.get(key)?.name ?? name)];
        const written = `[${names.map((name) => writeName(name)).join(', ')}]`;
        return {
          title: `${group.name} prefers ${node.name}`,
          line: `preferred_owners = ${written}`,
          cost: 'setting',
          edits: [setAttribute(group, 'preferred_owners', written)],
        };
      });
  });

/** Adds a node to the possible owners, if it was rejected because it is not one of them. */
export const addPossibleOwner: RemedyKind = ({ cluster, affected }) =>
  affected.flatMap(({ group, candidates }) =>
    candidates
      .filter(({ rejected_by }) => rejected_by === 'not_possible_owner')
      .slice(0, maxTries)
      .flatMap(({ node: name }): readonly Remedy[] => {
        const edits = group.resources.flatMap((resource) => {
          const list = attributeIn(resource.block, 'possible_owners')?.value;
          const isOut = resource.values.possible_owners?.every(({ key }) => key !== name.toLowerCase());
          return list?.kind === 'list' && isOut === true
            ? [addToList(resource.declaration, list, [writeName(name)])]
            : [];
        });
        const node = cluster.nodes.get(name.toLowerCase());
        if (!node || edits.length === 0) return [];
        return [{ title: `Allow ${node.name} to own ${group.name}`, line: undefined, cost: 'setting', edits }];
      }),
  );

/** The failover threshold to try for a group that reached its own. It is one more than most runs needed. */
const moreFailovers = 5;

/** Maximum number of findings whose fixes are tried. */
const maxFindings = 12;

/** Lets a group fail over more often before it is left failed. */
export const raiseFailoverThreshold: RemedyKind = ({ affected }) =>
  affected
    .filter(({ candidates }) => candidates.some(({ rejected_by }) => rejected_by === 'threshold'))
    .map(({ group }): Remedy => ({
      title: `Allow ${group.name} to fail over ${moreFailovers} times per failover period`,
      line: `failover_threshold = ${moreFailovers}`,
      cost: 'setting',
      edits: [setAttribute(group, 'failover_threshold', String(moreFailovers))],
    }));

/** Lets a resource restart, and its group fail over, if its policy does nothing after a failure. */
export const enableRestart: RemedyKind = ({ affected }) =>
  affected.flatMap(({ group }) =>
    group.resources
      .filter(({ values, isImplied }) => values.restart_action !== 'restart_and_fail_over' && isImplied !== true)
      .map((resource): Remedy => ({
        title: `Restart ${resource.name}, then fail over if that does not help`,
        line: 'restart_action = restart_and_fail_over',
        cost: 'setting',
        edits: [setAttribute(resource, 'restart_action', 'restart_and_fail_over')],
      })),
  );

/** The fixes of these findings resize hardware or virtual machines, which the remedies of `capacity.ts` do. */
const memoryFindings: ReadonlySet<string> = new Set(['capacity/not-tolerant', 'capacity/rule-misses-placement']);

/**
 * Tries the fixes of the design's findings, such as a witness, a path, or a list of owners that all resources share.
 */
export const fixesOfFindings = ({ findings }: Pick<RemedyContext, 'findings'>): readonly Remedy[] =>
  findings
    .filter(({ severity, code }) => (severity === 'error' || severity === 'warning') && !memoryFindings.has(code))
    .flatMap(({ fixes }) => fixes.find(({ snippet, edits }) => snippet !== true && edits.length > 0) ?? [])
    .slice(0, maxFindings)
    .map(({ title, edits }): Remedy => ({ title, line: undefined, cost: 'fix', edits }));

/** The resiliency period in Microsoft's guide for stretched clusters, ms: long enough for a short loss of contact. */
const shortPeriod = 10_000;

/** Maximum number of groups to name; more are only counted. */
const maxNames = 3;

function namesOf(groups: readonly Group[]): string {
  return groups.length > maxNames ? countOf(groups.length, 'role') : formatList(groups.map(({ name }) => name));
}

/** Returns the groups that were unmonitored for a time, because their node was isolated. */
function unmonitoredIn(cluster: Cluster, { events }: Run): readonly Group[] {
  const names = new Set<string>();
  for (const { changes } of events) {
    for (const { subject, property, after } of changes) {
      if (subject.kind === 'group' && property === 'status' && after === 'unmonitored') names.add(subject.name);
    }
  }
  return cluster.groups.all.filter(({ name }) => names.has(name));
}

/**
 * Shortens the resiliency period, so that the virtual machines of a lost host start elsewhere after 10 s instead of 4
 * minutes. Groups with a longer period of their own get the same.
 */
export function shorterPeriod(cluster: Cluster, run: Run): readonly Remedy[] {
  const { settings } = cluster;
  if (!settings) return [];
  const period = settings.values.resiliency_default_period;
  const periodOf = ({ values }: Group): number => values.resiliency_period ?? period;
  const waited = unmonitoredIn(cluster, run).filter((group) => periodOf(group) > shortPeriod);
  if (waited.length === 0) return [];
  const written = writeDuration(shortPeriod);
  const own = waited.filter(({ values }) => values.resiliency_period !== undefined);
  const isDefault = period > shortPeriod;
  const before = formatDuration(Math.max(...waited.map(periodOf)));
  const whose = own.length === 0 ? '' : `${isDefault ? ', also' : ''} for ${namesOf(own)}`;
  return [
    {
      title: `Resiliency period of ${formatDuration(shortPeriod)} instead of ${before}${whose}`,
      line: `${isDefault ? 'resiliency_default_period' : 'resiliency_period'} = ${written}`,
      cost: 'setting',
      price: 'A brief network fault then restarts VMs that it would only have paused.',
      edits: [
        ...(isDefault ? [setAttribute(settings, 'resiliency_default_period', written)] : []),
        ...own.map((group) => setAttribute(group, 'resiliency_period', written)),
      ],
    },
  ];
}

/** Placeholder for a file share outside the cluster; the user replaces the name. */
const share = '"\\\\fileserver\\witness"';

/** Adds a file share witness to a cluster without a witness. Unlike a disk witness, it needs no shared storage. */
export const shareWitness: RemedyKind = ({ cluster: { settings, quorum, profile } }) => {
  const model = 'node_and_file_share_majority';
  if (!settings || quorum?.values.witness || !profile.quorumModels.includes(model)) return [];
  return [
    {
      title: 'Use a file share witness on another server',
      line: `witness = ${share}`,
      cost: 'setting',
      edits: setQuorum({ element: settings, quorum }, model, share),
    },
  ];
};

/** Adds a file share witness to each guest cluster that lost its majority when one host failed. */
export function guestWitnesses(cluster: Cluster, { outages }: Run): readonly Remedy[] {
  const harmed = new Set(
    outages.filter(({ subject }) => subject.kind === 'guest_cluster').map(({ subject }) => subject.name),
  );
  return cluster.guestClusters.all.flatMap((guest): readonly Remedy[] => {
    const split = harmed.has(guest.name) ? guestSplitOf(cluster, guest) : undefined;
    if (!split) return [];
    const remedy: Remedy = {
      title: `Use a file share witness on another server for ${guest.name}`,
      line: `witness = ${share}`,
      cost: 'setting',
      edits: setQuorum(split.scope, 'node_and_file_share_majority', share),
    };
    return [remedy];
  });
}
