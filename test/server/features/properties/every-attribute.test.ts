/** Sets, changes and removes every attribute of the schema through the requests of the form. */

// @module-tag slow

import { describe, expect, it } from 'vitest';
import { createDocument } from '../../../../src/language/document';
import { blocks, blockSchema, type BlockName } from '../../../../src/language/schema/schema';
import type { AttributeSchema, RefKind } from '../../../../src/language/schema/types';
import type { Block } from '../../../../src/language/tree';
import { blocksIn } from '../../../../src/model/bind/element';
import { readValues } from '../../../../src/model/bind/read-values';
import { createReporter } from '../../../../src/model/bind/report';
import { readDesign } from '../../../../src/model/design';
import type { BlockStep } from '../../../../src/protocol/properties';
import { FormUser, stepTo, uri } from './form-user';

/** Has a block of every kind, in several layouts, and two elements of every kind that an attribute can name. */
const design = String.raw`# first comment
cluster C { # after a brace
  quorum { }
  rules {
  }
}
network Net1
network "Net 2" { }
site Site1 { } # after a block
site "Site 2"
rack Rack1
rack "Rack 2"
switch Switch1 { /* inside */ }
switch "Switch 2"
server Server1
server "Server 2"
node Node1 {
	memory = 64GB # after a value
	adapter NIC { networks = [Net1] }
}
node "Node 2" { memory = 64GB }
storage Storage1
storage "Storage 2"
disk Disk1 {
  storage = Storage1
  volume "E:"
  replica "Storage 2"
}
disk "Disk 2" { storage = Storage1 }
disk Disk3 { storage = Storage1 }
disk Disk4 { storage = Storage1 }
disk Disk5 { storage = Storage1 }
group Group1 {
  # above a resource
  physical_disk Disk3
  storage_class Disk4
  virtual_machine_configuration Resource1 { path = "E:\VM" }
  virtual_machine_configuration "Resource 2" { path = "E:\VM2" }
  virtual_machine_configuration Configuration { path = "E:\VM3" }
  virtual_machine Clustered { memory = 1GB; configuration = Configuration; depends_on = Configuration }
  ip_address Address
  network_name Name
  file_server Files
  file_share Share
  generic_service Service
  generic_application Program
  generic_script Script
  availability_group Databases
  resource Other
}
group "Group 2"
virtual_machine Machine1 {
  memory = 1GB
  vhd "E:\os.vhdx"
  passthrough_disk Disk5
  workload Orders
}
virtual_machine "Machine 2" { memory = 1GB }
affinity_rule Rule { kind = same_node  groups = [Group1] }
guest_cluster Guests { members = [Machine1] }
nlb_cluster Farm { members = [Machine1] }
application Shop { needs = Machine1 }
tier Tier1 { rto = 1h }
tier "Tier 2" { rto = 1h }
replication Replication1 { destination = Server1 }
replication "Replication 2" { destination = Server1 }
backup Nightly { destination = Server1 }
backup Backup1 { destination = Storage1 }
backup "Backup 2" { destination = Storage1 }
`;

type Place = readonly [elements: readonly string[], label: string, ...steps: readonly BlockStep[]];

const element = (kind: string, name: string): Place => [[`${kind}:${name}`], name];
const inner = (id: string, keyword: string, label: string): Place => [[id], label, stepTo(keyword, label)];

/** Where each kind of block is in that design; null if it has no attributes. */
const places: Readonly<Record<BlockName, Place | null>> = {
  cluster: [[], 'C'],
  quorum: [[], ''],
  rules: [[], ''],
  network: element('network', 'Net1'),
  node: element('node', 'Node1'),
  site: element('site', 'Site1'),
  rack: element('rack', 'Rack1'),
  storage: element('storage', 'Storage1'),
  disk: element('disk', 'Disk1'),
  volume: inner('disk:Disk1', 'volume', 'E:'),
  switch: element('switch', 'Switch1'),
  adapter: [['adapter:Node1/NIC'], 'NIC'],
  server: element('server', 'Server1'),
  replica: inner('disk:Disk1', 'replica', 'Storage 2'),
  group: element('group', 'Group1'),
  affinity_rule: element('affinity_rule', 'Rule'),
  physical_disk: element('resource', 'Disk3'),
  storage_class: element('resource', 'Disk4'),
  ip_address: element('resource', 'Address'),
  network_name: element('resource', 'Name'),
  file_server: element('resource', 'Files'),
  file_share: element('resource', 'Share'),
  generic_service: element('resource', 'Service'),
  generic_application: element('resource', 'Program'),
  generic_script: element('resource', 'Script'),
  availability_group: element('resource', 'Databases'),
  resource: inner('group:Group1', 'resource', 'Other'),
  virtual_machine: element('resource', 'Clustered'),
  virtual_machine_configuration: element('resource', 'Configuration'),
  vhd: inner('virtual_machine:Machine1', 'vhd', String.raw`E:\os.vhdx`),
  passthrough_disk: null,
  workload: element('workload', 'Orders'),
  guest_cluster: element('guest_cluster', 'Guests'),
  nlb_cluster: element('nlb_cluster', 'Farm'),
  application: element('application', 'Shop'),
  tier: element('tier', 'Tier1'),
  replication: element('replication', 'Replication1'),
  backup: element('backup', 'Nightly'),
  scenario: null,
  defaults: null,
  include: null,
};

/** What is typed, the value that the model then has, and the variant of the field. */
type Sample = readonly [typed: string, value: unknown, variant?: string];

function namesOf(kind: RefKind): readonly [string, string] {
  const stem =
    { network: 'Net', virtual_machine: 'Machine' }[kind as string] ??
    kind.replace(/^./, (letter) => letter.toUpperCase());
  return [`${stem}1`, `${stem} 2`];
}

