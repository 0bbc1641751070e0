// @module-tag slow

import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import {
  addElements,
  isAddableKind,
  newNames,
  usualElement,
  type NewElementPlace,
} from '../../../src/checks/edits/add-elements';
import { nodesByFreeMemory, type DesignEdit } from '../../../src/checks/edits/change-element';
import { deleteElements } from '../../../src/checks/edits/delete-element';
import { duplicateElements } from '../../../src/checks/edits/duplicate-element';
import { defaultAnswers } from '../../../src/templates/choices';
import { newDesignText } from '../../../src/templates/design-text';
import { createDocument } from '../../../src/language/document';
import { blocks, blockSchema, topKeywords } from '../../../src/language/schema/schema';
import { dataOwnersOf } from '../../../src/model/copies';
import { readDesign, type Design } from '../../../src/model/design';
import { machineOverheadMb, mbPerGb } from '../../../src/model/memory';
import { allAdditions } from '../../../src/protocol/additions';
import { present, unique } from '../../../src/util/arrays';
import { anyDesign } from '../../analysis/any-design';
import { designOf, editedDesign } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { blocksOf } from './all-blocks';

const ofTheFile = ['cluster', 'rules', 'defaults', 'include'];
const topKinds = [...topKeywords, 'quorum', 'availability_group', 'file_server', 'sql_server', 'dtc'].filter(
  isAddableKind,
);

function errorsOf(design: Design): readonly string[] {
  return checkDesign(design).flatMap(({ severity, code, message }) =>
    severity === 'error' ? `${code} ${message}` : [],
  );
}

function commentsOf({ documents }: Design): readonly string[] {
  return documents.flatMap(({ declarations }) =>
    declarations.flatMap(({ comments }) => comments.map(({ text }) => text)),
  );
}

function textOf({ documents }: Design): string {
  return documents.map((document) => document.text()).join('');
}

/** Applies an edit, and returns the changed design and its errors with new codes. Line breaks must stay the same. */
function apply(design: Design, edit: Exclude<DesignEdit, { refused: string }>, before = errorsOf(design)) {
  const after = editedDesign(design, edit.edits);
  const codes = new Set(before.map((error) => error.split(' ')[0]));
  expect(textOf(after), edit.summary).not.toMatch(textOf(design).includes('\r\n') ? /(?<!\r)\n/ : /\r/);
  expect(textOf(after), edit.summary).not.toBe(textOf(design));
  return { after, errors: errorsOf(after).filter((error) => !codes.has(error.split(' ')[0])) };
}

/** An application is added from a selection. */
function topPlace({ cluster }: Design, kind: NewElementPlace['kind']): NewElementPlace {
  const selected = dataOwnersOf(cluster)
    .slice(0, 2)
    .map((owner) => `${owner.kind}:${owner.name}`);
  return kind === 'application' ? { kind, selected } : { kind };
}

/** Returns every top-level kind, and every kind of nested block in the first block that can have it. */
function placesIn(design: Design): readonly NewElementPlace[] {
  const parents = unique(blocksOf(design), ({ block }) => block.keyword.text);
  return [
    ...topKinds.map((kind) => topPlace(design, kind)),
    ...parents.flatMap((parent) =>
      (blockSchema(parent.block.keyword.text)?.blocks ?? []).filter(isAddableKind).map((kind) => ({ kind, parent })),
    ),
  ];
}

const expectedRefusals =
  /\bfirst\b|already has|needs? (Windows|at least)|needed by|supports at most|too little space|can have only|free for a copy|direct cable|one Storage Spaces|has an adapter|of a guest/i;

/** The smallest virtual machine that is offered has 1 GB. It is added even if its node is full. */
function hasRoomForMachine({ cluster }: Design, { parent }: NewElementPlace): boolean {
  const owner = cluster.groups.get(parent?.block.label?.text.toLowerCase())?.values.owner;
  return nodesByFreeMemory(cluster).some(
    ({ node, freeMb }) => (!owner || node.key === owner.key) && freeMb >= mbPerGb + machineOverheadMb,
  );
}

