import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { tryMoves } from '../../../src/analysis/moves/moves';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';

/** Where the files of a group are stored. This determines on which nodes it can run. */
const places = [
  'own disk',
  'hidden letter',
  'share',
  'share of some',
  'drive',
  'drive of one',
  'available',
  'not clustered',
] as const;

const group = fc.record({
  place: fc.constantFrom(...places),
  owner: fc.nat(3),
  memory: fc.constantFrom(2, 6),
});

const designs = fc.record({
  /** Some have their own drive E:, which hides a clustered volume with the same letter. */
  nodes: fc.array(fc.record({ memory: fc.constantFrom<number>(12, 12, 40), hides: fc.boolean() }), {
    minLength: 2,
    maxLength: 4,
  }),
  reached: fc.uniqueArray(fc.nat(3), { minLength: 1, maxLength: 3 }),
  groups: fc.array(group, { minLength: 1, maxLength: 6 }),
});

type Design = typeof designs extends fc.Arbitrary<infer T> ? T : never;

const of = (place: (typeof places)[number], owner: number): Design['groups'][number] => ({ place, owner, memory: 6 });
const host = (memory: number, hides = false): Design['nodes'][number] => ({ memory, hides });

/** Groups that differ only in where their files are, and nodes that differ only in whether they can access them. */
const examples: readonly Design[] = [
  {
    nodes: [host(16), host(16), host(40)],
    reached: [0, 1],
    groups: [of('share', 0), of('share of some', 1), of('share', 0), of('share of some', 1)],
  },
  {
    nodes: [host(12), host(12), host(40, true)],
    reached: [0],
    groups: [of('own disk', 0), of('hidden letter', 1)],
  },
  { nodes: [host(40), host(40, true)], reached: [0], groups: [of('own disk', 0), of('hidden letter', 0)] },
  // The declared owner does not have enough memory for the second group, so it starts on the other node.
  { nodes: [host(12), host(12)], reached: [0], groups: [of('own disk', 0), of('own disk', 0)] },
];

function groupText({ place, owner, memory }: Design['groups'][number], position: number, count: number): string {
  const id = `VM${String(position + 1)}`;
  const letter = place === 'hidden letter' ? 'E:' : `${String.fromCharCode('H'.charCodeAt(0) + position)}:`;
  const hasDisk = !place.startsWith('share') && !place.startsWith('drive');
  const isOwn = place === 'own disk' || place === 'hidden letter';
  const folder = {
    'own disk': letter,
    'hidden letter': letter,
    share: '\\\\fs1\\vms',
    'share of some': '\\\\fs2\\vms',
    drive: 'C:',
    'drive of one': 'E:',
    available: letter,
    'not clustered': letter,
  }[place];
  return [
    hasDisk
      ? `disk "D${id}" { storage = SAN  clustered = ${String(place !== 'not clustered')}  volume "${letter}" { } }`
      : '',
    `group "${id}" {`,
    `  owner = HV-${String((owner % count) + 1)}`,
    isOwn ? `  physical_disk "D${id}"` : '',
    `  virtual_machine_configuration "C${id}" { path = "${folder}\\${id}.xml"  ${isOwn ? `depends_on = "D${id}"` : ''} }`,
    `  virtual_machine "${id}" { memory = ${String(memory)}GB  configuration = "C${id}"  depends_on = "C${id}"${isOwn ? ` and "D${id}"` : ''}  vhd "${folder}\\${id}.vhd" }`,
    '}',
  ].join('\n');
}

/** An affinity rule for the first two groups, or none. */
const ruleKinds = fc.constantFrom('', 'same_node', 'different_node');

function textOf({ nodes, reached, groups }: Design, rule: string): string {
  const names = [...new Set(reached.map((at) => `HV-${String((at % nodes.length) + 1)}`))];
  return [
    'cluster "C" { version = "2022"  cluster_enforced_anti_affinity = true  quorum { model = node_majority } }',
    ...nodes.map(
      ({ memory, hides }, at) =>
        `node "HV-${String(at + 1)}" { memory = ${String(memory)}GB  local_volumes = ["C:"${hides ? ', "E:"' : ''}] }`,
    ),
    'storage "SAN" { }',
    'storage "FS1" { kind = smb }',
    `storage "FS2" { kind = smb  nodes = [${names.join(', ')}] }`,
    'disk "Share1" { storage = FS1  volume "\\\\fs1\\vms" { } }',
    'disk "Share2" { storage = FS2  volume "\\\\fs2\\vms" { } }',
    ...groups.map((one, position) => groupText(one, position, nodes.length)),
    rule === '' || groups.length < 2 ? '' : `affinity_rule "R" { kind = ${rule}  groups = [VM1, VM2] }`,
    '',
  ].join('\n');
}

describe('groups that can run on different nodes are not equivalent', () => {
  it('for planned moves', () => {
    fc.assert(
      fc.property(designs, ruleKinds, (design, rule) => {
        const cluster = clusterOf(textOf(design, rule));
        const [once, each] = [true, false].map((isAlike) =>
          runToEnd(tryMoves(cluster, isAlike)).map(({ group: { name }, to, why }) => `${name} ${to.name} ${why ?? ''}`),
        );
        expect(once).toEqual(each);
      }),
      { numRuns: 60, examples: examples.map((design) => [design, '']) },
    );
  });
});
