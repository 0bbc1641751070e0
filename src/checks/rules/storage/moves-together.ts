/** The rule `storage/moves-together`, explained in docs/rules/storage/moves-together.md. */

import { blockHeaderOf, type Fix } from '../../../language/declaration';
import { isVirtualMachine, type Group, type VirtualMachine } from '../../../model/elements';
import { ofEach } from '../../../util/arrays';
import { splitGroup } from '../../edits/groups';
import type { Checked } from '../../facts/types';
import { formatSomeNames } from '../../phrases';
import { ownResources } from '../../queries/configurations';
import { groupsIn } from '../../queries/elements';
import { hasSyntaxErrors, blockLabelOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds groups with several virtual machines. They only move and fail over together, which users may not expect. */
export const movesTogether: DeclarationRule = {
  code: 'storage/moves-together',
  severity: 'info',
  about: ['virtual_machine'],
  check: (declaration, design) => ofEach(groupsIn(declaration), (group) => together(design, group)),
};

function together(design: Checked, group: Group): readonly Found[] {
  const machines = group.resources.filter(isVirtualMachine);
  if (machines.length < 2) return [];
  return [
    {
      message: `${formatSomeNames(machines)} share role ${group.name}, so they always move and fail over together.`,
      place: blockHeaderOf(group),
      related: machines.map((machine) => ({
        place: blockLabelOf(machine),
        message: `${machine.name} is here.`,
      })),
      fixes: hasSyntaxErrors(group.declaration)
        ? []
        : machines.slice(1).flatMap((machine) => separate(design, group, machine)),
    },
  ];
}

/**
 * Returns the fix that moves a virtual machine to its own group, if it shares nothing with the others. Not preferred,
 * because only the user knows whether it should move separately.
 */
function separate(design: Checked, group: Group, machine: VirtualMachine): readonly Fix[] {
  const own = ownResources(design, group, machine);
  if (!own || design.cluster.groups.spelling(machine.key) !== undefined) return [];
  const blocks = own.filter(({ isImplied }) => isImplied !== true).map(({ block }) => block);
  const edits = splitGroup(group, machine.name, blocks);
  return edits ? [{ title: `Move ${machine.name} into a role of its own`, preferred: false, edits }] : [];
}
