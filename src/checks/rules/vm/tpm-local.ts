/** The rule `vm/tpm-local`, explained in docs/rules/vm/tpm-local.md. */

import { findingSubject } from '../../../language/declaration';
import { isVirtualMachine } from '../../../model/elements';
import { possibleOwners } from '../../../model/owners';
import { setAttribute } from '../../edits/text';
import { machineBlockWith, ofResources } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

/** Finds clustered virtual machines that their TPM ties to one node. A value in `defaults` is reported there. */
export const tpmLocal: DeclarationRule = {
  code: 'vm/tpm-local',
  severity: 'warning',
  about: ['virtual_tpm='],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    ofResources(bound, isVirtualMachine, (machine, group) => {
      if (machine.values.virtual_tpm !== 'local' || possibleOwners(cluster, group).length < 2) return [];
      const source = machineBlockWith(bound, machine, 'virtual_tpm');
      const [who, owner] =
        source === machine ? [machine.name, group.values.owner?.name] : ['A virtual machine with this default'];
      return [
        {
          message: `${who} neither migrates nor fails over: only ${owner ?? 'its first owner'} has the certificates of its virtual TPM.`,
          detail: 'Copy both certificates with their private keys to every node, then set virtual_tpm to shared.',
          place: writtenValueOf(source, 'virtual_tpm'),
          subjects: source === machine ? [findingSubject(machine)] : [],
          // Not preferred: it is only true after somebody has copied the certificates.
          fixes: [
            {
              title: 'Set virtual_tpm to shared, after copying the certificates',
              preferred: false,
              edits: [setAttribute(source, 'virtual_tpm', 'shared')],
            },
          ],
        },
      ];
    }),
};
