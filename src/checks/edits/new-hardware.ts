/** Templates for nodes, sites, racks, networks, switches, adapters and servers. */

import type { Edit } from '../../language/declaration';
import { releaseName } from '../queries/releases';
import { writeName, writeString } from '../../language/tokens';
import { isUnusedFact } from '../../model/bind/unused-facts';
import { adaptersOf, farEnd } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { ClusterNode, Network } from '../../model/elements';
import { collectionOfKind, type LocationKind } from '../../model/kinds';
import { locationOfNode, locationsKey } from '../../model/locations';
import { adaptersOn, carriesClients, carriesHeartbeats, isConnected } from '../../model/networks';
import { reaches } from '../../model/owners';
import { isPool } from '../../model/pools';
import type { Ref } from '../../model/values';
import { connectSwitch, teamNetworks } from './add-switches';
import { addCopy, statedValue, withLabel, withValues, type WrittenValues } from './new-blocks';
import {
  attributesOf,
  field,
  keyIn,
  keyOf,
  locationFields,
  lowest,
  many,
  nameLike,
  textsIn,
  writeNames,
  writeOptionalName,
  type NewText,
  type Refusal,
  type TemplateOf,
} from './templates';
import { removeStatement, insertion } from './text';
import { successorOf } from './unused-values';
import { addSwitchTo, switchFor, writeSwitches } from './virtual-switches';

/** Adds a name to lists, wherever they are written. Elements that inherit a list share it. */
function joinLists(lists: readonly (readonly Ref[] | undefined)[], name: string): readonly Edit[] {
  const ends = lists.flatMap((list) => list?.at(-1)?.place ?? []);
  return ends
    .filter(
      (one, at) =>
        at === ends.findIndex(({ declaration, span }) => declaration === one.declaration && span.end === one.span.end),
    )
    .map(({ declaration, span }) => insertion(declaration, span.end, `, ${writeName(name)}`));
}

/** Returns the largest of the nodes in the site or rack with the fewest. */
function usualNode(cluster: Cluster, nodes = cluster.nodes.all): ClusterNode | undefined {
  const domainOf = (node: ClusterNode): string => locationsKey(cluster, node);
  return lowest(
    nodes.toReversed().sort((one, other) => (other.values.memory ?? 0) - (one.values.memory ?? 0)),
    (node) => nodes.filter((one) => domainOf(one) === domainOf(node)).length,
  );
}

/** Adds a copy of a node that is up, with other `values`, and connects it to the same storage. */
export function copyNode(
  design: Design,
  model: ClusterNode,
  name: string,
  values: WrittenValues = {},
): readonly [copy: Edit, ...connections: Edit[]] {
  const changed = Object.entries(values).filter(
    ([attribute, value]) => value !== statedValue(design, model, attribute),
  );
  // An address or a serial number is that of the model.
  const facts = model.block.items.filter(
    (item) => (item.kind === 'attribute' || item.kind === 'block') && isUnusedFact(item, 'node'),
  );
  const changes = [
    withLabel(model, name),
    ...withValues(model, { state: undefined, ...Object.fromEntries(changed) }),
    ...facts.map(({ span }) => removeStatement(model.declaration, span)),
  ];
  const zones = design.cluster.storages.all.filter((one) => reaches(model, one)).map(({ values: { nodes } }) => nodes);
  return [addCopy(design, model, changes), ...joinLists(zones, name)];
}

/** Returns how many nodes like `model` can still join, or why none can. */
export function countAddableNodes(cluster: Cluster, model: ClusterNode | undefined): number | Refusal {
  const { maximumNodes, maximumPoolServers } = cluster.profile;
  const cable = model?.adapters.find((one) => !one.values.switch && farEnd(cluster, one)?.kind === 'adapter');
  if (cable) {
    return {
      refused: `${cable.name} is a direct cable between two nodes. Connect it to a switch before you add a node.`,
    };
  }
  const pools = cluster.storages.all.filter(isPool);
  const isInPool = (node: ClusterNode): boolean => pools.some((pool) => reaches(node, pool));
  const inPool = model && isInPool(model) ? maximumPoolServers : undefined;
  if (inPool !== undefined && cluster.nodes.all.filter(isInPool).length >= inPool) {
    return { refused: `Storage Spaces Direct supports at most ${inPool} nodes.` };
  }
  const addable = Math.min(
    maximumNodes - cluster.nodes.all.length,
    (inPool ?? Infinity) - cluster.nodes.all.filter(isInPool).length,
  );
  return addable > 0
    ? addable
    : { refused: `A ${releaseName(cluster.version)} cluster supports at most ${maximumNodes} nodes.` };
}

