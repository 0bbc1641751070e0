/** The steps that pause, drain, shut down, start and resume nodes, and that stop and start the cluster. */
import { literal, literals } from '../../../interchange/export/powershell/text';
import { isAtLeast } from '../../../language/schema/version';
import { hasPool } from '../../../model/pools';
import { hasAvailabilityGroup } from '../../../model/replicas';
import { paragraph } from '../../../util/text';
import { describeDeparture, describeReturn } from '../departure';
import { describeClusterStop, describeLostConnections } from '../reasons';
import {
  activeNodes,
  contactsOf,
  formatNames,
  hostsOf,
  maxNames,
  nameList,
  namesOf,
  stateOf,
  subjectOf,
  type Part,
  type WorkContext,
} from './context';
import { witnessWaits } from './guest-steps';
import { replicaChecks } from './replica-steps';
import { byHand, byScript, command, joined, onlyIf, stepOf, type Commands, type Step } from './step';

function formatInOrder(nodes: readonly string[]): string {
  return nodes.length > maxNames ? `${nodes.length} nodes, one at a time` : nodes.join(', then ');
}

export function pauseSteps(part: Part): readonly Step[] {
  const nodes = part.actions.map(subjectOf);
  const pauses = nodes.map((node) =>
    onlyIf(`${stateOf(node)} -eq 'Up'`, command(`Suspend-ClusterNode -Name ${literal(node)}`)),
  );
  const reason = part.isAfterWork ? '' : 'A paused node takes no roles, so that no role moves twice.';
  return [stepOf(byScript(`Pause ${formatNames(nodes)}`, joined(pauses)), { reason })];
}

/** Returns the roles that stay on their nodes in the plan. A primary that runs never does: its own check moves it. */
export function rolesLeftBehind({ step }: WorkContext): readonly string[] {
  const stopped = step.measures.stops.map(({ target }) => target);
  return namesOf(step.leftBehind.filter((group) => !hasAvailabilityGroup(group) || stopped.includes(group)));
}

/** Microsoft only documents the drain of a node that is up, so a paused one is resumed for it. */
function drainCommands(part: Part, node: string, isPaused: boolean): Commands {
  const name = literal(node);
  const mayFail = rolesLeftBehind(part).length > 0 ? ' -MayFail' : '';
  return {
    commands: [
      ...(isPaused ? [`Resume-ClusterNode -Name ${name} -Failback NoFailback`] : []),
      `Suspend-ClusterNode -Name ${name} -Drain -Wait`,
    ],
    script: [`Invoke-Drain ${name}${mayFail}`],
  };
}

/** `paused`: the nodes that an earlier step has paused. */
export function drainSteps(part: Part, paused: readonly string[]): readonly Step[] {
  const { cluster, step } = part;
  const nodes = part.actions.map(subjectOf);
  const isPaused = (node: string): boolean =>
    paused.includes(node) || cluster.nodes.get(node.toLowerCase())?.values.state === 'paused';
  const isLast = step.actions.findLast(({ phrase }) => phrase.form === 'drain node') === part.actions.at(-1);
  const commands = joined(nodes.map((node) => drainCommands(part, node, isPaused(node))));
  const moved = isLast ? describeDeparture(cluster, part.plan, step) : '';
  const drained = step.actions.filter(({ phrase }) => phrase.form === 'drain node').map(subjectOf);
  const left = rolesLeftBehind(part);
  const reason = paragraph(
    left.length > 0 &&
      `It ends with an error, because it cannot move ${formatNames(left)}. Go on if the node is paused.`,
    moved && nodes.length < drained.length ? `The drains of ${formatNames(drained)} move ${moved}` : moved,
  );
  return [stepOf(byScript(`Drain ${formatInOrder(nodes)}`, commands), { reason, role: 'routine' })];
}

export function stopServiceSteps(part: Part): readonly Step[] {
  const nodes = part.actions.map(subjectOf);
  const stops = nodes.map((node) =>
    onlyIf(`${stateOf(node)} -ne 'Down'`, command(`Stop-ClusterNode -Name ${literal(node)}`)),
  );
  const reason = describeDeparture(part.cluster, part.plan, part.step);
  return [
    stepOf(byScript(`Stop the cluster service on ${formatInOrder(nodes)}`, joined(stops)), { reason, role: 'routine' }),
  ];
}

