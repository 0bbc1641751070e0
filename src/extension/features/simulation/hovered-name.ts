/** Finds the expression that the debugger evaluates for the name under the pointer. */

/** A name as written in a design, where quotation marks inside it are doubled, and the word before it. */
const named = /(?:\b([a-z_]+)[ \t]+)?("(?:[^"]|"")+"|[A-Za-z_][A-Za-z0-9_-]*)/g;

/**
 * Keywords that are followed by a name. They are needed because a group and its virtual machine often have the same
 * name.
 */
const kinds: ReadonlySet<string> = new Set([
  'node',
  'group',
  'disk',
  'storage',
  'network',
  'site',
  'rack',
  'switch',
  'server',
  'virtual_machine',
  'physical_disk',
  'workload',
  'guest_cluster',
  'nlb_cluster',
  'application',
]);

/** An expression for the debugger, and its position in the line. */
interface HoveredExpression {
  readonly expression: string;
  readonly start: number;
  readonly end: number;
}

/** Returns the name at a character of a line, with its kind if it is declared there. */
export function hoveredNameAt(line: string, character: number): HoveredExpression | undefined {
  for (const match of line.matchAll(named)) {
    const [whole, kind = '', name = ''] = match;
    const end = match.index + whole.length;
    const start = end - name.length;
    // The word before a name can itself be a name.
    const before = kind === '' ? undefined : { start: match.index, end: match.index + kind.length };
    if (before && character >= before.start && character < before.end) return { expression: kind, ...before };
    if (character >= start && character < end) {
      return { expression: kinds.has(kind) ? `${kind} ${name}` : name, start, end };
    }
  }
  return undefined;
}
