/** One step of a checklist: the commands of its actions under their instructions, and the checks and waits between them. */
import { leavingNodes } from '../../analysis/maintenance/measures';
import type { Maintenance, MaintenanceStep } from '../../analysis/maintenance/plan';
import type { Cluster } from '../../model/cluster';
import { arraysOf } from '../../model/mirrors';
import { failsWith } from '../../model/needs/failures';
import { domainControllersOf } from '../../model/needs/needs';
import { machinesOf } from '../../model/owners';
import { hasPool } from '../../model/pools';
import { hasAvailabilityGroup, storagesOf } from '../../model/replicas';
import { nameInSlot, type TimedAction } from '../../run/input';
import { distinct, present } from '../../util/arrays';
import { formatList, paragraph } from '../../util/text';
import {
  actionCommands,
  activeNodes,
  contactsOf,
  firstNodeOf,
  storageMode,
  subjectOf,
  type StepContext,
} from './checklist-actions';
import {
  controllerInstructions,
  guestCommandsAfterReturn,
  guestCommandsAtStart,
  guestCommandsBeforeDrain,
  manualGuestSteps,
  quorumWarnings,
  witnessInstructions,
} from './checklist-guests';
import { failoverCommand, isElsewhere, startGroupCommands } from './checklist-roles';
import { block, confirmations, messages, namesOf, type ChecklistInstruction, type StepWords } from './checklist-text';
import { commentLines, commentText, literal, literals, wrappedLiterals } from './powershell/text';

/** The availability groups that the plan cannot fail over. The checklist still does not drain their primary. */
export function stuckAvailabilityGroups({ groups }: Cluster, { stuckRoles }: MaintenanceStep): readonly string[] {
  return stuckRoles.filter((name) => {
    const role = groups.get(name.toLowerCase());
    return role !== undefined && hasAvailabilityGroup(role);
  });
}

/** Lists what stops when the hosts shut down. */
function formatStaying({ cluster, step }: StepContext): string {
  const failedOver = stuckAvailabilityGroups(cluster, step);
  return [...step.stuck, ...step.stuckRoles.filter((name) => !failedOver.includes(name))].join(', ');
}

function hostsOf({ measures }: MaintenanceStep): readonly string[] {
  return namesOf(leavingNodes(measures));
}

function offWithEquipment(cluster: Cluster, { measures }: MaintenanceStep): readonly ReturnType<typeof failsWith>[] {
  return measures.equipment.flatMap(({ fault }) => present(fault)).map((fault) => failsWith(cluster, fault));
}

/** Returns the names of the mirrors of which an array is off during the work. */
function mirrorsOff({ cluster, step }: StepContext): readonly string[] {
  const off = offWithEquipment(cluster, step).flatMap(({ arrays }) => arrays.map(({ key }) => key));
  const arrays = arraysOf(cluster).filter(
    ({ key, place }) => off.includes(key) || (place?.kind === 'node' && hostsOf(step).includes(place.name)),
  );
  return distinct(arrays.map(({ storage }) => storage.name));
}

/** No command is the same for all vendors, so the administrator checks mirrors and paths. */
function equipmentInstructions(context: StepContext): readonly string[] {
  const { host, measures } = context.step;
  if (measures.stopsCluster) return [];
  const mirrors = mirrorsOff(context).map(
    (name) =>
      `Check in the management tool of ${name} that both arrays are synchronized. Otherwise wait: its disks can go offline with ${host}.`,
  );
  const paths = `Check on each node that the adapters and storage paths that do not use ${host} are up (Get-NetAdapter, mpclaim -s -d).`;
  return [...mirrors, ...(measures.element.kind === 'switch' ? [paths] : [])];
}

