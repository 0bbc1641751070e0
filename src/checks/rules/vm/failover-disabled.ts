/** The rule `vm/failover-disabled`, explained in docs/rules/vm/failover-disabled.md. */

import { isVirtualMachine } from '../../../model/elements';
import { ofResources } from '../../queries/elements';
import type { DeclarationRule } from '../../rule';
import { writtenValueOf } from '../../queries/syntax';

/** What happens instead of a failover, by restart action. */
const instead = {
  none: 'it is neither restarted nor failed over',
  restart: 'it is only restarted on the same node',
} as const;

/** Finds restart actions that prevent the failover of a virtual machine after it has failed. */
export const failoverDisabled: DeclarationRule = {
  code: 'vm/failover-disabled',
  severity: 'info',
  about: ['restart_action='],
  oncePerPlace: true,
  check: (bound) =>
    ofResources(bound, isVirtualMachine, (machine) => {
      const action = machine.values.restart_action;
      if (action === 'restart_and_fail_over') return [];
      return [
        {
          message: `If ${machine.name} fails, ${instead[action]}: restart_action is ${action}.`,
          detail: 'It still fails over if its node fails.',
          place: writtenValueOf(machine, 'restart_action'),
        },
      ];
    }),
};
