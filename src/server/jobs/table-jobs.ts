import { blocksSimulation } from '../../checks/codes';
import type { Declaration, Place } from '../../language/declaration';
import type { Document } from '../../language/document';
import type { LineOf } from '../../presentation/links';
import type { Refusal, StopParams, WorkState } from '../../protocol/jobs';
import { traceOf, type Log } from '../errors';
import type { Job, JobTypes } from '../verification/jobs';
import type { Running, VerificationService } from '../verification/service';
import type { Analysis, OpenDesign, Workspace, WorkspaceChange } from '../workspace/workspace';

/** Work on a design as it was when the work began, and what has come of it. */
export interface TableJob<T> {
  readonly id: number;
  readonly uri: string;
  readonly analysis: Analysis;
  readonly results: T;
  readonly lineOf: LineOf;
}

interface Kept<T> extends TableJob<T> {
  running: Running | undefined;
  isStopped: boolean;
  isOutdated: boolean;
}

/** The work for pages that show its results, by number. */
export interface TableJobs<T> {
  /** Takes a design as it is now, and gives up what was begun for it before. */
  begin(
    uri: string,
    resultsOf: (analysis: Analysis) => T,
  ): Promise<
    TableJob<T> | { readonly kind: 'refused'; readonly problems: readonly Refusal[] } | { readonly kind: 'unknown' }
  >;
  /** Does work on it when the caller has answered. */
  run<K extends keyof JobTypes>(
    begun: TableJob<T>,
    job: Job<K>,
    onResult: (parts: readonly JobTypes[K]['part'][]) => void,
    ended: (state: WorkState) => void,
  ): void;
  get(id: number): TableJob<T> | undefined;
  readonly stop: (params: StopParams) => void;
  readonly dispose: () => void;
}

/** Changes after which a design may say something else. */
const changesText: ReadonlySet<WorkspaceChange['cause']> = new Set<WorkspaceChange['cause']>(['edit', 'disk']);

/** Whether a file still declares the same elements: scenarios and what is written between declarations change no result. */
function isEquivalent(before: Document, after: Document | undefined): boolean {
  if (before === after) return true;
  const telling = ({ blocks }: Declaration): boolean => blocks.some(({ keyword }) => keyword.text !== 'scenario');
  const [old, current] = [before.declarations.filter(telling), (after?.declarations ?? []).filter(telling)];
  return (
    old.length === current.length &&
    old.every((one, index) => one === current[index] || one.text.trim() === current[index]?.text.trim())
  );
}

/** No work yet. `outdated` is called once for work whose text has changed. */
export function createTableJobs<T>(
  workspace: Workspace,
  service: VerificationService,
  outdated: (id: number) => void,
  log: Log,
): TableJobs<T> {
  const all = new Map<number, Kept<T>>();
  let lastId = 0;

  /** Places are looked up in the newest text first: what was not edited since has a place there. */
  const linesOf =
    (uri: string, analysis: Analysis): LineOf =>
    (place: Place) => {
      const open = workspace.get(uri);
      for (const document of [...(open ? workspace.files(open) : []), ...analysis.design.documents]) {
        const range = document.rangeOf(place);
        if (range) return { uri: document.file, line: range.start.line };
      }
      return undefined;
    };
  const problemsOf = (open: OpenDesign, analysis: Analysis): readonly Refusal[] =>
    analysis.findings
      .filter(({ code }) => blocksSimulation(code))
      .map(({ place, message }) => ({ message, place: linesOf(open.uri, analysis)(place) ?? null }));
  const forget = (id: number): void => {
    all.get(id)?.running?.stop();
    all.delete(id);
  };

  const hasChanged = ({ uri, analysis }: Kept<T>): boolean => {
    const open = workspace.get(uri);
    const newest = new Map(open && workspace.files(open).map((document) => [document.file, document]));
    return analysis.design.documents.some((document) => !isEquivalent(document, newest.get(document.file)));
  };

  workspace.onDidChange(({ uri, cause, others }) => {
    if (!changesText.has(cause)) return;
    for (const [id, begun] of all) {
      if (begun.isOutdated || !(begun.uri === uri || others.includes(begun.uri)) || !hasChanged(begun)) continue;
      begun.isOutdated = true;
      outdated(id);
    }
  });

  return {
    begin: async (uri, resultsOf) => {
      await workspace.ready(uri);
      const open = workspace.get(uri);
      if (!open) return { kind: 'unknown' };
      for (const [id, begun] of all) if (begun.uri === uri) forget(id);
      const analysis = workspace.analyse(open);
      const problems = problemsOf(open, analysis);
      if (problems.length > 0) return { kind: 'refused', problems };
      const id = (lastId += 1);
      const [results, lineOf] = [resultsOf(analysis), linesOf(uri, analysis)];
      const begun = { id, uri, analysis, results, lineOf, running: undefined, isStopped: false, isOutdated: false };
      all.set(id, begun);
      return begun;
    },
    run: ({ id }, job, onResult, ended) => {
      // The page is there before its first results are.
      setTimeout(() => {
        const begun = all.get(id);
        if (!begun) return;
        const end = (state: WorkState): void => {
          if (all.has(id)) ended(state);
        };
        if (begun.isStopped) {
          end('stopped');
          return;
        }
        const running = service.begin(begun.analysis.design, job, (parts) => {
          if (all.has(id)) onResult(parts);
        });
        begun.running = running;
        running.end.then(end, (error: unknown) => {
          log.error(`Verification of ${begun.uri}: ${traceOf(error)}`);
          end({ problem: error instanceof Error ? error.message : String(error) });
        });
      });
    },
    get: (id) => all.get(id),
    stop: ({ id, forget: isForgotten }) => {
      const begun = all.get(id);
      if (isForgotten) forget(id);
      else if (begun) {
        begun.isStopped = true;
        begun.running?.stop();
      }
    },
    dispose: () => {
      for (const id of [...all.keys()]) forget(id);
    },
  };
}
