/** The scene of the Network view: the outside, switches, servers, nodes with their adapters, storage, and their cables. */

import { isConnected } from '../../../model/networks';
import { deviceId, ids } from '../../ids';
import { adaptersBySwitch, cabledStorages, linkEndId, cablesOf, hasCabling, networkNames } from '../../links';
import type { SceneGraph, SceneEdge, SceneInput, SceneNode } from './scene';

/** Creates the graph of the Network view. Adapters are inside their nodes; without any cabling, nodes join networks. */
export function networkScene({ cluster, stateView }: SceneInput): SceneGraph {
  const plugged = adaptersBySwitch(cluster);
  const sceneNode = (id: string, kind: SceneNode['kind'], label: string, more: Partial<SceneNode>): SceneNode => ({
    id,
    kind,
    label,
    detail: '',
    parent: undefined,
    state: undefined,
    ...more,
  });
  const devices = [...cluster.switches.all, ...cluster.servers.all].map((device) =>
    sceneNode(deviceId(cluster, device), device.kind, device.name, {
      detail: device.kind === 'switch' ? networkNames(cluster, plugged.get(device.key) ?? []).join(', ') : '',
      state: stateView.deviceState(device),
    }),
  );
  const nodes = cluster.nodes.all.flatMap((node) => [
    sceneNode(ids.node(node.name), 'node', node.name, { state: stateView.nodeState(node) }),
    ...node.adapters.map((adapter) =>
      sceneNode(deviceId(cluster, adapter), 'adapter', adapter.name, {
        detail: networkNames(cluster, [adapter]).join(', '),
        parent: ids.node(node.name),
        state: stateView.deviceState(adapter),
      }),
    ),
  ]);
  const storages = cabledStorages(cluster).map(({ name }) => sceneNode(ids.storage(name), 'storage', name, {}));
  const outsideServers = cluster.servers.all.filter(({ values }) => !values.switch);
  const edges = [...outsideServers.map((to) => ({ from: undefined, to })), ...cablesOf(cluster)].map(
    (link): SceneEdge => {
      const [from, to] = [linkEndId(cluster, link.from), linkEndId(cluster, link.to)];
      return { id: `cable:${from}>${to}`, from, to, kind: 'cable' };
    },
  );
  const outside = sceneNode(ids.outside, 'outside', 'Outside', { detail: 'clients' });
  const uncabled = hasCabling(cluster) ? [] : cluster.networks.all;
  const networks = uncabled.map((network) =>
    sceneNode(ids.network(network.name), 'network', network.name, {
      detail: network.values.subnet ?? '',
      state: stateView.deviceState(network),
    }),
  );
  const joins = uncabled.flatMap((network) =>
    cluster.nodes.all
      .filter((node) => isConnected(node, network))
      .map((node): SceneEdge => {
        const [from, to] = [ids.node(node.name), ids.network(network.name)];
        return { id: `joins:${from}>${to}`, from, to, kind: 'joins' };
      }),
  );
  return { nodes: [outside, ...devices, ...nodes, ...storages, ...networks], edges: [...edges, ...joins] };
}
