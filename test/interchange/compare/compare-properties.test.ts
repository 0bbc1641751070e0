import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { format } from '../../../src/language/format/format';
import { blockSchema } from '../../../src/language/schema/schema';
import type { AttributeSchema } from '../../../src/language/schema/types';
import type { Attribute, Block } from '../../../src/language/tree';
import { anyDesign } from '../../analysis/any-design';
import { documentOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { compare, lines } from './support';

/** The next value that an attribute can have; undefined if its type has no simple one. */
function otherValue(schema: AttributeSchema, { value }: Attribute): string | undefined {
  if (schema.type === 'boolean') return value?.kind === 'name' && value.text === 'true' ? 'false' : 'true';
  if (schema.type === 'keyword' && value && 'text' in value)
    return schema.words[(schema.words.indexOf(value.text) + 1) % schema.words.length];
  if (schema.type === 'size' && value?.kind === 'number') return `${String(value.value + 1)}${value.unit ?? ''}`;
  return undefined;
}

interface Changeable {
  readonly block: string;
  readonly name: string;
  readonly text: string;
}

function changesOf(text: string): readonly Changeable[] {
  let offset = 0;
  return documentOf(text).declarations.flatMap((declaration) => {
    const start = offset;
    offset += declaration.text.length;
    const within = (block: Block): readonly Changeable[] =>
      block.items.flatMap((item): readonly Changeable[] => {
        if (item.kind === 'block') return within(item);
        if (item.kind !== 'attribute' || !item.value) return [];
        const schema = blockSchema(block.keyword.text)?.attributes[item.name.text];
        const other = schema && otherValue(schema, item);
        if (other === undefined) return [];
        const { span } = item.value;
        const written = item.value.kind === 'string' ? JSON.stringify(other) : other;
        const changed = text.slice(0, start + span.start) + written + text.slice(start + span.end);
        return [{ block: block.keyword.text, name: item.name.text, text: changed }];
      });
    return declaration.blocks
      .filter(({ keyword }) => keyword.text !== 'defaults' && keyword.text !== 'scenario')
      .flatMap(within);
  });
}

const folder = 'examples';
const examples = readdirSync(folder)
  .filter((name) => name.endsWith('.hacluster'))
  .map((name) => readFileSync(`${folder}/${name}`, 'utf8'));
const designs = fc.oneof(fc.constantFrom(...examples), anyDesign);

describe('any design', () => {
  it('has no difference from itself, in another layout or order', () => {
    fc.assert(
      fc.property(designs, fc.infiniteStream(fc.nat(1000)), (text, order) => {
        const parts = documentOf(format(documentOf(text))).declarations.map((one) => `${one.text}\n`);
        const shuffled = parts
          .map((part) => ({ part, rank: Number(order.next().value) }))
          .sort((one, other) => one.rank - other.rank)
          .map(({ part }) => part);
        const { differences, state } = compare(text, shuffled.join(''));
        expect(lines([...differences, ...state])).toEqual([]);
      }),
      { numRuns: propertyRuns(20) },
    );
  });

  it('has exactly one difference after one setting was changed', () => {
    fc.assert(
      fc.property(designs, fc.nat(), (text, choice) => {
        const changes = changesOf(text);
        const change = changes[choice % changes.length];
        const { differences, state } = compare(text, change?.text ?? '');
        expect([...differences, ...state].map(({ setting }) => setting)).toEqual([change?.name]);
      }),
      { numRuns: propertyRuns(60) },
    );
  });
});
