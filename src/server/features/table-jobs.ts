/** Fills the tables of *Verify Moves* and *Verify Failure Tolerance…* in the background, and notices when they are outdated. */

import { blocksDesign } from '../../checks/codes';
import type { Declaration, Place } from '../../language/declaration';
import type { Document } from '../../language/document';
import type { LineOf } from '../../presentation/links';
import type { Refusal, StopParams, WorkState } from '../../protocol/jobs';
import { stackTraceOf } from '../errors';
import type { ServerContext } from '../requests';
import type { Analysis, OpenDesign, WorkspaceChange } from '../workspace/workspace';
import type { JobName, JobParams, ProgressListener } from '../jobs/jobs';

/** A table for one version of a design, and its results so far. */
interface TableJob<T> {
  readonly id: number;
  readonly uri: string;
  readonly analysis: Analysis;
  readonly results: T;
  readonly lineOf: LineOf;
}

interface TrackedJob<T> extends TableJob<T> {
  readonly controller: AbortController;
  isOutdated: boolean;
}

/** The tables of one feature, by id. */
interface TableJobs<T> {
  /** Creates an empty table for the current text of a design. It replaces the previous table of that design. */
  create(
    uri: string,
    resultsOf: (analysis: Analysis) => T,
  ): Promise<
    TableJob<T> | { readonly kind: 'refused'; readonly problems: readonly Refusal[] } | { readonly kind: 'unknown' }
  >;
  /** Fills a table. The job starts after the current request has been answered, so the page has the table first. */
  run<N extends JobName>(
    table: TableJob<T>,
    name: N,
    params: JobParams<N>,
    onProgress: ProgressListener<N>,
    onEnd: (state: WorkState) => void,
  ): void;
  get(id: number): TableJob<T> | undefined;
  readonly stop: (params: StopParams) => void;
}

/** The changes that alter the text of a design. */
const changesText: ReadonlySet<WorkspaceChange['cause']> = new Set<WorkspaceChange['cause']>(['edit', 'disk']);

/** Whether a file still declares the same elements: scenarios and what is written between declarations change no result. */
function isEquivalent(before: Document, after: Document | undefined): boolean {
  if (before === after) return true;
  const isElement = ({ blocks }: Declaration): boolean => blocks.some(({ keyword }) => keyword.text !== 'scenario');
  const [old, current] = [before.declarations.filter(isElement), (after?.declarations ?? []).filter(isElement)];
  return (
    old.length === current.length &&
    old.every((one, index) => one === current[index] || one.text.trim() === current[index]?.text.trim())
  );
}

/** `outdated` is called once for a table whose design has changed. */
export function createTableJobs<T>(
  { workspace, createRunner, log, onShutdown }: ServerContext,
  outdated: (id: number) => void,
): TableJobs<T> {
  const all = new Map<number, TrackedJob<T>>();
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
      .filter(blocksDesign)
      .map(({ place, message }) => ({ message, place: linesOf(open.uri, analysis)(place) ?? null }));
  const forget = (id: number): void => {
    all.get(id)?.controller.abort();
    all.delete(id);
  };

  const hasChanged = ({ uri, analysis }: TrackedJob<T>): boolean => {
    const open = workspace.get(uri);
    const newest = new Map(open && workspace.files(open).map((document) => [document.file, document]));
    return analysis.design.documents.some((document) => !isEquivalent(document, newest.get(document.file)));
  };

  workspace.onDidChange(({ uri, cause, others }) => {
    if (!changesText.has(cause)) return;
    for (const [id, job] of all) {
      if (job.isOutdated || !(job.uri === uri || others.includes(job.uri)) || !hasChanged(job)) continue;
      job.isOutdated = true;
      outdated(id);
    }
  });

  onShutdown(() => {
    for (const id of [...all.keys()]) forget(id);
  });

  return {
    create: async (uri, resultsOf) => {
      await workspace.ready(uri);
      const open = workspace.get(uri);
      if (!open) return { kind: 'unknown' };
      for (const [id, job] of all) if (job.uri === uri) forget(id);
      const analysis = workspace.analyse(open);
      const problems = problemsOf(open, analysis);
      if (problems.length > 0) return { kind: 'refused', problems };
      const id = (lastId += 1);
      const [results, lineOf] = [resultsOf(analysis), linesOf(uri, analysis)];
      const job = { id, uri, analysis, results, lineOf, controller: new AbortController(), isOutdated: false };
      all.set(id, job);
      return job;
    },
    run: ({ id }, name, params, onProgress, onEnd) => {
      setTimeout(() => {
        const job = all.get(id);
        if (!job) return;
        const end = (state: WorkState): void => {
          if (all.has(id)) onEnd(state);
        };
        createRunner()
          .runOnce(name, params, { signal: job.controller.signal, onProgress })
          .then(
            (result) => end(result === 'canceled' ? 'stopped' : 'done'),
            (error: unknown) => {
              log.error(`Verification of ${job.uri}: ${stackTraceOf(error)}`);
              end({ problem: error instanceof Error ? error.message : String(error) });
            },
          );
      });
    },
    get: (id) => all.get(id),
    stop: ({ id, forget: isForgotten }) => {
      if (isForgotten) forget(id);
      else all.get(id)?.controller.abort();
    },
  };
}
