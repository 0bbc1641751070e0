/** Where the names of nodes and roles do not fit, a view leaves out the prefix that they share, and says so once. */

import type { Cluster } from '../../model/cluster';
import { memoize } from '../../util/memoize';
import { soleMachineOf } from '../ids';
import type { LayoutBlock } from '../layout/blocks';
import type { Card } from '../layout/card';
import { legend } from '../layout/legend';
import { someNames } from './image-names';
import type { ViewInput } from './input';
import { roleElementsOf } from './roles';

const minPrefixLength = 3;
/** The note names this many of the names that keep their whole text. */
const maxExceptions = 6;
/** A longer prefix is better than a shorter one, unless it loses more than this share of the names. */
const toleratedLoss = 0.05;

/** A prefix ends with a separator or, if it has none, where the names begin to differ. A number alone is not a name. */
function countNamesWith(prefix: string, names: readonly string[]): number {
  const initials = names.filter((name) => name.startsWith(prefix)).map((name) => name.charAt(prefix.length));
  const letters = initials.filter((initial) => /\p{L}/u.test(initial));
  const isBoundary = /[-_. ]/.test(prefix) ? /[-_. ]$/.test(prefix) : new Set(letters).size > 1;
  return isBoundary ? letters.length : 0;
}

export function withoutPrefix(name: string, prefix = ''): string {
  const rest = name.slice(prefix.length);
  return name.startsWith(prefix) && /\p{L}/u.test(rest) ? rest : name;
}

function countDistinct(names: readonly string[]): number {
  return new Set(names.map((name) => name.toLowerCase())).size;
}

/** Returns a prefix of most of `names`, without which all of `all` still differ; undefined if there is none. */
export function sharedPrefix(names: readonly string[], all = names): string | undefined {
  // If most names have a prefix, the one in the middle has it too.
  const median = names.toSorted()[Math.floor(names.length / 2)] ?? '';
  const candidates = Array.from({ length: median.length }, (_, length) => median.slice(0, length))
    .filter((prefix) => prefix.length >= minPrefixLength)
    .map((prefix) => ({ prefix, count: countNamesWith(prefix, names) }))
    .filter(({ count }) => count > Math.max(1, names.length / 2));
  const highestCount = Math.max(...candidates.map(({ count }) => count));
  const keepsNamesApart = (prefix: string): boolean =>
    countDistinct(all.map((name) => withoutPrefix(name, prefix))) === countDistinct(all);
  return candidates.findLast(
    ({ prefix, count }) => count >= highestCount * (1 - toleratedLoss) && keepsNamesApart(prefix),
  )?.prefix;
}

function namedElementsOf(cluster: Cluster) {
  const guestRoles = cluster.guestClusters.all.flatMap(({ groups }) => groups);
  const roles = [...roleElementsOf(cluster), ...guestRoles].map((role) =>
    role.kind === 'group' ? (soleMachineOf(role) ?? role) : role,
  );
  return { node: cluster.nodes.all, role: roles };
}

/** Returns the prefix of the nodes and roles, or else that of the nodes alone. It is the same in all views. */
export const prefixOfDesign = memoize((cluster: Cluster): string | undefined => {
  const { node, role } = namedElementsOf(cluster);
  const names = [...node, ...role].map(({ name }) => name);
  return sharedPrefix(names) ?? sharedPrefix(names.slice(0, node.length), names);
});

/** Leaves the prefix out of the card of a node or role, or out of the names that a merged card lists. */
export function abbreviated(card: Card, { omittedPrefix }: Pick<ViewInput, 'omittedPrefix'>): Card {
  if (omittedPrefix === undefined) return card;
  const shorten = (name: string): string => withoutPrefix(name, omittedPrefix);
  if (card.toggle) return { ...card, list: card.list && { ...card.list, shorten } };
  return { ...card, name: shorten(card.name), wholeName: card.name };
}

/** Says which prefix is left out of the names of some kinds, and which names never had it. */
export function prefixNote(kinds: readonly ('node' | 'role')[], input: ViewInput): LayoutBlock | undefined {
  const { omittedPrefix: prefix, cluster, width } = input;
  if (prefix === undefined) return undefined;
  const elements = namedElementsOf(cluster);
  const isWhole = ({ name }: { readonly name: string }): boolean => withoutPrefix(name, prefix) === name;
  const shortened = kinds.filter((kind) => !elements[kind].every(isWhole));
  const others = shortened.flatMap((kind) => [...elements[kind]].filter(isWhole));
  const exceptions = others.length > 0 ? `, except for ${someNames(others, 'name', input, maxExceptions)}` : '';
  return legend([{ text: `All ${shortened.join(' and ')} names begin with “${prefix}”${exceptions}.` }], width);
}
