/** The rule `scenario/no-expectation`, explained in docs/rules/scenario/no-expectation.md. */

import { blockHeaderOf } from '../../../language/declaration';
import { elementsIn } from '../../queries/elements';
import type { DeclarationRule } from '../../rule';
import { hasSyntaxErrors } from '../../queries/syntax';

/** Finds scenarios without expectations. They always pass. */
export const noExpectation: DeclarationRule = {
  code: 'scenario/no-expectation',
  severity: 'warning',
  about: ['scenario'],
  runsOnPartialDesign: true,
  check: (bound) =>
    elementsIn(bound, 'scenario')
      .filter(({ declaration }) => !hasSyntaxErrors(declaration))
      .filter(({ statements }) => statements.every(({ kind }) => kind !== 'expect'))
      .map((scenario) => ({
        message: `Scenario ${scenario.name} always passes: it has no 'expect' line.`,
        place: blockHeaderOf(scenario),
      })),
};
