/** The steps that stop, start and move roles. */
import { targetsStoppedAfterMoves } from '../../../analysis/maintenance/domain';
import { hasHyperVCmdlets } from '../../../interchange/export/powershell/preamble';
import { indented, literal } from '../../../interchange/export/powershell/text';
import type { Cluster } from '../../../model/cluster';
import { isConfiguration, isVirtualMachine } from '../../../model/elements';
import { findGroup } from '../../../model/guest-clusters';
import { machinesOf } from '../../../model/owners';
import { nameInSlot, type TimedAction } from '../../../run/input';
import { distinct, groupBy } from '../../../util/arrays';
import { formatList } from '../../../util/text';
import { describeStopReasons } from '../reasons';
import {
  activeNodes,
  formatNames,
  hostsOf,
  maxNames,
  nameList,
  subjectOf,
  targetOf,
  type Part,
  type WorkContext,
} from './context';
import { inGuest } from './guest-steps';
import { guestOfAction, rolesThatMayFail } from './parts';
import { byHand, byScript, command, joined, onlyIf, stepOf, type Commands, type Step, type Task } from './step';

/** A clustered guest is looked for on the owner of its role. */
function guestPower(cluster: Cluster, verb: 'Stop' | 'Start', names: readonly string[]): Commands {
  if (!hasHyperVCmdlets(cluster.version)) {
    const instruction = `${verb === 'Stop' ? 'Shut down' : 'Start'} ${formatList(names)} in Hyper-V Manager.`;
    return { commands: [`# ${instruction}`], script: [`Read-Answer ${literal(instruction)} 'done' | Out-Null`] };
  }
  const places = names.map((name) => {
    const machine = cluster.virtualMachines.get(name.toLowerCase());
    return { name, role: cluster.groups.get(machine?.group)?.name, host: machine?.values.host?.name ?? '' };
  });
  const entries = places.map(
    ({ name, role, host }) => `${literal(name)} = ${role ? `Get-Owner ${literal(role)}` : literal(host)}`,
  );
  const byNode = groupBy(places, ({ role, host }) =>
    role && verb === 'Start'
      ? `(Get-ClusterGroup -Name ${literal(role)}).OwnerNode.Name`
      : nameList(role ? activeNodes(cluster) : [host]),
  );
  return {
    commands: Array.from(
      byNode,
      ([nodes, own]) =>
        `Get-VM -ComputerName ${nodes} | Where-Object Name -in ${nameList(own.map(({ name }) => name))} | ${verb}-VM`,
    ),
    script: [`${verb}-Guest @{`, ...indented(entries), '}'],
  };
}

function groupPower(verb: 'Stop' | 'Start', names: readonly string[]): Commands {
  const cmdlet = `${verb}-ClusterGroup -Name`;
  const { commands, script } = joined(names.map((name) => command(`${cmdlet} ${literal(name)}`)));
  return { script, commands: names.length > 2 ? [`${nameList(names)} | ForEach-Object { ${cmdlet} $_ }`] : commands };
}

export function startResource(name: string): Commands {
  return { commands: [`Start-ClusterResource -Name ${literal(name)}`], script: [`Start-Resource ${literal(name)}`] };
}

/** A virtual machine brings its configuration online. Windows names both resources itself. */
function onlineResource(cluster: Cluster, name: string): Commands {
  const resource = cluster.resources.get(name.toLowerCase());
  if (resource && isConfiguration(resource)) return joined([]);
  if (resource && isVirtualMachine(resource)) return guestPower(cluster, 'Start', [name]);
  return startResource(name);
}

function isElsewhere(group: string, node: string): string {
  return `(Get-Owner ${literal(group)}) -ne ${literal(node)}`;
}

/** Before 2012, the cmdlet for virtual machines only moves live, and the one for groups makes a quick migration. */
function moveCmdlet({ profile }: Cluster, options: readonly string[]): string {
  if (options.includes('live')) return `Move-ClusterVirtualMachineRole${profile.drains ? ' -MigrationType Live' : ''}`;
  const isQuick = options.includes('quick') && profile.drains;
  return isQuick ? 'Move-ClusterVirtualMachineRole -MigrationType Quick' : 'Move-ClusterGroup';
}

/** The group may be there already, if the script is started again or the load balancer has moved it. */
function moveTo(cluster: Cluster, group: string, node: string, options: readonly string[] = []): Commands {
  const move = `${moveCmdlet(cluster, options)} -Name ${literal(group)} -Node ${literal(node)}`;
  return onlyIf(isElsewhere(group, node), command(move));
}

/** A move of a stopped role is not live, so it would interrupt one that runs. */
function unlessOnline(group: string, commands: Commands): Commands {
  return onlyIf(`@(Get-OnlineRole) -notcontains ${literal(group)}`, commands);
}

/** The plan leaves some targets to the cluster. The step names the one that its run has. */
export function nodeOfMove({ step }: WorkContext, action: TimedAction): string {
  const made = [...step.movedFirst, ...step.failovers].find(({ group }) => group === subjectOf(action));
  return nameInSlot(action.phrase, 'NODE') || (made?.to ?? '');
}

function moveCommands(part: Part, action: TimedAction): Commands {
  const group = subjectOf(action);
  const move = moveTo(part.cluster, group, nodeOfMove(part, action), action.phrase.options);
  const isStopped = part.step.measures.stops.some(({ target }) => target.name === group);
  return isStopped && !action.phrase.options.includes('live') ? unlessOnline(group, move) : move;
}

