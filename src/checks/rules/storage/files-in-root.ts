/** The rule `storage/files-in-root`, explained in docs/rules/storage/files-in-root.md. */

import type { Fix } from '../../../language/declaration';
import { writeString } from '../../../language/tokens';
import type { Vhd, VirtualMachine } from '../../../model/elements';
import { ofEach } from '../../../util/arrays';
import type { Checked } from '../../facts/types';
import { machinesIn } from '../../queries/elements';
import { vhdsAt } from '../../queries/files';
import type { DeclarationRule, Found } from '../../rule';

/** Matches `F:\os.vhdx`, `\\server\share\os.vhdx` and the same with the GUID of a volume. */
const fileInRoot = /^(?:[a-z]:|\\\\[^\\]+\\[^\\]+)\\[^\\]+$/i;

/** The same characters that Windows allows in the name of a folder, without those that it trims. */
const folderName = /^[^<>:"/\\|?*]*[^<>:"/\\|?*. ]$/;

/** Not preferred, because the user must move the files. */
function moveToFolder({ name }: VirtualMachine, disks: readonly Vhd[], title: string): Fix {
  const edits = disks.map(({ path: { text, place } }) => {
    const end = text.lastIndexOf('\\');
    return { place, newText: writeString(`${text.slice(0, end)}\\${name}${text.slice(end)}`) };
  });
  return { title: `${title} (move the files there first)`, preferred: false, edits };
}

/** A file that several virtual machines use would become one for each. */
function canMoveToFolder({ name }: VirtualMachine, disks: readonly Vhd[], design: Checked): boolean {
  return folderName.test(name) && disks.every(({ key }) => vhdsAt(design, key).length < 2);
}

function inRoot(machine: VirtualMachine, design: Checked): readonly Found[] {
  const disks = machine.vhds.filter(({ path }) => fileInRoot.test(path.text));
  const [first] = disks;
  if (!first) return [];
  const { text, place } = first.path;
  const detail = 'Keep them in a folder.';
  const canMove = canMoveToFolder(machine, disks, design);
  const fixesFor = (title: string): readonly Fix[] => (canMove ? [moveToFolder(machine, disks, title)] : []);
  return [
    {
      message: `${text} is in the root of a drive or share, where Hyper-V does not support the files of ${machine.name}.`,
      detail,
      place,
      fixes: fixesFor(`Use the folder ${machine.name}`),
      cause: {
        message: 'Virtual machines have files in the root of a drive or share, where Hyper-V does not support them.',
        detail,
        place,
        affected: machine.name,
        fixes: fixesFor('Use a folder for each virtual machine'),
      },
    },
  ];
}

/** Finds virtual hard disks outside a folder (Microsoft, KB 2928127). */
export const filesInRoot: DeclarationRule = {
  code: 'storage/files-in-root',
  severity: 'info',
  about: ['vhd'],
  check: (bound, design) => ofEach(machinesIn(bound), (machine) => inRoot(machine, design)),
};
