/** The rule `storage/folder-unavailable`, explained in docs/rules/storage/folder-unavailable.md. */

import type { Fix } from '../../../language/declaration';
import { writeString } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import { folderOf, isDiskResource, isSqlServer, type Group, type Resource } from '../../../model/elements';
import { possibleOwners } from '../../../model/owners';
import { resolveInGroup, sharedVolumePath, type Resolution } from '../../../model/paths';
import { availabilityGroupOf } from '../../../model/replicas';
import type { PathValue } from '../../../model/values';
import { ofEach } from '../../../util/arrays';
import { requireAll } from '../../edits/dependency';
import { addDiskResources, addToCluster } from '../../edits/resources';
import { dependencyTermsOf } from '../../queries/dependencies';
import { clusteredRoots, diskHomeOf, isBuiltIn, isMountHalfClustered, withoutRoot } from '../../queries/disks';
import { groupsIn } from '../../queries/elements';
import { isSqlAgent } from '../../queries/expected-providers';
import { describeLocalDrive } from '../../queries/files';
import { blockLabelOf, hasSyntaxErrors } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds shares, data folders and scripts on volumes that their role cannot use on every node. */
export const folderUnavailable: DeclarationRule = {
  code: 'storage/folder-unavailable',
  severity: 'error',
  about: ['resource', 'file_share', 'generic_script'],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    hasSyntaxErrors(bound.declaration)
      ? []
      : ofEach(groupsIn(bound), (group) => ofEach(group.resources, (resource) => misplaced(cluster, group, resource))),
};

interface Obstacle {
  readonly where: string;
  readonly fix?: Fix;
}

function misplaced(cluster: Cluster, group: Group, resource: Resource): readonly Found[] {
  const path = resource.kind === 'generic_script' ? resource.values.script_file_path : folderOf(resource);
  if (!path) return [];
  const target = resolveInGroup(cluster, path.text, group.key);
  const disk = target.kind === 'volume' ? target.disk : undefined;
  const isScaleOut =
    resource.kind === 'file_share' &&
    group.resources.some((server) => server.kind === 'file_server' && server.values.scale_out);
  const obstacle: Obstacle | undefined =
    isScaleOut && disk?.values.shared_volume === false
      ? { where: `disk ${disk.name}, which is not a Cluster Shared Volume (shared_volume = true)` }
      : obstacleOf(cluster, group, resource, target);
  if (!obstacle) return [];
  const roots = clusteredRoots(cluster, group).filter((root) => !isScaleOut || sharedVolumePath.test(root));
  return [
    {
      severity: target.kind === 'local' && mayWorkOnLocalDrive(cluster, group) ? 'warning' : 'error',
      message: `${path.text} does not move with ${resource.name}: it is on ${obstacle.where}.`,
      detail: isScaleOut
        ? 'A scale-out file server needs its shares on every node at once.'
        : `${resource.name} fails on a node without it. Use a disk of role ${group.name}.`,
      place: path.place,
      related: disk ? [{ place: blockLabelOf(disk), message: `Disk ${disk.name} is declared here.` }] : [],
      fixes: [...(obstacle.fix ? [obstacle.fix] : []), ...roots.map((root) => moveTo(root, path))],
    },
  ];
}

/** Other software can keep its own copies, or replicate a local drive. */
function mayWorkOnLocalDrive(cluster: Cluster, group: Group): boolean {
  const isOtherSoftware = (other: Resource): boolean =>
    other.kind === 'resource' && !isSqlServer(other) && !isSqlAgent(other);
  const staysOnOneNode = group.guestCluster === undefined && possibleOwners(cluster, group).length < 2;
  return staysOnOneNode || group.resources.some(isOtherSoftware);
}

function obstacleOf(cluster: Cluster, group: Group, resource: Resource, target: Resolution): Obstacle | undefined {
  // Each node can have its own copy of a script, and each replica has its own databases.
  const hasCopies = (nodes: readonly string[]): boolean | undefined =>
    resource.kind === 'generic_script' ||
    (resource.kind === 'resource' && availabilityGroupOf(group)?.replicas.every(({ key }) => nodes.includes(key)));
  if (target.kind === 'local' && !hasCopies(target.nodes)) return { where: describeLocalDrive(cluster, target) };
  if (target.kind !== 'volume' || isMountHalfClustered(cluster, target.volume)) return undefined;
  const { disk } = target;
  const home = diskHomeOf(cluster, disk);
  if (home.kind === 'unclustered')
    return { where: `disk ${disk.name}, which is not clustered`, fix: addToCluster(disk) };
  // Other rules report a disk in two roles, and a dependency on a disk outside the role.
  const namesDisk = (other: Resource): boolean =>
    (isDiskResource(other) && other.disk.key === disk.key) ||
    dependencyTermsOf(other.values.depends_on).some(({ key }) => key === disk.key);
  if (home.kind === 'shared' || home.kind === 'share' || group.resources.some(namesDisk)) return undefined;
  if (home.kind === 'group') return { where: `disk ${disk.name} of role ${home.group.name}` };
  const where = `disk ${disk.name}, which is not in role ${group.name}`;
  if (home.kind === 'reserved' || !isBuiltIn(cluster, disk)) return { where };
  const edits = [addDiskResources(cluster, group, [disk]), ...requireAll(resource, [disk.name])];
  return { where, fix: { title: `Add disk ${disk.name} to role ${group.name}`, preferred: false, edits } };
}

function moveTo(root: string, { text, place }: PathValue): Fix {
  const moved = root + withoutRoot(text);
  const edits = [{ place, newText: writeString(moved) }];
  return { title: `Use ${moved} (move the files there first)`, preferred: false, edits };
}
