/** The rule `storage/passthrough-shared`, explained in docs/rules/storage/passthrough-shared.md. */

import type { VirtualMachine } from '../../../model/elements';
import type { Checked } from '../../facts/types';
import { formatSomeNames } from '../../phrases';
import { machinesIn } from '../../queries/elements';
import { blockLabelOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds disks that are pass-through disks of several virtual machines. Each disk is reported once, at the second virtual machine. */
export const passthroughShared: DeclarationRule = {
  code: 'storage/passthrough-shared',
  severity: 'error',
  about: ['passthrough_disk'],
  check: (declaration, design) => machinesIn(declaration).flatMap((machine) => shared(design, machine)),
};

function shared({ cluster, facts }: Checked, machine: VirtualMachine): readonly Found[] {
  return machine.passthroughDisks.flatMap((passthrough) => {
    const disk = cluster.disks.get(passthrough.disk.key);
    const users = [...new Set(facts.passthroughUsers(passthrough.disk.key))];
    if (!disk || users[1] !== machine) return [];
    return {
      message: `${formatSomeNames(users)} share pass-through disk ${disk.name}, so only one of them can run.`,
      place: blockLabelOf(passthrough),
      related: users
        .filter((user) => user !== machine)
        .flatMap((user) =>
          user.passthroughDisks
            .filter((one) => one.disk.key === disk.key)
            .map((one) => ({ place: blockLabelOf(one), message: `${user.name} uses it here.` })),
        ),
    };
  });
}
