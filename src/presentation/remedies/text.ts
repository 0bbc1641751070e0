/** The section *What would help* of a command. */
import type { RemedyView } from '../../protocol/remedies';
import { paragraph } from '../../util/text';
import {
  deferred,
  heading,
  markedResult,
  type Part,
  type Printout,
  quoteArgument,
  unwrapped,
  variants,
} from '../printout';

/**
 * `next` searches one more remedy, so a terminal gets each as soon as it is found. `note` is printed if there is none.
 * `mayApply`: whether the reader can use `--apply`.
 */
export function remediesText(next: () => RemedyView | undefined, note: string, mayApply: boolean): Printout {
  const end = (first: RemedyView | undefined): Printout => {
    if (!first) return [`  ${note}`];
    return mayApply
      ? [
          '  To see a change, repeat the command with its title:',
          unwrapped(`    --apply ${quoteArgument(first.title)}`),
        ]
      : [];
  };
  const rest = (first?: RemedyView): Part =>
    deferred(() => {
      const remedy = next();
      if (!remedy) return end(first);
      const { title, then, mark, remark } = remedy;
      const result = variants(
        () => [`    ${paragraph('Then:', then, remark)}`],
        () => [markedResult(mark, `    Then: ${then}`), ...(remark ? [`      ${remark}`] : [])],
      );
      return [`  - ${title}.`, result, rest(first ?? remedy)];
    });
  return ['', heading('What would help:'), rest()];
}
