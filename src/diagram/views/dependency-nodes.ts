/** Turns the vertices of the Dependencies view into boxes for the layered layout: cards with their forks, and frames. */

import { groupBy } from '../../util/arrays';
import { cardBlock, centered, frame, type LayoutBlock } from '../layout/blocks';
import { naturalWidth, wordWidth, type Card } from '../layout/card';
import type { LayoutEngine } from '../layout/engine';
import { layeredBlock, layersOf, type GraphBlock, type GraphNode, type Layer } from '../layout/layers';
import type { Arrow } from '../layout/routes';
import { label } from '../paint/marks';
import type { Vertex } from './dependency-vertices';

/** A vertex as it is drawn: its needs lead to cards, which may be merged. `gate` names its fork, if it has one. */
export interface DrawnVertex extends Vertex {
  readonly gate: string | undefined;
  /** Ids of the cards that it starts after. */
  readonly after?: readonly string[];
  /** The width for a card with a list of names, in px. */
  readonly listWidth?: number;
}

/** Returns how something is drawn while an element is selected. */
export type Emphasis = (id: string) => Card['emphasis'];

/** All sizes are in px. */
const minCardWidth = 110;
const maxCardWidth = 240;
const framePadding = 8;
/** Distance between a card and the gate of its fork. */
const stem = 6;
/** The arrow of the start order leaves a card at `x`. Its label ends before `right`. */
const orderLabel = { x: 8, right: 90, height: 16 } as const;

function orderArrowsOf({ id, after = [] }: DrawnVertex, emphasisOf: Emphasis): readonly Arrow[] {
  const emphasis = emphasisOf(id) === 'dimmed' ? 'dimmed' : undefined;
  return after.map((to) => ({ from: id, to, line: { points: [], style: 'order', end: 'arrow', emphasis } }));
}

function arrowsOf({ id, needs }: Vertex, emphasisOf: Emphasis): readonly Arrow[] {
  return needs.flatMap(({ to, style }) => {
    const emphasis = emphasisOf(id) === emphasisOf(to) ? emphasisOf(id) : 'dimmed';
    return style === 'part' ? [] : [{ from: id, to, line: { points: [], style, end: 'arrow', emphasis } }];
  });
}

/** Returns the name of the fork of a vertex; undefined if it has none. */
export function dependencyOperatorOf({ card, needs, enough = needs.length }: Vertex): string | undefined {
  if (card && (needs.length < 2 || card.style === 'frame')) return undefined;
  return enough === needs.length ? 'AND' : enough === 1 ? 'OR' : `${enough} OF ${needs.length}`;
}

export function cardNode(vertex: DrawnVertex, emphasisOf: Emphasis): GraphNode {
  const { id, needs, after = [], listWidth = minCardWidth } = vertex;
  const emphasis = emphasisOf(id);
  const card: Card | undefined = vertex.card && {
    ...vertex.card,
    emphasis,
    bold: true,
    detailPlace: vertex.card.list ? 'auto' : 'below',
  };
  const hasGate = vertex.gate !== undefined;
  const gate: Card = { id: card ? `gate:${id}` : id, kind: 'gate', name: vertex.gate ?? '', style: 'gate', emphasis };
  const blockOf = (available: number): GraphBlock => {
    const pill = cardBlock(gate, Math.max(36, naturalWidth(gate)));
    const body = card && cardBlock(card, available);
    const width = body?.width ?? pill.width;
    const order = orderArrowsOf(vertex, emphasisOf);
    const middle = Math.max(Math.round(width / 2), order.length > 0 ? orderLabel.right : 0);
    const bottom = body?.height ?? 0;
    const top = bottom + (order.length > 0 ? orderLabel.height : body && hasGate ? stem : 0);
    const height = hasGate ? top + pill.height : top;
    const arrows = arrowsOf(vertex, emphasisOf);
    const place: LayoutBlock['place'] = (canvas, left, y) => {
      const x = left + middle;
      body?.place(canvas, left, y);
      if (hasGate) pill.place(canvas, x - Math.round(pill.width / 2), y + top);
      if (hasGate && body)
        canvas.lines.push({
          points: [
            { x, y: y + body.height - 1 },
            { x, y: y + top },
          ],
          style: needs.some(({ style }) => style === 'unmet') ? 'unmet' : 'link',
          emphasis,
        });
      for (const { line } of arrows) line.points.push({ x, y: y + (hasGate ? height : bottom) - 1 });
      for (const { line } of order) line.points.push({ x: left + orderLabel.x, y: y + bottom - 1 });
      if (order.length > 0) canvas.marks.push(label('starts after', left + orderLabel.x + 5, y + bottom + 13));
    };
    const exits = [
      ...arrows.map((arrow) => ({ arrow, x: middle, isFork: arrows.length > 1 })),
      ...order.map((arrow) => ({ arrow, x: orderLabel.x })),
    ];
    return { width, height, place, exits };
  };
  const natural = card && (card.list ? listWidth : Math.min(maxCardWidth, Math.max(minCardWidth, naturalWidth(card))));
  const widths =
    card && natural !== undefined
      ? { natural, least: Math.min(natural, Math.max(minCardWidth, wordWidth(card))) }
      : undefined;
  return { id, targets: [...needs.map(({ to }) => to), ...after], widths, blockOf };
}

