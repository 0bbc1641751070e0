/** The Network view of a design without switches or adapters: each network as a frame around its nodes and what uses it. */

import type { Cluster } from '../../../model/cluster';
import type { ClusterNode, Network } from '../../../model/elements';
import {
  carriesClients,
  carriesHeartbeats,
  isConnected,
  networkOfAddress,
  pathNetworksOf,
} from '../../../model/networks';
import { isPool } from '../../../model/pools';
import { isStated } from '../../../model/stated';
import { networksBySwitch, networksOfMachine, ofClients } from '../../../model/virtual-switches';
import { isWorking, type ShownState } from '../../../run/status/states';
import { formatCount, formatList, formatNumber } from '../../../util/text';
import { mergeAlike } from '../../filter/merge';
import { ids } from '../../ids';
import { joinDetails } from '../../labels';
import { cardGap, cardGrid, frame, markBlock, padding, stack, type LayoutBlock } from '../../layout/blocks';
import type { Card } from '../../layout/card';
import { legend } from '../../layout/legend';
import { label } from '../../paint/marks';
import { elementCard, networkCard, networkRoles, storageCard } from '../elements';
import type { View, ViewInput } from '../input';
import { networkChanges } from '../network-changes';
import { countedInImage, namesBehindCount, someNames } from '../image-names';
import {
  addressAmong,
  changedFirst,
  isRoleAffected,
  movableRoleCard,
  roleKey,
  rolesOf,
  stateDetail,
  type Role,
} from '../roles';
import { withRoleEffect, type PreviewInput } from '../selection';

/** More nodes, and more roles, of one network are merged. */
const maxCards = 6;

/** A role with the networks that its virtual switches and addresses are on. */
interface NetworkUser {
  readonly role: Role;
  readonly networks: readonly Network[];
}

function userOf(role: Role, { cluster }: ViewInput): NetworkUser {
  const { group, machines } = role.info;
  const networks = [
    ...machines.flatMap((machine) => networksOfMachine(cluster, machine)),
    ...(group?.resources ?? []).flatMap((resource) => networkOfAddress(cluster, resource) ?? []),
  ];
  return { role, networks };
}

/** A running role with addresses in several networks has in each the state of its address there. */
function roleOnNetwork(whole: Role, network: Network, input: ViewInput): Role {
  const { cluster } = input;
  const { group, machines } = whole.info;
  const addresses = group?.resources.filter((resource) => networkOfAddress(cluster, resource) === network) ?? [];
  const role = { ...whole, address: addressAmong(addresses, whole.node, input) };
  if (!group || machines.length > 0 || !(isWorking(role) || role.state === 'partial_online')) return role;
  const owner = cluster.nodes.get(role.node?.toLowerCase());
  const usable = input.source.state || !owner || isConnected(owner, network) ? addresses : [];
  const statuses = usable.map((address) => input.statuses.services.ofResource(address));
  if (statuses.some(isWorking)) return role;
  return { ...role, state: statuses.some(({ state }) => state === 'failed') ? 'failed' : 'standby', from: undefined };
}

function nodeCards(network: Network, isDown: boolean, input: ViewInput): readonly Card[] {
  const stateOf = (node: ClusterNode): ShownState => {
    if (input.statuses.infrastructure.countsAsFailed(network, node)) return 'counts_as_failed';
    const own = input.nodeState(node);
    return own !== 'down' && (isDown || !input.statuses.infrastructure.hasLink(node, network)) ? 'no_link' : own;
  };
  const cards = input.cluster.nodes.all
    .filter((node) => isConnected(node, network))
    .map((node) => elementCard(ids.node(node.name), 'node', node.name, stateOf(node)));
  const rule = { scope: `nodes:${network.name}`, over: maxCards, keyOf: ({ state }: Card) => state ?? '' };
  return mergeAlike(cards, input, rule).map(({ id, members, toggle }): Card => {
    const [first] = members;
    const { state } = first;
    const name = formatCount(members.length, 'node');
    const card: Card = toggle
      ? { id, members, toggle, kind: 'node', name, state, detail: namesBehindCount(members, input) }
      : first;
    return { ...card, ...stateDetail(state) };
  });
}

