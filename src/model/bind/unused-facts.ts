/** Recognizes facts that the language has no word for, and that cannot change any answer, such as the VLAN of a network. */

import { attributeSchema, blockSchema, topKeywords } from '../../language/schema/schema';
import type { BlockSchema } from '../../language/schema/types';
import { isWrittenPlainly } from '../../language/spelling/values';
import type { Attribute, Block, Value } from '../../language/tree';
import { correctedSpelling } from '../../util/text';
import { adviceForAttribute, attributeByValue, certainAttribute, certainBlock, misplacedResource } from './suggestions';
import { adviceForWord, normalizeWord, patternOfWords } from './usual-words';

function textOf(value: Value): string {
  if ('text' in value) return value.text.toLowerCase();
  return `[${('items' in value ? value.items : value.operands).map(textOf).join(', ')}]`;
}

/** In `vendor = Dell NodeWeight 0`, a setting that lacks its `=` has become a part of the value. */
function containsSetting(value: Value, schema: BlockSchema): boolean {
  if (!('text' in value) || !isWrittenPlainly(value)) return false;
  const furtherWords = value.text.split(/ +-?/).slice(1);
  return furtherWords.some((word) => certainAttribute(word, schema) !== undefined || adviceForAttribute(word, schema));
}

function isUnusedAttribute({ name, key, value }: Attribute, parent: string): boolean {
  const schema = blockSchema(parent);
  if (!schema || attributeSchema(schema, name.text) || key || !value) return false;
  const text = textOf(value);
  const isHarmless = adviceForAttribute(name.text, schema)?.harmless?.test(text) === true;
  return isHarmless && !containsSetting(value, schema) && attributeByValue(name.text, text, schema) === undefined;
}

function isUnusedBlock({ keyword: { text: keyword }, label, items }: Block, parent: string | undefined): boolean {
  if (blockSchema(keyword)) return false;
  const { harmless, contents } = adviceForWord(keyword, parent) ?? {};
  // Without contents, the label is the value, as in `mpio off`.
  const value = items.length === 0 ? label?.text.toLowerCase() : undefined;
  if (!harmless?.test(value ?? '')) return false;
  const meant = certainBlock(keyword, parent) ?? misplacedResource(keyword, parent);
  // `note HV03` is rather a node.
  const isSlip = parent === undefined && correctedSpelling(keyword, [...topKeywords]) !== undefined;
  if (meant !== undefined || isSlip) return false;
  const isHarmlessInside = (inner: Attribute): boolean => {
    if (contents !== undefined && patternOfWords(contents).test(normalizeWord(inner.name.text))) return true;
    return adviceForWord(inner.name.text, parent)?.harmless?.test(inner.value ? textOf(inner.value) : '') === true;
  };
  return items.every((item) => item.kind === 'attribute' && isHarmlessInside(item));
}

/** Checks whether an item in a block of kind `parent` (undefined: at the top of a file) is such a fact. */
export function isUnusedFact(item: Attribute | Block, parent: string | undefined): boolean {
  return item.kind === 'block' ? isUnusedBlock(item, parent) : isUnusedAttribute(item, parent ?? '');
}
