import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../src/checks/check';
import { exampleDesign, infrastructureSections, moreDesigns } from '../../src/language/reference/introduction';
import { generatedFiles } from '../../src/language/reference/markdown';
import { blocks } from '../../src/language/schema/schema';
import type { AttributeSchema, BlockSchema } from '../../src/language/schema/types';
import { inputOfScenario } from '../../src/run/input';
import { simulate } from '../../src/simulation/simulate';
import { designOf } from '../support/design';

const designs = [
  exampleDesign,
  ...Object.values(moreDesigns),
  ...Object.values(infrastructureSections).map(({ design }) => design),
];

const root = path.resolve(import.meta.dirname, '../..');

describe('files generated from the schema', () => {
  it.each(generatedFiles())('$path is up to date (npm run generate)', ({ path: file, text }) => {
    expect(readFileSync(path.join(root, file), 'utf8')).toBe(text);
  });

  it.each(designs)('the language reference shows a design without problems, whose expectations hold (%#)', (design) => {
    const worst = checkDesign(designOf(design)).filter(({ severity }) => severity !== 'info');
    expect(worst.map(({ message }) => message)).toEqual([]);
    const { cluster } = designOf(design);
    const verdicts = cluster.scenarios.all.flatMap((one) => simulate(cluster, inputOfScenario(one)).verdicts);
    expect(verdicts.filter(({ passed }) => !passed)).toEqual([]);
  });
});

describe('schema', () => {
  const all: readonly (readonly [string, BlockSchema])[] = Object.entries(blocks);
  const attributes: readonly (readonly [string, AttributeSchema])[] = all.flatMap(([keyword, block]) =>
    Object.entries(block.attributes).map(([name, schema]) => [`${keyword}.${name}`, schema] as const),
  );

  it.each(attributes)('%s has a description', (_, schema) => {
    expect(schema.doc).toMatch(/^[A-Z].*\.$/s);
  });

  it.each(attributes)('%s has a default inside its range', (_, schema) => {
    if (schema.type !== 'integer' && schema.type !== 'size' && schema.type !== 'duration') return;
    const values = typeof schema.default === 'object' ? Object.values(schema.default) : [schema.default];
    for (const value of values) {
      if (typeof value !== 'number') continue;
      expect(value).toBeGreaterThanOrEqual(schema.min ?? value);
      expect(value).toBeLessThanOrEqual(schema.max ?? value);
    }
  });

  it('names only blocks that exist inside blocks', () => {
    const unknown = all.flatMap(([, block]) => (block.blocks ?? []).filter((inner) => !Object.hasOwn(blocks, inner)));
    expect(unknown).toEqual([]);
  });
});
