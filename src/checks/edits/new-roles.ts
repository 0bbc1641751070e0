/** Templates for roles without a virtual machine, and for single resources. */

import type { Edit } from '../../language/declaration';
import type { BlockName } from '../../language/schema/schema';
import { sizeUnits, writeSize } from '../../language/schema/units';
import { writeString } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { isAvailabilityGroup, isDiskResource, type ClusterNode, type Group, type Network } from '../../model/elements';
import { maxSynchronousReplicas } from '../../model/replicas';
import { findGroup } from '../../model/guest-clusters';
import { carriesClients, isConnected } from '../../model/networks';
import { reaches } from '../../model/owners';
import { areInDifferentSites } from '../../model/sites';
import { addAlternatives, addressDependencyOf } from './alternatives';
import { writeTerm } from './dependency';
import { withValues, type NewBlock, type NewTopBlock, type WrittenValues } from './new-blocks';
import { diskBlocks, fittingSize, limitedOwners, nodesWithPathToNewDisk, usualStorage } from './new-disks';
import {
  attributesOf,
  field,
  keyOf,
  lowest,
  many,
  textsIn,
  writeNames,
  writeOptionalName,
  type NewField,
  type NewText,
  type Refusal,
  type TemplateContext,
  type TemplateOf,
} from './templates';
import { noDriveLetter, type UnusedValues } from './unused-values';

const { GB } = sizeUnits;

/** Returns one network for clients that all nodes are connected to or, in a cluster over several subnets, each of them. */
function clientNetworks({ networks }: Cluster, nodes: readonly ClusterNode[]): readonly Network[] {
  const all = networks.all.filter(carriesClients);
  const common = all.find((network) => nodes.every((node) => isConnected(node, network)));
  return common ? [common] : all.filter((network) => nodes.some((node) => isConnected(node, network)));
}

function addressIn(network: Network | undefined, unused: UnusedValues): WrittenValues {
  const address = unused.address(network?.values.subnet ?? '');
  return address === undefined ? { network: writeOptionalName(network?.name) } : { address: writeString(address) };
}

function needs(names: readonly (string | undefined)[], operator = 'and'): string | undefined {
  return names.flatMap((name) => (name === undefined ? [] : writeTerm(name))).join(` ${operator} `) || undefined;
}

/** Returns a network name with an IP address in each subnet of the nodes. */
function accessPoint(
  { cluster, unused }: TemplateContext,
  names: { readonly address: string; readonly name: string },
  attributes: WrittenValues = {},
  nodes = cluster.nodes.all,
): readonly NewBlock[] {
  const [first, ...others] = clientNetworks(cluster, nodes);
  const addresses = [first, ...others].map((network) => ({
    keyword: 'ip_address',
    label: unused.name(names.address),
    attributes: addressIn(network, unused),
  }));
  const depends_on = needs(
    addresses.map(({ label }) => label),
    'or',
  );
  return [...addresses, { keyword: 'network_name', label: names.name, attributes: { depends_on, ...attributes } }];
}

type Resources = (context: TemplateContext, name: string, disk: string) => readonly NewBlock[];

const fileServerResources: Resources = (context, name, disk) => [
  ...accessPoint(context, { address: `${name} IP Address`, name }),
  {
    keyword: 'file_server',
    label: context.unused.name(`${name} File Server`),
    attributes: { depends_on: needs([name, disk]) },
  },
];

/** The resources have the names that SQL Server Setup gives them. A cluster has one default instance; others are named like their role. */
const sqlServerResources: Resources = (context, name, disk) => {
  const { unused } = context;
  const instance = unused.name('SQL Server') === 'SQL Server' ? '' : ` (${name})`;
  const networkName = unused.name(`SQL Network Name (${name})`);
  const server = instance === '' ? 'SQL Server' : unused.name(`SQL Server${instance}`);
  const agent = unused.name(`SQL Server Agent${instance}`);
  return [
    ...accessPoint(
      context,
      { address: `SQL IP Address 1 (${name})`, name: networkName },
      { computer_name: writeString(unused.computerName(name)) },
    ),
    {
      keyword: 'resource',
      label: server,
      attributes: { type: '"SQL Server"', depends_on: needs([networkName, disk]) },
    },
    { keyword: 'resource', label: agent, attributes: { type: '"SQL Server Agent"', depends_on: needs([server]) } },
  ];
};

