/** Recognizes block headers in the syntax of other languages, and offers the correct form. */

import { fileExtension } from '../lexer-recovery';
import { areSiblingNames } from '../../util/text';
import { attributeSchema, blockSchema, mayContain } from '../schema/schema';
import { knownUnit } from '../schema/units';
import { coveringSpan, type Span } from '../span';
import { attributeVocabulary, blockVocabulary, spellingKey } from '../spelling/vocabulary';
import { isNumber, writeName, type Token } from '../tokens';
import type { Word } from '../tree';
import { indentationAt, isSign, isWord, onSameLine, spanOf, type Cursor } from './cursor';
import { beginsRespelledItem } from './spelling';

/**
 * The header of a block in the syntax of another language (`node: HV-01 {`, `resource "node" "HV-01" {`, `node HV-01
 * (`), with its intended meaning.
 */
export interface ForeignHeader {
  readonly keyword: Word;
  readonly label: Word | undefined;
  /** The further names in `node A, B, C`, as they have to be written. */
  readonly otherNames: readonly string[];
  /** Number of its tokens, including `{`. */
  readonly length: number;
  readonly span: Span;
  /** The range from the first to the last wrong token. */
  readonly wrong: Span;
  /** The correct header. */
  readonly meant: string;
  /** Whether `meant` leaves out a word that can be a fact, or makes such a word a part of a name. */
  readonly isGuess: boolean;
  /** Whether the block is in braces, only indented, or has no body. */
  readonly body: 'braces' | 'indented' | 'none';
  /** The token that can close the block instead of `}`. */
  readonly closer: Token['kind'] | undefined;
}

const closers: Readonly<Partial<Record<Token['kind'], Token['kind']>>> = { '(': ')', '[': ']' };

/** Maximum number of tokens in a header, without further names after commas. */
const maxTokens = 12;

/** Maximum number of further names: a cluster has at most 64 nodes. */
const maxFurtherNames = 63;

/** A PowerShell parameter such as `-Name`. */
const parameter = /^-[A-Za-z]+$/;

/** Keyword and name as one word: `node.HV-01` or `node/HV-01`. */
const joined = /^([a-z_]+)([./:])(.+)$/;

/** Checks whether a word can begin an attribute or block inside `parent`. */
export function belongsIn(parent: string | undefined, word: string): boolean {
  const schema = parent === undefined ? undefined : blockSchema(parent);
  return mayContain(parent, word) || (schema !== undefined && attributeSchema(schema, word) !== undefined);
}

/** Checks for headers such as `node Möller: {`, where the `:` is not part of the name. */
function endsWithColon(token: Token, keyword: string, source: string): boolean {
  const isName = blockSchema(keyword)?.label === 'name';
  return isName && token.kind === 'string' && source[token.start] !== '"' && token.text.endsWith(':');
}

/** Returns the names from `HV01` to `HV04` for `HV01..HV04` or `HV01..04`; none for any other text. */
function namesInRange(written: string): readonly string[] {
  const [, stem, from = '', to = ''] =
    /^([A-Za-z](?:[\w-]{0,62}?[A-Za-z_-])?)(\d+)\.{2,3}(?:\1)?(\d+)$/.exec(written) ?? [];
  const further = Number(to) - Number(from);
  if (stem === undefined || further < 1 || further > maxFurtherNames) return [];
  return Array.from({ length: further + 1 }, (_, index) => stem + `${Number(from) + index}`.padStart(from.length, '0'));
}

/** Checks whether the next tokens are a correct header or no header at all. */
function isUsual(cursor: Cursor, parent: string | undefined): boolean {
  const first = cursor.peek();
  if (first.kind !== 'name') return false;
  const schema = parent === undefined ? undefined : blockSchema(parent);
  if (schema && (schema.statements === true || attributeSchema(schema, first.text))) return true;
  const second = cursor.peek(1);
  const third = cursor.peek(2);
  if (!onSameLine(second) || second.kind === '{') return true;
  const isReported = cursor.problems.at(-1)?.span.start === second.start;
  if (isReported) return true;
  if (endsWithColon(second, first.text, cursor.text)) return false;
  if (second.kind === 'string' && namesInRange(cursor.text.slice(second.start, second.end)).length > 0) return false;
  return (isWord(second) || second.kind === 'number') && (third.kind === '{' || !onSameLine(third));
}

/**
 * Checks whether the token at a distance is an attribute of the block that begins here. The body has then begun without
 * `{`.
 */
function startsBody(cursor: Cursor, at: number): boolean {
  const schema = blockSchema(cursor.peek().text);
  const isAttribute = schema !== undefined && attributeSchema(schema, cursor.peek(at).text) !== undefined;
  return isAttribute && isSign(cursor.peek(at + 1));
}

/** Checks for a `}` instead of `{`: `node HV-01 }` above indented lines. */
function opensInstead(cursor: Cursor, parent: string | undefined, at: number): boolean {
  const below = cursor.peek(at + 1);
  if (parent !== undefined || at !== 2 || !below.startsLine) return false;
  return indentationAt(cursor.text, below.start) > indentationAt(cursor.text, cursor.peek().start);
}

