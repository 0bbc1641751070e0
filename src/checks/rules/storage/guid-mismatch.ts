/** The rule `storage/guid-mismatch`, explained in docs/rules/storage/guid-mismatch.md. */

import type { Fix } from '../../../language/declaration';
import { writeString } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import { possibleOwners } from '../../../model/owners';
import { guidInPath } from '../../../model/paths';
import { ofEach } from '../../../util/arrays';
import { formatList } from '../../../util/text';
import type { ClusteredFile } from '../../facts/types';
import { filesIn, managedPath } from '../../queries/files';
import { blockLabelOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds paths with a GUID that only some nodes know. They are invalid after the group has moved to another node. */
export const guidMismatch: DeclarationRule = {
  code: 'storage/guid-mismatch',
  severity: 'error',
  about: ['vhd', 'virtual_machine_configuration'],
  oncePerPlace: true,
  check: (declaration, design) => ofEach(filesIn(declaration, design), (file) => mismatch(design.cluster, file)),
};

function mismatch(cluster: Cluster, { path, resource, group, resolution }: ClusteredFile): readonly Found[] {
  if (resolution.kind !== 'volume' || resolution.by !== 'node_guid' || !resolution.disk.values.clustered) return [];
  const guid = guidInPath(path.text);
  if (guid === undefined) return [];
  const { volume, disk } = resolution;
  const knowing = (resolution.onlyOn ?? []).map((key) => cluster.nodes.get(key)?.name ?? key);
  const managed = volume.values.guid;
  const right = managedPath(path.text, volume);
  const fix: Fix | undefined =
    right === undefined
      ? undefined
      : {
          title: managed === undefined ? `Change to ${right}` : `Change to ${managed}, the GUID that the cluster uses`,
          preferred: true,
          edits: [{ place: path.place, newText: writeString(right) }],
        };
  const kept = managed === undefined ? 'has no GUID for it' : `uses ${managed}`;
  const target = possibleOwners(cluster, group).find((node) => !knowing.includes(node.name))?.name;
  const failure = target === undefined ? '' : `On ${target}, ${resource.name} cannot come online.`;
  return [
    {
      message: `Only ${formatList(knowing)} ${knowing.length === 1 ? 'knows' : 'know'} a volume of disk ${disk.name} by GUID {${guid}}; the cluster ${kept}.`,
      detail: failure,
      place: path.place,
      related: [{ place: blockLabelOf(volume), message: `The volume on disk ${disk.name} is declared here.` }],
      fixes: fix ? [fix] : [],
    },
  ];
}
