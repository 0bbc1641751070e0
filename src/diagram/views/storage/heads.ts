/** The nodes above the columns of the Storage view, with their sites or racks. Sizes are in px. */

import type { Cluster } from '../../../model/cluster';
import { isPool } from '../../../model/pools';
import { siteOf } from '../../../model/sites';
import { groupBy } from '../../../util/arrays';
import { formatCount } from '../../../util/text';
import { ids } from '../../ids';
import { formatNameRange } from '../../labels';
import { frame, markBlock, row as sideBySide, space, stack, type LayoutBlock } from '../../layout/blocks';
import { detailStyle, lineHeight, type Card } from '../../layout/card';
import { signOfCard } from '../../paint/cards';
import { label, stroke } from '../../paint/marks';
import { stateGlyph } from '../../paint/states';
import { textWidth, wrapName } from '../../paint/text';
import { panelInk as ink } from '../../paint/theme';
import { element, type Tree } from '../../paint/tree';
import { abbreviated } from '../abbreviation';
import { elementCard, ownerAfterFailure, type OwnedDisk } from '../elements';
import { markedState, type ViewInput } from '../input';
import { stateDetail } from '../roles';
import { withEffect } from '../selection';
import { ownerFrame } from './cells';
import { boxGap, matrixInset, narrowGap, type StorageColumns } from './columns';
import type { Matrix } from './matrix';
import type { StorageInput } from './ownership';

/** A narrower node does not break its name into two lines. */
const minWrappingHead = 70;
const glyphWidth = 16;
const nameStyle = { ...detailStyle, bold: true } as const;

/** A node, and the disks that it owns. */
interface Head {
  readonly card: Card;
  readonly count: number;
  /** The wordings of its detail, the longest first. */
  readonly details: readonly string[];
}

function describeOwned(disks: readonly OwnedDisk[] = []): string {
  if (disks.length === 0) return 'no disk';
  return disks.length === 1 ? formatNameRange(disks) : formatCount(disks.length, 'disk');
}

function headsOf(input: StorageInput): readonly Head[] {
  const { disks } = input.ownership;
  const owned = groupBy(disks, ({ owner, from }) => (input.afterFailure && from) ?? owner);
  const ownedAfter = groupBy(disks, (disk) => ownerAfterFailure(disk, input));
  return input.cluster.nodes.all.map((node) => {
    const state = input.nodeState(node);
    const after = describeOwned(ownedAfter.get(node.name));
    const count = ownedAfter.get(node.name)?.length ?? 0;
    // A preview leaves the disks of a role with their former owner.
    const verb = after === describeOwned(owned.get(node.name)) ? 'owns' : 'then';
    const plain: Card = {
      ...elementCard(ids.node(node.name), 'node', node.name, state),
      detail: `${verb} ${after}`,
      detailPlace: 'below',
      style: 'frame',
    };
    const card = abbreviated(withEffect({ ...plain, ...stateDetail(state) }, input), input);
    const counted = count === 0 ? after : formatCount(count, 'disk');
    const shorter = card.detail === plain.detail ? [`${verb} ${counted}`, counted] : [];
    return { card, count, details: [card.detail ?? '', ...shorter] };
  });
}

/** Draws a number of disks around a point, in the frame of an owner. */
function ownedCount(count: number, x: number, y: number): Tree {
  const text = String(count);
  const width = Math.max(16, Math.ceil(textWidth(text, detailStyle)) + 3);
  return element('g', {}, [
    ownerFrame(Math.round(x - width / 2), y - 7, width, 14),
    label(text, x, y + 4, { color: 'text', anchor: 'middle' }),
  ]);
}

/** Below a name: the glyph of the node and the longest wording that fits, or else one of them, or the number of its disks. */
function paintHeadDetail({ card, count, details }: Head, width: number, y: number, matrix: Matrix): readonly Tree[] {
  const look = signOfCard({ ...card, state: markedState(card.state, matrix.input) });
  const signWidth = look ? glyphWidth : 0;
  const words = details.find((text) => signWidth + textWidth(text, detailStyle) <= width - 4);
  if (words !== undefined) {
    const left = (width - signWidth - textWidth(words, detailStyle)) / 2;
    const text = label(words, (width + signWidth) / 2, y + 4, { color: card.detailColor ?? 'muted', anchor: 'middle' });
    return look ? [stateGlyph(look, Math.round(left), y - 7, ink), text] : [text];
  }
  if (look && look.glyph !== 'online') {
    const sign = (x: number, middle: number): Tree => stateGlyph(look, x - 7, middle - 7, ink);
    if (!card.effect) matrix.signs.set(look.word, { text: look.word, sign });
    return [sign(width / 2, y)];
  }
  if (count === 0 || textWidth(String(count), detailStyle) > width) return [];
  const text = 'disks that a node owns';
  matrix.signs.set(text, { text, sign: (x, middle) => ownedCount(2, x, middle) });
  return [ownedCount(count, width / 2, y)];
}

