/** The steps that switch replicas of disks over, and that fail availability groups over. */
import type { Switchover } from '../../../analysis/maintenance/measures';
import { literal, literals } from '../../../interchange/export/powershell/text';
import type { Cluster } from '../../../model/cluster';
import type { Disk, Group } from '../../../model/elements';
import { allGroups } from '../../../model/guest-clusters';
import { groupOfDisk, reaches } from '../../../model/owners';
import { availabilityGroupOf, availabilityResourcesOf, hasAvailabilityGroup } from '../../../model/replicas';
import { nameInSlot } from '../../../run/input';
import { present } from '../../../util/arrays';
import { describeWorkElement } from '../reasons';
import { formatNames, hostsOf, namesOf, type Part, type WorkContext } from './context';
import { byHand, byScript, onlyIf, stepOf, type Commands, type Step, type Task } from './step';

export const replicaCommand = 'Get-SRGroup  # each ReplicationStatus begins with ContinuouslyReplicating';

export function replicaChecks({ disks }: Cluster): readonly Task[] {
  const wait = byScript('Wait until Storage Replica is up to date', {
    commands: [replicaCommand],
    script: ['Wait-Check { Get-ReplicaProblem } -Seconds 60'],
  });
  return disks.all.some(({ replica }) => replica) ? [wait] : [];
}

/** The cluster does not know the state of the replicas, so the administrator looks it up (Microsoft, Upgrade availability group replicas). */
export function databaseChecks(cluster: Cluster, roles: readonly Group[] = allGroups(cluster)): readonly Task[] {
  const names = namesOf(roles.flatMap(availabilityResourcesOf));
  if (names.length === 0) return [];
  const query = [
    '-- In SQL Server, on the primary:',
    'SELECT r.replica_server_name, r.availability_mode_desc, DB_NAME(s.database_id), s.synchronization_state_desc',
    'FROM sys.availability_replicas r LEFT JOIN sys.dm_hadr_database_replica_states s ON s.replica_id = r.replica_id;',
  ];
  const states = 'SYNCHRONIZED on synchronous replicas, and SYNCHRONIZING on asynchronous ones';
  return [byHand(`Wait until the databases of ${formatNames(names)} are ${states}`, query, 'synchronized')];
}

function alterGroup(name: string): string {
  return `ALTER AVAILABILITY GROUP [${name.replaceAll(']', ']]')}]`;
}

export function failoverStatements(names: readonly string[], to: string): readonly string[] {
  return [`-- In SQL Server on ${to}:`, ...names.map((name) => `${alterGroup(name)} FAILOVER;`)];
}

/** Only SQL Server may move an availability group. The script sees whether it has. */
export function failoverStep(part: Part, text: string, role: Group, to: string): Step {
  const { cluster, isAfterWork } = part;
  const names = namesOf(availabilityResourcesOf(role));
  const from = isAfterWork ? namesOf(cluster.nodes.all).filter((node) => node !== to) : hostsOf(part);
  const script = names.map((name) => `Wait-Failover ${literal(name)} ${literals(from)} ${literal(to)}`);
  const checks = databaseChecks(cluster, [role]);
  return stepOf(byScript(text, { commands: failoverStatements(names, to), script }), { checks });
}

/** A drain must not move a primary. One can be on a node against the plan. */
export function primaryChecks(context: WorkContext): readonly Task[] {
  const { cluster, step } = context;
  const hosts = hostsOf(context);
  const databases = cluster.groups.all.filter(
    (group) => hasAvailabilityGroup(group) && !step.measures.stops.some(({ target }) => target === group),
  );
  if (hosts.length === 0 || databases.length === 0) return [];
  const stuck = namesOf(databases).filter((name) => step.stuckRoles.includes(name));
  const advice =
    stuck.length > 0
      ? `No synchronous replica can take over ${formatNames(stuck)}, so first make one synchronous, and fail over to it`
      : 'If one is, fail it over in SQL Server';
  return [
    byScript(`Check that no primary of an availability group runs on ${formatNames(hosts)}. ${advice}`, {
      commands: ['Get-ClusterGroup'],
      script: [`Wait-NoPrimary ${literals(hosts)}`],
    }),
  ];
}

/** A planned failover needs both replicas to be synchronous. The design does not name the instances of SQL Server. */
function databaseModeSteps({ groups }: Cluster, { name, from, to }: Switchover, mode: string): readonly Step[] {
  const database = groups.all.map(availabilityGroupOf).find((found) => found?.name === name);
  const keys = [from, to].map((node) => node.toLowerCase());
  return (database?.replicas ?? [])
    .filter(({ key, values }) => keys.includes(key) && values.mode === 'asynchronous')
    .map(({ target }) =>
      stepOf(
        byHand(`Make the replica of ${name} on ${target.name} ${mode}`, [
          '-- In SQL Server, on the primary. Add the name of the instance if it has one:',
          `${alterGroup(name)} MODIFY REPLICA ON '${target.name.replaceAll("'", "''")}' WITH (AVAILABILITY_MODE = ${mode.toUpperCase()}_COMMIT);`,
        ]),
      ),
    );
}

