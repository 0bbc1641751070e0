/** The arrows between the storages of the Storage view: which disks are replicated, and in which direction. */

import type { Storage } from '../../../model/elements';
import { groupBy } from '../../../util/arrays';
import { formatList } from '../../../util/text';
import { stack, type LayoutBlock } from '../../layout/blocks';
import { detailStyle } from '../../layout/card';
import { label } from '../../paint/marks';
import { wrapText } from '../../paint/text';
import { countDisks, type OwnedDisk } from '../elements';
import type { ViewInput } from '../input';
import { diskReplication, type Replication } from '../replication';

/** All sizes are in px. */
const arrowX = 18;
const textX = 34;
const lineHeight = 16;
/** More disks are counted. */
const maxNamed = 3;

type DiskReplication = Replication<Storage> & { readonly disk: OwnedDisk };

function arrowBlock(
  alike: readonly [DiskReplication, ...DiskReplication[]],
  isUp: boolean,
  width: number,
): LayoutBlock {
  const [{ from, to, isStopped }] = alike;
  const disks = alike.map(({ disk }) => disk);
  const names = disks.length > maxNamed ? countDisks(disks) : formatList(disks.map(({ name }) => name));
  const text = isStopped
    ? `The replication of ${names} from ${from.name} to ${to.name} has stopped`
    : `${from.name} replicates ${names} to ${to.name}`;
  const lines = wrapText(text, width - textX, detailStyle);
  const height = lines.length * lineHeight + 4;
  return {
    width,
    height,
    place: (canvas, x, y) => {
      const color = isStopped ? 'failed' : 'text';
      canvas.marks.push(...lines.map((one, index) => label(one, x + textX, y + 14 + index * lineHeight, { color })));
      const ends = [y - 1, y + height].map((at) => ({ x: x + arrowX, y: at }));
      canvas.lines.push({ points: isUp ? ends.reverse() : ends, style: isStopped ? 'failed' : 'link', end: 'arrow' });
    },
  };
}

/** Returns the arrows by the storage below which they are drawn: the upper one of each pair in `all`. */
export function replicationArrows(
  disks: readonly OwnedDisk[],
  all: readonly (Storage | undefined)[],
  input: ViewInput,
): ReadonlyMap<Storage, LayoutBlock> {
  const replications = disks
    .filter(({ disk }) => disk.replica)
    .flatMap((disk) => {
      const replication = diskReplication(disk.disk, input);
      return replication ? [{ ...replication, disk }] : [];
    });
  const pointsUp = ({ from, to }: DiskReplication): boolean => all.indexOf(to) < all.indexOf(from);
  const byUpper = groupBy(replications, (one) => (pointsUp(one) ? one.to : one.from));
  return new Map(
    [...byUpper].map(([upper, some]) => {
      const pairs = groupBy(some, ({ from, to, isStopped }) => [from.key, to.key, isStopped].join('\n'));
      const arrows = [...pairs.values()].map((alike) => arrowBlock(alike, pointsUp(alike[0]), input.width));
      return [upper, stack(arrows, 10)];
    }),
  );
}
