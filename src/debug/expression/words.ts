import { expectedStates } from '../../language/schema/actions';

/** States in a run that cannot be used in expectations. */
const otherStates = [
  'isolated',
  'quarantined',
  'running',
  'stopped',
  'starting',
  'cut_off',
  'queued',
  'unmonitored',
] as const;

/** States that can be used in expressions without quotation marks. */
export const expressionStates: readonly string[] = [
  ...new Set([...expectedStates, ...otherStates, 'anti_affinity_conflict']),
];

const known: ReadonlySet<string> = new Set(expressionStates);

/** Checks whether a word is a state. */
export function isStateWord(word: string): boolean {
  return known.has(word.toLowerCase());
}
