/** What is checked before a plan, before the work on each element, before its power goes off, and at its end. */
import type { Maintenance } from '../../../analysis/maintenance/plan';
import { asksHyperV } from '../../../interchange/export/checklist-functions';
import { literal, literals, wrappedLiterals } from '../../../interchange/export/powershell/text';
import type { Cluster } from '../../../model/cluster';
import { domainControllersOf } from '../../../model/needs/needs';
import { hasPool } from '../../../model/pools';
import { quorumSetup } from '../../../model/quorum';
import { availabilityResourcesOf, hasAvailabilityGroup } from '../../../model/replicas';
import { distinct, present } from '../../../util/arrays';
import { formatList } from '../../../util/text';
import { formatSeconds } from '../sentences';
import {
  activeNodes,
  computersOff,
  contactsOf,
  formatNames,
  hostsOf,
  nameList,
  namesOf,
  stoppedMachines,
  type WorkContext,
} from './context';
import { mirrorChecks, mirrorsOff, redundancyWaits } from './equipment-steps';
import { guestHealthTasks, placementChecks } from './guest-steps';
import { rolesLeftBehind } from './node-steps';
import { witnessNeeds } from './quorum-steps';
import { databaseChecks, replicaCommand } from './replica-steps';
import { offlineVolumesOf } from './storage-steps';
import { byHand, byScript, stepOf, type Step, type Task } from './step';

function controllersOff(context: WorkContext): 'none' | 'some' | 'all' {
  const off = computersOff(context);
  const controllers = namesOf(domainControllersOf(context.cluster));
  const { length } = controllers.filter((name) => off.includes(name));
  if (length === 0) return 'none';
  return length < controllers.length ? 'some' : 'all';
}

/** Without a domain controller, no other computer can reach the nodes by name. */
function consoleChecks(cluster: Cluster, plan: Maintenance): readonly Task[] {
  const context = plan.steps.map((step) => ({ cluster, plan, step })).find((own) => controllersOff(own) === 'all');
  if (!context || plan.isPatchNight) return [];
  const [node = 'a node'] = contactsOf(context);
  const text = [
    'Check that you can sign in at the console of each node without a domain controller',
    'While none runs, a command can fail to reach another node. Then run it at the console of that node, without -ComputerName',
    `If you use the script, copy it to ${node}, start it there after the work, and type resume`,
  ];
  return [byHand(text.join('. '))];
}

/** Returns what to check and to have at hand before the first step. */
export function preparationsOf(cluster: Cluster, plan: Maintenance): readonly Task[] {
  const databases = namesOf(cluster.groups.all.flatMap(availabilityResourcesOf));
  const ofDatabases =
    databases.length > 0 ? `only the availability groups ${formatNames(databases)}` : 'no availability group';
  const connected = `if (Connect-Cluster ${literals(activeNodes(cluster))}) { Confirm-Design }`;
  const design = byScript(
    `Check that the cluster has the nodes ${formatNames(namesOf(cluster.nodes.all))}, and ${ofDatabases}`,
    {
      commands: ['Get-ClusterNode', 'Get-ClusterResource'],
      script: [plan.isPatchNight ? 'Confirm-Design' : connected],
    },
  );
  const removesWitness = plan.steps.some(({ measures }) => measures.removesWitness);
  return [design, ...(removesWitness ? witnessNeeds(cluster) : []), ...consoleChecks(cluster, plan)];
}

/** Returns the state in which a cluster can spare something, as a clause, and the commands that show it. */
function healthOf(cluster: Cluster): { readonly clause: string; readonly commands: readonly string[] } {
  const nodes = cluster.nodes.all.every(({ values }) => values.state === 'up')
    ? 'all nodes are up'
    : 'all nodes are up, or as the design has them';
  const parts = [
    { applies: true, clause: nodes, command: 'Get-ClusterNode' },
    {
      applies: quorumSetup(cluster).witness !== undefined,
      clause: 'the witness is online',
      command: '(Get-ClusterQuorum).QuorumResource',
    },
    { applies: hasPool(cluster), clause: 'all volumes of the pool are healthy', command: 'Get-VirtualDisk' },
    { applies: hasPool(cluster), clause: 'no storage job runs', command: 'Get-StorageJob' },
    {
      applies: cluster.disks.all.some(({ replica }) => replica),
      clause: 'Storage Replica is up to date',
      command: replicaCommand,
    },
  ].filter(({ applies }) => applies);
  return {
    clause: formatList(parts.map(({ clause }) => clause)),
    commands: parts.map(({ command }) => command),
  };
}

/** Lists what stops when the nodes shut down. A primary does not, because its own check moves it. */
function stayingOf({ cluster, step }: WorkContext): readonly string[] {
  const isDatabase = (name: string): boolean => {
    const role = cluster.groups.get(name.toLowerCase());
    return role !== undefined && hasAvailabilityGroup(role);
  };
  return [...step.stuck, ...step.stuckRoles.filter((name) => !isDatabase(name))];
}

/** Returns the harm that the plan expects in a step although it stops nothing for it. */
function acceptances(context: WorkContext): readonly Task[] {
  const { plan, step } = context;
  const staying = stayingOf(context);
  const guests = plan.interrupted.filter(({ quorumLostDuring }) => quorumLostDuring.includes(step.host));
  return [
    ...(staying.length > 0
      ? [`Accept that ${formatNames(staying)} cannot be drained, and will stop with ${step.host}`]
      : []),
    ...distinct(guests.map(({ service }) => service.name)).map((name) => `Accept that ${name} loses quorum meanwhile`),
  ].map((text) => byHand(text, [], 'accept'));
}

