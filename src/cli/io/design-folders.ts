/** Finds the designs in the folders that `check`, `test` and `format` are given. */

import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { blockingFindings } from '../../checks/check';
import { describeSystemError } from '../../io/text-files';
import { createDesignReader } from '../../model/design';
import { hasCluster } from '../../model/includes';
import { unique } from '../../util/arrays';
import { formatList } from '../../util/text';
import { UsageError } from '../call';
import { addNote } from './notes';
import { gatherSources, readSource, standardInput, type GatheredSources, type SourceFile } from './read';

export function isFolder(name: string): boolean {
  try {
    return name !== standardInput && statSync(name).isDirectory();
  } catch {
    // Reading the file reports why it is not available.
    return false;
  }
}

export function isDesignFile(name: string): boolean {
  return /\.hacluster$/i.test(name);
}

/** Searches subfolders too, except hidden ones and those of npm. Links to folders are not followed. */
function filesIn(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => name !== 'node_modules' && (!name.startsWith('.') || isDesignFile(name)))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const name = path.join(folder, entry.name);
      if (entry.name.startsWith('.')) return skip(name, 'its name begins with a dot');
      if (entry.isDirectory()) return filesIn(name);
      if (entry.isSymbolicLink() && isFolder(name)) return skip(name, 'it is a link to a folder');
      return isDesignFile(name) ? [name] : [];
    });
}

function skip(name: string, reason: string): readonly string[] {
  addNote(`${name} is skipped, because ${reason}. To include it, name it.`);
  return [];
}

/** Returns the name itself or, for a folder, the `.hacluster` files in it. Throws `UsageError` if it has none. */
function expandFolder(name: string): readonly string[] {
  if (!isFolder(name)) return [name];
  let files: readonly string[];
  try {
    files = filesIn(name);
  } catch (error) {
    throw new UsageError(`cannot search ${name}: ${describeSystemError(error)}. Name a subfolder or a design.`);
  }
  if (files.length > 0) return files;
  throw new UsageError(`there is no .hacluster file in ${path.resolve(name)}. Name a design or its folder.`);
}

/** Returns the named files and those in the named folders, each once. Throws `UsageError`. */
export function expandFolders(names: readonly string[]): readonly string[] {
  return unique(names.flatMap(expandFolder), (file) => path.resolve(file));
}

/** The same for all names of a file, also if an `include` writes it in another case on Windows. */
function identityOf(name: string): string {
  const status = statSync(name, { bigint: true, throwIfNoEntry: false });
  return status && status.ino !== 0n ? `${status.dev} ${status.ino}` : path.resolve(name);
}

export interface DesignWithIncludes extends GatheredSources {
  readonly source: SourceFile;
}

/** Checks whether a file has a cluster with nodes, and needs no name from a file that includes it. */
function isComplete({ documents }: DesignWithIncludes): boolean {
  if (!documents.some(hasCluster)) return false;
  const design = createDesignReader().read(documents);
  return design.cluster.nodes.all.length > 0 && blockingFindings(design).length === 0;
}

/**
 * Leaves out the files that are only a part of another design, because they are read with that. Of files that include
 * each other, the one with the `cluster` stays. The files in `names` always stay.
 */
export function withoutIncluded(
  all: readonly DesignWithIncludes[],
  names: readonly string[] = [],
): readonly DesignWithIncludes[] {
  const designs = all.map((design) => ({
    design,
    identity: identityOf(design.source.name),
    files: new Set(design.sources.map(({ name }) => identityOf(name))),
    hasCluster: design.documents[0] !== undefined && hasCluster(design.documents[0]),
  }));
  const byRank = designs.toSorted((a, b) => b.files.size - a.files.size || Number(b.hasCluster) - Number(a.hasCluster));
  const named = new Set(names.map((name) => path.resolve(name)));
  const kept: typeof designs = [];
  for (const candidate of byRank) {
    const { design, identity, files } = candidate;
    const including = kept.filter((other) => other.files.has(identity));
    const isOwnDesign = (): boolean => including.every((other) => other.files.size > files.size) && isComplete(design);
    if (including.length === 0 || named.has(path.resolve(design.source.name)) || isOwnDesign()) kept.push(candidate);
  }
  return designs.flatMap((candidate) => (kept.includes(candidate) ? candidate.design : []));
}

/** Reads the main file of each design. `parts` are the other files. Throws `UsageError`. */
export function readDesigns(
  names: readonly string[],
  stdin: Uint8Array,
): Readonly<Record<'designs' | 'parts', readonly SourceFile[]>> {
  const sources = expandFolders(names).map((file) => readSource(file, stdin));
  if (!names.some(isFolder)) return { designs: sources, parts: [] };
  const gathered = sources.map((source) => ({ source, ...gatherSources(source) }));
  const designs = withoutIncluded(gathered, names).map(({ source }) => source);
  return { designs, parts: sources.filter((source) => !designs.includes(source)) };
}

/** The same for a command that simulates. It names the files that it does not test by themselves. */
export function readDesignsToTest(names: readonly string[], stdin: Uint8Array): readonly SourceFile[] {
  const { designs, parts } = readDesigns(names, stdin);
  if (parts.length > 0)
    addNote(`Only tested as a part of another design: ${formatList(parts.map(({ name }) => name))}.`);
  return designs;
}
