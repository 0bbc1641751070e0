/** *Depends On…*: decides which attribute it edits for an element, and lists what can be ticked. */

import type { DesignEdit } from '../../../checks/edits/change-element';
import { possibleNeeds, possibleProviders, setDependencies, setNeeds } from '../../../checks/edits/depends-on';
import { possibleEarlierRoles, setStartOrder, supportsStartOrder } from '../../../checks/edits/start-order';
import { neededBy } from '../../../checks/queries/dependencies';
import { parseId, soleMachineOf } from '../../../diagram/ids';
import { resourceTypeName } from '../../../diagram/labels';
import { groupOfElement } from '../../../diagram/views/input';
import { isResourceMember, unitOfMember } from '../../../model/applications';
import type { Cluster } from '../../../model/cluster';
import type { Application, Group, Resource } from '../../../model/elements';
import { findGroup } from '../../../model/guest-clusters';
import { labelOfKind } from '../../../model/kinds';
import { findMember } from '../../../model/member-names';
import { dependencyKeys, type Dependency } from '../../../model/values';
import type { ChangeRefusal, ProviderChoice, ProviderList } from '../../../protocol/side-bar';

type Dependent = Application | Group | Resource;

/** A virtual machine that is alone in its role stands for that role, if the release has start orders. */
export function findDependent(cluster: Cluster, id: string): Dependent | undefined {
  const { kind, key } = parseId(id);
  if (kind === 'application') return cluster.applications.get(key);
  const role = groupOfElement(cluster, id);
  const isRole = kind === 'group' || (role && soleMachineOf(role)?.key === key && supportsStartOrder(cluster, role));
  return isRole ? role : cluster.resources.get(key);
}

const expressionHint = 'Tick what it needs. New ticks are added with “and”.';

function expressionChoices(
  expression: Dependency | undefined,
  candidates: readonly Pick<Dependent, 'key' | 'name'>[],
  typeOf: (key: string) => string,
): readonly ProviderChoice[] {
  const named = new Set(dependencyKeys(expression));
  const needed = new Set(neededBy(expression));
  return candidates.map(({ key, name }) => {
    const picked = named.has(key);
    return {
      name,
      picked,
      description: picked && !needed.has(key) ? `${typeOf(key)} · alternative (or)` : typeOf(key),
    };
  });
}

function listOfResource(cluster: Cluster, resource: Resource): ProviderList | ChangeRefusal {
  const choices = expressionChoices(resource.values.depends_on, possibleProviders(cluster, resource), (key) => {
    const provider = cluster.resources.get(key);
    return provider?.group === resource.group ? resourceTypeName(provider) : 'not a resource of this role';
  });
  if (choices.length === 0)
    return { refused: `The role has no resource that ${resource.name} can depend on without a cycle.` };
  return { title: `${resource.name} Depends On`, hint: expressionHint, choices };
}

function listOfApplication(cluster: Cluster, application: Application): ProviderList | ChangeRefusal {
  const choices = expressionChoices(application.values.needs, possibleNeeds(cluster, application), (key) => {
    const member = findMember(cluster, key);
    if (member && isResourceMember(member)) return `resource of ${unitOfMember(cluster, member)?.name ?? ''}`;
    return member ? labelOfKind(member.kind) : 'not declared';
  });
  if (choices.length === 0) return { refused: `The design has no role or server that ${application.name} can need.` };
  return { title: `${application.name} Needs`, hint: expressionHint, choices };
}

function describeRole(role: Group | undefined): string {
  if (!role) return 'not declared';
  const machine = soleMachineOf(role);
  if (!machine) return 'role';
  return machine.key === role.key ? 'virtual machine' : `role of ${machine.name}`;
}

function listOfRole(cluster: Cluster, role: Group): ProviderList | ChangeRefusal {
  if (!supportsStartOrder(cluster, role))
    return {
      refused: 'A role can wait for other roles from Windows Server 2016 on. Select one of its resources instead.',
    };
  const earlier = new Set(role.values.starts_after?.map(({ key }) => key));
  const choices = possibleEarlierRoles(cluster, role).map(({ key, name }) => ({
    name,
    picked: earlier.has(key),
    description: describeRole(findGroup(cluster, key)),
  }));
  if (choices.length === 0)
    return { refused: `There is no other role that ${role.name} can start after without a cycle.` };
  return { title: `${role.name} Starts After`, hint: 'Tick the roles that must be online before it starts.', choices };
}

export function providerList(cluster: Cluster, dependent: Dependent): ProviderList | ChangeRefusal {
  if (dependent.kind === 'application') return listOfApplication(cluster, dependent);
  if (dependent.kind === 'group') return listOfRole(cluster, dependent);
  return listOfResource(cluster, dependent);
}

export function setProviders(cluster: Cluster, dependent: Dependent, names: readonly string[]): DesignEdit {
  if (dependent.kind === 'application') return setNeeds(cluster, dependent, names);
  if (dependent.kind === 'group') return setStartOrder(cluster, dependent, names);
  return setDependencies(cluster, dependent, names);
}