/** Writes a node like those in its site or rack. */
function writeNode(design: Design, name: string, values: WrittenValues): NewText {
  const { cluster } = design;
  const isIn = (node: ClusterNode, kind: LocationKind): boolean =>
    values[kind] === undefined || locationOfNode(cluster, node, kind)?.key === keyIn(values[kind]);
  const neighbors = cluster.nodes.all.filter((node) => isIn(node, 'site') && isIn(node, 'rack'));
  const model = usualNode(cluster, neighbors) ?? usualNode(cluster);
  if (model) {
    const [copy, ...edits] = copyNode(design, model, name, attributesOf('node', values));
    return { copy, edits };
  }
  return {
    blocks: [{ keyword: 'node', label: name, attributes: { memory: '64GB', ...attributesOf('node', values) } }],
  };
}

export const nodeTemplate: TemplateOf = (context) => {
  const { design, cluster, near, offered } = context;
  const isNear = (node: ClusterNode): boolean =>
    (['site', 'rack'] as const).some((kind) => near(kind) && locationOfNode(cluster, node, kind)?.name === near(kind));
  const neighbor = usualNode(cluster, cluster.nodes.all.filter(isNear));
  const model = neighbor ?? usualNode(cluster);
  const addable = countAddableNodes(cluster, model);
  if (typeof addable !== 'number') return addable;
  const isInEmptyPlace = !neighbor && (near('site') ?? near('rack')) !== undefined;
  return {
    name: offered.name(model?.name ?? 'HV-01'),
    maxCount: addable,
    fields: [
      field('node', 'memory', statedValue(design, model, 'memory') ?? '64GB'),
      field('node', 'processors', statedValue(design, model, 'processors')),
      ...locationFields(context).map((one) =>
        isInEmptyPlace ? one : { ...one, value: statedValue(design, model, one.name) },
      ),
    ],
    write: (name, values) => writeNode(design, name, values),
  };
};

/** A site or rack can take existing nodes. */
export function locationTemplate(kind: LocationKind, firstName: string): TemplateOf {
  return (context) => {
    const { cluster, offered } = context;
    const schema = { type: 'references', to: 'node', need: 'none', doc: `Nodes that move into the ${kind}.` } as const;
    return {
      name: offered.name(nameLike(collectionOfKind(cluster, kind).all, firstName)),
      maxCount: many,
      fields: [
        ...(kind === 'rack' ? locationFields(context).filter(({ name }) => name === 'site') : []),
        { name: 'nodes', label: 'Nodes', schema, automatic: 'none yet' },
      ],
      write: (name, values, isFirst) => {
        const keys = textsIn(isFirst ? values['nodes'] : undefined).map((one) => one.toLowerCase());
        const nodes = cluster.nodes.all.filter(({ key }) => keys.includes(key));
        return {
          blocks: [{ keyword: kind, label: name, attributes: attributesOf(kind, values) }],
          edits: nodes.flatMap((node) => withValues(node, { [kind]: writeName(name) })),
        };
      },
    };
  };
}

/**
 * Connects a new network like an existing one. A direct cable cannot carry it; then, and without `model`, every node is
 * connected to it by a cable that the design does not describe.
 */
export function connectNetwork(cluster: Cluster, name: string, model: Network | undefined): readonly Edit[] {
  const adapters = model ? cluster.nodes.all.flatMap((node) => adaptersOn(node, model.key)) : [];
  const carriers = adapters.every(({ values }) => values.switch) ? adapters : [];
  const nodes = cluster.nodes.all.filter((node) => !model || isConnected(node, model));
  return joinLists(
    [...carriers, ...nodes].map(({ values }) => values.networks),
    name,
  );
}

