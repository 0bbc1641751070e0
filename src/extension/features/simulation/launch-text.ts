/** Reads the text of launch.json around the cursor, for completion. */

/** The value that the user is writing in a launch configuration in launch.json. */
export interface LaunchValue {
  readonly setting: 'scenario' | 'faults';
  /** Range of the text between the quotation marks. */
  readonly start: number;
  readonly end: number;
  /** The `program` of the configuration, as written; undefined if it has none. */
  readonly program: string | undefined;
}

/** Matches strings, comments and braces, which is enough to find the beginning and end of a configuration. */
const parts = /"(?:[^"\\\n]|\\.)*"?|\/\/[^\n]*|\/\*[\s\S]*?\*\/|[{}]/g;

/** Returns the innermost pair of braces around an offset. */
function blockAround(text: string, offset: number): { readonly start: number; readonly end: number } | undefined {
  const open: number[] = [];
  for (const { 0: part, index } of text.matchAll(parts)) {
    if (part === '{' && index < offset) open.push(index);
    if (part !== '}') continue;
    const start = open.at(-1);
    if (index >= offset) return start === undefined ? undefined : { start, end: index + 1 };
    open.pop();
  }
  return undefined;
}

/** Matches a value of `scenario` or `faults`, or an item in its list, that begins before the cursor. */
const valueStart = /"(scenario|faults)"\s*:\s*(?:\[(?:\s*"(?:[^"\\\n]|\\.)*"\s*,)*\s*)?"((?:[^"\\\n]|\\.)*)$/;
const type = /"type"\s*:\s*"hacluster"/;
export const program = /"program"\s*:\s*("(?:[^"\\\n]|\\.)*")/;

/** Parses a JSON string; undefined if it is not a valid string. */
function textOf(json: string | undefined): string | undefined {
  if (json === undefined) return undefined;
  try {
    const value: unknown = JSON.parse(json);
    return typeof value === 'string' ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the value at an offset in launch.json; undefined if it is not a scenario or fault of a simulation. */
export function launchValueAt(text: string, offset: number): LaunchValue | undefined {
  const block = blockAround(text, offset);
  if (!block) return undefined;
  const whole = text.slice(block.start, block.end);
  const [, setting, written = ''] = valueStart.exec(text.slice(block.start, offset)) ?? [];
  if (!type.test(whole) || (setting !== 'scenario' && setting !== 'faults')) return undefined;
  const rest = /^(?:[^"\\\n]|\\.)*/.exec(text.slice(offset))?.[0] ?? '';
  const closed = text[offset + rest.length] === '"';
  return {
    setting,
    start: offset - written.length,
    end: closed ? offset + rest.length : offset,
    program: textOf(program.exec(whole)?.[1]),
  };
}
