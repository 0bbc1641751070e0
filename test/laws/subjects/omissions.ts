/** Law 2: a design that says less never looks safer. The schema says which attributes are unknown if they are absent. */
import { assumptionsOf } from '../../../src/analysis/failures/assumptions';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { stateAfterStart } from '../../../src/analysis/placement/after-start';
import { ownerIn } from '../../../src/analysis/placement/snapshot';
import { verificationQuestions } from '../../../src/analysis/questions/survival';
import { repairTimeOf } from '../../../src/analysis/recovery/rates';
import type { UnknownFact } from '../../../src/language/schema/types';
import type { Cluster } from '../../../src/model/cluster';
import { locationKinds, type FaultKind } from '../../../src/model/kinds';
import { availabilityView } from '../../../src/presentation/availability';
import { questionViews } from '../../../src/presentation/questions/view';
import { assumptionsOfTargets } from '../../../src/presentation/targets/verdict';
import { verificationAssumptions } from '../../../src/presentation/tolerance/text';
import type { Assumption } from '../../../src/protocol/assumptions';
import type { QuestionView } from '../../../src/protocol/questions';
import { groupBy } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import { omissionsIn } from '../../support/design-changes';
import { verdictsOn } from '../../support/single-failures';
import type { Answers } from '../answers';
import { holds, none } from '../law';
import { Sample } from '../sample';

/** The failures that each kind of fact is about. */
const kindsOf: Readonly<Record<UnknownFact, readonly FaultKind[]>> = {
  files: ['disk', 'storage', 'site', 'rack', 'link', 'network'],
  cabling: ['network', 'switch', 'adapter', 'site', 'rack'],
  place: ['site', 'rack', 'link'],
  figure: ['node', 'storage'],
};

/** Equipment without a place or cabling may count as safe, if the verdict names that. */
const mayBeAssumed =
  /^(?:cluster\.witness_site|storage\.arbiter|(?:storage|server|switch)\.(?:site|rack|switch|switches))$/;

/** Returns copies of the design that each lack another attribute, and have no new error. */
function* shorterCopies(sample: Sample, count: number, isTried: (what: string) => boolean = () => true) {
  const omissions = omissionsIn(sample.text).filter(({ what }) => isTried(what));
  const byAttribute = groupBy(sample.shuffled(omissions), ({ what }) => what);
  for (const [{ what, fact, text }] of sample.shuffled([...byAttribute.values()]).slice(0, count)) {
    const less = sample.copy(text);
    if (less.errors().length <= sample.errors().length) yield { what, fact, less };
  }
}

function saysMore(before: readonly string[], after: readonly string[]): boolean {
  return after.some((caveat) => !before.includes(caveat));
}

/** Returns the questions and assumptions that a terminal shows without `--verbose`. */
function visible(questions: readonly QuestionView[], assumptions: readonly Assumption[]): readonly string[] {
  const shown = assumptions.filter(({ isShown }) => isShown);
  return [...questions.map(({ question }) => question), ...shown.map(({ text }) => text)];
}

function caveatsOfVerify(answers: Answers, kind: FaultKind): readonly string[] {
  const verification = answers.verify([kind]);
  const questions = questionViews(answers.cluster, runToEnd(verificationQuestions(answers.cluster, verification)));
  return visible(questions, verificationAssumptions(answers.simulator(), verification, questions));
}

function caveatsOfTargets({ cluster, questions, targets }: Answers): readonly string[] {
  return visible(questions().ofTargets, assumptionsOfTargets(cluster, targets()));
}

/** A role without an owner can start elsewhere if the design says less, and so can one that does not fit on its owner. */
function startsElsewhere({ cluster }: Answers, less: Answers, fact: UnknownFact): boolean {
  const before = stateAfterStart(cluster);
  const after = stateAfterStart(less.cluster);
  return cluster.groups.all.some((group) => {
    const { owner } = group.values;
    const nodes = new Set([ownerIn(before, group), ownerIn(after, group)]);
    return nodes.size > 1 && (owner ? !nodes.has(owner.key) : fact === 'cabling');
  });
}