/** The coordinator has the name that the High Availability Wizard gives it. */
const dtcResources: Resources = (context, name, disk) => [
  ...accessPoint(context, { address: `${name} IP Address`, name }),
  {
    keyword: 'resource',
    label: context.unused.name(`MSDTC-${name}`),
    attributes: { type: '"Distributed Transaction Coordinator"', depends_on: needs([name, disk]) },
  },
];

function ownerField({ near }: TemplateContext): NewField {
  return { ...field('group', 'owner', writeOptionalName(near('node'))), automatic: 'the node with the fewest roles' };
}

/** Returns a function that selects the node with the fewest roles, and counts one more there. */
function ownerChoice({ nodes, groups }: Cluster, isAble: (node: ClusterNode) => boolean): () => string | undefined {
  const able = nodes.all
    .filter((node) => node.values.state === 'up' && isAble(node))
    .map(({ name, key }) => ({ name, roles: groups.all.filter(({ values }) => values.owner?.key === key).length }));
  return () => {
    const best = lowest(able, ({ roles }) => roles);
    if (best) best.roles += 1;
    return writeOptionalName(best?.name);
  };
}

/** A role with a disk, an IP address and a network name of its own. */
function roleWithDisk(firstName: string, resources: Resources, diskSize = 500 * GB): TemplateOf {
  return (context) => {
    const { cluster, offered, unused } = context;
    const storage = usualStorage(cluster);
    const nextOwner = ownerChoice(cluster, (node) => reaches(node, storage));
    const possible_owners = limitedOwners(cluster, nodesWithPathToNewDisk(cluster, storage));
    const size = field('disk', 'size', writeSize(fittingSize(cluster, storage, diskSize)));
    return {
      name: offered.name(firstName),
      maxCount: many,
      fields: [{ ...size, name: 'disk_size', label: 'Disk' }, ownerField(context)],
      write: (name, values) => {
        const path = unused.driveLetter();
        if (path === undefined) return noDriveLetter;
        const disk = unused.name(`${name} Data`);
        const group: NewTopBlock = {
          keyword: 'group',
          label: name,
          attributes: { ...attributesOf('group', values), owner: values['owner'] ?? nextOwner() },
          blocks: [
            { keyword: 'physical_disk', label: disk, attributes: { possible_owners } },
            ...resources(context, name, disk),
          ],
        };
        const attributes = { size: values['disk_size'] };
        return { blocks: [...diskBlocks(context, { name: disk, storage, path, attributes }), group] };
      },
    };
  };
}

export const fileServerRoleTemplate = roleWithDisk('FS01', fileServerResources);

export const sqlServerTemplate = roleWithDisk('SQL01', sqlServerResources);

export const dtcTemplate = roleWithDisk('DTC01', dtcResources, 5 * GB);

/** A role without resources, in the cluster or in a guest cluster. */
export const emptyRoleTemplate: TemplateOf = (context) => {
  const { cluster, parent, offered } = context;
  const nextOwner = ownerChoice(cluster, () => true);
  return {
    name: offered.name('Role1'),
    maxCount: many,
    fields: parent ? [] : [ownerField(context)],
    write: (label, values) => {
      const attributes = attributesOf('group', values);
      if (parent) return { inner: [{ keyword: 'group', label, attributes }] };
      return {
        blocks: [{ keyword: 'group', label, attributes: { ...attributes, owner: values['owner'] ?? nextOwner() } }],
      };
    },
  };
};

