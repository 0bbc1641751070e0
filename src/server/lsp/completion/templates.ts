/** Writes a template of the side bar as a snippet at the cursor, with the edits that it needs elsewhere in the file. */

import { templateFor, type AddableKind } from '../../../checks/edits/add-elements';
import { addSwitches } from '../../../checks/edits/add-switches';
import {
  addBlocks,
  addInnerBlocks,
  inLineBreaksOf,
  writeBlock,
  type WrittenValues,
} from '../../../checks/edits/new-blocks';
import type { Refusal } from '../../../checks/edits/templates';
import type { BlockAt } from '../../../checks/edits/text';
import { UnusedValues } from '../../../checks/edits/unused-values';
import type { Edit } from '../../../language/declaration';
import { lex } from '../../../language/lexer';
import { blockSchema } from '../../../language/schema/schema';
import type { Position } from '../../../language/span';
import { plainInSnippet } from '../../../language/tokens';
import { readDesign, type Design } from '../../../model/design';
import { placedEdits } from '../edits';
import { syntaxAt, type NamedSubject } from '../lookup';
import type { OpenBlock, TypedWord } from './context';
import type { Proposal } from './item';

export interface TemplateChoice {
  readonly kind: AddableKind | 'switches';
  /** The first name to try, in place of the usual one. */
  readonly name?: string;
  /** In place of the usual values. */
  readonly values?: WrittenValues;
}

/** A new element, divided into the text for the cursor and the edits of other places. */
interface WrittenElement {
  readonly text: string;
  readonly edits: readonly Edit[];
  readonly name?: string | undefined;
}

function writeElement(design: Design, choice: TemplateChoice, parent: BlockAt | undefined): WrittenElement | Refusal {
  const { kind } = choice;
  if (kind === 'switches') {
    const added = addSwitches(design);
    return 'refused' in added ? added : { text: '', edits: added.edits };
  }
  const { cluster } = design;
  const lastRole = cluster.groups.all.at(-1);
  const selected = kind === 'application' && lastRole ? [`group:${lastRole.name}`] : [];
  const unused = new UnusedValues(cluster);
  const template = templateFor(design, { kind, parent, selected }, unused);
  if ('refused' in template) return template;
  const unknown = Object.keys(choice.values ?? {}).find((key) => !template.fields.some((one) => one.name === key));
  if (unknown !== undefined) return { refused: `This release has no ${unknown}.` };
  const name = choice.name === undefined ? template.name : unused.name(choice.name);
  if (name !== undefined) unused.reserveName(name);
  const values = { ...Object.fromEntries(template.fields.map((one) => [one.name, one.value])), ...choice.values };
  const written = template.write(name ?? '', values, true);
  if ('refused' in written) return written;
  const { blocks = [], inner = [], copy, edits = [] } = written;
  if (parent) {
    const text = inner.map((block) => writeBlock(design, block, parent)).join('\n');
    return { text, name, edits: [...edits, ...addBlocks(design, blocks)] };
  }
  const text =
    copy?.newText.trim().replaceAll('\r', '') ?? blocks.map((block) => writeBlock(design, block)).join('\n\n');
  const inCluster = cluster.settings && inner.length > 0 ? [addInnerBlocks(design, cluster.settings, inner)] : [];
  return { text, name, edits: [...edits, ...inCluster] };
}

/** The values that users most often change. Each becomes a placeholder. */
const oftenChanged =
  'memory processors size owner address subnet witness kind interval rto disaster_rto disaster_rpo'.split(' ');

/** Makes `name` the first placeholder, wherever it occurs. It is in quotes, so that any name can be typed. */
function toSnippet(text: string, name: string | undefined, placeholders: readonly string[]): string {
  const escaped = name?.replaceAll(/[^\w ]/g, '\\$&');
  const occurrence = escaped === undefined ? undefined : new RegExp(`(?<![A-Za-z0-9])${escaped}(?![A-Za-z0-9])`);
  const { tokens } = lex(text);
  let [snippet, at, count] = ['', 0, 1];
  for (const [index, { kind, start, end }] of tokens.entries()) {
    const quote = kind === 'string' ? '"' : '';
    const content = text.slice(start + quote.length, end - quote.length);
    const parts = occurrence && (kind === 'string' || kind === 'name') ? content.split(occurrence) : [content];
    const isValue = tokens[index - 1]?.kind === '=' && placeholders.includes(tokens[index - 2]?.text ?? '');
    if (parts.length === 1 && !isValue) continue;
    snippet += plainInSnippet(text.slice(at, start));
    snippet +=
      parts.length > 1
        ? `"${parts.map(plainInSnippet).join(`\${1:${plainInSnippet(name ?? '')}}`)}"`
        : `${quote}\${${(count += 1)}:${plainInSnippet(content)}}${quote}`;
    at = end;
  }
  return snippet + plainInSnippet(text.slice(at));
}

/** A typed keyword already counts as a block, which a template must not take as its model. Positions stay the same. */
function withoutKeyword(subject: NamedSubject, position: Position, { span }: TypedWord): NamedSubject {
  const { declaration } = subject.document.spotAt(position);
  const word = declaration.text.slice(span.start, span.end);
  const range = blockSchema(word) && subject.document.rangeOf({ declaration, span });
  if (!range) return subject;
  const document = subject.document.change(range, ' '.repeat(word.length));
  const documents = subject.design.documents.map((one) => (one.file === document.file ? document : one));
  return { document, design: readDesign(documents) };
}

type TemplateWriter = (choice: TemplateChoice) => Pick<Proposal, 'text' | 'edits'> | Refusal;

export function templateWriter(
  typedIn: NamedSubject,
  position: Position,
  frame: OpenBlock,
  typed: TypedWord,
): TemplateWriter {
  const { document, design } = withoutKeyword(typedIn, position, typed);
  const { declaration, blocks } = syntaxAt(document, position);
  const block = blocks.findLast(({ keyword }) => keyword.text === frame.keyword);
  return (choice) => {
    if (frame.keyword !== undefined && !block) return { refused: 'Close the block with } first.' };
    const written = writeElement(design, choice, block && { block, declaration });
    if ('refused' in written) return written;
    const edits = placedEdits(inLineBreaksOf(design, written.edits), [document]);
    if (!edits) return { refused: 'This also changes another file. Add it with the + of the side bar.' };
    // A placeholder cannot change its name in other places.
    const { text, name = '' } = written;
    const isFree = name !== '' && !edits.some(({ newText }) => newText.includes(name));
    return {
      text: toSnippet(text, isFree ? name : undefined, [...oftenChanged, ...Object.keys(choice.values ?? {})]),
      edits: edits.map(({ range, newText }) => ({ range, newText })),
    };
  };
}
