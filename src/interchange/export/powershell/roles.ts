/** Roles that scripts cannot build resource by resource: another tool creates them, or the cluster can lack one of their resource types. */
import type { Cluster } from '../../../model/cluster';
import type { Group, Resource } from '../../../model/elements';
import { availabilityGroupType } from '../../../model/replicas';
import { formatList } from '../../../util/text';
import { resourceTypeOf } from './parameters';

/** A tool that creates a role together with its name and addresses. */
export interface RoleCreator {
  /** The resource types that it creates. */
  readonly types: RegExp;
  readonly name: string;
  /** What the administrator has to do: a sentence without its full stop. */
  readonly advice: string;
}

/** The first that fits counts. An instance of SQL Server also needs Setup if another one has registered the types. */
const creators: readonly RoleCreator[] = [
  {
    types: new RegExp(`^${availabilityGroupType}$`, 'i'),
    name: 'SQL Server',
    advice: 'Create the availability group in SQL Server',
  },
  { types: /^SQL Server\b/i, name: 'SQL Server Setup', advice: 'Run SQL Server Setup on each node' },
  {
    types: /^Scale Out File Server$/i,
    name: 'Add-ClusterScaleOutFileServerRole',
    advice: 'Run Add-ClusterScaleOutFileServerRole',
  },
];

const accessPointTypes = /^(?:IP Address|IPv6 Address|(?:Distributed )?Network Name)$/i;

/** Types that every cluster has (Microsoft, Get-ClusterResourceType). Others can depend on the release and on installed software. */
const builtInTypes =
  /^(?:IP Address|IPv6 Address|Network Name|File Server|Physical Disk|Generic (?:Application|Script|Service))$/i;

function hasType(resource: Resource, types: RegExp): boolean {
  return types.test(resourceTypeOf(resource) ?? '');
}

/** Returns the tool that creates the role of a group; undefined if a script can. */
export function roleCreatorOf({ resources }: Group): RoleCreator | undefined {
  return creators.find(({ types }) => resources.some((resource) => hasType(resource, types)));
}

/** Checks whether another tool creates a resource. It can choose another name, so a script that adds the resource could add it twice. */
export function comesWithRole(resource: Resource, group: Group): boolean {
  const creator = roleCreatorOf(group);
  return creator !== undefined && (hasType(resource, creator.types) || hasType(resource, accessPointTypes));
}

/** Returns the resource types that a script has to find in the cluster before it creates anything of a group. */
export function optionalTypesOf(group: Group): readonly string[] {
  const types = group.resources.flatMap((resource) =>
    resource.kind === 'resource' && !comesWithRole(resource, group) ? (resource.values.type ?? []) : [],
  );
  return [...new Set(types.filter((type) => !builtInTypes.test(type)))];
}

export function hasFileServer({ resources }: Group): boolean {
  return resources.some((resource) => hasType(resource, /^(?:Scale Out )?File Server$/i));
}

/** Returns the sentence about file servers for the list of what a build script does not do. */
export function fileServerNotes({ groups }: Cluster): readonly string[] {
  const names = groups.all.filter(hasFileServer).map(({ name }) => name);
  if (names.length === 0) return [];
  return [`The feature FS-FileServer, which these roles need: ${formatList(names)}. Install it on all nodes first.`];
}
