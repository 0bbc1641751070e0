/** The words that a checklist is given, and the pieces of PowerShell that all its parts write. */
import type { TimedAction } from '../../run/input';
import { indented, literal } from './powershell/text';

/** Consecutive actions of a step, in words. */
export interface ChecklistInstruction {
  /** In the imperative, without a period. */
  readonly text: string;
  /** Sentences; empty if it needs none. */
  readonly reason: string;
  /** Whether it shuts down what stays off during the work. */
  readonly isStop: boolean;
  readonly actions: readonly TimedAction[];
}

export interface StepWords {
  /** `site North`, `the cluster`. */
  readonly element: string;
  readonly instructions: readonly ChecklistInstruction[];
}

export interface ChecklistWords {
  /** The sentences that the administrator has to accept before anything changes. */
  readonly warnings: readonly string[];
  /** From which placement the plan is simulated, if the cluster changes that by itself. */
  readonly starts: string | undefined;
  /** The lines that say who is off from when to when. */
  readonly announcement: readonly string[];
  /** For each step of the plan. */
  readonly steps: readonly StepWords[];
}

export function namesOf(elements: readonly { readonly name: string }[]): readonly string[] {
  return elements.map(({ name }) => name);
}

export function hashtable(entries: readonly string[]): string {
  return entries.length > 0 ? `@{ ${entries.join('; ')} }` : '@{}';
}

export function block(head: string, lines: readonly string[]): readonly string[] {
  return [`${head} {`, ...indented(lines), '}'];
}

/** Questions that only one word answers. */
export function confirmations(instructions: readonly string[], answer: string): readonly string[] {
  return instructions.map((instruction) => `Read-Answer ${literal(instruction)} '${answer}' | Out-Null`);
}

export function messages(texts: readonly string[]): readonly string[] {
  return texts.map((text) => `Write-Host ${literal(text)}`);
}
