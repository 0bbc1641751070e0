/** The rule `vm/shutdown-refused`, explained in docs/rules/vm/shutdown-refused.md. */

import { isVirtualMachine } from '../../../model/elements';
import { setAttribute } from '../../edits/text';
import { machineBlockWith, ofResources } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule } from '../../rule';

/** Finds the offline action that a guest can refuse. A value in `defaults` is reported there. */
export const shutdownRefused: DeclarationRule = {
  code: 'vm/shutdown-refused',
  severity: 'hint',
  about: ['offline_action='],
  oncePerPlace: true,
  check: (bound) =>
    ofResources(bound, isVirtualMachine, (machine) => {
      if (machine.values.offline_action !== 'shut_down') return [];
      const source = machineBlockWith(bound, machine, 'offline_action');
      return [
        {
          message: 'A Windows guest whose screen is locked refuses shut_down, and the cluster then turns it off.',
          detail: 'Use shut_down_forced or save.',
          place: writtenValueOf(source, 'offline_action'),
          // Not preferred: a forced shutdown closes applications with unsaved data.
          fixes: ['shut_down_forced', 'save'].map((value) => ({
            title: `Set offline_action to ${value}`,
            preferred: false,
            edits: [setAttribute(source, 'offline_action', value)],
          })),
        },
      ];
    }),
};
