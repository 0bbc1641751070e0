import { actionForms, expectedStates, subjectKinds } from '../schema/actions';
import { blocks, blockSchema, mayContain, topKeywords } from '../schema/schema';
import type { AttributeSchema, BlockSchema } from '../schema/types';
import { durationUnits, sizeUnits, speedUnits } from '../schema/units';
import { defaultVersion, versions } from '../schema/version';
import { describeDefault, describeRange, describeSince, describeType } from './describe';
import { grammarJson } from './grammar';

/** A complete design for the introduction of the reference. */
export const exampleDesign = String.raw`cluster Lab { version = "2022"  quorum { witness = Witness } }
network LAN { role = cluster_and_client }
network Heartbeat { role = cluster }
node HostA { memory = 64GB }
node HostB { memory = 64GB }
storage SAN1 { }
disk Witness { storage = SAN1  size = 1GB }
disk LUN1 { storage = SAN1  size = 500GB  volume "F:" }

group Mail {
  owner = HostA
  virtual_machine MAIL-01 { memory = 16GB  vhd "F:\MAIL-01\os.vhdx" { size = 100GB } }
}

scenario "HostA loses power" {
  at 0s fail node HostA
  expect MAIL-01 online on HostB within 10m
}
`;

/** Further designs, by what they show. */
export const moreDesigns: Readonly<Record<string, string>> = {
  'A SQL Server instance in a cluster without virtual machines:': String.raw`cluster Databases { version = "2022"  quorum { witness = "\\FILES\Witness" } }
network LAN { role = cluster_and_client }
network Heartbeat { role = cluster }
node DB-01 { memory = 256GB }
node DB-02 { memory = 256GB }
storage SAN { }
disk Data { storage = SAN  size = 500GB  volume "S:" }

group SQL {
  physical_disk Data
  ip_address SQL-Address { network = LAN }
  network_name SQL-Name { depends_on = SQL-Address }
  resource SQL-Server { type = "SQL Server"  depends_on = SQL-Name and Data  online_time = 1m }
}
`,
  'A stretch cluster with a cloud witness. Two arrays that replicate synchronously are one `storage` without `site`. A network for storage traffic between the nodes (SMB Direct, RDMA) has `role = cluster`, one for iSCSI `role = none`:': String.raw`cluster Metro { version = "2022"  preferred_site = North  quorum { witness = "cloudaccount" } }
site North { }
site South { }
network LAN { role = cluster_and_client }
network SMB { role = cluster  speed = 25Gbps }
node N-01 { memory = 128GB  site = North }
node N-02 { memory = 128GB  site = North }
node S-01 { memory = 128GB  site = South }
node S-02 { memory = 128GB  site = South }
storage Mirror { kind = fibre_channel }
disk CSV1 { storage = Mirror  size = 2TB  shared_volume = true  volume "C:\ClusterStorage\Volume1" }

group ERP { owner = N-01  virtual_machine ERP { memory = 32GB  vhd "C:\ClusterStorage\Volume1\erp.vhdx" } }

scenario "North fails" {
  at 0s fail site North
  expect ERP online within 10m
}
`,
  'Two virtual machines on a file share (scale-out file server) that are a guest cluster and share a VHD Set:': String.raw`cluster HV { version = "2022"  quorum { witness = "\\FILES\Witness" } }
network LAN { role = cluster_and_client }
network Heartbeat { role = cluster }
node HV-01 { memory = 64GB }
node HV-02 { memory = 64GB }
storage SOFS { kind = smb }
disk VMs { storage = SOFS  size = 2TB  volume "\\SOFS\VMs" }

group SQL-01 {
  anti_affinity_class_names = ["SQL"]
  virtual_machine SQL-01 { memory = 16GB  vhd "\\SOFS\VMs\SQL-01\os.vhdx"  vhd "\\SOFS\VMs\SQL\data.vhds" }
}
group SQL-02 {
  anti_affinity_class_names = ["SQL"]
  virtual_machine SQL-02 { memory = 16GB  vhd "\\SOFS\VMs\SQL-02\os.vhdx"  vhd "\\SOFS\VMs\SQL\data.vhds" }
}
guest_cluster SQL {
  members = [SQL-01, SQL-02]
  quorum { witness = "\\FILES\SQL-Witness" }
  group Instance { resource SQL-Server { type = "SQL Server" } }
}
`,
};

const keywords: readonly string[] = Object.keys(blocks);

interface Shared {
  /** Keywords of the blocks that have the attributes. */
  readonly in: readonly string[];
  readonly attributes: readonly (readonly [string, AttributeSchema])[];
}