/** In the patch night, the administrator restarts the node. Otherwise each node hands its vote over before the next one goes. */
export function shutdownSteps(part: Part): readonly Step[] {
  const { cluster, plan, step } = part;
  const nodes = part.actions.map(subjectOf);
  if (plan.isPatchNight) {
    const update = { commands: [], script: [`Wait-Update ${literal(step.host)}`] };
    return [stepOf(byScript(`Install the updates on ${step.host}, and restart it`, update), { role: 'work' })];
  }
  const { stopsCluster, equipment } = step.measures;
  const shutdowns = nodes.map((node) => ({
    commands: [
      `Stop-Computer -ComputerName ${literal(node)} -Force`,
      ...(stopsCluster ? [] : [`Get-ClusterNode -Name ${literal(node)}  # repeat until it is Down`]),
    ],
    script: [`Stop-Node ${literal(node)}`, ...(stopsCluster ? [] : [`Wait-Node ${literal(node)} 'Down'`])],
  }));
  const reason = paragraph(
    describeLostConnections(cluster, step.measures),
    nodes.length > 1 &&
      !stopsCluster &&
      'Wait until each is down before you shut down the next, so that it hands its vote over.',
  );
  const role = equipment.length > 0 ? 'measure' : 'work';
  return [stepOf(byScript(`Shut down ${formatInOrder(nodes)}`, joined(shutdowns)), { reason, role })];
}

function startupCommands(nodes: readonly string[], type: 'Disabled' | 'Automatic'): Commands {
  const change = `Set-Service -ComputerName ${nameList(nodes)} -Name ClusSvc -StartupType ${type}`;
  const start =
    type === 'Automatic' ? [`Get-Service -ComputerName ${nameList(nodes)} -Name ClusSvc | Start-Service`] : [];
  return { commands: [change, ...start], script: [`Set-Startup ${literals(nodes)} ${type}`] };
}

export function stopClusterSteps({ step }: Part): readonly Step[] {
  const stop = { commands: ['Stop-Cluster -Force'], script: ['Stop-Cluster -Force'] };
  return [stepOf(byScript('Stop the cluster', stop), { reason: describeClusterStop(step.measures) })];
}

export function disableServiceSteps({ cluster, step }: WorkContext): readonly Step[] {
  if (!step.measures.stopsCluster || !hasPool(cluster)) return [];
  const disable = byScript(
    'Disable the cluster service on all nodes',
    startupCommands(activeNodes(cluster), 'Disabled'),
  );
  return [stepOf(disable, { reason: 'The pool must not start before all its nodes are there.' })];
}

/**
 * The steps before something starts on nodes that have not joined yet. While their cluster service is disabled, not even a
 * virtual machine outside the cluster starts (Windows Server 2016 from KB4457127).
 */
export function bootSteps(context: WorkContext): readonly Step[] {
  const { cluster, step } = context;
  const nodes = hostsOf(context);
  const wait = { commands: [], script: [`Wait-Boot ${literals(nodes)}`] };
  const booted = byScript(`Wait until Windows has started on ${formatNames(nodes)}`, wait);
  if (!step.measures.stopsCluster || !hasPool(cluster)) return nodes.length > 0 ? [stepOf(booted)] : [];
  const enable = byScript(
    'Enable and start the cluster service on all nodes',
    startupCommands(activeNodes(cluster), 'Automatic'),
  );
  return [stepOf(enable, { checks: nodes.length > 0 ? [booted] : [] })];
}

export function startClusterSteps(part: Part): readonly Step[] {
  const contacts = contactsOf(part);
  const start = command(`Start-Cluster -Name ${literal(contacts[0] ?? '')}`);
  const commands = onlyIf(`-not (Connect-Cluster ${literals(contacts)})`, start);
  return [stepOf(byScript('Start the cluster, unless it has started by itself', commands))];
}

