/** Reads the properties of PowerShell objects in the forms that JSON, CLIXML and CSV give them. */

/** A value of an input file. */
export type InputValue = string | number | boolean | null | readonly InputValue[] | Fields;

/** Properties of an object by their names in lower case. */
export type Fields = ReadonlyMap<string, InputValue>;

export function isFields(value: InputValue | undefined): value is Fields {
  return value instanceof Map;
}

export function isList(value: InputValue | undefined): value is readonly InputValue[] {
  return Array.isArray(value);
}

/**
 * Below its depth limit, PowerShell writes only the type of an object, its description, or its properties joined
 * (about_Output, ConvertTo-Json -Depth).
 */
const cutOff = /^(?:(?:Deserialized\.)?(?:System|Microsoft)\.[A-Z][\w.`]*|\w+ \(Name = '|@\{\w+=)/;

/** Whether a value stands for objects that were not written. */
export function isCutOff(value: InputValue | undefined): boolean {
  return isList(value) ? value.some(isCutOff) : typeof value === 'string' && cutOff.test(value);
}

/**
 * Returns a function that converts names to lower case, with a cache: large inputs repeat the same few names millions
 * of times.
 */
export function keyMaker(): (name: string) => string {
  const keys = new Map<string, string>();
  return (name) => {
    const known = keys.get(name);
    if (known !== undefined) return known;
    const key = name.toLowerCase();
    keys.set(name, key);
    return key;
  };
}

/** Converts the property names in this program to lower case. */
const keyOf = keyMaker();

/** The first property with one of the names that has a value. */
export function firstProperty(fields: Fields, ...names: readonly string[]): InputValue | undefined {
  for (const name of names) {
    const value = fields.get(keyOf(name));
    if (value !== undefined && value !== null && value !== '') return value;
  }
  return undefined;
}

function plain(value: InputValue | undefined): string | number | boolean | undefined {
  if (value === null || value === undefined || isCutOff(value)) return undefined;
  if (isFields(value)) return plain(firstProperty(value, 'Name', 'Value'));
  if (isList(value)) return value.length === 1 ? plain(value[0]) : undefined;
  return value;
}

/** A text, the name of a nested object, or undefined. */
export function textProperty(fields: Fields, ...names: readonly string[]): string | undefined {
  const value = plain(firstProperty(fields, ...names));
  const text = value === undefined ? '' : String(value).trim();
  return text === '' ? undefined : text;
}

/** What the cmdlets return for an unsigned number that is not set. */
const notSet = 4_294_967_295;

/** Whole numbers as spreadsheets save them: with separators between thousands, and long ones as `1.37439E+11`. */
const grouped = /^[1-9]\d{0,2}(?:[.,' \u00A0\u202F]\d{3})+$/;
const scientific = /^\d(?:[.,]\d+)?E\+?\d+$/i;

function numberIn(text: string): number | undefined {
  const digits = text.normalize('NFKC').trim();
  if (grouped.test(digits)) return Number(digits.replace(/\D/g, ''));
  return /^\d+(?:\.\d+)?$/.test(digits) || scientific.test(digits) ? Number(digits.replace(',', '.')) : undefined;
}

/** A number that is not negative and is set; texts with digits count too. */
export function numberProperty(fields: Fields, ...names: readonly string[]): number | undefined {
  const value = plain(firstProperty(fields, ...names));
  const number = typeof value === 'string' ? numberIn(value) : value;
  return typeof number === 'number' && number >= 0 && number !== notSet ? number : undefined;
}

/** Like `numberOf`; null if the property says that no number is set. */
export function nullableNumberProperty(fields: Fields, name: string): number | null | undefined {
  return numberProperty(fields, name) ?? (Number(plain(firstProperty(fields, name))) === notSet ? null : undefined);
}

/** The word for true in the languages of Excel, which translates it when it saves a CSV file. */
const trueWords: ReadonlySet<string> = new Set([
  'true', '1', 'yes', 'wahr', 'vrai', 'vero', 'verdadero', 'verdadeiro', 'waar', 'prawda', 'pravda',
  'sand', 'sann', 'sant', 'tosi', 'igaz', 'doğru', 'истина',
]); // prettier-ignore

export function isTrueWord(text: string): boolean {
  return trueWords.has(text.toLowerCase());
}

/** `true`, `1` or `True`; undefined if the property has no value. */
export function flagProperty(fields: Fields, ...names: readonly string[]): boolean | undefined {
  const value = plain(firstProperty(fields, ...names));
  return value === undefined ? undefined : isTrueWord(String(value));
}

/** A list, also if PowerShell wrote a single element or an object with `value` and `Count` instead. */
export function listProperty(fields: Fields, ...names: readonly string[]): readonly InputValue[] {
  const value = firstProperty(fields, ...names);
  if (value === undefined) return [];
  if (isList(value)) return value;
  const inner = isFields(value) && value.size === 2 && value.has('count') ? value.get('value') : undefined;
  if (inner === undefined) return [value];
  return isList(inner) ? inner : inner === null ? [] : [inner];
}

/** The objects of a list. */
export function recordsProperty(fields: Fields, ...names: readonly string[]): readonly Fields[] {
  return listProperty(fields, ...names).filter(isFields);
}

/** The texts of a list, or the names of its objects. */
export function namesProperty(fields: Fields, ...names: readonly string[]): readonly string[] {
  return listProperty(fields, ...names).flatMap((value) => {
    const text = plain(value);
    return text === undefined || text === '' ? [] : String(text);
  });
}

/** The word for a value of an enumeration, which PowerShell writes as its number or its name: `AlwaysIsolate` is `always_isolate`. Others are in lower case. */
export function enumProperty(
  fields: Fields,
  name: string,
  words: Readonly<Record<number, string>>,
): string | undefined {
  const text = textProperty(fields, name)?.toLowerCase();
  if (text !== undefined && /^\d+$/.test(text)) return entryOf(words, String(Number(text)));
  return Object.values(words).find((word) => word.replaceAll('_', '') === text) ?? text;
}

/** Looks up a text of the input in a table. Unlike indexing, it is safe for texts such as `constructor`. */
export function entryOf<T>(table: Readonly<Record<string, T>>, key: string | undefined): T | undefined {
  return key !== undefined && Object.hasOwn(table, key) ? table[key] : undefined;
}

/** A GUID without braces, in lower case, so that two spellings are equal. */
export function guidProperty(fields: Fields, ...names: readonly string[]): string | undefined {
  return textProperty(fields, ...names)
    ?.replace(/[{}]/g, '')
    .toLowerCase();
}
