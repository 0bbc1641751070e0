import { expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { designOf } from '../../support/design';

it.each([
  ['network N { role = clustr }', true],
  ['network N { role = no_cluster }', false],
  ['network N { role = no_client }', false],
  ['group G { owner = HV1 }', true],
  ['group G { owner = HV02 }', false],
])('only a corrected spelling is a preferred fix: %s', (text, expected) => {
  const findings = checkDesign(designOf(`cluster C { version = "2022" }\nnode HV01 { memory = 64GB }\n${text}`));
  const fixes = findings.filter(({ code }) => code.startsWith('language/')).flatMap((finding) => finding.fixes);
  expect(fixes.length).toBeGreaterThan(0);
  expect(fixes.some(({ preferred }) => preferred)).toBe(expected);
});
