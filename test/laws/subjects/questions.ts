/** A green answer without an open question is still green with the cautious values, and an answer ends its question. */
import { createLimitFinder } from '../../../src/analysis/capacity/limit';
import { faultsKey } from '../../../src/analysis/failures/faults';
import { isGoodPlan } from '../../../src/analysis/maintenance/obstacles';
import { isUnacceptable } from '../../../src/analysis/maintenance/second-failure';
import { cautiousCluster, changesOf } from '../../../src/analysis/questions/cautious-cluster';
import { openGuesses } from '../../../src/analysis/questions/guesses';
import { guessToTry } from '../../../src/analysis/questions/open-questions';
import { useNodes } from '../../../src/analysis/rules/capacity/use-nodes';
import { withOwners } from '../../../src/analysis/variants/with-owners';
import type { Cluster } from '../../../src/model/cluster';
import type { Design } from '../../../src/model/design';
import type { AnyElement } from '../../../src/model/stated';
import { hasLiveMigration } from '../../../src/model/workgroup';
import type { QuestionView } from '../../../src/protocol/questions';
import { answerEdits } from '../../../src/server/features/questions';
import { present } from '../../../src/util/arrays';
import { memoize } from '../../../src/util/memoize';
import { runToEnd } from '../../../src/util/slices';
import { withCautiousText } from '../../analysis/questions/cautious-text';
import { editedDesign } from '../../support/design';
import { capacityOf, confirmingAnswer, maintenanceOf } from '../../support/questions';
import type { Answers } from '../answers';
import { holds, none, same, within } from '../law';
import type { Sample } from '../sample';

function withCautiousValues(sample: Sample, design: Design, includesTimes: boolean): Answers {
  const choice = (sample.choices[19] ?? 0) % 100;
  return sample.copy(withCautiousText(design, choice, includesTimes).documents[0]?.text() ?? '');
}

export function* verifyStaysGreenWithCautiousValues(sample: Sample) {
  const today = sample.questions();
  if (!today.survives || today.survivedFailures === 0 || today.ofSurvival.length > 0) return;
  const { counterexamples } = withCautiousValues(sample, sample.design, false).required();
  yield none(
    'fatal',
    counterexamples.map(({ faults }) => faultsKey(faults)),
  );
}

export function* targetsStayMetWithCautiousValues(sample: Sample) {
  const today = sample.questions();
  if (today.metWithoutDoubt.length === 0 || today.ofTargets.length > 0) return;
  yield within('met', today.metWithoutDoubt, withCautiousValues(sample, sample.design, true).targetsWith('met'));
}

export function* maintenanceStaysPossibleWithCautiousValues(sample: Sample) {
  const today = maintenanceOf(sample.cluster);
  if (!today.plan.isPossible || today.questions.length > 0) return;
  const { cluster } = withCautiousValues(sample, sample.design, true);
  const { plan } = maintenanceOf(cluster);
  const harmOf = ({ missedRtos, interrupted }: typeof plan): readonly string[] => [
    ...missedRtos.map(({ name }) => `${name} is late`),
    ...interrupted.map(({ service }) => `${service.name} is interrupted`),
  ];
  yield holds('the plan is possible', plan.isPossible);
  yield within('the harm', harmOf(plan), harmOf(today.plan));
  if (isGoodPlan(sample.cluster, today.plan))
    yield none(
      'without a reserve',
      plan.steps.filter(({ risk }) => isUnacceptable(cluster, risk)).map(({ host }) => host),
    );
}

export function* theNodesOfCapacitySufficeWithCautiousValues(sample: Sample) {
  const { needed, questions } = capacityOf(sample.cluster);
  if (needed.count === undefined || questions.length > 0) return;
  const used = runToEnd(useNodes(sample.design, needed));
  if (!('design' in used)) return;
  const { cluster, findings } = withCautiousValues(sample, used.design, false);
  const findLimit = createLimitFinder({ failures: needed.failures, kinds: needed.kinds });
  const limit = runToEnd(findLimit(cluster));
  // The answer is a number of nodes. Memory that only the old owners lack does not change it.
  const mayNeedOtherOwners =
    limit && (limit.why === 'memory' || findings().some(({ code }) => code === 'capacity/node-overcommitted'));
  const remaining = mayNeedOtherOwners ? runToEnd(findLimit(withOwners(cluster, () => undefined))) : limit;
  yield same('why the nodes are too few', remaining?.why, undefined);
}

