// @module-tag slow

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { CompletionItemKind } from 'vscode-languageserver';
import { checkDesign } from '../../../src/checks/check';
import { createDocument } from '../../../src/language/document';
import { blockSchema } from '../../../src/language/schema/schema';
import { readDesign } from '../../../src/model/design';
import { allAdditions } from '../../../src/protocol/additions';
import { lensesOf } from '../../../src/server/lsp/code-lens';
import { completionAt } from '../../../src/server/lsp/completion/completion';
import { unique } from '../../../src/util/arrays';
import { blocksOf } from '../../checks/edits/all-blocks';
import { designOf } from '../../support/design';
import { base, subjectOf } from './subject';
import { afterChoosing, templatesAt } from './templates';

function codesIn(text: string, ...severities: readonly string[]): readonly string[] {
  return checkDesign(designOf(text)).flatMap(({ severity, code }) => (severities.includes(severity) ? code : []));
}

const small = afterChoosing('¦', 'cluster');

describe('an empty file', () => {
  it('offers a small cluster without findings, and says so above its first line', () => {
    expect(designOf(small).cluster.nodes.all).toHaveLength(2);
    expect(codesIn(small, 'error', 'warning')).toEqual([]);
    expect(afterChoosing('clu¦', 'cluster')).toBe(small);
    expect(lensesOf(createDocument('', ''), () => undefined)).toMatchObject([
      { command: { command: 'hacluster.startDesign', arguments: ['', afterChoosing('¦', 'cluster', true)] } },
    ]);
  });

  it('is the only one that gets a whole cluster', () => {
    expect(afterChoosing('node A\n¦', 'cluster')).not.toContain('NODE1');
  });
});

describe('templates', () => {
  it.each([
    ['role', ['vm', 'file_server', 'sql', 'availability_group', 'dtc', 'group']],
    ['sql', ['sql', 'availability_group']],
    ['csv', ['csv']],
    ['witness', ['witness']],
    ['dtc', ['dtc']],
    ['host', ['node']],
  ])('are found under "%s"', (word, labels) => {
    const found = templatesAt(subjectOf(`${base}${word}¦`)).filter(({ filterText }) =>
      filterText?.split(' ').includes(word),
    );
    expect(found.map(({ label }) => label)).toEqual(labels);
  });

  it('are those of the side bar', () => {
    const withRoles = ['vm', 'vm'].reduce(
      (text, label) => afterChoosing(`${text}\n¦`, label),
      small.replace(/quorum.*/, ''),
    );
    const details = templatesAt(subjectOf(`${withRoles}\n¦`)).map(({ detail }) => detail);
    expect(details).toEqual(expect.arrayContaining(allAdditions.map((one) => `${one.label}: ${one.description}`)));
  });

  it.each([
    ['sql', '¦', '= "SQL Server Agent"'],
    ['dtc', '¦', '= "Distributed Transaction Coordinator"'],
    ['file_server', '¦', 'address = "10.0.0.50"'],
    ['csv', '¦', 'volume "C:\\ClusterStorage\\Volume1"'],
    ['vm', '¦', 'vhd "C:\\ClusterStorage\\Volume1\\VM-01\\os.vhdx"'],
    ['node', 'node¦', 'node NODE3 {\n  memory = 128GB\n}'],
    ['physical_disk (new disk)', 'group G {\n  ¦\n}', 'disk "G Data"'],
  ])('%s gives the small cluster no warning', (label, place, expected) => {
    const text = afterChoosing(`${small}\n${place}\n`, label);
    expect(text.replaceAll('"NODE3"', 'NODE3')).toContain(expected);
    expect(codesIn(text, 'error', 'warning')).toEqual([]);
  });

  it('write the witness into the cluster block', () => {
    expect(afterChoosing('cluster C {\n}\nnode A\nwit¦', 'witness')).toMatch(
      /^cluster C \{\s+quorum \{ witness = .*\s+\}\nnode A\n$/,
    );
  });

  it('change a name wherever it occurs, unless it is also written elsewhere', () => {
    const text = afterChoosing(`${small}\n¦`, 'sql', true);
    expect(text).toContain('group "${1:SQL01}"');
    expect(text).toContain('physical_disk "${1:SQL01} Data"');
    const zoned = afterChoosing(`${small.replace('fibre_channel', 'sas  nodes = [NODE1, NODE2]')}\n¦`, 'node', true);
    expect(zoned).toContain('[NODE1, NODE2, NODE3]');
    expect(zoned).toContain('node NODE3 ');
  });

  it.each([
    ['needs something else first', [`${small}\n¦`], 'guest_cluster', 'Add two virtual machines first'],
    ['would change another file', ['¦', 'cluster C\nnode A\nstorage S { nodes = [A] }'], 'node', 'another file'],
  ])('give way to the keyword if one %s', (_, [source = '', other = ''], label, reason) => {
    const { document, cursor } = subjectOf(source);
    const design = readDesign([createDocument('other', other), document]);
    expect(completionAt({ document, design }, cursor).items.filter((one) => one.label === label)).toMatchObject([
      { kind: CompletionItemKind.Keyword, detail: expect.stringContaining(reason) as unknown },
    ]);
  });
});

/** Returns the text with a cursor on a new line: at the end, and at the end of the first block of each kind. */
function placesIn(text: string): readonly string[] {
  const design = designOf(text);
  const [document] = design.documents;
  const parents = unique(blocksOf(design), ({ block }) => block.keyword.text).filter(
    ({ block, declaration }) => blockSchema(block.keyword.text)?.blocks && declaration.text[block.span.end - 1] === '}',
  );
  const ends = parents.flatMap(({ block, declaration }) => {
    const range = document?.rangeOf({ declaration, span: block.span });
    return document && range ? document.offsetAt(range.end) - 1 : [];
  });
  return [text.length, ...ends].map((at) => `${text.slice(0, at)}\n  ¦\n${text.slice(at)}`);
}

const examples = readdirSync('examples')
  .filter((name) => name.endsWith('.hacluster'))
  .map((name) => [name, readFileSync(`examples/${name}`, 'utf8')] as const);

it.each<readonly [string, string]>([
  ['only a cluster block', 'cluster C { }'],
  ['the small cluster', small],
  ['2008 R2', base],
  ...examples,
])('no template adds an error to %s', (_, text) => {
  const before = codesIn(text, 'error');
  const tried = placesIn(text).flatMap((place) =>
    templatesAt(subjectOf(place)).map(({ label }, index) => {
      // The word is typed in part or whole.
      const word = label.split(' ')[0]?.slice(0, index % 2 === 0 ? 1 : undefined) ?? '';
      const after = afterChoosing(place.replace('¦', `${word}¦`), label);
      return codesIn(after, 'error').flatMap((code) => (before.includes(code) ? [] : `${label}: ${code}`));
    }),
  );
  expect(tried.length).toBeGreaterThan(10);
  // Nested resiliency allows exactly two nodes.
  expect(tried.flat()).toEqual(text.includes('= nested_') ? ['node: storage/resiliency-unsupported'] : []);
});
