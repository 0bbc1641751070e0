/** The rule `guest/too-few`, explained in docs/rules/guest/too-few.md. */

import { countOf } from '../../../util/text';
import { figures } from '../../phrases';
import { guestRoleOf, memberRefs, membersPlace, teamsIn, type GuestTeam } from '../../queries/guests';
import { isBroken } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds guest clusters and NLB clusters that are unavailable after the loss of one member. */
export const tooFew: DeclarationRule = {
  code: 'guest/too-few',
  severity: 'warning',
  about: ['guest_cluster', 'nlb_cluster'],
  check: (declaration) =>
    isBroken(declaration.declaration) ? [] : teamsIn(declaration).flatMap((team) => fewIn(team)),
};

function fewIn(team: GuestTeam): readonly Found[] {
  const members = memberRefs(team).length;
  const needed = team.kind === 'nlb_cluster' ? team.values.minimum : 1;
  const has = `${team.name} has ${countOf(members, guestRoleOf(team))}`;
  const place = membersPlace(team);
  if (members < needed) return [{ message: `${has} but needs ${String(needed)}, so it is never available.`, place }];
  if (members >= figures.fewestMembers) return [];
  return [{ message: `${has}: if its virtual machine fails, nothing takes over.`, place }];
}
