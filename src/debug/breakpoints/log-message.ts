import type { Subject } from '../../run/trace';
import { evaluate } from '../expression/evaluate';
import { parseExpression } from '../expression/parse';
import { formatValue } from '../expression/values';
import type { Recording } from '../recording';

/** Returns the message of a logpoint at a step. */
export type LogMessage = (step: number) => string;

const braces = /\{([^{}]*)\}/g;

/** Replaces the expressions in braces by their values. Invalid expressions remain as written. */
export function logMessageOf(recording: Recording, text: string, subject: Subject | undefined): LogMessage {
  return (step) =>
    text.replaceAll(braces, (written, inner: string) => {
      const parsed = parseExpression(inner);
      if ('problem' in parsed) return written;
      const result = evaluate(recording.observe(step, subject), parsed.expression);
      return 'value' in result ? formatValue(result.value) : written;
    });
}
