/** The steps of a plan as a PowerShell script, which does what Windows can do and waits for the administrator in between. */
import type { Maintenance } from '../../analysis/maintenance/plan';
import { asksHyperV, checklistFunctions } from '../../interchange/export/checklist-functions';
import { firstCommands } from '../../interchange/export/powershell/preamble';
import {
  commentLines,
  commentText,
  indented,
  literal,
  literals,
  previewComment,
  scriptText,
  wrappedLiterals,
} from '../../interchange/export/powershell/text';
import { isAtLeast } from '../../language/schema/version';
import type { Cluster } from '../../model/cluster';
import { maintenanceSettingsOf } from '../../model/maintenance';
import { distinct } from '../../util/arrays';
import { paragraph } from '../../util/text';
import { describeUnaffected, otherObstacles, planWords } from './headline';
import { planNotes } from './notes';
import { announcementLines, outageRows } from './outage-rows';
import { computersOff, contactsOf, nameList } from './step-list/context';
import { describeTurn, stepListOf, type WorkSteps } from './step-list/list';
import { block, tasksOf, type Step, type Task } from './step-list/step';
import { scaleUnitsOf } from './step-list/storage-steps';

function message(text: string): string {
  return `Write-Host ${literal(text)}`;
}

function question(text: string, answer: string, commands: readonly string[] = []): string {
  return `Read-Answer ${[literal(text), literal(answer), nameList(commands)].join(' ').trim()} | Out-Null`;
}

function wordsOf(task: Task | Step): string {
  return paragraph(`${task.text}.`, 'reason' in task && task.reason);
}

function taskLines(task: Task): readonly string[] {
  const { answer, commands, script } = task;
  return answer === undefined ? [message(wordsOf(task)), ...script] : [question(wordsOf(task), answer, commands)];
}

function stepLines(steps: readonly Step[]): readonly string[] {
  return steps.flatMap(tasksOf).flatMap(taskLines);
}

/** A second run can find the cluster stopped. */
function takeDownLines({ context, down, withCluster }: WorkSteps): readonly string[] {
  if (context.plan.isPatchNight) return stepLines(down);
  const connect = `Connect-Cluster ${literals(contactsOf(context))}`;
  if (!context.step.measures.stopsCluster)
    return [`if (-not (${connect})) { throw 'No node that stays on answers.' }`, ...stepLines(down)];
  const isStopped = 'The cluster does not answer. Accept that only if an earlier run of this checklist has stopped it.';
  return [
    ...block(`if (${connect})`, stepLines(down.slice(0, withCluster))),
    ...block('else', [question(isStopped, 'accept')]),
    ...stepLines(down.slice(withCluster)),
  ];
}

/** The way back is a block of its own, so that a second run can do it without the first. It shuts no computer down. */
function workLines(work: WorkSteps, later: readonly WorkSteps[]): readonly string[] {
  const { isPatchNight } = work.context.plan;
  const off = distinct([work, ...later].flatMap(({ context }) => computersOff(context)));
  const choice = `Begin with ${work.element}, resume after the work on it, or skip it?`;
  const hint = 'If you close this window, start the checklist again afterwards, and type resume.';
  return [
    '',
    `# ${commentText(work.context.step.host)}`,
    `$answer = Read-Answer ${literal(choice)} 'begin', 'resume', 'skip' ${wrappedLiterals(work.down.map(({ text }) => text))}`,
    ...block("if ($answer -eq 'begin')", [
      ...(isPatchNight ? [] : [`Confirm-Computer ${wrappedLiterals(off)}`]),
      ...takeDownLines(work),
    ]),
    ...block("if ($answer -in 'begin', 'resume')", [
      message(paragraph(describeTurn(work), !isPatchNight && hint)),
      ...stepLines(work.back),
    ]),
  ];
}

/** Windows Server 2008 cannot run a script, so it gets the steps as comments. */
function commentedLines(task: Task): readonly string[] {
  return [`# ${commentText(wordsOf(task))}`, ...task.commands.map((command) => `#   ${commentText(command)}`)];
}

