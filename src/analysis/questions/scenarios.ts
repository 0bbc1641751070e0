/** The open questions of a scenario that passes. */
import type { ExpectTerm } from '../../language/tree';
import { partsOfMember } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import { siteOf } from '../../model/sites';
import { nodeOfOwner } from '../../run/subjects';
import type { StateValue, Run } from '../../run/trace';
import { simulateInSlices } from '../../simulation/simulate';
import { mapProgress } from '../../util/slices';
import { untestedScenario } from '../result/untested';
import { cautiousCluster } from './cautious-cluster';
import { openQuestions } from './open-questions';
import type { OpenQuestion } from './question';
import type { Trial, Work } from './trials';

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

/** Checks whether an expectation says where something runs, or is about one of the roles that start on another node. */
function reliesOnOwners(term: ExpectTerm | undefined, roles: readonly Group[]): boolean {
  if (roles.length === 0 || !term || !('subject' in term)) return false;
  if (term.kind === 'owned' || (term.kind === 'state' && term.on)) return true;
  return roles
    .flatMap((role) => [role, ...role.resources, ...partsOfMember(role)])
    .some(({ key }) => key === term.subject.name.text.toLowerCase());
}

/** Runs the scenario again with cautious values. A scenario that fails or proves nothing has no questions. */
export function* scenarioQuestions(cluster: Cluster, run: Run): Work<readonly OpenQuestion[]> {
  const { verdicts, input } = run;
  if (verdicts.length === 0 || verdicts.some(({ passed }) => !passed) || untestedScenario(cluster, run)) return [];
  const trial: Trial = function* (open) {
    const placed = open.flatMap(({ owners }) => [...(owners?.keys() ?? [])]);
    const expectations = input.expectations.filter(({ statement }) => !reliesOnOwners(statement.term, placed));
    const slices = simulateInSlices(cautiousCluster(cluster, open), { ...input, expectations });
    const cautious = yield* mapProgress(slices, () => ({ done: 0, total: 1 }));
    const verdict = cautious.verdicts.find(({ passed }) => !passed);
    return verdict && { kind: 'expectation', verdict };
  };
  const moved = rolesChangingSite(cluster, run);
  const changesSite = ({ name }: Group): boolean => moved.has(name);
  return yield* openQuestions(cluster, { trials: [trial], judgesTimes: true, isOneRun: true, changesSite });
}
