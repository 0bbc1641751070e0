/** Answers the panel's requests for the lists below a diagram. */

import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { SingleFaultsAnswers, EarlyAnswers } from '../../presentation/overview';
import {
  findingsRequest,
  partialFaultsNotification,
  singleFaultsRequest,
  type SingleFaultRow,
} from '../../protocol/overview';
import type { VerdictRow } from '../../protocol/side-bar';
import type { ProgressListener } from '../jobs/jobs';
import type { ServerContext } from '../requests';
import { simulationProblemOf } from '../workspace/workspace';
import { summarizeFindings } from './diagram/findings';

interface EarlyListeners {
  readonly onRows?: (rows: readonly SingleFaultRow[]) => void;
  readonly onVerdicts?: (rows: readonly VerdictRow[]) => void;
}

function report({ rows, sideBar }: EarlyAnswers, { onRows, onVerdicts }: EarlyListeners): void {
  if (rows) onRows?.(rows);
  if (sideBar) onVerdicts?.(sideBar);
}

/** The single faults of one design, while they are simulated and afterwards. */
interface SingleFaultsJob {
  readonly cluster: Cluster;
  readonly uri: string;
  readonly faults: Promise<SingleFaultsAnswers | 'canceled'>;
  readonly controller: AbortController;
  /** The answers so far, and who waits for them. */
  readonly partial: { answers: EarlyAnswers; listeners: EarlyListeners };
}

/** Simulates the single faults of a design, or joins the job that already does. Undefined if it is canceled. */
export type SingleFaultsOf = (
  uri: string,
  design: Design,
  listeners?: EarlyListeners,
) => Promise<SingleFaultsAnswers | undefined>;

/** Single faults are simulated for one design at a time. An edit cancels the job; its answer is null then. */
export function serveOverview({ requests, workspace, createRunner, onShutdown }: ServerContext): SingleFaultsOf {
  let job: SingleFaultsJob | undefined;
  const cancel = (): void => {
    job?.controller.abort();
    job = undefined;
  };
  const start = (uri: string, design: Design): SingleFaultsJob => {
    cancel();
    const controller = new AbortController();
    const partial: SingleFaultsJob['partial'] = { answers: {}, listeners: {} };
    const onProgress: ProgressListener<'singleFaults'> = (steps) => {
      const newest = steps.reduce<EarlyAnswers>((earlier, step) => ({ ...earlier, ...step }), {});
      partial.answers = { ...partial.answers, ...newest };
      report(newest, partial.listeners);
    };
    const faults = createRunner().runOnce('singleFaults', { design }, { signal: controller.signal, onProgress });
    return { cluster: design.cluster, uri, faults, controller, partial };
  };
  const singleFaultsOf: SingleFaultsOf = async (uri, design, listeners = {}) => {
    if (job?.cluster !== design.cluster) job = start(uri, design);
    job.partial.listeners = { ...job.partial.listeners, ...listeners };
    report(job.partial.answers, listeners);
    const faults = await job.faults;
    return faults === 'canceled' ? undefined : faults;
  };
  workspace.onDidChange(({ uri, cause, others }) => {
    const isText = cause === 'edit' || cause === 'disk' || cause === 'close';
    if (isText && job && (job.uri === uri || others.includes(job.uri))) cancel();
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
    const { version } = open;
    const analysis = workspace.analyse(open);
    const problem = simulationProblemOf(analysis);
    if (problem !== undefined)
      return { version, faults: { verdict: null, rows: [], notes: [problem], assumptions: [] } };
    const faults = await singleFaultsOf(uri, analysis.design, {
      onRows: (rows) => requests.notify(partialFaultsNotification, { uri, version, rows }),
    });
    return faults ? { version, faults: faults.overview } : null;
  });
  return singleFaultsOf;
}
