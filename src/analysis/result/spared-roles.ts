/** The roles that a scenario may only spare because of the node that the simulation has chosen for them. */
import { membersBehind } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import { locationKinds } from '../../model/kinds';
import { findMember } from '../../model/member-names';
import { nameInSlot } from '../../run/input';
import type { Run } from '../../run/trace';
import { distinct, present } from '../../util/arrays';
import { lacksOwner } from '../failures/assumptions';
import { findService } from '../failures/services';

function rolesBehind(cluster: Cluster, name: string): readonly Group[] {
  return present(findMember(cluster, name.toLowerCase()))
    .flatMap((own) => [...membersBehind(cluster, own)])
    .flatMap((part) => {
      if (part.kind === 'virtual_machine') return cluster.groups.get(part.group) ?? [];
      return part.kind === 'group' && part.guestCluster === undefined ? part : [];
    });
}

/** Returns the roles without an owner and without an outage on which a passed expectation relies. */
export function sparedWithoutOwner(cluster: Cluster, run: Run): readonly Group[] {
  const { actions, expectations } = run.input;
  const slots = ['node', ...locationKinds].map((kind) => kind.toUpperCase());
  if (!actions.some(({ phrase }) => slots.some((slot) => nameInSlot(phrase, slot) !== ''))) return [];
  const interrupted = new Set(run.outages.map(({ subject }) => findService(cluster, subject)?.group));
  const expected = expectations
    .filter((_, index) => run.verdicts[index]?.passed)
    .flatMap(({ statement: { term } }) =>
      term && 'subject' in term ? rolesBehind(cluster, term.subject.name.text) : [],
    );
  return distinct(expected).filter((role) => lacksOwner(role) && !interrupted.has(role));
}