function commentedWork(work: WorkSteps): readonly string[] {
  const linesOf = (steps: readonly Step[]): readonly string[] => steps.flatMap(tasksOf).flatMap(commentedLines);
  return [...linesOf(work.down), `# ${commentText(describeTurn(work))}`, ...linesOf(work.back)];
}

/** Looks for the cmdlets that this computer may lack, before anything changes. */
function moduleLines(cluster: Cluster): readonly string[] {
  const units = scaleUnitsOf(cluster)?.split(' ')[0];
  const usesHyperV = asksHyperV(cluster);
  const oldModule = [
    '# A current computer reaches the Hyper-V of this release only with the older of its two modules.',
    "if (Get-Module -ListAvailable -Name Hyper-V | Where-Object Version -eq '1.1') { Import-Module -Name Hyper-V -RequiredVersion 1.1 -Force }",
  ];
  const cmdlets = [
    'Get-ClusterNode',
    ...(usesHyperV ? ['Get-VM'] : []),
    ...(units === undefined ? [] : [units, 'Enable-StorageMaintenanceMode', 'Disable-StorageMaintenanceMode']),
  ];
  return [
    ...(usesHyperV && !isAtLeast(cluster.version, '2016') ? oldModule : []),
    ...cmdlets.map((cmdlet) => `Get-Command ${cmdlet} | Out-Null`),
  ];
}

/** Says who is off, and what must not fail. If a service has to be off, the administrator must accept that. */
function answerLines(cluster: Cluster, plan: Maintenance): readonly string[] {
  const { start } = maintenanceSettingsOf(cluster);
  const { headline, sentence } = planWords(cluster, plan, { start, machine: 'virtual machine' });
  const announcement = announcementLines(outageRows(cluster, plan, start)).map((line) => `  ${line}`);
  const lines = [
    paragraph(`${headline}.`, sentence, ...otherObstacles(plan).map((obstacle) => `${obstacle}.`)),
    describeUnaffected(cluster, plan),
    ...planNotes(cluster, plan),
    ...(announcement.length > 0 ? [`If the plan begins at ${start}, these are off:`, ...announcement] : []),
  ];
  const needsConsent = !plan.isPossible || (!plan.isPatchNight && plan.stopped.length > 0);
  return [
    ...lines.filter((line) => line !== '').map(message),
    ...(needsConsent ? [question(`This plan has an outage. ${headline}.`, 'accept')] : []),
  ];
}

const places = {
  patchNight: 'on a node of the cluster',
  work: 'on a computer that stays on and has the tools for failover clusters',
};

const stopped =
  'The checklist has stopped, and its changes are still in effect. Remove the cause and start it again: skip what is done, begin again to go on shutting down, or resume to bring everything back.';

/** The script is one statement: if it is pasted, no line can answer a question or run after an error. */
export function maintenanceScript(cluster: Cluster, plan: Maintenance): string {
  const { preparations, works } = stepListOf(cluster, plan);
  const steps =
    cluster.version === '2008'
      ? [...preparations.flatMap(commentedLines), ...works.flatMap(commentedWork)]
      : [
          ...preparations.flatMap(taskLines),
          '$roles = @()',
          ...works.flatMap((work, index) => workLines(work, works.slice(index + 1))),
        ];
  const commands = [
    ...firstCommands(cluster.version),
    // Cmdlets that are written as functions, such as those for storage, do not see the preference of a script.
    "$PSDefaultParameterValues = @{ '*:ErrorAction' = 'Stop' }",
    ...moduleLines(cluster),
    ...answerLines(cluster, plan),
    ...steps,
    '',
    message('This is the end of the checklist.'),
  ];
  const place = plan.isPatchNight ? places.patchNight : places.work;
  return scriptText([
    ...commentLines(
      `Maintenance of ${cluster.name}. Run or paste all of this in Windows PowerShell 5.1, as administrator ${place}.`,
    ),
    '# It asks before it begins, and waits for the work. It stops at the first unexpected error, and if nobody answers.',
    previewComment,
    '& {',
    ...indented([
      ...block('$steps =', commands),
      ...checklistFunctions(cluster, commands),
      '',
      `try { & $steps } catch { Write-Warning ${literal(stopped)}; throw }`,
    ]),
    '}',
    '',
  ]);
}
