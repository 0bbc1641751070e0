/** A step of a plan, as the terminal, the page, the printed checklist and the script all show it. */
import { indented } from '../../../interchange/export/powershell/text';

export interface Commands {
  /** What an administrator types. */
  readonly commands: readonly string[];
  /** The same as the script runs it: it can be repeated after an interrupted run, and waits by itself. */
  readonly script: readonly string[];
}

/** Something to check, to do or to wait for. */
export interface Task extends Commands {
  /** In the imperative, without a last period. */
  readonly text: string;
  /** The word with which the administrator confirms it to the script; undefined if the script does it. */
  readonly answer: string | undefined;
}

export interface Step extends Task {
  /** Sentences; empty if it needs none. */
  readonly reason: string;
  readonly checks: readonly Task[];
  readonly waits: readonly Task[];
  /** `work`: it switches the element itself off or on. `routine`: each node of a patch night has it. */
  readonly role: 'work' | 'routine' | 'measure';
}

export interface TimedStep extends Step {
  /** From the start of the plan. */
  readonly at_ms: number;
}

/** Returns the tasks of a step in their order. */
export function tasksOf(step: Step): readonly Task[] {
  return [...step.checks, step, ...step.waits];
}

export function byScript(text: string, { commands, script }: Commands): Task {
  return { text, commands, script, answer: undefined };
}

/** For what Windows cannot do or see, and for commands that run in a guest or in SQL Server. */
export function byHand(text: string, commands: readonly string[] = [], answer = 'done'): Task {
  return { text, commands, script: [], answer };
}

export function stepOf(task: Task, more: Partial<Omit<Step, keyof Task>> = {}): Step {
  return { ...task, reason: '', checks: [], waits: [], role: 'measure', ...more };
}

/** Puts checks before the first of some steps. */
export function withChecks<Checked extends Step>(
  checks: readonly Task[],
  steps: readonly Checked[],
): readonly Checked[] {
  return steps.map((step, index) => {
    if (index > 0) return step;
    const own = step.checks.filter(({ text }) => !checks.some((check) => check.text === text));
    return { ...step, checks: [...checks, ...own] };
  });
}

/** A command that the script runs as it is printed. */
export function command(text: string): Commands {
  return { commands: [text], script: [`${text} | Out-Host`] };
}

export function joined(all: readonly Commands[]): Commands {
  return { commands: all.flatMap(({ commands }) => commands), script: all.flatMap(({ script }) => script) };
}

export function block(head: string, lines: readonly string[]): readonly string[] {
  const [only, second] = lines;
  if (only === undefined) return [];
  return second === undefined && !only.includes('\n')
    ? [`${head} { ${only} }`]
    : [`${head} {`, ...indented(lines), '}'];
}

/** The script leaves commands out that an earlier run has made needless. */
export function onlyIf(condition: string, { commands, script }: Commands): Commands {
  return { commands, script: block(`if (${condition})`, script) };
}