/** Returns the command that finds the shared volumes that are offline during the work; undefined if there are none. */
function offlineVolumes({ cluster, step }: StepContext): string | undefined {
  if (step.measures.stopsCluster) return hasPool(cluster) ? 'Get-ClusterSharedVolume' : undefined;
  const off = offWithEquipment(cluster, step).flatMap(({ storages }) => storages);
  const volumes = cluster.disks.all.filter((disk) => {
    const copies = storagesOf(cluster, disk);
    return disk.values.shared_volume && copies.length > 0 && copies.every((storage) => off.includes(storage));
  });
  return volumes.length > 0 ? `Get-SharedVolume ${wrappedLiterals(namesOf(volumes))}` : undefined;
}

/** Without a domain controller, no other computer can reach the nodes by name to start one. */
function consoleInstructions({ cluster, plan, step }: StepContext): readonly string[] {
  const controllers = domainControllersOf(cluster);
  const off = computersOff(cluster, step);
  const needsScript = controllers.some(({ kind }) => kind === 'virtual_machine');
  if (plan.isPatchNight || !needsScript || !controllers.every(({ name }) => off.includes(name))) return [];
  return [
    `No domain controller runs during the work. Copy this checklist to ${activeNodes(cluster)[0] ?? 'a node'}, and check that you can sign in at its console without the domain. After the work, start the checklist there, and type resume.`,
  ];
}

/** The questions and checks before the first change. */
function preparation(context: StepContext): readonly string[] {
  const { cluster, plan, step } = context;
  const staying = formatStaying(context);
  const accept = `A drain cannot move these, and they stop when ${step.host} shuts down: ${staying}.`;
  const checks = plan.isPatchNight
    ? [failoverCommand(cluster, step), `Confirm-Ready ${literal(step.host)}`]
    : [`Confirm-Begin ${literals(hostsOf(step))}`];
  return [
    ...confirmations([...(staying ? [accept] : []), ...quorumWarnings(plan, step)], 'accept'),
    ...confirmations([...equipmentInstructions(context), ...consoleInstructions(context)], 'done'),
    ...checks,
    ...confirmations(controllerInstructions(plan, step), 'done'),
    ...(cluster.profile.drains || !plan.isPatchNight ? guestCommandsBeforeDrain(cluster, step) : []),
  ];
}

/** The roles that run after the planned stops have to keep running. A primary can be on a node against the plan. */
function afterStops({ cluster, plan, step }: StepContext): readonly string[] {
  const { stopsCluster, nodes, switchovers } = step.measures;
  const isCovered =
    plan.isPatchNight || stopsCluster || nodes.length === 0 || switchovers.some(({ of }) => of !== 'disk');
  return ['$roles = @(Get-OnlineRole)', ...(isCovered ? [] : [failoverCommand(cluster, step)])];
}

function beforePowerOff(context: StepContext): readonly string[] {
  const { cluster, plan, step } = context;
  const check = cluster.profile.drains || !plan.isPatchNight ? ['Wait-Role $roles'] : [];
  const volumes = offlineVolumes(context);
  if (volumes === undefined) return check;
  const running = cluster.groups.all.filter(
    (group) => machinesOf(group).length > 0 && !step.stoppedFirst.includes(group),
  );
  return [
    ...check,
    '# Shared volumes go offline before their storage does.',
    `Wait-Stopped ${wrappedLiterals(namesOf(running))}`,
    `${volumes} | Stop-ClusterResource | Out-Host`,
  ];
}

/** Before 2012, the patch night has stopped the cluster service, and has not paused the node. */
function afterPowerOn({ cluster, plan, step }: StepContext): readonly string[] {
  const { stopsCluster } = step.measures;
  const hosts = stopsCluster ? activeNodes(cluster) : hostsOf(step);
  if (plan.isPatchNight && !cluster.profile.drains)
    return [`Start-ClusterNode -Name ${literal(step.host)} | Out-Host`, `Wait-Node ${literal(step.host)} 'Up'`];
  return [
    ...(plan.isPatchNight || stopsCluster ? [] : [`Wait-Cluster ${contactsOf(cluster, step)}`]),
    ...hosts.map((host) => `Wait-Node ${literal(host)} 'Paused', 'Up'`),
    ...(stopsCluster || hosts.length === 0 ? [] : storageMode(cluster, firstNodeOf(step), 'Disable')),
  ];
}

