import { describe, expect, it } from 'vitest';
import { buildScene } from '../../src/diagram/formats/scene/build-scene';
import type { Finding } from '../../src/language/declaration';
import { emptyState } from '../../src/run/state';
import type { StateProperty, StateValue, SubjectKind } from '../../src/run/trace';
import { clusterOf } from '../support/design';
import { twoNodes } from './two-nodes-2008';
import { sceneOf } from './draw';

/** Returns the elements as `id < parent`, in the order of the scene. */
function outline(text: string, view: 'dependencies' | 'storage', state?: ReturnType<typeof emptyState>): string[] {
  return sceneOf(text, view, state).nodes.map(({ id, parent }) => (parent === undefined ? id : `${id} < ${parent}`));
}

const available = ['gathering:available storage', 'disk:D < gathering:available storage'] as const;
const nodes = 'node A { memory = 8GB }\nnode B { memory = 8GB }\nstorage S { }\n';

describe('the scene of the Storage view', () => {
  const table: readonly (readonly [name: string, text: string, expected: readonly string[]])[] = [
    ['nothing for an empty text', '', []],
    [
      'a disk in no group in Available Storage, which the first node that is up owns',
      `${nodes}disk D { storage = S }`,
      ['node:A', 'node:B', ...available],
    ],
    [
      'the same when the first node is down',
      `node A { memory = 8GB\n state = down }\nnode B { memory = 8GB }\nstorage S { }\ndisk D { storage = S }`,
      ['node:A', 'node:B', ...available],
    ],
    [
      'a disk with its group: the owner, else the first preferred owner, else the first node',
      `${nodes}disk D { storage = S }\ndisk E { storage = S }\ndisk F { storage = S }
group G1 {\n owner = B\n physical_disk D\n}\ngroup G2 {\n preferred_owners = [B, A]\n physical_disk E\n}\ngroup G3 {\n physical_disk F\n}`,
      ['node:A', 'node:B', 'disk:D < node:B', 'disk:E < node:B', 'disk:F < node:A'],
    ],
    [
      'a volume mounted in another inside it',
      `${nodes}disk D { storage = S\n volume "E:" { } }\ndisk M { storage = S\n volume "E:\\Data" { } }`,
      [
        ...['node:A', 'node:B', ...available, 'volume:D/E: < disk:D'],
        ...['disk:M < gathering:available storage', 'volume:M/E:\\Data < volume:D/E:'],
      ],
    ],
    [
      'shared volumes apart, with the node that coordinates them',
      `${nodes}disk D { storage = S\n shared_volume = true\n volume "C:\\ClusterStorage\\Volume1" { } }`,
      [
        ...['node:A', 'node:B', 'gathering:shared volumes', 'disk:D < gathering:shared volumes'],
        ...['volume:D/C:\\ClusterStorage\\Volume1 < disk:D', 'coordinator:D < disk:D'],
      ],
    ],
    [
      'a machine in no group, with its files on a local drive',
      `${nodes}virtual_machine V {\n memory = 1GB\n host = B\n vhd "C:\\v.vhd" { }\n}`,
      ['node:A', 'node:B', 'volume:B/C: < node:B', 'file:c:\\v.vhd < volume:B/C:', 'virtual_machine:V < node:B'],
    ],
    [
      'a parent before the disk that differs from it, once for two machines',
      `${nodes}disk D { storage = S\n volume "G:" { } }
virtual_machine V {\n memory = 1GB\n host = A\n vhd "G:\\v.vhd" {\n kind = differencing\n parent = "G:\\base.vhd"\n }\n}
virtual_machine W {\n memory = 1GB\n host = A\n vhd "G:\\w.vhd" {\n kind = differencing\n parent = "G:\\BASE.vhd"\n }\n}`,
      [
        ...['node:A', 'node:B', ...available, 'volume:D/G: < disk:D'],
        ...['file:g:\\base.vhd < volume:D/G:'],
        ...['file:g:\\v.vhd < volume:D/G:', 'file:g:\\w.vhd < volume:D/G:'],
        ...['virtual_machine:V < gathering:available storage', 'virtual_machine:W < gathering:available storage'],
      ],
    ],
    [
      'the disk of a witness with the shared volumes, where no node owns anything else',
      `cluster C {\n version = "2012"\n quorum {\n witness = D\n }\n}\n${nodes}disk D { storage = S }\ndisk E { storage = S\n shared_volume = true }`,
      [
        ...['node:A', 'node:B', 'gathering:shared volumes', 'gathering:witness', 'disk:D < gathering:witness'],
        ...[
          'witness:D < disk:D',
          'coordinator:D < disk:D',
          'disk:E < gathering:shared volumes',
          'coordinator:E < disk:E',
        ],
      ],
    ],
    [
      'files on a shared volume that is not declared with the shared volumes, and what has no file apart',
      `cluster C {\n version = "2012"\n}\n${nodes}virtual_machine V {\n host = A\n vhd "C:\\ClusterStorage\\Volume1\\v.vhd" { }\n}\nvirtual_machine W {\n host = A\n}`,
      [
        ...['node:A', 'node:B', 'gathering:shared volumes', 'gathering:no files'],
        'volume:shared volumes/C:\\ClusterStorage\\Volume1 < gathering:shared volumes',
        'file:c:\\clusterstorage\\volume1\\v.vhd < volume:shared volumes/C:\\ClusterStorage\\Volume1',
        ...['virtual_machine:V < gathering:shared volumes', 'virtual_machine:W < gathering:no files'],
      ],
    ],
    [
      'two things of one name once',
      'node A { memory = 1GB }\nnode a { memory = 2GB }\nnode A { memory = 3GB }',
      ['node:A', 'node:a'],
    ],
  ];
  it.each(table)('%s', (_, text, expected) => {
    expect(outline(text, 'storage')).toEqual(expected);
  });
});

