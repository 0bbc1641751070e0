/** The rule `storage/differencing-cycle`, explained in docs/rules/storage/differencing-cycle.md. */

import type { Vhd, VirtualMachine } from '../../../model/elements';
import { ofEach } from '../../../util/arrays';
import { anyKey } from '../../facts/fact';
import type { Checked } from '../../facts/types';
import { machinesIn } from '../../queries/elements';
import { vhdChainOf } from '../../queries/files';
import type { DeclarationRule, Found } from '../../rule';

/** Finds differencing disks that are their own ancestors. Each cycle is reported once, at its first disk. */
export const differencingCycle: DeclarationRule = {
  code: 'storage/differencing-cycle',
  severity: 'error',
  about: ['parent='],
  check: (declaration, design) =>
    ofEach(machinesIn(declaration), (machine) => ofEach(machine.vhds, (vhd) => ring(design, machine, vhd))),
};

function ring(design: Checked, machine: VirtualMachine, vhd: Vhd): readonly Found[] {
  const { parent } = vhd.values;
  if (!parent) return [];
  const ringed = design.facts.cyclicVhds(anyKey);
  if (!ringed.includes(vhd)) return [];
  const chain = vhdChainOf(vhd, design);
  const files = new Set(chain.map(({ path }) => path.text.toLowerCase()));
  const first = ringed.find(({ path }) => files.has(path.text.toLowerCase()));
  if (first !== vhd) return [];
  const steps = [...chain.map(({ path }) => path.text), vhd.path.text];
  return [
    {
      message: `${machine.name} cannot start: the parents of ${vhd.path.text} lead back to it.`,
      detail: steps.join(' → '),
      place: parent.place,
      related: chain
        .filter((link) => link !== vhd)
        .map((link) => ({ place: link.path.place, message: `${link.path.text} is part of the circle.` })),
    },
  ];
}
