/** The work of `fixAll` grows with the design, and not with its square. */
import { expect, it } from 'vitest';
import { fixAll } from '../../../src/checks/fix';
import { createDocument, type Document } from '../../../src/language/document';
import { design } from './typed-design';

const count = 200;

function withRoles(role: string): string {
  const roles = Array.from({ length: count }, (_, index) => role.replaceAll('NAME', `V${index}`));
  return design({ more: roles.join('\n') });
}

/** Fixes a text, and counts the changes of its document. Each parses the declarations that it changes. */
function fixCountingChanges(text: string) {
  let changes = 0;
  const counting = (document: Document): Document => ({
    ...document,
    change: (range, newText) => {
      changes += 1;
      return counting(document.change(range, newText));
    },
  });
  const { documents, applied } = fixAll([counting(createDocument('test.hacluster', text))]);
  return { text: documents[0]?.text(), fixes: applied.length, changes };
}

const meant = 'group NAME { owner = HV1  virtual_machine NAME { memory = 32MB  processors = 1 } }';

// prettier-ignore
it.each([
  ['Role NAME { owner = HV1  VM NAME { RAM = 32 MB  processors = 1 } }', 1, 3],
  ['group NAME { owner = HV1  virtual_machine NAME { memory = 32MB  processors = 1 core } }', 1, 1],
  ['group NAME { owner = HV1.example.com  virtual_machine NAME { memory = 32MB  processors = 1 } }', 2, 2],
])('%s is fixed in all roles with %i changes', (role, changes, fixesInRole) => {
  expect(fixCountingChanges(withRoles(role))).toEqual({ text: withRoles(meant), fixes: count * fixesInRole, changes });
});

it('parses a block once for many fixes in it', () => {
  const machines = Array.from({ length: count }, (_, index) => `  virtual_machine V${index} { RAM = 32MB }\n`);
  const text = design({ more: `group G {\n${machines.join('')}}` });
  expect(fixCountingChanges(text)).toEqual({ text: text.replaceAll('RAM', 'memory'), fixes: count, changes: 1 });
});
