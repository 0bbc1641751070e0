/** Tracks the files that are open in the editor, and the designs that they belong to. */

import { TextDocuments, type TextDocumentContentChangeEvent } from 'vscode-languageserver';
import { blocksDesign } from '../../checks/codes';
import { rangeIn } from '../../checks/edits/placed-edits';
import { carryPlace } from '../../language/carry';
import type { Place } from '../../language/declaration';
import { createDocument, type Document } from '../../language/document';
import { isBinary } from '../../language/file-problems';
import { followMeaning, hasSameMeaning } from '../../language/meaning';
import {
  followEdit,
  collectDesignFiles,
  hasCluster,
  includesOf,
  type DesignFiles,
  type IncludeResult,
} from '../../model/includes';
import { fileKeyOf } from '../../util/file-key';
import { createAnalyses, type Analysis } from './analyses';
import type { FileReader } from './files';
import { includedUriOf, createParts, createSearch } from './includes';

export type { Analysis } from './analyses';

/**
 * One version of a file that is open in the editor. After an edit, the new version shares all unchanged declarations
 * with the old one.
 */
export interface OpenDesign {
  readonly uri: string;
  readonly version: number;
  readonly document: Document;
}

/**
 * Reports that the findings of a design may have changed: a file was edited, opened, closed or changed on disk, the
 * severity settings were changed, or findings that require simulations have been computed.
 */
export interface WorkspaceChange {
  readonly uri: string;
  readonly cause: 'edit' | 'open' | 'close' | 'disk' | 'settings' | 'simulation findings';
  /** Other open files that belong to the same design, before or after the change. */
  readonly others: readonly string[];
}

/** The files that are open in the editor, and the designs they belong to. */
export interface Workspace {
  readonly documents: TextDocuments<OpenDesign>;
  get(uri: string): OpenDesign | undefined;
  all(): readonly OpenDesign[];
  /**
   * Resolves when all files of the designs that contain this file have been read; undefined if they have been already.
   */
  ready(uri: string): Promise<void> | undefined;
  /** Like `ready`, for all open files. */
  allReady(): Promise<unknown> | undefined;
  /**
   * Resolves when the findings of all designs that contain this file are available. Other requests can run meanwhile.
   * undefined if they are available already. Wait for `ready` first.
   */
  checked(uri: string): Promise<void> | undefined;
  /** Like `checked`, for all open files. */
  allChecked(): Promise<unknown> | undefined;
  /** Returns the files of all designs that contain this file, as far as they have been read. */
  files(open: OpenDesign): readonly Document[];
  /**
   * Returns the design of a file: the file itself if it declares a cluster, otherwise the first design that includes
   * it. Computed once for each version.
   */
  analyse(open: OpenDesign): Analysis;
  /** Returns all designs that contain a file, starting with that of `analyse`. */
  analyses(open: OpenDesign): readonly [Analysis, ...Analysis[]];
  /** Whether the design with these files is still open, and has changed at most in comments and layout. */
  isCurrent(documents: readonly Document[]): boolean;
  /** Returns the current files of the design that these files are a version of; none if it is closed. */
  newestFiles(documents: readonly Document[]): readonly Document[];
  /** Folders of the workspace. */
  folders(): readonly string[];
  /** Sets the folders that are searched for designs which include an open file. */
  setFolders(folders: readonly string[]): void;
  /** Whether a file that is not open as a design has been read for an `include`. */
  isIncluded(uri: string): boolean;
  /** Call this when files were created, changed or deleted on disk. */
  changedOnDisk(uris: readonly string[]): Promise<void>;
  /** Reads the included files of a design again if no editor has them open, and looks again for missing ones. */
  refreshParts(uri: string): Promise<void>;
  onDidChange(listener: (change: WorkspaceChange) => void): void;
}

/**
 * Some editors send the whole text after every edit. Declarations that are equal stay the same objects, so they are not
 * checked again.
 */
function changed(document: Document, change: TextDocumentContentChangeEvent): Document {
  if (!('range' in change) && isBinary(change.text)) return createDocument(document.file, change.text);
  const whole = { start: { line: 0, character: 0 }, end: { line: document.lineCount, character: 0 } };
  const edited = document.change('range' in change ? change.range : whole, change.text);
  followEdit(document, edited);
  return edited;
}

