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
        message: `${machine.name} cannot be made highly available on ${releaseName(cluster.version)} while it is running.`,
        detail: 'Turn it off, shut it down or save it first.',
        place: writtenValueOf(machine, 'state'),
      })),
};
