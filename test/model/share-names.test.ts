import { describe, expect, it } from 'vitest';
import { comparedElements } from '../../src/interchange/compare/elements';
import { createDesignReader } from '../../src/model/design';
import { dependencyKeys } from '../../src/model/values';
import { errorsOf, findingOf } from '../checks/support';
import { clusterOf, documentOf } from '../support/design';

const role = (name: string, inner = ''): string => `group ${name} { file_share S  ${inner} }\n`;
const user = 'resource R { type = "T"  depends_on = S }';
const nodes = 'cluster C\nnode N { memory = 8GB }\n';

describe('the name of a share', () => {
  it.each([
    ['stays if it is unique', role('A', user), ['S', 'R'], ['s']],
    ['gets its role if another share has it', role('A') + role('B', user), ['A\\S', 'B\\S', 'R'], ['b\\s']],
    ['leaves the short name to a disk', role('A', `physical_disk s  ${user}`), ['A\\S', 's', 'R'], ['s']],
    ['means the share of the same role', `group A { resource S }\n${role('B', user)}`, ['S', 'B\\S', 'R'], ['b\\s']],
    [
      'is qualified in a guest cluster',
      `${role('A')}guest_cluster G { ${role('B', user)} }`,
      ['A\\S', 'B\\S', 'R'],
      ['b\\s'],
    ],
  ])('%s', (_, text, names, providers) => {
    const { resources } = clusterOf(text);
    expect(resources.all.map(({ name }) => name)).toEqual(names);
    expect(dependencyKeys(resources.get('r')?.values.depends_on)).toEqual(providers);
  });

  it.each([
    [role('A') + role('B', user), []],
    [`${role('A') + role('B')}scenario T { at 0s fail resource "B\\S" }`, []],
    [role('A', 'file_share S'), ['language/duplicate-name: Two shares of one role are named S: rename this one.']],
    [
      `${role('A') + role('B')}scenario T { at 0s fail resource S }`,
      ['language/unresolved-reference: Several roles have a share S. Write "A\\S" or "B\\S".'],
    ],
  ])('in %j has the errors %j', (text, errors) => {
    expect(errorsOf(nodes + text)).toEqual(errors);
  });

  it('loses its role by a fix when the other share is gone', () => {
    const text = `${nodes}${role('A')}scenario T { at 0s fail resource "A\\S" }`;
    const { finding } = findingOf(text, 'language/unresolved-reference');
    expect(finding.fixes).toMatchObject([{ title: 'Change to S', preferred: true }]);
  });

  it('is compared without its role', () => {
    const keysIn = (text: string): unknown => comparedElements(clusterOf(text))[0]?.inner.map(({ key }) => key);
    expect(keysIn(role('A') + role('B'))).toEqual(keysIn(role('A')));
  });

  it('does not make an edit elsewhere rebuild its role', () => {
    const reader = createDesignReader();
    const document = documentOf(`${role('A') + role('B')}group C { resource X }`);
    const before = reader.read([document]).cluster.groups.get('a');
    const at = { line: 2, character: 20 };
    const { cluster } = reader.read([document.change({ start: at, end: at }, 'Y')]);
    expect(cluster.resources.get('xy')).toBeDefined();
    expect(cluster.groups.get('a')).toBe(before);
  });
});
