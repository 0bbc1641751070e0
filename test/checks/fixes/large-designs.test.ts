/** The work of `fixAll` grows with the design, and not with its square. */
import { afterEach, expect, it, vi } from 'vitest';
import * as validation from '../../../src/checks/fix-validation';
import * as parser from '../../../src/language/parser/parse';
import { fixText } from '../support';
import { design } from './typed-design';

afterEach(() => {
  vi.restoreAllMocks();
});

function withRoles(count: number, role: string): string {
  const roles = Array.from({ length: count }, (_, index) => role.replaceAll('NAME', `V${index}`));
  return design({ more: roles.join('\n') });
}

const meant = 'group NAME { owner = HV1  virtual_machine NAME { memory = 32MB  processors = 1 } }';

// prettier-ignore
it.each([
  ['Role NAME { owner = HV1  VM NAME { RAM = 32 MB  processors = 1 } }', 1, 3],
  ['group NAME { owner = HV1  virtual_machine NAME { memory = 32MB  processors = 1 core } }', 1, 1],
  ['group NAME { owner = HV1.example.com  virtual_machine NAME { memory = 32MB  processors = 1 } }', 2, 2],
])('%s takes %i rounds, and is parsed once in each', (role, rounds, fixesInRole) => {
  const count = 200;
  const trials = vi.spyOn(validation, 'haveFixesWorked');
  const parses = vi.spyOn(parser, 'parseDeclaration');
  const { text, applied } = fixText(withRoles(count, role));
  expect(text).toBe(withRoles(count, meant));
  expect(applied).toHaveLength(count * fixesInRole);
  expect(trials).toHaveBeenCalledTimes(rounds);
  const otherDeclarations = 20;
  expect(parses.mock.calls.length).toBeLessThan(count * (1 + rounds) + otherDeclarations);
});

it('parses a block once for many fixes in it', () => {
  const machines = Array.from({ length: 200 }, (_, index) => `  virtual_machine V${index} { RAM = 32MB }\n`);
  const parses = vi.spyOn(parser, 'parseDeclaration');
  expect(fixText(design({ more: `group G {\n${machines.join('')}}` }), 'language/spelling').applied).toHaveLength(200);
  const parsed = parses.mock.calls.filter(([, text]) => text.startsWith('group G'));
  expect(parsed).toHaveLength(2);
});
