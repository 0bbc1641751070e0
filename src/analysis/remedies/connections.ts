/** Remedies for a node that lacks what a role needs: a network, an address in it, a path to a storage, or a device. */
import { writeNames } from '../../checks/edits/templates';
import { setAttribute } from '../../checks/edits/text';
import { addAddress } from '../../checks/rules/replica/address-missing';
import { writeString } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, Group, Network } from '../../model/elements';
import { disksUsedBy } from '../../model/needs/storage';
import { isConnected, networkNeededBy } from '../../model/networks';
import { machinesOf } from '../../model/owners';
import { isPool } from '../../model/pools';
import { siteOf } from '../../model/sites';
import { devicesOf } from '../../model/ties';
import { networksOfSwitch } from '../../model/virtual-switches';
import { distinct, present } from '../../util/arrays';
import { formatList, formatSome } from '../../util/text';
import { nodesRejectedBy, type RemedyKind, worstAffected } from './context';
import { attributePrices } from './prices';
import { aloneAndTogether, type Remedy } from './remedy';

function networksNeededBy(cluster: Cluster, group: Group): readonly Network[] {
  const switches = machinesOf(group).flatMap(({ values }) => values.virtual_switches ?? []);
  return [
    ...group.resources.flatMap((resource) => present(networkNeededBy(cluster, resource))),
    ...switches.flatMap((name) => networksOfSwitch(cluster, name)),
  ];
}

/** Gives a role an address in the subnet of the nodes that have none of its networks. */
export const addedAddresses: RemedyKind = ({ cluster, affected }) => {
  const changes = affected.flatMap(({ group }) => {
    const networks = networksNeededBy(cluster, group);
    const excluded = cluster.nodes.all.filter((node) => !networks.some((network) => isConnected(node, network)));
    const [fix] = networks.length > 0 && excluded.length > 0 ? addAddress(cluster, group, excluded) : [];
    return present(fix).map(({ title, edits }) => ({
      ...attributePrices.ip_address,
      title: `${title} to ${group.name}`,
      edits,
    }));
  });
  return aloneAndTogether('ip_address', changes);
};

export const addedNetworks: RemedyKind = ({ cluster, affected }) => {
  const needed = distinct(affected.flatMap(({ group }) => networksNeededBy(cluster, group)));
  const changes = cluster.nodes.all.flatMap((node): readonly Remedy[] => {
    const missing = needed.filter((network) => !isConnected(node, network));
    if (!node.values.networks || missing.length === 0) return [];
    const title = `Connect ${node.name} to ${formatSome(missing.map(({ name }) => name))}`;
    const edits = [setAttribute(node, 'networks', writeNames([...node.values.networks, ...missing]))];
    return [{ ...attributePrices['node.networks'], title, edits }];
  });
  return aloneAndTogether('node.networks', changes);
};

/** Connects a storage to the other nodes of its site. */
export const addedStoragePaths: RemedyKind = ({ cluster, affected }) => {
  const disks = affected.flatMap(({ group }) => group.resources.flatMap((resource) => disksUsedBy(cluster, resource)));
  const storages = distinct(disks.flatMap(({ values }) => present(cluster.storages.get(values.storage?.key))));
  const changes = storages.flatMap((storage): readonly Remedy[] => {
    const connected = (storage.values.nodes ?? []).flatMap(({ key }) => present(cluster.nodes.get(key)));
    const isNear = (node: ClusterNode): boolean =>
      connected.some((other) => siteOf(cluster, other) === siteOf(cluster, node));
    const missing = cluster.nodes.all.filter((node) => !connected.includes(node) && isNear(node));
    if (missing.length === 0 || isPool(storage)) return [];
    const title = `Connect ${formatSome(missing.map(({ name }) => name))} to ${storage.name}`;
    const edits = [setAttribute(storage, 'nodes', writeNames([...connected, ...missing]))];
    return [{ ...attributePrices['storage.nodes'], title, edits }];
  });
  return aloneAndTogether('storage.nodes', changes);
};

export const addedDevices: RemedyKind = (context) => {
  const changes = worstAffected(context).flatMap((role) =>
    nodesRejectedBy(context.cluster, role, 'no_device').map((node): Remedy => {
      const needed = devicesOf(machinesOf(role.group));
      const all = [...(node.values.devices ?? []), ...needed].map((device) => writeString(device));
      return {
        ...attributePrices.devices,
        title: `Install a spare ${formatList(needed)} in ${node.name}`,
        edits: [setAttribute(node, 'devices', `[${all.join(', ')}]`)],
      };
    }),
  );
  return aloneAndTogether('devices', changes);
};