/** Storage Spaces Direct uses any network that carries heartbeats. */
function storageCards(network: Network, isDown: boolean, input: ViewInput): readonly Card[] {
  return input.cluster.storages.all
    .filter((storage) =>
      isPool(storage) ? carriesHeartbeats(network) : pathNetworksOf(storage).some(({ key }) => key === network.key),
    )
    .map((storage) => storageCard(storage, input))
    .map((card) => {
      const state = isDown && card.state === 'online' ? 'no_link' : card.state;
      return { ...card, state, ...stateDetail(state) };
    });
}

/** A role that keeps running through another network has no tick in one that is down. */
function roleCards(scope: string, isDown: boolean, roles: readonly Role[], input: PreviewInput): readonly Card[] {
  const areNamed = roles.filter(isRoleAffected).length <= maxCards;
  const keep = (role: Role): boolean => areNamed && role.isAffected;
  const rule = { scope: `roles:${scope}`, over: maxCards, keyOf: roleKey, keep };
  return mergeAlike(changedFirst(roles, isRoleAffected), input, rule).map((entry) => {
    const own = countedInImage(movableRoleCard(entry, input), input);
    const card = isDown && own.state === 'online' ? { ...own, state: undefined } : own;
    const address = entry.toggle ? undefined : entry.members[0].address;
    if (card.detailColor === 'accent-text')
      return { ...card, detail: joinDetails(card.description, card.detail, address) };
    const detail = card.detailColor ? card.detail : (card.description ?? card.detail);
    const described = { ...card, detail: detail && joinDetails(detail, address) };
    return entry.toggle ? withRoleEffect(described, entry.members, input) : described;
  });
}

/** `speed` is in Mbit/s. */
function formatSpeed(speed: number): string {
  return speed < 1000 ? `${formatNumber(speed)} Mbit/s` : `${speed / 1000} Gbit/s`;
}

function networkFrame(network: Network, users: readonly NetworkUser[], input: PreviewInput): LayoutBlock {
  const { cluster, width } = input;
  const inner = width - 2 * padding;
  const base = networkCard(network, input);
  const trouble = stateDetail(base.state);
  const isDown = base.state !== 'up';
  const isLost = isDown && base.state !== 'partitioned';
  const { subnet, role, speed } = network.values;
  const section = (title: string, cards: readonly Card[]): LayoutBlock | undefined => {
    if (cards.length === 0) return undefined;
    const own = cards.map((card) => (card.toggle ? card : { ...card, id: `${base.id}>${card.id}` }));
    return stack([markBlock(inner, 12, (x, y) => [label(title, x + 3, y + 9)]), cardGrid(own, inner)], 3);
  };
  const missing = cluster.nodes.all.filter((node) => !isConnected(node, network));
  const onNetwork = users
    .filter(({ networks }) => networks.includes(network))
    .map((user) => (user.networks.length > 1 ? roleOnNetwork(user.role, network, input) : user.role));
  const content = [
    section('Nodes', nodeCards(network, isLost, input)),
    missing.length > 0
      ? legend([{ text: `Not connected: ${someNames(missing, 'node', input, 3)}` }], inner)
      : undefined,
    section('Storage', storageCards(network, isDown, input)),
    section('Roles', roleCards(network.name, isLost, onNetwork, input)),
  ];
  const detail = joinDetails(
    trouble?.detail,
    subnet,
    networkRoles[role],
    isStated(cluster, network, 'speed') ? formatSpeed(speed) : `${formatSpeed(speed)} assumed`,
  );
  return frame({ ...base, ...trouble, detail, style: 'frame' }, width, stack(content, cardGap + 2));
}