function databaseSteps(part: Part, text: string, reason: string, switchover: Switchover): readonly Step[] {
  const { cluster } = part;
  const roles = cluster.groups.all.filter((group) => availabilityGroupOf(group)?.name === switchover.name);
  return [
    ...databaseModeSteps(cluster, switchover, 'synchronous'),
    ...roles.map((role) => ({ ...failoverStep(part, text, role, switchover.to), reason })),
    ...databaseModeSteps(cluster, switchover, 'asynchronous'),
  ];
}

/** The design does not name replication groups. */
function partnershipCommands(change: string): readonly string[] {
  return ['Get-SRPartnership   # lists the names for the next command', `Set-SRPartnership ${change}`];
}

/** An asynchronous replica lacks the last writes, so it is synchronous for the time of the move. */
function diskModeCommands(disk: Disk, mode: 'Synchronous' | 'Asynchronous'): Commands {
  const volumes = literals(disk.volumes.flatMap(({ path }) => path?.text ?? []));
  const names = '-SourceComputerName … -SourceRGName … -DestinationComputerName … -DestinationRGName …';
  return {
    commands: partnershipCommands(`${names} -ReplicationMode ${mode}`),
    script: [`Set-ReplicationMode ${literal(disk.name)} ${volumes} ${mode}`],
  };
}

/** In a stretched cluster, a move to one of the nodes of the replica reverses the replication. */
function diskSwitch(cluster: Cluster, text: string, disk: Disk, { from, to }: Switchover): Task {
  const [source, target] = [from, to].map((name) => cluster.storages.get(name.toLowerCase()));
  const nodes = namesOf(cluster.nodes.all.filter((node) => reaches(node, target) && !reaches(node, source)));
  const role = disk.values.shared_volume ? undefined : groupOfDisk(cluster, disk);
  const [node] = nodes;
  if (node === undefined || !(role ?? disk.values.shared_volume)) {
    const reversal = '-NewSourceComputerName … -SourceRGName … -DestinationComputerName … -DestinationRGName …';
    return byHand(`${text}, unless that is its source already`, partnershipCommands(reversal));
  }
  const name = literal(disk.name);
  const cmdlet = role ? `Move-ClusterGroup -Name ${literal(role.name)}` : `Move-ClusterSharedVolume -Name ${name}`;
  const owner = role ? `Get-Owner ${literal(role.name)}` : `Get-VolumeOwner ${name}`;
  const move = ['Move-ReplicatedDisk', name, literals(nodes), ...present(role).map((group) => literal(group.name))];
  const commands = { commands: [`${cmdlet} -Node ${literal(node)}`], script: [move.join(' ')] };
  return byScript(text, onlyIf(`${literals(nodes)} -notcontains (${owner})`, commands));
}

function diskSteps({ cluster }: Part, text: string, reason: string, switchover: Switchover): readonly Step[] {
  const disk = cluster.disks.get(switchover.name.toLowerCase());
  if (!disk) return [];
  const modeSteps = (mode: 'Synchronous' | 'Asynchronous'): readonly Step[] =>
    disk.replica?.isSynchronous
      ? []
      : [stepOf(byScript(`Make the replication of ${disk.name} ${mode.toLowerCase()}`, diskModeCommands(disk, mode)))];
  const checks = replicaChecks(cluster);
  const reversed = byHand(`Check that the source of ${disk.name} is now on ${switchover.to}`, ['Get-SRPartnership']);
  return [
    ...modeSteps('Synchronous'),
    stepOf(diskSwitch(cluster, text, disk, switchover), { reason, checks, waits: [...checks, reversed] }),
    ...modeSteps('Asynchronous'),
  ];
}

export function switchoverSteps(part: Part): readonly Step[] {
  const { cluster, step, actions, isAfterWork } = part;
  const { switchovers, element } = step.measures;
  const names = actions.map(({ phrase }) => nameInSlot(phrase, 'NAME'));
  return switchovers
    .filter(({ name }) => names.includes(name))
    .flatMap((planned) => {
      const switchover = isAfterWork ? { ...planned, from: planned.to, to: planned.from } : planned;
      const text = `Switch ${planned.name} ${isAfterWork ? 'back' : 'over'} to ${switchover.to}`;
      const isObvious = isAfterWork || planned.from === element.name;
      const reason = isObvious ? '' : `${planned.from} cannot serve without ${describeWorkElement(cluster, element)}.`;
      return (planned.of === 'disk' ? diskSteps : databaseSteps)(part, text, reason, switchover);
    });
}
