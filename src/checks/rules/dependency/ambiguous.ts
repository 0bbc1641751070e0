/** The rule `dependency/ambiguous`, explained in docs/rules/dependency/ambiguous.md. */

import type { Edit } from '../../../language/declaration';
import { resourcesIn } from '../../queries/elements';
import { dependencyPlace } from '../../edits/dependency';
import { insertion } from '../../edits/text';
import { ofEach } from '../../../util/arrays';
import type { Dependency } from '../../../model/values';
import type { Resource } from '../../../model/elements';
import type { DeclarationRule, Found } from '../../rule';

/** Finds expressions that mix `and` and `or` without parentheses. Readers may not know which one binds tighter. */
export const ambiguousDependency: DeclarationRule = {
  code: 'dependency/ambiguous',
  severity: 'warning',
  about: ['depends_on='],
  oncePerPlace: true,
  check: (bound) => ofEach(resourcesIn(bound), (resource) => mixedIn(resource, resource.values.depends_on)),
};

function mixedIn(resource: Resource, expression: Dependency | undefined): readonly Found[] {
  if (!expression || expression.kind === 'resource') return [];
  const inner = ofEach(expression.operands, (operand) => mixedIn(resource, operand));
  const loose = expression.operands.filter((operand) => operand.kind === 'and' && !operand.parenthesized);
  if (expression.kind === 'and' || loose.length === 0) return inner;
  const edits = loose.flatMap((operand): readonly Edit[] => {
    const { declaration, span } = dependencyPlace(operand);
    return [insertion(declaration, span.start, '('), insertion(declaration, span.end, ')')];
  });
  return [
    {
      message: `The dependency of ${resource.name} combines 'and' and 'or' without parentheses.`,
      detail: `It is read as ${formatExpression(expression)}.`,
      place: dependencyPlace(expression),
      fixes: [{ title: 'Add parentheses', preferred: true, edits }],
    },
    ...inner,
  ];
}

/** Formats an expression with explicit parentheses. */
function formatExpression(expression: Dependency): string {
  if (expression.kind === 'resource') return expression.ref.name;
  const parts = expression.operands.map((operand) =>
    operand.kind === 'resource' ? formatExpression(operand) : `(${formatExpression(operand)})`,
  );
  return parts.join(` ${expression.kind} `);
}
