import { describe, expect, it } from 'vitest';
import { createDocument } from '../../../src/language/document';
import { lensesOf, resolveLens } from '../../../src/server/lsp/code-lens';
import { inlayHintsIn } from '../../../src/server/lsp/inlay-hints';
import { dependencyCalls, dependencyItemsAt, dependentsOf, documentLinksOf } from '../../../src/server/lsp/navigation';
import { subjectOf, textIn, uri } from './subject';

const chain = `disk L { }
group G {
  physical_disk L
  resource A { depends_on = L }
  resource B { depends_on = A or (L and A) }
  resource C { }
}
`;

describe('dependencies', () => {
  it.each([
    ['a resource', 'resource A', 'A', ['L (L)'], ['B (A, A)']],
    ['a reference', 'depends_on = A', 'A', ['L (L)'], ['B (A, A)']],
    ['the resource of a disk', 'physical_disk L', 'L', [], ['A (L)', 'B (L)']],
    ['a disk: its resource', 'disk L', 'L', [], ['A (L)', 'B (L)']],
    ['what needs several, each once', 'resource B', 'B', ['A (A, A)', 'L (L)'], []],
    ['what stands alone', 'resource C', 'C', [], []],
  ])('of %s', (_, at, name, dependsOn, requiredBy) => {
    const subject = subjectOf(chain.replace(at, `${at}¦`));
    const { design } = subject;
    const [item] = dependencyItemsAt(subject, subject.cursor);
    expect(item?.name).toBe(name);
    if (!item) return;
    const written = (ranges: readonly Parameters<typeof textIn>[1][]): string =>
      ranges.map((range) => textIn(subject, range)).join(', ');
    expect(dependencyCalls(design, item).map(({ to, fromRanges }) => `${to.name} (${written(fromRanges)})`)).toEqual(
      dependsOn,
    );
    expect(dependentsOf(design, item).map(({ from, fromRanges }) => `${from.name} (${written(fromRanges)})`)).toEqual(
      requiredBy,
    );
  });

  it.each([
    ['a group', 'group G¦ { resource G { } }'],
    ['a disk without a resource', 'disk L¦ { }'],
    ['a word of the language', 'nod¦e A { }'],
    ['an empty text', '¦'],
  ])('none of %s', (_, source) => {
    const subject = subjectOf(source);
    expect(dependencyItemsAt(subject, subject.cursor)).toEqual([]);
  });
});

describe('links', () => {
  it.each([
    ['a file beside it', 'file:///designs/a.hacluster', 'storage.hacluster', 'file:///designs/storage.hacluster'],
    [
      'a file in a folder',
      'file:///designs/a.hacluster',
      'parts\\my disks.hacluster',
      'file:///designs/parts/my%20disks.hacluster',
    ],
    ['a file further up', 'vscode-vfs://github/x/y/a.hacluster', '../b.hacluster', 'vscode-vfs://github/x/b.hacluster'],
  ])('lead to %s', (_, from, file, target) => {
    const document = createDocument(from, `include "${file}"\nnode A { }\n`);
    expect(documentLinksOf(document)).toMatchObject([{ target, range: { start: { line: 0, character: 8 } } }]);
  });

  it.each([
    ['an unsaved text', 'untitled:Untitled-1', 'include "b.hacluster"'],
    ['an include without a file', uri, 'include'],
    ['an include with an empty name', uri, 'include ""'],
  ])('are none in %s', (_, from, text) => {
    expect(documentLinksOf(createDocument(from, text))).toEqual([]);
  });
});

describe('code lenses', () => {
  it('appear above groups and scenarios', () => {
    const { document, ranges } = subjectOf('‹group G› { }\nnode A { }\n‹scenario "S 1"› { }\nscenario { }');
    expect(
      lensesOf(document, () => undefined)
        .map(resolveLens)
        .map(({ range, command }) => [range, command?.title, command?.command, command?.arguments]),
    ).toEqual([
      [ranges[0], 'Simulate failover', 'hacluster.simulateFailover', [uri, { group: 'G' }]],
      [ranges[0], 'Move', 'hacluster.moveGroup', [uri, 'G']],
      [ranges[0], 'Show dependencies', 'hacluster.showDependencies', [uri]],
      [ranges[1], 'Run', 'hacluster.testScenario', [uri, 'S 1']],
      [ranges[1], 'Step through', 'hacluster.runScenario', [uri, 'S 1']],
    ]);
  });

  it('show the result of a scenario as plain text', () => {
    const { document, ranges } = subjectOf('‹scenario "S 1"› { }\nscenario "S 2" { }\ngroup "S 1" { }');
    const lenses = lensesOf(document, (_, name) => (name === 'S 1' ? '$(pass) Passed' : undefined));
    expect(lenses.flatMap(({ range, command }) => (command ? [[range, command.title, command.command]] : []))).toEqual([
      [ranges[0], '$(pass) Passed', ''],
    ]);
  });
});

describe('inlay hints', () => {
  const everything = { start: { line: 0, character: 0 }, end: { line: 99, character: 0 } };

  function hints(source: string, range = everything): readonly string[] {
    const subject = subjectOf(source);
    return inlayHintsIn(subject, range).map(({ position, label }) => {
      const line = subject.text.split('\n')[position.line] ?? '';
      expect(position.character).toBe(line.length);
      return `${line.replace(/ \{.*/, '')} ${typeof label === 'string' ? label : ''}`;
    });
  }

  const nodes = 'cluster C { version = "2008" }\nnode A { }\nnode B { }\n';

  it.each([
    ['the owner that is left out', `${nodes}group G { }`, ['group G owned by A']],
    ['the first preferred owner', `${nodes}group G { preferred_owners = [B, A] }`, ['group G owned by B']],
    ['no owner that the cluster selects by load', `${nodes.replace('2008', '2025')}group G { }`, []],
    ['no owner that is given', `${nodes}group G { owner = B }`, []],
    [
      'possible owners that are fewer',
      `${nodes}group G { owner = B  resource R { possible_owners = [B] } }`,
      ['group G only on B'],
    ],
    [
      'that no node may own it',
      `${nodes}group G { owner = B  resource R { possible_owners = [] } }`,
      ['group G no possible owner'],
    ],
    ['the release that is left out', 'cluster C { }', ['cluster C version 2025']],
  ])('say %s', (_, source, expected) => {
    expect(hints(source).filter((hint) => !hint.startsWith('node'))).toEqual(expected);
  });

  it.each([
    ['static', nodes, []],
    ['weights', 'cluster C { version = "2008R2" }\nnode A { node_weight = 0 }\nnode B { }', ['node A no vote']],
    [
      'with a witness',
      `cluster C { version = "2008"  quorum { witness = W } }\nnode A { }\nnode B { }\ndisk W { }`,
      [],
    ],
    ['dynamic: one of two gives up its vote', nodes.replace('2008', '2016'), ['node B no vote']],
  ])('name a node without a vote: %s', (_, source, expected) => {
    expect(hints(source)).toEqual(expected);
  });

  it('are those of the range', () => {
    expect(
      hints(`${nodes}group G { }\ngroup H { }`, { start: { line: 3, character: 0 }, end: { line: 3, character: 9 } }),
    ).toEqual(['group G owned by A']);
  });
});
