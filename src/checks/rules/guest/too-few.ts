/** The rule `guest/too-few`, explained in docs/rules/guest/too-few.md. */

import { countOf } from '../../../util/text';
import { ruleThresholds } from '../../phrases';
import {
  memberNoun,
  memberRefs,
  membersPlace,
  guestAndNlbClustersIn,
  type GuestOrNlbCluster,
} from '../../queries/guests';
import { hasSyntaxErrors } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds guest clusters and NLB clusters that are unavailable after the loss of one member. */
export const tooFew: DeclarationRule = {
  code: 'guest/too-few',
  severity: 'warning',
  mayReportErrors: true,
  about: ['guest_cluster', 'nlb_cluster'],
  check: (declaration) =>
    hasSyntaxErrors(declaration.declaration)
      ? []
      : guestAndNlbClustersIn(declaration).flatMap((guestCluster) => findTooFewMembers(guestCluster)),
};

function findTooFewMembers(guestCluster: GuestOrNlbCluster): readonly Found[] {
  const members = memberRefs(guestCluster).length;
  const needed = guestCluster.kind === 'nlb_cluster' ? guestCluster.values.minimum : 1;
  const has = `${guestCluster.name} has ${countOf(members, memberNoun(guestCluster))}`;
  const place = membersPlace(guestCluster);
  if (members < needed)
    return [{ message: `${has} but needs ${needed}, so it is never available.`, severity: 'error', place }];
  if (members === needed && members > 1)
    return [{ message: `${has} and needs all of them, so it is down if one fails.`, severity: 'hint', place }];
  if (members >= ruleThresholds.fewestMembers) return [];
  return [{ message: `${has}: if its virtual machine fails, nothing takes over.`, place }];
}
