/** Merges elements that are alike into one card, and unfolds such cards again. All views use it. */

import { groupBy } from '../../util/arrays';
import type { Shape } from '../diagram';
import type { ViewInput } from '../views/input';

/** One card: a single element, or several with a `toggle`. An unfolded entry is followed by those of its members. */
export interface MergedEntry<T> {
  readonly id: string;
  readonly members: readonly [T, ...T[]];
  readonly toggle: Shape['toggle'];
}

/** Decides which elements share a card. */
interface MergeRule<T> {
  /** Distinguishes the ids of merged cards from those elsewhere in the diagram. */
  readonly scope: string;
  /** Up to this many elements are not merged. */
  readonly over: number;
  /** Elements with the same key are alike. */
  readonly keyOf: (item: T) => string;
  /**
   * Keys that split the cards further, from fine to coarse. The first that gives at most `maxCards` is added to
   * `keyOf`.
   */
  readonly finer?: readonly ((item: T) => string)[];
  readonly maxCards?: number;
  /** Elements that keep their own card, as selected and found ones do. */
  readonly keep?: (item: T) => boolean;
}

/** A larger card unfolds into parts of `partSize`, so that one click never adds thousands of cards. */
const maxUnfolded = 150;
const partSize = 100;

/** Returns the entry of an element that has a card of its own. */
export function single<T extends { readonly id: string }>(item: T): MergedEntry<T> {
  return { id: item.id, members: [item], toggle: undefined };
}

function entriesOf<T extends { readonly id: string }>(
  id: string,
  members: MergedEntry<T>['members'],
  unfolded: ReadonlySet<string>,
): readonly MergedEntry<T>[] {
  if (members.length === 1) return members.map(single);
  const head = { id, members, toggle: { id, unfolded: unfolded.has(id) } };
  if (!head.toggle.unfolded) return [head];
  if (members.length <= maxUnfolded) return [head, ...members.map(single)];
  let index = 0;
  const parts = groupBy(members, () => Math.floor(index++ / Math.max(partSize, Math.ceil(members.length / partSize))));
  return [head, ...[...parts].flatMap(([part, some]) => entriesOf(`${id}/${part}`, some, unfolded))];
}

/** Returns the cards for elements, in the order of their first members. */
export function mergeAlike<T extends { readonly id: string }>(
  items: readonly T[],
  { options, unfolded, pinned }: ViewInput,
  { scope, over, keyOf, finer = [], maxCards = Infinity, keep }: MergeRule<T>,
): readonly MergedEntry<T>[] {
  if (items.length <= over || options.unmerged === true) return items.map(single);
  const isKept = (item: T): boolean => pinned.has(item.id) || keep?.(item) === true;
  const isCoarseEnough = (finerKey: (item: T) => string): boolean => {
    const keys = new Set<string>();
    return items.every((item) => keys.add(`${keyOf(item)}/${finerKey(item)}`).size <= maxCards);
  };
  const finerKey = finer.find(isCoarseEnough);
  const groups = groupBy(items, (item) =>
    isKept(item) ? item : finerKey ? `${keyOf(item)}/${finerKey(item)}` : keyOf(item),
  );
  return [...groups].flatMap(([key, members]) =>
    typeof key === 'string' ? entriesOf(`merged:${scope}/${key}`, members, unfolded) : [single(key)],
  );
}
