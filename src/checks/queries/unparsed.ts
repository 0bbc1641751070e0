/**
 * Queries about text that could not be parsed, so that rules do not report problems that only follow from a syntax
 * error.
 */

import type { Declaration } from '../../language/declaration';
import { mayContain } from '../../language/schema/schema';
import { endOfLine, startOfLine } from '../../language/span';
import type { Block, Item } from '../../language/tree';
import type { BoundDeclaration } from '../../model/bind/declaration';
import { suggestBlock } from '../../model/bind/suggestions';
import { anyKey, noFacts } from '../facts/fact';
import type { BrokenText, Checked } from '../facts/types';
import { namesInValue, scenarioAt } from './syntax';

export const unknownWordCodes: readonly string[] = ['language/unknown-block', 'language/unknown-attribute'];

const words = /[a-z0-9_-]+/g;

/** Returns the text of a declaration with syntax errors, by each of its words and by `anyKey`. */
export function brokenTextIn({ declaration }: BoundDeclaration): readonly (readonly [string, BrokenText])[] {
  // A scenario declares nothing.
  if (declaration.problems.every(({ severity, span }) => severity !== 'error' || scenarioAt({ declaration, span })))
    return noFacts;
  const broken = { declaration, text: declaration.text.toLowerCase() };
  return [anyKey, ...new Set(broken.text.match(words))].map((key) => [key, broken]);
}

/**
 * Returns texts that could not be read completely and may contain a name. The result only depends on texts that share a word with the name,
 * because a text is often incomplete while somebody is typing.
 */
function brokenTextsWith({ facts }: Checked, key: string): readonly BrokenText[] {
  return facts.brokenTexts(key.match(words)?.[0] ?? anyKey);
}

/** Returns the labels, in lower case, of blocks that are unknown in their place. */
export function unknownLabelsIn({ declaration, findings }: BoundDeclaration): readonly string[] {
  if (!findings.some(({ code }) => code === 'language/unknown-block')) return [];
  return declaration.blocks.flatMap((block) => unknownLabels(block, undefined));
}

function unknownLabels(block: Block, parent: string | undefined): readonly string[] {
  const keyword = block.keyword.text;
  if (parent === 'scenario' && !mayContain(undefined, keyword)) return [];
  const own = mayContain(parent, keyword) || !block.label ? [] : [block.label.text.toLowerCase()];
  const inner = block.items.filter((item) => item.kind === 'block');
  return [...own, ...inner.flatMap((one) => unknownLabels(one, keyword))];
}

/**
 * Checks whether a name in `user` may be declared in text that could not be read. That text is already reported, so problems that follow from it
 * are not.
 */
export function mayBeUnread(design: Checked, key: string, user: Declaration): boolean {
  if (design.facts.unknownLabels(key).length > 0) return true;
  return brokenTextsWith(design, key).some(({ declaration, text }) => declaration !== user && mentions(text, key));
}

/** Checks whether a text contains a name as a whole word. Both must be in lower case. */
function mentions(text: string, key: string): boolean {
  const isPart = (character: string | undefined): boolean => character !== undefined && /[a-z0-9_-]/.test(character);
  for (let at = text.indexOf(key); at >= 0; at = text.indexOf(key, at + 1)) {
    if (!isPart(text[at - 1]) && !isPart(text[at + key.length])) return true;
  }
  return false;
}

/** Returns the names, in lower case, in the values of unknown attributes and of the attributes of unknown blocks. */
export function unreadNamesIn({ declaration, findings }: BoundDeclaration): readonly string[] {
  if (findings.length === 0) return noFacts;
  const unknown = new Set(
    findings.filter(({ code }) => unknownWordCodes.includes(code)).map(({ place }) => place.span),
  );
  const namesIn = (item: Item, isUnread: boolean): readonly string[] => {
    if (item.kind === 'block')
      return item.items.flatMap((inner) => namesIn(inner, isUnread || unknown.has(item.keyword.span)));
    if (item.kind !== 'attribute' || !item.value || !(isUnread || unknown.has(item.name.span))) return [];
    return namesInValue(item.value).map((name) => name.toLowerCase());
  };
  return declaration.blocks.flatMap((block) => namesIn(block, false));
}

/** Returns the unknown keywords of top-level blocks in a declaration, in lower case. */
export function unknownKeywordsIn({ declaration, findings }: BoundDeclaration): readonly string[] {
  if (findings.length === 0) return noFacts;
  return declaration.blocks
    .map(({ keyword }) => keyword.text.toLowerCase())
    .filter((keyword) => !mayContain(undefined, keyword));
}

/** Checks whether the design may contain more blocks of a kind, because of a syntax error or a misspelt keyword. */
export function mayMissSome(design: Checked, keyword: string): boolean {
  const isMisspelt = design.facts.unknownKeywords(anyKey).some((one) => suggestBlock(one, undefined) === keyword);
  return isMisspelt || brokenTextsWith(design, keyword).some(({ text }) => mentions(text, keyword));
}

/** Returns the lines with an error that may name a witness, such as `witness = …` in the wrong block. */
export function unreadWitnessesIn({ declaration, findings }: BoundDeclaration): readonly string[] {
  if (findings.length === 0) return noFacts;
  const { text } = declaration;
  return findings
    .filter(({ severity, place }) => severity === 'error' && !scenarioAt(place))
    .map(({ place: { span } }) => text.slice(startOfLine(text, span.start), endOfLine(text, span.start)))
    .filter((line) => /witness|quorum/i.test(line));
}

/** Checks whether the user may have written a witness that cannot be read yet. `bound`: declares its cluster. */
export function mayMissWitness({ facts }: Checked, bound: BoundDeclaration): boolean {
  return bound.findings.some(({ severity }) => severity === 'error') || facts.unreadWitnesses(anyKey).length > 0;
}
