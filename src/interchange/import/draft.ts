/** Drafts are the blocks that an import finds. This file writes them as the text of a design. */

import { writeLines } from '../../language/format/format';
import type { FormattedLine } from '../../language/format/layout';
import { indentWidth, maxLineWidth } from '../../language/format/spacing';
import { attributeSchema, blockSchema, type BlockName } from '../../language/schema/schema';
import type { AttributeSchema } from '../../language/schema/types';
import { writeDuration, writeSize, writeSpeed } from '../../language/schema/units';
import { atVersion, type Version } from '../../language/schema/version';
import { isBareName, writeString } from '../../language/tokens';

/**
 * An attribute value: sizes in bytes, durations in ms. `written` is text of the language, with its names quoted. Null: the input says that the
 * default applies; undefined: the input does not say anything.
 */
export type DraftValue = string | number | boolean | null | readonly string[] | { readonly written: string };

/** A block that will be written into the design. */
export interface Draft {
  readonly keyword: BlockName;
  readonly label?: string;
  readonly values?: Readonly<Record<string, DraftValue | undefined>>;
  readonly blocks?: readonly Draft[];
  /** Comments at the top of the block, for example about a value that the input lacks. */
  readonly notes?: readonly string[];
  /** Attributes, or `name`, whose value replaces one that the input lacks. The design says so, and scripts do not apply them. */
  readonly assumed?: readonly string[];
  /** Only for the cluster: the kinds of top-level blocks that the input lists completely; `replica` if no disk has one. */
  readonly complete?: readonly BlockName[];
  /** Only for the cluster: the kinds of top-level blocks of which the input can lack some. */
  readonly incomplete?: readonly BlockName[];
  /** Set if the input does not list the blocks inside this one. */
  readonly isPartial?: boolean;
  /** Set if this element is not in the input, but the design needs it. */
  readonly isMadeUp?: boolean;
  /** Whether a group has failed at the moment, which a design cannot say. */
  readonly hasFailed?: boolean;
}

/** Invisible characters. The language does not allow them in names. */
const invisible = /[\u200B\u200E\u200F\u202A-\u202E\u2060-\u2064\uFEFF]/g;

