/** The instructions for Hyper-V Replica: the test, the failover, and the way back (Microsoft, Fail over a replicated virtual machine). */
import type { RecoveryOption } from '../../analysis/recovery/option';
import { awaitedBy } from '../../analysis/recovery/plan/waits';
import { describeCopyObstacle } from '../../analysis/targets/wording';
import { receiverCommands, brokerAccountNote } from '../../interchange/export/powershell/replication';
import { literal, wrappedLiterals } from '../../interchange/export/powershell/text';
import { sources } from '../../language/sources';
import type { Cluster } from '../../model/cluster';
import { type DataHolder, roleOfOwner } from '../../model/copies';
import type { VirtualMachine } from '../../model/elements';
import { machinesOf } from '../../model/owners';
import type { Instruction } from '../../protocol/result';
import { isOffByDesign } from '../../run/applications';
import { distinct, groupBy, isSameList } from '../../util/arrays';
import { formatList, formatSome, paragraph } from '../../util/text';
import type { AwaitedRestores } from './awaited-restores';
import { describeStartOrder } from './copies';
import { inPowerShell, instruction, maxNames } from './instruction';

/** The virtual machines that have a replica on one server, in the order in which they start. */
export interface ReplicaSet {
  readonly cluster: Cluster;
  readonly server: string;
  readonly machines: readonly VirtualMachine[];
  /** Those that cannot start if all are needed. */
  readonly blocked: ReadonlyMap<DataHolder, RecoveryOption>;
}

/** `-VMName` would take a name for a pattern. */
const findMachines = '$vms = foreach ($name in $names) { Get-VM | Where-Object Name -eq $name }';

function namesOf(machines: readonly VirtualMachine[]): readonly string[] {
  return machines.map(({ name }) => name);
}

function assignment(variable: string, names: readonly string[]): readonly string[] {
  return `${variable} = ${wrappedLiterals(names)}`.split('\n');
}

function roleNames({ cluster, machines }: ReplicaSet): readonly string[] {
  return distinct(machines.flatMap((machine) => roleOfOwner(cluster, machine)?.name ?? []));
}

/** Roles are mostly named after their virtual machines, and then need no list of their own. */
function needsRoleList(set: ReplicaSet): boolean {
  return !isSameList(roleNames(set), namesOf(set.machines.filter(({ group }) => group !== '')));
}

/** The roles are looked up by `$names`, so that a name which the reader removes there keeps running. */
function roleTable({ cluster, machines }: ReplicaSet): readonly string[] {
  const entries = machines.flatMap((machine) => {
    const role = roleOfOwner(cluster, machine);
    return role ? `    ${literal(machine.name)} = ${literal(role.name)}` : [];
  });
  return ['$roleOf = @{', ...entries, '}'];
}

function findRoles(set: ReplicaSet): string {
  return `Get-ClusterGroup | Where-Object Name -in ${needsRoleList(set) ? '$roleOf[$names]' : '$names'}`;
}

/** `waiting`: those that start after a restore. */
function startCommands({ cluster, machines }: ReplicaSet, waiting: readonly string[] = []): readonly string[] {
  const off = namesOf(machines.filter((machine) => isOffByDesign(cluster, machine)));
  const awaited = awaitedBy(cluster, machines, 'replication');
  const first = namesOf(machines.filter((machine) => awaited.includes(machine)));
  if (off.length + first.length + waiting.length === 0) return ['Start-VM -VM $vms'];
  const start =
    first.length === 0
      ? 'Start-VM'
      : 'ForEach-Object { Start-VM -VM $_; if ($_.Name -in $needed) { Read-Host "Press Enter when $($_.Name) serves" } }';
  const startOf = (filter = ''): string =>
    `$vms | ${off.length > 0 ? 'Where-Object Name -notin $staysOff | ' : ''}${filter}${start}`;
  const pause = "Read-Host 'Press Enter when all that has to be restored first serves'";
  const afterRestore =
    waiting.length + off.length === machines.length
      ? [pause, startOf()]
      : [
          ...assignment('$waiting', waiting),
          startOf('Where-Object Name -notin $waiting | '),
          pause,
          startOf('Where-Object Name -in $waiting | '),
        ];
  return [
    ...(first.length > 0 ? assignment('$needed', first) : []),
    ...(off.length > 0 ? assignment('$staysOff', off) : []),
    ...(waiting.length > 0 ? afterRestore : [startOf()]),
  ];
}

