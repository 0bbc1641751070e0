/** The instructions for availability groups: their failover, the time without the lost replicas, and the way back. */
import { literal } from '../../interchange/export/powershell/text';
import { sources } from '../../language/sources';
import type { Cluster } from '../../model/cluster';
import { isAvailabilityGroup, type AvailabilityGroup, type Replica, type Resource } from '../../model/elements';
import { findGroup } from '../../model/guest-clusters';
import { isConnected, networkOfAddress } from '../../model/networks';
import { maxSynchronousReplicas } from '../../model/replicas';
import type { Instruction } from '../../protocol/result';
import type { Failover } from '../../simulation/cluster/interventions';
import { distinct } from '../../util/arrays';
import { formatList, formatSome, paragraph } from '../../util/text';
import { inPowerShell, inSqlServer, instruction, sqlIdentifier, sqlString } from './instruction';

/** Availability groups that take the same step on the same node. */
type Groups = readonly AvailabilityGroup[];

/** The design names no port. */
const defaultPort = 1433;

/** Returns the availability groups among what fails over. */
export function groupsOf({ resources }: Cluster, failovers: readonly Pick<Failover, 'of' | 'name'>[]): Groups {
  return failovers
    .flatMap(({ of, name }) => (of === 'disk' ? [] : (resources.get(name.toLowerCase()) ?? [])))
    .filter(isAvailabilityGroup);
}

function namesOf(some: Groups | readonly Replica[]): string {
  return formatSome(distinct(some.map(({ name }) => name)));
}

function resourcesBeside(cluster: Cluster, { group }: AvailabilityGroup): readonly Resource[] {
  return findGroup(cluster, group)?.resources ?? [];
}

function hasSeveralSubnets(cluster: Cluster, group: AvailabilityGroup): boolean {
  return resourcesBeside(cluster, group).filter(({ kind }) => kind === 'ip_address').length > 1;
}

function alter({ name }: AvailabilityGroup, change: string): string {
  return `ALTER AVAILABILITY GROUP ${sqlIdentifier(name)} ${change};`;
}

function query(groups: Groups, columns: string, view: 'database' | 'availability' = 'database'): readonly string[] {
  return [
    `SELECT ${columns}`,
    `FROM sys.dm_hadr_${view}_replica_states AS s`,
    'JOIN sys.availability_groups AS g ON g.group_id = s.group_id',
    `WHERE g.name IN (${groups.map(({ name }) => sqlString(name)).join(', ')}) AND s.is_local = 1;`,
  ];
}

const states = 'DB_NAME(s.database_id) AS name, s.synchronization_state_desc, s.database_state_desc';

/** Returns what has to be done before any failover of an availability group, also an automatic one. */
export function groupPreparations(cluster: Cluster): readonly string[] {
  const groups = cluster.resources.all.filter(isAvailabilityGroup);
  if (groups.length === 0) return [];
  return [
    'Copy logins and Agent jobs to every replica. Jobs must follow the primary.',
    ...(groups.some((group) => hasSeveralSubnets(cluster, group)) ? ['Give clients MultiSubnetFailover=True.'] : []),
    'Monitor the log disks: they fill while any replica is away, until it returns or is removed.',
  ];
}

/** Returns the commands that test the addresses which the listeners would have on some nodes. */
export function listenerTests(cluster: Cluster, groups: Groups, names: readonly string[]): readonly string[] {
  const nodes = names.flatMap((name) => cluster.nodes.get(name.toLowerCase()) ?? []);
  return groups
    .flatMap((group) => resourcesBeside(cluster, group))
    .flatMap((one) => {
      const network = networkOfAddress(cluster, one);
      const address = one.kind === 'ip_address' ? one.values.address : undefined;
      if (address === undefined || (network && !nodes.some((node) => isConnected(node, network)))) return [];
      return `Test-NetConnection -ComputerName ${literal(address)} -Port ${defaultPort}`;
    });
}

export function listDatabasesInstruction(groups: Groups, { to, risk, newer, alternatives }: Failover): Instruction {
  const rivals = risk === undefined ? [] : alternatives.filter((name) => !newer.includes(name));
  return instruction({
    title: 'List the databases',
    text: paragraph(
      rivals.length > 0 &&
        `Also run this on ${formatList(rivals)}. If end_of_log_lsn is higher there and clients reach that node, swap it with ${to} from here on.`,
    ),
    ...inSqlServer(to, query(groups, rivals.length > 0 ? `${states}, s.end_of_log_lsn` : states)),
    expect: 'none is REVERTING or INITIALIZING. After the next step, such a database would need a restore from backup.',
  });
}

