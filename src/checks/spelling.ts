/** The hints for statements that are read, although they do not have the standard spelling. */

import type { Declaration, Edit, Finding, Spelling } from '../language/declaration';
import type { Document } from '../language/document';
import { respelled, standardText } from '../language/spelling/edits';
import { memoize } from '../util/memoize';
import { formatNumber } from '../util/text';

export const spellingCode = 'language/spelling';

/** A file with more such statements gets one hint for all, because each hint takes time after each keystroke. */
const maxHints = 500;

function inOneLine(text: string): string {
  return text.replaceAll(/\s+/g, ' ');
}

function hintFor(declaration: Declaration, spelling: Spelling): Finding {
  const { span, newText } = respelled(declaration.text, spelling);
  const place = { declaration, span };
  const standard = inOneLine(newText);
  return {
    code: spellingCode,
    severity: 'hint',
    message: `'${inOneLine(declaration.text.slice(span.start, span.end))}' is read as ${standard}.`,
    place,
    related: [],
    fixes: [{ title: `Write ${standard}`, preferred: true, edits: [{ place, newText }] }],
  };
}

const hintsIn = memoize((declaration: Declaration) =>
  declaration.spellings.map((spelling) => hintFor(declaration, spelling)),
);

function standardSpellingOf(declaration: Declaration): Edit {
  const { spellings } = declaration;
  const span = { start: spellings[0]?.statement.start ?? 0, end: spellings.at(-1)?.statement.end ?? 0 };
  return { place: { declaration, span }, newText: standardText(declaration, span) };
}

/** The edits are only made when they are read. */
function hintForAll(first: Finding, declarations: readonly Declaration[], count: number): Finding {
  const fix = {
    title: `Write all ${formatNumber(count)} statements in the standard spelling`,
    preferred: true,
    get edits() {
      return declarations.map(standardSpellingOf);
    },
  };
  const message = `${first.message} ${formatNumber(count - 1)} more statements in this file have another spelling.`;
  return { ...first, message, fixes: [fix] };
}

/** Returns the hints of a file. */
export const spellingHints = memoize((document: Document): readonly Finding[] => {
  const declarations = document.declarations.filter(({ spellings }) => spellings.length > 0);
  const count = declarations.reduce((sum, { spellings }) => sum + spellings.length, 0);
  if (count <= maxHints) return declarations.flatMap((declaration) => hintsIn(declaration));
  const [first] = declarations.slice(0, 1).flatMap((declaration) => hintsIn(declaration));
  return first ? [hintForAll(first, declarations, count)] : [];
});
