/** The list of steps as lines with their times of day, for the terminal, the page and paper. */
import { capitalised } from '../../util/text';
import type { ChecklistLine } from '../report/document';
import { describeTurn, type WorkSteps } from './step-list/list';
import { tasksOf, type Task, type TimedStep } from './step-list/step';
import { clockAt, spanOf } from './time-line';

export function lineOfTask({ text, commands }: Task): ChecklistLine {
  return { kind: 'check', time: '', day: '', text: `${text}.`, reason: '', commands };
}

/** The first line of a step has its time. `start`: the time of day at which the plan begins. */
function linesOfStep(start: string, step: TimedStep): readonly ChecklistLine[] {
  const kind = step.role === 'work' ? 'work' : 'step';
  return tasksOf(step).map((task, index) => ({
    ...lineOfTask(task),
    ...(task === step && { kind, reason: step.reason }),
    ...(index === 0 && clockAt(start, step.at_ms)),
  }));
}

/** Returns the lines for one element. A day is only given where it changes. */
export function linesOfWork(start: string, work: WorkSteps): readonly ChecklistLine[] {
  const turn = { kind: 'turn', time: '', day: '', text: describeTurn(work), reason: '', commands: [] } as const;
  const lines = [
    ...work.down.flatMap((step) => linesOfStep(start, step)),
    turn,
    ...work.back.flatMap((step) => linesOfStep(start, step)),
  ];
  return lines.map((line, index) =>
    line.day === lines.slice(0, index).findLast(({ time }) => time !== '')?.day ? { ...line, day: '' } : line,
  );
}

/** Returns `Node A, 22:00 to 22:25`, or `Steps` if the plan has only one element. */
export function titleOfWork(start: string, { context: { plan, step }, element }: WorkSteps): string {
  return plan.steps.length > 1 ? `${capitalised(element)}, ${spanOf(start, step.from_ms, step.to_ms)}` : 'Steps';
}