export function forceGroupsInstruction(groups: Groups, to: string): Instruction {
  return instruction({
    title: `Force ${namesOf(groups)} to ${to}`,
    ...inSqlServer(to, ['USE master;', ...groups.map((one) => alter(one, 'FORCE_FAILOVER_ALLOW_DATA_LOSS'))]),
    expect: 'the query above shows each database ONLINE. Wait for that.',
    page: sources.forcedFailover,
  });
}

function plannedFailover(groups: Groups): readonly string[] {
  return [
    'USE master;',
    ...groups.map((one) => alter(one, 'FAILOVER')),
    '-- Repeat this query until it shows PRIMARY.',
    ...query(groups, 'g.name, s.role_desc', 'availability'),
  ];
}

export function plannedFailoverInstruction(groups: Groups, { from, to }: Failover): Instruction {
  return instruction({
    title: `Fail ${namesOf(groups)} over to ${to}`,
    text: `If this is refused, ${to} is not synchronized, and forcing it may lose data: prefer repairing ${from}.`,
    ...inSqlServer(to, plannedFailover(groups)),
    expect: 'PRIMARY.',
    page: sources.plannedFailover,
  });
}

/** Returns the test that clients reach the primary `to`. `from`: the node that has run the Agent jobs until now. */
export function connectInstruction(cluster: Cluster, groups: Groups, from: string, to: string): Instruction {
  const listeners = groups.map((group) => {
    const listener = resourcesBeside(cluster, group).find((one) => one.kind === 'network_name');
    return listener?.kind === 'network_name' ? (listener.values.computer_name ?? listener.name) : undefined;
  });
  const direct = groups.filter((_, index) => listeners[index] === undefined);
  const commands = listeners.map(
    (name = to) => `sqlcmd -S ${literal(`tcp:${name},${defaultPort}`)} -M -E -Q 'SELECT @@SERVERNAME'`,
  );
  const subnets = groups.some((group) => hasSeveralSubnets(cluster, group)) ? ' and MultiSubnetFailover' : '';
  return instruction({
    title: direct.length > 0 ? `Connect to ${to}` : 'Connect through the listener',
    text: paragraph(
      from !== to && `Enable the Agent jobs of ${namesOf(groups)} on ${to} only.`,
      from !== to &&
        direct.length > 0 &&
        `Point the clients of ${namesOf(direct)} to ${to}: the design has no listener.`,
    ),
    ...inPowerShell('an application server', distinct(commands)),
    expect: `${to}, and the application can write. If only the application fails, check its login${subnets}.`,
  });
}

/** Returns the way out of growing logs; none if no replica is on an `absent` node. */
export function removeReplicaInstructions(
  groups: Groups,
  primary: string,
  absent: ReadonlySet<string>,
): readonly Instruction[] {
  const commands = groups.flatMap((group) =>
    group.replicas
      .filter(({ key }) => absent.has(key))
      .map(({ name }) => alter(group, `REMOVE REPLICA ON ${sqlString(name)}`)),
  );
  if (commands.length === 0) return [];
  return [
    instruction({
      title: 'Only if a log disk would fill: remove the lost replicas',
      text: `The transaction logs on ${primary} grow despite log backups: watch the free space. Removed replicas must be set up again.`,
      ...inSqlServer(primary, ['USE master;', ...commands]),
      expect: 'the next log backup frees space inside the logs.',
    }),
  ];
}

/** Returns the instruction that undoes {@link removeReplicaInstructions}. The design does not name the endpoints for a command. */
export function addReplicaInstructions(
  groups: Groups,
  primary: string,
  returning: ReadonlySet<string>,
  forced: Groups,
): readonly Instruction[] {
  const isRemoved = ({ key }: Replica): boolean => returning.has(key) && key !== primary.toLowerCase();
  const reduced = groups.filter(({ replicas }) => replicas.some(isRemoved));
  if (reduced.length === 0) return [];
  return [
    instruction({
      title: `Only if you removed them: add the replicas of ${namesOf(reduced)} again`,
      warning: paragraph(
        reduced.some((group) => forced.includes(group)) &&
          `This erases what ${primary} never received: salvage that first.`,
      ),
      text: `On ${primary}, add ${namesOf(reduced.flatMap(({ replicas }) => replicas.filter(isRemoved)))} with their earlier modes, and restore or seed their databases.`,
      page: sources.addReplica,
    }),
  ];
}

