import type { Diagnostic } from '../interchange/diagnostics';
import { answer, json } from './call';
import type { CommandOutcome } from './call';
import { diagnosticLines } from './text/diagnostics';

/** Returns the answer of a command that cannot use a design because of errors in it. `what` says what was not done. */
export function notRun(
  format: 'text' | 'json',
  file: string,
  errors: readonly Diagnostic[],
  what = 'Not simulated',
): CommandOutcome {
  if (format === 'json') return answer(json({ version: 1, errors }), false);
  const lines = [...diagnosticLines({ file, diagnostics: errors }), `${what}: fix these errors first.`, ''];
  return answer(lines.join('\n'), false);
}
