/** The commands of a checklist that stop, start, move and switch over roles. */
import { leavingNodes, type Switchover } from '../../analysis/maintenance/measures';
import type { MaintenanceStep } from '../../analysis/maintenance/plan';
import type { Cluster } from '../../model/cluster';
import { isConfiguration, isVirtualMachine, type Disk, type Group } from '../../model/elements';
import { findGroup, guestOf, guestOfResource } from '../../model/guest-clusters';
import { groupOfDisk, reaches } from '../../model/owners';
import { availabilityGroupOf, availabilityResourcesOf, hasAvailabilityGroup } from '../../model/replicas';
import { nameInSlot, type TimedAction } from '../../run/input';
import { distinct, present } from '../../util/arrays';
import { formatList } from '../../util/text';
import { block, confirmations, hashtable, namesOf } from './checklist-text';
import { hasHyperVCmdlets } from './powershell/preamble';
import { indented, literal, literals } from './powershell/text';

/** Shuts guests down, or starts them. A clustered one is looked for on the owner of its role. */
export function guestPowerCommands(
  cluster: Cluster,
  verb: 'Stop' | 'Start',
  names: readonly string[],
): readonly string[] {
  if (!hasHyperVCmdlets(cluster.version))
    return confirmations(
      [`${verb === 'Stop' ? 'Shut down' : 'Start'} ${formatList(names)} in Hyper-V Manager.`],
      'done',
    );
  const entries = names.map((name) => {
    const machine = cluster.virtualMachines.get(name.toLowerCase());
    const role = cluster.groups.get(machine?.group);
    return `${literal(name)} = ${role ? `Get-Owner ${literal(role.name)}` : literal(machine?.values.host?.name ?? '')}`;
  });
  return entries.length > 1 ? [`${verb}-Guest @{`, ...indented(entries), '}'] : [`${verb}-Guest ${hashtable(entries)}`];
}

/** The account of a host may have no rights in a guest, so the administrator runs the command there. */
function inOwnCluster(guest: { readonly name: string } | undefined, command: string): readonly string[] {
  return guest
    ? confirmations([`Run this on a member of ${guest.name}: ${command}`], 'done')
    : [`${command} | Out-Host`];
}

export function groupCommands(cluster: Cluster, verb: 'Stop' | 'Start', name: string): readonly string[] {
  const guest = guestOf(cluster, findGroup(cluster, name.toLowerCase()));
  return inOwnCluster(guest, `${verb}-ClusterGroup -Name ${literal(name)}`);
}

/** A virtual machine brings its configuration online. Windows names both resources itself. */
export function onlineResourceCommands(cluster: Cluster, name: string): readonly string[] {
  const resource = cluster.resources.get(name.toLowerCase());
  if (resource && isConfiguration(resource)) return [];
  if (resource && isVirtualMachine(resource)) return guestPowerCommands(cluster, 'Start', [name]);
  return inOwnCluster(guestOfResource(cluster, name.toLowerCase()), `Start-ClusterResource -Name ${literal(name)}`);
}

export function isElsewhere(group: string, node: string): string {
  return `(Get-Owner ${literal(group)}) -ne ${literal(node)}`;
}

/** The group may be there already, if the checklist is started again or the load balancer has moved it. */
function unlessOnNode(group: string, node: string, command: string): string {
  return `if (${isElsewhere(group, node)}) { ${command} -Name ${literal(group)} -Node ${literal(node)} | Out-Host }`;
}

/** Starts a group where the plan does. That move is not live, so it would interrupt a group that runs. */
export function startGroupCommands(
  cluster: Cluster,
  { offlineMoves }: MaintenanceStep,
  name: string,
): readonly string[] {
  const moves = offlineMoves
    .filter(({ group }) => group === name && cluster.groups.get(name.toLowerCase()))
    .map(({ to }) => unlessOnNode(name, to, 'Move-ClusterGroup'))
    .map((move) => `if (@(Get-OnlineRole) -notcontains ${literal(name)}) { ${move} }`);
  return [...moves, ...groupCommands(cluster, 'Start', name)];
}

/** Before 2012, the cmdlet for virtual machines only moves live, and the one for groups makes a quick migration. */
function moveCmdlet({ profile }: Cluster, options: readonly string[]): string {
  if (options.includes('live')) return `Move-ClusterVirtualMachineRole${profile.drains ? ' -MigrationType Live' : ''}`;
  const isQuick = options.includes('quick') && profile.drains;
  return isQuick ? 'Move-ClusterVirtualMachineRole -MigrationType Quick' : 'Move-ClusterGroup';
}

function failoverTargets(targets: readonly (readonly [name: string, to: string])[]): string {
  return hashtable(targets.map(([name, to]) => `${literal(name)} = ${literal(to)}`));
}

function failbackCommand({ nodes }: Cluster, name: string, to: string): string {
  const others = namesOf(nodes.all).filter((node) => node !== to);
  return `Wait-Failover ${literals(others)} ${failoverTargets([[name, to]])} -OnlyTargets`;
}

/** Has all primaries taken off the nodes of a step, also those that the plan does not expect there. */
export function failoverCommand({ groups }: Cluster, { measures, failovers, movedFirst }: MaintenanceStep): string {
  const ofRoles = [...failovers, ...movedFirst].flatMap(({ group, to }) =>
    present(groups.get(group.toLowerCase()))
      .flatMap(availabilityResourcesOf)
      .map(({ name }) => [name, to] as const),
  );
  const switched = measures.switchovers.filter(({ of }) => of !== 'disk').map(({ name, to }) => [name, to] as const);
  const targets = failoverTargets([...new Map([...ofRoles, ...switched])]);
  return `Wait-Failover ${literals(namesOf(leavingNodes(measures)))} ${targets}`;
}

