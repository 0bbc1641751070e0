import fc from 'fast-check';
import { expect, it } from 'vitest';
import { checkDesign } from '../../src/checks/check';
import { blocksSimulation } from '../../src/checks/codes';
import { addToList, removeFromList, removeStatement, setAttribute, type BlockAt } from '../../src/checks/edits/text';
import { fixAll } from '../../src/checks/fix';
import { spellingCode } from '../../src/checks/spelling';
import type { Declaration, Edit, Replacement } from '../../src/language/declaration';
import { format } from '../../src/language/format/format';
import { isSameTree } from '../../src/language/meaning';
import { attributeSchema, blockSchema } from '../../src/language/schema/schema';
import type { AttributeSchema } from '../../src/language/schema/types';
import {
  attributeVocabulary,
  blockVocabulary,
  valueVocabulary,
  type Vocabulary,
} from '../../src/language/spelling/vocabulary';
import type { Attribute, Block, Item, NumberValue, Value } from '../../src/language/tree';
import type { Design } from '../../src/model/design';
import { anyDesign } from '../analysis/any-design';
import { designOf, documentOf, editedDesign } from '../support/design';
import { propertyRuns } from '../support/property-runs';

type Pick = (choices: readonly string[]) => string;

function pickWith(numbers: readonly number[]): Pick {
  let count = 0;
  return (choices) => choices[(numbers[count++ % numbers.length] ?? 0) % choices.length] ?? '';
}

function spellingsOf(word: string, vocabulary: Vocabulary): readonly string[] {
  const others = [...vocabulary].filter(([, standard]) => standard === word).map(([key]) => key);
  const pascalCase = word.replaceAll(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase());
  return [word, pascalCase, word.toUpperCase(), word.replaceAll('_', '-'), ...others];
}

const unitWords: Readonly<Record<string, string>> = { GB: 'GiB', TB: 'terabytes', s: 'seconds', m: 'min', h: 'hours' };

function respellNumber({ span, text, value, unit = '' }: NumberValue, pick: Pick): Replacement {
  return { span, newText: pick([text, `"${text}"`, `${value} ${unit}`, `${value} ${unitWords[unit] ?? unit}`]).trim() };
}

function respellValue(source: string, schema: AttributeSchema, value: Value, pick: Pick): readonly Replacement[] {
  const { span } = value;
  const written = source.slice(span.start, span.end);
  if (value.kind === 'number' && schema.type !== 'string') return [respellNumber(value, pick)];
  if ('text' in value && (schema.type === 'keyword' || schema.type === 'boolean'))
    return [{ span, newText: pick(spellingsOf(value.text, valueVocabulary(schema))) }];
  const isList = value.kind === 'list' && value.items.length > 0 && schema.type === 'references';
  const isPlainText =
    value.kind === 'string' && /^"[\w.:\\/]*[.\\][\w.:\\/]*"$/.test(written) && /string|path/.test(schema.type);
  return isList || isPlainText ? [{ span, newText: pick([written, written.slice(1, -1)]) }] : [];
}

function respellItem(source: string, item: Item, parent: string | undefined, pick: Pick): readonly Replacement[] {
  if (item.kind === 'at') return item.time ? [respellNumber(item.time, pick)] : [];
  if (item.kind === 'expect') return [];
  if (item.kind === 'block') {
    const { span, text } = item.keyword;
    const inner = item.items.flatMap((child) => respellItem(source, child, text, pick));
    return [{ span, newText: pick(spellingsOf(text, blockVocabulary(parent))) }, ...inner];
  }
  const block = blockSchema(parent ?? '');
  const schema = block && attributeSchema(block, item.name.text);
  if (!schema || !item.value) return [];
  const name = { span: item.name.span, newText: pick(spellingsOf(item.name.text, attributeVocabulary(parent))) };
  return [name, ...respellValue(source, schema, item.value, pick)];
}

function respell({ text, blocks }: Declaration, pick: Pick): string {
  return blocks
    .flatMap((block) => respellItem(text, block, undefined, pick))
    .reduceRight(
      (changed, { span, newText }) => changed.slice(0, span.start) + newText + changed.slice(span.end),
      text,
    );
}

const anyRespelledDesign = fc
  .tuple(anyDesign, fc.array(fc.nat(1000), { minLength: 30, maxLength: 60 }))
  .map(([standard, numbers]) => {
    const pick = pickWith(numbers);
    const { declarations } = documentOf(standard);
    return { standard, respelled: declarations.map((declaration) => respell(declaration, pick)).join('') };
  });

/** The model is made from the syntax tree alone. */
function expectSameModel(actual: Design, expected: Design): void {
  const treeOf = ({ documents }: Design): readonly Block[] =>
    documents.flatMap(({ declarations }) => declarations.flatMap(({ blocks }) => blocks));
  expect(isSameTree(treeOf(actual), treeOf(expected)), actual.documents[0]?.text()).toBe(true);
}

