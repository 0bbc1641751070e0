/** The nodes of the Network view: a frame with its roles, and its adapters along the upper and the lower edge. */

import { farEnd } from '../../../model/cabling';
import type { Adapter, Switch } from '../../../model/elements';
import type { ShownState } from '../../../run/status/states';
import { formatCount } from '../../../util/text';
import { mergeAlike, type MergedEntry } from '../../filter/merge';
import { deviceId, ids } from '../../ids';
import { cardBlock, cardGap, columnsFor, grid, padding, stretchedCard, type LayoutBlock } from '../../layout/blocks';
import type { Socket } from '../../layout/cables';
import { nameWidth, layOutText, type Card } from '../../layout/card';
import { networkNames } from '../../links';
import { joinDetails } from '../../labels';
import { elementCard } from '../elements';
import type { ViewInput } from '../input';
import { roleEntries, secondariesOf, type NodeWithRoles } from '../overview/nodes';
import { countedInImage, namesBehindCount } from '../image-names';
import { isGhost, movableRoleCard, stateDetail } from '../roles';
import { withRoleEffect, type PreviewInput } from '../selection';

/** What the Network view derives from the cables: the storage switches, and the fixes of wrong cables. */
export interface Cabling {
  readonly storageSwitches: ReadonlySet<Switch>;
  /** The switch that a wrongly cabled adapter should be plugged into. */
  readonly proposed: ReadonlyMap<Adapter, Switch>;
}

/** One node, or several that are cabled alike. `adapters` are those of the first, and stand for all. */
export interface NodeBox {
  readonly id: string;
  readonly adapters: readonly Adapter[];
  /** In px: with less, names of adapters wrap or lose their icons. */
  readonly minWidth: number;
  layOut(width: number): { readonly block: LayoutBlock; readonly sockets: ReadonlyMap<string, Socket> };
}

/** All sizes are in px. */
export const minNodeWidth = 132;
const minRoleWidth = 150;
const maxAdapterWidth = 150;
const minAdapterWidth = 50;
/** Longer names wrap, so that they do not take away columns. */
const maxNameWidth = 210;

/** Returns `failed` or `no_link` if the adapter does not work. */
export function adapterProblem(adapter: Adapter, { statuses }: ViewInput): ShownState | undefined {
  const state = statuses.infrastructure.adapterState(adapter);
  return state === 'up' ? undefined : state;
}

function farEndName(adapter: Adapter, { cluster }: ViewInput): string | undefined {
  const end = farEnd(cluster, adapter);
  if (end?.kind === 'adapter') return `${end.adapter.name} of ${cluster.nodes.get(end.adapter.node)?.name ?? ''}`;
  return end?.kind === 'switch' ? end.switch.name : end?.storage.name;
}

/** Merges the nodes that are cabled alike and in the same state, if there are more than `over`. */
export function mergeCabledAlike(
  hosts: readonly NodeWithRoles[],
  over: number,
  input: ViewInput,
): readonly MergedEntry<NodeWithRoles>[] {
  const { cluster, pinned } = input;
  const describe = (adapter: Adapter): string =>
    joinDetails(
      adapter.key,
      farEndName(adapter, input),
      ...networkNames(cluster, [adapter]),
      adapterProblem(adapter, input),
    );
  return mergeAlike(hosts, input, {
    scope: 'cabled',
    over,
    keyOf: ({ node, state }) => [state, ...node.adapters.map(describe)].join('/'),
    keep: ({ node }) => node.adapters.some((adapter) => pinned.has(deviceId(cluster, adapter))),
  });
}

/** The card that stands for merged nodes. */
export function mergedNodesCard({ id, members, toggle }: MergedEntry<NodeWithRoles>, input: ViewInput): Card {
  return {
    id,
    members,
    toggle,
    kind: 'node',
    name: formatCount(members.length, 'node'),
    detail: namesBehindCount(members, input),
  };
}

function adapterCard(
  adapter: Adapter,
  { id, members, toggle }: MergedEntry<NodeWithRoles>,
  cabling: Cabling,
  input: ViewInput,
): Card {
  const { cluster } = input;
  const far = farEndName(adapter, input);
  const card: Card = {
    ...elementCard(deviceId(cluster, adapter), 'adapter', adapter.name, adapterProblem(adapter, input)),
    detail: networkNames(cluster, [adapter]).join(', '),
    detailPlace: 'behind',
    description: joinDetails(
      toggle ? undefined : `of ${members[0].name}`,
      far === undefined ? 'no cable' : `to ${far}`,
    ),
    style: 'adapter',
    emphasis: cabling.proposed.has(adapter) ? 'warned' : undefined,
  };
  if (!toggle) return card;
  const all = members.map(({ name }) => ({ id: ids.adapter(name, adapter.name) }));
  return { ...card, id: `${id}/${adapter.name}`, element: undefined, members: all, toggle };
}

/**
 * Lays out the adapters of one edge. If they need several rows, the cables of the inner rows end at the edge of the node,
 * and each adapter says where its cable leads.
 */
