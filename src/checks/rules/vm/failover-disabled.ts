/** The rule `vm/failover-disabled`, explained in docs/rules/vm/failover-disabled.md. */

import { isVirtualMachine } from '../../../model/elements';
import { setAttribute } from '../../edits/text';
import { machineBlockWith, ofResources } from '../../queries/elements';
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
      const source = machineBlockWith(bound, machine, 'restart_action');
      const edits = [setAttribute(source, 'restart_action', 'restart_and_fail_over')];
      const fixes = [{ title: 'Set restart_action to restart_and_fail_over', preferred: false, edits }];
      const message = `If a virtual machine fails, ${instead[action]}: restart_action is ${action}.`;
      const cause = { message, place: writtenValueOf(source, 'restart_action'), affected: machine.name, fixes };
      return [
        {
          message: `If ${machine.name} fails, ${instead[action]}: restart_action is ${action}.`,
          detail: 'It still fails over if its node fails.',
          place: writtenValueOf(machine, 'restart_action'),
          fixes,
          cause: source === machine ? undefined : cause,
        },
      ];
    }),
};
