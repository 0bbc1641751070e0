/** The sentence of a result that counts the roles that have moved. */

import type { MovedRole } from '../../analysis/result/moved';
import { distinct } from '../../util/arrays';
import { formatCount, formatList, paragraph } from '../../util/text';

function namesOrCount(names: readonly string[], noun: string): string {
  return names.length > 2 ? formatCount(names.length, noun) : formatList(names);
}

function formatRoles(moved: readonly MovedRole[]): string {
  return namesOrCount(
    moved.map(({ role }) => role.name),
    'role',
  );
}

function describeInCluster(moved: readonly MovedRole[]): string {
  const [away, back] = [
    moved.filter(({ hasReturned }) => !hasReturned),
    moved.filter(({ hasReturned }) => hasReturned),
  ];
  const owners = namesOrCount(distinct(away.map(({ owner }) => owner)), 'node');
  const clauses = [
    ...(away.length > 0 ? [`${formatRoles(away)} moved to ${owners}`] : []),
    ...(back.length > 0 ? [`${formatRoles(back)} moved and returned`] : []),
  ];
  return clauses.length > 0 ? `${clauses.join('; ')}.` : '';
}

/** Returns `A and B moved to N2.` or `12 roles moved to 3 nodes.`; empty if no role has moved. */
export function describeMoved(moved: readonly MovedRole[]): string {
  const inGuests = describeInCluster(moved.filter(({ role }) => role.guestCluster !== undefined));
  return paragraph(
    describeInCluster(moved.filter(({ role }) => role.guestCluster === undefined)),
    inGuests && `In the guests, ${inGuests}`,
  );
}
