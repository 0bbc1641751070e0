import { expect, it } from 'vitest';
import { createDocument } from '../../../src/language/document';
import { readDesign } from '../../../src/model/design';
import { inlayHintsIn } from '../../../src/server/lsp/inlay-hints';

const role = (inside: string): string => `group SQL { owner = A  virtual_machine SQL { memory = 8GB  ${inside} } }`;

it.each([
  [role(''), /^$/],
  [role('possible_owners = [A]'), /^if it fails: SQL stays down$/],
  [role('generation = 2  virtual_tpm = local'), /^if it fails: SQL stays down$/],
  [`${role('')}\nvirtual_machine DC { memory = 4GB  host = A }`, /^if it fails: DC stays down$/],
  [
    `${role('').replace('8GB', '40GB')}\nvirtual_machine DC { memory = 4GB  host = A }`,
    /^if it fails: DC stays down, \d+ GB short$/,
  ],
])('the hint at a node says what its failure does: %s', (roles, label) => {
  const document = createDocument(
    'a.hacluster',
    `node A { memory = 64GB }\nnode B { memory = 32GB }\ncluster C\n${roles}`,
  );
  const range = { start: { line: 0, character: 0 }, end: { line: 0, character: 99 } };
  expect(inlayHintsIn({ document, design: readDesign([document]) }, range).at(-1)?.label ?? '').toMatch(label);
});
