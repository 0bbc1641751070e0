/** The steps on the page *Maintenance*: the instructions with their times of day, and where the roles go. */
import { machineNames } from '../../analysis/maintenance/moves';
import type { Maintenance, MaintenanceStep } from '../../analysis/maintenance/plan';
import type { ActionId } from '../../language/schema/actions';
import type { Cluster } from '../../model/cluster';
import type { MaintenanceStepView } from '../../protocol/maintenance';
import { capitalised, formatSome, paragraph } from '../../util/text';
import { describeDriveRisk } from './advice';
import { describeGuestSteps } from './guest-steps';
import { instructionsOf, type Instruction } from './instructions';
import {
  catchUpLabel,
  describeFailovers,
  describeRisk,
  describeSaving,
  describeStarts,
  formatLoad,
  formatSeconds,
  movesByTarget,
} from './sentences';
import { clockAt, spanOf } from './time-line';

/** More names for one node, or more nodes, are counted. */
const maxNamed = { roles: 4, targets: 4 } as const;

/** SQL Server moves availability groups, and no drain does. */
function withoutFailovers(step: MaintenanceStep): MaintenanceStep {
  const names = [...step.failovers.map(({ group }) => group), ...step.measures.switchovers.map(({ name }) => name)];
  return { ...step, roleMoves: step.roleMoves.filter(({ group }) => !names.includes(group)) };
}

/** What moves by hand has an instruction with its target. */
function onlyDrained({ groups }: Cluster, step: MaintenanceStep): MaintenanceStep {
  const byHand = [
    ...step.movedFirst.flatMap(({ group }) => groups.get(group.toLowerCase()) ?? []),
    ...step.memoryMoves.map(({ group }) => group),
  ];
  const machines = new Set(machineNames(byHand));
  return {
    ...step,
    moves: step.moves.filter(({ machine }) => !machines.has(machine)),
    roleMoves: step.roleMoves.filter(({ group }) => !byHand.some(({ name }) => name === group)),
  };
}

function describeDeparture(cluster: Cluster, plan: Maintenance, step: MaintenanceStep): string {
  const targets = movesByTarget(
    plan,
    [...step.moves, ...step.atShutdown],
    [...step.roleMoves, ...step.rolesAtShutdown],
  );
  const named = targets.map(({ host, services }) => {
    const names = services.map(({ name, mode }) => (mode === 'live' ? name : `${name} (${mode})`));
    return `${formatSome(names, maxNamed.roles)} to ${host}`;
  });
  const where = targets.length > maxNamed.targets ? `to ${targets.length} nodes` : named.join('; ');
  const failovers = describeFailovers(step);
  return paragraph(
    failovers && `First fail over ${failovers}.`,
    targets.length > 0 && `${formatLoad(cluster, step)}: ${where}.`,
    step.savingInDrain && `${capitalised(describeSaving(step.savingInDrain))}.`,
  );
}

function describeReturn({ guestSteps, savingInReturn, offlineMoves }: MaintenanceStep): string {
  return paragraph(
    guestSteps.beforeFailback.length > 0 && `First ${describeGuestSteps(guestSteps.beforeFailback)}.`,
    savingInReturn && `${capitalised(describeSaving(savingInReturn))}.`,
    offlineMoves.length > 0 && `Start ${describeStarts(offlineMoves)}.`,
  );
}

function performs({ actions }: Instruction, ...forms: readonly ActionId[]): boolean {
  return actions.some(({ phrase }) => forms.some((form) => form === phrase.form));
}

/** Adds to the instructions what moves, and the wait for data that is no action. */
function detailedInstructions(cluster: Cluster, plan: Maintenance, step: MaintenanceStep): readonly Instruction[] {
  const { started_ms, returned_ms, to_ms } = step;
  const all = instructionsOf(cluster, step, plan.start_ms);
  const departure = all.findLast(
    (own) => own.at_ms < started_ms && performs(own, 'drain node', 'stop node', 'move group'),
  );
  const after = all.filter(({ at_ms }) => at_ms >= started_ms);
  const arrival = after.find((own) => performs(own, 'resume node')) ?? after.findLast(({ isWork }) => isWork);
  const detailed = all.map((own) => ({
    ...own,
    reason: paragraph(
      own.reason,
      own === departure && describeDeparture(cluster, plan, onlyDrained(cluster, withoutFailovers(step))),
      own === arrival && describeReturn(step),
    ),
  }));
  if (to_ms <= returned_ms) return detailed;
  const wait = {
    at_ms: returned_ms,
    text: `Wait for the ${catchUpLabel(cluster, 'storage repair')}`,
    reason: `It takes ${formatSeconds(to_ms - returned_ms)}.`,
    isStop: false,
    isWork: false,
    actions: [],
  };
  return [...detailed, wait].toSorted((left, right) => left.at_ms - right.at_ms);
}

function describeRisks(
  { breakdowns, isPatchNight }: Maintenance,
  { host, off, preempted, risk, driveRisk }: MaintenanceStep,
): string {
  const broken = breakdowns.filter((breakdown) => breakdown.host === host).map(({ text }) => `${text}.`);
  // With only one step, the line below the time line has said this.
  const second = [risk && `${describeRisk(risk)}.`, driveRisk && `${describeDriveRisk(driveRisk)}.`];
  return paragraph(
    off.length > 0 && `No other node takes ${formatSome(off, maxNamed.roles)}.`,
    preempted.length > 0 && `The cluster stops ${formatSome(machineNames(preempted), maxNamed.roles)} to free memory.`,
    ...broken,
    ...(isPatchNight && broken.length === 0 ? second : []),
  );
}

/** `start`: the time of day at which the plan begins. */
export function stepView(
  cluster: Cluster,
  plan: Maintenance,
  start: string,
  step: MaintenanceStep,
): MaintenanceStepView {
  const instructions = detailedInstructions(cluster, plan, step).map(({ at_ms, text, reason, isWork }) => ({
    ...clockAt(start, at_ms),
    text,
    reason,
    isWork,
  }));
  return {
    host: step.host,
    when: spanOf(start, step.from_ms, step.to_ms),
    instructions: instructions.map((own, index) =>
      own.day === instructions[index - 1]?.day ? { ...own, day: '' } : own,
    ),
    risk: describeRisks(plan, step) || null,
  };
}
