/** Go to Definition, references, highlights, links to included files, and dependencies as a call hierarchy. */

import {
  DocumentHighlightKind,
  type CallHierarchyIncomingCall,
  type CallHierarchyItem,
  type CallHierarchyOutgoingCall,
  type DocumentHighlight,
  type DocumentLink,
  type Location,
  type LocationLink,
  type Range,
  type SymbolKind,
} from 'vscode-languageserver';
import { dependencyTermsOf } from '../../checks/queries/dependencies';
import type { Place } from '../../language/declaration';
import type { Document } from '../../language/document';
import type { Position } from '../../language/span';
import type { Design } from '../../model/design';
import { isDiskResource, type Resource } from '../../model/elements';
import { labelOfKind } from '../../model/kinds';
import { declaredVolumeOf, resolvePath } from '../../model/paths';
import type { Ref } from '../../model/values';
import { includedUriOf } from '../workspace/includes';
import {
  locationOfPlace,
  nameAt,
  pathAt,
  placesOfElement,
  syntaxAt,
  type NamedSubject,
  type SyntaxPosition,
} from './lookup';
import { symbolKindOf } from './symbols';

/** A declaration, and the text that refers to it. */
interface Target {
  readonly from: Place;
  readonly to: Place;
}

function targetOf(subject: NamedSubject, where: SyntaxPosition): Target | undefined {
  const { declaration } = where;
  const name = nameAt(subject, where);
  if (name) return { from: { declaration, span: name.span }, to: name.declared.place };
  const path = pathAt(where);
  if (!path) return undefined;
  const found = declaredVolumeOf(resolvePath(subject.design.cluster, path.text));
  if (!found) return undefined;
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

/** Returns the declaration of the name at a position. For other parts of a path, that is the volume with the file. */
export function definitionAt(subject: NamedSubject, position: Position): LocationLink[] {
  const target = targetOf(subject, syntaxAt(subject.document, position));
  if (!target) return [];
  const selection = locationOfPlace(subject.design, target.to);
  const block = locationOfPlace(subject.design, blockAround(target.to));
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
  const name = nameAt(subject, syntaxAt(subject.document, position));
  if (!name) return [];
  const [declaration, ...others] = placesOfElement(subject.design, name.declared);
  const places = withDeclaration && declaration ? [declaration, ...others] : others;
  return places.flatMap((place) => locationOfPlace(subject.design, place) ?? []);
}

/**
 * Returns all places in this document that name the element at a position. The declaration is highlighted as written,
 * references as read.
 */
export function highlightsAt(subject: NamedSubject, position: Position): DocumentHighlight[] {
  const name = nameAt(subject, syntaxAt(subject.document, position));
  if (!name) return [];
  return placesOfElement(subject.design, name.declared).flatMap((place, index) => {
    const range = subject.document.rangeOf(place);
    const kind = index === 0 ? DocumentHighlightKind.Write : DocumentHighlightKind.Read;
    return range ? [{ range, kind }] : [];
  });
}

/** Returns links to the included files. */
export function documentLinksOf(document: Document): DocumentLink[] {
  return document.declarations.flatMap((declaration) =>
    declaration.blocks.flatMap(({ keyword, label }): DocumentLink[] => {
      if (keyword.text !== 'include' || !label || label.text === '') return [];
      const range = document.rangeOf({ declaration, span: label.span });
      const target = includedUriOf(document.file, label.text);
      return range && target !== undefined ? [{ range, target, tooltip: `Open ${label.text}` }] : [];
    }),
  );
}

function itemOf(design: Design, resource: Resource): CallHierarchyItem | undefined {
  const { block, declaration, key } = resource;
  const whole = locationOfPlace(design, { declaration, span: block.span });
  const label = locationOfPlace(design, { declaration, span: (block.label ?? block.keyword).span });
  if (!whole || !label) return undefined;
  const disk = isDiskResource(resource) ? design.cluster.disks.get(resource.disk.key) : undefined;
  const kind: SymbolKind = symbolKindOf(resource.kind);
  return {
    name: disk?.name ?? resource.name,
    kind,
    detail: labelOfKind(resource.kind),
    uri: whole.uri,
    range: whole.range,
    selectionRange: label.range,
    data: key,
  };
}

function rangesOf(design: Design, refs: readonly Ref[]): Range[] {
  return refs.flatMap(({ place }) => locationOfPlace(design, place)?.range ?? []);
}

/** Returns the resource at a position. For a disk, returns its resource. */
export function dependencyItemsAt(subject: NamedSubject, position: Position): CallHierarchyItem[] {
  const { design } = subject;
  const { cluster } = design;
  const name = nameAt(subject, syntaxAt(subject.document, position));
  if (!name) return [];
  const { key, kind } = name.declared;
  const resource = kind === 'disk' ? cluster.diskResources.get(key) : cluster.resources.get(key);
  const isMeant = resource !== undefined && (kind === 'disk' || resource.kind === kind);
  const item = isMeant ? itemOf(design, resource) : undefined;
  return item ? [item] : [];
}

function keyOf({ data }: CallHierarchyItem): string {
  return typeof data === 'string' ? data : '';
}

/**
 * Returns the resources on which a resource depends, with the references to them. VS Code shows them as outgoing calls.
 */
export function dependencyCalls(design: Design, item: CallHierarchyItem): CallHierarchyOutgoingCall[] {
  const { resources } = design.cluster;
  const terms = dependencyTermsOf(resources.get(keyOf(item))?.values.depends_on);
  return [...new Set(terms.map(({ key }) => key))].flatMap((key) => {
    const resource = resources.get(key);
    const to = resource && itemOf(design, resource);
    return to
      ? [
          {
            to,
            fromRanges: rangesOf(
              design,
              terms.filter((term) => term.key === key),
            ),
          },
        ]
      : [];
  });
}

/**
 * Returns the resources that depend on a resource, with their references to it. VS Code shows them as incoming calls.
 */
export function dependentsOf(design: Design, item: CallHierarchyItem): CallHierarchyIncomingCall[] {
  const key = keyOf(item);
  return design.cluster.resources.all.flatMap((resource) => {
    const terms = dependencyTermsOf(resource.values.depends_on).filter((term) => term.key === key);
    const from = terms.length > 0 ? itemOf(design, resource) : undefined;
    return from ? [{ from, fromRanges: rangesOf(design, terms) }] : [];
  });
}
