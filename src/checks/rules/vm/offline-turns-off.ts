/** The rule `vm/offline-turns-off`, explained in docs/rules/vm/offline-turns-off.md. */

import { isVirtualMachine } from '../../../model/elements';
import { hasDevices } from '../../../model/ties';
import { setValue } from '../../edits/value-fixes';
import { machineBlockWith, ofResources } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

/** Finds the offline action that cuts the power of a guest. It suits guests that keep no data. */
export const offlineTurnsOff: DeclarationRule = {
  code: 'vm/offline-turns-off',
  severity: 'info',
  about: ['offline_action='],
  oncePerPlace: true,
  check: (bound) =>
    ofResources(bound, isVirtualMachine, (machine) => {
      if (machine.values.offline_action !== 'turn_off') return [];
      const source = machineBlockWith(bound, machine, 'offline_action');
      const actions = hasDevices(machine) ? ['shut_down_forced'] : ['save', 'shut_down_forced'];
      return [
        {
          message: 'With turn_off, a virtual machine loses its unsaved data whenever its role is taken offline.',
          detail: 'For the guest, this is a loss of power.',
          place: writtenValueOf(source, 'offline_action'),
          fixes: actions.map((action) => setValue(source, 'offline_action', action)),
        },
      ];
    }),
};