/** Returns the instruction that resumes some of the replicas that a forced failover has suspended; none if there are none. */
export function resumeInstructions(
  groups: Groups,
  primary: string,
  isMeant: (replica: Replica) => boolean,
): readonly Instruction[] {
  const replicas = groups
    .flatMap((group) => group.replicas)
    .filter((one) => one.key !== primary.toLowerCase() && isMeant(one));
  if (replicas.length === 0) return [];
  return [
    instruction({
      title: `Resume ${namesOf(groups)} on ${namesOf(replicas)}`,
      warning: `This erases what ${primary} never received. To salvage that, create database snapshots first.`,
      ...inSqlServer(distinct(replicas.map(({ name }) => name)).join(', then '), [
        'USE master;',
        ...query(groups, "N'ALTER DATABASE ' + QUOTENAME(DB_NAME(s.database_id)) + N' SET HADR RESUME;'"),
        '-- Run the lines that this has printed, and then:',
        ...query(groups, states),
      ]),
      expect:
        'each database is SYNCHRONIZING or SYNCHRONIZED. Wait while one is REVERTING or INITIALIZING: never fail over to it.',
    }),
  ];
}

/** Returns the commands that make two replicas synchronous, and those that undo it. Others become asynchronous to stay within the limit. */
function modeChanges(group: AvailabilityGroup, nodes: readonly string[]) {
  const isInvolved = ({ key }: Replica): boolean => nodes.some((name) => name.toLowerCase() === key);
  const synchronous = group.replicas.filter(({ isSynchronous }) => isSynchronous);
  const raised = group.replicas.filter((one) => isInvolved(one) && !one.isSynchronous);
  const { beforeSql2019, fromSql2019 } = maxSynchronousReplicas;
  const limit = synchronous.length > beforeSql2019 ? fromSql2019 : beforeSql2019;
  const lowered = synchronous.filter((one) => !isInvolved(one)).slice(limit - nodes.length);
  // SQL Server refuses to make an automatic replica asynchronous.
  const automatic = lowered.filter(({ isAutomatic }) => isAutomatic);
  const set = (some: readonly Replica[], option: string): readonly string[] =>
    some.map(({ name }) => alter(group, `MODIFY REPLICA ON ${sqlString(name)} WITH (${option})`));
  const swap = (down: readonly Replica[], up: readonly Replica[]): readonly string[] => [
    ...set(down, 'AVAILABILITY_MODE = ASYNCHRONOUS_COMMIT'),
    ...set(up, 'AVAILABILITY_MODE = SYNCHRONOUS_COMMIT'),
  ];
  return {
    raised,
    lowered,
    change: [...set(automatic, 'FAILOVER_MODE = MANUAL'), ...swap(lowered, raised)],
    undo: [...swap(raised, lowered), ...set(automatic, 'FAILOVER_MODE = AUTOMATIC')],
  };
}

/** Returns the instructions that move the primary from one node back to another, without loss. */
export function groupFailbackInstructions(groups: Groups, from: string, to: string): readonly Instruction[] {
  const changes = groups.map((group) => modeChanges(group, [from, to]));
  const [raised, lowered] = [changes.flatMap((one) => one.raised), changes.flatMap((one) => one.lowered)];
  const { beforeSql2019, fromSql2019 } = maxSynchronousReplicas;
  const synchronize = instruction({
    title: `Make ${namesOf(raised)} synchronous`,
    text: paragraph(
      `Each commit then waits for ${to}.`,
      lowered.length > 0 &&
        `First make ${namesOf(lowered)} asynchronous: at most ${beforeSql2019} replicas are synchronous, or ${fromSql2019} from SQL Server 2019 on.`,
    ),
    ...inSqlServer(from, ['USE master;', ...changes.flatMap(({ change }) => change)]),
    expect: 'no error.',
  });
  const wait = instruction({
    title: `Wait until ${to} is synchronized`,
    ...inSqlServer(to, query(groups, states)),
    expect: 'each database is SYNCHRONIZED. Repeat the query until then.',
  });
  const failover = instruction({
    title: `Fail ${namesOf(groups)} back to ${to}`,
    text: `Only if clients can reach ${to}. They are disconnected briefly. If the failover is refused, do not force it.`,
    ...inSqlServer(to, plannedFailover(groups)),
    expect: 'PRIMARY.',
  });
  const restoreModes = instruction({
    title: `Make ${namesOf(raised)} asynchronous again`,
    ...inSqlServer(to, ['USE master;', ...changes.flatMap(({ undo }) => undo)]),
    expect: 'no error.',
  });
  return raised.length > 0 ? [synchronize, wait, failover, restoreModes] : [wait, failover];
}
