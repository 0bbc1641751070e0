import { MarkupKind } from 'vscode-languageserver';
import type { Hover } from 'vscode-languageserver';
import { size } from '../../diagram/words';
import { blockSchema } from '../../language/schema/schema';
import type { AttributeSchema } from '../../language/schema/types';
import { bytesOf, millisecondsOf } from '../../language/schema/units';
import { touches } from '../../language/span';
import type { Position, Span } from '../../language/span';
import type { NumberValue, Value } from '../../language/tree';
import type { Cluster } from '../../model/cluster';
import { formatDuration } from '../../model/duration';
import { groupOfDisk } from '../../model/owners';
import { resolvePath } from '../../model/paths';
import { formatList } from '../../model/words';
import { describeAction, describeAttribute, describeBlock } from './hover-schema';
import { nameAt, schemaOf, whereIs } from './lookup';
import type { NamedSubject, Where } from './lookup';
import { pathAt } from './paths';
import { factsOf, describeKind } from './summary';

/** The hover text for a range. */
interface Said {
  readonly span: Span;
  readonly markdown: string;
}

/**
 * Characters with a meaning in Markdown, and the character in `https://…`, `www.…` or `name@…` that would make it a
 * link.
 */
const special = /[\\`*_{}[\]<>()#+!|~&@-]|:(?=\/\/)|(?<=\bwww)\./gi;

/** Escapes text from a design, so that it never becomes a link, formatting or an HTML entity. */
function escape(text: string): string {
  return text.replace(special, String.raw`\$&`);
}

function ofName(subject: NamedSubject, where: Where): Said | undefined {
  const found = nameAt(subject, where);
  if (!found) return undefined;
  const { declared, span } = found;
  const facts = factsOf(subject.design.cluster, declared).map((fact) => `- ${escape(fact)}`);
  return {
    span,
    markdown: `**${escape(declared.name)}**: ${describeKind(declared.kind)}\n\n${facts.join('\n')}`.trim(),
  };
}

function whereTo(cluster: Cluster, path: string): string {
  const found = resolvePath(cluster, path);
  switch (found.kind) {
    case 'volume': {
      const group = groupOfDisk(cluster, found.disk);
      const volume = found.volume.path?.text ?? 'the volume with this GUID';
      const owner = group ? `, which group ${group.name} owns` : found.disk.values.shared_volume ? ', shared' : '';
      return `On ${volume} of disk ${found.disk.name}${owner}.`;
    }
    case 'local': {
      const names = found.nodes.map((key) => cluster.nodes.get(key)?.name ?? key);
      return `On local drive ${found.drive} of ${formatList(names)}.`;
    }
    case 'share':
      return `On the share ${found.share} of ${found.server}.`;
    case 'unknown':
      return `No disk in the design has volume ${found.volume}.`;
  }
}

function ofPath({ design }: NamedSubject, where: Where): Said | undefined {
  const path = pathAt(where);
  return path && { span: path.span, markdown: escape(whereTo(design.cluster, path.text)) };
}

function ofKeyword({ blocks, offset }: Where): Said | undefined {
  const keyword = blocks.at(-1)?.keyword;
  const schema = keyword && touches(keyword.span, offset) ? blockSchema(keyword.text) : undefined;
  return keyword && schema && { span: keyword.span, markdown: describeBlock(keyword.text, schema) };
}

/** Formats a size or duration; undefined for other numbers. */
function numberInWords({ value, unit }: NumberValue): string | undefined {
  if (unit === undefined) return undefined;
  const bytes = bytesOf(unit);
  if (bytes !== undefined) return `${size(value * bytes)}, ${(value * bytes).toLocaleString('en-US')} bytes`;
  const milliseconds = millisecondsOf(unit);
  if (milliseconds === undefined) return undefined;
  return `${formatDuration(value * milliseconds)}, ${(value * milliseconds).toLocaleString('en-US')} ms`;
}

function innermost(value: Value, offset: number): Value {
  const inside = value.kind === 'list' ? value.items : 'operands' in value ? value.operands : [];
  const found = inside.find(({ span }) => touches(span, offset));
  return found ? innermost(found, offset) : value;
}

function ofValue(name: string, value: Value, schema: AttributeSchema, offset: number): Said | undefined {
  const exact = innermost(value, offset);
  if (!touches(exact.span, offset)) return undefined;
  const number = exact.kind === 'number' ? numberInWords(exact) : undefined;
  const meaning = `\`${name}\`: ${schema.doc}`;
  return { span: exact.span, markdown: number === undefined ? meaning : `${number}\n\n${meaning}` };
}

function ofItem({ design }: NamedSubject, { blocks, item, offset }: Where): Said | undefined {
  if (item?.kind === 'at') {
    const { time, action } = item;
    if (time && touches(time.span, offset)) return { span: time.span, markdown: numberInWords(time) ?? time.text };
    const markdown = describeAction(item);
    return action && markdown !== undefined && touches(action.span, offset)
      ? { span: action.span, markdown }
      : undefined;
  }
  if (item?.kind !== 'attribute') return undefined;
  const { name, value } = item;
  const schema = schemaOf(blocks.at(-1)?.keyword.text, name.text);
  if (!schema) return undefined;
  if (touches(name.span, offset)) {
    return { span: name.span, markdown: describeAttribute(name.text, schema, design.cluster.version) };
  }
  return value && ofValue(name.text, value, schema, offset);
}

/**
 * Returns the hover for a position: details of the named element, the disk of a path, or the description of a block,
 * attribute or action.
 */
export function hoverAt(subject: NamedSubject, position: Position): Hover | null {
  const where = whereIs(subject.document, position);
  const said = ofName(subject, where) ?? ofPath(subject, where) ?? ofKeyword(where) ?? ofItem(subject, where);
  if (!said) return null;
  const range = subject.document.rangeOf({ declaration: where.declaration, span: said.span });
  return { contents: { kind: MarkupKind.Markdown, value: said.markdown }, ...(range && { range }) };
}
