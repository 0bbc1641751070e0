/** Finds the cheapest measures for one element. An improvement only proposes choices; their runs and one cost decide. */
import { endState } from '../../run/state';
import { lazy } from '../../util/memoize';
import type { FailureSimulator } from '../failures/simulator';
import { placementSnapshot } from '../placement/snapshot';
import { firstChoice, type Choice, type ElementWork } from './choice';
import { isCheaper } from './cost';
import {
  withFewerNodes,
  withGuestSteps,
  withMoreNodes,
  withNamedMoves,
  withQuorumToStart,
  withReturnByHand,
  withVotingMembers,
  type Improvement,
  type Search,
} from './improvements';
import { withBestClaims } from './memory-claims';
import { repeaterOf, type PlanRun } from './plan-run';
import { trialOf, type Trial } from './trial';

/** The steps for guests and the way back come last, because they depend on what the other measures interrupt. */
const improvements: readonly Improvement[] = [
  withMoreNodes,
  withFewerNodes,
  withBestClaims,
  withVotingMembers,
  withQuorumToStart,
  withGuestSteps,
  withReturnByHand,
];

function improve(first: Trial, all: readonly Improvement[], simulate: (choice: Choice) => Trial): Search {
  const search = {
    best: first,
    tried: [first],
    attempt(choice: Choice): Trial {
      const trial = simulate(choice);
      search.tried.push(trial);
      if (isCheaper(trial, search.best)) search.best = trial;
      return trial;
    },
  };
  for (const improvement of all) improvement(search);
  return search;
}

/** Returns a function that finds the current state of a run, also after the run has continued. Most drains never ask. */
function stateFinder({ cluster, atRest }: FailureSimulator, run: PlanRun): ElementWork['before'] {
  const { length } = run.events;
  return lazy(() => {
    const state = endState({ initial: atRest.run.initial, events: run.events.slice(0, length) });
    return { state, snapshot: placementSnapshot(cluster, state) };
  });
}

type Request = Pick<ElementWork, 'simulator' | 'element' | 'kinds' | 'work_ms' | 'laterNodes'>;

/** Continues a run with the work on an element. The plan continues with the run of the best trial. */
export function searchMeasures(run: PlanRun, request: Request): Search {
  const { cluster } = request.simulator;
  const repeat = repeaterOf(cluster, run);
  const unused = [run];
  const work: ElementWork = {
    ...request,
    before: stateFinder(request.simulator, run),
    newRun: () => unused.pop() ?? repeat(),
  };
  // A drain can waste the memory of any choice, so each is judged with the best targets for its roles.
  const simulate = (choice: Choice): Trial =>
    improve(trialOf(work, { ...choice, namedMoves: undefined }), [withNamedMoves], (named) => trialOf(work, named))
      .best;
  return improve(simulate(firstChoice(work)), improvements, simulate);
}
