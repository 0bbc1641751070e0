/** The rule `vm/tpm-generation`, explained in docs/rules/vm/tpm-generation.md. */

import { machineBlocks } from '../../../language/schema/machine';
import { isAtLeast } from '../../../language/schema/version';
import { ofEach } from '../../../util/arrays';
import { setAttribute } from '../../edits/text';
import { machinesIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

const firstWithTpm = machineBlocks.virtual_machine.attributes.virtual_tpm.valuesSince.local;

/** Finds a virtual TPM in a virtual machine of generation 1. Releases without a virtual TPM have their own finding. */
export const tpmGeneration: DeclarationRule = {
  code: 'vm/tpm-generation',
  severity: 'error',
  about: ['virtual_tpm='],
  check: (bound, { cluster }) =>
    ofEach(machinesIn(bound), (machine) => {
      const { virtual_tpm: tpm, generation } = machine.values;
      if (tpm === 'off' || generation !== 1 || !isAtLeast(cluster.version, firstWithTpm)) return [];
      return [
        {
          message: `${machine.name} is of generation 1, but only generation 2 can have a virtual TPM.`,
          detail: 'Set generation to 2, or virtual_tpm to off.',
          place: writtenValueOf(machine, 'virtual_tpm'),
          // Not preferred: an existing virtual machine cannot change its generation.
          fixes: [
            { title: 'Set generation to 2', preferred: false, edits: [setAttribute(machine, 'generation', '2')] },
          ],
        },
      ];
    }),
};
