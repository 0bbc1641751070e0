import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { faultSections } from '../../src/extension/features/simulation/fault-sections';
import type { FaultChoice } from '../../src/protocol/simulation';
import { faultChoices } from '../../src/server/features/simulation/faults';
import { clusterOf } from '../support/design';

const choice = (group: FaultChoice['group'], action: string): FaultChoice => ({
  group,
  action,
  label: '',
  description: '',
});
const nodes = ['A', 'B', 'C', 'D', 'E'].map((name) => choice('node', `fail node ${name}`));
const [repair, force] = [choice('node', 'repair node F'), choice('administrator', 'force quorum on A')];

describe('the list of failures', () => {
  it.each(['two-switches', 'sixteen-hosts', 'stretched-sites'])(
    'is short for %s, and has every choice once',
    (name) => {
      const choices = faultChoices(clusterOf(readFileSync(`examples/${name}.hacluster`, 'utf8')));
      const { usual, sections } = faultSections(choices);
      const listed = [usual, ...sections.values()].flat();
      expect(usual.length + sections.size).toBeLessThanOrEqual(18);
      expect(listed.map(({ action }) => action).sort()).toEqual(choices.map(({ action }) => action).sort());
    },
  );

  it.each([
    ['a repair', [...nodes, repair], [repair]],
    ['a step that is needed', [force, ...nodes, repair], [force, repair]],
    ['no step that is not needed', [...nodes, force], []],
  ])('has %s before the first nodes', (_, choices, first) => {
    expect(faultSections(choices).usual).toEqual([...first, ...nodes.slice(0, 4)]);
  });

  it.each([
    ['E', 'EABC'],
    ['DEABC', 'DEABC'],
  ])('begins with the nodes %s, which are not survived', (fatal, expected) => {
    const withOutcomes = nodes.map((node, index): FaultChoice => {
      const rank = fatal.indexOf(node.action.slice(-1));
      return {
        ...node,
        outcome: rank < 0 ? { text: '', mark: 'green', rank: 10 + index } : { text: '', mark: 'red', rank },
      };
    });
    const { usual } = faultSections([choice('network', 'fail network N'), ...withOutcomes]);
    expect(usual.map(({ action }) => action.slice(-1)).join('')).toBe(`${expected}N`);
  });
});
