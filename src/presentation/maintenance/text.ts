/** The text of `hacluster maintenance`: the verdict, the steps, the interruptions and the assumptions. */
import type { Maintenance, MaintenanceStep } from '../../analysis/maintenance/plan';
import { machineNames, type MaintenanceMove } from '../../analysis/maintenance/update-host';
import { outageHeadline } from '../../interchange/export/checklist';
import type { Cluster } from '../../model/cluster';
import { capitalised, formatCount, formatList } from '../../util/text';
import { assumptionLines } from '../assumptions';
import { describeAdvice } from './advice';
import {
  catchUpLabel,
  describeDisplaced,
  describeObstacles,
  describeOutcome,
  describeLeftOut,
  describeOrder,
  describeMaintenanceTimes,
  describeMoves,
  describeRisk,
  describeSaving,
  formatInterruption,
  formatMoved,
  formatSeconds,
  groupInterruptions,
  maintenanceAssumptions,
  movesByTarget,
  type InterruptionGroup,
  type DrainTarget,
} from './sentences';

/** Maximum number of interrupted services in one list. */
const maxListed = 20;

/** Returns `to HV-02: WEB, TEST (saved)`. */
function targetLine({ host, services }: DrainTarget, when = ''): string {
  return `    to ${host}${when}: ${services.map(({ name, mode }) => (mode === 'live' ? name : `${name} (${mode})`)).join(', ')}`;
}

function riskLine(risk: MaintenanceStep['risk']): Line {
  return risk && `    ${describeRisk(risk, 'virtual machine')}.`;
}

/** Returns the memory behind the time of a drain: ` (152 GB live, 8 GB saved)`. */
function loadText(cluster: Cluster, moves: readonly MaintenanceMove[]): string {
  const parts = (['live', 'saved', 'restarted'] as const).flatMap((mode) => {
    const own = moves.filter((move) => move.mode === mode);
    return own.length > 0 ? [`${formatMoved(cluster, own)} ${mode}`] : [];
  });
  return parts.length > 0 ? ` (${parts.join(', ')})` : '';
}

type Line = string | false | undefined;

/** Returns what a drain moves: `2 virtual machines (8 GB live) and 1 other role`. */
function drainText(cluster: Cluster, step: MaintenanceStep): string {
  const count = (moves: readonly MaintenanceMove[], roles: MaintenanceStep['roleMoves']): string =>
    formatList([
      ...(moves.length > 0 ? [`${formatCount(moves.length, 'virtual machine')}${loadText(cluster, moves)}`] : []),
      ...(roles.length > 0 ? [formatCount(roles.length, moves.length > 0 ? 'other role' : 'role')] : []),
    ]);
  const late = count(step.atShutdown, step.rolesAtShutdown);
  const parts = [count(step.moves, step.roleMoves), late && `${late} only when the node shuts down`].filter(Boolean);
  const waits = step.stuck.length > 0 ? '; the node waits until its virtual machines have stopped' : '';
  return parts.join('; ') || `no running role moves${waits}`;
}

function savingLine(saving: MaintenanceStep['savingInDrain']): Line {
  return saving && `    ${capitalised(describeSaving(saving))} of this time.`;
}