const unsaved = 'this file has no folder yet: save it first.';

/** Creates an empty workspace. Call `documents.listen` to connect it to the editor. */
export function createWorkspace(files: FileReader): Workspace {
  const documents = new TextDocuments<OpenDesign>({
    create: (uri, _language, version, text) => ({ uri, version, document: createDocument(uri, text) }),
    update: ({ uri, document }, changes, version) => {
      const edited = changes.reduce(changed, document);
      followMeaning(document, edited);
      return { uri, version, document: edited };
    },
  });
  const openByKey = new Map<string, string>();
  const listeners: ((change: WorkspaceChange) => void)[] = [];
  let folders: readonly string[] = [];
  const openAt = (uri: string): OpenDesign | undefined => documents.get(openByKey.get(fileKeyOf(uri)) ?? uri);
  const parts = createParts(files);
  const search = createSearch(
    files,
    parts,
    () => folders,
    (uri) => openAt(uri) !== undefined,
  );
  const analyses = createAnalyses();

  const load = (path: string, from: Document): IncludeResult => {
    const uri = includedUriOf(from.file, path);
    return uri === undefined ? { missing: unsaved } : (openAt(uri) ?? parts.get(uri));
  };
  const gatherFrom = (first: Document): DesignFiles => collectDesignFiles(first, load);

  /** Designs that include other files. Open ones come first, in the order in which they were opened. */
  const designsWithParts = (): readonly Document[] => {
    const known = search.found().flatMap((uri) => {
      const part = openAt(uri) ?? parts.known(uri);
      return part && 'document' in part ? [part.document] : [];
    });
    const all = new Set([...documents.all().map(({ document }) => document), ...known]);
    return [...all].filter((document) => includesOf(document).length > 0 && hasCluster(document));
  };
  const firstFiles = (document: Document): readonly Document[] =>
    firstFilesOf(document, designsWithParts(), (first) => gatherFrom(first).documents);

  const ready = (uri: string): Promise<void> | undefined => {
    const open = openAt(uri);
    if (!open) return undefined;
    const first = firstFiles(open.document);
    first.forEach(gatherFrom);
    const isAlone = first[0] === open.document && !hasCluster(open.document);
    const waiting = [parts.settled(), isAlone ? search.begin() : undefined].filter((one) => one !== undefined);
    if (waiting.length === 0) return undefined;
    return Promise.all(waiting).then(() => ready(uri));
  };

  const othersOf = (uri: string): readonly string[] => {
    const key = fileKeyOf(uri);
    const isIn = (row: readonly Document[]): boolean => row.some(({ file }) => fileKeyOf(file) === key);
    const open = openAt(uri);
    const now = open ? firstFiles(open.document) : designsWithParts();
    const rows = [...now.map((first) => gatherFrom(first).documents), ...analyses.lastFiles()].filter(isIn);
    const uris = new Set(rows.flatMap((row) => row.flatMap(({ file }) => openAt(file)?.uri ?? [])));
    return [...uris].filter((one) => fileKeyOf(one) !== key);
  };
  const notify = (uri: string, cause: WorkspaceChange['cause']): void => {
    const change = { uri, cause, others: othersOf(uri) };
    for (const listener of listeners) listener(change);
  };

  /** Deletes the data of files that no open file needs any longer. */
  const removeUnused = (): void => {
    const needed = documents.all().flatMap(({ document }) => firstFiles(document));
    analyses.keepOnly(new Set(needed.map(({ file }) => fileKeyOf(file))));
    const used = new Set([...needed.flatMap((first) => gatherFrom(first).documents), ...designsWithParts()]);
    for (const uri of parts.addresses()) {
      const part = parts.known(uri);
      if (part && 'document' in part && !used.has(part.document)) parts.forget(uri);
    }
  };

  const opened = new Set<string>();
  documents.onDidOpen(({ document: { uri } }) => {
    openByKey.set(fileKeyOf(uri), uri);
    parts.forget(uri);
    opened.add(uri);
  });
  documents.onDidChangeContent(({ document: { uri } }) => {
    notify(uri, opened.delete(uri) ? 'open' : 'edit');
  });
  documents.onDidClose(({ document: { uri } }) => {
    openByKey.delete(fileKeyOf(uri));
    void search.look([uri]);
    notify(uri, 'close');
    removeUnused();
  });

  const checked = (uri: string): Promise<void> | undefined => {
    const open = openAt(uri);
    const waiting = open ? firstFiles(open.document).flatMap((one) => analyses.checked(gatherFrom(one)) ?? []) : [];
    return waiting.length > 0 ? Promise.all(waiting).then(() => checked(uri)) : undefined;
  };
  const filesOf = (document: Document): readonly Document[] => [
    ...new Set(firstFiles(document).flatMap((first) => gatherFrom(first).documents)),
  ];
  const newestFiles = ([older]: readonly Document[]): readonly Document[] => {
    const first = older && (openAt(older.file) ?? parts.known(older.file));
    return first && 'document' in first ? gatherFrom(first.document).documents : [];
  };
  const changedOnDisk = async (uris: readonly string[]): Promise<void> => {
    const closed = uris.filter((uri) => openAt(uri) === undefined);
    await Promise.all([
      search.look(closed),
      ...closed.filter((uri) => parts.has(uri)).map((uri) => parts.refresh(uri)),
    ]);
    for (const uri of closed) notify(uri, 'disk');
  };

  return {
    documents,
    get: openAt,
    all: () => documents.all(),
    ready,
    allReady: () => {
      const waiting = documents.keys().flatMap((uri) => ready(uri) ?? []);
      return waiting.length > 0 ? Promise.all(waiting) : undefined;
    },
    checked,
    allChecked: () => {
      const waiting = documents.keys().flatMap((uri) => checked(uri) ?? []);
      return waiting.length > 0 ? Promise.all(waiting) : undefined;
    },
    files: ({ document }) => filesOf(document),
    analyse: ({ document }) => analyses.of(gatherFrom(firstFiles(document)[0] ?? document)),
    analyses: ({ document }) => {
      const [first = document, ...others] = firstFiles(document);
      const analysis = (one: Document): Analysis => analyses.of(gatherFrom(one));
      return [analysis(first), ...others.map(analysis)];
    },
    isCurrent: (older) => hasSameMeaning(older, newestFiles(older)),
    newestFiles,
    folders: () => folders,
    setFolders: (next) => {
      folders = next;
      search.beginAnew();
    },
    isIncluded: (uri) => parts.has(uri),
    changedOnDisk,
    refreshParts: async (uri) => {
      const open = openAt(uri);
      if (!open) return;
      const isMissing = (one: string): boolean => 'missing' in parts.get(one);
      await changedOnDisk([...filesOf(open.document).map(({ file }) => file), ...parts.addresses().filter(isMissing)]);
    },
    onDidChange: (listener) => {
      listeners.push(listener);
    },
  };
}

/**
 * Returns the first files of the designs that contain a document: the document itself if it has a `cluster` block, and
 * every design that includes it, in the order of `designs`. If there is none, returns the document.
 */
function firstFilesOf(
  document: Document,
  designs: readonly Document[],
  filesOf: (first: Document) => readonly Document[],
): readonly Document[] {
  const others = designs.filter((one) => one.file !== document.file && filesOf(one).includes(document));
  return hasCluster(document) || others.length === 0 ? [document, ...others] : others;
}

/** Returns where a place of older files is now. If its declaration has changed, where it was. */
export function newestRange(
  workspace: Workspace,
  older: readonly Document[],
  place: Place,
): ReturnType<typeof rangeIn> {
  const newest = workspace.newestFiles(older);
  const carried = carryPlace(place, older, newest);
  return carried ? rangeIn(newest, carried) : rangeIn(older, place);
}

/** Why a design cannot be simulated as a whole; undefined if it can. */
export function simulationProblemOf({ design, findings }: Analysis): string | undefined {
  const error = findings.find(blocksDesign);
  if (error) return `The design has errors. Fix them first: ${error.message}`;
  return design.cluster.settings
    ? undefined
    : 'This file is only a part of a design. Open the file with the cluster block.';
}