/** The first network for clients also connects the virtual machines that name no virtual switch. */
export const networkTemplate: TemplateOf = ({ design, cluster, offered, unused }) => {
  const { networks, nodes, resources } = cluster;
  const model = networks.all.find((one) => carriesHeartbeats(one) && nodes.all.every((node) => isConnected(node, one)));
  const isForClients = !networks.all.some(carriesClients);
  const [address] = resources.all.flatMap((one) => (one.kind === 'ip_address' ? (one.values.address ?? []) : []));
  const written = (subnet: string | undefined): string | undefined => subnet && writeString(subnet);
  const subnet = offered.subnet(isForClients && address ? `${address}/24` : undefined);
  const machines = cluster.virtualMachines.all.filter(({ values }) => !values.virtual_switches);
  const isSecond = networks.all.filter(carriesHeartbeats).length === 1;
  return {
    name: offered.name(isForClients ? 'LAN' : isSecond ? 'Heartbeat' : `Network${networks.all.length + 1}`),
    maxCount: 16,
    fields: [
      field('network', 'subnet', written(subnet)),
      field('network', 'role', isForClients ? 'cluster_and_client' : 'cluster'),
      field('network', 'speed', statedValue(design, model, 'speed')),
    ],
    write: (name, values, isFirst) => {
      const [first] = textsIn(values['subnet']);
      const next = first && written(unused.subnet(first));
      const attributes = { ...attributesOf('network', values), subnet: isFirst ? values['subnet'] : next };
      const edits = connectNetwork(cluster, name, model);
      const takesMachines = isFirst && isForClients && values['role'] === 'cluster_and_client' && machines.length > 0;
      if (!takesMachines) return { blocks: [{ keyword: 'network', label: name, attributes }], edits };
      const virtualSwitch = switchFor(cluster, name);
      const withSwitch = { virtual_switches: writeSwitches([virtualSwitch]), ...attributes };
      return {
        blocks: [{ keyword: 'network', label: name, attributes: withSwitch }],
        edits: [...edits, ...addSwitchTo(machines, virtualSwitch)],
      };
    },
  };
};

/** Every node gets an adapter on the switch, unless the user empties its networks. */
export const switchTemplate: TemplateOf = (context) => {
  const { design, cluster, offered } = context;
  const { all } = cluster.switches;
  const team = teamNetworks(cluster);
  const usual = team.length > 0 ? writeNames(team) : undefined;
  const networks = { ...field('adapter', 'networks', usual), automatic: 'no cables to the nodes' };
  return {
    name: offered.name(nameLike(all, 'Switch1')),
    fields: [networks, ...(all.length > 0 ? [field('switch', 'uplinks')] : []), ...locationFields(context)],
    write: (name, values) => ({
      blocks: [{ keyword: 'switch', label: name, attributes: attributesOf('switch', values) }],
      edits: connectSwitch(design, name, textsIn(values['networks'])),
    }),
  };
};

export const serverTemplate: TemplateOf = (context) => {
  const { design, cluster, offered } = context;
  const { all } = cluster.servers;
  const cable = field('server', 'switch', statedValue(design, all.at(-1), 'switch'));
  return {
    name: offered.name(nameLike(all, 'Server1')),
    maxCount: many,
    fields: [...(cluster.switches.all.length > 0 ? [cable] : []), ...locationFields(context)],
    write: (name, values) => ({
      blocks: [{ keyword: 'server', label: name, attributes: attributesOf('server', values) }],
    }),
  };
};

/** A further adapter joins the team of the node, on the switch with the fewest of its cables. */
export const adapterTemplate: TemplateOf = ({ cluster, parent }) => {
  const own = cluster.nodes.get(keyOf(parent))?.adapters ?? [];
  const model = [...own, ...adaptersOf(cluster)].find(({ values }) => values.switch && values.networks);
  // The first adapter on a network would disconnect all nodes that have none.
  if (!model) return { refused: 'No node has an adapter on a switch yet. Add Two Switches gives every node two.' };
  const networks = model.values.networks ?? [];
  const peers = adaptersOf(cluster).filter(({ values }) =>
    values.networks?.some(({ key }) => key === networks[0]?.key),
  );
  const target = lowest(
    peers.flatMap(({ values }) => values.switch ?? []),
    ({ key }) => own.filter(({ values }) => values.switch?.key === key).length,
  );
  let name = own.at(-1)?.name ?? 'NIC1';
  while (own.some(({ key }) => key === name.toLowerCase())) name = successorOf(name);
  return {
    name,
    fields: [
      field('adapter', 'switch', writeOptionalName(target?.name)),
      field('adapter', 'networks', writeNames(networks)),
    ],
    write: (label, values) => ({ inner: [{ keyword: 'adapter', label, attributes: attributesOf('adapter', values) }] }),
  };
};
