/** The open questions of the targets that are met. */
import { membersBehind, partsOfMember } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { memberOfSubject } from '../../run/applications';
import { distinct, groupBy, present } from '../../util/arrays';
import type { Fault } from '../failures/faults';
import { narrowOutcome } from '../failures/outcome';
import { FailureSimulator } from '../failures/simulator';
import { rankOf } from '../recovery/option';
import { RecoveryPlan } from '../recovery/plan/plan';
import { scopeOf } from '../recovery/scope';
import { SimulatedRecovery } from '../recovery/simulated';
import { timedRecovery } from '../recovery/timed-runs';
import { figureNames } from '../targets/misses';
import { judgeFigure, type TargetResult, type TargetsVerdict } from '../targets/targets';
import { cautiousCluster } from './cautious-cluster';
import { openGuesses } from './guesses';
import type { CautiousMiss, GuessQuestion, OpenQuestion } from './question';
import { subnetQuestions } from './subnets';
import { decisiveGuesses, type Trial, type Work } from './trials';

function missesIn(plan: RecoveryPlan, fault: Fault, met: readonly TargetResult[]): readonly CautiousMiss[] {
  const { cluster } = plan.simulated.simulator;
  return met.flatMap((result) =>
    present(memberOfSubject(cluster, result.holder)).flatMap((holder) =>
      figureNames
        .filter((figure) => judgeFigure(plan, holder, figure, result.targets).status !== 'met')
        .map((figure) => ({ result, figure, fault, option: plan.of(holder), controller: plan.lastMachine })),
    ),
  );
}

/** Applications come first, then the strictest target, then the longest downtime. */
function worstMissFirst(left: CautiousMiss, right: CautiousMiss): number {
  const isApplication = ({ result }: CautiousMiss): number => Number(result.holder.kind === 'application');
  return (
    isApplication(right) - isApplication(left) ||
    left.result.targets.rto_ms - right.result.targets.rto_ms ||
    rankOf(right.option, 'downtime') - rankOf(left.option, 'downtime')
  );
}

function targetsTrial(today: FailureSimulator, met: readonly TargetResult[], allFaults: readonly Fault[]): Trial {
  const byScope = groupBy(met, ({ scope }) => scope);
  const downToday = new Set(today.atRest.down.map(({ position }) => position));
  return function* (open, withMore) {
    const simulator = new FailureSimulator(cautiousCluster(today.cluster, open));
    const atRest = narrowOutcome(simulator.atRest, ({ position }) => !downToday.has(position));
    if (atRest.down.length > 0) return { kind: 'down', outcome: atRest };

    const waitsForLastMachine = open.some(({ guess }) => guess.waitsForLastMachine);
    const faults = withMore?.kind === 'missed' ? distinct(withMore.misses.map(({ fault }) => fault)) : allFaults;
    const misses: (readonly CautiousMiss[])[] = [];
    for (const [done, fault] of faults.entries()) {
      const scope = scopeOf(today.cluster, fault);
      const results = byScope.get(scope);
      if (!results) continue;
      const progress = { done, total: faults.length };
      yield progress;
      for (const outcome of simulator.outcomes([fault])) {
        const simulated = new SimulatedRecovery(simulator, outcome, yield* timedRecovery(simulator, outcome, progress));
        misses.push(missesIn(new RecoveryPlan(simulated, { scope, waitsForLastMachine }), fault, results));
      }
    }
    const [worst, ...others] = misses.flat().sort(worstMissFirst);
    return worst && { kind: 'missed', misses: [worst, ...others] };
  };
}

/** Asks only about the parts of the services that would be late, if the times of the other elements do not matter. */
function* narrowed(cluster: Cluster, question: GuessQuestion, trial: Trial): Work<GuessQuestion> {
  const { guess, elements, consequence, together } = question;
  if (guess.about !== 'time' || consequence.kind !== 'missed') return question;
  const members = distinct(consequence.misses.map(({ result }) => result.holder))
    .flatMap((holder) => [...membersBehind(cluster, holder)])
    .flatMap(partsOfMember);
  const blocks = new Set(
    members.flatMap((member) => (member.kind === 'group' ? member.resources.map(({ block }) => block) : member.block)),
  );
  const own = elements.filter(({ block }) => blocks.has(block));
  const others = elements.filter(({ block }) => !blocks.has(block));
  if (own.length === 0 || others.length === 0) return question;
  if (yield* trial([...together, { guess, elements: others }], consequence)) return question;
  const ofOwn = yield* trial([...together, { guess, elements: own }], consequence);
  return ofOwn ? { ...question, elements: own, consequence: ofOwn } : question;
}

/** `errors`: those of the design. With any, no target counts as met. */
export function* targetQuestions(
  simulator: FailureSimulator,
  found: TargetsVerdict | undefined,
  errors: readonly unknown[],
): Work<readonly OpenQuestion[]> {
  const met = found?.results.filter(({ status }) => status === 'met') ?? [];
  if (!found || met.length === 0 || errors.length > 0) return [];
  const { cluster } = simulator;
  const trial = targetsTrial(simulator, met, found.faults);
  const questions: OpenQuestion[] = [...subnetQuestions(cluster)];
  for (const question of yield* decisiveGuesses(openGuesses(cluster), trial))
    questions.push(yield* narrowed(cluster, question, trial));
  return questions;
}