/** Volumes, a failed witness and groups that have failed on another host would wait for their next retry, or for ever. */
function afterResume(context: StepContext): readonly string[] {
  const { cluster, plan, step } = context;
  const failed = step.offlineMoves.filter(
    ({ group }) => !step.measures.stops.some(({ target }) => target.name === group),
  );
  const witness =
    "(Get-ClusterQuorum).QuorumResource | Where-Object State -eq 'Failed' | Start-ClusterResource | Out-Host";
  return [
    ...present(offlineVolumes(context)).map((volumes) => `${volumes} | Start-ClusterResource | Out-Host`),
    ...(plan.isPatchNight ? [] : [`try { ${witness} } catch { Write-Warning "$_" }`]),
    ...failed.flatMap(({ group }) => startGroupCommands(cluster, step, group)),
  ];
}

function conclusion(context: StepContext): readonly string[] {
  const { cluster, plan, step } = context;
  const staying = formatStaying(context);
  const mirrors = step.returned_ms < step.to_ms ? mirrorsOff(context) : [];
  return [
    'Wait-Role $roles',
    ...confirmations(staying ? [`Check that these run again: ${staying}.`] : [], 'done'),
    ...confirmations(witnessInstructions(step.guestSteps.after), 'done'),
    ...guestCommandsAfterReturn(cluster, plan, step),
    ...confirmations(
      mirrors.map((name) => `Wait until the management tool of ${name} shows both arrays as synchronized.`),
      'done',
    ),
    'Wait-Check { Get-Problem } -Seconds 60',
  ];
}

/** Actions of one form and time. */
interface Batch {
  readonly form: string;
  readonly actions: readonly TimedAction[];
  readonly instruction: ChecklistInstruction;
}

function batchesOf(instructions: readonly ChecklistInstruction[]): readonly Batch[] {
  return instructions.flatMap((instruction) => {
    const batches: (Batch & { readonly actions: TimedAction[] })[] = [];
    for (const action of instruction.actions) {
      const last = batches.at(-1);
      if (last?.form === action.phrase.form && last.actions[0]?.time_ms === action.time_ms) last.actions.push(action);
      else batches.push({ form: action.phrase.form, actions: [action], instruction });
    }
    return batches;
  });
}

function isEquipment({ step }: StepContext, { form }: Batch): boolean {
  const { handOvers, equipment } = step.measures;
  return [...handOvers, ...equipment].some(({ kind }) => form === `shutdown ${kind}` || form === `start ${kind}`);
}

function isForcedArray({ actions }: Batch): boolean {
  return actions[0]?.phrase.verb === 'force';
}

function isStart({ form }: Batch): boolean {
  return ['start virtual_machine', 'online group', 'online resource'].includes(form);
}

function describeInstruction({ text, reason }: ChecklistInstruction): string {
  return paragraph(`${text}.`, reason);
}

/** Only the administrator can turn something off or on, and see that it has booted. */
function powerQuestions(context: StepContext, batch: Batch, isFirst: boolean): readonly string[] {
  const { plan, step, isAfterWork } = context;
  if (isForcedArray(batch)) return confirmations([describeInstruction(batch.instruction)], 'done');
  if (plan.isPatchNight || !(isEquipment(context, batch) || batch.form === 'start node')) return [];
  const { text } = batch.instruction;
  const hosts = hostsOf(step);
  if (!isAfterWork)
    return confirmations(
      [
        paragraph(
          hosts.length > 0 && `Wait until the power of ${formatList(hosts)} is off.`,
          describeInstruction(batch.instruction),
        ),
      ],
      'off',
    );
  const wait =
    isFirst && 'Do the work now. If you close this window, start the checklist again afterwards, and type resume.';
  return confirmations([paragraph(wait, `${text}. Answer when everything has started.`)], 'on');
}

