/** The rule `language/encoding`, explained in docs/rules/language/encoding.md. */

import { lostBytes } from '../../../language/tokens';
import type { DeclarationRule } from '../../rule';

/** Finds files with bytes that could not be decoded. Reported once for each file, at the first of them. */
export const encoding: DeclarationRule = {
  code: 'language/encoding',
  severity: 'warning',
  runsOnPartialDesign: true,
  check: ({ declaration }, { facts }) => {
    const start = declaration.text.indexOf(lostBytes);
    if (start < 0 || facts.undecodable(declaration.file)[0] !== declaration) return [];
    return [
      {
        message: `The file is not encoded as UTF-8: some letters are lost and appear as ${lostBytes}.`,
        detail: 'Reopen it with its encoding, such as Windows-1252, then save it as UTF-8.',
        place: { declaration, span: { start, end: start + lostBytes.length } },
      },
    ];
  },
};