/** Says which virtual machines and storages need a network without naming it. */
function describeUnknown(users: readonly NetworkUser[], input: ViewInput): string | undefined {
  const { cluster } = input;
  const machines = users.filter(({ role, networks }) => networks.length === 0 && role.info.machines.length > 0);
  const storages = cluster.storages.all.filter(
    (storage) => ['iscsi', 'smb'].includes(storage.values.kind) && pathNetworksOf(storage).length === 0,
  );
  const names = [...storages, ...machines.map(({ role }) => role.info)];
  if (names.length === 0) return undefined;
  return `The design does not say which network ${someNames(names, storages.length > 0 ? 'element' : 'role', input, 3)} ${names.length === 1 ? 'uses' : 'use'}.`;
}

/** Heartbeats need a second node on the network, unless they are routed between nodes that have no common network. */
function heartbeatNetworks(cluster: Cluster): readonly Network[] {
  const allowed = cluster.networks.all.filter(carriesHeartbeats);
  const isRouted = (one: ClusterNode, other: ClusterNode): boolean =>
    allowed.some((own) => isConnected(other, own)) &&
    !allowed.some((both) => isConnected(one, both) && isConnected(other, both));
  const nodes = cluster.nodes.all;
  if (nodes.length < 2) return allowed;
  return allowed.filter((network) => {
    const [first, second] = nodes.filter((node) => isConnected(node, network));
    return second ?? (first && nodes.some((other) => isRouted(first, other)));
  });
}

function summarize({ cluster }: ViewInput): View['sentence'] {
  const { networks, virtualMachines } = cluster;
  const ofMachines = new Set(
    virtualMachines.all.flatMap((machine) => ofClients(networksBySwitch(cluster, machine)).flat()),
  );
  const namesOf = (some: readonly Network[]): string =>
    some.length > 3 ? formatCount(some.length, 'network') : formatList(some.map(({ name }) => name));
  const clients = networks.all.filter((network) => carriesClients(network) || ofMachines.has(network));
  const heartbeats = heartbeatNetworks(cluster);
  const alone = (some: readonly Network[]): string => `${namesOf(some)}${some.length === 1 ? ' alone' : ''}`;
  return {
    lead: clients.length === 0 ? 'No network is for clients' : `Clients use ${alone(clients)}`,
    rest: heartbeats.length === 0 ? '; none carries heartbeats.' : `; heartbeats use ${alone(heartbeats)}.`,
  };
}

/** Builds the Network view from the networks alone. */
export function uncabledNetworksView(input: PreviewInput): View {
  const { cluster, width } = input;
  if (cluster.networks.all.length === 0) {
    const sentence = { lead: 'The design has no networks', rest: '.' };
    return { block: legend([{ text: `${sentence.lead}.` }], width), sentence };
  }
  const users = rolesOf(input).map((role) => userOf(role, input));
  const unknown = describeUnknown(users, input);
  const used = new Set(users.filter(({ role }) => role.isAffected).flatMap(({ networks }) => networks));
  const usedFirst = changedFirst(cluster.networks.all, (network) => used.has(network));
  const frames = changedFirst(usedFirst, (network) => networkChanges(network, input)).map((network) =>
    networkFrame(network, users, input),
  );
  const others = users.filter(({ role, networks }) => networks.length === 0 && role.isAffected);
  const cards = roleCards(
    '',
    false,
    others.map(({ role }) => role),
    input,
  );
  const title: Card = { id: 'no network', kind: 'lane', name: 'Affected roles that name no network', style: 'outline' };
  const affected = cards.length > 0 ? frame(title, width, cardGrid(cards, width - 2 * padding)) : undefined;
  const changed = cluster.networks.all.filter((network) => used.has(network) || networkChanges(network, input));
  const note = unknown === undefined ? undefined : legend([{ text: unknown }], width);
  return {
    block: stack([...frames.slice(0, changed.length), affected, ...frames.slice(changed.length), note], 10),
    sentence: summarize(input),
  };
}
