import { describe, expect, it } from 'vitest';
import { addElements, newNames, type AddableKind, type NewElements } from '../../../src/checks/edits/add-elements';
import { changeOwner, type DesignEdit } from '../../../src/checks/edits/change-element';
import { deleteElements } from '../../../src/checks/edits/delete-element';
import { duplicateElements } from '../../../src/checks/edits/duplicate-element';
import type { BlockAt } from '../../../src/checks/edits/text';
import type { Design } from '../../../src/model/design';
import { designOf, editedDesign } from '../../support/design';
import { blocksOf } from './all-blocks';

type Editing = (design: Design) => DesignEdit;

function must<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('The design has no such element.');
  return value;
}

/** Finds blocks by their keyword and label, such as `node A`. */
function find(design: Design, headers: readonly string[]): readonly BlockAt[] {
  const headerOf = ({ block }: BlockAt): string => `${block.keyword.text} ${block.label?.text ?? ''}`.trim();
  return headers.map((header) => must(blocksOf(design).find((one) => headerOf(one) === header)));
}

const adding =
  (kind: AddableKind, wanted?: NewElements, ...parent: readonly string[]): Editing =>
  (design) =>
    addElements(design, { kind, parent: find(design, parent)[0] }, wanted);

const deleting =
  (...headers: readonly string[]): Editing =>
  (design) =>
    deleteElements(design, find(design, headers));

const duplicating =
  (...headers: readonly string[]): Editing =>
  (design) =>
    duplicateElements(design, find(design, headers));

/** Returns the texts of the files after an edit, or the refusal. */
function outcome(design: Design, editing: Editing): string {
  const edit = editing(design);
  if ('refused' in edit) return edit.refused;
  return editedDesign(design, edit.edits)
    .documents.map((one) => one.text())
    .join('---\n');
}

const head = 'cluster C { version = "2022" }\n';
const nodes = 'node A { memory = 32GB }\nnode B { memory = 16GB }\n';
const csv =
  'storage S { }\ndisk CSV1 { storage = S  lun = 4  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }\n';
const vm = (name: string, group: string, memory = 4): string =>
  `group ${name} { ${group}  virtual_machine ${name} { memory = ${memory}GB } }\n`;
/** The text of an added role. `attributes` are lines of its virtual machine. */
const newVm = (name: string, owner: string, attributes: readonly string[], size = '60GB'): string => `
group ${name} {
  owner = ${owner}

  virtual_machine ${name} {
    ${attributes.join('\n    ')}
    vhd "C:\\ClusterStorage\\Volume1\\${name}\\os.vhdx" {
      size = ${size}
    }
  }
}
`;

