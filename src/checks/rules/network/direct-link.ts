/** The rule `network/direct-link`, explained in docs/rules/network/direct-link.md. */

import { blockHeaderOf, type Fix } from '../../../language/declaration';
import { writeName } from '../../../language/tokens';
import { adaptersOf, farEnd, haveCommonNetwork, othersOnNetworksOf } from '../../../model/cabling';
import type { Cluster } from '../../../model/cluster';
import type { Adapter } from '../../../model/elements';
import { hasKnownNetworks } from '../../../model/single-paths';
import { formatList, shortListOf } from '../../../util/text';
import { setAttribute } from '../../edits/text';
import { mayMissSome } from '../../queries/unparsed';
import { isUnreadable } from '../../queries/syntax';
import type { DesignRule, Found } from '../../rule';

/** Finds adapters without a switch whose cable does not have exactly two ends. Each network is reported once. */
export const directLink: DesignRule = {
  code: 'network/direct-link',
  severity: 'error',
  checkAll: (design) => {
    const { cluster } = design;
    const adapters = adaptersOf(cluster);
    const open = adapters.filter((adapter) => !adapter.values.switch && !farEnd(cluster, adapter));
    if (open.length === 0 || mayMissSome(design, 'adapter') || mayMissSome(design, 'node')) return [];
    // A mistake in an adapter or a storage is reported there, and may hide the other end.
    const isReadable = (one: Adapter): boolean => hasKnownNetworks(cluster, one) && !isUnreadable(one, 'switch');
    const listed = cluster.storages.all.flatMap(({ values }) => values.networks ?? []);
    if (!adapters.every(isReadable) || !listed.every(({ key }) => cluster.networks.get(key))) return [];
    return open
      .filter((adapter, index) => !open.slice(index + 1).some((later) => haveCommonNetwork(adapter, later)))
      .map((adapter) => openCable(cluster, adapter));
  },
};

/** Maximum number of names in a message, and of switches to offer. */
const maxShown = 4;

function openCable(cluster: Cluster, adapter: Adapter): Found {
  const networks = formatList((adapter.values.networks ?? []).map(({ name }) => name)) || 'its network';
  const [ends, remedy] = describeEnds(cluster, adapter, networks);
  return {
    message: `${adapter.name} is a direct cable, but ${ends}.`,
    detail: `Set its switch, or ${remedy}.`,
    place: blockHeaderOf(adapter),
    fixes: switchesFor(cluster, adapter),
  };
}

function describeEnds(
  cluster: Cluster,
  adapter: Adapter,
  networks: string,
): readonly [problem: string, remedy: string] {
  const { nodes, storages } = othersOnNetworksOf(cluster, adapter);
  const own = cluster.nodes.get(adapter.node)?.name ?? '';
  const others = (storages.length > 0 ? storages : nodes).map(({ name }) => name);
  const [only] = others;
  if (only === undefined) return [`no other node or storage is on ${networks}`, 'add the other end'];
  if (others.length === 1) return [`${only} has no adapter for the other end on ${networks}`, 'add that adapter'];
  const ends = shortListOf([...others, own], maxShown);
  return [`it has ${others.length + 1} ends: ${ends} are on ${networks}`, 'use one network for each cable'];
}

/**
 * Offers the switches that carry the adapter's networks, or all switches if none does. The adapters of a node take turns
 * in which switch comes first, so that two redundant ones do not end up on the same.
 */
function switchesFor(cluster: Cluster, adapter: Adapter): readonly Fix[] {
  const peers = adaptersOf(cluster).filter((other) => haveCommonNetwork(adapter, other));
  const used = cluster.switches.all.filter(({ key }) => peers.some(({ values }) => values.switch?.key === key));
  const direct = peers.filter(({ values }) => !values.switch);
  const blocks = [...new Map(direct.map((one) => [one.block, one])).values()];
  const offered = used.length > 0 ? used : cluster.switches.all;
  const first = (cluster.nodes.get(adapter.node)?.adapters.indexOf(adapter) ?? 0) % offered.length;
  return [...offered.slice(first), ...offered.slice(0, first)].slice(0, maxShown).map(({ name }) => ({
    title: `Connect ${formatList([...new Set(blocks.map((one) => one.name))])} to ${name}`,
    preferred: false,
    edits: blocks.map((one) => setAttribute(one, 'switch', writeName(name))),
  }));
}
