import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checksFor } from '../../src/checks/rule-index';
import { factTables } from '../../src/checks/facts/facts';
import { designWithFacts } from '../../src/checks/run-rules';
import { allRules } from '../../src/checks/rules';
import { createDocument } from '../../src/language/document';
import { readDesign } from '../../src/model/design';
import { changed, diceOf, mutationOf } from '../support/mutations';
import { propertyRuns } from '../support/property-runs';
import { ruleExamples } from '../support/rule-pages';
import { sampleOf } from '../support/sample';

/**
 * Returns what rules and facts find in declarations that contain none of the words in their `about` property. This
 * should be nothing.
 */
function foundElsewhere(text: string): readonly string[] {
  const design = designWithFacts(readDesign([createDocument('a', text)]));
  return design.bound.flatMap((bound) => {
    const checks = checksFor(bound);
    const applicableFacts = checks.facts.flat().map(({ name }) => name);
    const rulesLeftOut = allRules.filter((rule) => 'check' in rule && !checks.rules.includes(rule));
    const factsLeftOut = factTables
      .flatMap((table) => Object.entries(table))
      .filter(([name]) => !applicableFacts.includes(name));
    return [
      ...rulesLeftOut.flatMap((rule) => ('check' in rule && rule.check(bound, design).length > 0 ? [rule.code] : [])),
      ...factsLeftOut.flatMap(([name, fact]) => (fact.collect(bound, design).length > 0 ? [name] : [])),
    ];
  });
}

const inDefaults = [
  '',
  'virtual_machine { restart_action = restart  guest_os = "Windows XP"  virtual_switches = ["None"] }',
  'physical_disk { pending_timeout = 2h  possible_owners = [HostA] }',
  'virtual_machine_configuration { restart_period = 9h }',
  'group { failover_threshold = 0  auto_failback = true  failback_window_start = 3  anti_affinity_class_names = ["A"] }',
  'vhd { kind = differencing }',
  'disk { resiliency = parity }',
];

function machine(vhd: string): string {
  return `group G { virtual_machine V { vhd "C:\\a.vhdx" { ${vhd} } } }`;
}

describe('rules that apply to a declaration', () => {
  it.each(sampleOf(ruleExamples()).map(({ code, incorrect, correct }) => [code, incorrect, correct] as const))(
    'no rule or fact finds anything in declarations that it is not about: %s',
    (_, incorrect, correct) => {
      expect(foundElsewhere(incorrect)).toEqual([]);
      expect(foundElsewhere(correct)).toEqual([]);
    },
  );

  it(
    'skipped rules and facts also find nothing after random edits, or with attributes from defaults',
    { tags: 'slow' },
    () => {
      const examples = ruleExamples().map(({ incorrect }) => incorrect);
      fc.assert(
        fc.property(fc.constantFrom(...examples), fc.constantFrom(...inDefaults), fc.nat(), (example, block, seed) => {
          const text = `${example}\ndefaults { ${block} }\n`;
          expect(foundElsewhere(changed(text, mutationOf(text, diceOf(seed))))).toEqual([]);
        }),
        { numRuns: propertyRuns(400) },
      );
    },
  );

  it.each([
    ['node A { memory = 8GB }', 'storage/volume-overfull', false],
    ['node A { memory = 8GB }', 'node/single', true],
    ['disk D { storage = S }', 'storage/volume-overfull', true],
    ['disk D { storage = S }', 'storage/not-shared', false],
    [machine(''), 'storage/guid-mismatch', true],
    [machine(''), 'storage/differencing-cycle', false],
    [machine('parent = "C:\\b.vhdx"'), 'storage/differencing-cycle', true],
    [machine(''), 'vm/failover-disabled', false],
    [`defaults { virtual_machine { restart_action = restart } }\n${machine('')}`, 'vm/failover-disabled', true],
  ])('%s | %s | runs: %s', (text, code, runs) => {
    const last = readDesign([createDocument('a', text)]).bound.slice(-1);
    expect(last.flatMap((one) => checksFor(one).rules).some((rule) => rule.code === code)).toBe(runs);
  });
});
