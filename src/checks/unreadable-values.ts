/** A value that cannot be read counts as its default, which is rarely what was meant. No advice may rest on that. */

import type { Finding, Place } from '../language/declaration';
import { spanTouches } from '../language/span';
import { groupBy } from '../util/arrays';
import { attributeAt } from './queries/syntax';

/** Leaves out the warnings and hints that refer to another block with such a value. */
export function withoutUnfoundedAdvice(findings: readonly Finding[]): readonly Finding[] {
  const errors = findings.filter(({ code }) => code === 'language/wrong-type');
  if (errors.length === 0) return findings;
  const byDeclaration = groupBy(errors, ({ place }) => place.declaration);
  const isInUnreadBlock = ({ declaration, span }: Place): boolean =>
    (byDeclaration.get(declaration) ?? []).some(({ place }) => {
      const block = attributeAt(declaration.blocks, place.span.start)?.block;
      return block !== undefined && spanTouches(block.span, span.start);
    });
  return findings.filter(
    ({ severity, related }) => severity === 'error' || !related.some(({ place }) => isInUnreadBlock(place)),
  );
}
