import { isDeepStrictEqual } from 'node:util';
import { checkDesign } from '../../src/checks/check';
import { createChecker } from '../../src/checks/incremental/checker';
import type { Finding, Place } from '../../src/language/declaration';
import { createDocument, type Document } from '../../src/language/document';
import { format } from '../../src/language/format/format';
import { createDesignReader, readDesign } from '../../src/model/design';
import { changed, mutationOf, type Dice } from '../support/mutations';

/**
 * Number of consecutive mutations before the original text is used again. After more, the text hardly resembles a
 * design.
 */
const mostInARow = 4;

/** Maximum length of a mutated text, in characters. */
const longest = 40_000;

/** The number of mutated texts that were read, and the errors. */
export interface Outcome {
  readonly inputs: number;
  readonly faults: readonly string[];
}

/**
 * Mutates a text again and again and reads it like an editor: each version incrementally from the previous one and,
 * every `compareEvery` mutations, also from scratch. Nothing may throw, all places must be inside the text, and both
 * results must be equal.
 */
export function ordeal(text: string, inputs: number, dice: Dice, compareEvery: number): Outcome {
  const faults: string[] = [];
  const reader = createDesignReader();
  const checker = createChecker();
  const whole = createDocument('fuzz.hacluster', text);
  let document = whole;
  for (let input = 0; input < inputs; input += 1) {
    if (input % mostInARow === 0 || document.length > longest) document = whole;
    const before = document.text();
    const change = mutationOf(before, dice);
    const expected = changed(before, change);
    try {
      document = document.change(
        { start: document.positionAt(change.at), end: document.positionAt(change.at + change.remove) },
        change.insert,
      );
      if (document.text() !== expected) throw new Error('the text is not what the edit makes of it');
      const findings = checker.check(reader.read([document]));
      checkPlaces(document, findings);
      format(document);
      if (input % compareEvery === 0) compare(document, findings);
    } catch (error) {
      faults.push(
        `${String(error)} after ${JSON.stringify(change).slice(0, 120)} on ${JSON.stringify(before).slice(0, 120)}`,
      );
      document = whole;
    }
  }
  return { inputs, faults };
}

/** Returns all places in a finding. */
function placesOf({ place, related, fixes }: Finding): readonly Place[] {
  return [place, ...related.map((one) => one.place), ...fixes.flatMap(({ edits }) => edits.map((edit) => edit.place))];
}

function checkPlaces(document: Document, findings: readonly Finding[]): void {
  for (const finding of findings) {
    for (const place of placesOf(finding)) {
      const range = document.rangeOf(place);
      const start = range ? document.offsetAt(range.start) : Number.NaN;
      const end = range ? document.offsetAt(range.end) : Number.NaN;
      if (!(start >= 0 && start <= end && end <= document.length)) {
        throw new Error(`${finding.code} is outside the text: ${start} to ${end} of ${document.length}`);
      }
    }
  }
}

function compare(document: Document, findings: readonly Finding[]): void {
  const fresh = createDocument(document.file, document.text());
  const shape = ({ declarations }: Document): unknown =>
    declarations.map((one) => [one.text, one.blocks, one.problems]);
  if (!isDeepStrictEqual(shape(document), shape(fresh)))
    throw new Error('read from the version before it is another tree');
  const textsOf = (all: readonly Finding[]): unknown => all.map(({ code, message }) => `${code} ${message}`);
  if (!isDeepStrictEqual(textsOf(findings), textsOf(checkDesign(readDesign([fresh]))))) {
    throw new Error('checked from the version before it has other findings');
  }
}