/** Returns what is wrong with the edits of a design. Only those that need something else first may be refused. */
function problemsIn(design: Design, { acceptsAnyRefusal = false } = {}): readonly string[] {
  const before = errorsOf(design);
  const problems: string[] = [];
  const run = (edit: DesignEdit, isDeletion = false, expectedCode?: string): void => {
    if ('refused' in edit) {
      if (!acceptsAnyRefusal && !expectedRefusals.test(edit.refused)) problems.push(edit.refused);
      return;
    }
    const { after, errors } = apply(design, edit, [...before, ...present(expectedCode)]);
    // A deletion may well leave too little memory or too few nodes, but never a name or path that leads nowhere.
    const wrong = isDeletion ? errors.filter((one) => /^(?:language\/|\S*unknown)/.test(one)) : errors;
    problems.push(...wrong.map((error) => `${edit.summary} ${error}`));
    if (!isDeletion) expect(commentsOf(after), edit.summary).toEqual(commentsOf(design));
  };
  for (const place of placesIn(design)) {
    const edit = addElements(design, place);
    const isFull = place.kind === 'virtual_machine' && !hasRoomForMachine(design, place);
    run(edit, false, isFull ? 'capacity/node-overcommitted' : undefined);
  }
  const all = blocksOf(design).filter(({ block }) => !ofTheFile.includes(block.keyword.text));
  const shapeOf = ({ block }: (typeof all)[number]) => [
    block.keyword.text,
    block.items.map((item) => item.kind === 'block' && item.keyword.text),
  ];
  for (const one of unique(all, shapeOf)) {
    run(deleteElements(design, [one]), true);
    if (one.declaration.blocks.includes(one.block) || one.block.keyword.text === 'group')
      run(duplicateElements(design, [one]));
  }
  return problems;
}

/** Moves the roles to an included file. Each file gets the `defaults`, which only apply to their own file. */
function inTwoFiles(text: string): Design {
  const { declarations } = createDocument('', `${text}\n`.replaceAll('\n', '\r\n'));
  const part = (isWanted: (keyword: string | undefined) => boolean): string =>
    declarations.flatMap((one) => (isWanted(one.blocks[0]?.keyword.text) ? [one.text] : [])).join('');
  return readDesign([
    createDocument('main.hacluster', `include "roles.hacluster"\r\n${part((keyword) => keyword !== 'group')}`),
    createDocument('roles.hacluster', part((keyword) => keyword === 'group' || keyword === 'defaults').trimEnd()),
  ]);
}

it('can add every block of the schema that declares an element', () => {
  expect(
    Object.keys(blocks)
      .filter((keyword) => !isAddableKind(keyword))
      .sort(),
  ).toEqual([...ofTheFile, 'virtual_machine_configuration'].sort());
});

it('offers every top-level kind behind the + of a section', () => {
  expect(allAdditions.map(({ adds }) => adds).sort()).toEqual([...topKinds, 'switches'].sort());
});

describe.each([
  ['only a cluster block', 'cluster C { }'],
  ['one node', 'cluster C {\r\n\tversion = "2022" # ours\r\n}\r\nnode A { memory = 64GB }'],
])('a design with %s', (_, text) => {
  it('gets every top-level kind without an error, also a copy of it, and can lose it again', () => {
    let design = designOf(text);
    const first = ['node', 'virtual_machine'] as const;
    for (const kind of [...first, ...topKinds]) {
      if (kind === 'guest_cluster' || kind === 'nlb_cluster') {
        design = accepted(design, addElements(design, { kind: 'virtual_machine' }, { count: 2 }));
      }
      const usual = usualElement(design, { kind });
      if ('refused' in usual) throw new Error(usual.refused);
      const count = Math.min(2, usual.maxCount);
      const [name] = newNames(design, usual.name ?? '', count);
      // A switch with cables can only be deleted with its adapters.
      const values = kind === 'switch' ? { networks: undefined } : {};
      design = accepted(design, addElements(design, topPlace(design, kind), { count, values }));
      const own = blocksOf(design)
        .filter(({ block }) => block.label?.text === name)
        .slice(0, 1);
      if (kind === 'quorum') continue;
      const copied = accepted(design, duplicateElements(design, own));
      const deleted = accepted(design, deleteElements(design, own));
      expect([deleted, design, copied].map((one) => Math.sign(textOf(one).length - textOf(design).length))).toEqual([
        -1, 0, 1,
      ]);
    }
    expect(problemsIn(design)).toEqual([]);
  });
});

function accepted(design: Design, edit: DesignEdit): Design {
  if ('refused' in edit) throw new Error(edit.refused);
  const { after, errors } = apply(design, edit);
  expect(errors, edit.summary).toEqual([]);
  return after;
}

