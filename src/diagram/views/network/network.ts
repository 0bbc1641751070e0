/**
 * The Network view, from top to bottom: the outside and servers, switches, nodes with their adapters, storage switches and
 * storage. A wrong cable is colored, and the right one is dotted.
 */

import { isConnectedToOutside, storagePaths } from '../../../model/cabling';
import { miscabledPathsOf } from '../../../model/single-paths';
import type { Cluster } from '../../../model/cluster';
import type { ClusterNode, Server, Storage, Switch } from '../../../model/elements';
import { formatCount } from '../../../util/text';
import { groupBy } from '../../../util/arrays';
import { deviceId, ids } from '../../ids';
import {
  cardBlock,
  cardGap,
  cardGrid,
  columnsFor,
  frame,
  padding,
  stack,
  stretchedCard,
  type LayoutBlock,
  type LineStyle,
} from '../../layout/blocks';
import { cabledRows, type Cable, type CabledBox } from '../../layout/cables';
import { naturalWidth, wordWidth, type Card } from '../../layout/card';
import { legend, type LegendItem } from '../../layout/legend';
import {
  adaptersBySwitch,
  cabledStorages,
  linkEndId,
  cablesOf,
  hasCabling,
  networkNames,
  storageSwitches,
  type CableLink,
  type LinkEnd,
} from '../../links';
import { joinDetails } from '../../labels';
import { deviceCard, hasWorkingPath, storageCard } from '../elements';
import type { View, ViewInput } from '../input';
import { mergeCabledAlike, mergedNodesCard, minNodeWidth, nodeBox, type Cabling, type NodeBox } from './nodes';
import { summarizeCabling } from './summary';
import { nodesWithRoles } from '../overview/nodes';
import { namesBehindCount, someNames, withImageNames } from '../image-names';
import { rolesOf, stateDetail } from '../roles';
import { withEffectColors, type PreviewInput } from '../selection';
import { uncabledNetworksView } from './uncabled-networks';

/** All sizes are in px. */
const gap = 14;
const switchWidths = { min: 108, max: 200 } as const;
const maxNodeWidth = 360;
const maxChannel = { atRest: 88, inRun: 56 } as const;
/** Up to this many nodes are never merged. */
const maxUnmerged = 3;

type Row = readonly CabledBox[];

/** Splits items into rows that are about equally full. */
function splitIntoRows<T>(items: readonly T[], width: number, minWidth: number): readonly (readonly T[])[] {
  const columns = columnsFor(items.length, width, minWidth, gap);
  return Array.from({ length: Math.ceil(items.length / columns) }, (_, row) =>
    items.slice(row * columns, (row + 1) * columns),
  );
}

/** Returns the width of `count` boxes in equal columns, and the left edge of each in the middle of its column. */
function columnsOf(count: number, width: number, maxWidth: number) {
  const pitch = (width + gap) / count;
  const each = Math.floor(Math.min(maxWidth, pitch - gap));
  return { each, leftOf: (index: number) => Math.round(index * pitch + (pitch - gap - each) / 2) };
}

function cardRows(cards: readonly Card[], width: number, ends: 'ports' | 'straight', maxWidth: number): readonly Row[] {
  const least = Math.min(maxWidth, Math.max(switchWidths.min, ...cards.map(wordWidth)));
  return splitIntoRows(cards, width, ends === 'ports' ? least : Math.max(least, switchWidths.max)).map((some) => {
    const { each, leftOf } = columnsOf(some.length, width, maxWidth);
    return some.map((card, index) => ({ id: card.id, block: stretchedCard(card, each), x: leftOf(index), ends }));
  });
}

/** The outside, with the servers in it that have no switch. They are behind its name if they fit there. */
function outsideBlock(servers: readonly Card[], width: number): LayoutBlock {
  const card: Card = {
    id: ids.outside,
    kind: 'outside',
    name: 'Outside',
    detail: 'clients',
    description: 'never fails',
  };
  if (servers.length === 0) return stretchedCard({ ...card, style: 'bar', state: 'up' }, width);
  const title: Card = { ...card, style: 'outline' };
  const blocks = servers.map((server) => stretchedCard(server, naturalWidth(server)));
  const needed = blocks.reduce((sum, block) => sum + block.width + cardGap, 0);
  if (naturalWidth(title) + needed > width) return frame(title, width, cardGrid(servers, width - 2 * padding));
  const bar = stretchedCard(title, width);
  const height = Math.max(...blocks.map((block) => block.height)) + 2 * cardGap;
  const place: LayoutBlock['place'] = (canvas, x, y, stretched = height) => {
    bar.place(canvas, x, y, stretched);
    let left = x + width - needed;
    for (const block of blocks) {
      block.place(canvas, left, y + cardGap, stretched - 2 * cardGap);
      left += block.width + cardGap;
    }
  };
  return { width, height, place };
}

