/** Finds the open questions of any answer. No other code selects the guesses that are tried. */
import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import { distinct } from '../../util/arrays';
import { FailureSimulator } from '../failures/simulator';
import { simulatorOf } from '../result/result';
import { cautiousCluster } from './cautious-cluster';
import { type OpenGuess, openGuesses } from './guesses';
import type { Consequence, GuessQuestion, OpenQuestion } from './question';
import { hasAddress, needsSubnetInTime, subnetQuestions } from './subnets';
import { decisiveGuesses, type Trial, withAlternatives, type Work } from './trials';

/** A green answer of any command. */
export interface Answer {
  /** One for each part of the answer. */
  readonly trials: readonly Trial[];
  readonly judgesTimes: boolean;
  /** It comes from one run, in which only some elements fail, and can be repaired. */
  readonly isOneRun?: true;
  /** Checks whether the answer takes a role to another site. By default, it may do so with any role. */
  readonly changesSite?: (role: Group) => boolean;
  /** Attributes whose values the user has given outside the design. */
  readonly given?: readonly string[];
}

/** Roles cannot have come to rest in a placement in which they do not run. */
function isPossible(cluster: Cluster, tried: OpenGuess): boolean {
  if (!tried.owners) return true;
  const { atRest } = new FailureSimulator(cautiousCluster(cluster, [tried]));
  return atRest.down.length <= simulatorOf(cluster).atRest.down.length;
}

/** Adds the alternatives of a guess. */
export function guessToTry(cluster: Cluster, open: OpenGuess, isOneRun = false): OpenGuess {
  const alternatives = open.guess
    .alternatives?.(cluster, open.elements, isOneRun)
    .map((alternative) => ({ ...open, ...alternative }))
    .filter((tried) => isPossible(cluster, tried));
  return alternatives ? { ...open, ...alternatives[0], alternatives } : open;
}

function isLackOfMemory(consequence: Consequence): boolean {
  if (consequence.kind === 'secondFailure') return consequence.risk.lost.every(({ why }) => why === 'memory');
  if (consequence.kind !== 'down') return consequence.kind === 'nodes';
  return consequence.outcome.lost.every(({ why }) => why === 'memory');
}

/** Memory that suffices only in some placements is an assumption of the verdict. Keeping roles apart does not settle it. */
function ignoringMemoryOfPlacements(trial: Trial): Trial {
  return function* (open) {
    const consequence = yield* trial(open);
    return consequence && open.some(({ owners }) => owners) && isLackOfMemory(consequence) ? undefined : consequence;
  };
}

/** Each part of a guess costs a trial. With more, the question is about all of them. */
const maxParts = 8;

/** Leaves out the parts of a guess that do not matter. */
function* withDecisiveParts(cluster: Cluster, question: GuessQuestion, answer: Answer): Work<GuessQuestion> {
  const { guess, together } = question;
  const parts = guess.parts?.(cluster) ?? [];
  if (parts.length < 2 || parts.length > maxParts) return question;
  const decisive: Pick<GuessQuestion, 'elements' | 'consequence'>[] = [];
  for (const elements of parts) {
    const open = [...together, guessToTry(cluster, { guess, elements }, answer.isOneRun)];
    let consequence: Consequence | undefined;
    for (const trial of answer.trials) consequence ??= yield* withAlternatives(trial)(open);
    if (consequence) decisive.push({ elements, consequence });
  }
  const [first] = decisive;
  if (!first) return question;
  const elements = distinct(decisive.flatMap((part) => part.elements));
  return { ...question, ...guessToTry(cluster, { guess, elements }, answer.isOneRun), consequence: first.consequence };
}

export function* openQuestions(cluster: Cluster, answer: Answer): Work<readonly OpenQuestion[]> {
  const { judgesTimes, isOneRun, changesSite = () => true, given = [] } = answer;
  const trials = answer.trials.map(ignoringMemoryOfPlacements);
  const all = openGuesses(cluster)
    .filter(({ guess }) => (judgesTimes || guess.about !== 'time') && !given.includes(guess.attribute))
    .map((open) => guessToTry(cluster, open, isOneRun));
  const needsSubnet = (role: Group): boolean => (judgesTimes ? needsSubnetInTime(cluster, role) : hasAddress(role));
  const questions: OpenQuestion[] = [...subnetQuestions(cluster, (role) => changesSite(role) && needsSubnet(role))];
  for (const question of yield* decisiveGuesses(all, trials))
    questions.push(yield* withDecisiveParts(cluster, question, { ...answer, trials }));
  return questions;
}
