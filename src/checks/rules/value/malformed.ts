/** The rule `value/malformed`, explained in docs/rules/value/malformed.md. */

import type { Place } from '../../../language/declaration';
import type { TextFormat } from '../../../language/schema/types';
import { writeString } from '../../../language/tokens';
import { readAddress } from '../../../model/addresses';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import { isAvailabilityGroup } from '../../../model/elements';
import type { PathValue } from '../../../model/values';
import { ofEach } from '../../../util/arrays';
import { replaceValue } from '../../edits/value-fixes';
import { placeOfValue, ValueSelection, type AnyElement, type ConstrainedValue } from '../../queries/constraints';
import { machinesIn, resourcesIn } from '../../queries/elements';
import { attributeAt, hasSyntaxErrors } from '../../queries/syntax';
import { formatProblems, maxNameLength } from '../../queries/text-formats';
import type { DeclarationRule, Found } from '../../rule';

const texts = new ValueSelection(({ format, type }) => format !== undefined || type === 'path');

/** Finds texts that do not have the format that the schema gives them. */
export const malformedValue = {
  code: 'value/malformed',
  severity: 'warning',
  mayReportErrors: true,
  about: texts.about,
  oncePerPlace: true,
  runsOnPartialDesign: true,
  check: (bound) => texts.find(bound, (value) => ofEach(textsOf(value), (text) => malformed(bound, value, text))),
} satisfies DeclarationRule;

function textsOf({ element, value }: ConstrainedValue): readonly string[] {
  // The label of a node can be its address, or include its domain.
  if (typeof value === 'string' && element.kind === 'node') return readAddress(value) ? [] : value.split('.', 1);
  if (typeof value === 'string') return [value];
  return Array.isArray(value) ? (value as readonly string[]) : [(value as PathValue).text];
}

function malformed(bound: BoundDeclaration, value: ConstrainedValue, text: string): readonly Found[] {
  const { format = 'path' } = value.schema;
  const found = formatProblems[format](text);
  if (!found || hasSyntaxErrors(bound.declaration)) return [];
  const { problem, detail, guess } = found;
  const place = placeInList(placeOfValue(value), text);
  const isName = format === 'computer name';
  // The label of a block can be a working title, and other blocks refer to it.
  const isLabel = isName && value.attribute === undefined;
  const isReferredTo = isLabel && value.element.kind !== 'cluster';
  const user = resourceNeeding(bound, value.element, format);
  const severity = isLabel || (isName && isListenerName(bound, value, text)) ? 'info' : 'warning';
  return [
    {
      message: user ? `${user.name} cannot start: '${text}' ${problem}.` : `'${text}' ${problem}.`,
      detail,
      place,
      severity: user ? 'error' : severity,
      fixes: isReferredTo || formatProblems[format](guess) ? [] : [replaceValue(place, writeString(guess))],
    },
  ];
}

/** Returns the resource that cannot start without a valid text: an IP address, or the virtual machine of a file. */
function resourceNeeding(bound: BoundDeclaration, element: AnyElement, format: TextFormat): AnyElement | undefined {
  if (format === 'address') return element;
  if (format !== 'disk file') return undefined;
  return machinesIn(bound).find(({ vhds }) => vhds.some(({ block }) => block === element.block));
}

/** SQL Server accepts a longer name for a listener, and NetBIOS uses its beginning. */
function isListenerName(bound: BoundDeclaration, { element }: ConstrainedValue, text: string): boolean {
  const isListener = resourcesIn(bound).some(
    (resource) => isAvailabilityGroup(resource) && resource.group === element.group,
  );
  return isListener && /^[\w-]+$/.test(text) && text.length <= maxNameLength.dns;
}

/** Narrows the place of a list to one of its texts. */
function placeInList({ declaration, span }: Place, text: string): Place {
  const value = attributeAt(declaration.blocks, span.start)?.attribute.value;
  const entry = value?.kind === 'list' ? value.items.find((item) => 'text' in item && item.text === text) : undefined;
  return { declaration, span: entry?.span ?? span };
}