/** Servers with a switch are beside the outside if they leave it half of the width, else below. */
function outsideRows(input: ViewInput): readonly Row[] {
  const { cluster, width } = input;
  const isPlugged = ({ values }: Server): boolean => cluster.switches.get(values.switch?.key) !== undefined;
  const cardOf = (server: Server): Card => deviceCard(server, input);
  const plugged = cluster.servers.all.filter(isPlugged).map(cardOf);
  const unplugged = cluster.servers.all.filter((server) => !isPlugged(server)).map(cardOf);
  const outside = (own: number): CabledBox => ({
    id: ids.outside,
    block: outsideBlock(unplugged, own),
    x: 0,
    ends: 'straight',
  });
  const each = Math.max(switchWidths.min, ...plugged.map(naturalWidth));
  const left = width - plugged.length * (each + gap);
  if (left < width / 2) return [[outside(width)], ...cardRows(plugged, width, 'ports', switchWidths.max)];
  const beside = plugged.map((card, index): CabledBox => {
    return { id: card.id, block: stretchedCard(card, each), x: left + gap + index * (each + gap), ends: 'ports' };
  });
  return [[outside(left), ...beside]];
}

/** Returns how many uplinks lie between each switch and the outside. Switches that never reach it get 0. */
function switchDepths(cluster: Cluster, links: readonly CableLink[]): ReadonlyMap<LinkEnd, number> {
  const depths = new Map<LinkEnd, number>(
    cluster.switches.all.filter((one) => isConnectedToOutside(cluster, one)).map((one) => [one, 0]),
  );
  const uplinks = links.filter(({ from, to }) => from?.kind === 'switch' && to.kind === 'switch');
  // The loop also visits the switches that it adds.
  for (const [reached, depth] of depths) {
    for (const { from, to } of uplinks) {
      const other = from === reached ? to : to === reached ? from : reached;
      if (!depths.has(other)) depths.set(other, depth + 1);
    }
  }
  return depths;
}

function cabledStorageCard(storage: Storage, input: ViewInput): Card {
  const { cluster } = input;
  const card = storageCard(storage, input);
  const disks = cluster.disks.all.filter(({ values }) => values.storage?.key === storage.key);
  const attached = cluster.nodes.all.filter((node) => storagePaths(node, storage).length > 0);
  const counts = attached.map((node) => input.statuses.infrastructure.connectivity.workingPaths(node, storage).length);
  const [least, max] = [Math.min(...counts), Math.max(...counts)];
  const paths = `${least < max ? `${least} to ` : ''}${formatCount(max, 'path')} from each node`;
  // A node can be disconnected from a storage although its adapters and cables work.
  const isCut = (node: ClusterNode): boolean => input.statuses.infrastructure.isDisconnected(node, storage);
  const cut = cluster.nodes.all.some(isCut)
    ? cluster.nodes.all.filter(
        (node) => isCut(node) || (attached.includes(node) && !hasWorkingPath(node, storage, input)),
      )
    : [];
  const lost = cut.length > 0 ? `no path from ${someNames(cut, 'node', input)}` : undefined;
  const detail = joinDetails(
    card.detail,
    namesBehindCount(disks, input),
    lost ?? (counts.length === 0 ? undefined : paths),
  );
  return {
    ...card,
    detail,
    ...(lost !== undefined && { detailColor: 'failed' }),
    ...stateDetail(card.state),
    detailPlace: 'below',
    bold: true,
  };
}

/** Each switch is next to a row of nodes that use it: above the first or, if it leads to storage, below the last. */
function rowsOf(
  nodes: readonly NodeBox[],
  links: readonly CableLink[],
  cabling: Cabling,
  input: ViewInput,
): readonly Row[] {
  const { cluster, width } = input;
  const widest = Math.max(minNodeWidth, ...nodes.map(({ minWidth }) => minWidth));
  // Adapters may lose their icons if that lets all nodes share one row.
  const isTight =
    nodes.length <= maxUnmerged && nodes.length * (Math.max(minNodeWidth, 0.75 * widest) + gap) <= width + gap;
  const nodeRows = isTight ? [nodes].filter((row) => row.length > 0) : splitIntoRows(nodes, width, widest);
  const depths = switchDepths(cluster, links);
  const plugged = adaptersBySwitch(cluster);
  const switchRows = (switches: readonly Switch[] = []): readonly Row[] =>
    [...groupBy(switches, (one) => depths.get(one) ?? 0)]
      .sort(([one], [other]) => one - other)
      .flatMap(([, tier]) => {
        const cards = tier.map((one): Card => {
          const card = deviceCard(one, input);
          const networks = networkNames(cluster, plugged.get(one.key) ?? []).join(', ');
          return { ...card, detail: card.detail ?? networks, detailPlace: 'below', bold: true };
        });
        return cardRows(cards, width, 'ports', switchWidths.max);
      });
  const places = groupBy(cluster.switches.all, (one) => {
    const usesIt = (row: readonly NodeBox[]): boolean =>
      row.some(({ adapters }) => adapters.some(({ values }) => values.switch?.key === one.key));
    const isForStorage = cabling.storageSwitches.has(one) && nodeRows.length > 0;
    if (!nodeRows.some(usesIt)) return isForStorage ? `below ${nodeRows.length - 1}` : 'above 0';
    return isForStorage ? `below ${nodeRows.findLastIndex(usesIt)}` : `above ${nodeRows.findIndex(usesIt)}`;
  });
  const middle = nodeRows.flatMap((row, index) => {
    const { each, leftOf } = columnsOf(row.length, width, Math.max(widest, maxNodeWidth));
    const boxes = row.map((node, column): CabledBox => {
      const { block, sockets } = node.layOut(each);
      return { id: node.id, block, x: leftOf(column), ends: sockets };
    });
    return [
      ...(index === 0 ? [] : switchRows(places.get(`above ${index}`))),
      boxes,
      ...switchRows(places.get(`below ${index}`)),
    ];
  });
  const storages = cabledStorages(cluster).map((storage) => cabledStorageCard(storage, input));
  return [
    ...outsideRows(input),
    ...switchRows(places.get('above 0')),
    ...middle,
    ...cardRows(storages, width, 'straight', width),
  ];
}