/** Returns attributes that several blocks have in common, grouped by these blocks. */
function sharedAttributes(): readonly Shared[] {
  const uses = new Map<AttributeSchema, { readonly name: string; readonly in: string[] }>();
  for (const keyword of keywords) {
    for (const [name, attribute] of Object.entries(blockSchema(keyword)?.attributes ?? {})) {
      const use = uses.get(attribute) ?? { name, in: [] };
      uses.set(attribute, use);
      use.in.push(keyword);
    }
  }
  const groups = new Map<string, Shared>();
  for (const [attribute, use] of uses) {
    if (use.in.length === 1) continue;
    const key = use.in.join(' ');
    const attributes = [...(groups.get(key)?.attributes ?? []), [use.name, attribute] as const];
    groups.set(key, { in: use.in, attributes });
  }
  return [...groups.values()];
}

const shared = sharedAttributes();
const isShared = new Set(shared.flatMap(({ attributes }) => attributes.map(([, attribute]) => attribute)));

function row(cells: readonly string[]): string {
  return `| ${cells.map((text) => text.replaceAll('|', '\\|')).join(' | ')} |`;
}

function code(words: readonly string[]): string {
  return words.map((word) => `\`${word}\``).join(', ');
}

/** Checks whether a Windows property has the name of its attribute, apart from capitals and underscores. */
function isNamedAlike(name: string, property: string): boolean {
  return name.replaceAll('_', '') === property.toLowerCase();
}

function attributeRow([name, schema]: readonly [string, AttributeSchema]): string {
  const range = describeRange(schema);
  const since = describeSince(schema.since);
  const property = schema.property !== undefined && !isNamedAlike(name, schema.property) ? schema.property : undefined;
  const notes = [since, property].filter((note) => note !== undefined);
  return row([
    `\`${name}\``,
    `${describeType(schema)}${range === undefined ? '' : `, ${range}`}`,
    schema.required ? '**required**' : (describeDefault(schema) ?? ''),
    `${schema.doc}${notes.length === 0 ? '' : ` (${notes.join('; ')})`}`,
  ]);
}

function attributeTable(attributes: Shared['attributes']): readonly string[] {
  if (attributes.length === 0) return [];
  return [
    row(['attribute', 'value', 'default', 'meaning']),
    row(['---', '---', '---', '---']),
    ...attributes.map(attributeRow),
    '',
  ];
}

const labels: Readonly<Record<BlockSchema['label'], string>> = {
  none: '',
  name: ' NAME',
  path: ' "PATH"',
  'optional path': ' ["PATH"]',
  disk: ' DISK',
  'storage or node': ' STORAGE|NODE',
  file: ' "FILE"',
};

function blockSection(keyword: string, schema: BlockSchema): readonly string[] {
  const parents = keywords.filter((parent) => mayContain(parent, keyword));
  const places = [
    ...(topKeywords.has(keyword) ? ['at the top level'] : []),
    ...(parents.length > 0 ? [`in ${code(parents)}`] : []),
  ];
  const own = Object.entries(schema.attributes).filter(([, attribute]) => !isShared.has(attribute));
  const hasShared = own.length < Object.keys(schema.attributes).length;
  return [
    `### ${keyword}`,
    '',
    `\`${keyword}${labels[schema.label]}\` ${places.join(' or ')}. ${schema.doc}${hasShared ? ' It also has [shared attributes](#shared-attributes).' : ''}`,
    '',
    ...attributeTable(own),
  ];
}

/** Writes the pattern of an action for readers, with optional parts in brackets. */
function patternOf(pattern: string): string {
  return pattern
    .split(' ')
    .map((part) => {
      if (part.startsWith('?')) return `[${part.slice(1).replace(':', ' ')}]`;
      return part === 'NODES' ? '[NODE, …]' : part;
    })
    .join(' ');
}

