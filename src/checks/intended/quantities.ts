/** Fixes for figures that are more than one value, or that have more than one meaning. */

import type { Fix } from '../../language/declaration';
import { blocks } from '../../language/schema/schema';
import { bytesOf, writeSize } from '../../language/schema/units';
import type { Attribute, NumberValue } from '../../language/tree';
import { figuresIn, isRange } from '../../model/bind/readings';
import { certainAttribute } from '../../model/bind/suggestions';
import { attributeIn, containsComment, insertStatements, type BlockAt } from '../edits/text';
import { replaceValue } from '../edits/value-fixes';

/** Replaces an attribute by several. A value that is there already is never replaced. */
function split(at: BlockAt, attribute: Attribute, values: Record<string, string>, preferred: boolean): readonly Fix[] {
  const { block, declaration } = at;
  const isTaken = Object.keys(values).some((name) => (attributeIn(block, name) ?? attribute) !== attribute);
  if (isTaken || containsComment(declaration, attribute.span)) return [];
  const statements = Object.entries(values).map(([name, value]) => `${name} = ${value}`);
  const [first = '', ...others] = statements;
  const edits = [
    { place: { declaration, span: attribute.span }, newText: first },
    insertStatements(at, others, attribute),
  ];
  return [{ title: `Write ${statements.join(', ')}`, preferred, edits }];
}

function textOf({ value }: Attribute): string {
  return value?.kind === 'string' ? value.text : '';
}

/** `memory = 8GB-32GB` does not say with how much memory the virtual machine starts, so the user decides. */
export function splitMemoryRange(at: BlockAt, attribute: Attribute): readonly Fix[] {
  const text = textOf(attribute);
  const isMemory = /^(?:dynamic_?)?memory$/i.test(attribute.name.text);
  if (at.block.keyword.text !== 'virtual_machine' || !isMemory || !isRange(text)) return [];
  const [least = 0, most = 0, third] = figuresIn(text).map(({ value, unit = '' }) => value * (bytesOf(unit) ?? 0));
  if (least === 0 || least >= most || third !== undefined) return [];
  const range = { minimum_memory: writeSize(least), maximum_memory: writeSize(most) };
  const hasStartupMemory = (attributeIn(at.block, 'memory') ?? attribute) !== attribute;
  if (hasStartupMemory) return split(at, attribute, range, true);
  return Object.values(range).flatMap((memory) => split(at, attribute, { memory, ...range }, false));
}

/** Returns the fix for `22-6`, `"22:00-06:00"` or `between 22 and 6`. Windows only has whole hours. */
export function splitFailbackWindow(at: BlockAt, attribute: Attribute): readonly Fix[] {
  const hours = /^(?:between |from )?0?(1?\d|2[0-3])(?::00)? *(?:[-–]|\.\.|to|and|until) *0?(1?\d|2[0-3])(?::00)?$/;
  const [, start, end] = hours.exec(textOf(attribute)) ?? [];
  if (start === undefined || end === undefined) return [];
  const window = { failback_window_start: start, failback_window_end: end };
  return split(at, attribute, isFailback(at, attribute) ? { auto_failback: 'true', ...window } : window, true);
}

/** Checks whether an attribute of a group is `auto_failback`, or another word for it. */
export function isFailback({ block }: BlockAt, { name }: Attribute): boolean {
  return block.keyword.text === 'group' && certainAttribute(name.text, blocks.group) === 'auto_failback';
}

/** Returns the fix for the life of a DNS record, which Windows counts in seconds. */
export function asReconnectTime({ block, declaration }: BlockAt, { name, value }: Attribute): readonly Fix[] {
  if (block.keyword.text !== 'network_name' || attributeIn(block, 'reconnect_time')) return [];
  if (value?.kind !== 'number' || value.isAmbiguous) return [];
  const time = value.unit === undefined ? `${value.text}s` : declaration.text.slice(value.span.start, value.span.end);
  const edits = [
    { place: { declaration, span: name.span }, newText: 'reconnect_time' },
    { place: { declaration, span: value.span }, newText: time },
  ];
  return [{ title: `Write reconnect_time = ${time}`, preferred: true, edits }];
}

/** The comma in `1,024GB` separates thousands or decimals. */
export function readingsOfComma({ declaration }: BlockAt, { span, text }: NumberValue): readonly Fix[] {
  return [text.replace('.', ''), text].map((reading) => replaceValue({ declaration, span }, reading));
}
