import type { SourceLocation } from '../../debug/host';
import type { Place } from '../../language/finding';
import type {
  EventLink,
  RunEventParams,
  RunEventResult,
  RunEventsParams,
  RunEventsResult,
  RunParams,
  RunResult,
} from '../../protocol/run';
import type { Run } from '../../run/trace';
import { eventDetails } from '../run-view/details';
import { eventPage, leavesAll, textsInSlices } from '../run-view/events';
import { linksInSlices } from '../run-view/links';
import { timelineInSlices } from '../run-view/view';
import { runWork } from './run-work';
import type { RunningSimulation, Simulations } from './simulations';

/** Maximum number of events in one page. */
const maxEvents = 500;

/** Answers the requests of panels about the run they show. */
export interface Runs {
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
export function createRuns(simulations: Simulations): Runs {
  const isWanted = (run: Run): boolean => simulations.isShown(run);
  const linksOf = runWork(({ run }) => linksInSlices(run), isWanted);
  const textsOf = runWork(({ run }) => textsInSlices(run), isWanted);
  const timelineOf = runWork(({ run, design }) => timelineInSlices(design.cluster, run), isWanted);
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
      return timeline ? { run, session, ...timeline } : null;
    },
    events: async (params) => {
      const running = shown(params);
      if (!running) return null;
      const { run } = running.presentation;
      if (!leavesAll(params.words) && !(await textsOf(running.presentation))) return null;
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
