/** One difference between a list and a design, with what applies it. */

import { bytesIn } from '../../checks/edits/templates';
import { keyOf, nameIn } from '../../interchange/import/inventory/targets';
import { sizeUnits } from '../../language/schema/units';
import type { Design } from '../../model/design';
import type { VirtualMachine } from '../../model/elements';
import type { RowChange } from '../../protocol/machine-table';
import type { ListedMachine, UpdateChange } from '../../protocol/update';
import { memoize } from '../../util/memoize';
import { formatNumber } from '../../util/text';
import { writtenSize } from '../machine-table/changes';
import { roundedMb } from '../machine-table/columns';
import type { Membership } from './applications';

/** `index` counts the virtual hard disks, and then the pass-through disks. A change without one adds a disk, and 0 bytes remove it. */
export interface DiskChange {
  readonly index: number | undefined;
  readonly bytes: number;
}

/** A change with what applies it: texts for cells, a disk, the storage in use, or applications to join or leave. */
export interface Difference extends UpdateChange {
  readonly machine?: VirtualMachine;
  readonly texts?: RowChange['texts'];
  readonly disk?: DiskChange;
  /** In bytes. */
  readonly usedStorage?: number;
  readonly memberships?: readonly Membership[];
  /** The columns of a new virtual machine that the update fills in: the usual size, or the volume or node that the design lacks. */
  readonly madeUp?: readonly { readonly key: string; readonly value: string }[];
  /** Set for one of the rows that have the same name. */
  readonly isRepeated?: true;
}

export type Details = Partial<Difference>;

/**
 * Only changes that are known to be safe are selected at first: new and started virtual machines, larger sizes, stricter tiers and joining
 * an application. `part` tells apart the changes of one setting.
 */
export function difference(
  kind: Difference['kind'],
  name: string,
  details: Details,
  part: string | number = '',
): Difference {
  const { setting = '', problem, isPreselected = false } = details;
  return {
    id: [kind, keyOf(name), setting, part].join('\n'),
    kind,
    name,
    setting,
    inDesign: '',
    inList: '',
    note: '',
    ...details,
    isPreselected: isPreselected && !problem,
  };
}

/** Returns the cells that state something: `n/a` does not. */
export function statedIn(texts: ListedMachine['texts'] = {}): ListedMachine['texts'] {
  return Object.fromEntries(Object.entries(texts).flatMap(([key, text]) => nameIn(text).map((name) => [key, name])));
}

export function formatSize(bytes: number): string {
  const mb = roundedMb(bytes);
  const gb = Number((bytes / sizeUnits.GB).toFixed(2));
  return roundedMb(gb * sizeUnits.GB) === mb ? `${formatNumber(gb)} GB` : `${formatNumber(mb)} MB`;
}

/** Designs repeat a few sizes thousands of times. */
const sizesOf = memoize<Design, Map<string, number>>(() => new Map());

/** Returns the bytes in a cell; 0 if it cannot be read. */
export function bytesOfCell(design: Design, key: string, text = ''): number {
  const sizes = sizesOf(design);
  const bytes = sizes.get(`${key} ${text}`) ?? bytesIn(writtenSize(design, key, text));
  sizes.set(`${key} ${text}`, bytes);
  return bytes;
}

/** `from` and `to` are bytes, or else counts. */
export function resized(from: number | undefined, to: number, format = formatSize): Details {
  const isSmaller = from !== undefined && to < from;
  return {
    inDesign: from === undefined ? '' : format(from),
    inList: format(to),
    note: isSmaller ? 'smaller' : '',
    isPreselected: !isSmaller,
  };
}

/** Returns `8 GB, 2 processors, 100 GB`. */
export function formatSizes(design: Design, texts: ListedMachine['texts']): string {
  const [memory, storage] = ['memory', 'storage'].map((key) => bytesOfCell(design, key, texts[key]));
  const count = texts['processors'];
  const processors = count && `${count} processor${count === '1' ? '' : 's'}`;
  return [memory && formatSize(memory), processors, storage && formatSize(storage)].filter(Boolean).join(', ');
}