describe('the scene of the Dependencies view', () => {
  const group = (lines: string) => `${nodes}group G {\n ${lines}\n}`;
  const table: readonly (readonly [name: string, text: string, expected: readonly string[]])[] = [
    [
      'one need without a gate',
      group('network_name N { depends_on = I }\n ip_address I { }'),
      ['resource:N>resource:I'],
    ],
    [
      'gates for expressions, nested as written',
      group('network_name N { depends_on = I and (J or K) }\n ip_address I { }\n ip_address J { }\n ip_address K { }'),
      [
        ...['resource:N>gate:N', 'gate:N>resource:I', 'gate:N>gate:N/1'],
        ...['gate:N/1>resource:J', 'gate:N/1>resource:K'],
      ],
    ],
    ['a need that nothing bears', group('network_name N { depends_on = X }'), ['resource:N>absent:X/group:G missing']],
    [
      'a need in another group',
      `${group('ip_address I { }')}\ngroup H {\n network_name N { depends_on = I }\n}`,
      ['resource:N>resource:I missing'],
    ],
    ['a need of itself', group('network_name N { depends_on = N }'), ['resource:N>resource:N']],
  ];
  it.each(table)('%s', (_, text, expected) => {
    const edges = sceneOf(text, 'dependencies').edges.map(
      ({ from, to, missing }) => `${from}>${to}${missing ? ' missing' : ''}`,
    );
    expect(edges).toEqual(expected);
  });

  it('draws a dependency that a rule reports as missing', () => {
    const text = twoNodes.replace('"VM1 Configuration" and LUN1', '"VM1 Configuration"');
    const cluster = clusterOf(text);
    const machine = cluster.resources.get('vm1');
    if (!machine) throw new Error('VM1 is not there.');
    const finding: Finding = {
      code: 'vm/storage-dependency-missing',
      severity: 'error',
      message: 'VM1 does not depend on LUN1.',
      place: { declaration: machine.declaration, span: machine.block.header },
      related: [],
      fixes: [],
    };
    const scene = buildScene(cluster, 'dependencies', undefined, [finding]);
    const missing = scene.edges.filter((edge) => edge.missing).map(({ from, to }) => `${from}>${to}`);
    expect(missing).toEqual(['resource:VM1>resource:LUN1']);
  });
});

describe('paths to disks', () => {
  it('lead from the owner and from the other nodes, and are marked if they are missing', () => {
    const text = `${nodes}node C { memory = 8GB }\nstorage T { nodes = [A, B] }\ndisk D { storage = T }\ngroup G {\n owner = B\n physical_disk D\n}`;
    const scene = sceneOf(text, 'storage');
    expect(scene.edges.map(({ id, missing }) => `${id}${missing ? ' missing' : ''}`)).toEqual([
      'reaches:node:A>disk:D',
      'owns:node:B>disk:D',
      'reaches:node:C>disk:D missing',
    ]);
  });
});

describe('the scene at a step of a simulation', () => {
  const stateWith = (...values: readonly (readonly [SubjectKind, string, StateProperty, StateValue])[]) => {
    const state = emptyState();
    for (const [kind, name, property, value] of values) state.set({ kind, name }, property, value);
    return state;
  };

  it('moves disks, files and machines with their group', () => {
    const state = stateWith(['group', 'VM2', 'owner', 'HostB'], ['group', 'VM1', 'owner', 'HostB']);
    const moved = outline(twoNodes, 'storage', state).filter((line) => /(LUN2|VM2) < node/.test(line));
    expect(moved).toEqual(['disk:LUN2 < node:HostB', 'resource:VM2 < node:HostB']);
  });

  it('puts elements without an owner into one container', () => {
    const lines = outline(twoNodes, 'storage', stateWith(['group', 'VM1', 'owner', 'HostB']));
    expect(lines).toContain('disk:LUN2 < gathering:no owner');
    expect(lines).toContain('resource:VM2 < gathering:no owner');
  });

  it('gives Available Storage to the first node that is up', () => {
    const lines = outline(
      twoNodes,
      'storage',
      stateWith(['node', 'HostA', 'state', 'down'], ['node', 'HostB', 'state', 'up']),
    );
    expect(lines).toContain('disk:Witness < node:HostB');
  });

  it('shows the states at that step', () => {
    const state = stateWith(['resource', 'VM2', 'state', 'online_pending'], ['group', 'VM2', 'state', 'pending']);
    const states = sceneOf(twoNodes, 'dependencies', state).nodes.map(({ id, state: shown }) => `${id} ${shown ?? ''}`);
    expect(states).toContain('resource:VM2 online_pending');
    expect(states).toContain('group:VM2 pending');
  });
});

describe('paths of a disk', () => {
  it('are not marked as missing for a node that cannot own it', () => {
    const text = `node A { memory = 8GB }
node B { memory = 8GB }
node C { memory = 8GB }
node D { memory = 8GB }
storage S { nodes = [A, B, D] }
disk L { storage = S }
group G {
  owner = A
  physical_disk L { possible_owners = [A, B, C] }
}`;
    const scene = sceneOf(text, 'storage');
    expect(scene.edges.filter(({ missing }) => missing).map(({ id }) => id)).toEqual(['reaches:node:C>disk:L']);
  });
});
