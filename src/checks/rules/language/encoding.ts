/** The rule `language/encoding`, explained in docs/rules/language/encoding.md. */

import { isBinary, lostLetterInStatement, otherEncodingIn } from '../../../language/file-problems';
import { lostBytes } from '../../../language/tokens';
import type { DeclarationRule } from '../../rule';

/**
 * Finds files with bytes that could not be decoded. Reported once for each file. Outside a comment it is an error,
 * because different names can become the same.
 */
export const encoding: DeclarationRule = {
  code: 'language/encoding',
  severity: 'warning',
  mayReportErrors: true,
  runsOnPartialDesign: true,
  check: ({ declaration }, { facts }) => {
    const { file, text } = declaration;
    const span = otherEncodingIn(text);
    if (span)
      return [
        {
          severity: 'error',
          message: 'The file is in UTF-16, but this part is in another encoding, so its statements are not read.',
          detail: 'Delete this part, and add its text again in the editor.',
          place: { declaration, span },
        },
      ];
    if (!text.includes(lostBytes)) return [];
    const reported = facts.undecodableStatements(file)[0] ?? facts.undecodable(file)[0];
    if (reported !== declaration || isBinary(text)) return [];
    const inStatement = lostLetterInStatement(declaration);
    const start = inStatement ?? text.indexOf(lostBytes);
    return [
      {
        severity: inStatement === undefined ? 'warning' : 'error',
        message: `The file is not encoded as UTF-8: some letters are lost and appear as ${lostBytes}.`,
        detail: "Convert it with 'hacluster fix --write', or reopen it with its encoding and save it as UTF-8.",
        place: { declaration, span: { start, end: start + lostBytes.length } },
      },
    ];
  },
};
