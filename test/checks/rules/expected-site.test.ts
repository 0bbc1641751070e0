import { expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { designOf, editedDesign } from '../../support/design';
import { eastAndWest } from '../../support/two-sites';

function check(expectation: string) {
  const design = designOf(`${eastAndWest}scenario S {\n  at 0s fail site East\n  expect ${expectation}\n}\n`);
  const findings = checkDesign(design).filter(({ code }) => /^language|contradiction|impossible-state/.test(code));
  return { design, findings };
}

it.each([
  ['CRM online on West', []],
  ['CRM online on site West within 10m', []],
  ['CRM online on West; expect CRM online on W1', []],
  ['CRM online on East', ['CRM is expected in East, where its possible owners are without power.']],
  ['CRM online on Empty', ['CRM is expected in Empty, where it has no possible owner.']],
  [
    'Orders serving on W1; expect Orders serving on East',
    ['This expectation and an earlier one cannot both be met at the same time.'],
  ],
  ['CRM online on SAN', ['No node, virtual machine or site is named SAN.']],
  ['CRM online on site W1', ['No site is named W1.']],
  ['CRM owned by West', ['No node or virtual machine is named West.']],
  ['CRM online on Nowhere', ['Nothing in the design is named Nowhere.']],
  ['Shop serving on West', ['Application Shop is on no node. Expect this of one of its roles.']],
  ['Guests serving on West', ['Guest cluster Guests is on no node. Expect this of one of its roles.']],
  ['Farm serving on W1', ['NLB cluster Farm is on no node. Expect this of one of its hosts.']],
])('expect %s: %j', (expectation, messages) => {
  expect(check(expectation).findings.map(({ message }) => message)).toEqual(messages);
});

it.each([
  ['CRM online in West', 'CRM online on West'],
  ['CRM online at West', 'CRM online on West'],
  ['CRM runs in site West within 10m', 'CRM serving on site West within 10m'],
  ['CRM fails over to West', 'CRM serving on West'],
  ['CRM online on Wset', 'CRM online on West'],
  ['CRM online on site west', 'CRM online on site West'],
])('a fix changes %s to %s', (typed, fixed) => {
  const { design, findings } = check(typed);
  const [scenario] = editedDesign(design, findings[0]?.fixes[0]?.edits ?? []).cluster.scenarios.all;
  expect(scenario?.declaration.text).toContain(`expect ${fixed}\n`);
});
