/** Reads and checks each version of a design once, reusing what an edit has not changed. */

import type { CheckSlices } from '../../checks/check';
import { withCopyFixes } from '../../checks/edits/pasted-roles';
import { createChecker, type Checker } from '../../checks/incremental/checker';
import { hasSyntaxErrors } from '../../checks/queries/syntax';
import type { Finding } from '../../language/declaration';
import type { Document } from '../../language/document';
import { hasSameMeaning } from '../../language/meaning';
import { createDesignReader, type Design, type DesignReader } from '../../model/design';
import type { DesignFiles } from '../../model/includes';
import { changedBetween } from '../../util/arrays';
import { fileKeyOf } from '../../util/file-key';

/** A design and its findings. */
export interface Analysis {
  /** Unique for each version of each design. */
  readonly id: string;
  readonly design: Design;
  /**
   * The first version since which only comments and layout have changed. Work that needs simulations is done once for
   * each original. Its places belong to the older text.
   */
  readonly original: Design;
  /** The number of the original. */
  readonly revision: number;
  /** Computed when first read, which can take long. Use `Workspace.checked` to wait for them without blocking. */
  readonly findings: readonly Finding[];
  /** Codes of rules that the user has turned off in the settings. Their findings are left out. */
  readonly hidden?: ReadonlySet<string>;
}

type DesignVersions = Pick<Analysis, 'design' | 'original' | 'revision'>;

/** Kept from one version of a design to the next, so that only the edited parts are read and checked again. */
interface AnalysisCache {
  readonly reader: DesignReader;
  readonly checker: Checker;
  last: { readonly gathered: DesignFiles; readonly analysis: Analysis; readonly check: Check } | undefined;
  /** The last version that no edit left with a syntax error. Typing `//` leads back to it. */
  lastReadable: DesignVersions | undefined;
}

/** Analyses designs, once for each version of their files. */
export interface Analyses {
  of(gathered: DesignFiles): Analysis;
  /** Resolves when the findings of a design are available, like `Check.finished`. */
  checked(gathered: DesignFiles): Promise<void> | undefined;
  /** Returns the files of every design at its last analysis. */
  lastFiles(): readonly (readonly Document[])[];
  /** Deletes the data of designs whose first file is not in this set. */
  keepOnly(firstFiles: ReadonlySet<string>): void;
}

function isSame(one: DesignFiles, other: DesignFiles): boolean {
  return (
    one.documents.length === other.documents.length &&
    one.documents.every((document, index) => document === other.documents[index]) &&
    one.findings.length === other.findings.length &&
    // oxlint-disable-next-line sentences/unread -- a message that has changed must be shown again
    one.findings.every(({ message }, index) => message === other.findings[index]?.message)
  );
}

function hasNewSyntaxError(before: Design | undefined, { documents }: Design): boolean {
  return documents.some(({ declarations }, index) => {
    const { fresh } = changedBetween(before?.documents[index]?.declarations ?? declarations, declarations);
    return fresh.some(hasSyntaxErrors);
  });
}

/** Creates an analysis whose findings are computed when they are first read. */
export function lazyAnalysis(
  id: string,
  { design, original, revision }: DesignVersions,
  find: () => readonly Finding[],
  hidden?: ReadonlySet<string>,
): Analysis {
  let known: readonly Finding[] | undefined;
  return {
    id,
    design,
    original,
    revision,
    get findings() {
      return (known ??= find());
    },
    ...(hidden && { hidden }),
  };
}

