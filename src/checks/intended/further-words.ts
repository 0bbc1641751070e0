/** Several words without quotation marks can be one name, or a name and the next statement. */

import type { Finding, Fix, Place } from '../../language/declaration';
import { attributeSchema, blocks, blockSchema } from '../../language/schema/schema';
import type { AttributeSchema } from '../../language/schema/types';
import { spanTouches, type Span } from '../../language/span';
import { fixedValuesOf } from '../../language/spelling/vocabulary';
import { isNumber, writeName } from '../../language/tokens';
import type { Attribute, ListValue, Word } from '../../language/tree';
import { truthOf } from '../../model/bind/read-value';
import { adviceForAttribute, attributeNamed, certainBlock, certainValue } from '../../model/bind/suggestions';
import type { Cluster } from '../../model/cluster';
import { networksOfSwitch } from '../../model/virtual-switches';
import { attributeIn, lineBreakOf, type BlockAt } from '../edits/text';
import { withoutPreference } from '../edits/value-fixes';
import { nestingAt } from './fixes';
import type { Nesting } from './misplaced';
import { canReferTo } from './references';

/** Another way to read some words. */
interface OtherMeaning {
  /** The values whose meaning is open. */
  readonly spans: readonly Span[];
  readonly cause: string;
  readonly fixes: readonly Fix[];
}

/** The words of a text, divided before one of them. */
interface Division {
  readonly head: string;
  readonly word: string;
  readonly rest: string;
}

/** A longer text is prose. */
const maxWords = 12;

function divisionsOf(text: string): readonly Division[] {
  const words = text.split(' ');
  if (words.length > maxWords) return [];
  return words.slice(1).map((word, index) => ({
    head: words.slice(0, index + 1).join(' '),
    word,
    rest: words.slice(index + 2).join(' '),
  }));
}

function replacement(title: string, place: Place, newText: string): Fix {
  return { title, preferred: false, edits: [{ place, newText }] };
}

function mayBeValueOf(schema: AttributeSchema | undefined, text: string): boolean {
  if (text === '') return false;
  if (schema?.type === 'keyword') return certainValue(text, schema.words) !== undefined;
  return truthOf(text) !== undefined || isNumber(text.replace(' ', ''));
}

/** A word such as `DrainOnShutdown` or `drain_on_shutdown`. */
const propertyName = /[a-z][A-Z_]/;

/** Checks whether a word after a value begins a setting that the block does not have yet. */
function beginsSettingOf({ block }: BlockAt, { word, rest }: Division): boolean {
  const schema = blockSchema(block.keyword.text);
  if (!schema) return false;
  const name = attributeNamed(word, schema);
  const mayBeProperty = propertyName.test(word) || adviceForAttribute(word, schema) !== undefined;
  if (name === undefined) return mayBeProperty && mayBeValueOf(undefined, rest);
  if (attributeIn(block, name)) return false;
  const attribute = attributeSchema(schema, name);
  const takesName = attribute !== undefined && 'to' in attribute;
  return mayBeValueOf(attribute, rest) || (rest === '' ? attribute?.type === 'boolean' : takesName);
}

/** A site or rack that other nodes name is declared by the fix of their finding. */
function isNameInUse(cluster: Cluster, schema: AttributeSchema, name: string): boolean {
  if (schema.type !== 'reference') return false;
  const key = name.toLowerCase();
  const isLocation = cluster.nodes.all.some(({ values }) => values.site?.key === key || values.rack?.key === key);
  return isLocation || canReferTo(cluster, schema, name);
}

/** The virtual switches of a virtual machine are declared by the networks. */
function isDeclaredItem(cluster: Cluster, schema: AttributeSchema, name: string): boolean {
  if ('to' in schema) return canReferTo(cluster, schema, name);
  if (schema === blocks.virtual_machine.attributes.virtual_switches) return networksOfSwitch(cluster, name).length > 0;
  return certainValue(name, fixedValuesOf(schema)) !== undefined;
}

