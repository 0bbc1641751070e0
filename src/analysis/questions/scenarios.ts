/** The open questions of a scenario that passes. */
import type { Cluster } from '../../model/cluster';
import { siteOf } from '../../model/sites';
import { nodeOfOwner } from '../../run/subjects';
import type { StateValue, Run } from '../../run/trace';
import { simulateInSlices } from '../../simulation/simulate';
import { mapProgress } from '../../util/slices';
import { untestedScenario } from '../result/untested';
import { cautiousCluster } from './cautious-cluster';
import { openGuesses } from './guesses';
import type { OpenQuestion } from './question';
import { needsSubnetInTime, subnetQuestions } from './subnets';
import { decisiveGuesses, type Work } from './trials';

/** Returns the names of the roles that a run takes to another site. */
function rolesChangingSite(cluster: Cluster, { initial, events }: Run): ReadonlySet<string> {
  const siteOfOwner = (name: StateValue): string | undefined => {
    const node = nodeOfOwner(cluster, initial, name);
    return node && siteOf(cluster, node);
  };
  const moves = events
    .flatMap(({ changes }) => changes)
    .filter(({ subject, property, after }) => subject.kind === 'group' && property === 'owner' && after !== null)
    .filter(({ subject, after }) => siteOfOwner(after) !== siteOfOwner(initial.get('group', subject.name, 'owner')));
  return new Set(moves.map(({ subject }) => subject.name));
}

/** Runs the scenario again with cautious values. A scenario that fails or proves nothing has no questions. */
export function* scenarioQuestions(cluster: Cluster, run: Run): Work<readonly OpenQuestion[]> {
  const { verdicts, input } = run;
  if (verdicts.length === 0 || verdicts.some(({ passed }) => !passed) || untestedScenario(cluster, run)) return [];
  // A simulation does not recover from copies.
  const all = openGuesses(cluster, input.actions.length, run).filter(({ guess }) => !guess.waitsForLastMachine);
  const decisive = yield* decisiveGuesses(all, function* (open) {
    const slices = simulateInSlices(cautiousCluster(cluster, open), input);
    const cautious = yield* mapProgress(slices, () => ({ done: 0, total: 1 }));
    const verdict = cautious.verdicts.find(({ passed }) => !passed);
    return verdict && { kind: 'expectation', verdict };
  });
  const moved = rolesChangingSite(cluster, run);
  return [...subnetQuestions(cluster, (role) => moved.has(role.name) && needsSubnetInTime(cluster, role)), ...decisive];
}
