import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { applyEdits } from '../../../src/checks/fix';
import type { Finding } from '../../../src/language/declaration';
import type { Design } from '../../../src/model/design';
import { designOf } from '../../support/design';

function poolDesign(drives: string, sizes: readonly string[]): string {
  return [
    'cluster C { version = "2025" }',
    ...[1, 2, 3, 4].map((number) => `node N${number} { memory = 64GB }`),
    `storage Pool { kind = storage_spaces_direct  ${drives} }`,
    ...sizes.map((size, index) => `disk V${index + 1} { storage = Pool  size = ${size} }`),
  ].join('\n');
}

function sizeFindings(design: Design): readonly Finding[] {
  return checkDesign(design).filter(({ code }) => code === 'storage/pool-overfull' || code === 'storage/drive-size');
}

function unsupportedIn(text: string): readonly string[] {
  return checkDesign(designOf(text)).flatMap(({ code, message }) =>
    code === 'storage/pool-unsupported' ? [message] : [],
  );
}

const drives = 'drives = 16  drive_size = 2TB';

describe('the size of a pool', () => {
  it.each<readonly [string, string, readonly string[], readonly (readonly string[])[]]>([
    ['is exactly enough', drives, ['40TB'], []],
    ['is unknown', '', ['400TB'], []],
    ['leaves no reserve', drives, ['41TB'], [['warning', '41TB', 'Use 17 drives in each node', 'Reduce V1 to 40TB']]],
    ['is too small', drives, ['4TB', '44TB'], [['error', '44TB', 'Use 19 drives in each node', 'Reduce V2 to 36TB']]],
    [
      'is too small without any one volume',
      drives,
      ['30TB', '30TB', '30TB'],
      [['error', '16', 'Use 35 drives in each node']],
    ],
    [
      'is too small for the replica of another disk',
      `${drives} }\nstorage SAN\ndisk Far { storage = SAN  size = 44TB  replica Pool`,
      [],
      [['error', '44TB', 'Use 18 drives in each node', 'Reduce Far to 40TB']],
    ],
    ['comes from a label in TB', 'drives = 4  drive_size = 3.84TB', [], [['hint', '3.84TB', 'Use 3576GB']]],
    ['comes from a label in GB', 'drives = 4  drive_size = 960GB', [], [['hint', '960GB', 'Use 894GB']]],
  ])('%s', (_, attributes, sizes, expected) => {
    const design = designOf(poolDesign(attributes, sizes));
    const findings = sizeFindings(design);
    expect(
      findings.map(({ severity, place: { declaration, span }, fixes }) => [
        severity,
        declaration.text.slice(span.start, span.end),
        ...fixes.map(({ title }) => title),
      ]),
    ).toEqual(expected);
    for (const { edits } of findings.flatMap(({ fixes }) => fixes))
      expect(sizeFindings(designOf(design.documents.map((document) => applyEdits(document, edits)).join('')))).toEqual(
        [],
      );
  });
});

describe('the drives of a pool', () => {
  it.each<readonly [attributes: string, version: string, messages: readonly string[]]>([
    ['', '2025', []],
    ['drives = 4  drive_size = 100TB', '2025', []],
    ['drives = 4  drive_type = hdd  cache_size = 1TB', '2025', []],
    ['drives = 3', '2025', ['3 capacity drives in each node']],
    ['drive_type = hdd  cache_size = 0GB', '2025', ['hard disks but no cache']],
    ['drives = 6  drive_size = 20TB', '2016', ['120 TB of drives in each node']],
    ['drives = 1  drive_size = 500TB  drive_type = hdd', '2025', ['1 capacity drive ', 'at most 400 TB', 'no cache']],
  ])('%s in %s', (attributes, version, messages) => {
    expect(unsupportedIn(poolDesign(attributes, []).replace('2025', version)).toSorted()).toEqual(
      messages.map((part): unknown => expect.stringContaining(part)),
    );
  });

  it('are limited in all nodes together', () => {
    const nodes = Array.from({ length: 7 }, (_, index) => `\nnode More${index}`).join('');
    expect(unsupportedIn(poolDesign('drives = 20  drive_size = 20TB', []) + nodes)).toEqual([
      expect.stringContaining('4400 TB of drives in all'),
    ]);
  });
});
