/** The answer of a command that is asked for a script from a design with errors. */

import { designErrors } from '../../analysis/verdict/doubts';
import type { Design } from '../../model/design';
import type { CommandOutcome } from '../call';
import { diagnosticsWithFiles } from '../io/read';
import { notRunOutcome } from './verdicts';

/** Lists the errors; undefined if the script may be written. */
export function scriptRefusal(design: Design): CommandOutcome | undefined {
  const errors = diagnosticsWithFiles(design, designErrors(design.cluster));
  if (errors.length === 0) return undefined;
  return notRunOutcome('text', design.documents[0]?.file ?? '', errors, 'No script is written');
}
