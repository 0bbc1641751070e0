/** The rule `dependency/ambiguous`, explained in docs/rules/dependency/ambiguous.md. */

import type { Edit } from '../../../language/declaration';
import { formatExpression } from '../../queries/dependencies';
import { resourcesIn } from '../../queries/elements';
import { dependencyPlace } from '../../edits/dependency';
import { insertion } from '../../edits/text';
import { ofEach, concatenated } from '../../../util/arrays';
import type { Dependency } from '../../../model/values';
import type { DeclarationRule, Found } from '../../rule';

/** Finds expressions that mix `and` and `or` without parentheses. Readers may not know which one binds tighter. */
export const ambiguousDependency: DeclarationRule = {
  code: 'dependency/ambiguous',
  severity: 'warning',
  about: ['depends_on=', 'needs='],
  oncePerPlace: true,
  check: (bound) =>
    concatenated(
      ofEach(resourcesIn(bound), ({ name, values }) => mixedIn(name, values.depends_on, true)),
      // Not fixed unasked: the wrong reading would meet targets without a member that is needed.
      ofEach(bound.parts.applications, ({ name, values }) => mixedIn(name, values.needs, false)),
    ),
};

function mixedIn(name: string, expression: Dependency | undefined, preferred: boolean): readonly Found[] {
  if (!expression || expression.kind === 'resource') return [];
  const inner = ofEach(expression.operands, (operand) => mixedIn(name, operand, preferred));
  const loose = expression.operands.filter((operand) => operand.kind === 'and' && !operand.parenthesized);
  if (expression.kind === 'and' || loose.length === 0) return inner;
  const edits = loose.flatMap((operand): readonly Edit[] => {
    const { declaration, span } = dependencyPlace(operand);
    return [insertion(declaration, span.start, '('), insertion(declaration, span.end, ')')];
  });
  return [
    {
      message: `The dependency of ${name} combines 'and' and 'or' without parentheses.`,
      detail: `It is read as ${formatExpression(expression)}.`,
      place: dependencyPlace(expression),
      fixes: [{ title: 'Add parentheses', preferred, edits }],
    },
    ...inner,
  ];
}