/** Returns the lines of each name; undefined if a name only fits upright. */
function nameLinesOf(heads: readonly Head[], width: number): readonly (readonly string[])[] | undefined {
  const maxLines = width >= minWrappingHead ? 2 : 1;
  const names = heads.map(({ card }) => wrapName(card.name, width - 2, nameStyle));
  return names.every(({ length }) => length <= maxLines) ? names : undefined;
}

function narrowHeads(heads: readonly Head[], widths: readonly number[], matrix: Matrix): readonly LayoutBlock[] {
  const names = nameLinesOf(heads, Math.min(...widths));
  const nameHeight = names
    ? Math.max(...names.map(({ length }) => length)) * lineHeight
    : Math.ceil(Math.max(...heads.map(({ card }) => textWidth(card.name, nameStyle)))) + 2;
  const height = nameHeight + lineHeight + 9;
  const style = { color: 'text', bold: true } as const;
  return heads.map((head, index) => {
    const { card } = head;
    const width = widths[index] ?? 0;
    const upright = { transform: `translate(${width / 2 + 4} ${nameHeight + 2}) rotate(-90)` };
    const name = names?.[index]?.map((line, at) =>
      label(line, width / 2, 14 + at * lineHeight, { ...style, anchor: 'middle' }),
    ) ?? [element('g', upright, [label(card.name, 0, 0, style)])];
    const marks = [...name, ...paintHeadDetail(head, width, height - 11, matrix)];
    const place: LayoutBlock['place'] = (canvas, x, y) =>
      canvas.cards.push({ ...card, x, y, width, height, text: undefined, marks });
    return { width, height, place };
  });
}

/** Returns the name of the site of each node. Within one site, the racks matter to a pool. */
function locationNames(cluster: Cluster): readonly string[] {
  const sites = cluster.nodes.all.map((node) => cluster.sites.get(siteOf(cluster, node))?.name ?? 'no site');
  if (new Set(sites).size > 1 || !cluster.storages.all.some(isPool)) return sites;
  return cluster.nodes.all.map(({ values }) => cluster.racks.get(values.rack?.key)?.name ?? 'no rack');
}

/** Names the sites or racks above the columns of their nodes; undefined if there are not several, or if a name does not fit. */
function locationLabels(edges: readonly number[], { cluster, width }: ViewInput): LayoutBlock | undefined {
  const names = locationNames(cluster);
  const starts = [...names.keys()].filter((index) => index === 0 || names[index] !== names[index - 1]);
  const spans = starts.map((start, index) => ({
    name: names[start] ?? '',
    left: matrixInset + (edges[start] ?? 0) + 3,
    right: matrixInset + (edges[starts[index + 1] ?? names.length] ?? 0) - 3,
  }));
  const fits = spans.every(({ name, left, right }) => textWidth(name, { ...detailStyle, bold: true }) <= right - left);
  if (spans.length < 2 || !fits) return undefined;
  return markBlock(width, 22, (x, y) =>
    spans.flatMap(({ name, left, right }) => [
      label(name, x + (left + right) / 2, y + 10, { anchor: 'middle', bold: true }),
      stroke(`M${x + left + 0.5} ${y + 19}v-3.5H${x + right - 0.5}v3.5`, 'edge'),
    ]),
  );
}

/** The nodes above their columns. */
export function columnHeads({ edges, hasWideHeads }: StorageColumns, matrix: Matrix): LayoutBlock {
  const { input } = matrix;
  const heads = headsOf(input);
  const gap = hasWideHeads ? boxGap : narrowGap;
  const widths = heads.map((_, index) => (edges[index + 1] ?? 0) - (edges[index] ?? 0) - gap);
  const blocks = hasWideHeads
    ? heads.map(({ card }, index) => frame(card, widths[index] ?? 0, space(0, 0)))
    : narrowHeads(heads, widths, matrix);
  const nodes = sideBySide([space(matrixInset + gap / 2, 0), sideBySide(blocks, gap)], 0);
  return stack([locationLabels(edges, input), nodes], 0);
}