/** What starts or moves later may need a guest, such as a domain controller. After a restart, the next step may stop the other member of its cluster. */
function isAwaited(batch: Batch, later: readonly Batch[]): boolean {
  const [next] = later;
  const isRestart = batch.instruction.actions.some(({ phrase }) => phrase.form === 'move group');
  const movesLater = later.some(({ form }) => form === 'move group');
  return isRestart || movesLater || (next !== undefined && (isStart(next) || next.form === 'start cluster'));
}

/** The hosts do not see when a guest serves. */
function bootQuestions(batches: readonly Batch[], index: number): readonly string[] {
  const [batch, ...later] = batches.slice(index);
  const [next] = later;
  const time_ms = batch?.actions[0]?.time_ms;
  const isLastOfItsTime = !next || !isStart(next) || next.actions[0]?.time_ms !== time_ms;
  if (!batch || !isStart(batch) || !isLastOfItsTime || !isAwaited(batch, later)) return [];
  const started = batches.flatMap(({ actions }) => actions).filter((action) => action.time_ms === time_ms);
  return confirmations([`Wait until this has started and serves: ${started.map(subjectOf).join(', ')}.`], 'up');
}

/** A role that is only shut down to move keeps running if it is on its target, as after an earlier run of the checklist. */
function unlessMoved(batches: readonly Batch[], index: number, commands: readonly string[]): readonly string[] {
  const [batch, ...later] = batches.slice(index);
  if (!batch || batch.instruction.isStop || !['stop virtual_machine', 'offline group'].includes(batch.form))
    return commands;
  const move = later.find(({ form }) => form === 'move group')?.actions[0];
  return move ? block(`if (${isElsewhere(subjectOf(move), nameInSlot(move.phrase, 'NODE'))})`, commands) : commands;
}

/** Returns the commands of each batch. The first batch of an instruction has it as a comment. */
function batchCommands(context: StepContext, batches: readonly Batch[]): readonly (readonly string[])[] {
  return batches.map((batch, index) => [
    ...(batch.instruction === batches[index - 1]?.instruction
      ? []
      : [...commentLines(describeInstruction(batch.instruction)), ...powerQuestions(context, batch, index === 0)]),
    ...unlessMoved(batches, index, actionCommands(context, batch.actions)),
    ...bootQuestions(batches, index),
  ]);
}

function takeDownCommands(context: StepContext, batches: readonly Batch[]): readonly string[] {
  const { cluster, plan, step } = context;
  const commands = batchCommands(context, batches);
  const stopsEnd = batches.findLastIndex(({ instruction }) => instruction.isStop) + 1;
  const powerOff = batches.findIndex(({ form }) => form === 'stop cluster' || form.startsWith('shutdown '));
  const runningEnd = Math.max(powerOff, batches.findIndex(({ form }) => form === 'stop cluster') + 1);
  const whileRunning = [
    ...preparation(context),
    ...commands.slice(0, stopsEnd).flat(),
    ...afterStops(context),
    ...commands.slice(stopsEnd, powerOff).flat(),
    ...beforePowerOff(context),
    ...commands.slice(powerOff, runningEnd).flat(),
  ];
  const rest = commands.slice(runningEnd).flat();
  if (plan.isPatchNight) return [...whileRunning, ...rest];
  const connect = `Connect-Cluster ${contactsOf(cluster, step)}`;
  if (!step.measures.stopsCluster)
    return [`if (-not (${connect})) { throw 'No node that stays on answers.' }`, ...whileRunning, ...rest];
  const isStopped = 'The cluster does not answer. Accept that only if an earlier run of this checklist has stopped it.';
  return [
    ...block(`if (${connect})`, whileRunning),
    ...block('else', confirmations([isStopped], 'accept')),
    ...(hasPool(cluster) ? [`Set-Startup ${literals(activeNodes(cluster))} Disabled`] : []),
    ...rest,
  ];
}

function isPowerOn(context: StepContext, batch: Batch): boolean {
  return ['start node', 'start cluster'].includes(batch.form) || isForcedArray(batch) || isEquipment(context, batch);
}

