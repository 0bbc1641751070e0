/** The virtual machines that only the list has, with the volume and the node that each gets. */

import { newNameProblem } from '../../checks/edits/add-elements';
import { volumeChoices, volumeFinder } from '../../checks/edits/move-to-volume';
import { spreadOverPlaces } from '../../checks/edits/new-machines';
import { bytesIn, textsIn } from '../../checks/edits/templates';
import { nodeKey } from '../../interchange/import/cluster/records';
import { keyOf } from '../../interchange/import/inventory/targets';
import type { Design } from '../../model/design';
import type { ListedMachine } from '../../protocol/update';
import { stateIn, usualSizes } from '../machine-table/changes';
import { applicationsIn } from './applications';
import { bytesOfCell, difference, formatSize, formatSizes, statedIn, type Difference } from './difference';

/** Returns the bytes by which the changes that are selected at first enlarge each file. */
function fileGrowthOf(design: Design, changed: readonly Difference[]): ReadonlyMap<string, number> {
  return new Map(
    changed.flatMap(({ machine, disk, texts, isPreselected }) => {
      const vhd = machine?.vhds[disk ? (disk.index ?? -1) : 0];
      const bytes = disk?.bytes ?? bytesOfCell(design, 'storage', texts?.['storage']);
      return vhd && bytes > 0 && isPreselected ? [[vhd.path.text, bytes - (vhd.values.size ?? 0)]] : [];
    }),
  );
}

export function newMachines(
  design: Design,
  listed: readonly ListedMachine[],
  changed: readonly Difference[],
): readonly Difference[] {
  if (listed.length === 0) return [];
  const { cluster } = design;
  const usual = usualSizes(design);
  const findVolume = volumeFinder(cluster);
  const placeFor = spreadOverPlaces(cluster, fileGrowthOf(design, changed));
  const volumes = new Map(volumeChoices(cluster).map(({ name, path }) => [keyOf(path), name]));
  const rows = listed.map((machine) => {
    const cells = { ...statedIn(machine.ifNew), ...statedIn(machine.texts) };
    const { application, volume, owner, state = 'running', ...others } = cells;
    const isStopped = stateIn(state) !== 'running';
    const stated: ListedMachine['texts'] = { ...others, ...(isStopped && { state }) };
    const found = volume === undefined ? undefined : findVolume(volume);
    const root = found && 'path' in found ? found : undefined;
    const node = owner && (cluster.nodes.get(keyOf(owner)) ?? cluster.nodes.get(nodeKey(owner)));
    const bytes = bytesOfCell(design, 'storage', stated['storage'] ?? usual['storage']);
    // The volumes that are named fill up first.
    if (root) placeFor(bytes, root.path);
    const madeUp = Object.entries(usual).flatMap(([key, text]) =>
      key in stated ? [] : { key, value: key === 'processors' ? text : formatSize(bytesIn(text)) },
    );
    if (volume && !root && bytes > 0) madeUp.push({ key: 'volume', value: volume });
    if (owner && !node) madeUp.push({ key: 'owner', value: owner });
    return {
      ...machine,
      joins: !!application && !isStopped,
      stated,
      bytes,
      madeUp,
      named: root?.name,
      owner: node && node.name,
    };
  });
  return rows.map(({ name, texts, doubt, joins, stated, bytes, madeUp, named, owner }) => {
    const volume = bytes > 0 && (named ?? volumes.get(keyOf(textsIn(placeFor(bytes))[0] ?? '')));
    const applications = joins ? applicationsIn(design.cluster, texts['application']) : [];
    return difference('new', name, {
      inList: formatSizes(design, stated),
      note: [doubt, stated['state'], volume, owner, stated['tier'], ...applications].filter(Boolean).join(', '),
      isPreselected: doubt === undefined,
      texts: { name, ...usual, ...stated, ...(volume && { volume }), ...(owner && { owner }) },
      madeUp,
      memberships: applications.map((application) => ({ machine: keyOf(name), application, joins: true })),
      problem:
        newNameProblem(design, { kind: 'virtual_machine' }, { name }, name) &&
        'Another element of the design has this name. Rename one of them.',
    });
  });
}
