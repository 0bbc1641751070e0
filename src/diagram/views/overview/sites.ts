/** The sites of the Overview side by side, and the links between them with the direction of replication. */

import type { Site } from '../../../model/elements';
import { linkOfSites } from '../../../model/links';
import { siteOf } from '../../../model/sites';
import { formatCount } from '../../../util/text';
import { mergeAlike } from '../../filter/merge';
import { ids } from '../../ids';
import { joinDetails } from '../../labels';
import type { Box } from '../../diagram';
import type { Canvas, LayoutBlock, Point } from '../../layout/blocks';
import type { Card } from '../../layout/card';
import { paintLine } from '../../paint/lines';
import { label } from '../../paint/marks';
import { elementCard } from '../elements';
import type { ViewInput } from '../input';
import { replicationsOf } from '../replication';
import { stateDetail } from '../roles';

/** The link between two sites at the current step. */
export interface ShownLink {
  /** Positions of its sites in `ViewInput.sites`; the lower one first. */
  readonly ends: readonly [number, number];
  readonly card: Card;
  /** Whether data is replicated to the first site, and to the second. */
  readonly replicatesTo: readonly [boolean, boolean];
}

/** Returns the link of every pair of sites with nodes. */
export function shownLinks(input: ViewInput): readonly ShownLink[] {
  const { cluster, sites } = input;
  const running = sites.length > 1 ? replicationsOf(input).filter(({ isStopped }) => !isStopped) : [];
  const replicates = (source: Site, target: Site): boolean =>
    running.some(({ from, to }) => siteOf(cluster, from) === source.key && siteOf(cluster, to) === target.key);
  return sites.flatMap((first, index) =>
    sites.slice(index + 1).map((second, offset): ShownLink => {
      const link = linkOfSites(cluster, first.key, second.key);
      const state = link && input.statuses.infrastructure.linkState(link);
      const replicatesTo = [replicates(second, first), replicates(first, second)] as const;
      const targets = [first, second].filter((_, end) => replicatesTo[end]).map(({ name }) => name);
      const [one, other] = link?.sites ?? [first, second];
      const card: Card = {
        ...elementCard(ids.link(one.name, other.name), 'link', `${one.name} to ${other.name}`, state),
        detail: targets.length > 0 ? `replicates to ${targets.join(' and ')}` : undefined,
        ...stateDetail(state),
      };
      return { ends: [index, index + 1 + offset], card, replicatesTo };
    }),
  );
}

/** More links are merged. */
const maxCards = 6;

/** Returns the links as cards, for sites that do not fit side by side. */
export function linkCards(links: readonly ShownLink[], input: ViewInput): readonly Card[] {
  const cards = links.map(({ card }) => ({ ...card, detail: joinDetails('link', card.detail) }));
  return mergeAlike(cards, input, { scope: 'links', over: maxCards, keyOf: ({ state }) => state ?? '' }).map(
    ({ id, members, toggle }) => {
      const [first] = members;
      const { kind, state } = first;
      const name = formatCount(members.length, 'link');
      return toggle ? { id, members, toggle, kind, name, state, ...stateDetail(state) } : first;
    },
  );
}

/** The frame of a site. Each column of nodes after the first adds `columnWidth` to `minWidth`. */
interface SiteFrame {
  readonly minWidth: number;
  /** The most columns that it can fill. */
  readonly columns: number;
  readonly columnWidth: number;
  readonly hasRacks: boolean;
  blockOf(width: number): LayoutBlock;
}

/** All sizes are in px. A gap is as wide as fits; only the widest holds the word "replicates". */
const gaps = { min: 26, max: 64 } as const;
const linkHeight = 34;
/** Space above three sites for the link between the outer ones. */
const outerHeight = 18;
const maxSites = 3;

