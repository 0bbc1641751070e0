/** Finds the guesses that decide an answer. */
import type { Progress } from '../progress';
import type { OpenGuess } from './guesses';
import type { Consequence, GuessQuestion } from './question';

export type Work<T> = Generator<Progress, T, undefined>;

/**
 * Calculates an answer again with cautious values; undefined if it holds. `withMore` is the consequence of these and
 * further guesses, which tells a trial where to look.
 */
export type Trial = (open: readonly OpenGuess[], withMore?: Consequence) => Work<Consequence | undefined>;

/** Leaves out each guess without which the answer still breaks. */
function* neededTogether(all: readonly OpenGuess[], ofAll: Consequence, trial: Trial): Work<readonly GuessQuestion[]> {
  let needed = all;
  let consequence = ofAll;
  for (const candidate of all) {
    const others = needed.filter((open) => open !== candidate);
    const without = others.length > 1 ? yield* trial(others, consequence) : undefined;
    if (!without) continue;
    needed = others;
    consequence = without;
  }
  return needed.map((open) => ({
    kind: 'guess',
    ...open,
    consequence,
    together: needed.filter((other) => other !== open),
  }));
}

/** Tries all guesses at once. If that breaks the answer, returns those that do so alone, or else together. */
export function* decisiveGuesses(all: readonly OpenGuess[], trial: Trial): Work<readonly GuessQuestion[]> {
  const ofAll = all.length > 0 ? yield* trial(all) : undefined;
  if (!ofAll) return [];
  const questions: GuessQuestion[] = [];
  for (const open of all) {
    const consequence = all.length === 1 ? ofAll : yield* trial([open], ofAll);
    if (consequence) questions.push({ kind: 'guess', ...open, consequence, together: [] });
  }
  return questions.length > 0 ? questions : yield* neededTogether(all, ofAll, trial);
}
