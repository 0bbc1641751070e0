import { expect, it } from 'vitest';
import { parseSavedTrace } from '../../src/interchange/hatrace/read';
import { replayedRun } from '../../src/interchange/hatrace/replay';
import { savedTrace } from '../../src/interchange/hatrace/write';
import { runOf } from '../support/result';
import { eastAndWest } from '../support/two-sites';

function verdictsOf(statements: string, design = eastAndWest) {
  const [, run] = runOf(design, statements);
  return run.verdicts;
}

it.each([
  // action, subject and state, the sites for which it holds
  ['fail node E1', 'CRM online', ['East']],
  ['fail site East', 'CRM online', ['West']],
  ['move group CRM to W1', 'group CRM online', ['West']],
  ['fail site East', 'virtual_machine CRM serving', ['West']],
  ['fail site East', 'Orders serving', ['West']],
  ['fail site East', 'disk Data online', ['West']],
  ['fail node W2', 'Inner online', ['East']],
  ['move group G1 to W2', 'Inner online', ['West']],
  ['move group Inner to G2', 'Queue online', ['West']],
  ['fail node E1', 'Local online', ['East']],
  ['fail node E1', 'W1 up', ['West']],
  ['offline group CRM', 'CRM offline', ['East']],
  ['offline group CRM', 'CRM online', []],
  ['fail node W2', 'Shop serving', []],
  ['fail node W2', 'Guests serving', []],
  ['fail node W2', 'Farm serving', []],
])('after %s, %s holds on %j', (action, claim, expected) => {
  const sites = ['East', 'West', 'Empty'];
  const verdicts = verdictsOf([`at 0s ${action}`, ...sites.map((site) => `expect ${claim} on ${site}`)].join(';'));
  expect(sites.filter((_, index) => verdicts[index]?.passed)).toEqual(expected);
});

it.each([
  ['on East at 30s', true],
  ['on East always', false],
  ['on site West within 10m', true],
  ['on site "west"', true],
  ['on site W1', false],
])('after a move to the other site, online %s is %s', (words, passed) => {
  expect(verdictsOf(`at 1m move group CRM to W1; expect CRM online ${words}`)).toMatchObject([{ passed }]);
});

it.each([
  // new name of W1, expectation, passes
  ['East', 'on East', true],
  ['East', 'on site East', false],
  ['site', 'on site', true],
  ['site', 'on site within 10m', true],
  ['site', 'on site at 1h', true],
  ['site', 'on site West', true],
])('on a node of West that is called %s, online %s is %s', (name, words, passed) => {
  const statements = `at 0s move group CRM to "${name}"; expect CRM online ${words}`;
  expect(verdictsOf(statements, eastAndWest.replaceAll('W1', `"${name}"`))).toMatchObject([{ passed }]);
});

it.each([
  ['{ rack = R1 }', 'online on W1 in West'],
  ['{ }', 'online on W1 in no site'],
])('names where the role is instead, on node W1 %s', (node, words) => {
  const design = eastAndWest.replace('{ rack = R1 }', node);
  const [verdict] = verdictsOf('at 0s move group CRM to W1; expect CRM online on East', design);
  expect(verdict?.detail).toContain(words);
});

it('a saved simulation keeps the verdicts', () => {
  const [cluster, run] = runOf(
    eastAndWest,
    'at 0s fail node E1; expect CRM online on site East; expect CRM online on West',
  );
  const parsed = parseSavedTrace(JSON.stringify(savedTrace(cluster, run, '')));
  if ('problem' in parsed) throw new Error(parsed.problem);
  expect(replayedRun(parsed.trace, cluster, true).verdicts).toMatchObject([
    { text: 'CRM online on site East', passed: true },
    { text: 'CRM online on West', passed: false },
  ]);
});