function adapterRows(cards: readonly Card[], width: number, side: Socket['side']) {
  const widest = Math.max(minAdapterWidth, ...cards.map((card) => nameWidth({ ...card, style: 'adapter-name' })));
  const columns = columnsFor(cards.length, width, Math.min(widest, maxAdapterWidth / 2), cardGap);
  const rowCount = Math.ceil(cards.length / columns);
  const pitch = (width + cardGap) / columns;
  const each = Math.floor(Math.min(pitch - cardGap, 2 * maxAdapterWidth));
  const hasIcons = cards.every((card) => nameWidth(card) <= each);
  const blocks = cards.map((card) => {
    const named = rowCount > 1 && ({ detail: card.description?.split(' · ').at(-1), detailPlace: 'below' } as const);
    return stretchedCard({ ...card, ...named, style: hasIcons ? 'adapter' : 'adapter-name' }, each);
  });
  const rowHeight = Math.max(0, ...blocks.map(({ height }) => height));
  const leftOf = (index: number): number => Math.round((index % columns) * pitch + (pitch - cardGap - each) / 2);
  const rowOf = (index: number): number => Math.floor(index / columns);
  const block: LayoutBlock = {
    width,
    height: Math.max(0, rowCount * (rowHeight + cardGap) - cardGap),
    place: (canvas, x, y) => {
      for (const [index, one] of blocks.entries())
        one.place(canvas, x + leftOf(index), y + rowOf(index) * (rowHeight + cardGap), rowHeight);
    },
  };
  const sockets = cards.map((_, index): Socket => {
    const x = padding + leftOf(index) + Math.round((each * (rowOf(index) + 1)) / (rowCount + 1));
    return { x, side, inset: rowCount > 1 ? 0 : padding };
  });
  return { block, sockets };
}

/** Returns the frame of one node, or of several that are merged. */
export function nodeBox(entry: MergedEntry<NodeWithRoles>, cabling: Cabling, input: PreviewInput): NodeBox {
  const { cluster } = input;
  const { id, members, toggle } = entry;
  const [{ name, node, state }] = members;
  const own = toggle ? mergedNodesCard(entry, input) : elementCard(id, 'node', name, state);
  const title: Card = {
    ...own,
    ...stateDetail(state),
    state,
    style: 'frame',
    detailPlace: toggle && input.options.isImage === true ? 'auto' : 'behind',
  };
  const isUpper = (adapter: Adapter): boolean => {
    const plugged = cluster.switches.get(adapter.values.switch?.key);
    return plugged ? !cabling.storageSwitches.has(plugged) : adapter.values.switch !== undefined;
  };
  const edges = [node.adapters.filter(isUpper), node.adapters.filter((adapter) => !isUpper(adapter))];
  const [upperCards = [], lowerCards = []] = edges.map((adapters) =>
    adapters.map((adapter) => adapterCard(adapter, entry, cabling, input)),
  );
  const roles = members.flatMap((host) => host.roles).filter((role) => !isGhost(role));
  const onOneLine = (card: Card): Card => ({ ...card, detailPlace: card.style === 'moved' ? 'auto' : 'behind' });
  const roleCards = [
    ...roleEntries(roles, input, id, 1, {}).map((role) =>
      withRoleEffect(onOneLine(countedInImage(movableRoleCard(role, input), input)), role.members, input),
    ),
    ...secondariesOf(entry, input).map(onOneLine),
  ];
  const edgeWidth = (cards: readonly Card[]): number =>
    cards.length * (cardGap + Math.min(maxAdapterWidth, Math.max(0, ...cards.map(nameWidth)))) - cardGap;
  const names = Math.min(maxNameWidth, Math.max(...[title, ...roleCards].map(nameWidth)));

  const layOut: NodeBox['layOut'] = (width) => {
    const inner = width - 2 * padding;
    const upper = adapterRows(upperCards, inner, 'top');
    const lower = adapterRows(lowerCards, inner, 'bottom');
    const columns = columnsFor(roleCards.length, inner, Math.max(minRoleWidth, names), cardGap);
    const list = grid(roleCards, { width: inner, columns, gap: cardGap }, cardBlock);
    const text = { ...layOutText(title, width), top: upperCards.length === 0 ? 0 : padding + upper.block.height };
    const listTop = text.top + text.height;
    const least = [list, lower.block].reduce((sum, { height }) => sum + (height > 0 ? height + padding : 0), listTop);
    const place: LayoutBlock['place'] = (canvas, x, y, height = least) => {
      canvas.cards.push({ ...title, x, y, width, height, text, marks: [] });
      upper.block.place(canvas, x + padding, y + padding);
      list.place(canvas, x + padding, y + listTop);
      lower.block.place(canvas, x + padding, y + height - padding - lower.block.height);
    };
    const adapters = edges.flat();
    const sockets = [...upper.sockets, ...lower.sockets].flatMap((socket, index) => {
      const adapter = adapters[index];
      return adapter ? [[deviceId(cluster, adapter), socket] as const] : [];
    });
    return { block: { width, height: least, place }, sockets: new Map(sockets) };
  };
  const minWidth = Math.max(minNodeWidth, 2 * padding + Math.max(names, edgeWidth(upperCards), edgeWidth(lowerCards)));
  return { id, adapters: node.adapters, minWidth, layOut };
}