/** Files that are not named count as moving with their role. A path that does not is an error, which goes with it. */
function endsStorageError(sample: Answers, less: Answers): boolean {
  const countIn = ({ errors }: Answers): number => errors().filter((code) => code.startsWith('storage/')).length;
  return countIn(less) < countIn(sample);
}

function isNamedAssumption(sample: Answers, less: Answers, what: string, kind: FaultKind): boolean {
  if (mayBeAssumed.test(what)) return saysMore(caveatsOfVerify(sample, kind), caveatsOfVerify(less, kind));
  const countIn = ({ cluster }: Answers): number => assumptionsOf(cluster, [kind]).withoutVirtualSwitch.length;
  return countIn(less) > countIn(sample);
}

export function* whatStayedDownStillDoesWithoutAFact(sample: Sample) {
  const before = sample.singleFailures().failures;
  const includes = (failure: string): boolean => before.get(failure)?.isFatal === true;
  for (const { what, fact, less } of shorterCopies(sample, 3)) {
    if (startsElsewhere(sample, less, fact) || (fact === 'files' && endsStorageError(sample, less))) continue;
    const after = verdictsOn(less.simulator(), { kinds: kindsOf[fact], includes }).failures;
    for (const [failure, { kind, down, notTested }] of after) {
      const back = (before.get(failure)?.down ?? []).filter((name) => ![...down, ...notTested].includes(name));
      const isNamed = back.length > 0 && isNamedAssumption(sample, less, what, kind);
      yield none(`without ${what}, these survive ${failure}`, isNamed ? [] : back);
    }
  }
}

/** The stated `mttr` of a site or rack also counts for what is in it and has none. */
function isLocationRepairedSooner(before: Cluster, after: Cluster): boolean {
  return possibleFaults(before, locationKinds).some(
    (fault) => repairTimeOf(after, [fault]).ms < repairTimeOf(before, [fault]).ms,
  );
}

export function* noTargetIsMetBecauseAFactIsLeftOut(sample: Sample) {
  const nodesWithoutSite = ({ cluster }: Answers): number =>
    assumptionsOf(cluster, ['node']).withoutSiteNetworks.length;
  for (const { what, less } of shorterCopies(sample, 3, (attribute) => attribute !== 'server.memory')) {
    if (what.endsWith('.mttr') && isLocationRepairedSooner(sample.cluster, less.cluster)) continue;
    if (nodesWithoutSite(less) > nodesWithoutSite(sample)) continue;
    const newlyMet = less.targetsWith('met').filter((target) => !sample.targetsWith('met').includes(target));
    const isNamed =
      newlyMet.length > 0 && mayBeAssumed.test(what) && saysMore(caveatsOfTargets(sample), caveatsOfTargets(less));
    yield none(`met without ${what}`, isNamed ? [] : newlyMet);
  }
}

export function* aBetterEstimateSaysWhatItDoesNotCount(sample: Sample) {
  // Few random designs rate their places. In those, a default would replace a rate that is left out.
  const lacksRates = sample.cluster.sites.all.every(({ values }) => values.mtbf === undefined);
  const text = lacksRates ? `${sample.text}\ndefaults { site { mtbf = 3650d  mttr = 7d } }\n` : sample.text;
  const rated = sample.cluster.sites.all.length > 0 ? new Sample(text, sample.choices) : sample;
  const assumedIn = ({ cluster, availability }: Answers): readonly string[] =>
    availabilityView(cluster, availability()).assumptions.map((assumption) => assumption.text);
  for (const { what, less } of shorterCopies(rated, 2, (attribute) =>
    /\.(mtbf|mttr|site|rack|files)$/.test(attribute),
  )) {
    const before = rated.availability().subjects;
    const isBetter = less
      .availability()
      .subjects.some(({ downtime_ms }, at) => downtime_ms < 0.99 * (before[at]?.downtime_ms ?? 0));
    const isSaid = less.availability().rated.length === 0 || saysMore(assumedIn(rated), assumedIn(less));
    yield holds(`the better estimate without ${what} says why`, !isBetter || isSaid);
  }
}
