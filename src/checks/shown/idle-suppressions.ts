import type { Declaration } from '../../language/declaration';
import type { Fix, Place } from '../../language/finding';
import type { Design } from '../../model/design';
import { comesLater, isCode, blocksSimulation, nearestCode } from '../codes';
import { removeStatement } from '../edits/statement';
import { removal } from '../edits/text';
import type { Found } from '../rule';
import type { Suppressing } from './cover';
import type { NamedCode, Suppression } from './suppression';

/**
 * Reports comments that hide nothing, and single codes in them without effect. Not for files that are only a part of a
 * design, because their findings depend on the other files. Codes of findings that come later are ignored.
 */
export function idleSuppressions(
  { cluster }: Design,
  suppressing: readonly Suppressing[],
  used: ReadonlySet<NamedCode>,
): readonly Found[] {
  const isPart = cluster.settings === undefined;
  return suppressing.flatMap(({ declaration, suppressions }) =>
    suppressions.flatMap((suppression): readonly Found[] => {
      const { codes, comment } = suppression;
      if (codes.length === 0) {
        const message = 'This comment has no effect: add the codes that it should hide.';
        return [{ message, place: { declaration, span: comment.span }, faded: true }];
      }
      return codes
        .filter((code) => !used.has(code))
        .flatMap((code) => {
          const place = { declaration, span: code.span };
          const fixes = [withoutCode(declaration, suppression, code)];
          if (!isCode(code.text)) return misspelt(code, place, fixes);
          if (blocksSimulation(code.text)) {
            const message = `${code.text} cannot be hidden: the design cannot be simulated before this error is fixed.`;
            return { message, place, fixes, faded: true as const };
          }
          if (isPart || comesLater(code.text)) return [];
          const message = `No ${code.text} to hide ${suppression.reach === 'next line' ? 'on the next line' : 'in the rest of the file'}. Remove the code.`;
          return { message, place, fixes, faded: true as const };
        });
    }),
  );
}

function misspelt({ text }: NamedCode, place: Place, removals: readonly Fix[]): Found {
  const meant = nearestCode(text);
  const what = `${text} is not a known code, so this has no effect.`;
  if (meant === undefined) return { message: what, place, fixes: removals, faded: true };
  const fix: Fix = { title: `Change to ${meant}`, preferred: false, edits: [{ place, newText: meant }] };
  const fixes = [fix, ...removals.map((one) => ({ ...one, preferred: false }))];
  return { message: `${what} Did you mean ${meant}?`, place, fixes };
}

/** Returns the fix that removes a code from a comment, or the whole comment if it has no other code. */
function withoutCode(declaration: Declaration, { codes, comment }: Suppression, code: NamedCode): Fix {
  const title = `Remove ${code.text} from the comment`;
  if (codes.length === 1) return { title, preferred: true, edits: [removeStatement(declaration, comment.span)] };
  const index = codes.indexOf(code);
  const [before, behind] = [codes[index - 1], codes[index + 1]];
  const start = behind ? code.span.start : (before?.span.end ?? code.span.start);
  const end = behind ? behind.span.start : code.span.end;
  return { title, preferred: true, edits: [removal(declaration, { start, end })] };
}