/** A replica in another site than the primary is asynchronous. */
function replicaBlocks(cluster: Cluster, names: readonly string[]): readonly NewBlock[] {
  const [primary, ...nodes] = [names[0], ...names].map((name) => cluster.nodes.get(name?.toLowerCase()));
  return names.map((label, index) => {
    const node = nodes[index];
    const isFar = primary && node && areInDifferentSites(cluster, primary, node);
    const mode = (isFar ?? false) || index >= maxSynchronousReplicas.beforeSql2019 ? 'asynchronous' : undefined;
    return { keyword: 'replica', label, attributes: { mode } };
  });
}

/** An availability group with its listener: in a role of its own, or in the parent. */
export const availabilityGroupTemplate: TemplateOf = (context) => {
  const { cluster, parent, offered, unused } = context;
  const group = findGroup(cluster, keyOf(parent));
  if (group?.resources.some(isAvailabilityGroup)) {
    return { refused: `${group.name} already has an availability group. Each one needs a role of its own.` };
  }
  const members = cluster.guestClusters.get(group?.guestCluster)?.values.members;
  const first = group?.values.owner?.key ?? context.near('node')?.toLowerCase();
  const candidates = [
    ...(members ?? cluster.nodes.all.filter(({ key, values }) => values.state === 'up' || key === first)),
  ];
  const usual = candidates.sort((one, other) => Number(other.key === first) - Number(one.key === first)).slice(0, 3);
  if (usual.length === 0) return { refused: 'Add a node first.' };
  const doc = 'Nodes that have a copy of the databases. The first one is the primary.';
  const schema = {
    type: 'references',
    to: members ? 'virtual_machine' : 'node',
    need: 'any',
    required: true,
    doc,
  } as const;
  return {
    name: offered.name('AG01'),
    maxCount: group ? 1 : many,
    fields: [{ name: 'replicas', label: 'Replicas', schema, value: writeNames(usual) }],
    write: (label, values) => {
      const names = textsIn(values['replicas']);
      const nodes = names.flatMap((name) => cluster.nodes.get(name.toLowerCase()) ?? []);
      const listener = unused.name(`${label}-Listener`);
      const blocks = [
        ...accessPoint(context, { address: `${label} IP Address`, name: listener }, {}, nodes),
        {
          keyword: 'availability_group',
          label,
          attributes: { depends_on: needs([listener]) },
          blocks: replicaBlocks(cluster, names),
        },
      ];
      // SQL Server sets the preferred owners itself.
      if (group) return { inner: blocks, edits: withValues(group, { preferred_owners: undefined }) };
      return { blocks: [{ keyword: 'group', label, attributes: { owner: writeOptionalName(names[0]) }, blocks }] };
    },
  };
};

/** What a new resource is given, apart from its name. */
interface ResourceForm {
  /** Follows the name of the role. */
  readonly suffix: string;
  readonly fields: (context: TemplateContext, group: Group) => readonly NewField[] | Refusal;
  /** Connects it to the other resources of the role. */
  readonly edits?: (group: Group, label: string) => readonly Edit[];
}

function nameIn({ resources }: Group, kind: BlockName): string | undefined {
  return resources.find((one) => one.kind === kind)?.name;
}

function firstDisk({ resources }: Group): string | undefined {
  return resources.find(isDiskResource)?.name;
}

/** A service starts after the name and the disk of its role. */
function serviceNeeds(group: Group): NewField {
  return field('resource', 'depends_on', needs([nameIn(group, 'network_name'), firstDisk(group)]));
}

/** A role needs every address that is not an alternative, so a new one would tie it to one subnet. */
function asAlternativeAddress(group: Group, label: string): readonly Edit[] {
  const dependencies = group.resources.flatMap((name) => addressDependencyOf(group, name) ?? []);
  const alternatives = dependencies.find(({ kind }) => kind === 'or');
  return alternatives ? [addAlternatives(alternatives, [label])] : [];
}

