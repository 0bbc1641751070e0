/** The steps on the page *Maintenance*. */
import { machineNames } from '../../analysis/maintenance/moves';
import type { Maintenance, MaintenanceStep } from '../../analysis/maintenance/plan';
import type { MaintenanceStepView, StepLine } from '../../protocol/maintenance';
import { formatSome, paragraph } from '../../util/text';
import type { ChecklistLine } from '../report/document';
import { describeDriveRisk } from './advice';
import { describeRisk } from './sentences';
import { linesOfWork } from './step-lines';
import type { WorkSteps } from './step-list/list';
import { spanOf } from './time-line';

/** More names are counted. */
const maxNamed = 4;

/** Says what is off in a step although the plan does not stop it; empty if nothing is. */
export function describeStepHarm({ breakdowns }: Maintenance, { host, off, preempted }: MaintenanceStep): string {
  return paragraph(
    off.length > 0 && `No other node takes ${formatSome(off, maxNamed)}.`,
    preempted.length > 0 && `The cluster stops ${formatSome(machineNames(preempted), maxNamed)} to free memory.`,
    ...breakdowns.filter((breakdown) => breakdown.host === host).map(({ text }) => `${text}.`),
  );
}

/** Adds what a second failure would do. With only one step, the line below the headline has said that. */
export function describeStepRisks(plan: Maintenance, step: MaintenanceStep): string {
  const { host, risk, driveRisk } = step;
  const isSaid = !plan.isPatchNight || plan.breakdowns.some((breakdown) => breakdown.host === host);
  const second = [risk && `${describeRisk(risk)}.`, driveRisk && `${describeDriveRisk(driveRisk)}.`];
  return paragraph(describeStepHarm(plan, step), ...(isSaid ? [] : second));
}

export function withoutCommands({ commands: _commands, ...line }: ChecklistLine): StepLine {
  return line;
}

/** `start`: the time of day at which the plan begins. */
export function stepView(start: string, work: WorkSteps): MaintenanceStepView {
  const { plan, step } = work.context;
  return {
    host: step.host,
    when: spanOf(start, step.from_ms, step.to_ms),
    lines: linesOfWork(start, work).map(withoutCommands),
    risk: describeStepRisks(plan, step) || null,
  };
}