/** `A; B` is only certain to be a list if all its items are declared. */
function afterSemicolon(
  cluster: Cluster,
  at: BlockAt,
  schema: AttributeSchema,
  list: ListValue,
): OtherMeaning | undefined {
  const written = at.declaration.text.slice(list.span.start, list.span.end);
  if (!/^[^[({@].*;/.test(written)) return undefined;
  if (list.items.every((item) => 'text' in item && isDeclaredItem(cluster, schema, item.text))) return undefined;
  return { spans: list.items.map(({ span }) => span), cause: "';' can also end the attribute.", fixes: [] };
}

function afterValue(cluster: Cluster, nesting: Nesting, { name, value }: Attribute): OtherMeaning | undefined {
  const [at] = nesting;
  const block = blockSchema(at.block.keyword.text);
  const schema = block && attributeSchema(block, name.text);
  if (!block || !schema) return undefined;
  if (value?.kind === 'list') return afterSemicolon(cluster, at, schema, value);
  if (value?.kind !== 'string' || at.declaration.text[value.span.start] === '"') return undefined;
  if ('to' in schema && canReferTo(cluster, schema, value.text)) return undefined;
  const place = { declaration: at.declaration, span: value.span };
  const divisions = divisionsOf(value.text);
  const setting = divisions.find((division) => nesting.some((around) => beginsSettingOf(around, division)));
  if (setting) {
    const { head, word, rest } = setting;
    const statement = `${attributeNamed(word, block) ?? word} = ${rest === '' ? 'true' : rest}`;
    const fix = replacement(`Write ${statement} as an attribute`, place, `${writeName(head)}  ${statement}`);
    return { spans: [place.span], cause: `'${word}' can also begin another attribute.`, fixes: [fix] };
  }
  const named = divisions.find(({ head }) => isNameInUse(cluster, schema, head));
  if (!named) return undefined;
  const remark = value.text.slice(named.head.length + 1);
  const fix = replacement(`Write ${writeName(named.head)}`, place, `${writeName(named.head)} /* ${remark} */`);
  return { spans: [place.span], cause: `It can also mean ${named.head}.`, fixes: [fix] };
}

function afterLabel({ declaration }: BlockAt, label: Word): OtherMeaning | undefined {
  const place = { declaration, span: label.span };
  for (const { head, word, rest } of divisionsOf(label.text)) {
    const keyword = certainBlock(word, undefined);
    if (keyword === undefined || rest === '') continue;
    const header = `${keyword} ${writeName(rest)}`;
    const fix = replacement(
      `Write ${header} as another block`,
      place,
      writeName(head) + lineBreakOf(declaration) + header,
    );
    return { spans: [place.span], cause: `'${word}' can also begin another block.`, fixes: [fix] };
  }
  return undefined;
}

function otherMeaningOf(cluster: Cluster, { code, place }: Finding): OtherMeaning | undefined {
  const nesting = code === 'language/syntax' ? nestingAt(place) : undefined;
  if (!nesting) return undefined;
  const [at, parent] = nesting;
  const { label, body, items } = at.block;
  const isInLabel = label !== undefined && spanTouches(label.span, place.span.start);
  if (isInLabel) return body || parent ? undefined : afterLabel(at, label);
  const item = items.find((inner) => inner.kind === 'attribute' && inner.value?.span.start === place.span.start);
  return item?.kind === 'attribute' ? afterValue(cluster, nesting, item) : undefined;
}

/** Adds the other meaning of such words to their finding. No fix for them is preferred, not even one that declares the name. */
export function withOtherMeanings(cluster: Cluster, findings: readonly Finding[]): readonly Finding[] {
  const meanings = new Map<Finding, OtherMeaning>();
  for (const finding of findings) {
    const meaning = otherMeaningOf(cluster, finding);
    if (meaning) meanings.set(finding, meaning);
  }
  if (meanings.size === 0) return findings;
  // A reference has the very span of its value.
  const undecided = new Set([...meanings.values()].flatMap(({ spans }) => spans));
  return findings.map((finding) => {
    const { message, place, fixes } = finding;
    const meaning = meanings.get(finding);
    if (meaning)
      return {
        ...finding,
        message: `${message} ${meaning.cause}`,
        fixes: [...withoutPreference(fixes), ...meaning.fixes],
      };
    return undecided.has(place.span) ? { ...finding, fixes: withoutPreference(fixes) } : finding;
  });
}
