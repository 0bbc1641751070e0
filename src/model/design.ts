/** Reads a design from its documents. After an edit, only changed declarations are converted again. */

import type { Declaration } from '../language/declaration';
import type { Document } from '../language/document';
import { defaultVersion, isVersion, type Version } from '../language/schema/version';
import type { Block } from '../language/tree';
import { changedBetween, spliced, type ArrayChange } from '../util/arrays';
import { bindDeclaration, type BoundDeclaration } from './bind/declaration';
import type { Defaults } from './bind/read-values';
import { buildCluster, type BuiltCluster } from './build';
import type { Cluster } from './cluster';
import { hasCluster } from './includes';

/** A design, read from one or several files. */
export interface Design {
  readonly documents: readonly Document[];
  /** One entry for each declaration, in the order of the files. */
  readonly bound: readonly BoundDeclaration[];
  readonly cluster: Cluster;
}

/** Reads designs. Declarations are only converted again if their text or the defaults have changed. */
export interface DesignReader {
  read(documents: readonly Document[]): Design;
}

/** The result of reading a version, reused for the next one. */
interface ReadVersion {
  readonly files: readonly BoundFile[];
  /** Everything outside a declaration that influences how it is read. */
  readonly context: readonly unknown[];
  readonly built: BuiltCluster | undefined;
}

/**
 * Creates a reader for successive versions of one design. A version with a `cluster` block reuses the last version that
 * also had one, because the block can be missing temporarily while the user types a comment around it.
 */
export function createDesignReader(): DesignReader {
  let last: ReadVersion = { files: [], context: [], built: undefined };
  let lastWhole = last;
  return {
    read: (documents) => {
      const isWhole = documents.some(hasCluster);
      const { files, context, built: before } = isWhole ? lastWhole : last;
      const steps = documents.map((document) => stepTo(document, files));
      const version = versionOf(steps);
      const defaults = steps.map(({ leading }) => defaultsOf(leading, version));
      const next = [version, ...defaults.flatMap(({ blocks }) => [...blocks.values()].map((one) => one.block))];
      const isSame = next.length === context.length && next.every((part, index) => part === context[index]);
      const fresh = steps.map((step, index) =>
        bindFile(step, defaults[index] ?? { version, blocks: new Map() }, isSame),
      );
      const written = fresh.length === 1 && fresh[0] ? fresh[0].bound : fresh.flatMap((file) => file.bound);
      const built = buildCluster(written, version, isSame ? before : undefined);
      last = { files: fresh, context: next, built };
      if (isWhole) lastWhole = last;
      return { documents, bound: built.cluster.bound, cluster: built.cluster };
    },
  };
}

interface BoundFile {
  readonly document: Document;
  /** Declarations that influence how others are read: `cluster`, because of its version, and `defaults`. */
  readonly leading: readonly Declaration[];
  /** One entry for each declaration of the document. */
  readonly bound: readonly BoundDeclaration[];
}

/** A document and the result for its previous version. */
interface Step {
  readonly document: Document;
  readonly leading: readonly Declaration[];
  readonly before: { readonly file: BoundFile; readonly changed: ArrayChange<Declaration> } | undefined;
}

function stepTo(document: Document, files: readonly BoundFile[]): Step {
  const file = files.find((one) => one.document.file === document.file);
  if (!file) return { document, leading: document.declarations.filter(affectsOthers), before: undefined };
  const changed = changedBetween(file.document.declarations, document.declarations);
  const isTouched = changed.old.some(affectsOthers) || changed.fresh.some(affectsOthers);
  const leading = isTouched ? document.declarations.filter(affectsOthers) : file.leading;
  return { document, leading, before: { file, changed } };
}

function affectsOthers({ blocks }: Declaration): boolean {
  return blocks.some(({ keyword }) => keyword.text === 'cluster' || keyword.text === 'defaults');
}

/** Converts the declarations that have changed, or all of them if the version or the defaults have changed. */
function bindFile({ document, leading, before }: Step, defaults: Defaults, isSame: boolean): BoundFile {
  if (!before || !isSame) {
    return { document, leading, bound: document.declarations.map((one) => bindDeclaration(one, defaults)) };
  }
  const { file, changed } = before;
  if (file.document === document) return file;
  const { start, old, fresh } = changed;
  const same = new Map(old.map((declaration, index) => [declaration, file.bound[start + index]]));
  const again = fresh.map((one) => same.get(one) ?? bindDeclaration(one, defaults));
  const bound = spliced(file.bound, start, old.length, again);
  return { document, leading, bound };
}

/** Reads a design without reusing an earlier version. */
export function readDesign(documents: readonly Document[]): Design {
  return createDesignReader().read(documents);
}

interface Found {
  readonly block: Block;
  readonly declaration: Declaration;
}

/** Returns the top-level blocks with a keyword. */
function blocksOf(declarations: readonly Declaration[], keyword: string): readonly Found[] {
  return declarations.flatMap((declaration) =>
    declaration.blocks.filter((block) => block.keyword.text === keyword).map((block) => ({ block, declaration })),
  );
}

/** Returns the Windows version in the first `cluster` block. If it is missing or invalid, the default. */
function versionOf(steps: readonly Step[]): Version {
  const block = steps.flatMap(({ leading }) => blocksOf(leading, 'cluster'))[0]?.block;
  for (const item of block?.items ?? []) {
    if (item.kind !== 'attribute' || item.name.text !== 'version' || item.value?.kind !== 'string') continue;
    return isVersion(item.value.text) ? item.value.text : defaultVersion;
  }
  return defaultVersion;
}

/**
 * Reads the `defaults` of a file, which only apply to that file. If a kind of block occurs twice, the first one is
 * used.
 */
function defaultsOf(leading: readonly Declaration[], version: Version): Defaults {
  const blocks: [string, Found][] = [];
  for (const { block, declaration } of blocksOf(leading, 'defaults')) {
    for (const inner of block.items)
      if (inner.kind === 'block') blocks.push([inner.keyword.text, { block: inner, declaration }]);
  }
  return { version, blocks: new Map(blocks.reverse()) };
}