describe('edits of a design', () => {
  it.each<[title: string, before: string, editing: Editing, after: string]>([
    [
      'a new node copies the last one without its comments and state, and joins its storage',
      'node "HV-09" {\n\tmemory = 8GB # small\n\tstate = paused\n} # last\nstorage S { nodes = [HV-09] }\n',
      adding('node'),
      'node "HV-09" {\n\tmemory = 8GB # small\n\tstate = paused\n} # last\nnode "HV-10" {\n\tmemory = 8GB\n}\nstorage S { nodes = [HV-09, HV-10] }\n',
    ],
    [
      'a new node goes to the site with the fewest nodes',
      'site E\nsite W\nnode E1 { memory = 8GB  site = E }\nnode W1 { memory = 8GB  site = W }\nnode W2 { memory = 8GB  site = W }\n',
      adding('node'),
      'site E\nsite W\nnode E1 { memory = 8GB  site = E }\nnode W1 { memory = 8GB  site = W }\nnode W2 { memory = 8GB  site = W }\nnode E2 { memory = 8GB  site = E }\n',
    ],
    [
      'a new node keeps Windows line breaks',
      'node HostA { memory = 8GB }\r\n',
      adding('node'),
      'node HostA { memory = 8GB }\r\nnode HostB { memory = 8GB }\r\n',
    ],
    ['the first node gets a usual size', '', adding('node'), '\nnode HV-01 {\n  memory = 64GB\n}\n'],
    [
      'the first virtual machine starts on the node with the most free memory',
      nodes + csv,
      adding('virtual_machine'),
      nodes + csv + newVm('VM-01', 'A', ['memory     = 4GB', 'processors = 2']),
    ],
    [
      'a new virtual machine continues the names and does not repeat the defaults',
      `defaults { virtual_machine { memory = 20GB } }\n${nodes}${csv}group VM7 { owner = B  virtual_machine VM7 { } }\n`.replace(
        '16GB',
        '24GB',
      ),
      adding('virtual_machine'),
      `defaults { virtual_machine { memory = 20GB } }\n${nodes}${csv}group VM7 { owner = B  virtual_machine VM7 { } }\n${newVm('VM8', 'A', ['processors = 1'])}`.replace(
        '16GB',
        '24GB',
      ),
    ],
    [
      'a new disk gets the next name, LUN and volume',
      nodes + csv,
      adding('disk'),
      `${nodes}${csv}\ndisk CSV2 {\n  storage       = S\n  lun           = 5\n  size          = 1TB\n  shared_volume = true\n  volume "C:\\ClusterStorage\\Volume2"\n}\n`,
    ],
    [
      'a role gets another owner',
      nodes + vm('V', 'owner = A'),
      ({ cluster }) => changeOwner(must(cluster.groups.get('v')), must(cluster.nodes.get('b'))),
      nodes + vm('V', 'owner = B'),
    ],
    [
      'several virtual machines get their own folders, and each goes to the emptiest node',
      nodes + csv + vm('V', 'owner = A', 14),
      adding('virtual_machine', {
        name: 'RDS',
        count: 2,
        values: { memory: '6GB', processors: undefined, disk_size: '80GB' },
      }),
      nodes +
        csv +
        vm('V', 'owner = A', 14) +
        newVm('RDS-01', 'A', ['memory = 6GB'], '80GB') +
        newVm('RDS-02', 'B', ['memory = 6GB'], '80GB'),
    ],
    [
      'a new network gets the next subnet, and joins the lists of nodes and adapters',
      'network LAN { subnet = "10.1.0.0/23" }\nswitch S\ndefaults { node { memory = 8GB  networks = [LAN]  adapter N { switch = S  networks = [LAN] } } }\nnode A\nnode B\n',
      adding('network'),
      'network LAN { subnet = "10.1.0.0/23" }\n\nnetwork Heartbeat {\n  subnet = "10.1.2.0/24"\n  role   = cluster\n}\nswitch S\ndefaults { node { memory = 8GB  networks = [LAN, Heartbeat]  adapter N { switch = S  networks = [LAN, Heartbeat] } } }\nnode A\nnode B\n',
    ],
    [
      'a new site takes the nodes that were chosen',
      nodes,
      adding('site', { name: 'New York', values: { nodes: '[B]' } }),
      '\nsite "New York"\nnode A { memory = 32GB }\nnode B { memory = 16GB  site = "New York" }\n',
    ],
    [
      'a new scenario is named after its failure, and uses the tabs of the file',
      'node A {\n\tmemory = 8GB\n}\nstorage S\n',
      adding('scenario', { values: { failure: '"fail storage S"' } }),
      'node A {\n\tmemory = 8GB\n}\nstorage S\n\nscenario "S fails" {\n\tat 0s fail storage S\n\texpect cluster running\n\texpect all services serving within 10m\n}\n',
    ],
    [
      'a further file goes beside the first',
      'virtual_machine V {\r\n  vhd "D:\\V\\data.vhdx" # first\r\n}',
      adding('vhd', {}, 'virtual_machine V'),
      'virtual_machine V {\r\n  vhd "D:\\V\\data.vhdx" # first\r\n  vhd "D:\\V\\data2.vhdx" { size = 100GB }\r\n}',
    ],
    [
      'a copy of a virtual machine has its own folder, but shares the parent of its file',
      `${nodes}${csv}group V1 { owner = B  virtual_machine V1 { memory = 4GB  vhd "C:\\ClusterStorage\\Volume1\\v1\\os.vhdx" { parent = "C:\\ClusterStorage\\Volume1\\base.vhdx" } } }\n`,
      duplicating('group V1'),
      `${nodes}${csv}group V1 { owner = B  virtual_machine V1 { memory = 4GB  vhd "C:\\ClusterStorage\\Volume1\\v1\\os.vhdx" { parent = "C:\\ClusterStorage\\Volume1\\base.vhdx" } } }\ngroup V2 { owner = A  virtual_machine V2 { memory = 4GB  vhd "C:\\ClusterStorage\\Volume1\\V2\\os.vhdx" { parent = "C:\\ClusterStorage\\Volume1\\base.vhdx" } } }\n`,
    ],
    [
      'a copy of a role has its own disk, address and names',
      `${nodes}storage S\ndisk Data { storage = S  lun = 1  volume "E:" }\ngroup FS1 {\n  # Its disk\n  physical_disk Data\n  ip_address "FS1 IP" { address = "10.0.0.50" } # fixed\n  file_share Docs { path = "E:\\Docs"  depends_on = Data and "FS1 IP" }\n}\n`,
      duplicating('group FS1'),
      `${nodes}storage S\ndisk Data { storage = S  lun = 1  volume "E:" }\ndisk Data2 { storage = S  lun = 2  volume "F:" }\ngroup FS1 {\n  # Its disk\n  physical_disk Data\n  ip_address "FS1 IP" { address = "10.0.0.50" } # fixed\n  file_share Docs { path = "E:\\Docs"  depends_on = Data and "FS1 IP" }\n}\ngroup FS2 {\n  physical_disk Data2\n  ip_address "FS2 IP" { address = "10.0.0.51" }\n  file_share Docs2 { path = "F:\\Docs"  depends_on = Data2 and "FS2 IP" }\n}\n`,
    ],
    ['a storage can be deleted together with its disks', nodes + csv, deleting('storage S', 'disk CSV1'), nodes],
    [
      'several deleted nodes leave a list, and their replicas go with them',
      `${nodes}node C\nnode D\nstorage S { nodes = [A, B, C, D] }\ngroup G { availability_group G { replica B  replica C } }\n`,
      deleting('node A', 'node C', 'node D'),
      'node B { memory = 16GB }\nstorage S { nodes = [B] }\ngroup G { availability_group G { replica B } }\n',
    ],
    ...[
      ['nodes = [B, # first,\n A]', 'nodes = [B, # first,\n ]'],
      ['nodes = [A # first, or\n , B]', 'nodes = [ # first, or\n  B]'],
    ].map(([before, after]): [string, string, Editing, string] => [
      `a deleted node leaves the comment in ${JSON.stringify(before)}`,
      `${nodes}storage S { ${before} }\n`,
      deleting('node A'),
      `node B { memory = 16GB }\nstorage S { ${after} }\n`,
    ]),
    [
      'a list that becomes empty leaves its comment, and no semicolon',
      `${nodes}group V {\n  preferred_owners = [\n    A # licence\n  ]\n}\ngroup W { preferred_owners = [A]; priority = low }\nscenario T { at 0s fail node B; expect A up }\n`,
      deleting('node A'),
      'node B { memory = 16GB }\ngroup V {\n  # licence\n}\ngroup W { priority = low }\nscenario T { at 0s fail node B }\n',
    ],
    [
      'the nodes of a deleted site stay',
      'site E\nnode A { memory = 8GB  site = E }\n',
      deleting('site E'),
      'node A { memory = 8GB }\n',
    ],
    [
      'an affinity rule goes when one role is left in it',
      `${nodes}group V\ngroup W\naffinity_rule R { kind = same_node  groups = [V, W] }\n`,
      deleting('group W'),
      `${nodes}group V\n`,
    ],
    [
      'the roles of a deleted node get other owners, and lists lose its name',
      `${nodes}storage S { nodes = [A, B] }\n${vm('V', 'owner = A  preferred_owners = [A]')}`,
      deleting('node A'),
      `node B { memory = 16GB }\nstorage S { nodes = [B] }\n${vm('V', 'owner = B')}`,
    ],
    [
      'a deleted role leaves the comment above it, and takes the scenarios that act on it',
      `${nodes}# Web\n${vm('V', 'owner = A')}\nscenario One { at 0s move group V }\n\nscenario Two {\n  at 0s fail node A\n  expect V online\n}\n`,
      deleting('group V'),
      `${nodes}# Web\n\nscenario Two {\n  at 0s fail node A\n}\n`,
    ],
  ])('%s', (_, before, editing, after) => {
    const first = before.includes('\r') ? head.replace('\n', '\r\n') : head;
    expect(outcome(designOf(first + before), editing)).toBe(first + after);
  });

  it.each<[title: string, text: string, editing: Editing, refusal: RegExp]>([
    ['a storage with disks', nodes + csv, deleting('storage S'), /^S cannot be deleted: it is needed by CSV1\.$/],
    [
      'a disk with files',
      `${nodes}${csv}group V { virtual_machine V { memory = 1GB  vhd "C:\\ClusterStorage\\Volume1\\v.vhdx" } }`,
      deleting('disk CSV1'),
      /^CSV1 .* by V\.$/,
    ],
    [
      'one of two, which an application needs',
      'virtual_machine V\nvirtual_machine W\napplication X { needs = W }',
      deleting('virtual_machine V', 'virtual_machine W'),
      /^W cannot be deleted: it is needed by X\.$/,
    ],
    ['the only node of a storage', `${nodes}storage S { nodes = [A] }`, deleting('node A'), /^A .* by S\.$/],
    [
      'the last nodes',
      nodes,
      deleting('node A', 'node B'),
      /^A and B cannot be deleted: a cluster needs at least one node\.$/,
    ],
    [
      'a network with an address in it',
      'network LAN { subnet = "10.0.0.0/24" }\ngroup G { ip_address IP { address = "10.0.0.5" } }',
      deleting('network LAN'),
      /needed by IP\.$/,
    ],
    [
      'a server with files on its share',
      'server NAS\nvirtual_machine V { vhd "\\\\NAS\\VMs\\v.vhdx" }',
      deleting('server NAS'),
      /needed by V\.$/,
    ],
    [
      'a switch with a cable',
      'network LAN\nswitch S\nnode A { adapter NIC1 { switch = S  networks = [LAN] } }',
      deleting('switch S'),
      /needed by adapter NIC1 of A\.$/,
    ],
    [
      'a copy that fits on no node',
      nodes + vm('V', 'owner = A', 20),
      duplicating('group V'),
      /^No node has 20.1 GB free/,
    ],
    ['a name that is taken', nodes, adding('virtual_machine', { name: 'a' }), /^a already exists/],
    ['an empty name', nodes, adding('site', { name: ' ' }), /^Enter a name/],
    ['more nodes than a cluster can have', nodes, adding('node', { count: 63 }), /at most 62\.$/],
    ['text that is not one value', nodes, adding('node', { values: { memory: '8GB } site X {' } }), /cannot be read/],
    ['a missing value', nodes, adding('node', { values: { memory: undefined } }), /^Enter a value for memory/],
    ['a block in the wrong place', nodes, adding('vhd', {}, 'node A'), /cannot be added here/],
  ])('refuses %s', (_, text, editing, refusal) => {
    expect(outcome(designOf(head + text), editing)).toMatch(refusal);
  });
});

