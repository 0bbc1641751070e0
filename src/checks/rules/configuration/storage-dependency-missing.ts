/**
 * The rule `configuration/storage-dependency-missing`, explained in
 * docs/rules/configuration/storage-dependency-missing.md.
 */

import {
  isConfiguration,
  isVirtualMachine,
  type Group,
  type VirtualMachineConfiguration,
} from '../../../model/elements';
import { ofResources } from '../../queries/elements';
import { missingDisk, missingDisks } from '../../queries/needed-disks';
import type { DeclarationRule } from '../../rule';

/** Finds configuration resources that do not depend on the disk with their file. */
export const configurationStorageDependencyMissing: DeclarationRule = {
  code: 'configuration/storage-dependency-missing',
  severity: 'error',
  about: ['virtual_machine_configuration'],
  check: (declaration, design) =>
    ofResources(declaration, isConfiguration, (configuration, group) =>
      missingDisks(design, group, configuration).map((disk) =>
        missingDisk(design.cluster, group, configuration, disk, machineOf(group, configuration)),
      ),
    ),
};

/** Returns the name of the virtual machine that uses the configuration, or else that of the configuration. */
function machineOf(group: Group, configuration: VirtualMachineConfiguration): string {
  const machine = group.resources.find(
    (one) => isVirtualMachine(one) && one.values.configuration?.key === configuration.key,
  );
  return (machine ?? configuration).name;
}
