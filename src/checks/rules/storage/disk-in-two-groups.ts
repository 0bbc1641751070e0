/** The rule `storage/disk-in-two-groups`, explained in docs/rules/storage/disk-in-two-groups.md. */

import { isDiskResource, type DiskResource } from '../../../model/elements';
import type { Checked } from '../../facts/types';
import { groupsOnDisk } from '../../queries/disks';
import { ofResources } from '../../queries/elements';
import { blockLabelOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds disks with several resources. If several groups have files on the disk, another rule reports it. */
export const diskInTwoGroups: DeclarationRule = {
  code: 'storage/disk-in-two-groups',
  severity: 'error',
  about: ['physical_disk', 'storage_class'],
  check: (declaration, design) => ofResources(declaration, isDiskResource, (resource) => second(design, resource)),
};

function second(design: Checked, resource: DiskResource): readonly Found[] {
  const { cluster, facts } = design;
  const disk = cluster.disks.get(resource.disk.key);
  const all = facts.resourcesOfDisk(resource.disk.key);
  if (!disk || all.length < 2) return [];
  const [user, ...others] = groupsOnDisk(design, disk);
  if (others.length > 0) return [];
  const right = all.find(({ group }) => group === user?.key) ?? all[0];
  if (!right || right === resource) return [];
  const nameOf = ({ group }: DiskResource): string => cluster.groups.get(group)?.name ?? '';
  const where =
    right.group === resource.group
      ? `has two resources in role ${nameOf(right)}`
      : `has resources in roles ${nameOf(right)} and ${nameOf(resource)}`;
  return [
    {
      message: `Disk ${disk.name} ${where}, so this one can never come online.`,
      detail: 'A disk can only have one resource.',
      place: blockLabelOf(resource),
      related: [
        { place: blockLabelOf(right), message: `The resource of ${disk.name} in role ${nameOf(right)} is here.` },
      ],
    },
  ];
}
