/** The fix for a missing `}` restores the design, or leaves the choice to the user. */
import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { lex } from '../../../src/language/lexer';
import { readDesign } from '../../../src/model/design';
import { documentOf } from '../../support/design';
import { hasFixedCases, propertyRuns } from '../../support/property-runs';
import { findingOf, fixText } from '../support';

/** `|` is a line break, and the text between `‹` and `›` is missing. */
function textsOf(marked: string): { readonly typed: string; readonly meant: string } {
  const text = marked.replaceAll('|', '\n').replaceAll('VM', 'virtual_machine');
  return { typed: text.replaceAll(/‹[^›]*›/g, ''), meant: text.replaceAll(/[‹›]/g, '') };
}

it.each([
  'group A {|VM A {|memory = 1GB|}‹|}›|group B {|VM B {|memory = 1GB|}|}',
  'group A {|VM A {|memory = 1GB‹|}›|VM B {|memory = 1GB|}|}',
  'group A {|VM A {|memory = 1GB‹|}›|priority = high|}',
  'group A {|VM A {|priority = high|memory = 1GB|colour = red|}|resource B‹|}›',
  'group A {|VM A‹|}›|VM B {|host = N|}',
  'group A {|VM A {|host = N|}‹|}›',
  'group A {|VM A {|memory = 1GB‹|}|}›|group B',
  'group A {|VM A {|vhd "a" {|size = 1GB‹|}|}›|VM B|}',
  'group A {|  VM A {|    memory = 1GB‹|  }›|  VM B {|    memory = 1GB‹|  }›|  VM C|}',
  'group A {|  VM A {|    memory = 1GB‹|  }›|  tier = T|}',
  'group A {|  VM A {|    memory = 1GB|    priority = high|  }‹|}›',
  'group A {|  VM A‹|}›|  group B {|    VM B|  }',
  'group A {|  VM A‹|}›|VM B',
  'group A { VM A { memory = 1GB‹ }›  VM B }',
  'group A { VM A‹ }›|VM B',
  'group A {\r|\tVM A {\r|\t\tmemory = 1GB # assumed‹\r|\t}›\r|}',
  'cluster C {|quorum {|witness = "a"‹|}›|version = "2022"|}',
  'defaults {|group {|priority = low‹|}›|VM {|memory = 1GB|}|}|node N',
  'defaults {|node {|memory = 1GB|}‹|}›|node N',
  'site S {|  node A|  node B‹|}›',
])('closes %j', (marked) => {
  const { typed, meant } = textsOf(marked);
  expect(fixText(typed, 'language/syntax').text).toBe(meant);
});

it.each([
  'group A {|VM A {|memory = 1GB|tier = T|}',
  'guest_cluster G {|group A {|}|group B {|}',
  'site S {|node A|node B',
])('only offers a place in %j', (marked) => {
  expect(findingOf(textsOf(marked).typed, 'language/syntax').finding.fixes).toMatchObject([{ preferred: false }]);
});

describe('an example without one of its closing braces', () => {
  const folder = new URL('../../../examples/', import.meta.url);
  const examples = readdirSync(folder)
    .filter((name) => name.endsWith('.hacluster'))
    .map((name) => readFileSync(new URL(name, folder), 'utf8'));

  function modelOf(text: string): string {
    const { bound } = readDesign([documentOf(text)]);
    const model = bound.flatMap(({ declaration, declared }) => [...declaration.problems, ...declared]);
    return JSON.stringify(model, (key, value: unknown) => {
      if (['block', 'declaration', 'place', 'span'].includes(key)) return undefined;
      return value instanceof Map ? Object.fromEntries<unknown>(value) : value;
    });
  }

  it.each([
    ['as it is', (text: string) => text],
    ['without indentation', (text: string) => text.replaceAll(/^ +/gm, '')],
  ])('%s gets its model back, or stays unchanged', { tags: 'slow' }, (_, layOut) => {
    const cases = examples.flatMap((example) => {
      const text = layOut(example);
      const model = modelOf(fixText(example).text);
      const braces = lex(text).tokens.filter(({ kind }) => kind === '}');
      return braces.map(({ start, end }) => [text.slice(0, start) + text.slice(end), model] as const);
    });
    const models = new Map(cases);
    const numRuns = propertyRuns(100);
    let restored = 0;
    const property = fc.property(fc.noBias(fc.constantFrom(...models.keys())), (broken) => {
      const { text } = fixText(broken);
      if (text === broken) return;
      expect(modelOf(text) === models.get(broken), text).toBe(true);
      restored += 1;
    });
    fc.assert(property, { numRuns });
    if (hasFixedCases) expect(restored).toBeGreaterThan(0.9 * numRuns);
  });
});