describe('adding, duplicating and deleting keeps the comments and causes no error', () => {
  it.each(
    readdirSync('examples')
      .filter((file) => file.endsWith('.hacluster'))
      .map((file, index) => ({
        file,
        index,
      })),
  )('in $file', ({ file, index }) => {
    const text = readFileSync(`examples/${file}`, 'utf8');
    // Nested resiliency allows exactly two nodes, so a third one is an error, whether it is added or copied.
    const ofThirdNode = expect.stringMatching(/^Added (?:node )?N3\b.* storage\/resiliency-unsupported/) as string;
    const expected = text.includes('= nested_') ? [ofThirdNode, ofThirdNode] : [];
    expect(problemsIn(index % 2 === 0 ? designOf(text) : inTwoFiles(text))).toEqual(expected);
  });

  it('in a new design', () => {
    const text = newDesignText(defaultAnswers);
    expect([designOf(text), inTwoFiles(text)].flatMap((design) => problemsIn(design))).toEqual([]);
  });

  it('with a volume whose GUID only one node knows', () => {
    const guid = '{9c0d7a52-7f7e-4a34-8f2e-5a1b0c2d3e4f}';
    const text = String.raw`cluster C { }
node A { memory = 64GB }
node B { memory = 64GB }
storage SAN
disk D { storage = SAN  volume { guid_on A = "${guid}" } }
group G { owner = A  virtual_machine V { memory = 1GB  vhd "\\?\Volume${guid}\v.vhdx" } }
`;
    expect(problemsIn(designOf(text))).toEqual([]);
  });

  it('with a dependency on a Cluster Shared Volume', () => {
    const text = String.raw`cluster C { }
node A { memory = 64GB }
storage SAN
disk D { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\D" }
group G { generic_service S { depends_on = D } }
`;
    expect(problemsIn(designOf(text))).toEqual([]);
  });

  it('with a disk that is mounted in a Cluster Shared Volume', () => {
    const text = String.raw`cluster C { }
node A { memory = 64GB }
storage SAN
disk D { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\D" }
disk Mounted { storage = SAN  volume "C:\ClusterStorage\D\Mounted" }
`;
    expect(problemsIn(designOf(text))).toEqual([]);
  });

  it('with a storage on a direct cable', () => {
    const text = `cluster C { }
network LAN
network ISCSI { role = none }
node A { memory = 64GB  adapter NIC { networks = [ISCSI] } }
storage SAN { kind = iscsi  networks = [ISCSI] }
`;
    expect(problemsIn(designOf(text))).toEqual([]);
  });

  it('with a virtual machine outside the cluster that fills its node', () => {
    const text = 'cluster C { }\nnode A { memory = 32GB }\nvirtual_machine V { host = A  memory = 20GB }\n';
    expect(problemsIn(designOf(text))).toEqual([]);
  });

  it('with a role whose owner lacks the network of its first address', () => {
    const text = `cluster C { }
network East { role = cluster_and_client }
network West { role = cluster_and_client }
network Heartbeat { role = cluster }
node A { memory = 64GB  networks = [East, Heartbeat] }
node B { memory = 64GB  networks = [West, Heartbeat] }
group G { owner = B  ip_address InEast { network = East }  ip_address InWest { network = West }
  network_name Name { depends_on = InEast or InWest } }
`;
    expect(problemsIn(designOf(text))).toEqual([]);
  });

  it('with an availability group in two subnets', () => {
    const text = `cluster C { }
site East
site West
network EastLAN { role = cluster_and_client  site = East }
network WestLAN { role = cluster_and_client  site = West }
network Heartbeat { role = cluster }
node A { memory = 64GB  site = East }
node B { memory = 64GB  site = West }
node C1 { memory = 64GB  site = East }
group G { owner = A  ip_address InEast { network = EastLAN }  ip_address InWest { network = WestLAN }
  network_name Name { depends_on = InEast or InWest }
  availability_group AG { depends_on = Name  replica A  replica B  replica C1 { mode = asynchronous } } }
`;
    expect(problemsIn(designOf(text))).toEqual([]);
  });

  it('in random designs', () => {
    const property = fc.property(anyDesign, (text) => {
      expect(problemsIn(designOf(text), { acceptsAnyRefusal: true })).toEqual([]);
    });
    fc.assert(property, { numRuns: propertyRuns(10) });
  });
});
