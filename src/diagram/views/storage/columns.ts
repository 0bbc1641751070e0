/** The columns of the Storage view: their widths, and the nodes above them. */

import type { Cluster } from '../../../model/cluster';
import type { ClusterNode } from '../../../model/elements';
import { isPool } from '../../../model/pools';
import { siteOf } from '../../../model/sites';
import { groupBy } from '../../../util/arrays';
import { formatCount } from '../../../util/text';
import { ids } from '../../ids';
import { formatNameRange } from '../../labels';
import { frame, markBlock, row as sideBySide, space, stack, type LayoutBlock } from '../../layout/blocks';
import { detailStyle, wordWidth, type Card } from '../../layout/card';
import { signOfCard } from '../../paint/cards';
import { icon } from '../../paint/icons';
import { label, stroke } from '../../paint/marks';
import { stateGlyph } from '../../paint/states';
import { textWidth } from '../../paint/text';
import { panelInk as ink } from '../../paint/theme';
import { element } from '../../paint/tree';
import { elementCard, hasWorkingPath, ownerAfterFailure, type OwnedDisk } from '../elements';
import { markedState, type ViewInput } from '../input';
import { stateDetail } from '../roles';
import { withEffect } from '../selection';
import type { StorageColumns } from './cells';
import type { DiskGroup, StorageInput } from './ownership';

/** Space between the frame of a storage and its columns. All sizes are in px. */
export const matrixInset = 4;
/** Columns hold names if the names of the roles fit. From `maxNamedColumn` on they do in any case, and long names wrap. */
const minNamedColumn = 125;
const maxNamedColumn = 200;
/** More roles are merged in most cells, so their names do not count. */
const maxSampled = 64;
const minWordsColumn = 104;
const minColumn = 25;
const minWideHead = 138;
/** With more nodes there are no columns, unless each is wide enough for names. */
const maxColumns = 16;

/** Between the boxes of two nodes, where an arrow has to fit. */
export const boxGap = 14;
/** Between the nodes and the first storage. */
export const headGap = 14;

/** Returns the width that boxes need so that no word of a name wraps. */
export function boxWidthOf(groups: readonly DiskGroup[]): number {
  const named = groups
    .slice(0, maxSampled)
    .flatMap(({ role, disks }) => [...(role ? [role.info] : []), ...disks.slice(0, maxSampled)]);
  const widths = named.map(({ id, kind, name }) => wordWidth({ id, kind, name, bold: true }));
  return Math.min(maxNamedColumn, Math.max(minNamedColumn, ...widths));
}

/** Returns a column for each node; undefined if they do not fit, or nothing fits into them. */
export function storageColumnsOf({
  cluster,
  width,
  source,
  ownership: { roles, groups, shared, roots },
}: StorageInput): StorageColumns | undefined {
  const count = cluster.nodes.all.length;
  const each = (width - 2 * matrixInset) / count;
  if (count === 0 || (count > maxColumns && each < minNamedColumn) || each < minColumn) return undefined;
  const hasBoxes = each - boxGap >= boxWidthOf(groups);
  if (!hasBoxes && groups.length > 0 && shared.length + roots.length === 0) return undefined;
  const edges = Array.from({ length: count + 1 }, (_, index) => Math.round(index * each));
  const sample = roles.length > maxSampled ? [] : roles;
  const needed = Math.max(minNamedColumn, ...sample.map(({ info }) => wordWidth(info) + (source.run ? 20 : 12)));
  return {
    edges,
    hasNames: each >= Math.min(needed, maxNamedColumn),
    hasBoxes,
    hasWords: each >= minWordsColumn,
  };
}

