/** Finds the guesses that decide an answer. */
import type { Progress } from '../progress';
import type { OpenGuess } from './guesses';
import type { Consequence, GuessQuestion } from './question';

export type Work<T> = Generator<Progress, T, undefined>;

/** Calculates an answer, or a part of it, again with cautious values; undefined if it holds. */
export type Trial = (open: readonly OpenGuess[]) => Work<Consequence | undefined>;

/** Repeats a trial with each further alternative of each guess, until the answer breaks. */
function withAlternatives(trial: Trial): Trial {
  return function* (open) {
    const first = open.map((guess) => guess.alternatives?.[0] ?? guess);
    const others = open.flatMap(({ alternatives = [] }, index) =>
      alternatives.slice(1).map((alternative) => first.with(index, alternative)),
    );
    for (const tried of [first, ...others]) {
      const consequence = yield* trial(tried);
      if (consequence) return consequence;
    }
    return undefined;
  };
}

/** Leaves out each guess without which the answer still breaks. */
function* neededTogether(all: readonly OpenGuess[], ofAll: Consequence, trial: Trial): Work<readonly GuessQuestion[]> {
  let needed = all;
  let consequence = ofAll;
  for (const candidate of all) {
    const others = needed.filter((open) => open !== candidate);
    const without = others.length > 1 ? yield* trial(others) : undefined;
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

/** Each halves the range in which the answer breaks. */
const halvings = 3;

/** Looks for a smaller size that already breaks the answer, so that nobody dismisses the question as far-fetched. */
function* withSmallestSize(question: GuessQuestion, parts: readonly Trial[]): Work<GuessQuestion> {
  if (question.guess.about !== 'memory') return question;
  let smallest = question;
  let harmless = 0;
  for (let step = 0; step < halvings; step++) {
    const share = (harmless + (smallest.share ?? 1)) / 2;
    const smaller = { ...question, share };
    let consequence: Consequence | undefined;
    for (const trial of parts) consequence ??= yield* trial([smaller]);
    if (consequence) smallest = { ...smaller, consequence };
    else harmless = share;
  }
  return smallest;
}

/**
 * Tries all guesses at once on each part of an answer. Where that breaks it, each is tried alone. Returns the guesses that
 * break the answer alone or, if there are none, those that do so together.
 */
export function* decisiveGuesses(
  all: readonly OpenGuess[],
  ...parts: readonly Trial[]
): Work<readonly GuessQuestion[]> {
  const alone = new Map<OpenGuess, GuessQuestion>();
  let together: readonly GuessQuestion[] = [];
  for (const trial of parts.map(withAlternatives)) {
    const undecided = all.filter((open) => !alone.has(open));
    const ofAll = undecided.length > 0 ? yield* trial(undecided) : undefined;
    if (!ofAll) continue;
    for (const open of undecided) {
      const consequence = undecided.length === 1 ? ofAll : yield* trial([open]);
      if (consequence) alone.set(open, { kind: 'guess', ...open, consequence, together: [] });
    }
    if (alone.size + together.length === 0) together = yield* neededTogether(undecided, ofAll, trial);
  }
  if (alone.size === 0) return together;
  const questions: GuessQuestion[] = [];
  for (const question of all.flatMap((open) => alone.get(open) ?? []))
    questions.push(yield* withSmallestSize(question, parts));
  return questions;
}
