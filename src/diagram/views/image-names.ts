/** Nothing unfolds in a saved image, so it names everything in a design of usual size, and only counts in a larger one. */

import { formatCount, formatList, formatSome } from '../../util/text';
import { formatNameRange, isNameRange } from '../labels';
import type { Card } from '../layout/card';
import type { ViewInput } from './input';
import { roleElementsOf } from './roles';

export const maxRolesInImage = 100;

type Named = readonly { readonly name: string }[];

/** Returns an input that merges nothing if it is for an image that names everything. */
export function withImageNames(input: ViewInput): ViewInput {
  const { options, cluster } = input;
  const namesAll = options.isImage === true && !options.isSummary && roleElementsOf(cluster).length <= maxRolesInImage;
  return namesAll ? { ...input, options: { ...options, unmerged: true } } : input;
}

/** Returns the names behind a count, such as "CSV1 to CSV8". */
export function namesBehindCount(items: Named, { options }: ViewInput): string | undefined {
  if (options.isImage !== true || items.length <= 2) return formatNameRange(items);
  if (options.unmerged === true) return items.map(({ name }) => name).join(', ');
  return isNameRange(items) ? formatNameRange(items) : undefined;
}

/** Returns names for a sentence, such as "A, B and 3 more". */
export function someNames(items: Named, noun: string, { options }: ViewInput, maxNames = 2): string {
  const names = items.map(({ name }) => name);
  if (options.isImage !== true || names.length <= maxNames + 1) return formatSome(names, maxNames);
  return options.unmerged === true ? formatList(names) : formatCount(names.length, noun);
}

/** Takes the list of names from a merged card in an image. */
export function countedInImage(card: Card, { options }: ViewInput): Card {
  return options.isImage === true ? { ...card, list: undefined } : card;
}