/** Returns the elements of all collections, and those inside them. */
function elementsOf(cluster: Cluster): readonly AnyElement[] {
  const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
  const within = (value: unknown): readonly AnyElement[] => {
    if (Array.isArray(value)) return value.flatMap(within);
    if (!isObject(value)) return [];
    if ('all' in value) return within(value.all);
    return 'block' in value && 'values' in value ? [value as AnyElement, ...within(Object.values(value))] : [];
  };
  return within(Object.values(cluster));
}

export function* everyCautiousValueReachesTheModel({ cluster }: Sample) {
  for (const tried of openGuesses(cluster).flatMap((open) => guessToTry(cluster, open).alternatives ?? open)) {
    const elements = elementsOf(cautiousCluster(cluster, [tried]));
    for (const { element, attribute, value } of changesOf(cluster, tried)) {
      const copies = elements.filter(({ kind, block }) => kind === element.kind && block === element.block);
      yield holds(`the model has ${element.kind} ${element.name}`, copies.length > 0);
      for (const { values } of copies)
        yield same(`${attribute} of ${element.name}`, Reflect.get(values, attribute), value);
    }
  }
}

/** The choices that have the same effect as what is counted. */
const asCounted: Readonly<Record<string, string>> = {
  rack_aware: 'true',
  witness_site: '',
  arbiter: '',
  site: '',
  virtual_tpm: 'off',
};

/** These answers change the design. */
const changing: Readonly<Record<string, string>> = {
  failover_mode: 'manual',
  anti_affinity_class_names: '',
  priority: '',
  owner: '',
  host: 'N0',
};

const actions = {
  value: 'keepValue',
  choice: 'setValue',
  computers: 'noDomain',
  sites: 'setSites',
  apart: 'keepApart',
  locations: 'setLocations',
  change: 'addMemory',
} as const;

/** If no change of the design ends a question, it only has advice. */
function canBeAnswered({ form }: QuestionView): boolean {
  return form.kind !== 'change' || form.offers.length > 0;
}

/** Returns each question that can be answered, with the design after its answer. */
const answeredQuestions = memoize((sample: Sample) => {
  const { ofSurvival, ofTargets } = sample.questions();
  return [...ofSurvival, ...ofTargets].filter(canBeAnswered).map((question) => {
    const texts = present(asCounted[question.attribute] ?? changing[question.attribute]);
    const answer = { ...question, action: actions[question.form.kind], texts, ...confirmingAnswer(question) };
    const change = answerEdits(sample.design, answer);
    const { documents } = editedDesign(sample.design, 'edits' in change ? change.edits : []);
    return { question, answered: sample.copy(documents[0]?.text() ?? '') };
  });
});

export function* anAnsweredQuestionIsNotAskedAgain(sample: Sample) {
  for (const { question, answered } of answeredQuestions(sample)) {
    const isAlike = ({ kind, attribute }: QuestionView): boolean =>
      kind === question.kind && attribute === question.attribute;
    for (const list of ['ofSurvival', 'ofTargets'] as const) {
      const before = sample.questions()[list];
      // Both answers can ask about the owners. Each then offers the change that ends its own question.
      if (question.form.kind === 'change' && !before.includes(question) && before.some(isAlike)) continue;
      const askedAbout = answered
        .questions()
        [list].filter(isAlike)
        .flatMap(({ names }) => names);
      yield none(
        question.question,
        question.names.filter((name) => askedAbout.includes(name)),
      );
    }
  }
}

export function* confirmingAGuessChangesNoAnswer(sample: Sample) {
  const today = sample.questions();
  for (const { question, answered } of answeredQuestions(sample)) {
    // The network name that an answer adds takes time to start.
    const addsResources = answered.cluster.resources.all.length > sample.cluster.resources.all.length;
    const changesMigration = hasLiveMigration(answered.cluster) !== hasLiveMigration(sample.cluster);
    if (question.attribute in changing || addsResources || changesMigration) continue;
    const after = answered.questions();
    // A site or server that the answer declares can be lost, which is one more failure.
    const lost = after.unmetAfter(
      (fault) => !sample.faults().some(({ kind, key }) => kind === fault.kind && key === fault.key),
    );
    // The same attribute can also be the fact that an unknown target lacks.
    const newlyKnown = today.unknownWithout(question.attribute);
    yield same(`survives after "${question.question}"`, after.survives, today.survives);
    yield within(`still met after "${question.question}"`, today.met, [...after.met, ...lost]);
    // A mirror also keeps the data that one array would lose.
    if (confirmingAnswer(question)?.action !== 'setMirrored')
      yield within(`met after "${question.question}"`, after.met, [...today.met, ...newlyKnown]);
  }
}
