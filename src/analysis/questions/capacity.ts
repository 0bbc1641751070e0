/** The open questions of a number of nodes. */
import type { Cluster } from '../../model/cluster';
import { present } from '../../util/arrays';
import type { HostsNeeded } from '../capacity/hosts-needed';
import { createLimitFinder } from '../capacity/limit';
import { findLostTargets, type LostTarget, mustKeep, withUnlimitedReplicaServers } from '../capacity/lost-targets';
import type { ExplainedSizing, SizingChoices } from '../capacity/sizing';
import { FailureSimulator } from '../failures/simulator';
import { resultKey } from '../targets/misses';
import { cautiousCluster } from './cautious-cluster';
import { type OpenGuess, openGuesses } from './guesses';
import type { GuessQuestion } from './question';
import { decisiveGuesses, type Work } from './trials';

function isAboutMemory({ guess }: OpenGuess): boolean {
  return guess.about === 'memory';
}

function isAboutReserve({ guess }: OpenGuess): boolean {
  return guess.attribute === 'memory_reserve';
}

/** Checks whether a variant of the nodes misses a target that the answer keeps. */
function* losesTarget({ targets, built }: HostsNeeded, variant: Cluster): Work<boolean> {
  if (!targets) return false;
  const lostIn = (cluster: Cluster): Work<readonly LostTarget[]> =>
    findLostTargets(targets.today, new FailureSimulator(withUnlimitedReplicaServers(cluster)));
  const lost = (yield* lostIn(variant)).filter((target) => mustKeep(targets, target));
  if (lost.length === 0) return false;
  const lostAnyway = new Set((yield* lostIn(built)).map(resultKey));
  return lost.some((target) => !lostAnyway.has(resultKey(target)));
}

/** Tries the guesses on the nodes of an answer. A reserve that the user has chosen counts as stated. */
export function* capacityQuestions(
  cluster: Cluster,
  needed: HostsNeeded,
  chosen: SizingChoices = {},
): Work<readonly GuessQuestion[]> {
  const { count, built } = needed;
  if (count === undefined) return [];
  const all = openGuesses(built, needed.failures).filter(
    (open) => open.guess.about !== 'time' && !(isAboutReserve(open) && chosen.reserve !== undefined),
  );
  const findLimit = createLimitFinder({ failures: needed.failures, kinds: needed.kinds });
  const questions = yield* decisiveGuesses(all, function* (open) {
    const cautious = cautiousCluster(built, open);
    const simulator = new FailureSimulator(cautious);
    const limit = yield* findLimit(cautious, simulator);
    if (open.some(isAboutMemory) && (limit ?? (yield* losesTarget(needed, cautious)))) return { kind: 'nodes', count };
    // More nodes are not the remedy for the other guesses.
    return limit && { kind: 'down', outcome: simulator.evaluate(simulator.run(limit.actions), limit.after) };
  });
  // The proposed nodes can be fewer than the design has, and so depend on the witness.
  const inDesign = openGuesses(cluster, Infinity);
  return questions.flatMap((question) =>
    present(inDesign.find(({ guess }) => guess === question.guess)).map(({ elements }) => ({
      ...question,
      elements,
      triedOn: question.elements,
    })),
  );
}

export interface QuestionedSizing extends ExplainedSizing {
  readonly questions?: readonly GuessQuestion[];
}

/** Adds the questions to an answer. The question about the reserve takes the place of the remark on it. */
export function* withCapacityQuestions(
  cluster: Cluster,
  sizing: ExplainedSizing,
  chosen: SizingChoices = {},
): Work<Required<QuestionedSizing>> {
  const { needed, remarks } = sizing;
  const questions = yield* capacityQuestions(cluster, needed, chosen);
  const recommendedReserve = questions.some(isAboutReserve) ? undefined : remarks.recommendedReserve;
  return { ...sizing, remarks: { ...remarks, recommendedReserve }, questions };
}
