import type { Subject } from '../../run/trace';
import { evaluate, isTrue } from '../expression/evaluate';
import { parseExpression } from '../expression/parse';
import type { Recording } from '../recording';

/** Filters the steps at which a breakpoint stops, or contains the error in its condition. */
export type StepFilter = ((steps: readonly number[]) => readonly number[]) | { readonly problem: string };

/**
 * Parses a condition, which is evaluated on the state after each step. Properties without a name belong to `subject`.
 * Unknown names are reported immediately; otherwise the breakpoint would silently never stop.
 */
export function conditionFilter(recording: Recording, text: string, subject: Subject | undefined): StepFilter {
  const parsed = parseExpression(text);
  if ('problem' in parsed) return parsed;
  const at = (step: number): ReturnType<typeof evaluate> =>
    evaluate(recording.observe(step, subject), parsed.expression);
  const first = at(0);
  if ('problem' in first) return first;
  return (steps) =>
    steps.filter((step) => {
      const result = at(step);
      return 'value' in result && isTrue(result.value);
    });
}

const hitForm = /^\s*(==|=|>=|>|<=|<|%)?\s*(\d+)\s*$/;

const counts: Readonly<Record<string, (hit: number, wanted: number) => boolean>> = {
  '==': (hit, wanted) => hit === wanted,
  '=': (hit, wanted) => hit === wanted,
  '>=': (hit, wanted) => hit >= wanted,
  '>': (hit, wanted) => hit > wanted,
  '<=': (hit, wanted) => hit <= wanted,
  '<': (hit, wanted) => hit < wanted,
  '%': (hit, wanted) => wanted > 0 && hit % wanted === 0,
};

/**
 * Parses a hit count (`3`, `>= 3`, `% 2`). Hits are counted from the start of the run, so stepping back does not change
 * them.
 */
export function hitCountFilter(text: string): StepFilter {
  const match = hitForm.exec(text);
  const holds = match && counts[match[1] ?? '=='];
  if (!holds) return { problem: `“${text}” is not a valid hit count. Enter a number such as 3, >= 3 or % 2.` };
  const wanted = Number(match[2]);
  return (steps) => steps.filter((_, index) => holds(index + 1, wanted));
}