/** Returns the commands of actions that have one form and one time. */
function batchCommands(part: Part, actions: readonly TimedAction[]): Commands {
  const { cluster } = part;
  const names = actions.map(subjectOf);
  const form = actions[0]?.phrase.form;
  if (form === 'stop virtual_machine') return guestPower(cluster, 'Stop', names);
  if (form === 'start virtual_machine') return guestPower(cluster, 'Start', names);
  if (form === 'offline group') return groupPower('Stop', names);
  if (form === 'online group') return groupPower('Start', names);
  if (form === 'online resource') return joined(names.map((name) => onlineResource(cluster, name)));
  return joined(actions.map((action) => moveCommands(part, action)));
}

function commandsOf(part: Part, actions = part.actions): Commands {
  const batches = groupBy(actions, ({ time_ms, phrase }) => `${time_ms} ${phrase.form}`);
  return joined(Array.from(batches.values(), (batch) => batchCommands(part, batch)));
}

/** Returns `A and B, then DC2`: the roles and virtual machines of some actions, in the order of their first action. */
function formatTargets({ cluster, actions }: Part): string {
  const byTarget = groupBy(actions, (action) => targetOf(cluster, action));
  const together = groupBy(byTarget, ([, [first]]) => first.time_ms);
  return Array.from(together.values(), (targets) => formatNames(targets.map(([name]) => name))).join(', then ');
}

/** The roles of a guest cluster are stopped and started in that cluster. */
function powerTask(part: Part, verb: string): Task {
  const text = `${verb} ${formatTargets(part)}`;
  const guest = part.actions[0] && guestOfAction(part.cluster, part.actions[0]);
  const commands = commandsOf(part);
  return guest
    ? byHand(`${text} in ${guest.name}`, inGuest(`a member of ${guest.name}`, commands.commands))
    : byScript(text, commands);
}

export function stopSteps(part: Part): readonly Step[] {
  const names = new Set(part.actions.map((action) => targetOf(part.cluster, action)));
  const stops = part.step.measures.stops.filter(({ target }) => names.has(target.name));
  return [stepOf(powerTask(part, 'Shut down'), { reason: describeStopReasons(stops) })];
}

/** The hosts do not see when a guest serves. */
function servingWaits({ cluster, actions }: Part): readonly Task[] {
  const names = distinct(actions.map((action) => targetOf(cluster, action))).filter((name) => {
    const role = findGroup(cluster, name.toLowerCase());
    return !role || machinesOf(role).length > 0;
  });
  const verb = names.length === 1 ? 'has started and serves' : 'have started and serve';
  return names.length > 0 ? [byHand(`Wait until ${formatNames(names)} ${verb}`, [], 'up')] : [];
}

export function startSteps(part: Part): readonly Step[] {
  return [stepOf(powerTask(part, 'Start'), { waits: servingWaits(part) })];
}

/** Returns `A and B to H1, then C to H2`. The order can matter for the memory. Of a long list, only the names are given. */
function formatMoves(part: Part): string {
  const moves = part.actions.filter(({ phrase }) => phrase.form === 'move group');
  const series: { node: string; roles: string[] }[] = [];
  for (const action of moves) {
    const node = nodeOfMove(part, action);
    const last = series.at(-1);
    if (last?.node === node) last.roles.push(subjectOf(action));
    else series.push({ node, roles: [subjectOf(action)] });
  }
  if (series.length > maxNames)
    return `${formatNames(distinct(moves.map(subjectOf)))}, each to the node in its command`;
  return series.map(({ node, roles }) => `${formatNames(roles)} to ${node}`).join(', then ');
}

function reasonOfMoves(part: Part): string {
  const { cluster, step, actions, isAfterWork } = part;
  const names = actions.map(subjectOf);
  if (isAfterWork) return '';
  if (step.memoryMoves.some(({ group }) => names.includes(group.name)))
    return 'A drain would not find the best node for each role.';
  if (targetsStoppedAfterMoves(cluster, step.measures).length > 0) return 'Roles need a domain controller to move.';
  const drained = step.actions.filter(({ phrase }) => phrase.form === 'drain node').map(subjectOf);
  const others = hostsOf(part).filter((name) => !drained.includes(name));
  const isBeforeDrain = step.actions.some(
    ({ phrase, time_ms }) => phrase.form === 'drain node' && time_ms > (actions[0]?.time_ms ?? 0),
  );
  return isBeforeDrain
    ? `A drain would not move ${names.length === 1 ? 'it' : 'them'} live.`
    : `${formatNames(others)} cannot be drained.`;
}

export function moveSteps(part: Part): readonly Step[] {
  return [stepOf(byScript(`Move ${formatMoves(part)}`, commandsOf(part)), { reason: reasonOfMoves(part) })];
}

/** A role that is on its target already keeps running, as after an earlier run of the script. */
export function restartSteps(part: Part): readonly Step[] {
  const { actions } = part;
  const turn = actions.findIndex(({ phrase }) => phrase.form === 'move group');
  const move = actions[turn];
  if (!move) return stopSteps(part);
  const commands = joined([
    onlyIf(isElsewhere(subjectOf(move), nodeOfMove(part, move)), commandsOf(part, actions.slice(0, turn))),
    commandsOf(part, actions.slice(turn)),
  ]);
  return [
    stepOf(byScript(`Move ${formatMoves(part)}, with a restart`, commands), {
      reason: 'The processors differ. Shut it down, move it, and start it.',
      waits: servingWaits(part),
    }),
  ];
}

/** A role that has failed on another node would wait for its next retry. */
export function failedRoleSteps(context: WorkContext): readonly Step[] {
  const { cluster } = context;
  return rolesThatMayFail(context).map(({ group, to }) => {
    const commands = joined([unlessOnline(group, moveTo(cluster, group, to)), groupPower('Start', [group])]);
    return stepOf(byScript(`If ${group} has failed on another node, move it to ${to} and start it`, commands));
  });
}
