import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import { addSwitches } from '../../../src/checks/edits/add-switches';
import type { Design } from '../../../src/model/design';
import { examples, exampleText } from '../../diagram/examples';
import { designOf, editedDesign } from '../../support/design';

const head = 'cluster C { version = "2022" }\nnetwork LAN\n';
const nodes = 'node A\nnode B\n';

/** The example whose sites have no network in common. */
const separateNetworks = 'sql-two-sites';

const codesOf = (design: Design) => checkDesign(design).map(({ code }) => code);

describe('adding switches', () => {
  it.each([
    ['no defaults', head + nodes],
    ['defaults for nodes on one line', `${head}defaults { node { memory = 64GB } }\n${nodes}`],
    ['defaults for other blocks', `${head}defaults {\n  group { priority = high }\n}\n${nodes}`],
    ['no network', `cluster C { version = "2022" }\n${nodes}`],
    ['a node as its first block', nodes + head],
    ...examples
      .filter((name) => name !== separateNetworks)
      .map((name) => [name, exampleText(name)])
      .filter(([, text = '']) => !/^switch /m.test(text)),
  ])('gives every node of a design with %s two adapters, and causes no finding', (_, text) => {
    const design = designOf(text);
    const edit = addSwitches(design);
    const edited = editedDesign(design, 'edits' in edit ? edit.edits : []);
    const cables = edited.cluster.nodes.all.map(({ adapters }) =>
      adapters.map(({ values }) => values.switch?.name).join(),
    );
    expect(new Set(cables)).toEqual(new Set(['Switch1,Switch2']));
    expect(codesOf(design)).toEqual(expect.arrayContaining(codesOf(edited)));
  });

  it.each([
    [`${head}switch S\n${nodes}`, 'already has switches'],
    [head, 'Add a node first'],
    [exampleText(separateNetworks), 'a network that all nodes are connected to'],
    [
      `${head}network Other\nnode A { networks = [LAN] }\nnode B { networks = [Other] }`,
      'a network that all nodes are connected to',
    ],
  ])('is refused for %j', (text, reason) => {
    expect(addSwitches(designOf(text))).toEqual({ refused: expect.stringContaining(reason) as string });
  });
});