it('names the resources of SQL Server as Setup does: a default instance, then a named one', () => {
  const add = (text: string): string => outcome(designOf(text), adding('sql_server'));
  const { resources } = designOf(add(add(head + nodes + csv))).cluster;
  expect(resources.all.map(({ name }) => name).filter((name) => name.startsWith('SQL '))).toEqual([
    ...['SQL IP Address 1 (SQL01)', 'SQL Network Name (SQL01)', 'SQL Server', 'SQL Server Agent'],
    ...['SQL IP Address 1 (SQL02)', 'SQL Network Name (SQL02)', 'SQL Server (SQL02)', 'SQL Server Agent (SQL02)'],
  ]);
});

it.each([
  ['RDS-09', 3, 'RDS-09 RDS-10 RDS-11'],
  ['RDS', 1, 'RDS'],
  ['RDS', 2, 'RDS-01 RDS-02'],
  ['V1', 3, 'V1 V3 V4'],
])('continues %s to %i names', (name, count, expected) => {
  expect(newNames(designOf(`${head}node V2`), name, count).join(' ')).toBe(expected);
});

it.each([
  ['A', 'Volume1'],
  ['B', 'Volume2'],
])('puts a further virtual machine of a role on %s on a volume that this node has a path to', (owner, volume) => {
  const storages = `storage Everywhere\n${csv.replace('S { }', 'S { nodes = [A] }')}`;
  const design = designOf(head + nodes + storages + vm('Web', `owner = ${owner}`));
  expect(outcome(design, adding('virtual_machine', undefined, 'group Web'))).toContain(`${volume}\\VM-01`);
});

it.each([
  ['A', 'Left'],
  ['B', 'Right'],
])('gives a role on %s an address in the network of that node', (owner, network) => {
  const design = designOf(`${head}network Left\nnetwork Right
node A { memory = 32GB  networks = [Left] }
node B { memory = 32GB  networks = [Right] }
group Job { owner = ${owner}  generic_service Run }`);
  expect(outcome(design, adding('ip_address', undefined, 'group Job'))).toContain(`network = ${network}`);
});

it('a copy of a node does not get the facts that only describe the original', () => {
  const design = designOf('cluster C\nnode A { RAM = 64 GB  IP = 10.0.0.1  cores = 8 }\n');
  const edit = duplicating('node A')(design);
  const [document] = editedDesign(design, 'edits' in edit ? edit.edits : []).documents;
  expect(document?.text().trim().split('\n').at(-1)).toMatch(/^node \w+ \{ memory = 64GB {2}cores = 8 \}$/);
});
