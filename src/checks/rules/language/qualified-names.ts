/** Finds the declared element behind a name with a domain or a path, such as `HV01.example.com` or `EXAMPLE\HV01`. */

import { isSameComputer, shortNameOf } from '../../../model/computer-names';
import { distinct, groupBy } from '../../../util/arrays';
import { memoize } from '../../../util/memoize';
import type { NameSpelling } from '../../queries/names';

/** The elements whose names people write with a domain. */
const computers: ReadonlySet<string> = new Set([
  'node',
  'server',
  'virtual_machine',
  'group',
  'guest_cluster',
  'storage',
  'switch',
]);

const nameInDns = /^[\w-]+(?:\.[a-z][\w-]*)+\.?$/i;

/** Returns a name without its DNS domain, in its own case. */
export function withoutDomain(name: string): string {
  return nameInDns.test(name) ? name.slice(0, shortNameOf(name).length) : name;
}

/** Returns a name without the path or Windows domain before it, and without the `$` of a computer account. */
function lastPart(name: string): string {
  return name.replace(/^.*[\\/]/, '').replace(/\$$/, '');
}

/** The declared names that a name can stand for. */
interface QualifiedMatch {
  readonly names: readonly string[];
  /** Whether it cannot be the name of another element. */
  readonly isCertain: boolean;
  /** Whether it contains the name of a declared computer, which must not be declared again. */
  readonly isDeclared: boolean;
}

function shortKeyOf(name: string): string {
  return withoutDomain(name).toLowerCase();
}

const byShortKey = memoize((declared: readonly NameSpelling[]) => groupBy(declared, ({ name }) => shortKeyOf(name)));

/** Returns the elements whose name differs from `written` only in what qualifies it; undefined if there are none. */
export function matchQualifiedName(
  written: string,
  namespaces: readonly (readonly NameSpelling[])[],
  isAllowed: (element: NameSpelling) => boolean,
): QualifiedMatch | undefined {
  const named = (key: string): readonly NameSpelling[] =>
    namespaces.flatMap((declared) => byShortKey(declared).get(key) ?? []).filter(isAllowed);
  const name = lastPart(written);
  const alike = named(shortKeyOf(name));
  const same = alike.filter((other) => computers.has(other.kind) && isSameComputer(name, other.name));
  // Any part can be the name: `node.HV01`, `SQL01\INSTANCE`.
  const parts = written.toLowerCase().split(/\s*[\\/.:@]\s*/);
  if (same.length > 0) {
    const others = parts.filter((part) => part !== shortKeyOf(name)).flatMap(named);
    return { names: namesOf([...same, ...others]), isCertain: others.length === 0, isDeclared: true };
  }
  const inParts = parts.length > 1 ? parts.flatMap((part) => named(part).filter(({ key }) => key === part)) : [];
  const names = namesOf([...alike, ...inParts]);
  const isDeclared = inParts.some(({ kind }) => computers.has(kind));
  return names.length > 0 ? { names, isCertain: false, isDeclared } : undefined;
}

function namesOf(declared: readonly NameSpelling[]): readonly string[] {
  return distinct(declared.map(({ name }) => name));
}