/** Returns the tokens up to the `{`, to the next item or to the end of the line. */
function headerTokens(cursor: Cursor, parent: string | undefined): readonly Token[] {
  const tokens: Token[] = [];
  let words = 0;
  let commas = 0;
  while (tokens.length < maxTokens + 2 * Math.min(commas, maxFurtherNames)) {
    const token = cursor.peek(tokens.length);
    const isFirst = tokens.length === 0;
    if (token.kind === '{') return isFirst ? [] : [...tokens, token];
    if (token.kind === 'end' || (token.startsLine && !isFirst)) return tokens;
    if (token.kind === '}') return opensInstead(cursor, parent, tokens.length) ? [...tokens, token] : tokens;
    if (!isFirst && startsBody(cursor, tokens.length)) return tokens;
    if (token.kind === ';' && cursor.peek(tokens.length + 1).kind !== '{') return tokens;
    const mayBeginItem = token.kind === 'name' && words > 1;
    if (mayBeginItem && (belongsIn(parent, token.text) || beginsRespelledItem(cursor, parent, tokens.length)))
      return tokens;
    if (isWord(token) || token.kind === 'number') words += 1;
    if (token.kind === ',') commas += 1;
    tokens.push(token);
  }
  return [];
}

/**
 * Checks whether a header without a brace has a body: on the same line, or on lines that are indented or can only
 * belong to a block.
 */
function hasBody(cursor: Cursor, parent: string | undefined, header: readonly Token[]): boolean {
  if (startsBody(cursor, header.length)) return true;
  const below = cursor.peek(header.length);
  if (!below.startsLine || !isWord(below)) return false;
  if (indentationAt(cursor.text, below.start) > indentationAt(cursor.text, cursor.peek().start)) return true;
  return parent === undefined && cursor.peek(header.length + 1).kind === '=';
}

/** A word of the header. `isRight`: it is written correctly. */
interface Part extends Word {
  readonly isRight: boolean;
}

function partsOf(token: Token, source: string, isBlock: (word: string) => boolean, isPath: boolean): readonly Part[] {
  const { kind, start, end } = token;
  const written = source.slice(start, end);
  if (!(isWord(token) || kind === 'number') || token.text === '' || parameter.test(written)) return [];
  const quoted = written.startsWith('"');
  const text = quoted || isPath ? token.text : token.text.replace(/:$/, '');
  const [, before = '', sign = '', name = ''] = quoted ? [] : (joined.exec(text) ?? []);
  if (!isBlock(before)) {
    const isRight = written === text ? kind === 'name' : kind === 'string' && quoted;
    return [{ span: spanOf(token), text, quoted, isRight }];
  }
  const middle = start + before.length;
  return [
    { span: { start, end: middle }, text: before, quoted, isRight: false },
    { span: { start: middle + sign.length, end }, text: name, quoted, isRight: false },
  ];
}

/** Divides the words of a header into names. A comma separates two. `HV1 HV2`, `HV1 and HV2` and `HV1..HV4` are several, too. */
function splitNames(words: readonly Part[], source: string): readonly (readonly Part[])[] {
  const names: Part[][] = [];
  let previous: Part | undefined;
  for (const word of words) {
    const between = previous ? source.slice(previous.span.end, word.span.start) : '';
    if (previous && between.includes(',') && word.text === 'and') continue;
    const current = names.at(-1);
    if (!previous || !current || between.includes(',')) names.push([word]);
    else current.push(word);
    previous = word;
  }
  return names.flatMap((name) => {
    const parts = name
      .filter(({ text }) => text !== 'and')
      .flatMap((part) => {
        const range = part.quoted ? [] : namesInRange(part.text);
        return range.length > 0 ? range.map((text) => ({ ...part, text })) : part;
      });
    const [first, ...others] = parts;
    const isSeries = first && others.length > 0 && others.every(({ text }) => areSiblingNames(first.text, text));
    return isSeries ? parts.map((part) => [part]) : [name];
  });
}

function joinedText(words: readonly Part[]): string {
  return words.map(({ text }) => text).join(' ');
}

/** Words before a keyword that only say that a block is declared. */
const declaringWord = /^(?:resource|new|add|create|declare|def|define|let|var|const|cluster)$/i;

/** Checks for `"E:" ntfs` or `Gold 15m`, which is rather a name and a value than a name with spaces. */
function hasValueInName(words: readonly Part[]): boolean {
  const hasQuantity = words.some(({ text }, index) => {
    const unit = /^[\d.]+(\D+)$/.exec(text)?.[1] ?? (isNumber(words[index - 1]?.text ?? '') ? text : '');
    return knownUnit(unit) !== undefined;
  });
  return hasQuantity || (words.length > 1 && words.some(({ quoted }) => quoted));
}

