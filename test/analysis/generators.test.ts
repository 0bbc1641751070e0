/** The random designs and scenarios use every word of the language that can change a result. */
// @module-tag slow

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { verifyTolerance } from '../../src/analysis/tolerance/verify';
import { blockingFindings, errorFindings } from '../../src/checks/check';
import { actionForms } from '../../src/language/schema/actions';
import { resourceKeywords } from '../../src/language/schema/group';
import { blocks } from '../../src/language/schema/schema';
import { runToEnd } from '../../src/util/slices';
import { actionOf } from '../simulation/support';
import { blocksIn } from '../support/blocks';
import { clusterOf, designOf } from '../support/design';
import { anyDesign } from './any-design';
import { anyActions } from './any-scenario';
import { anyDesignWithTargets } from './any-targets';

/** What no generator writes, and why it changes no run and no verdict. */
const exceptions: readonly (readonly [words: RegExp, reason: string])[] = [
  [/\.(?:description|customer|author)$/, 'is only shown'],
  [/^include$/, 'only divides a design into files'],
  [/^scenario$/, 'holds actions, which the properties give to the simulation directly'],
  [/^rules\b/, 'only sets the severity of findings'],
  [/^node\.updates$|\.edition$/, 'is only checked'],
  [/^storage_class\.supports$/, 'is only checked'],
  [/^disk\.lun$/, 'only identifies the disk in checks and scripts'],
  [/^generic_service\.service_name$/, 'only identifies the service in checks and scripts'],
  [/^virtual_machine\.check_heartbeat$/, 'is only checked and exported'],
  [/^virtual_machine\.static_mac_address$/, 'is only checked and exported'],
];

/** An attribute that all resources have counts once for virtual machines, and once for the others. */
function wordOf(keyword: string, attribute: string): string {
  const isCommon = resourceKeywords.every((kind) => attribute in blocks[kind].attributes);
  const isResource = keyword !== 'virtual_machine' && resourceKeywords.some((kind) => kind === keyword);
  return `${isCommon && isResource ? 'resource' : keyword}.${attribute}`;
}

function wordsIn(text: string): readonly string[] {
  return blocksIn(text).flatMap(({ block: { keyword, items } }) => [
    keyword.text,
    ...items.flatMap((item) => (item.kind === 'attribute' ? wordOf(keyword.text, item.name.text) : [])),
  ]);
}

function sample<T>(arbitrary: fc.Arbitrary<T>, numRuns: number): readonly T[] {
  return fc.sample(arbitrary, { seed: 1, numRuns });
}

const designs = sample(anyDesign, 1500);

describe('a sample of random designs', () => {
  const written = new Set([...designs, ...sample(anyDesignWithTargets, 100)].flatMap(wordsIn));
  const words = Object.entries(blocks).flatMap(([keyword, { attributes }]) => [
    keyword,
    ...Object.keys(attributes).map((attribute) => wordOf(keyword, attribute)),
  ]);

  it('has every block and attribute but the exceptions', () => {
    const excepted = words.filter((word) => exceptions.some(([pattern]) => pattern.test(word)));
    expect(words.filter((word) => !written.has(word))).toEqual(excepted);
  });

  it('has no exception for a word that the language lacks', () => {
    expect(exceptions.filter(([pattern]) => !words.some((word) => pattern.test(word)))).toEqual([]);
  });

  it('can be simulated', () => {
    expect(designs.flatMap((text) => blockingFindings(designOf(text)).map(({ message }) => message))).toEqual([]);
  });

  it('has a good share that is free of errors and survives any one node', () => {
    const request = { failures: 1, kinds: ['node'], ordered: false } as const;
    const sound = designs
      .slice(0, 300)
      .map(designOf)
      .filter((design) => errorFindings(design).length === 0)
      .filter(
        ({ cluster }) => runToEnd(verifyTolerance(new FailureSimulator(cluster), request)).counterexamples.length === 0,
      );
    expect(sound.length).toBeGreaterThan(60);
  });
});

it('a sample of random scenarios has every action', () => {
  const clusters = designs.slice(0, 200).map(clusterOf);
  const lines = sample(anyActions, 12_000).flatMap((actionsFor, at) => {
    const cluster = clusters[at % clusters.length];
    return cluster ? actionsFor(cluster) : [];
  });
  const used = new Set(lines.map((line) => actionOf(line.replace('at ', '')).phrase.form));
  expect(actionForms.map(({ id }) => id).filter((id) => !used.has(id))).toEqual([]);
});