function codesOf(design: Design): readonly string[] {
  return checkDesign(design)
    .map(({ code }) => code)
    .filter((code) => code !== spellingCode);
}

function withStandardSpelling(text: string): string {
  return fixAll([documentOf(text)], spellingCode).documents[0]?.text() ?? '';
}

it('a respelled design has the same model and findings, also when it is formatted, and its fixes restore it', () => {
  fc.assert(
    fc.property(anyRespelledDesign, ({ standard, respelled }) => {
      expectSameModel(designOf(respelled), designOf(standard));
      expectSameModel(designOf(format(documentOf(respelled))), designOf(standard));
      expect(codesOf(designOf(respelled))).toEqual(codesOf(designOf(standard)));
      expect(withStandardSpelling(respelled)).toBe(standard);
    }),
    { numRuns: propertyRuns(20) },
  );
});

function attributesIn(at: BlockAt): readonly { readonly at: BlockAt; readonly attribute: Attribute }[] {
  return at.block.items.flatMap((item) => {
    if (item.kind === 'block') return attributesIn({ ...at, block: item });
    return item.kind === 'attribute' ? [{ at, attribute: item }] : [];
  });
}

/** Changes every attribute of a design, in a way that `pick` selects. */
function editEverything(design: Design, pick: Pick): readonly Edit[] {
  const attributes = design.documents
    .flatMap(({ declarations }) => declarations)
    .flatMap((declaration) => declaration.blocks.flatMap((block) => attributesIn({ block, declaration })));
  return attributes.flatMap(({ at, attribute: { name, value, span } }) => {
    const change = pick(['add', 'take', 'set', 'remove']);
    if (change === 'remove') return removeStatement(at.declaration, span);
    if (value?.kind !== 'list')
      return value?.kind === 'number' ? setAttribute(at, name.text, `7${value.unit ?? ''}`) : [];
    if (change === 'set') return setAttribute(at, name.text, '[X]');
    const [first] = value.items;
    return change === 'take' && first
      ? (removeFromList(at.declaration, value, first) ?? [])
      : addToList(at.declaration, value, ['X']);
  });
}

it('edits and fixes have the same result in a respelled design', () => {
  fc.assert(
    fc.property(anyRespelledDesign, fc.array(fc.nat(3), { minLength: 7 }), ({ standard, respelled }, numbers) => {
      const resultsIn = (design: Design): readonly Design[] => {
        const fixes = checkDesign(design).flatMap(({ code, fixes }) => (code === spellingCode ? [] : fixes));
        const changes = [
          editEverything(design, pickWith(numbers)),
          ...fixes.filter(({ snippet }) => !snippet).map(({ edits }) => edits),
        ];
        return changes.map((edits) => editedDesign(design, edits));
      };
      const actual = resultsIn(designOf(respelled));
      const expected = resultsIn(designOf(standard));
      expect(actual).toHaveLength(expected.length);
      for (const [index, design] of actual.entries()) expectSameModel(design, expected[index] ?? designOf(''));
    }),
    { numRuns: propertyRuns(20) },
  );
});

const anyValue = fc.constantFrom(
  ...[
    'A',
    'A, B',
    '"A", B',
    'Yes',
    '0',
    '1',
    '$true',
    '4 GB',
    '"5 min"',
    '1.5 h',
    'High',
    'three way mirror',
    '2012 R2',
  ],
  ...[
    '10.0.0.1',
    'C:\\a b\\c.vhdx',
    '\\\\S\\W',
    'a/b, c/d',
    '(A)',
    'Node, Disk',
    'Two words',
    '10 Gbit/s',
    'A /* c */, B',
  ],
);

const anyStatement = fc
  .constantFrom('cluster', 'node', 'network', 'storage', 'disk', 'group', 'virtual_machine')
  .chain((keyword) => fc.tuple(fc.constant(keyword), fc.constantFrom(...attributeVocabulary(keyword).keys()), anyValue))
  .map(
    ([keyword, name, value]) =>
      `defaults { node { memory = 1GB }  virtual_machine { memory = 1GB } }\n${keyword} E { ${name} = ${value} }\n`,
  );

it('a text without errors has the same model as after its spelling fixes', () => {
  const isRead = (text: string): boolean => !codesOf(designOf(text)).some(blocksSimulation);
  fc.assert(
    fc.property(anyStatement.filter(isRead), (text) => {
      const fixed = designOf(withStandardSpelling(text));
      expectSameModel(fixed, designOf(text));
      expect(checkDesign(fixed).filter(({ code }) => code === spellingCode || blocksSimulation(code))).toEqual([]);
    }),
    { numRuns: propertyRuns(100) },
  );
});