/** Checks for `HV1 NodeWeight 0`, whose last words can be an attribute and its value. */
function hasSettingInName(words: readonly Part[], keyword: string): boolean {
  return words.slice(1, -1).some(({ text }) => attributeVocabulary(keyword).has(spellingKey(text)));
}

/** Checks for `DR Site South`, which can be one name, or a name and another block. */
function hasKeywordInName(words: readonly Part[]): boolean {
  const isKeyword = ({ text }: Part): boolean => blockVocabulary(undefined).has(spellingKey(text));
  return words.every(({ quoted }) => !quoted) && words.slice(1).some(isKeyword);
}

/** Parses the next tokens as a header of another language; undefined if they are not. */
export function foreignHeader(cursor: Cursor, parent: string | undefined): ForeignHeader | undefined {
  if (isUsual(cursor, parent)) return undefined;
  const tokens = headerTokens(cursor, parent);
  const last = tokens.at(-1);
  if (!last) return undefined;
  const isBlock = (word: string | undefined): boolean => word !== undefined && mayContain(parent, word.toLowerCase());
  // The colon of a drive letter belongs to the label.
  const isPath = blockSchema(cursor.peek().text)?.label.includes('path') === true;
  const parts = tokens.flatMap((token) => partsOf(token, cursor.text, isBlock, isPath));
  // In `resource "node" "HV-01"`, the second word is the kind, but not in `server Backup 1` or `server backup, archive`.
  const [first, second] = parts;
  const isSecondName = tokens[2]?.kind === ',' || (isBlock(first?.text) && /^[A-Z]/.test(second?.text ?? ''));
  const isSecondKind = parts.length > 2 && isBlock(second?.text) && !isSecondName;
  const [kind, ...words] = isSecondKind ? parts.slice(1) : parts;
  const [names = [], ...furtherNames] = splitNames(words, cursor.text);
  const hasBrace = last.kind === '{' || last.kind === '}';
  if (!kind) return undefined;
  // In `owners = [A, B]  service S {`, the list is the value of an attribute.
  const isAttribute = parent !== undefined && tokens[1]?.kind === '=' && !isBlock(kind.text);
  const isList = furtherNames.length > 0 && !isAttribute && (hasBrace || blockSchema(kind.text) !== undefined);
  if (!(isBlock(kind.text) || isList || (hasBrace && (parent === undefined || names.length === 0)))) return undefined;
  const body = hasBrace ? 'braces' : hasBody(cursor, parent, tokens) ? 'indented' : 'none';
  // `quorum = X` gives a value to a block that cannot have a name.
  if (body === 'none' && isSign(cursor.peek(1)) && blockSchema(kind.text.toLowerCase())?.label === 'none')
    return undefined;
  const isOneName = (parts: readonly Part[]): boolean => parts.length === 1 && !isNumber(joinedText(parts));
  const mayBeTwoBlocks =
    body === 'none' && parent === undefined && furtherNames.length === 0 && hasKeywordInName(names);
  if (body === 'none' && !mayBeTwoBlocks && ![names, ...furtherNames].every(isOneName)) return undefined;

  const keyword = isBlock(kind.text) ? kind.text.toLowerCase() : kind.text;
  const [name, ...others] = names;
  const label = name && {
    span: coveringSpan(name.span, others.at(-1)?.span ?? name.span),
    text: joinedText(names),
    quoted: name.quoted || others.length > 0,
  };
  const isNameRight = others.length === 0 && name?.isRight === true;
  const rightStarts = new Set([
    ...(cursor.spellings.at(-1)?.replacements.map(({ span }) => span.start) ?? []),
    ...(kind.isRight && !kind.quoted && kind.text === keyword ? [kind.span.start] : []),
    ...(isNameRight ? [name.span.start] : []),
    ...(last.kind === '{' ? [last.start] : []),
  ]);
  const wrong = tokens.filter(({ start }) => !rightStarts.has(start));
  const [from, to] = [wrong[0], wrong.at(-1)];
  if (!from || !to) return undefined;
  const written = isNameRight ? cursor.text.slice(name.span.start, name.span.end) : label && writeName(label.text);
  const dropsWord = isSecondKind && !declaringWord.test(first?.text ?? '');
  // The name of a folder can contain a comma.
  const mayBeOnePath =
    blockSchema(keyword)?.label === 'path' && furtherNames.length > 0 && !fileExtension.test(joinedText(names));
  const hasFactInName = [names, ...furtherNames].some(
    (name) => hasValueInName(name) || hasSettingInName(name, keyword),
  );
  return {
    keyword: { span: kind.span, text: keyword, quoted: false },
    label,
    otherNames: furtherNames.map((parts) => writeName(joinedText(parts))),
    length: tokens.length,
    span: { start: cursor.peek().start, end: last.end },
    wrong: { start: from.start, end: to.end },
    meant: [keyword, ...(written === undefined ? [] : [written]), ...(body === 'none' ? [] : ['{'])].join(' '),
    isGuess: mayBeOnePath || dropsWord || mayBeTwoBlocks || hasFactInName,
    body,
    closer: closers[last.kind],
  };
}