/** The checks before the first change for an element. The script notes which roles run. */
export function readinessChecks(context: WorkContext): readonly Task[] {
  const { cluster } = context;
  const { clause, commands } = healthOf(cluster);
  const script = [`Confirm-Begin ${literals(hostsOf(context))}`, '$roles = @(Get-OnlineRole)'];
  const health = byScript(`Check that ${clause}. Note which roles are online`, {
    commands: [...commands, 'Get-ClusterGroup'],
    script,
  });
  const controllers = namesOf(domainControllersOf(cluster)).filter((name) => !computersOff(context).includes(name));
  const controller = byHand(`Check that the domain controller ${formatList(controllers, 'or')} serves`);
  return [
    health,
    ...mirrorChecks(mirrorsOff(context)),
    ...databaseChecks(cluster),
    ...(controllersOff(context) === 'some' ? [controller] : []),
    ...placementChecks(context),
    ...(context.step.measures.stopsCluster ? [] : guestHealthTasks(context, 'Check that')),
    ...acceptances(context),
  ];
}

/** A virtual machine that the design lacks would be saved or turned off with its node, or lose its disks. */
function machineChecks(context: WorkContext): readonly Task[] {
  const { cluster, step } = context;
  const { stopsCluster } = step.measures;
  const hosts = hostsOf(context);
  const volumes = offlineVolumesOf(context);
  const isEverywhere = stopsCluster || volumes !== undefined;
  if (!isEverywhere && (hosts.length === 0 || cluster.virtualMachines.all.length === 0)) return [];
  const nodes = isEverywhere ? activeNodes(cluster) : hosts;
  const stopped = new Set(stoppedMachines(context));
  const running = cluster.virtualMachines.all.filter((machine) =>
    isEverywhere ? !stopsCluster && !stopped.has(machine) : step.stuck.includes(machine.name),
  );
  const places = [
    ...(hosts.length > 0 ? [`on ${formatNames(hosts)}`] : []),
    ...present(volumes).map(({ text }) => `from ${text}`),
  ];
  const except = step.stuck.length > 0 ? `, except ${formatNames(step.stuck)}` : '';
  const text = `Check that no virtual machine runs${stopsCluster ? '' : ` ${places.join(' or ')}${except}`}`;
  const list = asksHyperV(cluster)
    ? `Get-VM -ComputerName ${nameList(nodes)} | Where-Object State -ne 'Off'${volumes && !stopsCluster ? ' | Format-Table Name, ComputerName, Path' : ''}`
    : "Get-ClusterResource | Where-Object { $_.ResourceType.Name -eq 'Virtual Machine' }";
  const expected = running.map(({ name, group }) =>
    asksHyperV(cluster) ? name : (cluster.groups.get(group)?.name ?? name),
  );
  return [
    byScript(text, { commands: [list], script: [`Wait-Stopped ${literals(nodes)} ${wrappedLiterals(expected)}`] }),
  ];
}

/** The checks before the first volume, node or equipment goes off. */
export function powerOffChecks(context: WorkContext): readonly Task[] {
  const { cluster, plan, step } = context;
  const hosts = hostsOf(context);
  if (step.measures.stopsCluster) return machineChecks(context);
  // The script can run on this node, whose cluster service is stopped by now.
  if (plan.isPatchNight && !cluster.profile.drains) return [];
  const stopped = step.measures.stops.map(({ target }) => target.name);
  const left = rolesLeftBehind(context);
  const drained = `no role runs on ${formatNames(hosts)}${left.length > 0 ? ` but ${formatNames(left)}` : ''}`;
  const online = `the ${stopped.length > 0 ? 'other ' : ''}roles that you have noted are still online`;
  const roles = byScript(`Check that ${hosts.length > 0 ? `${drained}, and that ` : ''}${online}`, {
    commands: ['Get-ClusterGroup'],
    script: [
      ...hosts.map((host) => `Wait-Drained ${literal(host)} ${literals(left)}`),
      `Wait-Role $roles ${wrappedLiterals(stopped)}`,
    ],
  });
  return [roles, ...machineChecks(context)];
}

/** The last step for an element. Only after it may the next one begin. */
export function closingStep(context: WorkContext): Step {
  const { cluster, plan, step } = context;
  const staying = stayingOf(context);
  const { clause, commands } = healthOf(cluster);
  const checks = [
    byScript('Check that the roles that you have noted are online again', {
      commands: ['Get-ClusterGroup'],
      script: ['Wait-Role $roles'],
    }),
    ...(staying.length > 0
      ? [byHand(`Check that ${formatNames(staying)} ${staying.length === 1 ? 'runs' : 'run'} again`)]
      : []),
    ...guestHealthTasks(context, 'Wait until'),
    ...redundancyWaits(context),
    ...(step === plan.steps.at(-1) ? databaseChecks(cluster) : []),
  ];
  const catchUp_ms = step.to_ms - step.returned_ms;
  return stepOf(byScript(`Wait until ${clause}`, { commands, script: ['Wait-Check { Get-Problem } -Seconds 60'] }), {
    checks,
    reason: catchUp_ms > 0 ? `All copies of the data are up to date after ${formatSeconds(catchUp_ms)}.` : '',
    role: 'routine',
  });
}
