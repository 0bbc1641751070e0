/** Why a scenario is not tested, in words. The command, the Testing view, the side bar and the report all show this. */
import { untestedScenario } from '../../analysis/result/untested';
import type { Cluster } from '../../model/cluster';
import type { Run } from '../../run/trace';
import { describeWhyUntested } from '../assumptions';
import { describeNoServices } from '../no-services';

/** Returns undefined if the scenario is tested, or if an expectation fails. */
export function describeUntestedScenario(cluster: Cluster, run: Run): string | undefined {
  const found = untestedScenario(cluster, run);
  if (!found) return undefined;
  if (found.kind === 'cut_off')
    return `The run reached its limit of ${run.bounded ? 'events' : 'time'} before the scenario ended.`;
  if (found.kind === 'faults') return describeWhyUntested(found.untested);
  const expectation = `“expect ${found.verdict.text}”`;
  if (found.kind === 'refused') return `${expectation} does not test “${found.action.text}”, which was refused.`;
  if (found.kind === 'too_early')
    return `${expectation} is checked before “${found.action.text}” can have an effect. Expect something of the time after that action.`;
  if (found.kind === 'lucky_vote')
    return `${expectation} fails if dynamic quorum takes the vote from ${found.node.name}. Windows chooses that node at random.`;
  if (found.kind === 'doubt') return `${expectation} may not hold, because ${found.doubt.summary}.`;
  return found.kind === 'no_services'
    ? `${expectation} cannot fail, because the design ${describeNoServices(cluster)}.`
    : `${expectation} cannot fail, because what it names never runs. Start it in the design or in the scenario.`;
}
