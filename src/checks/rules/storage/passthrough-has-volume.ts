/** The rule `storage/passthrough-has-volume`, explained in docs/rules/storage/passthrough-has-volume.md. */

import type { VirtualMachine } from '../../../model/elements';
import type { Checked } from '../../facts/types';
import { machinesIn } from '../../queries/elements';
import { blockLabelOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds pass-through disks that also contain files of a host. Each disk is reported once. */
export const passthroughHasVolume: DeclarationRule = {
  code: 'storage/passthrough-has-volume',
  severity: 'error',
  about: ['passthrough_disk'],
  check: (declaration, design) => machinesIn(declaration).flatMap((machine) => doublyUsed(design, machine)),
};

function doublyUsed({ cluster, facts }: Checked, machine: VirtualMachine): readonly Found[] {
  return machine.passthroughDisks.flatMap((passthrough) => {
    const disk = cluster.disks.get(passthrough.disk.key);
    const paths = facts.storedOnDisk(passthrough.disk.key).map((one) => ('values' in one ? one.path : one));
    const [first] = paths;
    if (!disk || !first || facts.passthroughUsers(disk.key)[0] !== machine) return [];
    return {
      message: `${first.text} cannot be opened: its disk ${disk.name} is a pass-through disk of ${machine.name}.`,
      place: blockLabelOf(passthrough),
      related: paths.map((path) => ({ place: path.place, message: `${path.text} is on disk ${disk.name}.` })),
    };
  });
}
