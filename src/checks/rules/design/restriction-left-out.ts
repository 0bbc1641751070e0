/** The rule `design/restriction-left-out`, explained in docs/rules/design/restriction-left-out.md. */

import { commentPatterns } from '../../../language/comments';
import type { DeclarationRule, Found } from '../../rule';

function describeRestriction(restriction: string): Pick<Found, 'message' | 'detail'> {
  return {
    message: `The design lacks a restriction of the real cluster: ${restriction}.`,
    detail: 'To count it, verify the collected file. If you remove it from the cluster, delete this comment.',
  };
}

function describeUnknown(what: string): Pick<Found, 'message' | 'detail'> {
  return {
    message: `The design may lack a restriction of the real cluster: ${what} is unknown.`,
    detail: 'Look it up in the cluster, add it to the design, and then delete this comment.',
  };
}

/** Finds the comments in which an import names a restriction of the real cluster that the design cannot state, or a setting that was not read. */
export const restrictionLeftOut: DeclarationRule = {
  code: 'design/restriction-left-out',
  severity: 'warning',
  check: ({ declaration }) =>
    declaration.comments.flatMap(({ text, span }): readonly Found[] => {
      const [, mark, restriction] = commentPatterns.leftOutRestriction.exec(text) ?? [];
      if (restriction === undefined) return [];
      return [
        {
          ...(mark === 'unknown' ? describeUnknown(restriction) : describeRestriction(restriction)),
          place: { declaration, span },
        },
      ];
    }),
};
