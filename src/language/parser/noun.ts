/** Reads a number together with a word for what it counts or numbers: `4 cores`, `16 GB RAM`, `Gen2`. */

import { distinct } from '../../util/arrays';
import { attributeSchema, blockSchema } from '../schema/schema';
import type { AttributeSchema } from '../schema/types';
import type { Span } from '../span';
import { readQuantity } from '../spelling/values';
import { spellingKey } from '../spelling/vocabulary';
import type { NumberValue, Word } from '../tree';
import { onSameLine, type Cursor } from './cursor';
import { respelledAttribute } from './spelling';

/** Words in the singular, by `attribute` or `block.attribute`. They say nothing that the attribute does not. */
type Nouns = Readonly<Record<string, string>>;

const heartbeats = 'heartbeat missedheartbeat';
const memory = 'ram memory';

const nounsAfter: Nouns = {
  tolerates: 'node host failure nodefailure hostfailure',
  growth: 'percent',
  free_space: 'percent',
  same_subnet_threshold: heartbeats,
  cross_subnet_threshold: heartbeats,
  cross_site_threshold: heartbeats,
  quarantine_threshold: 'time failure',
  failover_threshold: 'time failure failover',
  restart_threshold: 'time restart',
  maximum_parallel_migrations: 'migration livemigration vm',
  'node.processors': 'processor logicalprocessor logicalcore thread',
  'virtual_machine.processors': 'processor virtualprocessor cpu vcpu core vcore',
  cores: 'core physicalcore',
  node_weight: 'vote',
  drives: 'drive disk',
  prefix_length: 'bit',
  minimum: 'member host node server vm',
  memory,
  memory_reserve: memory,
  memory_demand: memory,
  minimum_memory: memory,
  maximum_memory: memory,
};

const nounsBefore: Nouns = { generation: 'generation gen g', lun: 'lun', auto_balancer_level: 'level' };

/** The statement ends, or the next one begins. A noun before `=`, `{` or a name is the first word of that one. */
const endOfValue = String.raw`(?=[ \t]*(?:[;,}#\r\n]|/[/*]|$)|[ \t]{2,}[a-z]| [\w-]+ *=)`;

function anyOf(nouns: Nouns): string {
  return distinct(Object.values(nouns).flatMap((words) => words.split(' '))).join('|');
}

const numberThenNoun = new RegExp(
  String.raw`(?<quote>"?)(?<figure>\d+(?: ?[mgt]b)?) ?(?<noun>(?:[a-z]+ )?(?:${anyOf(nounsAfter)})s?)\k<quote>${endOfValue}`,
  'diy',
);

const nounThenNumber = new RegExp(
  String.raw`(?<quote>"?)(?<noun>${anyOf(nounsBefore)})[ _-]?(?<figure>\d+)\k<quote>${endOfValue}`,
  'diy',
);

interface NumberWithNoun {
  readonly span: Span;
  readonly figure: Span;
  readonly noun: string;
}

function matchNoun(pattern: RegExp, text: string, start: number): NumberWithNoun | undefined {
  pattern.lastIndex = start;
  const match = pattern.exec(text);
  const figure = match?.indices?.groups?.['figure'];
  const noun = match?.groups?.['noun'];
  if (!figure || noun === undefined) return undefined;
  return { span: { start, end: pattern.lastIndex }, figure: { start: figure[0], end: figure[1] }, noun };
}

/** Returns the attributes of a kind of block that a noun fits. */
function attributesFor(noun: string, nouns: Nouns, keyword: string): readonly string[] {
  const singular = spellingKey(noun).replace(/s$/, '');
  return Object.keys(blockSchema(keyword)?.attributes ?? {}).filter((name) =>
    (nouns[`${keyword}.${name}`] ?? nouns[name])?.split(' ').includes(singular),
  );
}

/** In `drives = 6 drive size = 1TB`, the word after the number begins the next attribute. */
function containsNextName(cursor: Cursor, keyword: string, { end }: Span): boolean {
  for (let at = 1; cursor.peek(at).start < end; at += 1) if (respelledAttribute(cursor, keyword, at)) return true;
  return false;
}

function takesNoun({ type }: AttributeSchema): boolean {
  return type === 'integer' || type === 'number' || type === 'size';
}

/** Returns the attribute that a noun stands for. In a block that lacks `name`, it can be that of an inner block. */
function attributeMeant(noun: string, nouns: Nouns, keyword: string, name: string): string | undefined {
  const fitting = attributesFor(noun, nouns, keyword);
  if (fitting.includes(name)) return name;
  const block = blockSchema(keyword);
  const inner = block && !attributeSchema(block, name) ? (block.blocks ?? []) : [];
  const [only, second] = fitting.length > 0 ? fitting : inner.flatMap((kind) => attributesFor(noun, nouns, kind));
  return second === undefined ? only : undefined;
}

/**
 * Reads and reports a number with a noun, with the cursor at the value of `name`; undefined for any other value. If the
 * noun is that of another attribute, as in `processors = 32 cores` of a node, the fix for it is a guess.
 */
export function parseNumberWithNoun(cursor: Cursor, keyword: string | undefined, name: Word): NumberValue | undefined {
  const first = cursor.peek();
  const block = keyword === undefined ? undefined : blockSchema(keyword);
  if (keyword === undefined || !block || !onSameLine(first)) return undefined;
  const own = attributeSchema(block, name.text);
  // The value of an unknown attribute can be any text, such as `model = Gen10`.
  if (own ? !takesNoun(own) : first.kind !== 'number') return undefined;
  const after = matchNoun(numberThenNoun, cursor.text, first.start);
  const found = after ?? matchNoun(nounThenNumber, cursor.text, first.start);
  if (!found || containsNextName(cursor, keyword, found.span)) return undefined;

  const meant = attributeMeant(found.noun, after ? nounsAfter : nounsBefore, keyword, name.text);
  const isOwn = meant === name.text;
  const isSize = attributeSchema(block, meant ?? '')?.type === 'size';
  const value = readQuantity(isSize ? 'size' : 'integer', cursor.text, found.figure);
  if (meant === undefined || !value) return undefined;

  const { span, noun } = found;
  while (cursor.peek().kind !== 'end' && cursor.peek().start < span.end) cursor.next();
  cursor.replaceReports(span);
  const statement = `${meant} = ${value.text}`;
  cursor.report(`Expected ${statement}, without '${noun}'.`, span, {
    title: `Write ${statement}`,
    span: isOwn ? span : { start: name.span.start, end: span.end },
    newText: isOwn ? value.text : statement,
    isGuess: !isOwn,
  });
  return { ...value, span };
}