/** Gives the next column to the site with the most rows while it fits, and shares out the rest of the width. */
function widthsOf(sites: readonly SiteFrame[], available: number): readonly number[] {
  const sized = sites.map((site) => ({ site, columns: 1, width: site.minWidth }));
  const spare = (): number => sized.reduce((rest, { width }) => rest - width, available);
  const rowsOf = ({ site, columns }: (typeof sized)[number]): number => Math.ceil(site.columns / columns);
  for (;;) {
    const rows = Math.max(...sized.map(rowsOf));
    const highest = sized.filter((one) => rowsOf(one) === rows);
    if (rows === 1 || highest.reduce((sum, { site }) => sum + site.columnWidth, 0) > spare()) break;
    for (const one of highest) {
      one.columns += 1;
      one.width += one.site.columnWidth;
    }
  }
  const each = spare() / sized.reduce((sum, { columns }) => sum + columns, 0);
  return sized.map(({ columns, width }) => width + Math.floor(columns * each));
}

/** Places a link as a shape that holds its line. `points` lead from its first site to its second. */
function placeLink(canvas: Canvas, { card, replicatesTo }: ShownLink, box: Box, points: readonly Point[]): void {
  const own = points.map(({ x, y }) => ({ x: x - box.x + 0.5, y: y - box.y + 0.5 }));
  const style = card.state === 'up' ? 'link' : 'failed';
  const [toFirst, toSecond] = replicatesTo;
  const arrows = [...(toFirst ? [own.toReversed()] : []), ...(toSecond ? [own] : [])];
  const marks =
    arrows.length > 0
      ? arrows.flatMap((one) => paintLine({ points: one, style, end: 'arrow' }))
      : paintLine({ points: own, style });
  canvas.cards.push({ ...card, ...box, style: 'plain', text: undefined, marks });
}

/** Lays out two or three sites in a row with their links; undefined if there are more, or if they do not fit. */
export function linkedSites(
  sites: readonly SiteFrame[],
  links: readonly ShownLink[],
  width: number,
): LayoutBlock | undefined {
  const count = sites.length - 1;
  const free = sites.reduce((rest, { minWidth }) => rest - minWidth, width);
  if (count < 1 || sites.length > maxSites || free < count * gaps.min) return undefined;
  const gap = Math.min(gaps.max, Math.floor(free / count));
  const widths = widthsOf(sites, width - count * gap);
  const blocks = sites.map((site, index) => site.blockOf(widths[index] ?? 0));
  const above = count > 1 ? outerHeight : 0;
  const height = Math.max(...blocks.map((block) => block.height));
  // The link stays above the roles, whose arrows cross the same gap.
  const linkY = sites.some(({ hasRacks }) => hasRacks) ? 30 : 45;
  const place = (canvas: Canvas, left: number, top: number): void => {
    const y = top + above;
    const leftOf = (index: number): number => widths.slice(0, index).reduce((sum, one) => sum + one + gap, left);
    for (const [index, block] of blocks.entries()) {
      block.place(canvas, leftOf(index), y, height);
      const x = leftOf(index + 1) - gap;
      for (const link of links.filter(({ ends }) => ends[0] === index)) {
        const [color, middle] = [link.card.detailColor ?? 'muted', x + gap / 2];
        if (link.ends[1] === index + 1) {
          const box = { x, y: y + linkY - linkHeight / 2, width: gap, height: linkHeight };
          placeLink(
            canvas,
            link,
            box,
            [x - 1, x + gap].map((end) => ({ x: end, y: y + linkY })),
          );
          canvas.marks.push(label('link', middle, y + linkY - 5, { color, anchor: 'middle' }));
          const word =
            link.card.state === 'down'
              ? 'down'
              : link.replicatesTo.includes(true) && gap === gaps.max
                ? 'replicates'
                : undefined;
          if (word !== undefined) canvas.marks.push(label(word, middle, y + linkY + 14, { color, anchor: 'middle' }));
        } else {
          const [start, end] = [x - 24, leftOf(link.ends[1]) + 24];
          // Lines from the networks cross this link, so only its label is a box.
          const box = { x, y: top - 2, width: gap, height: above + 2 };
          const corners = [
            [start, y - 1],
            [start, top + 2],
            [end, top + 2],
            [end, y - 1],
          ] as const;
          placeLink(
            canvas,
            link,
            box,
            corners.map(([cornerX, cornerY]) => ({ x: cornerX, y: cornerY })),
          );
          canvas.marks.push(label('link', middle, y - 3, { color, anchor: 'middle' }));
        }
      }
    }
  };
  return { width, height: above + height, place };
}
