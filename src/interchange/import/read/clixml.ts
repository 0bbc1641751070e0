/** Reads CLIXML, the format of `Export-Clixml` and of diagnostic archives. */

import { SaxesParser } from 'saxes';
import { isSecretName, lineAndColumn } from './json';
import type { InputValue } from './record';
import { ImportError } from '../remark';
import { typeNameKey } from './tables';

/** The deepest nesting that is read. `Export-Clixml` writes 2 levels of objects by default. */
const maxDepth = 200;

/** An element that is being read. */
interface Open {
  readonly tag: string;
  readonly name: string | undefined;
  text: string;
  /** The type names of an object, newest first. */
  type: string | undefined;
  /** The result of `ToString`. */
  shown: string | undefined;
  readonly properties: Map<string, InputValue>;
  items: InputValue[] | undefined;
  /** The value of an enumeration or of another object that wraps one. */
  inner: InputValue | undefined;
}

/** Decodes the escapes of characters that XML does not allow (MS-PSRP, 2.2.5.3.2). */
function unescaped(text: string): string {
  return text.replace(/_x([0-9A-F]{4})_/gi, (_, code: string) => String.fromCharCode(parseInt(code, 16)));
}

const numbers: ReadonlySet<string> = new Set(['I16', 'U16', 'I32', 'U32', 'I64', 'U64', 'By', 'SB', 'Db', 'Sg', 'D']);
const texts: ReadonlySet<string> = new Set(['S', 'C', 'DT', 'TS', 'G', 'URI', 'Version', 'XD', 'SBK']);
const lists: ReadonlySet<string> = new Set(['LST', 'IE', 'STK', 'QUE']);

function plainValue({ tag, text }: Open): InputValue | undefined {
  if (texts.has(tag)) return unescaped(text);
  if (numbers.has(tag)) return Number(text);
  if (tag === 'B') return text.trim().toLowerCase() === 'true';
  return tag === 'Nil' ? null : undefined;
}

/** The value of an object: a list, the word of an enumeration, or its properties. */
function objectValue({ items, inner, type, shown, properties }: Open): InputValue {
  if (items && properties.size === 0) return items;
  if (properties.size === 0 && (inner !== undefined || shown !== undefined)) return shown ?? inner ?? null;
  if (type !== undefined) properties.set(typeNameKey, type);
  if (shown !== undefined && !properties.has('name')) properties.set('name', shown);
  return properties;
}

/** Returns the top-level objects of a CLIXML file, without log-in data. Throws `ImportError`. */
export function readClixml(text: string, file: string, onSecret: (place: string) => void): readonly InputValue[] {
  const types = new Map<string, string>();
  const objects = new Map<string, InputValue>();
  const found: InputValue[] = [];
  const open: Open[] = [];
  const ids: (string | undefined)[] = [];
  const parser = new SaxesParser();
  const fail = (message: string): never => {
    throw new ImportError(`${file} ${message}`);
  };
  parser.on('error', () => {
    const isEnd = parser.position >= text.trimEnd().length;
    const place = lineAndColumn(text, parser.position);
    fail(
      isEnd
        ? `is incomplete: it ends at ${place}. Copy the file again.`
        : `is not valid XML: see ${place}. Write the file again with Export-Clixml.`,
    );
  });
  parser.on('opentag', ({ name: tag, attributes }) => {
    if (open.length > maxDepth) fail(`is nested more than ${maxDepth} levels deep.`);
    const { N: name, RefId: id } = attributes;
    open.push({
      tag,
      name,
      text: '',
      type: undefined,
      shown: undefined,
      properties: new Map(),
      items: undefined,
      inner: undefined,
    });
    ids.push(id);
  });
  const addText = (part: string): void => {
    const last = open.at(-1);
    if (last) last.text += part;
  };
  parser.on('text', addText);
  parser.on('cdata', addText);
  parser.on('closetag', () => {
    const element = open.pop();
    const id = ids.pop();
    const parent = open.at(-1);
    if (!element || !parent) return;
    const { tag, name } = element;
    if (tag === 'T') {
      parent.type ??= element.text;
    } else if (tag === 'TN' || tag === 'TNRef') {
      if (tag === 'TN' && element.type !== undefined) types.set(id ?? '', element.type);
      parent.type = element.type ?? types.get(id ?? '');
    } else if (tag === 'ToString') {
      parent.shown = unescaped(element.text);
    } else if (tag === 'Props' || tag === 'MS') {
      for (const [key, value] of element.properties) if (!parent.properties.has(key)) parent.properties.set(key, value);
    } else if (lists.has(tag)) {
      parent.items = element.items ?? [];
    } else if (tag === 'DCT') {
      for (const [key, value] of element.properties) parent.properties.set(key, value);
    } else if (tag === 'En') {
      const key = element.properties.get('key');
      if (typeof key !== 'string') return;
      if (isSecretName(key)) onSecret(key);
      else parent.properties.set(key.toLowerCase(), element.properties.get('value') ?? null);
    } else {
      const value = tag === 'Obj' ? objectValue(element) : tag === 'Ref' ? objects.get(id ?? '') : plainValue(element);
      if (value === undefined) return;
      if (tag === 'Obj' && id !== undefined) objects.set(id, value);
      const parameter = parent.properties.get('name');
      const isSecret =
        name !== undefined &&
        (isSecretName(name) || (name === 'Value' && typeof parameter === 'string' && isSecretName(parameter)));
      if (isSecret && value !== null && value !== '')
        onSecret(`${typeof parameter === 'string' ? parameter : ''}.${name}`);
      else if (parent.tag === 'Objs') found.push(value);
      else if (name !== undefined) parent.properties.set(name.toLowerCase(), value);
      else if (lists.has(parent.tag)) (parent.items ??= []).push(value);
      else parent.inner = value;
    }
  });
  parser.write(text).close();
  return found;
}
