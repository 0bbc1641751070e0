/** Several words without quotation marks can be one name, or a name and the next statement. */

import type { Finding, Fix, Place } from '../../language/declaration';
import { attributeSchema, blockSchema } from '../../language/schema/schema';
import type { AttributeSchema, BlockSchema } from '../../language/schema/types';
import { spanTouches } from '../../language/span';
import { isNumber, writeName } from '../../language/tokens';
import type { Attribute, Word } from '../../language/tree';
import { truthOf } from '../../model/bind/read-value';
import { adviceForAttribute, attributeNamed, certainBlock, certainValue } from '../../model/bind/suggestions';
import type { Cluster } from '../../model/cluster';
import { attributeIn, lineBreakOf, type BlockAt } from '../edits/text';
import { withoutPreference } from '../edits/value-fixes';
import { nestingAt } from './fixes';
import { canReferTo } from './references';

/** Another way to read some words. */
interface OtherMeaning {
  readonly place: Place;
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
function beginsSetting({ block }: BlockAt, schema: BlockSchema, { word, rest }: Division): boolean {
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

function afterValue(cluster: Cluster, at: BlockAt, { name, value }: Attribute): OtherMeaning | undefined {
  const block = blockSchema(at.block.keyword.text);
  const schema = block && attributeSchema(block, name.text);
  if (!block || !schema || value?.kind !== 'string' || at.declaration.text[value.span.start] === '"') return undefined;
  if ('to' in schema && canReferTo(cluster, schema, value.text)) return undefined;
  const place = { declaration: at.declaration, span: value.span };
  const divisions = divisionsOf(value.text);
  const setting = divisions.find((division) => beginsSetting(at, block, division));
  if (setting) {
    const { head, word, rest } = setting;
    const statement = `${attributeNamed(word, block) ?? word} = ${rest === '' ? 'true' : rest}`;
    const fix = replacement(`Write ${statement} as an attribute`, place, `${writeName(head)}  ${statement}`);
    return { place, cause: `'${word}' can also begin another attribute.`, fixes: [fix] };
  }
  const named = divisions.find(({ head }) => isNameInUse(cluster, schema, head));
  if (!named) return undefined;
  const remark = value.text.slice(named.head.length + 1);
  const fix = replacement(`Write ${writeName(named.head)}`, place, `${writeName(named.head)} /* ${remark} */`);
  return { place, cause: `It can also mean ${named.head}.`, fixes: [fix] };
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
    return { place, cause: `'${word}' can also begin another block.`, fixes: [fix] };
  }
  return undefined;
}

function otherMeaningOf(cluster: Cluster, { code, place }: Finding): OtherMeaning | undefined {
  const [at, parent] = code === 'language/syntax' ? (nestingAt(place) ?? []) : [];
  if (!at) return undefined;
  const { label, body, items } = at.block;
  const isInLabel = label !== undefined && spanTouches(label.span, place.span.start);
  if (isInLabel) return body || parent ? undefined : afterLabel(at, label);
  const item = items.find((inner) => inner.kind === 'attribute' && inner.value?.span.start === place.span.start);
  return item?.kind === 'attribute' ? afterValue(cluster, at, item) : undefined;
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
  const undecided = new Set([...meanings.values()].map(({ place }) => place.span));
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
