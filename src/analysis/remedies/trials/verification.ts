/** How the search for remedies judges the answer "does not survive". */
import type { Cluster } from '../../../model/cluster';
import { distinct, sumBy, unique } from '../../../util/arrays';
import { faultsKey, possibleFaults } from '../../failures/faults';
import type { Outcome } from '../../failures/outcome';
import { FailureSimulator } from '../../failures/simulator';
import { type MoveTest, tryMoves } from '../../moves/moves';
import type { Work } from '../../progress';
import { type VerifyChoices, verifyRequired } from '../../tolerance/required';
import { evidenceOfVerification } from '../../tolerance/verdict';
import type { Verification } from '../../tolerance/verify';
import type { RemedyTrial } from '../search';

export interface VerifiedCluster {
  readonly simulator: FailureSimulator;
  readonly verification: Verification;
  readonly moves: readonly MoveTest[] | undefined;
}

/** Maximum number of counterexamples that suggest changes, and on which a change is tried first. */
const maxSuggesting = 16;
const maxTriedFirst = 3;

function failedMoves({ moves = [] }: VerifiedCluster): readonly MoveTest[] {
  return moves.filter(({ why }) => why !== undefined);
}

/** Returns one counterexample for each kind of failure and reason. */
function differentOutcomes({ counterexamples }: Verification): readonly Outcome[] {
  return unique(counterexamples, ({ faults, lost }) => [
    faults.map(({ kind }) => kind),
    distinct(lost.map(({ why }) => why)),
  ]);
}

/** A role that then only lacks memory is one change nearer to running. */
function countBlocked({ lost }: Outcome): number {
  return lost.filter(({ why }) => why !== 'memory').length;
}

function* mayHelp(before: VerifiedCluster, changed: Cluster): Work<boolean> {
  const { verification } = before;
  if (verification.ordered || verification.applicationLosses.length + failedMoves(before).length > 0) return true;
  const simulator = new FailureSimulator(changed);
  const possible = new Map(possibleFaults(changed, verification.kinds).map((fault) => [faultsKey([fault]), fault]));
  for (const failed of differentOutcomes(verification).slice(0, maxTriedFirst)) {
    const { faults, down, isAfterSettling } = failed;
    yield { done: 0, total: 1 };
    const same = faults.flatMap((fault) => possible.get(faultsKey([fault])) ?? []);
    const start_ms = simulator.starts.at(isAfterSettling ? -1 : 0) ?? 0;
    const outcome = same.length === 0 ? simulator.atRest : simulator.failAt(same, start_ms);
    if (outcome.down.length < down.length || countBlocked(outcome) < countBlocked(failed)) return true;
  }
  return false;
}

/** By default, it verifies what the design must survive. */
export function verificationTrial(
  choices: VerifyChoices & { readonly moves?: boolean } = { failures: undefined, kinds: undefined, ordered: false },
): RemedyTrial<VerifiedCluster> {
  return {
    *calculate(cluster) {
      const simulator = new FailureSimulator(cluster);
      const verification = yield* verifyRequired(simulator, choices);
      return { simulator, verification, moves: choices.moves ? yield* tryMoves(cluster) : undefined };
    },
    mayHelp,
    passes: (answer) =>
      evidenceOfVerification(answer.simulator.cluster, { ...answer, questions: [] }).result !== 'broken',
    problemsOf: (answer) => {
      const { counterexamples, failures, applicationLosses } = answer.verification;
      // A counterexample hides the larger ones that contain it.
      const downBySize = Array.from({ length: failures + 1 }, (_, size) =>
        sumBy(counterexamples, ({ faults, down }) => (faults.length === size ? down.length : 0)),
      );
      return [
        ...downBySize.map((count) => ['losses', count] as const),
        ['applications_down', distinct(applicationLosses.map(({ name }) => name)).length],
        ['failed_moves', failedMoves(answer).length],
        ['losses_beyond_memory', sumBy(counterexamples, countBlocked)],
      ];
    },
    failingNames: (answer) => [
      ...answer.verification.counterexamples.flatMap(({ down }) => down.map(({ name }) => name)),
      ...answer.verification.applicationLosses.map(({ name }) => name),
      ...failedMoves(answer).map(({ group }) => group.name),
    ],
    failuresOf: ({ tolerates }, { simulator, verification }) => ({
      sizing: {
        failures: choices.kinds?.includes('node') === false ? 0 : (choices.failures ?? tolerates),
        kinds: choices.kinds,
      },
      runs: distinct([...differentOutcomes(verification), ...verification.counterexamples])
        .slice(0, maxSuggesting)
        .map((outcome) => ({ outcome, run: simulator.run(outcome.actions) })),
    }),
    hasDrawback: (before, after) => {
      const known = new Set(before.verification.untested.map(({ missing }) => missing));
      const failed = new Set(before.verification.counterexamples.map(({ faults }) => faultsKey(faults)));
      return after.verification.untested.some(
        ({ missing, faults }) => !known.has(missing) || failed.has(faultsKey(faults)),
      );
    },
  };
}
