/** The rule `guest/too-few`, explained in docs/rules/guest/too-few.md. */

import { countOf } from '../../../util/text';
import { ruleThresholds } from '../../phrases';
import {
  guestRoleOf,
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
  about: ['guest_cluster', 'nlb_cluster'],
  check: (declaration) =>
    hasSyntaxErrors(declaration.declaration) ? [] : guestAndNlbClustersIn(declaration).flatMap((team) => fewIn(team)),
};

function fewIn(team: GuestOrNlbCluster): readonly Found[] {
  const members = memberRefs(team).length;
  const needed = team.kind === 'nlb_cluster' ? team.values.minimum : 1;
  const has = `${team.name} has ${countOf(members, guestRoleOf(team))}`;
  const place = membersPlace(team);
  if (members < needed) return [{ message: `${has} but needs ${needed}, so it is never available.`, place }];
  if (members >= ruleThresholds.fewestMembers) return [];
  return [{ message: `${has}: if its virtual machine fails, nothing takes over.`, place }];
}
