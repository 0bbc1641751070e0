import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { createDocument } from '../../../src/language/document';
import { assumptionEditsRequest, type AssumptionEdits } from '../../../src/protocol/assumptions';
import type { PlannedFile } from '../../../src/protocol/files';
import type { AssumptionFix } from '../../../src/protocol/pages';
import { clusterOf, designOf } from '../../support/design';
import { startClient } from '../client';

const uri = 'file:///designs/assumptions.hacluster';

const design = String.raw`cluster C { version = "2022"  quorum { witness = "\\FS\W" } }
site North
site South
node A { memory = 32GB  site = North }
node B { memory = 32GB  site = South }
storage Mirror
switch Core
`;

async function editsOf(text: string, fix: AssumptionFix): Promise<AssumptionEdits | null> {
  const client = await startClient();
  client.open(uri, text);
  return client.request(assumptionEditsRequest, { uri, fix });
}

function applied(text: string, files: readonly PlannedFile[] = []): string {
  return files
    .flatMap(({ edits }) => edits)
    .toSorted(
      ({ range: { start: one } }, { range: { start: other } }) =>
        one.line - other.line || one.character - other.character,
    )
    .reduceRight((document, { range, newText }) => document.change(range, newText), createDocument(uri, text))
    .text();
}

describe('the fix of an assumption', () => {
  it.each<readonly [AssumptionFix, number, readonly string[]]>([
    [{ action: 'setSite', kind: 'storage', name: 'Mirror' }, 5, ['Mirror { site = North }', 'Mirror { site = South }']],
    [{ action: 'setSite', kind: 'cluster', name: 'C' }, 0, ['witness_site = North', 'witness_site = South']],
    [{ action: 'goToText', kind: 'switch', name: 'Core' }, 6, []],
  ])('%j', async (fix, line, written) => {
    const edits = await editsOf(design, fix);
    expect(edits?.place).toEqual({ uri, line });
    expect(edits?.choices.map(({ files }) => applied(design, files))).toEqual(
      written.map((text): unknown => expect.stringContaining(text)),
    );
  });

  it('is not offered for an element that is gone', async () => {
    expect(await editsOf(design, { action: 'setSite', kind: 'storage', name: 'Old' })).toBeNull();
  });
});

describe('the fix of a single point of failure', () => {
  const machine = (name: string): string =>
    `group V${name} { owner = ${name}  virtual_machine V${name} { memory = 20GB  vhd "C:\\ClusterStorage\\Volume1\\${name}.vhdx" } }`;
  const full = String.raw`cluster C { version = "2022"  quorum { witness = "\\FS\W" } }
node A { memory = 32GB }
node B { memory = 32GB }
storage SAN
disk CSV { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
${machine('A')}
${machine('B')}
`;

  it.each<readonly [AssumptionFix, RegExp]>([
    [{ action: 'acceptPoint', kind: 'storage', name: 'SAN' }, /design\/single-point-of-failure\nstorage SAN/],
    [{ action: 'fixCapacity', kind: 'node', name: 'A' }, /node A \{ memory = (?!32GB)/],
  ])('is that of its finding: %j', async (fix, written) => {
    const client = await startClient();
    client.open(uri, full);
    const texts = async (): Promise<readonly string[] | undefined> =>
      (await client.request(assumptionEditsRequest, { uri, fix }))?.choices.map(({ files }) => applied(full, files));
    await expect.poll(texts, { timeout: 20_000 }).toContainEqual(expect.stringMatching(written));
  });
});

describe('starting values for mtbf', () => {
  it.each([
    ['no defaults', design],
    ['CR LF', design.replaceAll('\n', '\r\n')],
    ['defaults for something else', `${design}defaults { virtual_machine { memory = 2GB } }`],
    ['defaults for nodes on one line', `${design}defaults { node { processors = 8 } } # all alike`],
    ['defaults for both', `${design}defaults {\n  node { mttr = 2h }\n}\ndefaults {\n  switch { mttr = 1h }\n}\n`],
  ])('reach every node and switch of a design with %s', async (_, text) => {
    const edits = await editsOf(text, { action: 'addFailureRates', kind: 'cluster', name: 'C' });
    const changed = applied(text, edits?.choices[0]?.files);
    const { nodes, switches } = clusterOf(changed);
    const days = [...nodes.all, ...switches.all].map(({ values }) => (values.mtbf ?? 0) / 86_400_000);
    expect(days).toEqual([660, 660, 4600]);
    expect(changed).toMatch(/# mtbf: estimates.*\(Google, 2008\).*\(Singh, 2021\)/s);
    expect(/(?<!\r)\n/.test(changed)).toBe(!text.includes('\r'));
    const codesOf = (one: string): readonly string[] => checkDesign(designOf(one)).map(({ code }) => code);
    expect(codesOf(changed)).toEqual(codesOf(text));
  });

  it.each([
    [`${design}defaults { node { mtbf = 100d } }`, [100, 100, 4600], 'Google'],
    [design.replace('switch Core', 'switch Core { mtbf = 9d }'), [660, 660, 9], 'Singh'],
  ])('leave what is stated (%#)', async (text, days, unusedSource) => {
    const edits = await editsOf(text, { action: 'addFailureRates', kind: 'cluster', name: 'C' });
    const changed = applied(text, edits?.choices[0]?.files);
    const { nodes, switches } = clusterOf(changed);
    expect([...nodes.all, ...switches.all].map(({ values }) => (values.mtbf ?? 0) / 86_400_000)).toEqual(days);
    expect(changed).not.toContain(unusedSource);
  });
});
