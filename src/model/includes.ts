/** Follows `include` blocks to collect the files of a design. */

import type { Declaration, Finding, Place } from '../language/declaration';
import type { Document } from '../language/document';
import { changedBetween } from '../util/arrays';

/** An `include` in a document. */
export interface Include {
  readonly path: string;
  readonly place: Place;
}

/** The result of loading a file: its content, the reason why it is missing, or a note that it is still being read. */
export type IncludeResult = { readonly document: Document } | { readonly missing: string } | { readonly reading: true };

/** All files of a design without duplicates. The first document comes first. */
export interface DesignFiles {
  readonly documents: readonly Document[];
  readonly findings: readonly Finding[];
}

/** Cache of the declarations that determine which files belong to a design. */
const includingDeclarations = new WeakMap<Document, readonly Declaration[]>();

function joins({ blocks }: Declaration): boolean {
  return blocks.some(({ keyword }) => keyword.text === 'include' || keyword.text === 'cluster');
}

function jointsOf(document: Document): readonly Declaration[] {
  const found = includingDeclarations.get(document) ?? document.declarations.filter(joins);
  includingDeclarations.set(document, found);
  return found;
}

/**
 * After an edit, keeps the cached declarations if none of them was changed. This avoids a search through the document
 * at each keystroke.
 */
export function followEdit(before: Document, after: Document): void {
  const known = includingDeclarations.get(before);
  if (!known) return;
  const { old, fresh } = changedBetween(before.declarations, after.declarations);
  if (!old.some(joins) && !fresh.some(joins)) includingDeclarations.set(after, known);
}

/** Returns the files that a document includes, in order. */
export function includesOf(document: Document): readonly Include[] {
  return jointsOf(document).flatMap((declaration) =>
    declaration.blocks.flatMap(({ keyword, label }) =>
      keyword.text === 'include' && label ? [{ path: label.text, place: { declaration, span: label.span } }] : [],
    ),
  );
}

/** Checks whether a document has a `cluster` block. Without one, it is only a part of a design. */
export function hasCluster(document: Document): boolean {
  return jointsOf(document).some(({ blocks }) => blocks.some(({ keyword }) => keyword.text === 'cluster'));
}

function finding(code: string, message: string, place: Place): Finding {
  return { code, severity: 'error', message, place, related: [], fixes: [] };
}

/**
 * Collects the files of a design, starting with the first one. `load` reads the file that `path` refers to in the
 * document `from`; equal files must have the same `file`. Missing files and duplicates are reported at their `include`.
 * Files that are still being read are left out.
 */
export function collectDesignFiles(
  first: Document,
  load: (path: string, from: Document) => IncludeResult,
): DesignFiles {
  const documents: Document[] = [first];
  const findings: Finding[] = [];
  const files = new Set([first.file]);
  for (const document of documents) {
    for (const { path, place } of includesOf(document)) {
      const loaded = load(path, document);
      if ('reading' in loaded) continue;
      if ('missing' in loaded) {
        findings.push(
          finding('language/unresolved-reference', `"${path}" cannot be included: ${loaded.missing}`, place),
        );
      } else if (files.has(loaded.document.file)) {
        findings.push(
          finding('language/duplicate-name', `"${path}" is already part of this design and is only read once.`, place),
        );
      } else {
        files.add(loaded.document.file);
        documents.push(loaded.document);
      }
    }
  }
  return { documents, findings };
}