/** Starts without any analysed design. */
export function createAnalyses(): Analyses {
  const memories = new Map<string, AnalysisCache>();
  let lastId = 0;

  const memoryOf = (key: string): AnalysisCache => {
    const memory = memories.get(key) ?? {
      reader: createDesignReader(),
      checker: createChecker(),
      last: undefined,
      lastReadable: undefined,
    };
    memories.set(key, memory);
    return memory;
  };

  const lastOf = (gathered: DesignFiles): NonNullable<AnalysisCache['last']> => {
    const memory = memoryOf(fileKeyOf(gathered.documents[0]?.file ?? ''));
    const { reader, checker, last } = memory;
    if (last && isSame(last.gathered, gathered)) return last;
    const design = reader.read(gathered.documents);
    const check = createCheck(checker.checkInSlices(design), last?.check, () => checker.prepare());
    lastId += 1;
    const same = [last?.analysis, memory.lastReadable].find(
      (earlier) => earlier && hasSameMeaning(earlier.design.documents, design.documents),
    );
    const versions = { design, original: same?.original ?? design, revision: same?.revision ?? lastId };
    if (!hasNewSyntaxError(memory.lastReadable?.design, design)) memory.lastReadable = versions;
    const analysis = lazyAnalysis(String(lastId), versions, () => {
      const found = withCopyFixes(design, check.findings());
      return gathered.findings.length === 0 ? found : [...gathered.findings, ...found];
    });
    memory.last = { gathered, analysis, check };
    return memory.last;
  };
  return {
    of: (gathered) => lastOf(gathered).analysis,
    checked: (gathered) => lastOf(gathered).check.finished(),
    lastFiles: () => [...memories.values()].flatMap(({ last }) => (last ? [last.gathered.documents] : [])),
    keepOnly: (firstFiles) => {
      for (const key of memories.keys()) if (!firstFiles.has(key)) memories.delete(key);
    },
  };
}

/**
 * The check of one version of a design. It runs in slices, or without interruption if a caller needs the result
 * immediately.
 */
export interface Check {
  /** Completes the check if necessary and returns the findings. Throws if the check failed. */
  findings(): readonly Finding[];
  /**
   * Completes the check in slices, so that other requests can run. Resolves when the findings are available; undefined
   * if they are already.
   */
  finished(): Promise<void> | undefined;
  /** Runs one slice. Returns whether there is more to do. */
  runSlice(): boolean;
}

/** Duration of a slice in ms. Short enough for completion and hover to be answered without a noticeable delay. */
const slice_ms = 8;

type Outcome = { readonly findings: readonly Finding[] } | { readonly error: unknown };

/**
 * Creates a check from the work in `slices`. It starts after the check of the previous version (`before`) has finished.
 * Afterwards, `prepare` is called in further slices until it returns false.
 */
export function createCheck(slices: CheckSlices, before: Check | undefined, prepare: () => boolean): Check {
  let ahead = before;
  let outcome: Outcome | undefined;
  let waiting: Promise<void> | undefined;

  const runSlice = (): boolean => {
    if (outcome) return false;
    if (ahead?.runSlice() === true) return true;
    ahead = undefined;
    try {
      const { done, value } = slices.next();
      if (done === true) outcome = { findings: value };
    } catch (error) {
      outcome = { error };
    }
    return !outcome;
  };
  return {
    runSlice,
    findings: () => {
      while (runSlice());
      if (!outcome || 'error' in outcome) throw outcome?.error;
      return outcome.findings;
    },
    finished: () => {
      if (outcome) return undefined;
      return (waiting ??= inTurns(runSlice).then(() => {
        // Callers that wait for the findings run first.
        later(() => void inTurns(prepare));
      }));
    },
  };
}

/** Calls a function in slices until it returns false. Other requests can run in between. */
function inTurns(runSlice: () => boolean): Promise<void> {
  return new Promise((resolve) => {
    const turn = (): void => {
      const end = performance.now() + slice_ms;
      while (runSlice()) {
        if (performance.now() < end) continue;
        later(turn);
        return;
      }
      resolve();
    };
    turn();
  });
}

/** Web workers only have timers, which wait slightly longer than necessary. */
const later: (turn: () => void) => unknown = typeof setImmediate === 'function' ? setImmediate : setTimeout;
