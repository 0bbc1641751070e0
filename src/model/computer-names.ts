/** Decides when two names mean one computer, such as `FILER` and `filer.example.com`. Case is ignored. */

import { append, unique } from '../util/arrays';

/** Returns a name in lower case and without its domain. An IP address has no domain. */
export function shortNameOf(name: string): string {
  const key = name.toLowerCase();
  const dot = key.indexOf('.');
  return dot <= 0 || /^[\d.]+$/.test(key) ? key : key.slice(0, dot);
}

export function hasDomain(name: string): boolean {
  return shortNameOf(name) !== name.toLowerCase();
}

/** Checks whether two names are equal, or one is the other without its domain. */
export function isSameComputer(left: string, right: string): boolean {
  const leftKey = left.toLowerCase();
  const rightKey = right.toLowerCase();
  return leftKey === rightKey || leftKey === shortNameOf(right) || rightKey === shortNameOf(left);
}

/** Returns the one of some names that a name means. An exact match wins. Otherwise, only one of them may fit. */
export function matchComputer(name: string, names: readonly string[]): string | undefined {
  const fitting = names.filter((other) => isSameComputer(name, other));
  const exact = fitting.find((other) => other.toLowerCase() === name.toLowerCase());
  const [only, second] = unique(fitting, (other) => other.toLowerCase());
  return exact ?? (second === undefined ? only : undefined);
}

/** Returns a name with its domain, if other names give it exactly one. */
export function fullNameOf(name: string, names: readonly string[]): string {
  const withDomain = names.filter(hasDomain);
  return matchComputer(name, withDomain) ?? name;
}

/** Returns each computer once, by its full name. */
export function distinctComputers(names: readonly string[]): readonly string[] {
  const spellings = unique(names, (name) => name.toLowerCase());
  return unique(
    spellings.map((name) => fullNameOf(name, spellings)),
    (name) => name.toLowerCase(),
  );
}

/** Groups the names that have a domain by their short names. */
export function namesWithDomain(names: Iterable<string>): ReadonlyMap<string, readonly string[]> {
  const byShortName = new Map<string, string[]>();
  for (const name of names) {
    if (hasDomain(name)) append(byShortName, shortNameOf(name), name);
  }
  return byShortName;
}

/** A path `\\server\share\…`. */
export interface SharePath {
  readonly server: string;
  readonly share: string;
  /** All that follows the server, beginning with a backslash. */
  readonly onServer: string;
}

const sharePath = /^\\\\([^\\?]+)\\([^\\]+)/;

/** Returns the parts of a path on a file share; undefined for other paths. */
export function readSharePath(path: string): SharePath | undefined {
  const [, server, share] = sharePath.exec(path) ?? [];
  if (server === undefined || share === undefined) return undefined;
  return { server, share, onServer: path.slice(server.length + 2) };
}

/** Returns a path in lower case and without the domain of its server. All spellings of a path have this in common. */
export function pathWithoutDomain(path: string): string {
  const parts = readSharePath(path);
  return (parts ? `\\\\${shortNameOf(parts.server)}${parts.onServer}` : path).toLowerCase();
}

/** Returns `\\server\share` of a path in the same form; undefined if it is not on a file share. */
export function shareWithoutDomain(path: string): string | undefined {
  const parts = readSharePath(path);
  return parts && `\\\\${shortNameOf(parts.server)}\\${parts.share.toLowerCase()}`;
}

/** Checks whether a path is a folder or inside it, however the two name their server. */
export function isInSharedFolder(path: string, folder: string): boolean {
  const inner = readSharePath(path);
  const outer = readSharePath(folder);
  if (!inner || !outer || !isSameComputer(inner.server, outer.server)) return false;
  return `${inner.onServer.toLowerCase()}\\`.startsWith(`${outer.onServer.toLowerCase()}\\`);
}

/** Checks whether two paths lead to the same place on a file share. */
export function isSameSharePath(left: string, right: string): boolean {
  return isInSharedFolder(left, right) && isInSharedFolder(right, left);
}

/** Checks whether two paths are equal, except for case and for a domain that only one of them has. */
export function isSamePath(left: string, right: string): boolean {
  return left.toLowerCase() === right.toLowerCase() || isSameSharePath(left, right);
}
