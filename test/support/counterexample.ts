/** Plugins of fast-check that give a failed property a readable counterexample in a limited time. */
import fc from 'fast-check';

function isPlainObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && (value.constructor === Object || !('constructor' in value));
}

/** Returns the values that a property was given. Texts of several lines, such as designs, follow without escapes. */
export function formatCounterexample(values: unknown): string {
  const texts: string[] = [];
  const format = (value: unknown): string => {
    // Characters that a terminal would hide stay escaped.
    if (typeof value === 'string' && value.trim().includes('\n') && !/[^\P{C}\n]/u.test(value)) {
      texts.push(value);
      return `<text ${texts.length}>`;
    }
    if (Array.isArray(value)) return `[${value.map(format).join(', ')}]`;
    if (!isPlainObject(value)) return fc.stringify(value);
    const members = Object.entries(value).map(([key, member]) => `${key}: ${format(member)}`);
    return `{ ${members.join(', ')} }`;
  };
  const outline = format(values);
  return [outline, ...texts.map((text, index) => `# text ${index + 1}\n${text}`)].join('\n\n');
}

export const readableCounterexample: fc.Plugin<unknown> = () => ({
  onAllRunsComplete({ counterexample, errorInstance, numRuns }) {
    if (counterexample === null) return;
    throw new Error(`Case ${numRuns} fails: ${formatCounterexample(counterexample)}\n`, { cause: errorInstance });
  },
});

/** Ends the search for a smaller counterexample once `isOver` is true for the time of the first failure. */
export function limitShrinking<Values>(isOver: (failedAt_ms: number) => boolean): fc.Plugin<Values> {
  return () => {
    let failedAt_ms: number | undefined;
    const note = (result: fc.PreconditionFailure | fc.PropertyFailure | null): typeof result => {
      if (result !== null && !fc.PreconditionFailure.isFailure(result)) failedAt_ms ??= Date.now();
      return result;
    };
    return {
      decorateRun: (run) => (values) => {
        if (failedAt_ms !== undefined && isOver(failedAt_ms)) return new fc.PreconditionFailure(true);
        const result = run(values);
        return result instanceof Promise ? result.then(note) : note(result);
      },
    };
  };
}
