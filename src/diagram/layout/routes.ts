/**
 * Routes arrows between rows of boxes. An arrow leaves its box downwards, runs sideways in the channels between the rows,
 * and passes other rows in a gap or beside them. Arrows of one fork, or to one box, share their lines. Sizes are in px.
 */

import { groupBy } from '../../util/arrays';
import type { Line } from './blocks';

/** `line` collects the points of the arrow, from the innermost layout to the outermost. */
export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly line: Line;
}

interface RouteSpan {
  readonly left: number;
  readonly right: number;
}

/** An arrow where it leaves a box in `row`. Without a `target` in these rows it leaves them at the bottom. */
export interface ArrowStart {
  readonly arrow: Arrow;
  readonly x: number;
  readonly row: number;
  /** Arrows of the same net may share lines. */
  readonly net: string;
  readonly target: (RouteSpan & { readonly row: number }) | undefined;
}

/** A stretch sideways to `x`, on a track of the channel above the row of that number. */
export interface Turn {
  readonly channel: number;
  readonly x: number;
  track: number;
}

export interface Route {
  readonly departure: ArrowStart;
  readonly turns: readonly Turn[];
  /** The x at which it enters its target or leaves the rows. */
  readonly x: number;
}

interface Routing {
  readonly routes: readonly Route[];
  /** The number of tracks in each channel. The last channel is below all rows. */
  readonly tracks: readonly number[];
  /** Whether a line found no place of its own. */
  readonly isCrowded: boolean;
}

/** Least distance of a line from a box, and from another line. */
const clearance = 6;

/** Arrows enter a box at least this far from its corners. */
const cornerInset = 14;

interface Vertical {
  readonly x: number;
  readonly net: string;
  /** The target, if the line leaves the rows. */
  readonly exit?: string | undefined;
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function middleOf({ left, right }: RouteSpan): number {
  return Math.round((left + right) / 2);
}

function steps(from: number, to: number, step: number): number[] {
  return Array.from({ length: Math.max(0, Math.floor((to - from) / step) + 1) }, (_, index) => from + index * step);
}

/** Gives each net the first track of a channel on which it meets no other; returns the number of tracks. */
function assignTracks(stretches: readonly (RouteSpan & { readonly net: string; readonly turn: Turn })[]): number {
  const nets = [...groupBy(stretches, ({ net }) => net).values()].map((own) => ({
    own,
    left: own.reduce((least, { left }) => Math.min(least, left), Infinity),
    right: own.reduce((max, { right }) => Math.max(max, right), -Infinity),
  }));
  const ends: number[] = [];
  for (const { own, left, right } of nets.sort((one, other) => one.left - other.left)) {
    const free = ends.findIndex((end) => end + clearance <= left);
    const track = free < 0 ? ends.length : free;
    ends[track] = right;
    for (const { turn } of own) turn.track = track;
  }
  return ends.length;
}

export function routeArrows(
  rows: readonly (readonly RouteSpan[])[],
  departures: readonly ArrowStart[],
  width: number,
): Routing {
  const verticals = Array.from({ length: rows.length + 1 }, (): Vertical[] => []);
  for (const { x, row, net } of departures) verticals[row + 1]?.push({ x, net });
  const collides = (one: Vertical, other: Vertical): boolean =>
    Math.abs(one.x - other.x) < clearance &&
    (one.net !== other.net || (one.exit !== undefined && other.exit !== undefined && one.exit !== other.exit));
  const channelOf = ({ target }: ArrowStart): number => target?.row ?? rows.length;
  let isCrowded = false;

  /** Finds the vertical line on which the arrows pass the rows between their ends. */
  const trunkOf = (passing: readonly [ArrowStart, ...ArrowStart[]]): number => {
    const [{ net, target, arrow }] = passing;
    const exit = target ? undefined : arrow.to;
    const channels = passing.flatMap((one) => [one.row + 1, channelOf(one)]).sort((one, other) => one - other);
    const [first = 0, last = 0] = [channels[0], channels.at(-1)];
    const [crossed, used] = [rows.slice(first, last), verticals.slice(first, last + 1)];
    const start = Math.round(mean(passing.map(({ x }) => x)));
    const end = Math.round(mean(passing.map((one) => (one.target ? middleOf(one.target) : one.x))));
    const gaps = (crossed[0] ?? []).flatMap(({ left, right }) => [left - 8, right + 8]);
    const cost = (x: number): number => Math.abs(x - start) + Math.abs(x - end) + (x === start || x === end ? 0 : 24);
    const candidates = [start, end, ...gaps, ...steps(2, width - 2, 4)]
      .filter((x) => x >= 2 && x <= width - 2)
      .sort((one, other) => cost(one) - cost(other));
    const isOpen = (x: number): boolean =>
      crossed.every((row) => row.every(({ left, right }) => x <= left - clearance || x >= right + clearance));
    const own = candidates.find(
      (x) => isOpen(x) && used.every((all) => !all.some((other) => collides({ x, net, exit }, other))),
    );
    isCrowded ||= own === undefined;
    const x = own ?? candidates.find(isOpen) ?? width - 2;
    for (const all of used) all.push({ x, net, exit });
    return x;
  };

  /** Finds where the arrows enter their target: straight below `xs` if possible. */
  const entryOf = (
    { left, right, row }: NonNullable<ArrowStart['target']>,
    net: string,
    xs: readonly number[],
  ): number => {
    const middle = middleOf({ left, right });
    const inset = Math.min(cornerInset, (right - left) / 2);
    const side = mean(xs) < middle ? -1 : 1;
    const straight = xs.every((x) => x === xs[0])
      ? xs.slice(0, 1)
      : xs.filter((x) => Math.abs(x - middle) < cornerInset);
    const around = steps(0, (right - left) / 2, 14).flatMap((offset) => [
      middle + side * offset,
      middle - side * offset,
    ]);
    const candidates = [...straight, ...around].filter((x) => x >= left + inset && x <= right - inset);
    const x =
      candidates.find((one) => !verticals[row]?.some((other) => other.net !== net && Math.abs(other.x - one) < 10)) ??
      middle;
    verticals[row]?.push({ x, net });
    return x;
  };

  const trunks = new Map<ArrowStart, number>();
  const passing = departures.filter((one) => !one.target || channelOf(one) !== one.row + 1);
  for (const some of groupBy(passing, ({ net, target, arrow }) => (target ? net : `${net}\n${arrow.to}`)).values()) {
    const x = trunkOf(some);
    for (const one of some) trunks.set(one, x);
  }

  const stretches = verticals.map((): Parameters<typeof assignTracks>[0][number][] => []);
  const routes = [...groupBy(departures, ({ net, arrow }) => `${net}\n${arrow.to}`).values()].flatMap((some) => {
    const [{ target, net }] = some;
    const entry =
      target &&
      entryOf(
        target,
        net,
        some.map((one) => trunks.get(one) ?? one.x),
      );
    return some.map((departure): Route => {
      const trunk = trunks.get(departure) ?? departure.x;
      const x = entry ?? trunk;
      const moves = [
        [departure.row + 1, departure.x, trunk],
        [channelOf(departure), trunk, x],
      ] as const;
      const turns = moves
        .filter(([, from, to]) => from !== to)
        .map(([channel, from, to]) => {
          const turn = { channel, x: to, track: 0 };
          stretches[channel]?.push({ net, turn, left: Math.min(from, to), right: Math.max(from, to) });
          return turn;
        });
      return { departure, turns, x };
    });
  });
  return { routes, tracks: stretches.map(assignTracks), isCrowded };
}
