// @module-tag slow

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runResult } from '../../../src/analysis/result/result';
import { defaultAnswers } from '../../../src/templates/choices';
import { newDesignText } from '../../../src/templates/design-text';
import { faultChoices } from '../../../src/server/features/simulation/faults';
import { clusterOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { runOf } from '../../support/result';
import { subjectOf } from './subject';
import { afterChoosing, templatesAt } from './templates';

const small = afterChoosing('¦', 'cluster');

function labelsAtEnd(text: string): readonly string[] {
  return templatesAt(subjectOf(`${text}\n¦`)).map(({ label }) => label);
}

/** Adds templates one after the other. Those that need something else first are skipped. */
function withTemplates(start: string, labels: readonly string[]): string {
  return labels.reduce(
    (text, label) => (labelsAtEnd(text).includes(label) ? afterChoosing(`${text}\n¦`, label) : text),
    start,
  );
}

/** Simulates everything that the picker offers, and returns what is not tested. */
function untestedIn(text: string): readonly string[] {
  const choices = faultChoices(clusterOf(text)).filter(({ group }) => group !== 'scenario');
  expect(choices.length).toBeGreaterThan(5);
  return choices.flatMap(({ action }) => {
    const [cluster, run] = runOf(text, `at 0s ${action}`);
    const { untested } = runResult(cluster, run).outcome;
    return untested ? `${action}: ${untested.missing}` : [];
  });
}

const labels = labelsAtEnd(withTemplates(small, ['vm', 'vm']));

describe('a design made only of templates', () => {
  it.each<readonly [string, string, readonly string[]]>([
    ['a virtual machine', small, ['vm']],
    ['an availability group and unused disks', small, ['availability_group', 'sql', 'disk', 'csv']],
    ['two sites', small, ['vm', 'site', 'site']],
    ['two single switches', small, ['vm', 'switch (with cables)', 'switch (with cables)']],
    ['a network after its virtual machines', 'cluster C { }\n', ['node', 'node', 'vm', 'vm', 'network', 'network']],
    ['every template', small, ['vm', ...labels]],
    ['every template after New Design', newDesignText(defaultAnswers), labels],
  ])('has a result for every failure of the picker with %s', (_, start, added) => {
    expect(untestedIn(withTemplates(start, added))).toEqual([]);
  });

  it('has a result for every failure of the picker with any templates', () => {
    fc.assert(
      fc.property(fc.array(fc.constantFrom(...labels), { minLength: 2, maxLength: 8 }), (added) => {
        expect(untestedIn(withTemplates(small, added))).toEqual([]);
      }),
      { numRuns: propertyRuns(5) },
    );
  });

  it('has one attribute on a line, and fits beside the diagram', () => {
    const lines = withTemplates(small, ['vm', ...labels]).split('\n');
    expect(lines.filter((line) => line.length > 54 || line.split(' = ').length > 2)).toEqual([]);
  });
});
