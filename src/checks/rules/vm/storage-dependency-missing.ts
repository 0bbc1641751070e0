/** The rule `vm/storage-dependency-missing`, explained in docs/rules/vm/storage-dependency-missing.md. */

import { isVirtualMachine } from '../../../model/elements';
import { ofResources } from '../../queries/elements';
import { missingDisk, missingDisks } from '../../queries/needed-disks';
import type { DeclarationRule } from '../../rule';

/** Finds virtual machines that do not depend on a disk with one of their files, or on their pass-through disk. */
export const vmStorageDependencyMissing: DeclarationRule = {
  code: 'vm/storage-dependency-missing',
  severity: 'error',
  about: ['virtual_machine'],
  check: (declaration, design) =>
    ofResources(declaration, isVirtualMachine, (machine, group) =>
      missingDisks(design, group, machine).map((disk) =>
        missingDisk(design.cluster, group, machine, disk, machine.name),
      ),
    ),
};