/** ANSI color codes, which text that was copied from a terminal can contain. */
const colorCodes = /\p{Cc}\[[\d;]*m/gu;

/** Returns a name or text of the input on one line, without control characters. */
export function plainText(text: string): string {
  return text
    .replace(invisible, '')
    .replace(colorCodes, '')
    .replace(/[\p{Cc}\u2028\u2029]+/gu, ' ')
    .trim();
}

function quoted(text: string): string {
  return writeString(plainText(text));
}

/** Words that have a meaning of their own as a value. */
const reserved: ReadonlySet<string> = new Set(['and', 'or', 'true', 'false']);

/** A reference to a declared name, in quotes if it needs them. */
export function writeDraftName(name: string): string {
  const plain = plainText(name);
  return isBareName(plain) && !reserved.has(plain.toLowerCase()) ? plain : writeString(plain);
}

/** Writes a value of the input in the language. */
export function writeValue({ type }: AttributeSchema, value: NonNullable<DraftValue>): string {
  if (typeof value === 'object') {
    if ('written' in value) return value.written;
    return `[${value.map(type === 'references' ? writeDraftName : quoted).join(', ')}]`;
  }
  if (typeof value === 'number' && type === 'size') return writeSize(value);
  if (typeof value === 'number' && type === 'duration') return writeDuration(value);
  if (typeof value === 'number' && type === 'speed') return writeSpeed(value);
  if (typeof value !== 'string') return String(value);
  return type === 'reference' || type === 'keyword' ? writeDraftName(value) : quoted(value);
}

function isDefault({ default: known }: AttributeSchema, value: DraftValue, version: Version): boolean {
  return value === (typeof known === 'object' ? atVersion(known, version) : known);
}

/** Whether the language accepts a value. Other programs and later releases of Windows may have words and numbers that it does not know. */
export function isAccepted(schema: AttributeSchema, value: DraftValue): boolean {
  if (schema.type === 'keyword') return typeof value === 'string' && schema.words.includes(value);
  if (typeof value !== 'number') return true;
  const { min = 0, max = Infinity } = 'min' in schema || 'max' in schema ? schema : {};
  return value >= min && value <= max && (schema.type !== 'integer' || Number.isInteger(value));
}

/** Without these attributes, a design counts as not knowing their values. */
const unknownIfAbsent: ReadonlySet<string> = new Set(['version', 'processors', 'generation', 'rack_aware']);

/** The attributes that are written, each with its value in the language. */
function attributesOf(
  { keyword, values = {}, assumed = [] }: Draft,
  version: Version,
): readonly (readonly [string, string])[] {
  const schema = blockSchema(keyword);
  const all = assumed.length > 0 ? { ...values, assumed } : values;
  return Object.entries(all).flatMap(([name, value]): readonly (readonly [string, string])[] => {
    const attribute = schema && attributeSchema(schema, name);
    if (!attribute || value === undefined || value === null || !isAccepted(attribute, value)) return [];
    const isAlwaysWritten = unknownIfAbsent.has(name) || (keyword === 'storage' && name === 'kind');
    if (!isAlwaysWritten && isDefault(attribute, value, version)) return [];
    return [[name, writeValue(attribute, value)]];
  });
}

/** Whether a block has an attribute other than the defaults of `version`. */
export function hasValues(draft: Draft, version: Version): boolean {
  return attributesOf(draft, version).length > 0;
}

/** Blocks that take several lines even if they would fit on one. */
const tall: ReadonlySet<BlockName> = new Set(['cluster', 'group', 'virtual_machine', 'defaults']);

/** Blocks that need no braces. */
const bare: ReadonlySet<BlockName> = new Set(['physical_disk', 'passthrough_disk']);

/** Blocks without a label are the short ones in `defaults`. */
function isTall({ keyword, label, notes = [], blocks = [] }: Draft): boolean {
  return (
    (tall.has(keyword) && (label !== undefined || keyword === 'defaults')) || notes.length > 0 || blocks.some(isTall)
  );
}

type Row = Omit<Partial<FormattedLine>, 'text' | 'indent'>;

function lineOf(text: string, indent: number, more: Row = {}): FormattedLine {
  return {
    text,
    indent,
    blankBefore: false,
    equalsAt: undefined,
    row: undefined,
    comment: undefined,
    continues: false,
    ...more,
  };
}

/** The lines of a block, before columns are aligned: a single one if it fits, unless it is a tall block. */
function linesOf(draft: Draft, version: Version, indent = 0): readonly FormattedLine[] {
  const { keyword, label, notes = [], blocks = [] } = draft;
  const head = label === undefined ? keyword : `${keyword} ${quoted(label)}`;
  const attributes = attributesOf(draft, version);
  const inner = blocks.flatMap((block) => linesOf(block, version, indent + indentWidth));
  if (notes.length + attributes.length + inner.length === 0 && bare.has(keyword)) return [lineOf(head, indent)];
  if (!isTall(draft) && inner.length === blocks.length) {
    const cells = [
      ...attributes.map(([name, value]) => ({ name, text: `${name} = ${value}` })),
      ...inner.map(({ text }, index) => ({ name: blocks[index]?.keyword ?? '', text })),
    ];
    const text = [head, '{', ...(cells.length > 0 ? [cells.map((cell) => cell.text).join('  ')] : []), '}'].join(' ');
    const row = { family: label === undefined ? '' : keyword, head, cells };
    if (indent + text.length <= maxLineWidth || cells.length === 0) return [lineOf(text, indent, { row })];
  }
  return [
    lineOf(`${head} {`, indent),
    ...notes.map((note) => lineOf(`# ${plainText(note)}`.trimEnd(), indent + indentWidth)),
    ...attributes.map(([name, value]) => lineOf(`${name} = ${value}`, indent + indentWidth, { equalsAt: name.length })),
    ...inner,
    lineOf('}', indent),
  ];
}

/** Attributes of a virtual machine that only matter in a cluster. */
const clusteredOnly: ReadonlySet<string> = new Set(['offline_action', 'shutdown_action', 'check_heartbeat']);

/** Attributes that the virtual machines of a cluster usually have in common. */
const common: Readonly<Partial<Record<BlockName, readonly string[]>>> = {
  virtual_machine: [
    'generation',
    'guest_os',
    'virtual_switches',
    'virtual_tpm',
    'static_mac_address',
    'offline_action',
    'shutdown_action',
    'check_heartbeat',
  ],
  vhd: ['kind'],
};

function allOf(drafts: readonly Draft[], keyword: BlockName): readonly Draft[] {
  return drafts.flatMap((draft) => [
    ...(draft.keyword === keyword ? [draft] : []),
    ...allOf(draft.blocks ?? [], keyword),
  ]);
}

/**
 * Returns a `defaults` block with the values that all blocks of a kind share; undefined if that would not make the
 * design shorter.
 */
function defaultsOf(drafts: readonly Draft[], version: Version): Draft | undefined {
  const blocks = Object.entries(common).flatMap(([name, attributes]): readonly Draft[] => {
    const keyword = name as BlockName;
    const all = allOf(drafts, keyword);
    const shared = attributes.flatMap((attribute) => {
      const relevant = clusteredOnly.has(attribute) ? all.filter((block) => !drafts.includes(block)) : all;
      const texts = new Set(relevant.map(({ values }) => JSON.stringify(values?.[attribute])));
      const value = relevant[0]?.values?.[attribute];
      return texts.size === 1 && value !== undefined && value !== null ? [[attribute, value] as const] : [];
    });
    const draft: Draft = { keyword, values: Object.fromEntries(shared) };
    return all.length > 2 && attributesOf(draft, version).length > 0 ? [draft] : [];
  });
  return blocks.length > 0 ? { keyword: 'defaults', blocks } : undefined;
}

/** Removes the attributes that a `defaults` block has. */
function without(draft: Draft, defaults: Draft): Draft {
  const known = defaults.blocks?.find(({ keyword }) => keyword === draft.keyword)?.values ?? {};
  if (!draft.blocks && Object.keys(known).length === 0) return draft;
  const values = Object.entries(draft.values ?? {}).filter(([name]) => !Object.hasOwn(known, name));
  return {
    ...draft,
    values: Object.fromEntries(values),
    blocks: (draft.blocks ?? []).map((block) => without(block, defaults)),
  };
}

/** Moves the values that all blocks of a kind share to a `defaults` block. */
export function withDefaults(drafts: readonly Draft[], version: Version): readonly Draft[] {
  const defaults = defaultsOf(drafts, version);
  if (!defaults) return drafts;
  const [cluster, ...others] = drafts
    .filter(({ keyword }) => keyword !== 'defaults')
    .map((draft) => without(draft, defaults));
  const known = drafts.find(({ keyword }) => keyword === 'defaults')?.blocks ?? [];
  return [...(cluster ? [cluster] : []), { ...defaults, blocks: [...known, ...(defaults.blocks ?? [])] }, ...others];
}

/**
 * Writes a design in canonical layout, in parts that a blank line separates, so that a caller can stop at a limit. Attributes with the default
 * value of `version` are left out.
 */
export function* writeDesign(heading: string, all: readonly Draft[], version: Version): Generator<string> {
  let lines = [lineOf(`# ${plainText(heading)}`.trimEnd(), 0)];
  for (const [index, draft] of all.entries()) {
    if (all[index - 1]?.keyword !== draft.keyword || draft.keyword === 'group') {
      yield `${writeLines(lines)}\n`;
      lines = [];
    }
    for (const line of linesOf(draft, version)) lines.push(line);
  }
  yield writeLines(lines);
}

/** Hands out names that are unique without regard to case. */
export class UniqueNames {
  readonly #taken: Set<string>;
  /** The last number that each name has got. */
  readonly #numbers = new Map<string, number>();

  constructor(taken: readonly string[]) {
    this.#taken = new Set(taken.map((name) => name.toLowerCase()));
  }

  /** Takes the first name that is free, or the last one with a number. */
  take(...wanted: readonly string[]): string {
    const names = wanted.map(plainText);
    const last = names.at(-1) ?? '';
    let name = names.find((one) => !this.#taken.has(one.toLowerCase()));
    for (let number = (this.#numbers.get(last.toLowerCase()) ?? 1) + 1; name === undefined; number += 1) {
      const next = `${last} ${number}`;
      this.#numbers.set(last.toLowerCase(), number);
      if (!this.#taken.has(next.toLowerCase())) name = next;
    }
    this.#taken.add(name.toLowerCase());
    return name;
  }
}
