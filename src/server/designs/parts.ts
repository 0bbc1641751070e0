import { createDocument } from '../../language/document';
import type { Document } from '../../language/document';
import type { FileReader, LoadedText } from '../files/files';
import { keyOf } from './addresses';

/** The content of a file, the reason why it is missing, or a note that it is being read for the first time. */
export type DesignPart = { readonly document: Document } | { readonly missing: string } | { readonly reading: true };

/** Files that belong to designs but are not open in an editor. */
export interface DesignParts {
  /** Returns a file. The first call starts to read it. */
  get(uri: string): DesignPart;
  /** Returns a file only if it was requested before. */
  known(uri: string): DesignPart | undefined;
  has(uri: string): boolean;
  /** Reads a file again and resolves when done. Until then, the old content remains available. */
  refresh(uri: string): Promise<void>;
  /** Stores content that the caller has read. */
  keep(uri: string, found: LoadedText): void;
  /** Deletes a file, because an editor has opened it or no design needs it any longer. */
  forget(uri: string): void;
  addresses(): readonly string[];
  /** Resolves when all files in progress have been read; undefined if there are none. */
  settled(): Promise<unknown> | undefined;
}

interface Entry {
  readonly uri: string;
  part: DesignPart;
  /** Whether the file was decoded as Windows-1252. */
  isLegacy: boolean;
  /** The read in progress, if any. */
  reading: Promise<void> | undefined;
}

const reading: DesignPart = { reading: true };

/** Stores the content of a file. If it is unchanged, the document stays the same object, so it is not parsed again. */
function take(entry: Entry, { text, isLegacy = false }: LoadedText): void {
  if (hasText(entry.part, text) && entry.isLegacy === isLegacy) return;
  entry.part = { document: createDocument(entry.uri, text, isLegacy) };
  entry.isLegacy = isLegacy;
}

function hasText(part: DesignPart, text: string): boolean {
  return 'document' in part && part.document.length === text.length && part.document.text() === text;
}

/** Starts without any file. */
export function createParts(files: FileReader): DesignParts {
  const entries = new Map<string, Entry>();

  const read = async (entry: Entry): Promise<void> => {
    const found = await files.read(entry.uri).catch((error: unknown) => ({ missing: String(error) }));
    if ('missing' in found) entry.part = found;
    else take(entry, found);
  };
  /** A second read of a file starts after the first has finished, so that the newest content wins. */
  const begin = (entry: Entry): Promise<void> => {
    const before = entry.reading;
    const next = (before ? before.then(() => read(entry)) : read(entry)).then(() => {
      if (entry.reading === next) entry.reading = undefined;
    });
    entry.reading = next;
    return next;
  };
  const enter = (uri: string): Entry => {
    const entry: Entry = { uri, part: reading, isLegacy: false, reading: undefined };
    entries.set(keyOf(uri), entry);
    return entry;
  };

  return {
    get: (uri) => {
      const known = entries.get(keyOf(uri));
      if (known) return known.part;
      void begin(enter(uri));
      return reading;
    },
    known: (uri) => entries.get(keyOf(uri))?.part,
    has: (uri) => entries.has(keyOf(uri)),
    refresh: (uri) => begin(entries.get(keyOf(uri)) ?? enter(uri)),
    keep: (uri, found) => {
      take(enter(uri), found);
    },
    forget: (uri) => void entries.delete(keyOf(uri)),
    addresses: () => [...entries.values()].map(({ uri }) => uri),
    settled: () => {
      const underWay = [...entries.values()].flatMap((entry) => entry.reading ?? []);
      return underWay.length > 0 ? Promise.all(underWay) : undefined;
    },
  };
}
