/** Answers the panel's requests for the lists below a diagram. */

import type { Design } from '../../model/design';
import type { SingleFaultsAnswers, EarlyAnswers, KnownOutcomes } from '../../presentation/overview';
import {
  findingsRequest,
  partialFaultsNotification,
  singleFaultsRequest,
  type EarlyFaults,
} from '../../protocol/overview';
import type { VerdictRow } from '../../protocol/side-bar';
import type { ProgressListener } from '../jobs/jobs';
import type { ServerContext } from '../requests';
import { simulationProblemOf, type Analysis } from '../workspace/workspace';
import { summarizeFindings } from './diagram/findings';

interface EarlyListeners {
  readonly onOverview?: (overview: EarlyFaults) => void;
  readonly onVerdicts?: (rows: readonly VerdictRow[]) => void;
}

function report({ overview, sideBar }: EarlyAnswers, { onOverview, onVerdicts }: EarlyListeners): void {
  if (overview) onOverview?.(overview);
  if (sideBar) onVerdicts?.(sideBar);
}

/** The single faults of one design, while they are simulated and afterwards. */
interface SingleFaultsJob {
  readonly design: Design;
  readonly faults: Promise<SingleFaultsAnswers | 'canceled'>;
  readonly controller: AbortController;
  /** The answers so far, and who waits for them. */
  readonly partial: { answers: EarlyAnswers; listeners: EarlyListeners };
  isDone: boolean;
}

/** Simulates the single faults of a design, or joins the job that already does. Undefined if it is canceled. */
export type SingleFaultsOf = (
  analysis: Analysis,
  listeners?: EarlyListeners,
) => Promise<SingleFaultsAnswers | undefined>;

const knownOutcomes = new WeakMap<Design, KnownOutcomes>();

/** Returns the outcomes of single faults, if they have been simulated. It starts no simulation. */
export function knownOutcomesOf({ original }: Analysis): KnownOutcomes | undefined {
  return knownOutcomes.get(original);
}

/** Single faults are simulated for one design at a time. A change of its meaning cancels the job; its answer is null then. */
export function serveOverview({ requests, workspace, createRunner, onShutdown }: ServerContext): SingleFaultsOf {
  let job: SingleFaultsJob | undefined;
  const cancel = (): void => {
    job?.controller.abort();
    job = undefined;
  };
  const start = (design: Design): SingleFaultsJob => {
    cancel();
    const controller = new AbortController();
    const partial: SingleFaultsJob['partial'] = { answers: {}, listeners: {} };
    const onProgress: ProgressListener<'singleFaults'> = (steps) => {
      const newest = steps.reduce<EarlyAnswers>((earlier, step) => ({ ...earlier, ...step }), {});
      partial.answers = { ...partial.answers, ...newest };
      if (newest.outcomes) knownOutcomes.set(design, newest.outcomes);
      report(newest, partial.listeners);
    };
    const faults = createRunner().runOnce('singleFaults', { design }, { signal: controller.signal, onProgress });
    return { design, faults, controller, partial, isDone: false };
  };
  const singleFaultsOf: SingleFaultsOf = async ({ original }, listeners = {}) => {
    if (job?.design !== original) job = start(original);
    const own = job;
    if (!own.isDone) {
      own.partial.listeners = { ...own.partial.listeners, ...listeners };
      report(own.partial.answers, listeners);
    }
    const faults = await own.faults;
    own.isDone = true;
    if (faults === 'canceled') return undefined;
    knownOutcomes.set(original, faults.outcomes);
    return faults;
  };
  workspace.onDidChange(({ cause }) => {
    // A finished job stays, because the next keystroke can lead back to its design.
    const canCancel = cause === 'close' || job?.isDone === false;
    if (job && canCancel && !workspace.isCurrent(job.design.documents)) cancel();
  });
  onShutdown(cancel);

  requests.handle(findingsRequest, 'The findings', async ({ uri }) => {
    await workspace.ready(uri);
    await workspace.checked(uri);
    const open = workspace.get(uri);
    return open ? summarizeFindings(workspace.analyse(open)) : null;
  });
  requests.handle(singleFaultsRequest, 'The outcomes of single failures', async ({ uri }) => {
    await workspace.ready(uri);
    await workspace.checked(uri);
    const open = workspace.get(uri);
    if (!open) return null;
    const analysis = workspace.analyse(open);
    const { revision } = analysis;
    const problem = simulationProblemOf(analysis);
    if (problem !== undefined)
      return { revision, faults: { verdict: null, rows: [], notes: [problem], assumptions: [] } };
    const faults = await singleFaultsOf(analysis, {
      onOverview: (early) => requests.notify(partialFaultsNotification, { uri, revision, ...early }),
    });
    return faults ? { revision, faults: faults.overview } : null;
  });
  return singleFaultsOf;
}
