/** The rule `guest/nlb-size`, explained in docs/rules/guest/nlb-size.md. */

import { elementsIn } from '../../queries/elements';
import { ruleThresholds } from '../../phrases';
import { memberRefs, membersPlace } from '../../queries/guests';
import type { DeclarationRule } from '../../rule';

/** Finds NLB clusters with more hosts than host priorities. */
export const nlbSize: DeclarationRule = {
  code: 'guest/nlb-size',
  severity: 'warning',
  about: ['nlb_cluster'],
  check: (declaration) =>
    elementsIn(declaration, 'nlb_cluster').flatMap((farm) => {
      const max = ruleThresholds.nlbHosts;
      const hosts = memberRefs(farm).length;
      if (hosts <= max) return [];
      return [
        {
          message: `${farm.name} has ${hosts} members, but an NLB cluster supports only ${max}: ${hosts - max} of them cannot join.`,
          place: membersPlace(farm),
        },
      ];
    }),
};
