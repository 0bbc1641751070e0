/**
 * The horizontal lines of the Network view: switches, direct cables, and the networks that no adapter lists. Each begins
 * with a card.
 */

import { adaptersOf, farEnd } from '../../../model/cabling';
import type { Cluster } from '../../../model/cluster';
import type { Adapter, Network, Switch } from '../../../model/elements';
import { carries } from '../../../model/networks';
import { isStated } from '../../../model/stated';
import { groupBy, present, sumBy } from '../../../util/arrays';
import { formatNumber } from '../../../util/text';
import { deviceId, ids } from '../../ids';
import { joinDetails } from '../../labels';
import { cardBlock, flow, type LayoutBlock } from '../../layout/blocks';
import { detailStyle, layOutText, lineHeight, nameWidth, naturalWidth, type Card } from '../../layout/card';
import { label } from '../../paint/marks';
import { textWidth, wrapText } from '../../paint/text';
import { deviceCard, networkCard, networkRoles } from '../elements';
import type { ViewInput } from '../input';
import { withLoss } from '../losses';
import { stateDetail } from '../roles';
import { failsInPreview, type PreviewInput } from '../selection';

export interface Bus {
  /** `loose` holds the adapters whose cables have no other end. */
  readonly type: 'switch' | 'network' | 'cable' | 'loose';
  readonly card: Card;
  /** The networks of its adapters. */
  readonly networks: readonly Card[];
  /** Lines of text below the name. */
  readonly facts: readonly string[];
  /** The card ends with a line for its state, or for what its failure stops. */
  readonly hasStatusLine: boolean;
  readonly isDown: boolean;
}

/** All sizes are in px. */
const inset = 6;
const chipGap = 3;
const looseId = 'cable:';

/** Returns the id of the line on which an adapter is drawn. */
export function busIdOf(cluster: Cluster, adapter: Adapter): string {
  const end = farEnd(cluster, adapter);
  if (!end) return looseId;
  if (end.kind === 'switch') return ids.switch(end.switch.name);
  const ends = end.kind === 'adapter' ? [adapter, end.adapter] : [adapter];
  const endIds = ends.map((each) => deviceId(cluster, each));
  return `cable:${endIds.toSorted().join('>')}`;
}

/** Returns the networks that have a line of their own, because no adapter lists them. */
export function uncabledNetworksOf({ networks, nodes }: Cluster): readonly Network[] {
  return networks.all.filter(({ key }) => nodes.all[0]?.adapterNetworks.has(key) !== true);
}

/** Whether a network is down for all its nodes, or is the one that fails in the preview. */
export function isNetworkDown(network: Network, { statuses, previewed }: ViewInput): boolean {
  if (previewed.has(ids.network(network.name))) return true;
  const state = statuses.infrastructure.networkState(network);
  return state !== 'up' && state !== 'partitioned' && state !== 'counts_as_failed';
}

function describeSpeed(cluster: Cluster, network: Network): string {
  const mbps = network.values.speed;
  const speed = mbps < 1000 ? `${formatNumber(mbps)} Mbit/s` : `${mbps / 1000} Gbit/s`;
  return isStated(cluster, network, 'speed') ? speed : `${speed} assumed`;
}

function factsOf(cluster: Cluster, network: Network): readonly string[] {
  return [...present(network.values.subnet), networkRoles[network.values.role], describeSpeed(cluster, network)];
}

/** Returns the small card that refers to a network. `scope` is the id of what it belongs to. */
function networkChip(network: Network, scope: string, input: ViewInput): Card {
  const card = networkCard(network, input);
  const description = joinDetails(...factsOf(input.cluster, network));
  return { ...card, id: `${scope}>${card.id}`, style: 'chip', isReference: true, description };
}

