/** The parts of a build script, and its state while it is written. */
import type { Declaration } from '../../../language/declaration';
import type { Block } from '../../../language/tree';
import type { Cluster } from '../../../model/cluster';
import { formatList } from '../../../util/text';

/** A script that is being written. */
export interface ScriptContext {
  readonly cluster: Cluster;
  /** Hosts of virtual machines, by the key of their group. */
  readonly hosts: ReadonlyMap<string, string>;
  /** Sentences about the work that the script leaves to the administrator. */
  readonly missing: string[];
}

/** The commands for one element of the design. */
export interface ScriptPart {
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
  { missing }: ScriptContext,
): readonly T[] {
  const names = all.filter(isMadeUp).map(({ name }) => name);
  if (names.length > 0)
    missing.push(
      `${what} with names that an import has made up: ${formatList(names)}. Check the names, and remove assumed.`,
    );
  return all.filter((one) => !isMadeUp(one));
}