function stepLines(cluster: Cluster, plan: Maintenance, step: MaintenanceStep): readonly Line[] {
  const { host, from_ms, drained_ms, resumed_ms, returned_ms, to_ms, moves, roleMoves, off } = step;
  const [stoppedFirst, preempted] = [step.stoppedFirst.map(({ name }) => name), machineNames(step.preempted)];
  const broken = plan.breakdowns.filter((one) => one.host === host);
  const returns = (cluster.profile.drains && step.failsBack) || step.movedFirst.length > 0;
  return [
    `${host}: from ${formatSeconds(from_ms)} to ${formatSeconds(to_ms)}`,
    `  Drain, ${formatSeconds(drained_ms - from_ms)}: ${drainText(cluster, step)}`,
    stoppedFirst.length > 0 && `    Stop first, to free memory: ${formatList(stoppedFirst)}`,
    ...step.failovers.map(({ group, to }) => `    Fail over ${group} to ${to} first, in SQL Server`),
    step.memoryMoves.length > 0 && `    Move live first, so that all find memory: ${describeMoves(step.memoryMoves)}`,
    ...movesByTarget(plan, moves, roleMoves).map((target) => targetLine(target)),
    ...movesByTarget(plan, step.atShutdown, step.rolesAtShutdown).map((target) =>
      targetLine(target, ` when ${host} shuts down`),
    ),
    preempted.length > 0 && `    Stopped to free memory for others: ${formatList(preempted)}`,
    off.length > 0 && `    No other node can run ${formatList(off)}: off while ${host} restarts.`,
    savingLine(step.savingInDrain),
    `  Update and restart, ${formatSeconds(resumed_ms - drained_ms)}`,
    broken.length === 0 && riskLine(step.risk),
    ...broken.map(({ text }) => `    ${text}.`),
    returned_ms > resumed_ms &&
      `  ${returns ? 'Return of the roles' : 'Return to the cluster'}, ${formatSeconds(returned_ms - resumed_ms)}`,
    step.movesBack.length > 0 && `    Move back live: ${describeMoves(step.movesBack)}`,
    savingLine(step.savingInReturn),
    to_ms > returned_ms &&
      `  ${capitalised(catchUpLabel(cluster, 'storage repair'))}, ${formatSeconds(to_ms - returned_ms)}: no other node can restart before its end`,
    to_ms > returned_ms && riskLine(step.repairRisk),
  ];
}

function interruptedLines({ explanation, interruptions }: InterruptionGroup): readonly string[] {
  const names = interruptions
    .slice(0, maxListed)
    .map((one) => (one.staysDown ? one.service.name : `${one.service.name} (${formatInterruption(one)})`));
  const rest = interruptions.length - names.length;
  return [
    `${interruptions[0]?.staysDown ? 'Stays down' : 'Interrupted'}: ${formatList(rest > 0 ? [...names, `${rest} more (--format json lists all)`] : names)}.`,
    `  ${explanation}`,
  ];
}

function verdictLines(plan: Maintenance): readonly Line[] {
  const { steps, isPossible } = plan;
  const [obstacle = '', ...others] = describeObstacles(plan);
  if (!isPossible)
    return [
      `${outageHeadline(plan)}.`,
      `${obstacle}.`,
      ...(others.length > 0 ? ['', 'Also:', ...others.map((one) => `  ${one}.`)] : []),
      '',
      'What to do:',
      ...describeAdvice(plan).map((one) => `  ${one}.`),
      steps.some(({ shortage }) => shortage?.movesHelp) && '  To plan these moves, add --move-first.',
    ];
  if (steps.length === 0) return ['No node is up, so there is nothing to plan.'];
  const nodes =
    steps.length === 1 ? 'The node is' : steps.length === 2 ? 'Both nodes are' : `All ${steps.length} nodes are`;
  return [
    `${nodes} updated after ${formatSeconds(steps.at(-1)?.to_ms ?? 0)}.`,
    describeOutcome(plan, 'virtual machine'),
  ];
}

/** Formats a maintenance plan. */
export function maintenanceText(cluster: Cluster, plan: Maintenance): string {
  const { steps } = plan;
  const order = describeOrder(plan);
  const lines: readonly Line[] = [
    ...verdictLines(plan),
    '',
    ...steps.flatMap((step) => stepLines(cluster, plan, step)),
    '',
    ...groupInterruptions(cluster, plan).flatMap(interruptedLines),
    describeDisplaced(plan),
    describeLeftOut(cluster, plan),
    steps.length > 1 && describeMaintenanceTimes(cluster, plan),
    order && `${order} Use --order to change this.`,
    ...assumptionLines(maintenanceAssumptions(cluster, plan)),
  ];
  return `${lines
    .filter((line) => typeof line === 'string')
    .join('\n')
    .replaceAll('\n\n\n', '\n\n')
    .trimEnd()}\n`;
}
