/** The rule `group/no-possible-owner`, explained in docs/rules/group/no-possible-owner.md. */

import { blockHeaderOf } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import type { Group } from '../../../model/elements';
import { ownerListsOf, type OwnerList } from '../../../model/owners';
import { ofEach } from '../../../util/arrays';
import { formatList } from '../../../util/text';
import { addressDependencyOf, joinWith } from '../../edits/alternatives';
import { dependencyPlace } from '../../edits/dependency';
import { dependencyTermsOf } from '../../queries/dependencies';
import { allGroupsIn } from '../../queries/elements';
import {
  connectedOwners,
  ownerCandidatesOf,
  possibleCandidates,
  relatedLists,
  formatListResources,
} from '../../queries/owners';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds groups that no node can own: their resources have no common possible owner, or none is connected to the network of an IP address. */
export const noPossibleOwner: DeclarationRule = {
  code: 'group/no-possible-owner',
  severity: 'error',
  about: ['possible_owners=', 'availability_group', 'ip_address'],
  check: (bound, { cluster }) =>
    ofEach(allGroupsIn(bound), (group) => [...withoutOwner(cluster, group), ...unconnected(cluster, group)]),
};

/** Finds groups with IP addresses in networks that no possible owner is connected to. */
function unconnected(cluster: Cluster, group: Group): readonly Found[] {
  const { possible, nodes, addresses } = connectedOwners(cluster, group);
  const [first] = addresses;
  if (!first || possible.length === 0 || nodes.length > 0) return [];
  const names = formatList(addresses.map(({ name }) => name));
  const [dependency, second] = group.resources.flatMap((name) => addressDependencyOf(group, name) ?? []);
  if (dependency && !second && addresses.length > 1) {
    const named = new Set(dependencyTermsOf(dependency).map(({ key }) => key));
    const omitted = addresses.filter(({ key }) => !named.has(key)).map(({ name }) => name);
    if (dependency.kind === 'and' || omitted.length > 0) {
      const message = `Role ${group.name} cannot come online: it needs ${names} at once, but no node is in all their networks.`;
      const detail = 'Join the addresses of different subnets with “or”.';
      const related = [{ place: blockHeaderOf(first), message: `${first.name} is here.`, canHide: true } as const];
      return [
        { message, detail, place: dependencyPlace(dependency), related, fixes: joinWith(dependency, 'or', omitted) },
      ];
    }
  }
  return [
    {
      message: `Role ${group.name} cannot come online: no possible owner is connected to the network of ${names}.`,
      detail: 'Connect the nodes to it, or correct the address.',
      place: blockHeaderOf(first),
    },
  ];
}

function withoutOwner(cluster: Cluster, group: Group): readonly Found[] {
  const lists = ownerListsOf(group);
  if (lists.length === 0 || possibleCandidates(cluster, group)?.length !== 0) return [];
  const candidates = ownerCandidatesOf(cluster, group) ?? [];
  if (candidates.length === 0) return [];
  const alone = lists.find(({ owners }) => !owners.some(({ key }) => candidates.some((one) => one.key === key)));
  const only = alone?.resources.length === 1 ? alone.resources[0] : undefined;
  const what = group.guestCluster === undefined ? 'node' : 'member';
  return [
    {
      message: `Role ${group.name} cannot come online: no ${what} can own all its resources.`,
      detail: `${formatList(lists.map(describeList))}.`,
      place: only ? writtenValueOf(only, 'possible_owners') : blockHeaderOf(group),
      related: relatedLists(lists),
    },
  ];
}

function describeList(list: OwnerList): string {
  const names = [...new Set(list.owners.map(({ name }) => name))];
  return `${formatListResources(list)} can ${names.length === 0 ? 'have no owner' : `only run on ${formatList(names, 'or')}`}`;
}
