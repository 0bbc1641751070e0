import { DocumentHighlightKind } from 'vscode-languageserver';
import type { DocumentHighlight, Location, LocationLink } from 'vscode-languageserver';
import type { Place } from '../../language/finding';
import type { Position } from '../../language/span';
import { resolvePath } from '../../model/paths';
import { locate, nameAt, named, placesOf, whereIs } from './lookup';
import type { NamedSubject, Where } from './lookup';
import { pathAt } from './paths';

/** A declaration, and the text that refers to it. */
interface Target {
  readonly from: Place;
  readonly to: Place;
}

function targetOf(subject: NamedSubject, where: Where): Target | undefined {
  const { declaration } = where;
  const name = nameAt(subject, where);
  if (name) return { from: { declaration, span: name.span }, to: name.declared.place };
  const path = pathAt(where);
  if (!path) return undefined;
  const found = resolvePath(subject.design.cluster, path.text);
  if (found.kind !== 'volume') return undefined;
  const { block, declaration: of } = found.volume;
  return { from: { declaration, span: path.span }, to: { declaration: of, span: (block.label ?? block.keyword).span } };
}

/** Returns the range of the block whose label is at a place. */
function blockAround({ declaration, span }: Place): Place {
  let blocks = declaration.blocks;
  let found = span;
  for (;;) {
    const inner = blocks.find((block) => block.span.start <= span.start && span.end <= block.span.end);
    if (!inner) return { declaration, span: found };
    found = inner.span;
    blocks = inner.items.filter((item) => item.kind === 'block');
  }
}

/** Returns the declaration of the name at a position. For a file path, that is the volume that contains the file. */
export function definitionAt(subject: NamedSubject, position: Position): LocationLink[] {
  const target = targetOf(subject, whereIs(subject.document, position));
  if (!target) return [];
  const selection = locate(subject.design, target.to);
  const block = locate(subject.design, blockAround(target.to));
  const origin = subject.document.rangeOf(target.from);
  if (!selection || !block) return [];
  return [
    {
      targetUri: selection.uri,
      targetRange: block.range,
      targetSelectionRange: selection.range,
      ...(origin && { originSelectionRange: origin }),
    },
  ];
}

/** Returns all references to the element at a position, in all files of the design. */
export function referencesAt(subject: NamedSubject, position: Position, withDeclaration: boolean): Location[] {
  const name = nameAt(subject, whereIs(subject.document, position));
  if (!name) return [];
  const [declaration, ...others] = placesOf(named(subject.design, name.declared));
  const places = withDeclaration && declaration ? [declaration, ...others] : others;
  return places.flatMap((place) => locate(subject.design, place) ?? []);
}

/**
 * Returns all places in this document that name the element at a position. The declaration is highlighted as written,
 * references as read.
 */
export function highlightsAt(subject: NamedSubject, position: Position): DocumentHighlight[] {
  const name = nameAt(subject, whereIs(subject.document, position));
  if (!name) return [];
  return placesOf(named(subject.design, name.declared)).flatMap((place, index) => {
    const range = subject.document.rangeOf(place);
    const kind = index === 0 ? DocumentHighlightKind.Write : DocumentHighlightKind.Read;
    return range ? [{ range, kind }] : [];
  });
}