const syntax = `## Common setups

| in your cluster | in the design | limit |
| --- | --- | --- |
| file server, DHCP or another role | a \`group\` with its disk, address and name, and a \`file_server\`, or a \`resource\` of its \`type\` | |
| SQL Server availability group | like the SQL Server instance above, without a disk; the address and name are the listener | every possible owner counts as a synchronized replica |
| scale-out file server as a role | a \`group\` with a \`resource\`, and Cluster Shared Volumes | it fails over like any role; shares that stay available on other nodes are not simulated |
| synchronous Storage Replica between sites | one \`storage\` without \`site\` | the time to reverse the replication is not simulated |
| asynchronous Storage Replica, Hyper-V Replica | only the source: a \`storage\` with its \`site\` | the manual failover is not simulated: what is lost with the site stays down |
| witness share on a virtual machine of the cluster | the name of that virtual machine as the server in \`witness\` | reported as an error, because it is lost with the cluster |
| arrays mirrored within one site | one \`storage\` | it counts as one system that can fail |
| Azure Local | \`version = "2025"\` and a \`storage\` with \`kind = storage_spaces_direct\` | its Azure services and own limits are not checked |
| Azure Stack HCI up to 23H2 | the same with \`version = "2022"\`, the closest release | as above |
| converged network: several VLANs on one team (SET) | one \`network\` for each VLAN; the team is not declared | they count as independent paths: to test the loss of the team, disconnect the node from each |
| workgroup cluster | like any other | domains, accounts and certificates are not described or checked |
| cluster set, several clusters | one design for each cluster | nothing moves between them |
| anything without a block or attribute on this page, such as GPUs, encryption or shielding | leave it out; restrict \`possible_owners\` to the hosts that have it | it is neither checked nor simulated |

## Syntax

- A design consists of blocks: \`keyword NAME { attribute = value }\`. Put each attribute on a line of its own, or separate attributes
  with a space or \`;\`.
- A name of letters, digits, \`_\` and \`-\` needs no quotation marks. Any other text does: \`"Cluster Disk 1"\`. In quotation marks, \`\\\` has no
  special meaning, and \`""\` is a quotation mark.
- Names ignore case.
- Lists are in brackets: \`[HostA, HostB]\`.
- Sizes have a unit (${Object.keys(sizeUnits).join(', ')}; 1KB is 1024 bytes), and so have durations (${Object.keys(durationUnits).join(', ')}) and speeds (${Object.keys(speedUnits).join(', ')}).
- Comments are \`# …\`, \`// …\` and \`/* … */\`.
- \`version\` is one of ${versions.join(', ')}. The default is ${defaultVersion}, which also fits Azure Local.
- There are no loops: declare each virtual machine, or import them. \`defaults { virtual_machine { memory = 4GB } }\` sets what they have in common.
- Attributes are named after their Windows property: \`failover_threshold\` is _FailoverThreshold_. Other names are in parentheses.
`;

const scenarios = `## Scenario statements

A \`scenario\` contains lines \`at TIME ACTION\` and \`expect RESULT [TIME]\`.

Results:

- \`NAME STATE [on NODE]\`, where STATE is one of ${code(expectedStates)}. \`serving\` means that clients can use it: the guest operating system or application has started.
- \`NAME owned by NODE\`
- \`outage of NAME below DURATION\`, \`no outage of NAME\`
- \`cluster running\`, \`cluster stopped\`

NAME is one of the following. If several have the name, put the kind first: ${code(subjectKinds)}.

The time of a result is \`within DURATION\` (after the last \`at\` line), \`at TIME\` (since the start), or \`always\` (from the last \`at\` line
to the end). Without a time, the result is checked at the end.

Actions:
`;

/** Creates the language reference, \`docs/language.md\`, from the schema. */
export function referenceMarkdown(): string {
  return [
    '# The .hacluster language',
    '',
    '<!-- Written by `npm run generate` from src/language. Do not edit. -->',
    '',
    'This design describes a cluster of two Hyper-V hosts with one virtual machine, and tests what happens if a host fails:',
    '',
    `\`\`\`hacluster\n${exampleDesign}\`\`\``,
    '',
    ...Object.entries(moreDesigns).flatMap(([what, design]) => [what, '', `\`\`\`hacluster\n${design}\`\`\``, '']),
    syntax,
    '## Blocks',
    '',
    ...keywords.flatMap((keyword) => {
      const schema = blockSchema(keyword);
      return schema ? blockSection(keyword, schema) : [];
    }),
    '## Shared attributes',
    '',
    ...shared.flatMap((group) => [`${code(group.in)}:`, '', ...attributeTable(group.attributes)]),
    scenarios,
    row(['action', 'what happens']),
    row(['---', '---']),
    ...actionForms.map((form) => row([`\`${patternOf(form.pattern)}\``, form.doc])),
    '',
  ].join('\n');
}

/** Returns the files that are generated from the schema, with paths relative to the project. */
export function generatedFiles(): readonly { readonly path: string; readonly text: string }[] {
  return [
    { path: 'docs/language.md', text: referenceMarkdown() },
    { path: 'syntaxes/hacluster.tmLanguage.json', text: `${JSON.stringify(grammarJson(), null, 2)}\n` },
  ];
}