const resourceForms = {
  ip_address: {
    suffix: 'IP Address',
    fields: ({ cluster, offered }, group) => {
      const owner = cluster.nodes.get(group.values.owner?.key);
      const networks = clientNetworks(cluster, cluster.nodes.all);
      const ofOwner = owner && networks.find((candidate) => isConnected(owner, candidate));
      const { address, network } = addressIn(ofOwner ?? networks[0], offered);
      return [field('ip_address', 'address', address), field('ip_address', 'network', network)];
    },
    edits: asAlternativeAddress,
  },
  network_name: {
    suffix: 'Name',
    fields: (_, group) => {
      const addresses = group.resources.filter(({ kind }) => kind === 'ip_address').map(({ name }) => name);
      if (addresses.length === 0) return { refused: 'A network name needs an IP address. Add that to the role first.' };
      return [field('network_name', 'depends_on', needs(addresses, 'or'))];
    },
  },
  file_server: { suffix: 'File Server', fields: (_, group) => [serviceNeeds(group)] },
  file_share: {
    suffix: 'Share',
    fields: ({ cluster }, group) => {
      const disk = firstDisk(group);
      const root = cluster.disks.get(disk?.toLowerCase())?.volumes[0]?.path?.text;
      const depends = needs([nameIn(group, 'file_server') ?? nameIn(group, 'network_name'), disk]);
      return [
        field('file_share', 'path', root && writeString(`${root}\\Shares`)),
        field('file_share', 'depends_on', depends),
      ];
    },
  },
  generic_service: {
    suffix: 'Service',
    fields: (_, group) => [field('generic_service', 'service_name'), serviceNeeds(group)],
  },
  generic_application: {
    suffix: 'Application',
    fields: (_, group) => [field('generic_application', 'command_line'), serviceNeeds(group)],
  },
  generic_script: {
    suffix: 'Script',
    fields: (_, group) => [field('generic_script', 'script_file_path'), serviceNeeds(group)],
  },
  resource: { suffix: 'Resource', fields: (_, group) => [field('resource', 'type'), serviceNeeds(group)] },
} as const satisfies Partial<Record<BlockName, ResourceForm>>;

const noRole = { refused: 'Select the role that gets the resource first.' } as const;

export function resourceTemplate(keyword: keyof typeof resourceForms): TemplateOf {
  return (context) => {
    const group = findGroup(context.cluster, keyOf(context.parent));
    if (!group) return noRole;
    const form: ResourceForm = resourceForms[keyword];
    const fields = form.fields(context, group);
    if ('refused' in fields) return fields;
    return {
      name: context.offered.name(`${group.name} ${form.suffix}`),
      fields,
      write: (label, values) => ({
        inner: [{ keyword, label, attributes: attributesOf(keyword, values) }],
        edits: form.edits?.(group, label) ?? [],
      }),
    };
  };
}

/** The resource of a new disk. */
export function diskResourceTemplate(keyword: 'physical_disk' | 'storage_class'): TemplateOf {
  return (context) => {
    const { cluster, offered, unused } = context;
    const group = findGroup(cluster, keyOf(context.parent));
    if (!group) return noRole;
    const [guestStorage] = cluster.guestClusters.get(group.guestCluster)?.values.storage ?? [];
    const storage =
      keyword === 'storage_class'
        ? cluster.storages.all.find(({ values }) => values.kind === 'third_party')
        : (cluster.storages.get(guestStorage?.key) ?? usualStorage(cluster));
    if (keyword === 'storage_class' && !storage) return { refused: 'Add a storage of the kind third_party first.' };
    return {
      name: offered.name(`${group.name} Data`),
      fields: [field('disk', 'size', writeSize(fittingSize(cluster, storage, 100 * GB)))],
      write: (name, values): NewText | Refusal => {
        const path = unused.driveLetter();
        if (path === undefined) return noDriveLetter;
        const supports = keyword === 'storage_class' ? `[${writeString(cluster.version)}]` : undefined;
        const nodes = group.guestCluster === undefined ? nodesWithPathToNewDisk(cluster, storage) : [];
        const possible_owners = limitedOwners(cluster, nodes);
        return {
          blocks: diskBlocks(context, { name, storage, path, attributes: { size: values['size'] } }),
          inner: [
            { keyword, label: name, attributes: { supports, possible_owners, ...attributesOf(keyword, values) } },
          ],
        };
      },
    };
  };
}
