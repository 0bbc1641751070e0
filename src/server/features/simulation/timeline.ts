/** Answers the panel's requests about a run: its time line, its list of events, and the details of one event. */

import type { PausedStep, SourceLocation } from '../../../debug/playback';
import type { Place } from '../../../language/declaration';
import { eventDetails } from '../../../presentation/timeline/event-details';
import { eventPage, isEmptyFilter, linksInSlices, searchTextsInSlices } from '../../../presentation/timeline/events';
import { timelineInSlices } from '../../../presentation/timeline/view';
import type { RunParams } from '../../../protocol/common';
import type {
  EventLink,
  RunEventParams,
  RunEventResult,
  RunEventsParams,
  RunEventsResult,
  RunResult,
} from '../../../protocol/timeline';
import type { Run } from '../../../run/trace';
import { inSlices } from '../../jobs/scheduling';
import { branchViewOf } from '../branch';
import type { RunningSimulation, Simulations } from './sessions';

/** Maximum number of events in one page. */
const maxEvents = 500;

/** Answers the requests of panels about the run they show. */
interface TimelineService {
  run(params: RunParams): Promise<RunResult>;
  events(params: RunEventsParams): Promise<RunEventsResult>;
  event(params: RunEventParams): Promise<RunEventResult>;
}

function lineOf(location: SourceLocation | undefined): EventLink['place'] {
  return location ? { uri: location.uri, line: location.range.start.line } : null;
}

/**
 * Creates the service for the running simulations. The answer is null if the run is no longer shown. Slow computations
 * are done once for each run, in slices, so that the user can continue stepping.
 */
export function createTimelineService(simulations: Simulations): TimelineService {
  const isWanted = (run: Run): boolean => simulations.isShown(run);
  const linksOf = createRunComputation(({ run }) => linksInSlices(run), isWanted);
  const textsOf = createRunComputation(({ run }) => searchTextsInSlices(run), isWanted);
  const timelineOf = createRunComputation(({ run, design }) => timelineInSlices(design.cluster, run), isWanted);
  const shown = ({ uri, run }: RunParams): RunningSimulation | undefined => {
    const running = simulations.presentationOf(uri);
    return running?.run === run ? running : undefined;
  };
  return {
    run: async (params) => {
      const running = shown(params);
      if (!running) return null;
      const { run, session, presentation } = running;
      const timeline = await timelineOf(presentation);
      return timeline ? { run, session, ...timeline, branch: branchViewOf(simulations, session) } : null;
    },
    events: async (params) => {
      const running = shown(params);
      if (!running) return null;
      const { run } = running.presentation;
      if (!isEmptyFilter(params.words) && !(await textsOf(running.presentation))) return null;
      const count = Math.min(maxEvents, params.count);
      return { run: running.run, ...eventPage(run, params.words, params.first, count) };
    },
    event: async (params) => {
      const running = shown(params);
      if (!running) return null;
      const { presentation } = running;
      const { design, run } = presentation;
      if (!(await linksOf(presentation))) return null;
      const details = eventDetails(design.cluster, run, params.step, {
        event: (event) => lineOf(presentation.locate(event)),
        place: (place: Place) => lineOf(design.locate(place)),
      });
      return { run: running.run, ...details };
    },
  };
}

/** A run and its design. */
export type RunOfDesign = Pick<PausedStep, 'run' | 'design'>;

/** A computation about a run that is done once, in slices, and shared by all callers. undefined if it was canceled. */
type RunComputation<T> = (shown: RunOfDesign) => Promise<T | undefined>;

/** Creates such a computation. It starts with the first call, and starts again after it was canceled or has failed. */
export function createRunComputation<T>(
  begin: (shown: RunOfDesign) => Generator<unknown, T, undefined>,
  isWanted: (run: Run) => boolean,
): RunComputation<T> {
  const known = new WeakMap<Run, Promise<T | undefined>>();
  return ({ run, design }) => {
    const found = known.get(run);
    if (found) return found;
    let isDone = false;
    const work = inSlices(
      () => begin({ run, design }),
      () => isWanted(run),
    )
      .then((result) => {
        isDone = result !== undefined;
        return result;
      })
      .finally(() => {
        if (!isDone) known.delete(run);
      });
    known.set(run, work);
    return work;
  };
}
