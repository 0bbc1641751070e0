import type { Subject } from '../../run/trace';
import { evaluate } from '../expression/evaluate';
import { parseExpression } from '../expression/parse';
import type { Expression } from '../expression/tree';
import { formatValue } from '../expression/values';
import type { ExpressionValue } from '../expression/values';
import { UserProblem } from '../launch';
import type { Playback } from '../playback';
import { elementVariable } from '../variables/things';
import type { Lines } from '../variables/variable';

/** The value of an expression as text, and the rows the user can expand. */
export interface Evaluation {
  readonly result: string;
  readonly lines: Lines | undefined;
}

/**
 * Checks whether an expression is just the name of an element. Then its state is shown, since repeating the name would
 * not help.
 */
function isNameOf(expression: Expression, { kind, name }: Subject): boolean {
  if (expression.kind !== 'name') return false;
  return kind === 'cluster' || expression.name.toLowerCase() === name.toLowerCase();
}

interface Evaluated {
  readonly value: ExpressionValue;
  readonly expression: Expression;
}

function evaluated({ recording, step }: Playback, written: string, subject?: Subject): Evaluated {
  const parsed = parseExpression(written);
  if ('problem' in parsed) throw new UserProblem(parsed.problem);
  const found = evaluate(recording.observe(step, subject), parsed.expression);
  if ('problem' in found) throw new UserProblem(found.problem);
  return { value: found.value, expression: parsed.expression };
}

function shown(playback: Playback, { value, expression }: Evaluated): Evaluation {
  const subject = value.kind === 'thing' ? value.subjects[0] : undefined;
  if (!subject) return { result: formatValue(value), lines: undefined };
  const isName = isNameOf(expression, subject);
  const { value: summary, children } = elementVariable(playback.recording.observe(playback.step), subject);
  return { result: isName ? summary : formatValue(value), lines: children };
}

/** Evaluates an expression at the current step. Throws a UserProblem if it is invalid. */
export function evaluation(playback: Playback, written: string, subject?: Subject): Evaluation {
  return shown(playback, evaluated(playback, written, subject));
}

/**
 * Returns the element whose name is under the pointer in the editor. Throws a UserProblem for anything else, such as
 * keywords, so that no hover appears.
 */
export function hoveredElement(playback: Playback, written: string): Evaluation {
  const found = evaluated(playback, written);
  if (found.value.kind !== 'thing') throw new UserProblem(`The design has no element “${written}”.`);
  return shown(playback, found);
}
