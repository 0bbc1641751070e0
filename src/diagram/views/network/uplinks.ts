/** The uplinks of the Network view: brackets left of the cards of the switches. All sizes are in px. */

import type { Switch } from '../../../model/elements';
import { groupBy } from '../../../util/arrays';
import type { Box } from '../../diagram';
import { ids } from '../../ids';
import type { Line } from '../../layout/blocks';
import type { ViewInput } from '../input';
import type { Bus } from './buses';

/** The uplinks to one switch share a vertical line. `from` and `to` are positions of lines. */
export interface Uplink {
  readonly from: number;
  readonly to: number;
  /** 0 for the vertical line next to the cards. */
  readonly lane: number;
  readonly isDown: boolean;
}

const firstLane = 14;
const laneGap = 6;

export function uplinksOf(buses: readonly Bus[], { cluster }: ViewInput): readonly Uplink[] {
  const positionOf = ({ name }: Switch): number => buses.findIndex(({ card }) => card.id === ids.switch(name));
  const pairs = cluster.switches.all.flatMap((device) =>
    (device.values.uplinks ?? [])
      .flatMap(({ key }) => cluster.switches.get(key) ?? [])
      .map((upper) => ({ from: positionOf(device), to: positionOf(upper) }))
      .filter(({ from, to }) => from >= 0 && from !== to),
  );
  const taken: { readonly lane: number; readonly first: number; readonly last: number }[] = [];
  return [...groupBy(pairs, ({ to }) => to)].flatMap(([to, some]) => {
    const positions = [to, ...some.map(({ from }) => from)];
    const first = Math.min(...positions);
    const last = Math.max(...positions);
    const blocked = new Set(
      taken.filter((other) => other.first <= last && first <= other.last).map(({ lane }) => lane),
    );
    let lane = 0;
    while (blocked.has(lane)) lane++;
    taken.push({ lane, first, last });
    return some.map(({ from }) => ({ from, to, lane, isDown: [from, to].some((end) => buses[end]?.isDown) }));
  });
}

/** Returns the space that the brackets take. */
export function uplinksWidth(uplinks: readonly Uplink[]): number {
  return Math.max(0, ...uplinks.map(({ lane }) => firstLane + lane * laneGap));
}

/** Returns the brackets, whose arrows point at the upper switches. `cards` are those of all lines. */
export function uplinkLines(uplinks: readonly Uplink[], cards: readonly Box[]): readonly Line[] {
  const laneCount = 1 + Math.max(0, ...uplinks.map(({ lane }) => lane));
  return uplinks.flatMap(({ from, to, lane, isDown }): readonly Line[] => {
    const lower = cards[from];
    const upper = cards[to];
    if (!lower || !upper) return [];
    const x = lower.x - firstLane - lane * laneGap;
    const heightAt = ({ y, height }: Box): number => y + Math.round((height * (lane + 1)) / (laneCount + 1));
    const points = [
      { x: lower.x, y: heightAt(lower) },
      { x, y: heightAt(lower) },
      { x, y: heightAt(upper) },
      { x: upper.x - 1, y: heightAt(upper) },
    ];
    return [{ points, style: isDown ? 'failed' : 'link', end: 'arrow' }];
  });
}
