/** What follows a forced quorum or a failover: the time until the repair, and the way back to the design. */
import { commentText } from '../../interchange/export/powershell/text';
import type { FollowUp, Instruction } from '../../protocol/result';
import {
  isFailover,
  type Failover,
  type ForcedQuorum,
  type Intervention,
} from '../../simulation/cluster/interventions';
import { distinct, groupBy } from '../../util/arrays';
import { formatList, formatSome, paragraph } from '../../util/text';
import { addressInstructions } from './addresses';
import {
  addReplicaInstructions,
  connectInstruction,
  groupFailbackInstructions,
  groupsOf,
  removeReplicaInstructions,
  resumeInstructions,
} from './availability-groups';
import {
  diskFailbackInstructions,
  disksOf,
  forcedTakeovers,
  reconnectInstruction,
  roleOfDisk,
  saveWritesInstruction,
  startUsersInstructions,
  type Takeover,
} from './disks';
import { instruction, namesWithVerb } from './instruction';
import { missingNodes, rejoinInstruction, restoreQuorumInstructions, witnessInstructions } from './quorum';
import { siteOrNodes, type Primary, type Situation } from './situation';

/** The last forced quorum, and the last failover of each disk and availability group. */
interface Taken {
  readonly quorum: ForcedQuorum | undefined;
  /** The nodes that have not joined the forced cluster yet. */
  readonly missing: readonly string[];
  readonly failovers: readonly Failover[];
  readonly forced: readonly Takeover[];
}

/** Returns the availability groups whose primary has changed, by their first and present node. */
function changesOf(all: readonly Primary[]) {
  const changed = all.filter(({ first, now }) => first !== now);
  return [...groupBy(changed, ({ first, now }) => `${first}\n${now}`).values()].map((alike) => ({
    ...alike[0],
    groups: alike.map(({ group }) => group),
  }));
}

/** Returns the instructions that move availability groups, disks and other roles back to where they were at first. */
export function failbackInstructions({
  cluster,
  primaries,
  reversedDisks,
  movedRoles,
}: Pick<Situation, 'cluster' | 'primaries' | 'reversedDisks' | 'movedRoles'>): readonly Instruction[] {
  const changed = changesOf(primaries);
  const byStorage = groupBy(reversedDisks, ({ values }) => values.storage?.key);
  const withDisk = new Set(reversedDisks.map((disk) => roleOfDisk(cluster, disk)));
  const roles = movedRoles.filter((role) => !withDisk.has(role)).map(({ name }) => name);
  const ofRoles = instruction({
    title: `Move ${formatSome(roles)} back`,
    text: 'In Failover Cluster Manager, move what has not returned by itself. Only a live migration causes no outage.',
  });
  return [
    ...changed.flatMap(({ groups, first, now }) => groupFailbackInstructions(groups, now, first)),
    ...[...byStorage.values()].flatMap((disks) => diskFailbackInstructions(cluster, disks)),
    ...(roles.length > 0 ? [ofRoles] : []),
    ...startUsersInstructions(
      cluster,
      reversedDisks.filter(({ replica }) => !replica?.isSynchronous),
    ),
    ...addressInstructions(cluster, movedRoles),
    ...changed.map(({ groups, first, now }) => connectInstruction(cluster, groups, now, first)),
  ];
}

function byTarget(failovers: readonly Takeover[]) {
  return [...groupBy(failovers, ({ to }) => to)];
}

function isRunning({ running, absent }: Situation, holder: string): boolean {
  return running.length > 0 && !absent.has(holder.toLowerCase());
}

/** Returns the availability groups by the running node that has their primary. */
function byPrimary(situation: Situation) {
  const serving = situation.primaries.filter(({ now }) => isRunning(situation, now));
  return [...groupBy(serving, ({ now }) => now)].map(([node, some]) => ({
    node,
    groups: some.map(({ group }) => group),
  }));
}

/** Returns the forced disks by the storage that has their unsent writes. */
function unsentWrites({ cluster, divergedDisks }: Situation, forced: readonly Takeover[]) {
  return [...groupBy(forced, ({ from }) => from).values()].flatMap((some) => {
    const disks = disksOf(cluster, some).filter((disk) => divergedDisks.includes(disk));
    return disks.length > 0 ? { disks, takeover: some[0] } : [];
  });
}