/** Returns every line. Those of switches and networks keep the order of the file. */
export function busesOf(input: PreviewInput): readonly Bus[] {
  const { cluster, statuses, options } = input;
  const plugged = groupBy(adaptersOf(cluster), (adapter) => busIdOf(cluster, adapter));
  const chipsOf = (id: string): readonly Card[] =>
    cluster.networks.all
      .filter((network) => plugged.get(id)?.some((adapter) => carries(adapter, network)))
      .map((network) => networkChip(network, id, input));
  // Nothing arrives later in an image, so it keeps no empty line.
  const hasStatusLine = (card: Card): boolean =>
    options.isImage !== true ||
    stateDetail(card.state) !== undefined ||
    input.source.losses?.ofElement.get(card.id) !== undefined;

  const switchBus = (device: Switch): Bus => {
    const card = deviceCard(device, input);
    const uplinks = device.values.uplinks?.flatMap(({ key }) => cluster.switches.get(key)?.name ?? []) ?? [];
    return {
      type: 'switch',
      card: { ...card, description: uplinks.length > 0 ? `uplinks to ${uplinks.join(', ')}` : undefined },
      networks: chipsOf(card.id),
      facts: [],
      hasStatusLine: hasStatusLine(card),
      isDown: statuses.infrastructure.isDeviceDown(device) || failsInPreview(card.id, input),
    };
  };
  const isAdapterDown = (adapter: Adapter): boolean => {
    const networks = cluster.networks.all.filter((network) => carries(adapter, network));
    const areNetworksDown = networks.length > 0 && networks.every((network) => isNetworkDown(network, input));
    return (
      areNetworksDown ||
      statuses.infrastructure.isDeviceDown(adapter) ||
      failsInPreview(deviceId(cluster, adapter), input)
    );
  };
  const cableBus = (id: string, adapters: readonly Adapter[]): Bus => ({
    type: id === looseId ? 'loose' : 'cable',
    card: { id, kind: 'link', name: id === looseId ? 'Not connected' : 'Direct cable' },
    networks: chipsOf(id),
    facts: [],
    hasStatusLine: false,
    isDown: adapters.some(isAdapterDown),
  });
  const networkBus = (network: Network): Bus => {
    const card = networkCard(network, input);
    const facts = factsOf(cluster, network);
    return {
      type: 'network',
      card: { ...card, ...stateDetail(card.state), description: joinDetails(...facts) },
      networks: [],
      facts,
      hasStatusLine: hasStatusLine(card),
      isDown: isNetworkDown(network, input),
    };
  };
  const cables = [...plugged].filter(([id]) => id.startsWith(looseId));
  return [
    ...cluster.switches.all.filter((device) => cluster.switches.get(device.key) === device).map(switchBus),
    ...cables.map(([id, adapters]) => cableBus(id, adapters)),
    ...uncabledNetworksOf(cluster).map(networkBus),
  ];
}

export function busTitleOf({ card }: Bus): Card {
  return { ...card, style: 'bus', bold: true, detail: undefined };
}

/** Returns the width at which the name, the networks and each fact of a card have one line. */
export function busCardWidth(bus: Bus): number {
  const chips = sumBy(bus.networks, (chip) => naturalWidth(chip) + chipGap) - chipGap;
  const facts = bus.facts.map((fact) => Math.ceil(textWidth(fact, detailStyle)));
  return Math.max(nameWidth(busTitleOf(bus)), 2 * inset + Math.max(chips, ...facts));
}

/** Puts facts into lines. A fact only shares a line if it fits there whole. */
function factLines(facts: readonly string[], width: number): readonly string[] {
  const lines: string[] = [];
  for (const fact of facts) {
    const joined = joinDetails(lines.at(-1), fact);
    if (lines.length > 0 && textWidth(joined, detailStyle) <= width) lines[lines.length - 1] = joined;
    else lines.push(...wrapText(fact, width, detailStyle));
  }
  return lines;
}

/** Lays out the card of a line. */
export function busCardBlock(bus: Bus, width: number, input: ViewInput): LayoutBlock {
  const inner = width - 2 * inset;
  const card = withLoss(bus.card, input.source.losses, inner);
  const text = layOutText(busTitleOf(bus), width);
  const chipBlocks = bus.networks.map((chip) => cardBlock(chip, Math.min(inner, naturalWidth(chip))));
  const chips = flow(chipBlocks, inner, chipGap, chipGap);
  const chipsTop = text.height - 2;
  const factsTop = chipsTop + (chips.height > 0 ? chips.height + 1 : -1);
  const facts = factLines(bus.facts, inner);
  const status = bus.hasStatusLine ? wrapText(card.detail ?? '', inner, detailStyle) : [];
  const marks = [...facts, ...status].map((line, index) => {
    const color = index < facts.length ? undefined : card.detailColor;
    return label(line, inset, factsTop + 11 + index * lineHeight, { color: color ?? 'muted' });
  });
  const height = factsTop + marks.length * lineHeight + 4;
  const place: LayoutBlock['place'] = (canvas, x, y) => {
    canvas.cards.push({ ...card, style: 'bus', x, y, width, height, text, marks });
    chips.place(canvas, x + inset, y + chipsTop);
  };
  return { width, height, place };
}
