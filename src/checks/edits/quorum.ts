/** The edit that sets the quorum model and witness. */

import type { Edit } from '../../language/declaration';
import type { QuorumModel } from '../../model/profile';
import type { QuorumScope } from '../queries/quorum';
import { attributeIn, attributeText, insertStatements, removeStatement } from './text';

/**
 * Sets the quorum model and witness of a cluster. `witness` is inserted unchanged; undefined for models without a
 * witness.
 */
export function setQuorum(
  { quorum, element }: Pick<QuorumScope, 'quorum' | 'element'>,
  model: QuorumModel,
  witness: string | undefined,
  isAssumed = false,
): readonly Edit[] {
  const written = {
    model,
    ...(witness === undefined ? {} : { witness }),
    ...(isAssumed && { assumed: '["witness"]' }),
  };
  if (!quorum) {
    const lines = Object.entries(written).map(([name, value]) => `  ${name.padEnd('witness'.length)} = ${value}`);
    return [insertStatements(element, [['quorum {', ...lines, '}'].join('\n')], element.block.items.at(-1))];
  }
  const { block, declaration } = quorum;
  const [ownModel, ownWitness] = [attributeIn(block, 'model'), attributeIn(block, 'witness')];
  const edits: Edit[] = [];
  const missing: string[] = [];
  for (const [name, value] of Object.entries(written)) {
    const own = attributeIn(block, name);
    if (own?.value) edits.push({ place: { declaration, span: own.value.span }, newText: value });
    else missing.push(attributeText(quorum, name, value, ownModel ?? ownWitness));
  }
  if (missing.length > 0) edits.push(insertStatements(quorum, missing, ownModel ?? ownWitness));
  if (witness === undefined && ownWitness) edits.push(removeStatement(declaration, ownWitness.span));
  return edits;
}

/** The path of a file share witness, for the user to fill in. */
export const shareSnippet = '"\\\\\\\\${1:server}\\\\${2:share}"';