/** Before 2012, the patch night has stopped the cluster service, and has not paused the node. */
export function startNodeSteps({ cluster, plan, step, actions }: Part): readonly Step[] {
  const nodes = actions.map(subjectOf);
  const role = step.measures.equipment.length > 0 ? 'measure' : 'work';
  if (!plan.isPatchNight) return [stepOf(byHand(`Turn on ${formatNames(nodes)}`, [], 'on'), { role })];
  if (isAtLeast(cluster.version, '2012')) return [];
  const start = command(`Start-ClusterNode -Name ${literal(step.host)}`);
  return [stepOf(byScript(`Start the cluster service on ${step.host}, unless it runs`, start), { role: 'routine' })];
}

/** From here on, the script needs the cluster. Before that, a domain controller may have had to start. */
export function joinSteps(context: WorkContext): readonly Step[] {
  const { cluster, plan, step } = context;
  const hosts = step.measures.stopsCluster ? activeNodes(cluster) : hostsOf(context);
  const script = [
    ...(plan.isPatchNight ? [] : [`Wait-Cluster ${literals(contactsOf(context))}`]),
    ...hosts.map((host) => `Wait-Node ${literal(host)} 'Paused', 'Up'`),
  ];
  const joined = `${formatNames(hosts)} ${hosts.length === 1 ? 'has' : 'have'} joined the cluster`;
  const text = hosts.length > 0 ? `Wait until ${joined}` : 'Check that the cluster answers';
  return [stepOf(byScript(text, { commands: ['Get-ClusterNode'], script }), { role: 'routine' })];
}

const noFailbackReasons = {
  outdated_copy: 'The roles stay where they are, because the replicas of disks have to catch up first.',
  guest_witness: 'The roles stay where they are, because the witness of a guest cluster has to vote first.',
};

export function resumeSteps(part: Part): readonly Step[] {
  const { cluster, step, actions } = part;
  const { noFailback, measures, guestSteps } = step;
  const nodes = actions.map(subjectOf);
  const failsBack = actions.some(({ phrase }) => phrase.options.includes('failback'));
  const option = cluster.profile.drains ? ` -Failback ${failsBack ? 'Immediate' : 'NoFailback'}` : '';
  const resumes = joined([
    ...nodes.map((node) =>
      onlyIf(`${stateOf(node)} -eq 'Paused'`, command(`Resume-ClusterNode -Name ${literal(node)}${option}`)),
    ),
    { commands: [], script: nodes.map((node) => `Wait-Node ${literal(node)} 'Up'`) },
  ]);
  const isFirst = step.actions.find(({ phrase }) => phrase.form === 'resume node') === actions[0];
  const checks = [
    ...(measures.kinds.has('manual_moves') ? replicaChecks(cluster) : []),
    ...witnessWaits(guestSteps.beforeFailback),
  ];
  return [
    stepOf(byScript(`Resume ${formatNames(nodes)}${failsBack ? ', and move the roles back' : ''}`, resumes), {
      reason: isFirst ? paragraph(noFailback && noFailbackReasons[noFailback], describeReturn(step)) : '',
      checks: isFirst ? checks : [],
      role: noFailback || guestSteps.beforeFailback.length > 0 ? 'measure' : 'routine',
    }),
  ];
}

/** A pool refuses a second drain, so the volumes and the core group leave the other nodes by hand. */
export function coreMoveSteps(context: WorkContext): readonly Step[] {
  const { cluster, step } = context;
  const drained = step.actions.filter(({ phrase }) => phrase.form === 'drain node').map(subjectOf);
  const nodes = hostsOf(context).filter((node) => !drained.includes(node));
  if (nodes.length === 0 || step.measures.stopsCluster || !cluster.profile.drains) return [];
  const owned = `Where-Object { $_.OwnerNode.Name -in ${nameList(nodes)}`;
  const commands = {
    commands: [
      `Get-ClusterSharedVolume | ${owned} } | Move-ClusterSharedVolume`,
      `Get-ClusterGroup | ${owned} -and $_.IsCoreGroup } | Move-ClusterGroup`,
    ],
    script: nodes.map((node) => `Move-Core ${literal(node)}`),
  };
  return [stepOf(byScript(`Move the shared volumes and the core group off ${formatNames(nodes)}`, commands))];
}
