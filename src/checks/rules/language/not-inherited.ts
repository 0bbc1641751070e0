/** The rule `language/not-inherited`, explained in docs/rules/language/not-inherited.md. */

import type { Declaration, Fix } from '../../../language/declaration';
import { mayContain } from '../../../language/schema/schema';
import type { Attribute, Block } from '../../../language/tree';
import type { BoundDeclaration } from '../../../model/bind/declaration';
import { blocksIn } from '../../../model/bind/element';
import type { Cluster } from '../../../model/cluster';
import { formatSome, withArticle } from '../../../util/text';
import { mergeDefaults, moveDefaultAttribute, moveNestedDefaults, placesOfAttribute } from '../../edits/defaults';
import { attributeIn, removeStatement, type BlockAt } from '../../edits/text';
import { removeValues } from '../../edits/value-fixes';
import { asComment } from '../../intended/comment';
import { hasSyntaxErrors } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds attributes and blocks that no element inherits. */
export const notInherited: DeclarationRule = {
  code: 'language/not-inherited',
  severity: 'warning',
  about: ['defaults', 'include'],
  runsOnPartialDesign: true,
  findsIgnoredValues: true,
  check: (bound, { cluster }) => {
    const { declaration, findings } = bound;
    // A missing brace can be the reason for the place of an item.
    if (hasSyntaxErrors(declaration)) return [];
    return declaration.blocks
      .flatMap((block) => {
        if (block.keyword.text === 'include') return inInclude(declaration, block);
        return block.keyword.text === 'defaults' ? inDefaults(bound, cluster, block) : [];
      })
      .filter(({ place }) => !findings.some((other) => other.place.span.start === place.span.start));
  },
};

function inInclude(declaration: Declaration, { items }: Block): readonly Found[] {
  return items
    .filter((item) => item.kind === 'attribute')
    .map((attribute) => ({
      message: `${attribute.name.text} has no effect in an include block: write it in the included file.`,
      place: { declaration, span: attribute.name.span },
      ignored: attribute.span,
      fixes: asComment(declaration, attribute, false),
    }));
}

function inDefaults(bound: BoundDeclaration, cluster: Cluster, block: Block): readonly Found[] {
  const { declaration } = bound;
  return block.items.flatMap((item) => {
    if (item.kind === 'attribute') return directAttribute(bound, cluster, item);
    if (item.kind !== 'block') return [];
    return (
      repeatedBlock(bound, item) ?? [
        ...pathOfVolume(declaration, item),
        ...nestedBlocks({ block, declaration }, item),
        ...ownersOfReplicas({ block: item, declaration }),
      ]
    );
  });
}

function directAttribute(bound: BoundDeclaration, cluster: Cluster, attribute: Attribute): Found {
  const { declaration } = bound;
  const { name, span } = attribute;
  const kinds = placesOfAttribute(name.text).map(({ kind }) => kind);
  const found = { place: { declaration, span: name.span }, ignored: span };
  if (kinds.length === 0)
    return {
      ...found,
      message: `${name.text} has no effect: no block has this attribute.`,
      detail: "'hacluster explain defaults' lists the blocks that can have defaults.",
      fixes: asComment(declaration, attribute, false),
    };
  return {
    ...found,
    message: `${name.text} has no effect directly in defaults: put it in the block of ${withArticle(formatSome(kinds, 3, 'or'))}.`,
    fixes: moveDefaultAttribute(bound, cluster, attribute),
  };
}

/** Only the first block of a kind in the `defaults` of a file is used. */
function repeatedBlock({ declaration, defaults }: BoundDeclaration, block: Block): Found | undefined {
  const kind = block.keyword.text;
  const first = defaults.blocks.get(kind);
  if (!first || first.block === block || !mayContain('defaults', kind)) return undefined;
  return {
    message: `This second ${kind} block in defaults has no effect: move its contents into the first.`,
    place: { declaration, span: block.header },
    related: [
      {
        place: { declaration: first.declaration, span: first.block.header },
        message: `The first ${kind} block is here.`,
      },
    ],
    ignored: block.span,
    fixes: [...mergeDefaults({ block, declaration }, first), removal(declaration, block)],
  };
}

function pathOfVolume(declaration: Declaration, { keyword, label }: Block): readonly Found[] {
  if (keyword.text !== 'volume' || !label) return [];
  const edit = { place: { declaration, span: { start: keyword.span.end, end: label.span.end } }, newText: '' };
  return [
    {
      message: 'This path has no effect: a volume block in defaults applies to all volumes.',
      place: { declaration, span: label.span },
      ignored: label.span,
      fixes: [{ title: 'Remove the path', preferred: false, edits: [edit] }],
    },
  ];
}

/** Only attributes and the adapters of nodes are inherited. */
function nestedBlocks(defaults: BlockAt, outer: Block): readonly Found[] {
  const { declaration } = defaults;
  return blocksIn(outer)
    .filter((inner) => isIgnored(inner, outer))
    .map((inner) => ({
      message: `This ${inner.keyword.text} block is not inherited from defaults: write it in each ${outer.keyword.text}.`,
      place: { declaration, span: inner.header },
      ignored: inner.span,
      fixes: [...moveNestedDefaults(defaults, outer, inner), removal(declaration, inner)],
    }));
}

function ownersOfReplicas(at: BlockAt): readonly Found[] {
  const written = at.block.keyword.text === 'availability_group' && attributeIn(at.block, 'possible_owners');
  if (!written) return [];
  return [
    {
      message: 'possible_owners has no effect: an availability group runs on the nodes of its replicas.',
      place: { declaration: at.declaration, span: written.name.span },
      ignored: written.span,
      fixes: removeValues(at, ['possible_owners']),
    },
  ];
}

function removal(declaration: Declaration, { keyword, span }: Block): Fix {
  return { title: `Remove the ${keyword.text} block`, preferred: false, edits: [removeStatement(declaration, span)] };
}

function isIgnored({ keyword: { text } }: Block, outer: Block): boolean {
  return text !== 'adapter' && mayContain('defaults', outer.keyword.text) && mayContain(outer.keyword.text, text);
}
