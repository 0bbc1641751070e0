/** The rule `vm/running-while-clustered`, explained in docs/rules/vm/running-while-clustered.md. */

import { standaloneMachinesIn } from '../../queries/elements';
import { mustBeStopped } from '../../high-availability/parts';
import { releaseName } from '../../queries/releases';
import type { DeclarationRule } from '../../rule';
import { hasSyntaxErrors, writtenValueOf } from '../../queries/syntax';

/** Finds running virtual machines outside groups, in releases where they must be stopped to become highly available. */
export const runningWhileClustered: DeclarationRule = {
  code: 'vm/running-while-clustered',
  severity: 'info',
  about: ['virtual_machine'],
  oncePerPlace: true,
  check: (bound, { cluster }) =>
    standaloneMachinesIn(bound)
      .filter((machine) => mustBeStopped(cluster, machine) && !hasSyntaxErrors(machine.declaration))
      .map((machine) => ({
        message: `${machine.name} is running: on ${releaseName(cluster.version)}, turn it off, shut it down or save it before you make it highly available.`,
        place: writtenValueOf(machine, 'state'),
      })),
};