function cableStyle({ from, to }: CableLink, { proposed }: Cabling, input: ViewInput): LineStyle {
  const { cluster, statuses } = input;
  const hasFailed = (end: LinkEnd): boolean =>
    end?.kind === 'storage'
      ? statuses.infrastructure.storageState(end) === 'failed'
      : end !== undefined && statuses.infrastructure.isDeviceDown(end);
  const isOff = (end: LinkEnd): boolean => {
    const node = end?.kind === 'adapter' ? cluster.nodes.get(end.node) : undefined;
    return node !== undefined && input.nodeState(node) === 'down';
  };
  if (hasFailed(from) || hasFailed(to)) return 'failed';
  if (isOff(from) || isOff(to)) return 'broken';
  return to.kind === 'adapter' && proposed.has(to) ? 'warned' : 'link';
}

const legendItems: readonly (LegendItem & { readonly sign: LineStyle })[] = [
  { text: 'cable', sign: 'link', isPlain: true },
  { text: 'cable with a finding', sign: 'warned', isPlain: true },
  { text: 'the fix', sign: 'proposed', isPlain: true },
];

function cablingView(input: PreviewInput, given: ViewInput): View {
  const { cluster, source, width } = input;
  const cabling: Cabling = {
    storageSwitches: storageSwitches(cluster),
    proposed: new Map(source.run ? [] : miscabledPathsOf(cluster).map(({ adapter, proposed }) => [adapter, proposed])),
  };
  const hosts = nodesWithRoles(input, rolesOf(input));
  const [first] = mergeCabledAlike(hosts.slice(0, 1), 1, input);
  const fitting = Math.floor((width + gap) / ((first ? nodeBox(first, cabling, input).minWidth : minNodeWidth) + gap));
  // A picture also merges nodes that are cabled alike, and lists their names.
  const entries = mergeCabledAlike(hosts, Math.max(maxUnmerged, fitting), given);
  const unfolded = entries.filter(({ toggle }) => toggle?.unfolded === true);
  const nodes = entries.filter((entry) => !unfolded.includes(entry)).map((entry) => nodeBox(entry, cabling, input));
  const links = cablesOf(cluster);
  // The cables of merged nodes other than the first find no socket, and are not drawn.
  const cables: readonly Cable[] = [
    ...links.map((link) => ({
      from: linkEndId(cluster, link.from),
      to: linkEndId(cluster, link.to),
      style: cableStyle(link, cabling, input),
    })),
    ...[...cabling.proposed].map(([adapter, better]): Cable => {
      return { from: deviceId(cluster, better), to: deviceId(cluster, adapter), style: 'proposed' };
    }),
  ];
  const rows = cabledRows(rowsOf(nodes, links, cabling, input), cables, {
    width,
    maxChannel: maxChannel[source.run ? 'inRun' : 'atRest'],
  });
  const folds = unfolded.map((entry) => cardBlock({ ...mergedNodesCard(entry, input), style: 'plain' }, width));
  const signs = cabling.proposed.size > 0 ? legend(legendItems, width) : undefined;
  return { block: stack([...folds, rows, signs], 10), sentence: summarizeCabling(cluster) };
}

/** Builds the Network view. */
export function networkView(given: PreviewInput): View {
  const input = { ...given, ...withImageNames(given) };
  const view = hasCabling(input.cluster) ? cablingView(input, given) : uncabledNetworksView(input);
  return { ...view, block: withEffectColors(view.block, input) };
}
