/** The fix that merges groups which need the same disk. */

import type { Edit, Fix } from '../../language/declaration';
import { writeName } from '../../language/tokens';
import type { Block } from '../../language/tree';
import type { Cluster } from '../../model/cluster';
import { isDiskResource, type Disk, type DiskResource, type Group, type Resource } from '../../model/elements';
import { hostVolumeOf } from '../../model/paths';
import { formatList } from '../../util/text';
import type { Checked } from '../facts/types';
import { dependencyRequires, waitsFor } from '../queries/dependencies';
import { diskHomeOf } from '../queries/disks';
import { filesOfResource } from '../queries/files';
import { resolveReference, nameIndexOf } from '../queries/names';
import { hasSyntaxErrors, isUnreadable, blockLabelOf } from '../queries/syntax';
import { requireAll } from './dependency';
import { mergeGroups } from './groups';
import { addDiskResources } from './resources';

/**
 * Returns the fix that merges groups into the first one, and adds the dependencies that become possible. Disks in
 * Available Storage that the group needs are added to it. No fix if one of the groups has syntax errors. Not preferred:
 * the files could move instead, and the merged group needs enough free memory on one node.
 */
export function mergeFix(
  design: Checked,
  [target, ...sources]: readonly Group[],
  available: readonly Disk[],
): readonly Fix[] {
  if (!target || sources.length === 0) return [];
  const { cluster } = design;
  const groups = [target, ...sources];
  if (groups.some(({ declaration }) => hasSyntaxErrors(declaration))) return [];
  const title = `Merge ${formatList(sources.map((group) => `role ${group.name}`))} into role ${target.name}`;
  const second = duplicateResources(groups);
  const changes = [
    ...(available.length > 0 ? [addDiskResources(cluster, target, available)] : []),
    ...groups.flatMap((group) =>
      group.resources
        .filter((resource) => !second.has(resource.block))
        .flatMap((resource) => newDependencies(design, groups, group, available, resource)),
    ),
    ...renameInScenarios(design, target, sources),
  ];
  const edits = mergeGroups(design.documents, target, sources, changes, second);
  return [{ title, preferred: false, edits }];
}

/** Returns duplicate resources: blocks for a disk that has a resource in an earlier group too. */
function duplicateResources([target, ...sources]: readonly Group[]): ReadonlySet<Block> {
  const known = new Set(target?.resources.filter(isDiskResource).map(({ disk }) => disk.key));
  const second = new Set<Block>();
  for (const resource of sources.flatMap(({ resources }) => resources.filter(isDiskResource))) {
    if (known.has(resource.disk.key)) second.add(resource.block);
    known.add(resource.disk.key);
  }
  return second;
}

/** Returns dependencies that are only possible after the merge, because they refer to disks of the other groups. */
function newDependencies(
  design: Checked,
  groups: readonly Group[],
  group: Group,
  available: readonly Disk[],
  resource: Resource,
): readonly Edit[] {
  if (isUnreadable(resource, 'depends_on')) return [];
  const { cluster } = design;
  const providers = new Set<string>();
  for (const disk of disksNeeded(design, resource)) {
    const home = diskHomeOf(cluster, disk);
    const fromOther = home.kind === 'group' && home.group !== group && groups.includes(home.group);
    const provider = home.kind === 'group' ? home.resource.name : disk.name;
    const isNew = fromOther || (home.kind === 'available' && available.includes(disk));
    const known = cluster.resources.get(provider.toLowerCase());
    const makesRing = known !== undefined && waitsFor(cluster, known, resource.key);
    if (isNew && !makesRing && !dependencyRequires(resource.values.depends_on, provider.toLowerCase()))
      providers.add(provider);
  }
  return providers.size > 0 ? requireAll(resource, [...providers]) : [];
}

/**
 * Returns the disks with files of a resource. For a disk resource, returns the disks on which its volumes are mounted.
 */
function disksNeeded(design: Checked, resource: Resource): readonly Disk[] {
  if (isDiskResource(resource)) return hostDisks(design.cluster, resource);
  return filesOfResource(design, resource).flatMap(({ resolution }) =>
    resolution.kind === 'volume' ? [resolution.disk] : [],
  );
}

function hostDisks(cluster: Cluster, { disk: ref }: DiskResource): readonly Disk[] {
  const disk = cluster.disks.get(ref.key);
  return (disk?.volumes ?? []).flatMap((volume) => {
    const host = cluster.disks.get(hostVolumeOf(cluster, volume)?.disk);
    return host && host !== disk ? [host] : [];
  });
}

/** Updates scenarios: references to removed groups now refer to the merged one. */
function renameInScenarios(design: Checked, target: Group, sources: readonly Group[]): readonly Edit[] {
  const names = nameIndexOf(design);
  return sources.flatMap((source) => {
    const label = blockLabelOf(source);
    return design.facts
      .groupsNamed(source.key)
      .filter((reference) => resolveReference(names, reference)?.place.span === label.span)
      .map(({ ref }) => ({ place: ref.place, newText: writeName(target.name) }));
  });
}