/** A node above a narrow column: its name is below its state, and is upright if it is too long. */
function narrowHead(card: Card, width: number, uprightHeight: number, input: ViewInput): LayoutBlock {
  const look = signOfCard({ ...card, state: markedState(card.state, input) });
  const hasIcon = width >= 38;
  const height = uprightHeight > 0 ? uprightHeight + 32 : 44;
  const style = { color: 'text', bold: true } as const;
  const name =
    uprightHeight > 0
      ? element('g', { transform: `translate(${width / 2 + 4} ${height - 6}) rotate(-90)` }, [
          label(card.name, 0, 0, style),
        ])
      : label(card.name, width / 2, 36, { ...style, anchor: 'middle' });
  const marks = [
    ...(hasIcon ? [icon('node', width / 2 - (look ? 17 : 8), 5, 'text', ink)] : []),
    ...(look ? [stateGlyph(look, width / 2 + (hasIcon ? 2 : -7), 6, ink)] : []),
    name,
  ];
  return {
    width,
    height,
    place: (canvas, x, y) => canvas.cards.push({ ...card, x, y, width, height, text: undefined, marks }),
  };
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

function describeOwned(disks: readonly OwnedDisk[] = []): string {
  if (disks.length === 0) return 'no disk';
  return disks.length === 1 ? formatNameRange(disks) : formatCount(disks.length, 'disk');
}

/** The nodes above their columns. `hasLines`: with their paths to the storage below. */
export function columnHeads(
  { edges, hasNames, hasBoxes }: StorageColumns,
  hasLines: boolean,
  input: StorageInput,
): LayoutBlock {
  const { cluster } = input;
  const owned = groupBy(input.ownership.disks, ({ owner, from }) => (input.afterFailure && from) ?? owner);
  const ownedAfter = groupBy(input.ownership.disks, (disk) => ownerAfterFailure(disk, input));
  const gap = hasBoxes ? boxGap : hasNames ? 8 : 2;
  const cardOf = (node: ClusterNode): Card => {
    const state = input.nodeState(node);
    const drawn = describeOwned(owned.get(node.name));
    const after = describeOwned(ownedAfter.get(node.name));
    // A preview leaves the boxes of disks below their former owner.
    const detail = after === drawn ? `owns ${drawn}` : `then ${after}`;
    return {
      ...elementCard(ids.node(node.name), 'node', node.name, state),
      detail,
      detailPlace: 'below',
      style: 'frame',
      ...stateDetail(state),
    };
  };
  const cards = cluster.nodes.all.map((node) => withEffect(cardOf(node), input));
  const narrowest = (edges[1] ?? 0) - gap - 1;
  const longest = Math.ceil(Math.max(...cards.map(({ name }) => textWidth(name, { ...detailStyle, bold: true }))));
  const isWide = (hasNames || hasBoxes) && (narrowest >= minWideHead || longest > narrowest - 4);
  const heads = cards.map((card, index) => {
    const width = (edges[index + 1] ?? 0) - (edges[index] ?? 0) - gap;
    return isWide
      ? frame(card, width, space(0, 0))
      : narrowHead(card, width, longest > narrowest - 2 ? longest : 0, input);
  });
  const all = sideBySide(heads, gap);
  // With several storages, a line to the first would say nothing about the others.
  const [storage, second] = cluster.storages.all;
  const nodes: LayoutBlock = {
    width: input.width,
    height: all.height + headGap,
    place: (canvas, left, y) => {
      all.place(canvas, left + matrixInset + gap / 2, y);
      if (!hasLines || !storage || second) return;
      for (const [index, node] of cluster.nodes.all.entries()) {
        const x = left + matrixInset + Math.round(((edges[index] ?? 0) + (edges[index + 1] ?? 0)) / 2);
        const style = hasWorkingPath(node, storage, input) && input.nodeState(node) !== 'down' ? 'link' : 'broken';
        canvas.lines.push({
          points: [
            { x, y: y + all.height - 1 },
            { x, y: y + all.height + headGap },
          ],
          style,
        });
      }
    },
  };
  return stack([locationLabels(edges, input), nodes], 0);
}