export function replicaPreparations({ server, machines }: ReplicaSet): readonly string[] {
  const withTpm = namesOf(machines.filter(({ values }) => values.virtual_tpm !== 'off'));
  return [
    `On ${server}, connect the replicas to a virtual switch (Connect-VMNetworkAdapter). In another subnet, give both copies their addresses (Set-VMNetworkAdapterFailoverConfiguration). Repeat later changes of settings there.`,
    ...(withTpm.length > 0
      ? [`Copy the certificates for the virtual TPM of ${formatSome(withTpm, maxNames)} to ${server}.`]
      : []),
    `Check the replication to ${server} with Measure-VMReplication, above all after a host has crashed: it then stops until it is resynchronized.`,
  ];
}

export function testFailoverInstructions({ server, machines }: ReplicaSet): readonly Instruction[] {
  return [
    instruction({
      title: 'Start a test copy',
      text: 'It has no network, and the original keeps running. Test each virtual machine in turn.',
      ...inPowerShell(server, [
        `$name = ${literal(machines[0]?.name ?? '')}`,
        'Get-VM | Where-Object Name -eq $name | Start-VMFailover -AsTest',
        'Get-VM | Where-Object Name -eq "$name - Test" | Start-VM',
      ]),
      expect: 'you can sign in at its console, and its data is recent.',
    }),
    instruction({
      title: 'End the test',
      ...inPowerShell(server, ['Get-VM | Where-Object Name -eq $name | Stop-VMFailover']),
      expect: 'the test copy is gone.',
    }),
  ];
}

function keepOriginalsOff(set: ReplicaSet): Instruction {
  const hasOthers = set.machines.some(({ group }) => group === '');
  const roles = distinct(set.machines.flatMap((machine) => roleOfOwner(set.cluster, machine) ?? []));
  const shared = roles.filter((role) => machinesOf(role).length > 1).map(({ name }) => name);
  const outside = 'Get-VM | Where-Object { $_.Name -in $names -and -not $_.IsClustered }';
  return instruction({
    title: 'Keep the originals off',
    ...(shared.length > 0 && {
      warning: `This stops every virtual machine of ${formatSome(shared, maxNames)}, also those that are not listed.`,
    }),
    text: 'Otherwise they start after the repair, and both copies run. If the commands fail or cannot be run, pull the power cords of the hosts, or block their access to the clients.',
    ...inPowerShell(hasOthers ? 'each host that runs' : 'a node that runs', [
      ...(roleNames(set).length > 0 ? [`${findRoles(set)} | Stop-ClusterGroup`] : []),
      ...(hasOthers ? [`${outside} | Stop-VM -TurnOff`, `${outside} | Set-VM -AutomaticStartAction Nothing`] : []),
    ]),
    expect: 'each original is offline, or its hosts are unplugged or blocked.',
  });
}

function describeLeftOut({ server, machines, blocked }: ReplicaSet): string {
  const byObstacle = groupBy(machines, (machine) => {
    const option = blocked.get(machine);
    return option && describeCopyObstacle({ ...option, lackingMemory: 0 });
  });
  return paragraph(
    ...[...byObstacle].map(
      ([obstacle, same]) => obstacle && `The list leaves out ${formatList(namesOf(same))}, because ${obstacle}.`,
    ),
    blocked.size > 0 && `Add a name only if it is down and ${server} can start it.`,
  );
}

