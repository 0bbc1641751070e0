/** The rule `storage/file-attached-twice`, explained in docs/rules/storage/file-attached-twice.md. */

import { writeString } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import { isParentIn } from '../../../model/disk-chains';
import type { Vhd, VirtualMachine } from '../../../model/elements';
import { shouldStart } from '../../../model/owners';
import { isSameFile, resolveInGroup } from '../../../model/paths';
import { present, ofEach } from '../../../util/arrays';
import { folderNamed } from '../../edits/machine-folder';
import { folderNameOf, successorOf } from '../../edits/unused-values';
import { replaceValue } from '../../edits/value-fixes';
import type { Checked } from '../../facts/types';
import { machinesIn } from '../../queries/elements';
import { namesFile, vhdsAt } from '../../queries/files';
import type { DeclarationRule, Found } from '../../rule';

/** Finds virtual hard disks that are already attached, unless they are the shared disks of a guest cluster. */
export const fileAttachedTwice: DeclarationRule = {
  code: 'storage/file-attached-twice',
  severity: 'error',
  about: ['vhd'],
  check: (bound, design) =>
    ofEach(machinesIn(bound), (machine) => ofEach(machine.vhds, (vhd) => attachedTwice(design, machine, vhd))),
};

function attachedTwice(design: Checked, machine: VirtualMachine, vhd: Vhd): readonly Found[] {
  const { cluster, facts } = design;
  const equal = vhdsAt(design, vhd.key);
  if (equal.length < 2 || !namesFile(vhd.name)) return [];
  if (!equal.includes(vhd)) return [];
  const own = machine.vhds.find(({ key }) => isSameFile(cluster, key, vhd.key));
  // Of two virtual machines, the file belongs to the one that its folder is named after.
  const named = equal.slice(0, 2).find((file) => folderNamed(cluster, file.name, file.machine));
  const first = own === vhd ? (named ?? equal[0]) : own;
  const other = cluster.virtualMachines.get(first?.machine);
  if (!first || !other) return [];
  const report = (problem: Pick<Found, 'message' | 'detail' | 'severity'>): readonly Found[] => [
    {
      ...problem,
      place: vhd.path.place,
      related: [{ place: first.path.place, message: 'It is also attached here.' }],
      fixes: present(ownPath(design, vhd.name, machine, other)).map((path) =>
        replaceValue(vhd.path.place, writeString(path)),
      ),
    },
  ];
  if (own !== vhd) return report({ message: `${vhd.name} is attached to ${machine.name} twice.` });
  if (other.key === machine.key || vhd.key.endsWith('.vhds')) return [];
  if (isParentIn(machine, vhd) && isParentIn(other, first)) return [];
  if (locationOf(cluster, machine, vhd) !== locationOf(cluster, other, vhd)) return [];
  const message = `${vhd.name} is attached to both ${other.name} and ${machine.name}.`;
  const isSystemDisk = [machine, other].some(({ vhds }) => isSameFile(cluster, vhds[0]?.key ?? '', vhd.key));
  const areGuestNodes = (): boolean =>
    facts.guestClusterOf(machine.key).some((name) => facts.guestClusterOf(other.key).includes(name));
  if (isSystemDisk || !vhd.key.endsWith('.vhdx')) {
    const detail = 'Only one of them can start: a system disk or a .vhd file cannot be shared.';
    const shouldBothRun = shouldStart(cluster, machine) && shouldStart(cluster, other);
    // The design of a guest cluster may list only its shared disks.
    return report({ message, detail, severity: shouldBothRun && !areGuestNodes() ? 'error' : 'warning' });
  }
  if (areGuestNodes()) return [];
  return report({ message, detail: 'If they share it on purpose, declare their guest_cluster.', severity: 'info' });
}

/** One path can lead to different disks in two roles, or to the local drives of two nodes. */
function locationOf(cluster: Cluster, { group, values }: VirtualMachine, { path }: Vhd): string | undefined {
  const found = resolveInGroup(cluster, path.text, group);
  if (found.kind === 'local') return values.host?.key ?? group;
  return found.kind === 'volume' ? found.disk.key : undefined;
}

/** Returns an unused path. A folder or file that is named after the other virtual machine is named after this one. */
function ownPath(design: Checked, path: string, machine: VirtualMachine, other: VirtualMachine): string | undefined {
  const name = folderNameOf(machine.name);
  const folder = folderNamed(design.cluster, path, other.name);
  const moved = folder ? folder.slice(0, folder.lastIndexOf('\\') + 1) + name + path.slice(folder.length) : path;
  const [, start = '', file = '', extension = ''] = /^(.*\\)?(.*?)(\.[^.]*)?$/.exec(moved) ?? [];
  const stem = file.replace(other.name, () => name);
  return [stem, successorOf(stem), `${name}-${stem}`]
    .map((candidate) => start + candidate + extension)
    .find((candidate) => vhdsAt(design, candidate).length === 0);
}
