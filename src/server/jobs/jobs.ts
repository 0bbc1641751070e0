/**
 * The table of background jobs: work that can take seconds, and must not delay typing.
 *
 * A job is a generator function. It yields often, so that it can be stopped; what it yields is its progress. Its
 * parameters, progress and result must be plain data, except that a parameter `design` may be a whole design.
 * To add one, add a row here and call `createRunner().runOnce('name', params)` in its feature.
 */

import type { Design } from '../../model/design';
import type {
  CollectedCardParams,
  CollectedParams,
  CompareParams,
  ImportReviewParams,
} from '../../protocol/interchange';
import type { UpdateParams, UpdatePreviewParams } from '../../protocol/update';
import type { EffectsParams } from './effects';
import type { PageRemediesParams, RunRemediesParams } from './remedies';

interface OfDesign {
  readonly design: Design;
}

/** Each row loads its code when it is first used, so that a thread starts quickly. */
const jobs = {
  findings: async ({ design }: OfDesign) => (await import('./finding-transfer')).findingsForTransfer(design),
  scenario: async (params: OfDesign & { readonly name: string; readonly coverage: boolean }) =>
    (await import('./scenario-test')).testScenario(params),
  moves: async ({ design }: OfDesign) => (await import('../../presentation/moves')).moveRowsInSlices(design.cluster),
  remedies: async (params: PageRemediesParams) => (await import('./remedies')).remediesOfPage(params),
  runRemedies: async (params: RunRemediesParams) => (await import('./remedies')).remediesOfRun(params),
  singleFaults: async ({ design }: OfDesign) =>
    (await import('../../presentation/overview')).simulateSingleFaults(design),
  failureHovers: async ({ design }: OfDesign) =>
    (await import('../../presentation/failure-hovers')).failureHoversOf(design.cluster),
  effects: async (params: EffectsParams) => (await import('./effects')).effectsOfEdits(params),
  changedCells: async ({ before, after }: EffectsParams) => {
    const { designOf } = await import('./effects');
    const { gridOfDesigns } = await import('../../presentation/compare-table');
    return gridOfDesigns(designOf(before).cluster, designOf(after).cluster);
  },
  import: async (params: ImportReviewParams) => {
    const { reviewImport } = await import('./import');
    return inOneStep(() => reviewImport(params));
  },
  compare: async ({ design, ...params }: OfDesign & CompareParams) =>
    (await import('./compare')).compareDesign(design, params),
  collected: async ({ design, files }: Partial<OfDesign> & CollectedParams) =>
    (await import('./collected')).verifyCollected(files, design),
  collectedCard: async ({ design, files, address }: Partial<OfDesign> & CollectedCardParams) =>
    (await import('./collected')).explainCollectedCell(files, design, address),
  updatePreview: async ({ design, ...params }: OfDesign & UpdatePreviewParams) => {
    const { previewUpdate } = await import('./update');
    return inOneStep(() => previewUpdate(design, params));
  },
  updateVerdict: async ({ design, ...params }: OfDesign & UpdateParams) =>
    (await import('./update')).verdictAfterSelected(design, params),
};

function* inOneStep<R>(work: () => R): Generator<undefined, R, undefined> {
  yield;
  return work();
}

export type JobName = keyof typeof jobs;
type Steps<N extends JobName> = Awaited<ReturnType<(typeof jobs)[N]>>;
export type JobParams<N extends JobName> = Parameters<(typeof jobs)[N]>[0];
export type JobProgress<N extends JobName> = Steps<N> extends Generator<infer P, unknown, undefined> ? P : never;
export type JobResult<N extends JobName> = Steps<N> extends Generator<unknown, infer R, undefined> ? R : never;

/** What a thread is told to do with its job. */
export const jobStates = { running: 0, paused: 1, stopped: 2 } as const;

/** Receives the values that a job has yielded since the last call. */
export type ProgressListener<N extends JobName> = (progress: readonly JobProgress<N>[]) => void;

/** Progress is reported at most this often: as often as a reader can follow. */
const reportInterval_ms = 100;

/** The first values are reported at once, because the next one may take long. */
const immediateReports = 200;

/** Loads a job and returns its steps, for the thread that runs it. The result is wrapped, since it can be undefined. */
export async function loadJob<N extends JobName>(
  name: N,
  params: JobParams<N>,
  onProgress?: ProgressListener<N>,
): Promise<Generator<undefined, { readonly result: JobResult<N> }, undefined>> {
  const load = jobs[name] as (params: JobParams<N>) => Promise<Generator<JobProgress<N>, JobResult<N>, undefined>>;
  const steps = await load(params);
  return (function* () {
    let unreported: JobProgress<N>[] = [];
    let reported_ms = -Infinity;
    let step = steps.next();
    for (let count = 1; step.done !== true; count += 1, step = steps.next()) {
      if (onProgress) unreported.push(step.value);
      if (onProgress && (count <= immediateReports || performance.now() - reported_ms >= reportInterval_ms)) {
        onProgress(unreported);
        unreported = [];
        reported_ms = performance.now();
      }
      yield;
    }
    if (unreported.length > 0) onProgress?.(unreported);
    return { result: step.value };
  })();
}
