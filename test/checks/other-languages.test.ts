import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../src/checks/check';
import { applyEdits } from '../../src/checks/fix';
import type { Finding } from '../../src/language/declaration';
import { readDesign } from '../../src/model/design';
import { documentOf } from '../support/design';
import { sampleOf } from '../support/sample';

/** Returns the findings of a text, except those in `known`, and the text after the first fix of the first one. */
function findingsIn(text: string, known: readonly string[] = []): { found: readonly Finding[]; fixed: string } {
  const document = documentOf(text);
  const found = checkDesign(readDesign([document])).filter(({ message }) => !known.includes(message));
  return { found, fixed: applyEdits(document, found[0]?.fixes[0]?.edits ?? []) };
}

const design = readFileSync('examples/two-nodes-2008.hacluster', 'utf8');
const known = findingsIn(design).found.map(({ message }) => message);

/** All block headers in the design: place, keyword and name. */
const headers = [...design.matchAll(/^( *)([a-z_]+) ("[^"]*"|[A-Za-z_][\w-]*) \{/gm)];

describe('a block header in the syntax of another language is one finding with a fix', () => {
  it.each([
    ['a colon behind the kind', (kind: string, name: string) => `${kind}: ${name} {`],
    ['a colon behind the name', (kind: string, name: string) => `${kind} ${name}: {`],
    ['an equals sign behind the kind', (kind: string, name: string) => `${kind} = ${name} {`],
    ['an equals sign behind the name', (kind: string, name: string) => `${kind} ${name} = {`],
    ['an arrow', (kind: string, name: string) => `${kind} ${name} => {`],
    ['a comma', (kind: string, name: string) => `${kind} ${name}, {`],
    ['a semicolon', (kind: string, name: string) => `${kind} ${name}; {`],
    ['no brace', (kind: string, name: string) => `${kind} ${name}`],
    ['two braces', (kind: string, name: string) => `${kind} ${name} {{`],
    ['a parenthesis', (kind: string, name: string) => `${kind} ${name} (`],
    ['a colon for a brace', (kind: string, name: string) => `${kind} ${name} :`],
    ['a kind in quotes', (kind: string, name: string) => `"${kind}" ${name} {`],
    ['a resource of Terraform', (kind: string, name: string) => `resource "${kind}" ${name} {`],
    ['a variable of PowerShell', (kind: string, name: string) => `$${kind} ${name} {`],
    ['an entry of a list in YAML', (kind: string, name: string) => `- ${kind} ${name} {`],
    ['capitals and a colon', (kind: string, name: string) => `${kind.toUpperCase()}: ${name} {`],
  ])('%s', (_, write) => {
    expect(headers.length).toBeGreaterThan(15);
    for (const { 0: header, 1: indentation = '', 2: kind = '', 3: name = '', index } of sampleOf(headers)) {
      const text = design.slice(0, index) + indentation + write(kind, name) + design.slice(index + header.length);
      const { found, fixed } = findingsIn(text, known);
      expect(found.map(({ message }) => message)).toHaveLength(1);
      expect(findingsIn(fixed, known).found).toEqual([]);
    }
  });
});

const rest = 'cluster C { version = "2022"  tolerates = 0 }\nnetwork LAN { }\nnetwork B { }\n';
const others = findingsIn(`${rest}node A { memory = 8GB }\n`).found.map(({ message }) => message);

describe('one mistake is one finding with the correct text', () => {
  it.each([
    ['node Möller { memory = 8GB }', "'Möller' needs quotation marks", 'node "Möller" { memory = 8GB }'],
    ['node Ärger { memory = 8GB }', "'Ärger' needs quotation marks", 'node "Ärger" { memory = 8GB }'],
    ['node Möller: { memory = 8GB }', `Expected 'node "Möller" {'`, 'node "Möller" { memory = 8GB }'],
    ['node HV-1.a.com: { memory = 8GB }', `Expected 'node "HV-1.a.com" {'`, 'node "HV-1.a.com" { memory = 8GB }'],
    ['node Host A { memory = 8GB }', `Expected 'node "Host A" {'`, 'node "Host A" { memory = 8GB }'],
    ['node.A { memory = 8GB }', "Expected 'node A {', found 'node.A {'", 'node A { memory = 8GB }'],
    ['node -Name A { memory = 8GB }', "Expected 'node A {'", 'node A { memory = 8GB }'],
    ['node A\nmemory = 8GB\n}', "Expected '{' after 'node A'", 'node A {\nmemory = 8GB\n}'],
    ['node A\n  memory = 8GB', "Expected '{' after 'node A'", 'node A {\n  memory = 8GB\n}'],
    ['node A:\n  memory = 8GB', "Expected 'node A {', found 'node A:'", 'node A {\n  memory = 8GB\n}'],
    ['node A }\n  memory = 8GB\n}', "Expected 'node A {', found 'node A }'", 'node A {\n  memory = 8GB\n}'],
    ['node A { memory: 8GB }', "Expected 'memory =', found 'memory:'", 'node A { memory = 8GB }'],
    ['node A { "memory": 8GB }', `Expected 'memory =', found '"memory":'`, 'node A { memory = 8GB }'],
    ['node A { memory := 8GB }', "Expected 'memory =', found 'memory :='", 'node A { memory = 8GB }'],
    ['node A { memory == 8GB }', "Expected 'memory =', found 'memory =='", 'node A { memory = 8GB }'],
    ['node A { memory => 8GB }', "Expected 'memory =', found 'memory =>'", 'node A { memory = 8GB }'],
    ['node A { $memory = 8GB }', "Expected 'memory', found '$memory'", 'node A { memory = 8GB }'],
    ['node A { memory = 10.0.0.1 }', 'memory must be a size such as 32GB.', undefined],
    [
      'node A { memory = 8GB  networks = @("LAN", "B") }',
      `Expected '["LAN", "B"]', found '@("LAN", "B")'`,
      'node A { memory = 8GB  networks = ["LAN", "B"] }',
    ],
    [
      'node A {\n  networks =\n    - LAN\n    - B\n  memory = 8GB\n}',
      "Expected '[LAN, B]', found '- LAN - B'",
      'node A {\n  networks = [LAN, B]\n  memory = 8GB\n}',
    ],
    ['<# A host #>\nnode A { memory = 8GB }', "Expected '/*', found '<#'", '/* A host */\nnode A { memory = 8GB }'],
  ])('%s', (written, message, meant) => {
    const { found, fixed } = findingsIn(`${rest}${written}\n`, others);
    expect(found.map((one) => one.message)).toEqual([expect.stringContaining(message)]);
    if (meant !== undefined) expect(fixed).toBe(`${rest}${meant}\n`);
  });
});