function samplesFor(schema: AttributeSchema): readonly [Sample, Sample] {
  switch (schema.type) {
    case 'string':
      return [
        ['plain', 'plain'],
        ['a "b" # {c}', 'a "b" # {c}'],
      ];
    case 'strings':
      if (schema.words)
        return [
          ['node', ['node']],
          ['Site, rack', ['site', 'rack']],
        ];
      return [
        ['a', ['a']],
        ['b c, "d, e"', ['b c', 'd, e']],
      ];
    case 'path':
      return [
        ['E:\\a', 'E:\\a'],
        ['"E:\\b c"', 'E:\\b c'],
      ];
    case 'boolean':
      return [
        ['true', true],
        ['No', false],
      ];
    case 'number':
    case 'integer': {
      const { min = 0, max = 99 } = schema;
      return [
        [`${min}`, min],
        [` ${max} `, max],
      ];
    }
    case 'size':
      return [
        ['24', 24 * 2 ** 30],
        ['1,5 tb', 1.5 * 2 ** 40],
      ];
    case 'duration': {
      const { min = 0, max = 90_000_000 } = schema;
      return [
        [`${min} ms`, min],
        [`${max / 1000} seconds`, max],
      ];
    }
    case 'speed':
      return [
        ['25', 25_000],
        ['100 Mbit/s', 100],
      ];
    case 'percentage':
      return [
        ['20', 20],
        ['30 %', 30],
      ];
    case 'keyword': {
      const [first = '', last = ''] = [schema.words[0], schema.words.at(-1)];
      return [
        [first, first],
        [last, last],
      ];
    }
    case 'reference': {
      const [first, second] = namesOf(schema.to);
      return [
        [first.toLowerCase(), first],
        [second, second],
      ];
    }
    case 'references': {
      const [first, second] = namesOf(schema.to);
      return [
        [second, [second]],
        [`${second}, ${first}`, [second, first]],
      ];
    }
    case 'dependency': {
      const [first, second] = namesOf(schema.to);
      return [
        [second, second],
        [`${first.toLowerCase()} OR ${second}`, { or: [first, second] }],
      ];
    }
    case 'witness':
      return [
        ['\\\\Server1\\W', '\\\\Server1\\W', '.share'],
        ['Disk 2', 'Disk 2', '.disk'],
      ];
  }
}

/** Returns a value of the model without its places. */
function plain(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(plain);
  if (value instanceof Map) return value.get('node1') as unknown;
  if (typeof value !== 'object' || value === null) return value;
  if ('operands' in value && 'kind' in value) return { [String(value.kind)]: plain(value.operands) };
  return 'ref' in value ? plain(value.ref) : 'name' in value ? value.name : 'text' in value ? value.text : value;
}

/** Reads the values of all blocks, by `keyword label attribute`. Nothing may be unreadable, and no comment lost. */
function valuesIn(text: string): Readonly<Record<string, unknown>> {
  const { bound } = readDesign([createDocument(uri, text)]);
  expect(bound.flatMap(({ findings }) => findings.map(({ message }) => message))).toEqual([]);
  expect(bound.flatMap(({ declaration }) => declaration.comments)).toHaveLength(6);
  const withInner = (block: Block): readonly Block[] => [block, ...blocksIn(block).flatMap(withInner)];
  return Object.fromEntries(
    bound.flatMap(({ declaration, defaults }) =>
      declaration.blocks.flatMap(withInner).flatMap((block) => {
        const stated = new Set(block.items.map((item) => item.kind === 'attribute' && item.name.text));
        return Object.entries(readValues(block, { defaults, reporter: createReporter(declaration), uses: [] }))
          .filter(([name]) => stated.has(name))
          .map(([name, value]) => [`${block.keyword.text} ${block.label?.text ?? ''} ${name}`, plain(value)] as const);
      }),
    ),
  );
}

describe('every attribute of the schema', () => {
  const keywords = Object.keys(blocks) as BlockName[];

  it.each(keywords)('of %s is set, changed and removed in its form', async (keyword) => {
    const original = design.replaceAll('\n', '\r\n');
    const unchanged = valuesIn(original);
    const user = await FormUser.open(original);
    for (const [name, schema] of Object.entries(blockSchema(keyword)?.attributes ?? {})) {
      const place = schema.isUnclustered ? element('virtual_machine', 'Machine1') : places[keyword];
      if (!place) throw new Error(`The test does not know where a ${keyword} is.`);
      const [elements, label, ...steps] = place;
      const field = `${keyword}.${name}${schema.keyed ? '.Node1' : ''}`;
      const key = `${keyword} ${label} ${name}`;
      user.select(elements, ...steps).replace(uri, original);
      for (const [typed, value, variant = ''] of samplesFor(schema)) {
        // A differencing disk is incomplete until it has a parent.
        if (value === 'differencing') continue;
        expect(await user.set(field + variant, typed), field).toBeUndefined();
        expect(valuesIn(user.text)).toEqual({ ...unchanged, [key]: value });
        expect(user.text).not.toMatch(/[^\r]\n/);
        // What the field shows means the same.
        const shown = await user.field(field + variant);
        expect(shown?.help, field).not.toBe('');
        expect(await user.set(field + variant, shown?.value ?? ''), field).toBeUndefined();
        expect(valuesIn(user.text)[key], field).toEqual(value);
      }
      const before = user.text;
      const refusal = await user.set(field, '');
      if (schema.required) expect([refusal, user.text]).toEqual(['This value is required.', before]);
      else expect(valuesIn(user.text), field).toEqual({ ...unchanged, [key]: undefined });
    }
  });
});
