/** Says in the editor why no script is written from a design. */

import { designErrors } from '../analysis/verdict/doubts';
import type { Design } from '../model/design';
import type { RefusedInput } from '../protocol/interchange';
import { countOf, paragraph } from '../util/text';

/** A notification has no space for more. */
const maxShown = 3;

/** Returns undefined if the script may be written. */
export function describeScriptRefusal(design: Design): RefusedInput | undefined {
  const errors = designErrors(design.cluster);
  if (errors.length === 0) return undefined;
  const shown = errors.slice(0, maxShown).map(({ message }) => message);
  const rest = errors.length - shown.length;
  const more = rest > 0 && `The Problems view lists ${countOf(rest, 'more error')}.`;
  return { refused: paragraph('No script is written: fix these errors first.', ...shown, more) };
}
