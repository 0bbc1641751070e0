/** Renaming in the editor changes no verdict and no finding, whichever elements are renamed. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { checkDesign } from '../../../src/checks/check';
import { blockSchema } from '../../../src/language/schema/schema';
import { renameAt } from '../../../src/server/lsp/rename';
import { anyDesign, anyDesignWithInfrastructure } from '../../analysis/any-design';
import { blocksIn } from '../../support/blocks';
import { clusterOf, designOf } from '../../support/design';
import { propertyRuns } from '../../support/property-runs';
import { verdictsOn } from '../../support/single-failures';
import { subjectOf, textAfter } from './subject';

const suffix = '_9';

/** Returns the labels that declare a name, with their offsets. */
function labelsIn(text: string) {
  return blocksIn(text).flatMap(({ block: { keyword, label }, offset }) => {
    const isName = keyword.text !== 'cluster' && blockSchema(keyword.text)?.label === 'name';
    return label && isName ? { name: label.text, offset: offset + label.span.start } : [];
  });
}

function withRenamed(text: string, index: number): string {
  const label = labelsIn(text)[index];
  // It has been renamed along with another element.
  if (!label || label.name.endsWith(suffix)) return text;
  const subject = subjectOf(text);
  const renaming = renameAt(subject, subject.document.positionAt(label.offset), label.name + suffix);
  if ('refused' in renaming) throw new Error(`${label.name}: ${renaming.refused}`);
  return textAfter(subject, renaming.edits);
}

function answersOn(text: string) {
  const { downAtRest, failures } = verdictsOn(new FailureSimulator(clusterOf(text)), {
    rename: (name) => name.replaceAll(suffix, ''),
  });
  // A hint may guess from names.
  const codes = checkDesign(designOf(text)).flatMap(({ code, severity }) => (severity === 'hint' ? [] : code));
  return { downAtRest, failures, codes: codes.sort() };
}

const anyDesignWithShares = anyDesignWithInfrastructure.filter((text) => /vhd "\\\\\w/.test(text));

it('renames any elements without changing a verdict', () => {
  const anyChoices = fc.array(fc.nat(3), { minLength: 80, maxLength: 80 });
  const property = fc.property(fc.oneof(anyDesign, anyDesignWithShares), anyChoices, (text, choices) => {
    const chosen = labelsIn(text).flatMap((_, index) => (choices[index % choices.length] === 3 ? [] : index));
    const renamed = chosen.reduce(withRenamed, text);
    expect(renamed).toContain(suffix);
    expect(answersOn(renamed)).toEqual(answersOn(text));
  });
  fc.assert(property, { numRuns: propertyRuns(15) });
});
