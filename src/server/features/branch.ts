/** Answers the questions about a simulation and its branch. */

import { compareRuns, positionAfterSwitch } from '../../presentation/timeline/branch';
import { otherRunRequest, type BranchView } from '../../protocol/branch';
import type { ServerContext } from '../requests';
import type { Simulations } from './simulation/sessions';

/** Compares a session with its branch or its original; undefined if it has neither. */
export function branchViewOf(simulations: Simulations, session: string): BranchView | undefined {
  const [own, other] = simulations.pairOf(session);
  if (!own || !other) return undefined;
  return { ...compareRuns(own.presentation, other.presentation), shown: own.session === session ? 'own' : 'other' };
}

export function serveBranch({ requests }: ServerContext, simulations: Simulations): void {
  requests.handle(otherRunRequest, 'The other run of a branch', ({ session }) => {
    const shown = simulations.presentationIn(session);
    const other = simulations.pairOf(session).find((running) => running !== shown);
    if (!shown || !other) return null;
    return { session: other.session, ...positionAfterSwitch(shown.presentation, other.presentation) };
  });
}
