/** The rule `group/never-fails-over`, explained in docs/rules/group/never-fails-over.md. */

import { findingSubject } from '../../../language/declaration';
import { removeValues } from '../../edits/value-fixes';
import { blockStating, allGroupsIn } from '../../queries/elements';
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
      .map((group) => ({
        message: `Role ${group.name} never fails over: its failover threshold is 0.`,
        detail: 'Allow at least one failover.',
        place: writtenValueOf(group, 'failover_threshold'),
        subjects: [findingSubject(group)],
        fixes: removeValues(blockStating(bound, group, 'failover_threshold') ?? group, ['failover_threshold']),
      })),
};