/** Caches a block by its width: a layout is tried at several widths, and again for every layout around it. */
function once(blockOf: (width: number) => GraphBlock): (width: number) => GraphBlock {
  const blocks = new Map<number, GraphBlock>();
  return (width) => {
    const block = blocks.get(width) ?? blockOf(width);
    blocks.set(width, block);
    return block;
  };
}

/** A role as a frame around its resources. `head` holds the title and what the role as a whole needs. */
export async function frameNode(
  head: DrawnVertex,
  inner: readonly DrawnVertex[],
  emphasisOf: Emphasis,
  engine: LayoutEngine,
): Promise<GraphNode> {
  const layers = await layersOf(
    inner.map((vertex) => cardNode(vertex, emphasisOf)),
    engine,
  );
  const card: Card = { id: head.id, kind: 'group', name: '', ...head.card, emphasis: emphasisOf(head.id) };
  const blockOf = (available: number): GraphBlock => {
    const graph = layeredBlock(layers, available - 2 * framePadding);
    const width = Math.min(available, Math.max(graph.width + 2 * framePadding, naturalWidth(card)));
    const shift = Math.floor((width - graph.width) / 2);
    const whole = frame(card, width, centered(graph, width - 2 * framePadding), { inset: framePadding });
    const exits = graph.exits.map(({ arrow, x }) => ({ arrow, x: x + shift }));
    const isFree = (x: number): boolean => exits.every((exit) => Math.abs(exit.x - x) >= 10);
    const x = [0.5, 0.4, 0.6, 0.3, 0.7].map((share) => Math.round(width * share)).find(isFree) ?? framePadding;
    const orderX = [0.1, 0.2, 0.9, 0.8].map((share) => Math.round(width * share)).find(isFree) ?? framePadding;
    const own = [
      ...arrowsOf(head, emphasisOf).map((arrow) => ({ arrow, x })),
      ...orderArrowsOf(head, emphasisOf).map((arrow) => ({ arrow, x: orderX })),
    ];
    const place: LayoutBlock['place'] = (canvas, left, y) => {
      whole.place(canvas, left, y);
      for (const exit of own) exit.arrow.line.points.push({ x: left + exit.x, y: y + whole.height - 1 });
    };
    return { ...whole, place, exits: [...exits, ...own] };
  };
  const targets = [head, ...inner].flatMap(({ needs }) =>
    needs.filter(({ style }) => style !== 'part').map(({ to }) => to),
  );
  const inside = new Set(inner.map(({ id }) => id));
  return {
    id: head.id,
    targets: [...targets.filter((id) => !inside.has(id)), ...(head.after ?? [])],
    blockOf: once(blockOf),
  };
}

/** Splits boxes into the sets that arrows connect, in the order of their first boxes. */
function componentsOf(nodes: readonly GraphNode[]): readonly (readonly GraphNode[])[] {
  const parents = new Map(nodes.map(({ id }) => [id, id]));
  const rootOf = (id: string): string => {
    let root = id;
    for (let parent = parents.get(root); parent !== undefined && parent !== root; parent = parents.get(root))
      root = parent;
    parents.set(id, root);
    return root;
  };
  for (const { id, targets } of nodes)
    for (const to of targets) if (parents.has(to)) parents.set(rootOf(id), rootOf(to));
  return [...groupBy(nodes, ({ id }) => rootOf(id)).values()];
}

/**
 * Lays out each connected part of `nodes` alone, so that it stays together when rows wrap. A box in `bottom` that one
 * part needs joins that part; one that several parts need is below them all.
 */
export async function graphBlock(
  nodes: readonly GraphNode[],
  bottom: readonly GraphNode[],
  width: number,
  engine: LayoutEngine,
): Promise<LayoutBlock> {
  const components = componentsOf(nodes).map((members) => ({
    members,
    needs: new Set(members.flatMap(({ targets }) => targets)),
  }));
  const users = groupBy(bottom, ({ id }) => {
    const [only, second] = components.filter(({ needs }) => needs.has(id));
    return second ? undefined : only;
  });
  const shared = users.get(undefined) ?? [];
  const parts = await Promise.all(
    components.map(async (component) => {
      const members = [...component.members, ...(users.get(component) ?? [])];
      const isAbove = shared.some(({ id }) => component.needs.has(id));
      const [only] = members;
      if (only && members.length === 1 && !only.targets.includes(only.id)) return { node: only, isAbove };
      const layers = await layersOf(members, engine);
      return { node: { id: '', targets: [], blockOf: once((available) => layeredBlock(layers, available)) }, isAbove };
    }),
  );
  const layers: readonly Layer[] = [
    parts.filter(({ isAbove }) => isAbove),
    shared.map((node) => ({ node })),
    parts.filter(({ isAbove }) => !isAbove),
  ];
  return centered(layeredBlock(layers, width), width);
}
