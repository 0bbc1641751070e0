import { CompletionItemKind } from 'vscode-languageserver';
import { writeSize } from '../../language/schema/units';
import { isAtLeast } from '../../language/schema/version';
import { plainInSnippet, writeName } from '../../language/tokens';
import type { Cluster, Collection } from '../../model/cluster';
import type { Disk } from '../../model/elements';
import type { Proposal } from './completion-item';
import { freeMemoryOfNodes } from './memory';

interface Named {
  readonly name: string;
}

/**
 * Returns the next name in a series: `HV-03` after `HV-02`, `HostC` after `HostB`. If there is none yet, returns
 * `first`.
 */
function nextName(known: Collection<Named>, first: string): string {
  const last = known.all.at(-1)?.name ?? '';
  const [, stem = '', end = ''] = /^(.*?)(\d+|(?<=[a-z ])[A-Y])$/.exec(last) ?? [];
  if (end === '') return known.get(first.toLowerCase()) ? `${first}2` : first;
  for (let step = 1; ; step += 1) {
    const next = /\d/.test(end)
      ? String(Number(end) + step).padStart(end.length, '0')
      : String.fromCharCode(Math.min(end.charCodeAt(0) + step, 90)) + (step > 25 ? String(step) : '');
    if (!known.get(`${stem}${next}`.toLowerCase())) return stem + next;
  }
}

/** Returns a placeholder with a default text. */
function field(number: number, text: string): string {
  return `\${${number}:${plainInSnippet(text)}}`;
}

/** Returns a placeholder for a new name. It is in quotes, so that the user can type any name. */
function label(text: string): string {
  return `"${field(1, text)}"`;
}

const letters = 'E F G H I J K L M N O P Q R S T U V W X Y Z'.split(' ');

/**
 * Returns the volume of a new disk: a Cluster Shared Volume if the design has some, or else the next free drive letter.
 */
function newVolume({ volumes, disks }: Cluster): string {
  const taken = new Set(volumes.map(({ path }) => path?.text.toLowerCase()));
  if (disks.all.some(({ values }) => values.shared_volume)) {
    let number = 1;
    while (taken.has(`c:\\clusterstorage\\volume${number}`)) number += 1;
    return `  shared_volume = true\n  volume "C:\\\\ClusterStorage\\\\Volume${number}" { }\n`;
  }
  const letter = letters.find((one) => !taken.has(`${one.toLowerCase()}:`));
  return letter === undefined ? '' : `  volume "${letter}:" { }\n`;
}

/** Returns a disk for a new virtual machine: a Cluster Shared Volume, or a clustered disk without a group. */
function diskForMachine({ disks, diskResources, quorum }: Cluster): Disk | undefined {
  const usable = disks.all.filter(({ values, volumes }) => values.clustered && volumes.some(({ path }) => path));
  const witness = quorum?.values.witness?.key;
  return (
    usable.find(({ values }) => values.shared_volume) ??
    usable.find(({ key }) => key !== witness && !diskResources.get(key))
  );
}

/** Returns a group with a virtual machine on an existing disk. Its owner is the host with the most free memory. */
function machineGroup(cluster: Cluster): string {
  const name = nextName(cluster.virtualMachines, 'VM1');
  const free = freeMemoryOfNodes(cluster);
  const [owner] = cluster.nodes.all.toSorted((one, other) => (free.get(other.key) ?? 0) - (free.get(one.key) ?? 0));
  const disk = diskForMachine(cluster);
  const path = disk?.volumes.find((volume) => volume.path)?.path?.text ?? 'G:';
  const folder = `${plainInSnippet(path)}\\\\\${1}`;
  const format = isAtLeast(cluster.version, '2012') ? 'vhdx' : 'vhd';
  return [
    `group ${label(name)} {`,
    ...(owner ? [`  owner = ${field(2, writeName(owner.name))}`, ''] : []),
    '  virtual_machine "${1}" {',
    '    memory     = ${3:4GB}',
    '    processors = ${4:2}',
    `    vhd "${folder}\\\\os.${format}" { size = \${5:40GB} }`,
    '  }',
    '}',
  ].join('\n');
}

function newNode({ nodes }: Cluster): string {
  const last = nodes.all.at(-1)?.values;
  const memory = last?.memory === undefined ? '64GB' : writeSize(last.memory);
  return `node ${label(nextName(nodes, 'HV-01'))} {\n  memory     = ${field(2, memory)}\n  processors = ${field(3, String(last?.processors ?? 16))}\n}`;
}

function newNetwork({ networks }: Cluster): string {
  const taken = new Set(networks.all.map(({ values }) => values.subnet));
  let number = 0;
  while (taken.has(`10.0.${number}.0/24`)) number += 1;
  return `network ${label(nextName(networks, 'LAN'))} {\n  subnet = "${field(2, `10.0.${number}.0/24`)}"\n  role   = \${3|cluster_and_client,cluster,client,none|}\n}`;
}

function newDisk(cluster: Cluster): string {
  const { disks, storages } = cluster;
  const storage = storages.all.at(-1);
  const isPool = storage?.values.kind === 'storage_spaces_direct';
  const luns = disks.all.flatMap(({ values }) => values.lun ?? []);
  const lun = isPool ? '' : `  lun = ${field(3, String(Math.max(0, ...luns) + 1))}\n`;
  const where = field(2, storage ? writeName(storage.name) : 'SAN');
  return `disk ${label(nextName(disks, 'LUN1'))} {\n  storage = ${where}\n${lun}  size = ${field(4, '500GB')}\n${newVolume(cluster)}}`;
}

/** Returns a scenario in which the first host fails and its first virtual machine starts on another one. */
function newScenario({ nodes, groups, scenarios }: Cluster): string {
  const host = nodes.all[0]?.name ?? 'HV-01';
  const machine = groups.all.flatMap(({ resources }) => resources).find(({ kind }) => kind === 'virtual_machine');
  const title = scenarios.get(`${host} fails`.toLowerCase()) ? `${host} fails again` : `${host} fails`;
  const expected = machine ? `${field(3, writeName(machine.name))} online within \${4:10m}` : 'cluster running';
  return `scenario ${label(title)} {\n  at 0s fail node ${field(2, writeName(host))}\n\n  expect ${expected}\n}`;
}

const writers: Readonly<Partial<Record<string, (cluster: Cluster) => string>>> = {
  node: newNode,
  network: newNetwork,
  storage: ({ storages }) =>
    `storage ${label(nextName(storages, 'SAN1'))} {\n  kind = \${2|fibre_channel,iscsi,sas,smb|}\n}`,
  disk: newDisk,
  group: machineGroup,
  scenario: newScenario,
};

/**
 * Returns the snippet of a top-level block that refers to hosts, disks and volumes of this design and has new names;
 * undefined for other blocks.
 */
export function blockOfDesign(keyword: string, cluster: Cluster): string | undefined {
  return writers[keyword]?.(cluster);
}

/** Proposes `vm` as an abbreviation for a virtual machine together with its group, which makes it highly available. */
export function machineProposal(cluster: Cluster): Proposal {
  return {
    label: 'vm',
    kind: CompletionItemKind.Snippet,
    text: machineGroup(cluster),
    snippet: true,
    detail: 'clustered virtual machine',
    doc: 'A group with a virtual machine and its files on a disk of this design.',
    rank: 6,
  };
}
