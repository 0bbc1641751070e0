/** The rule `group/never-fails-over`, explained in docs/rules/group/never-fails-over.md. */

import { findingSubject } from '../../../language/declaration';
import { formatList } from '../../../util/text';
import { allGroupsIn } from '../../queries/elements';
import type { DeclarationRule } from '../../rule';
import { writtenValueOf } from '../../queries/syntax';

/** Finds groups with a failover threshold of 0. They never fail over. */
export const neverFailsOver: DeclarationRule = {
  code: 'group/never-fails-over',
  severity: 'warning',
  about: ['failover_threshold='],
  check: (bound) =>
    allGroupsIn(bound)
      .filter(({ values }) => values.failover_threshold === 0)
      .map((group) => {
        const resources = formatList(group.resources.map(({ name }) => name));
        return {
          message: `Role ${group.name} has a failover threshold of 0: if its owner or one of its resources fails, ${resources === '' ? 'nothing in it' : `none of ${resources}`} is started on another node. Allow at least one failover.`,
          place: writtenValueOf(group, 'failover_threshold'),
          subjects: [findingSubject(group)],
        };
      }),
};
