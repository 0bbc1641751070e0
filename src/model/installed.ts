/** The features and updates that are installed on a node. */

import type { DeclaredNode } from './elements';

/** Lists of installed components. If such a list is missing, everything is assumed to be installed. */
export type Installed = 'features' | 'updates';

function normal(text: string): string {
  return text.toLowerCase().replaceAll(/[\s_-]/g, '');
}

/**
 * Checks whether two features or updates are the same, ignoring case and punctuation: `hyper_v` and `Hyper-V`,
 * `KB950050` and `kb 950050`.
 */
export function isSameInstalled(one: string, other: string): boolean {
  return normal(one) === normal(other);
}

/** Checks whether a node has a list of installed components that does not contain the item. */
export function lacksInstalled({ values }: Pick<DeclaredNode, 'values'>, list: Installed, item: string): boolean {
  return values[list] !== undefined && !values[list].some((one) => isSameInstalled(one, item));
}