function bringBackCommands(context: StepContext, batches: readonly Batch[]): readonly string[] {
  const commands = batchCommands(context, batches);
  const { nodes, stopsCluster } = context.step.measures;
  // What starts before the nodes are resumed does not wait until they have joined: they may need it for that.
  const resume = nodes.length > 0 && !stopsCluster ? batches.findIndex(({ form }) => form === 'resume node') : -1;
  const powerOnEnd = Math.max(resume, batches.findLastIndex((batch) => isPowerOn(context, batch)) + 1);
  const resumeEnd = Math.max(powerOnEnd, resume + 1);
  return [
    ...commands.slice(0, powerOnEnd).flat(),
    ...afterPowerOn(context),
    ...commands.slice(powerOnEnd, resumeEnd).flat(),
    ...afterResume(context),
    ...commands.slice(resumeEnd).flat(),
    ...conclusion(context),
  ];
}

/** Windows Server 2008 cannot run a checklist, so it gets the steps as comments. */
function manualSteps(context: StepContext, { instructions }: StepWords): readonly string[] {
  const { cluster, plan, step } = context;
  const { before, after } = manualGuestSteps(cluster, plan, step);
  const work = plan.isPatchNight
    ? [`Move the groups off ${step.host}, install the updates, and restart it.`]
    : instructions.map(describeInstruction);
  return [
    ...quorumWarnings(plan, step),
    ...equipmentInstructions(context),
    ...controllerInstructions(plan, step),
    ...before,
    ...work,
    ...witnessInstructions(step.guestSteps.after),
    ...after,
  ].map((instruction) => `# ${commentText(instruction)}`);
}

/** Names the computers that are shut down in a step. Servers and guests are taken to have the names of the design. */
function computersOff(cluster: Cluster, step: MaintenanceStep): readonly string[] {
  const devices = offWithEquipment(cluster, step).flatMap((off) => off.devices);
  const guests = step.measures.stops.flatMap(({ target }) => (target.kind === 'group' ? machinesOf(target) : target));
  return [...hostsOf(step), ...namesOf(devices.filter(({ kind }) => kind === 'server')), ...namesOf(guests)];
}

/** The way back is a block of its own, so that a second run can do it without the first. It shuts no computer down. */
export function stepCommands(
  cluster: Cluster,
  plan: Maintenance,
  step: MaintenanceStep,
  words: StepWords,
): readonly string[] {
  const before = { cluster, plan, step, isAfterWork: false };
  if (cluster.version === '2008') return manualSteps(before, words);
  const batches = batchesOf(words.instructions);
  const turn = batches.findIndex((batch) => batch.actions[0]?.phrase.verb === 'start' && isPowerOn(before, batch));
  const takeDown = takeDownCommands(before, batches.slice(0, turn));
  const bringBack = bringBackCommands({ ...before, isAfterWork: true }, batches.slice(turn));
  const question = `Begin with ${words.element}, resume after the work on it, or skip it?`;
  const off = distinct(plan.steps.slice(plan.steps.indexOf(step)).flatMap((later) => computersOff(cluster, later)));
  const { word, ask, check } = plan.isPatchNight
    ? { word: 'drain', ask: [`$answer = Read-Step ${literal(step.host)}`], check: [] }
    : {
        word: 'begin',
        ask: [
          ...messages([`The steps for ${words.element}:`, ...words.instructions.map(({ text }) => `  ${text}.`)]),
          `$answer = Read-Answer ${literal(question)} 'begin', 'resume', 'skip'`,
        ],
        check: [`Confirm-Computer ${wrappedLiterals(off)}`],
      };
  return [
    '',
    `# ${commentText(step.host)}`,
    ...ask,
    ...guestCommandsAtStart(cluster),
    ...block(`if ($answer -eq '${word}')`, [...check, ...takeDown]),
    ...block(`if ($answer -in '${word}', 'resume')`, bringBack),
  ];
}
