/** The rule `storage/guid-ambiguous`, explained in docs/rules/storage/guid-ambiguous.md. */

import { ofEach } from '../../../util/arrays';
import { formatList } from '../../../util/text';
import type { Disk, Volume } from '../../../model/elements';
import { disksIn } from '../../queries/elements';
import type { DeclarationRule, Found } from '../../rule';
import { blockHeaderOf, type Place } from '../../../language/declaration';

/**
 * Finds volumes for which some nodes have additional GUIDs. A path that was created on such a node can contain a GUID
 * that is invalid on other nodes.
 */
export const guidAmbiguous: DeclarationRule = {
  code: 'storage/guid-ambiguous',
  severity: 'warning',
  about: ['guid_on='],
  check: (declaration, { cluster }) =>
    ofEach(disksIn(declaration), (disk) =>
      ofEach(disk.volumes, (volume) => ambiguous(disk, volume, (key) => cluster.nodes.get(key)?.name)),
    ),
};

function ambiguous(disk: Disk, volume: Volume, nameOf: (key: string) => string | undefined): readonly Found[] {
  if (!disk.values.clustered || volume.values.guid_on.size === 0) return [];
  const managed = volume.values.guid && normalizedGuid(volume.values.guid);
  const additional = [...volume.values.guid_on].flatMap(([key, guids]) => {
    const name = nameOf(key);
    const others = guids.filter((guid) => normalizedGuid(guid) !== managed);
    return name !== undefined && others.length > 0 ? [{ key, name, others }] : [];
  });
  const [first] = additional;
  if (!first) return [];
  const names = formatList(additional.map(({ name }) => name));
  const guids = [
    ...new Map(additional.flatMap(({ others }) => others.map((guid) => [normalizedGuid(guid), guid]))).values(),
  ];
  const path = volume.path?.text ?? '';
  const subject = path === '' ? 'a volume' : path;
  const kept = volume.values.guid === undefined ? 'has no GUID for it' : `uses ${volume.values.guid}`;
  return [
    {
      message: `${names} also ${additional.length > 1 ? 'know' : 'knows'} ${subject} of disk ${disk.name} as ${formatList(guids)}, but the cluster ${kept}.`,
      detail: 'A path copied from there may not be valid on other nodes.',
      place: placeOf(volume, first.key),
    },
  ];
}

/** Removes the braces from a GUID and converts it to lower case. */
function normalizedGuid(guid: string): string {
  return guid.toLowerCase().replaceAll(/[{}]/g, '');
}

/** Returns the place of the additional GUIDs of a node. */
function placeOf(volume: Volume, node: string): Place {
  const { block, declaration } = volume;
  for (const item of block.items) {
    if (item.kind !== 'attribute' || item.name.text !== 'guid_on') continue;
    if (item.key?.text.toLowerCase() === node && item.value) return { declaration, span: item.value.span };
  }
  return blockHeaderOf(volume);
}
