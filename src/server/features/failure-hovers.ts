/** Simulates failures for the hovers: when the user has paused, or at the first hover. A hover never waits for that. */

import type { Design } from '../../model/design';
import type { FailureHovers } from '../../presentation/failure-hovers';
import { stackTraceOf } from '../errors';
import type { JobRunner } from '../jobs/runner';
import type { ServerContext } from '../requests';
import { simulationProblemOf, type Analysis } from '../workspace/workspace';
import { isTooLargeForUnasked } from './idle-time';

/** Longer than the pauses between keystrokes, so that typing starts no work. */
const idlePause_ms = 2000;

/**
 * Returns the lines for the current version of a design. If they are missing, it starts to calculate them. Undefined if
 * the design cannot be simulated.
 */
export type FailureHoversOf = (uri: string) => FailureHovers | 'pending' | undefined;

interface HoverJob {
  readonly design: Design;
  readonly controller: AbortController;
  isAsked: boolean;
}

/** `findingsRunner` simulates the findings, so its thread already has most of the runs. */
export function serveFailureHovers(
  { workspace, createRunner, log, onShutdown }: ServerContext,
  findingsRunner: JobRunner,
): FailureHoversOf {
  /** By the original of a design. Undefined if the job has failed. */
  const known = new WeakMap<Design, FailureHovers | undefined>();
  let job: HoverJob | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const cancel = (): void => {
    job?.controller.abort();
    job = undefined;
  };
  const simulate = async (own: HoverJob): Promise<void> => {
    const { design, controller } = own;
    const options = { signal: controller.signal, isIdle: () => !own.isAsked };
    // A large design keeps no runs, and its job would hold up the findings.
    const hovers = await (isTooLargeForUnasked(design.cluster)
      ? createRunner().runOnce('failureHovers', { design }, options)
      : findingsRunner.run('failureHovers', { design }, options));
    if (hovers !== 'canceled') known.set(design, hovers);
  };
  const start = ({ original }: Analysis): HoverJob => {
    if (job?.design === original) return job;
    cancel();
    const own = (job = { design: original, controller: new AbortController(), isAsked: false });
    simulate(own)
      .catch((error: unknown) => {
        known.set(original, undefined);
        log.error(`The failures for hovers: ${stackTraceOf(error)}`);
      })
      .finally(() => {
        if (job === own) job = undefined;
      });
    return own;
  };
  const startUnasked = async (uri: string): Promise<void> => {
    await workspace.ready(uri);
    await workspace.checked(uri);
    const open = workspace.get(uri);
    const analysis = open && workspace.analyse(open);
    if (!analysis || job || known.has(analysis.original) || isTooLargeForUnasked(analysis.design.cluster)) return;
    if (simulationProblemOf(analysis) === undefined) start(analysis);
  };

  workspace.onDidChange(({ uri, cause, others }) => {
    if (cause === 'simulation findings' || cause === 'settings') return;
    if (job && (!job.isAsked || !workspace.isCurrent(job.design.documents))) cancel();
    clearTimeout(timer);
    timer = setTimeout(() => {
      startUnasked(others[0] ?? uri).catch((error: unknown) => {
        log.error(`The failures for hovers of ${uri}: ${stackTraceOf(error)}`);
      });
    }, idlePause_ms);
  });
  onShutdown(() => {
    clearTimeout(timer);
    cancel();
  });

  return (uri) => {
    const open = workspace.get(uri);
    if (!open) return undefined;
    const analysis = workspace.analyse(open);
    if (known.has(analysis.original)) return known.get(analysis.original);
    const startAsked = (): boolean => {
      const isPossible = workspace.get(uri) === open && simulationProblemOf(analysis) === undefined;
      if (isPossible) start(analysis).isAsked = true;
      return isPossible;
    };
    const checking = workspace.checked(uri);
    if (!checking) return startAsked() ? 'pending' : undefined;
    checking.then(startAsked).catch((error: unknown) => {
      log.error(`The failures for hovers of ${uri}: ${stackTraceOf(error)}`);
    });
    return 'pending';
  };
}
