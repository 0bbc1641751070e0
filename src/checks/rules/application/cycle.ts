/** The rule `application/cycle`, explained in docs/rules/application/cycle.md. */

import type { Cluster } from '../../../model/cluster';
import type { Application } from '../../../model/elements';
import { findMember } from '../../../model/member-names';
import type { Ref } from '../../../model/values';
import { present } from '../../../util/arrays';
import { formatSome } from '../../../util/text';
import { removeNeeds } from '../../edits/dependency';
import { attributeIn } from '../../edits/text';
import { dependencyTermsOf } from '../../queries/dependencies';
import { blockLabelOf } from '../../queries/syntax';
import type { DesignRule, Found } from '../../rule';

/** Finds applications that need themselves, directly or through others. */
export const applicationCycle: DesignRule = {
  code: 'application/cycle',
  severity: 'error',
  checkAll: ({ cluster }) => findCycles(cluster),
};

const maxNamed = 20;

/** A depth-first search without recursion, because a chain can be long. Each application closes one cycle at most. */
function findCycles(cluster: Cluster): readonly Found[] {
  const found = new Map<Application, Found>();
  const visited = new Set<Application>();
  const path: { readonly application: Application; readonly terms: Ref[] }[] = [];
  const enter = (application: Application): void => {
    if (visited.has(application)) return;
    visited.add(application);
    const terms = dependencyTermsOf(application.values.needs).filter(({ key }) => cluster.applications.get(key));
    path.push({ application, terms });
  };
  for (const first of cluster.applications.all) {
    enter(first);
    for (let last = path.at(-1); last; last = path.at(-1)) {
      const term = last.terms.pop();
      const needed = term && findMember(cluster, term.key);
      if (!term) path.pop();
      if (!term || needed?.kind !== 'application') continue;
      const start = visited.has(needed) ? path.findIndex(({ application }) => application === needed) : -1;
      if (start < 0) enter(needed);
      else if (!found.has(last.application))
        found.set(
          last.application,
          cycleAt(
            last.application,
            term,
            path.slice(start).map(({ application }) => application),
          ),
        );
    }
  }
  return [...found.values()];
}

function cycleAt({ name, block, declaration }: Application, term: Ref, cycle: readonly Application[]): Found {
  const names = formatSome(
    cycle.map((application) => application.name),
    maxNamed,
  );
  const removal = removeNeeds(declaration, attributeIn(block, 'needs')?.value, [term.place]);
  return {
    message: cycle.length === 1 ? `${name} needs itself.` : `${names} need each other in a cycle.`,
    detail: 'An application in a cycle counts as down. Name the roles that it needs instead.',
    place: term.place,
    related: cycle
      .slice(0, -1)
      .slice(0, maxNamed)
      .map((other) => ({ place: blockLabelOf(other), message: `${other.name} is here.` })),
    fixes: present(removal).map((edit) => ({
      title: `Remove ${term.name} from the needs of ${name}`,
      preferred: false,
      edits: [edit],
    })),
  };
}
