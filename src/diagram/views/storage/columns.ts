/** The columns of the Storage view, one for each node. Sizes are in px. */

import { detailStyle, nameWidth, wordWidth } from '../../layout/card';
import { textWidth } from '../../paint/text';
import type { DiskGroup, StorageInput } from './ownership';

/** Space between the frame of a storage and its columns. */
export const matrixInset = 4;
/** Between the boxes of two nodes, where an arrow has to fit. */
export const boxGap = 14;
/** Between the cards of two nodes that have no icons. */
export const narrowGap = 2;
/** A box has to fit the names of its role and disks. From `maxBox` on it does in any case, and long names wrap. */
const minBox = 108;
const maxBox = 200;
/** More boxes are merged in most columns, so their names do not count. */
const maxSampled = 64;
/** From this width on, the card of a node has an icon, and its text wraps. */
const minWideHead = 138;
const minWordsColumn = 104;
const minColumn = 25;
/** With more nodes there are no columns, unless each is wide enough for words. */
const maxColumns = 16;

export interface StorageColumns {
  /** The x of their borders, counted from the left of a row. */
  readonly edges: readonly number[];
  /** Of the narrowest. */
  readonly width: number;
  /** Whether the boxes of roles fit. */
  readonly hasBoxes: boolean;
  /** Whether a few words fit. */
  readonly hasWords: boolean;
  readonly hasWideHeads: boolean;
}

/** Returns the width that boxes need so that no word of a name wraps. */
function boxWidthOf(groups: readonly DiskGroup[]): number {
  const named = groups
    .slice(0, maxSampled)
    .flatMap(({ role, disks }) => [...(role ? [role.info] : []), ...disks.slice(0, maxSampled)]);
  const widths = named.map(({ id, kind, name }) => wordWidth({ id, kind, name, bold: true }));
  return Math.min(maxBox, Math.max(minBox, ...widths));
}

/** Returns a column for each node; undefined if they do not fit. */
export function storageColumnsOf({ cluster, width, ownership }: StorageInput): StorageColumns | undefined {
  const count = cluster.nodes.all.length;
  const each = (width - 2 * matrixInset) / count;
  if (count === 0 || each < (count > maxColumns ? minWordsColumn : minColumn)) return undefined;
  return {
    edges: Array.from({ length: count + 1 }, (_, index) => Math.round(index * each)),
    width: Math.floor(each),
    hasBoxes: each - boxGap >= boxWidthOf(ownership.groups),
    hasWords: each >= minWordsColumn,
    hasWideHeads: each - boxGap >= minWideHead,
  };
}

/** Whether the name of a node fits on one line above its column. */
export function fitsHead(name: string, { width, hasWideHeads }: StorageColumns): boolean {
  if (hasWideHeads) return nameWidth({ id: '', kind: 'node', name, style: 'frame' }) <= width - boxGap;
  return textWidth(name, { ...detailStyle, bold: true }) <= width - 2 * narrowGap;
}
