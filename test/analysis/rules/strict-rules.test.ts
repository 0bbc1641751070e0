import { expect, it } from 'vitest';
import { simulationFindings } from '../../../src/analysis/rules/rules';
import { checkDesign } from '../../../src/checks/check';
import { applyEdits } from '../../../src/checks/fix';
import { createDocument, type Document } from '../../../src/language/document';
import { readDesign } from '../../../src/model/design';
import { runToEnd } from '../../../src/util/slices';

const machine = (name: string): string => `virtual_machine ${name} { memory = 4GB }`;
const service = (name: string): string => `generic_service ${name} { }`;

/** Each letter of `sites` is a node in that site. */
function design(sites: string, rule: string, resource = machine, cluster = ''): string {
  return `cluster C { version = "2025"  ${cluster}  quorum { witness = "account" } }
site A
site B
${Array.from(sites, (site, index) => `node N${index} { memory = 64GB  site = ${site} }`).join('\n')}
group ERP { owner = N0  ${resource('ERP')} }
group BI { owner = N1  ${resource('BI')} }
affinity_rule Apart { kind = ${rule}  groups = [ERP, BI] }
`;
}

function findingsOf(document: Document) {
  const read = readDesign([document]);
  const early = checkDesign(read);
  return [...early, ...runToEnd(simulationFindings(read, early))].filter(
    ({ code, severity }) => severity === 'error' || /^affinity|not-tolerant$/.test(code),
  );
}

const asClass = 'Replace Apart with an anti-affinity class';
const soften = 'Make Apart a soft rule';

// prettier-ignore
it.each([
  ['two nodes',              design('AB', 'different_node'),              [['affinity/unsatisfiable', asClass, soften]]],
  ['roles without machines', design('AB', 'different_node', service),     [['affinity/unsatisfiable', asClass, soften]]],
  ['a soft rule',            design('AB', 'different_node  soft = true'), []],
  ['a spare node',           design('ABA', 'different_node'),             []],
  ['one node in a site',     design('ABA', 'different_fault_domain'),     [['affinity/unsatisfiable', soften]]],
  ['two nodes in each site', design('ABAB', 'different_fault_domain'),    []],
  ['the loss of a site',     design('ABAB', 'different_fault_domain', machine, 'must_survive = [site]'), [['design/not-tolerant', soften]]],
])('reports a strict rule that keeps a role offline, and each fix ends that: %s', (_, text, expected) => {
  const document = createDocument('test.hacluster', text);
  const findings = findingsOf(document);
  expect(findings.map(({ code, fixes }) => [code, ...fixes.map(({ title }) => title)])).toEqual(expected);
  for (const { severity } of findings) expect(severity).toBe(text.includes('must_survive') ? 'error' : 'warning');
  for (const { edits } of findings.flatMap(({ fixes }) => fixes))
    expect(findingsOf(createDocument('test.hacluster', applyEdits(document, edits)))).toEqual([]);
});
