/** The open questions of a scenario that passes. */
import type { Cluster } from '../../model/cluster';
import { siteOf } from '../../model/sites';
import type { StateValue, Run } from '../../run/trace';
import { simulateInSlices } from '../../simulation/simulate';
import { mapProgress } from '../../util/slices';
import { untestedScenario } from '../result/untested';
import { cautiousCluster } from './cautious-cluster';
import { openGuesses } from './guesses';
import type { OpenQuestion } from './question';
import { subnetQuestions } from './subnets';
import { decisiveGuesses, type Work } from './trials';

/** Checks whether a run takes a role with an address to another site. */
function movesAddressBetweenSites(cluster: Cluster, { initial, events }: Run): boolean {
  const siteOfOwner = (owner: StateValue): string | undefined => {
    const node = cluster.nodes.get(String(owner).toLowerCase());
    return node && siteOf(cluster, node);
  };
  return events.some(({ changes }) =>
    changes.some(({ subject: { kind, name }, property, after }) => {
      if (kind !== 'group' || property !== 'owner' || after === null) return false;
      const resources = cluster.groups.get(name.toLowerCase())?.resources ?? [];
      const hasAddress = resources.some((resource) => resource.kind === 'ip_address');
      return hasAddress && siteOfOwner(after) !== siteOfOwner(initial.get(kind, name, 'owner'));
    }),
  );
}

/** Runs the scenario again with cautious values. A scenario that fails or proves nothing has no questions. */
export function* scenarioQuestions(cluster: Cluster, run: Run): Work<readonly OpenQuestion[]> {
  const { verdicts, input } = run;
  if (verdicts.length === 0 || verdicts.some(({ passed }) => !passed) || untestedScenario(cluster, run)) return [];
  // A simulation does not recover from copies.
  const all = openGuesses(cluster, input.actions.length).filter(({ guess }) => !guess.waitsForLastMachine);
  const decisive = yield* decisiveGuesses(all, function* (open) {
    const slices = simulateInSlices(cautiousCluster(cluster, open), input);
    const cautious = yield* mapProgress(slices, () => ({ done: 0, total: 1 }));
    const verdict = cautious.verdicts.find(({ passed }) => !passed);
    return verdict && { kind: 'expectation', verdict };
  });
  const ofSubnets = subnetQuestions(cluster);
  return ofSubnets.length > 0 && movesAddressBetweenSites(cluster, run) ? [...ofSubnets, ...decisive] : decisive;
}