/** Returns a takeover for each storage that may still be disconnected: the steps advise that for every forced disk. */
function disconnectedStorages({ cluster, divergedDisks, reversedDisks }: Situation, forced: readonly Takeover[]) {
  const notBack = new Set([...divergedDisks, ...reversedDisks]);
  return [...groupBy(forced, ({ from }) => from).values()]
    .filter((takeovers) => disksOf(cluster, takeovers).some((disk) => notBack.has(disk)))
    .map(([takeover]) => takeover);
}

function untilRepair(situation: Situation, { quorum, missing, failovers, forced }: Taken): FollowUp {
  const { cluster, absent, returning, running, mayRun } = situation;
  const runs = ({ to }: Takeover): boolean => isRunning(situation, to);
  const serving = situation.primaries.filter(({ now }) => isRunning(situation, now));
  const automatic = changesOf(serving.filter(({ group }) => !failovers.some(({ name }) => name === group.name)));
  const away = siteOrNodes(
    cluster,
    cluster.nodes.all.filter(({ key, name }) => absent.has(key) && !mayRun.includes(name)).map(({ name }) => name),
  );
  return {
    title: away.length > 0 ? commentText(`While ${namesWithVerb(away, 'stays', 'stay')} away`) : 'After the recovery',
    lead: paragraph(
      missing.length > 0 && `Keep ${formatList(missing)} off.`,
      forced.some(runs) && 'Take a backup now: there may be no other current copy.',
    ),
    steps: [
      ...unsentWrites(situation, forced).map(({ disks, takeover }) => saveWritesInstruction(disks, takeover)),
      ...automatic.map(({ groups, first, now }) => connectInstruction(cluster, groups, first, now)),
      ...(running.length > 0 ? witnessInstructions(situation, quorum) : []),
      ...byTarget(forced.filter(runs)).flatMap(([to, some]) =>
        resumeInstructions(groupsOf(cluster, some), to, ({ key }) => !returning.has(key)),
      ),
      ...byPrimary(situation).flatMap(({ groups, node }) => removeReplicaInstructions(groups, node, absent)),
    ],
  };
}

function wayBack(situation: Situation, { quorum, missing, forced }: Taken): FollowUp {
  const { cluster, absent, returning } = situation;
  const holders = distinct(forced.length > 0 ? forced.map(({ to }) => to) : quorum ? [quorum.node] : []);
  const logs = groupsOf(cluster, forced).length > 0 ? ' and back up the logs' : '';
  return {
    title: 'The way back',
    lead: paragraph(
      'Begin once the failure is repaired.',
      holders.length > 0 &&
        `If ${formatList(holders, 'or')} has failed since, repair it first: it has the latest changes.`,
      quorum && `If the cluster then stays down, repeat the recovery${logs}.`,
    ),
    steps: [
      ...(quorum && missing.length > 0 ? [rejoinInstruction(cluster, quorum.node, missing)] : []),
      // In a run, a node has the vote of the design as soon as it joins.
      ...(quorum ? restoreQuorumInstructions(situation, quorum) : []),
      ...disconnectedStorages(situation, forced).map(reconnectInstruction),
      ...byPrimary(situation).flatMap(({ groups, node }) =>
        addReplicaInstructions(groups, node, returning, groupsOf(cluster, forced)),
      ),
      ...byTarget(forced).flatMap(([to, some]) =>
        resumeInstructions(
          groupsOf(cluster, some),
          to,
          ({ key }) => returning.has(key) || absent.has(to.toLowerCase()),
        ),
      ),
      ...failbackInstructions(situation),
    ],
  };
}

/** Returns what follows some steps; nothing unless they force quorum or fail something over. */
export function describeFollowUps(situation: Situation, steps: readonly Intervention[]): readonly FollowUp[] {
  const { cluster, absent } = situation;
  const quorum = steps.findLast((step) => step.kind === 'force quorum');
  const failovers = [...new Map(steps.filter(isFailover).map((step) => [step.name, step])).values()];
  if (!quorum && failovers.length === 0) return [];
  const missing = quorum ? missingNodes(cluster, quorum).filter((name) => absent.has(name.toLowerCase())) : [];
  const taken = { quorum, missing, failovers, forced: forcedTakeovers(situation, steps) };
  return [untilRepair(situation, taken), wayBack(situation, taken)]
    .filter((followUp) => followUp.steps.length > 0)
    .map((followUp) => ({ ...followUp, lead: commentText(followUp.lead) }));
}