/** Whether a move back is made by the steps for guests, or together with the start of its group. */
function isMovedWithOthers({ guestSteps, offlineMoves }: MaintenanceStep, group: Group): boolean {
  const isMember = guestSteps.after.some((step) => step.action === 'move_member' && step.group === group);
  return isMember || offlineMoves.some((move) => move.group === group.name);
}

/** An availability group leaves its node with `failoverCommand`. */
export function moveCommands(
  cluster: Cluster,
  step: MaintenanceStep,
  { phrase }: TimedAction,
  isAfterWork: boolean,
): readonly string[] {
  const group = cluster.groups.get(nameInSlot(phrase, 'GROUP').toLowerCase());
  const to = nameInSlot(phrase, 'NODE') || step.movedFirst.find((move) => move.group === group?.name)?.to;
  if (!group || to === undefined) return [];
  if (hasAvailabilityGroup(group))
    return isAfterWork ? availabilityResourcesOf(group).map(({ name }) => failbackCommand(cluster, name, to)) : [];
  if (isAfterWork && !phrase.options.includes('live') && isMovedWithOthers(step, group)) return [];
  return [unlessOnNode(group.name, to, moveCmdlet(cluster, phrase.options))];
}

/** An asynchronous replica lacks the last writes, so it is synchronous for the time of the move. */
function switchDiskCommands(cluster: Cluster, disk: Disk, { from, to }: Switchover): readonly string[] {
  const [source, target] = [from, to].map((name) => cluster.storages.get(name.toLowerCase()));
  const nodes = namesOf(cluster.nodes.all.filter((node) => reaches(node, target) && !reaches(node, source)));
  const role = disk.values.shared_volume ? undefined : groupOfDisk(cluster, disk);
  const name = literal(disk.name);
  const volumes = literals(disk.volumes.flatMap(({ path }) => path?.text ?? []));
  const setMode = (mode: string): readonly string[] =>
    disk.replica?.isSynchronous ? [] : [`Set-ReplicationMode ${name} ${volumes} ${mode}`];
  if (nodes.length === 0 || !(role ?? disk.values.shared_volume)) {
    const reverse = `Unless ${to} is the source of ${disk.name}, reverse its partnership with Set-SRPartnership -NewSourceComputerName. Get-SRPartnership lists the names.`;
    const wait = 'Wait-Check { Get-ReplicaProblem }';
    return [...setMode('Synchronous'), wait, ...confirmations([reverse], 'done'), ...setMode('Asynchronous')];
  }
  const owner = role ? `Get-Owner ${literal(role.name)}` : `Get-VolumeOwner ${name}`;
  const move = ['Move-ReplicatedDisk', name, literals(nodes), ...present(role).map((group) => literal(group.name))];
  return [
    ...block(`if (${literals(nodes)} -notcontains (${owner}))`, [...setMode('Synchronous'), move.join(' ')]),
    ...setMode('Asynchronous'),
  ];
}

/** A planned failover needs both replicas to be synchronous. The design does not name the instances of SQL Server. */
function modeInstructions({ groups }: Cluster, { name, from, to }: Switchover, mode: string): readonly string[] {
  const database = groups.all.map(availabilityGroupOf).find((found) => found?.name === name);
  const keys = [from, to].map((node) => node.toLowerCase());
  return (database?.replicas ?? [])
    .filter(({ key, values }) => keys.includes(key) && values.mode === 'asynchronous')
    .map(({ target }) => `MODIFY REPLICA ON '${target.name.replaceAll("'", "''")}'`)
    .map(
      (modify) =>
        `ALTER AVAILABILITY GROUP [${name.replaceAll(']', ']]')}] ${modify} WITH (AVAILABILITY_MODE = ${mode}_COMMIT);`,
    )
    .map(
      (statement) =>
        `Run this in SQL Server on the primary of ${name}. Add the name of the instance if it has one: ${statement}`,
    );
}

export function switchoverCommands(
  cluster: Cluster,
  step: MaintenanceStep,
  actions: readonly TimedAction[],
  isAfterWork: boolean,
): readonly string[] {
  const names = actions.map(({ phrase }) => nameInSlot(phrase, 'NAME'));
  const due = step.measures.switchovers
    .filter(({ name }) => names.includes(name))
    .map((planned) => (isAfterWork ? { ...planned, from: planned.to, to: planned.from } : planned));
  const databases = due.filter(({ of }) => of !== 'disk');
  const setModes = (mode: string): readonly string[] =>
    confirmations(
      databases.flatMap((database) => modeInstructions(cluster, database, mode)),
      'done',
    );
  const failovers = databases.map(({ name, to }) =>
    isAfterWork ? failbackCommand(cluster, name, to) : failoverCommand(cluster, step),
  );
  return [
    ...due
      .filter(({ of }) => of === 'disk')
      .flatMap((planned) =>
        present(cluster.disks.get(planned.name.toLowerCase())).flatMap((disk) =>
          switchDiskCommands(cluster, disk, planned),
        ),
      ),
    ...setModes('SYNCHRONOUS'),
    ...distinct(failovers),
    ...setModes('ASYNCHRONOUS'),
  ];
}
