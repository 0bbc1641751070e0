/**
 * Lays out rows of boxes and the cables between them. A cable curves in the channel between two rows, and passes other
 * rows straight through a gap between their boxes. Sizes are in px.
 */

import { groupBy } from '../../util/arrays';
import { paintPort } from '../paint/lines';
import type { LayoutBlock, Canvas, LineStyle, Point } from './blocks';

/** Where a cable is plugged into a box, relative to the box. */
export interface Socket {
  readonly x: number;
  readonly side: 'top' | 'bottom';
  /** Distance from that edge of the box. */
  readonly inset: number;
}

export interface CabledBox {
  readonly id: string;
  readonly block: LayoutBlock;
  /** Left edge in its row. */
  readonly x: number;
  /**
   * Where cables end: in `sockets`, by the ids of the adapters; at `ports` that are spread over an edge; or `straight`
   * above or below where they come from.
   */
  readonly ends: ReadonlyMap<string, Socket> | 'ports' | 'straight';
}

/**
 * `from` and `to` are ids of boxes or of sockets. Cables of one style from the same box pass other rows in one bundle.
 */
export interface Cable {
  readonly from: string;
  readonly to: string;
  readonly style: LineStyle;
}

interface End {
  readonly box: CabledBox;
  readonly row: number;
  readonly side: Socket['side'];
  readonly inset: number;
  x: number;
}

/** `lanes` has the x at which the cable passes each row between its ends. */
interface Route {
  readonly cable: Cable;
  readonly upper: End;
  readonly lower: End;
  readonly lanes: Map<number, number>;
}

/** The margin of the diagram, in which cables may pass a row. */
const sideGap = 14;
const laneSpacing = 4;
const minChannel = 20;

/** Channel `n` is below row `n`. */
function channelOf({ row, side }: End): number {
  return side === 'bottom' ? row : row - 1;
}

function routesOf(rows: readonly (readonly CabledBox[])[], cables: readonly Cable[]): readonly Route[] {
  const places = new Map<string, { readonly box: CabledBox; readonly row: number; readonly socket?: Socket }>();
  for (const [row, boxes] of rows.entries()) {
    for (const box of boxes) {
      if (typeof box.ends === 'string') places.set(box.id, { box, row });
      else for (const [id, socket] of box.ends) places.set(id, { box, row, socket });
    }
  }
  return cables.flatMap((cable) => {
    const [from, to] = [places.get(cable.from), places.get(cable.to)];
    if (!from || !to || from === to) return [];
    const endOf = ({ box, row, socket }: typeof from, other: typeof from): End =>
      socket
        ? { ...socket, box, row, x: box.x + socket.x }
        : { box, row, side: other.row < row ? 'top' : 'bottom', inset: 0, x: box.x + box.block.width / 2 };
    const [one, other] = [endOf(from, to), endOf(to, from)];
    const [upper, lower] = channelOf(one) <= channelOf(other) ? [one, other] : [other, one];
    return [{ cable, upper, lower, lanes: new Map() }];
  });
}

/**
 * Gives each bundle of cables that passes a row a lane in a gap near its path, and avoids full gaps and the margins.
 */
function assignLanes(boxes: readonly CabledBox[], row: number, routes: readonly Route[], width: number): void {
  const passing = routes.filter(({ upper, lower }) => channelOf(upper) < row && row <= channelOf(lower));
  const edges = boxes.map(({ x, block }) => [x, x + block.width] as const);
  const gaps = [-sideGap, ...edges.map(([, right]) => right)].map((left, index) => ({
    left,
    right: edges[index]?.[0] ?? width + sideGap,
    bundles: [] as { readonly wanted: number; readonly routes: readonly Route[] }[],
  }));
  for (const bundle of groupBy(passing, ({ cable }) => `${cable.style} ${cable.from}`).values()) {
    const laneXs = bundle.map(({ upper, lower, lanes }) => lanes.get(row - 1) ?? (upper.x + lower.x) / 2);
    const wanted = laneXs.reduce((sum, x) => sum + x, 0) / laneXs.length;
    const cost = ({ left, right, bundles }: (typeof gaps)[number]): number =>
      Math.abs((left + right) / 2 - wanted) +
      (left < 0 || right > width ? width / 4 : 0) +
      ((bundles.length + 2) * laneSpacing > right - left ? width * bundles.length : 0);
    gaps.toSorted((one, other) => cost(one) - cost(other))[0]?.bundles.push({ wanted, routes: bundle });
  }
  for (const { left, right, bundles } of gaps) {
    const step = Math.min(2 * laneSpacing, (right - left) / (bundles.length + 1));
    for (const [index, bundle] of bundles.toSorted((one, other) => one.wanted - other.wanted).entries()) {
      const x = Math.round((left + right) / 2 + (index - (bundles.length - 1) / 2) * step);
      for (const { lanes } of bundle.routes) lanes.set(row, x);
    }
  }
}