export function replicaFailoverInstructions(set: ReplicaSet, restores: AwaitedRestores): readonly Instruction[] {
  const { server, machines, blocked } = set;
  const starting = machines.filter((machine) => !blocked.has(machine));
  return [
    instruction({
      title: 'List what is really down',
      text: paragraph(
        `From ${server}, a broken link looks the same: ask someone at the hosts. Remove every name that still serves clients, or that ${server} has no memory for. The names are in the order in which they start.`,
        describeLeftOut(set),
      ),
      where: 'In each window of Windows PowerShell that you use below:',
      commands: [...assignment('$names', namesOf(starting)), ...(needsRoleList(set) ? roleTable(set) : [])],
      expect: 'no client reaches any of these.',
    }),
    keepOriginalsOff(set),
    instruction({
      title: 'See how old the replicas are',
      text: `If ${server} is a cluster, run its commands on each node that has one of the replicas.`,
      ...inPowerShell(server, [findMachines, 'Measure-VMReplication -VM $vms']),
      expect: 'the last replication of each was shortly before the failure.',
    }),
    instruction({
      title: 'Start the replicas',
      warning:
        'Data may be lost from here on: every change since the last replication. Continue only if the repair would take too long.',
      text: paragraph(restores.text, describeStartOrder(set.cluster, machines, 'replication')),
      ...inPowerShell(server, ['Start-VMFailover -VM $vms', ...startCommands(set, restores.waiting)]),
      expect: 'clients can work. If not, check virtual switches, addresses and DNS.',
      page: sources.hyperVReplica,
    }),
    instruction({
      title: 'Complete the failover',
      warning:
        'Do not cancel with Stop-VMFailover once clients have worked: it discards all that they have written to the replicas. If the hosts are back, complete the failover and follow "The way back".',
      text: `This is final. ${server} now has the only current copy: back it up.`,
      ...inPowerShell(server, ['Complete-VMFailover -VM $vms']),
      expect: 'no error.',
    }),
  ];
}

export function replicaFailbackInstructions(set: ReplicaSet): readonly Instruction[] {
  const { server, machines } = set;
  const [hasRoles, hasOthers] = [roleNames(set).length > 0, machines.some(({ group }) => group === '')];
  const primary = hasRoles ? 'the Replica Broker of the cluster' : 'the original host';
  const hosts = 'each host that has one of the originals';
  const configurations = "Get-ClusterResource | Where-Object ResourceType -like 'Virtual Machine Configuration'";
  return [
    instruction({
      title: 'Turn the originals into replicas',
      warning: `The way back erases what ${server} never received: to salvage it, copy the files of the originals first.`,
      text: `Delete any saved state in Hyper-V Manager before the last command. If the files of an original are destroyed, delete ${hasRoles ? 'it and its role' : 'it'} instead: it is then copied in full.`,
      ...inPowerShell(hosts, [
        ...(hasRoles ? [`${findRoles(set)} | ${configurations} | Start-ClusterResource`] : []),
        findMachines,
        'Set-VMReplication -VM $vms -AsReplica',
      ]),
      expect: 'Get-VM shows each original Off. Only then unblock the hosts.',
    }),
    instruction({
      title: `Accept replication from ${server}`,
      text: paragraph(
        'Skip what is set up already.',
        hasRoles && `The cluster needs its Replica Broker. ${brokerAccountNote}`,
        hasRoles && 'Run the first command on every node, and choose a folder that all nodes reach.',
      ),
      ...inPowerShell(hasRoles ? 'a node' : primary, receiverCommands(server)),
      expect: 'no error.',
    }),
    instruction({
      title: 'Replicate back',
      ...inPowerShell(server, [
        findMachines,
        `Set-VMReplication -VM $vms -Reverse -ReplicaServerName (Read-Host 'Full DNS name of ${primary}')`,
        'Start-VMInitialReplication -VM $vms',
        'Get-VMReplication -VM $vms',
      ]),
      expect: 'each is Primary and Replicating. Wait for that.',
    }),
    instruction({
      title: `Shut down the virtual machines on ${server}`,
      text: 'They are down until the next step ends. No data is lost.',
      ...inPowerShell(server, ['Stop-VM -VM $vms', 'Start-VMFailover -VM $vms -Prepare']),
      expect: 'each is Off, and no error.',
    }),
    instruction({
      title: 'Fail back',
      text: paragraph(
        'Connect those that were copied in full to their virtual switches first.',
        hasOthers && 'Afterwards, set AutomaticStartAction as it was.',
      ),
      ...inPowerShell(hosts, [
        findMachines,
        'Start-VMFailover -VM $vms',
        'Set-VMReplication -VM $vms -Reverse',
        ...startCommands(set),
        'Get-VMReplication -VM $vms',
      ]),
      expect: 'each is Primary and Replicating, and clients can work.',
    }),
  ];
}
