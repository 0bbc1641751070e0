/** The rule `storage/differencing-missing-parent`, explained in docs/rules/storage/differencing-missing-parent.md. */

import { blockHeaderOf } from '../../../language/declaration';
import { ofEach } from '../../../util/arrays';
import type { Vhd, VirtualMachine } from '../../../model/elements';
import { namesFile } from '../../queries/files';
import { attributeIn } from '../../edits/text';
import { machinesIn } from '../../queries/elements';
import type { DeclarationRule, Found } from '../../rule';
import { hasSyntaxErrors, isUnreadable } from '../../queries/syntax';

/**
 * Finds differencing disks whose chain has no valid end: a parent is missing, or its path is empty or a folder. Disks
 * with `kind = differencing` and without `parent` are reported when the design is read.
 */
export const differencingMissingParent: DeclarationRule = {
  code: 'storage/differencing-missing-parent',
  severity: 'error',
  about: ['parent=', 'kind='],
  oncePerPlace: true,
  check: (bound) =>
    hasSyntaxErrors(bound.declaration)
      ? []
      : ofEach(machinesIn(bound), (machine) => ofEach(machine.vhds, (vhd) => withoutParent(machine, vhd))),
};

function withoutParent(machine: VirtualMachine, vhd: Vhd): readonly Found[] {
  const { kind, parent } = vhd.values;
  const start = `${vhd.path.text} is a differencing disk`;
  const end = `${machine.name} cannot start on any node`;
  if (parent) {
    if (namesFile(parent.text)) return [];
    return [
      {
        message: `${start}, but its parent '${parent.text}' is not a file: ${end}.`,
        place: parent.place,
      },
    ];
  }
  if (kind !== 'differencing' || attributeIn(vhd.block, 'kind') || isUnreadable(vhd, 'parent')) return [];
  return [{ message: `${start} without a parent: ${end}.`, place: blockHeaderOf(vhd) }];
}