/** Moves the ends of cables along the edges of their boxes, in an order in which they do not cross there. */
function assignPorts(routes: readonly Route[]): void {
  const ends = routes.flatMap(({ upper, lower, lanes }) => [
    { end: upper, next: () => lanes.get(channelOf(upper) + 1) ?? lower.x },
    { end: lower, next: () => lanes.get(channelOf(lower)) ?? upper.x },
  ]);
  const ported = ends.filter(({ end }) => end.box.ends === 'ports').map(({ end, next }) => ({ end, x: next() }));
  for (const edge of groupBy(ported, ({ end }) => `${end.side} ${end.box.id}`).values()) {
    const order = [...new Set(edge.map(({ x }) => x))].sort((one, other) => one - other);
    for (const { end, x } of edge) {
      const share = (order.indexOf(x) + 0.5) / order.length;
      end.x = Math.round(end.box.x + 6 + share * (end.box.block.width - 12));
    }
  }
  for (const { end, next } of ends) {
    const { x, block, ends: kind } = end.box;
    if (kind === 'straight') end.x = Math.round(Math.max(x + 16, Math.min(x + block.width - 16, next())));
  }
}

/** Returns the x at which a cable enters a channel, and the x at which it leaves. */
function crossing({ upper, lower, lanes }: Route, channel: number): readonly [number, number] {
  return [
    channel === channelOf(upper) ? upper.x : (lanes.get(channel) ?? 0),
    channel === channelOf(lower) ? lower.x : (lanes.get(channel + 1) ?? 0),
  ];
}

/** The longer the horizontal stretches of its cables, the higher a channel is. */
function channelHeight(routes: readonly Route[], channel: number, maxHeight: number): number {
  const spans = routes
    .filter(({ upper, lower }) => channelOf(upper) <= channel && channel <= channelOf(lower))
    .map((route) => crossing(route, channel))
    .map(([from, to]) => Math.abs(from - to));
  return Math.round(Math.min(maxHeight, minChannel + Math.max(0, ...spans) / 4));
}

/** `maxChannel` limits the space between two rows. */
export function cabledRows(
  rows: readonly (readonly CabledBox[])[],
  cables: readonly Cable[],
  { width, maxChannel }: { readonly width: number; readonly maxChannel: number },
): LayoutBlock {
  const routes = routesOf(rows, cables);
  for (const [row, boxes] of rows.entries()) assignLanes(boxes, row, routes, width);
  assignPorts(routes);
  let height = 0;
  const bands = rows.map((boxes, row) => {
    const top = height;
    const bottom = top + Math.max(0, ...boxes.map(({ block }) => block.height));
    const isLast = row === rows.length - 1;
    const isUsed = !isLast || routes.some(({ lower }) => channelOf(lower) === row);
    height = bottom + (isUsed ? channelHeight(routes, row, isLast ? 2 * minChannel : maxChannel) : 0);
    return { top, bottom, next: height };
  });

  const pointOf = ({ x, row, side, inset }: End): Point => {
    const { top = 0, bottom = 0 } = bands[row] ?? {};
    return { x, y: side === 'top' ? top + inset : bottom - inset - 1 };
  };
  const pointsOf = (route: Route): readonly Point[] => {
    const { upper, lower } = route;
    const points = [pointOf(upper)];
    for (let channel = channelOf(upper); channel <= channelOf(lower); channel += 1) {
      const { bottom = 0, next = 0 } = bands[channel] ?? {};
      const [from, to] = crossing(route, channel);
      const enter = channel === channelOf(upper) && upper.side === 'top' ? next : bottom - 1;
      const leave = channel === channelOf(lower) && lower.side === 'bottom' ? bottom - 1 : next;
      // A cable between two boxes of one row hangs in the channel, the deeper the longer it is.
      const sag = Math.min(next - bottom - 2, 14 + Math.abs(from - to) / 6);
      const y = Math.round(enter !== leave ? (bottom + next) / 2 : enter === next ? next - sag : bottom + sag);
      points.push({ x: from, y: enter }, { x: from, y }, { x: to, y }, { x: to, y: leave });
    }
    return [...points, pointOf(lower)];
  };
  const place = (canvas: Canvas, left: number, top: number): void => {
    for (const [row, boxes] of rows.entries()) {
      const band = bands[row] ?? { top: 0, bottom: 0 };
      for (const { block, x } of boxes) block.place(canvas, left + x, top + band.top, band.bottom - band.top);
    }
    const shift = ({ x, y }: Point): Point => ({ x: left + x, y: top + y });
    for (const route of routes) {
      const { cable, upper, lower } = route;
      canvas.lines.push({ points: pointsOf(route).map(shift), style: cable.style, isCurved: true });
      const plugged = typeof upper.box.ends === 'string' ? upper : lower;
      const hasAdapter = [upper, lower].some(({ box }) => typeof box.ends !== 'string');
      if (hasAdapter && plugged.box.ends === 'ports')
        canvas.marks.push(paintPort(shift(pointOf(plugged)), cable.style));
    }
  };
  return { width, height, place };
}
