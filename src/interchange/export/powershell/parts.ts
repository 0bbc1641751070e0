/** What a build script is made of while it is written. */
import type { Declaration } from '../../../language/declaration';
import type { Block } from '../../../language/tree';
import type { Cluster } from '../../../model/cluster';
import { formatList } from '../../../util/text';

/** A script that is being written. */
export interface Script {
  readonly cluster: Cluster;
  /** Hosts of virtual machines, by the key of their group. */
  readonly hosts: ReadonlyMap<string, string>;
  /** What it does not do, in sentences. */
  readonly missing: string[];
}

/** The commands for one element of the design. */
export interface Part {
  readonly element: {
    readonly kind: string;
    readonly name: string;
    readonly block: Block;
    readonly declaration: Declaration;
  };
  readonly lines: readonly string[];
}

/** Leaves out elements with a name that an import has made up: the cluster can have them under another one. */
export function withKnownNames<T extends { readonly name: string }>(
  all: readonly T[],
  isMadeUp: (one: T) => boolean,
  what: string,
  { missing }: Script,
): readonly T[] {
  const names = all.filter(isMadeUp).map(({ name }) => name);
  if (names.length > 0)
    missing.push(
      `${what} with names that an import has made up: ${formatList(names)}. Check the names, and remove assumed.`,
    );
  return all.filter((one) => !isMadeUp(one));
}
