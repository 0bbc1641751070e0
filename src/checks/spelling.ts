/** The hints for statements that are read, although they do not have the standard spelling. */

import type { Declaration, Edit, Finding, Spelling } from '../language/declaration';
import type { Document } from '../language/document';
import { respelled, standardText } from '../language/spelling/edits';
import { lazy, memoize } from '../util/memoize';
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

const standardSpellingOf = memoize((declaration: Declaration): Edit => {
  const { spellings } = declaration;
  const span = { start: spellings[0]?.statement.start ?? 0, end: spellings.at(-1)?.statement.end ?? 0 };
  return { place: { declaration, span }, newText: standardText(declaration, span) };
});

function hasSpellings({ spellings }: Declaration): boolean {
  return spellings.length > 0;
}

function eachHint({ declarations }: Document): readonly Finding[] {
  return declarations.filter(hasSpellings).flatMap((declaration) => hintsIn(declaration));
}

/** The edits are only made when they are read. */
function hintForAll(first: Finding, document: Document): Finding {
  const { declarations, spellingCount } = document;
  const edits = lazy(() => declarations.filter(hasSpellings).map((declaration) => standardSpellingOf(declaration)));
  const fix = {
    title: `Write all ${formatNumber(spellingCount)} statements in the standard spelling`,
    preferred: true,
    get edits() {
      return edits();
    },
  };
  const others = `${formatNumber(spellingCount - 1)} more statements in this file have another spelling.`;
  return { ...first, message: `${first.message} ${others}`, fixes: [fix], standsFor: () => eachHint(document) };
}

/** Returns the hints of a file. */
export const spellingHints = memoize((document: Document): readonly Finding[] => {
  const { declarations, spellingCount } = document;
  if (spellingCount === 0) return [];
  if (spellingCount <= maxHints) return eachHint(document);
  const declaration = declarations.find(hasSpellings);
  const first = declaration && hintsIn(declaration)[0];
  return first ? [hintForAll(first, document)] : [];
});
