/** Holds the comparison of a design with a changed copy against plain `verify`. */
import { Counterparts } from '../../../src/analysis/changes/counterparts';
import { compareAssessed, failuresToCompare, otherSide } from '../../../src/analysis/changes/safer';
import { assessSafety, type ComparedFailures } from '../../../src/analysis/changes/safety';
import { faultsKey, possibleFaults, type Fault } from '../../../src/analysis/failures/faults';
import { allDown, isFatal } from '../../../src/analysis/failures/outcome';
import { isLeftOut } from '../../../src/analysis/tolerance/single-faults';
import { faultKinds, type FaultKind } from '../../../src/model/kinds';
import { quorumSetup } from '../../../src/model/quorum';
import { designsVerdict } from '../../../src/presentation/compare-designs';
import { memoize } from '../../../src/util/memoize';
import { runToEnd } from '../../../src/util/slices';
import type { Answers } from '../answers';
import { holds, same, within } from '../law';
import type { Sample } from '../sample';

const changes: Readonly<Record<string, (text: string) => string>> = {
  'smaller nodes': (text) =>
    text.replace(
      /(node H\d \{ memory = )(\d+)/g,
      (_, start: string, gb: string) => `${start}${Math.ceil(Number(gb) * 0.6)}`,
    ),
  'larger nodes': (text) => text.replace(/(node H\d \{ memory = \d+)/g, '$10'),
  'one more node': (text) => text.replace(/^node H2 (.*)$/m, '$&\nnode H9 $1'),
  'no witness': (text) => text.replace(/quorum \{ witness = \S+ \}/, ''),
  'two nodes to tolerate': (text) => text.replace(/tolerates = \d/, '').replace('cluster C {', '$& tolerates = 2'),
  'other owners': (text) => text.replaceAll('{ owner = H1', '{ owner = H2'),
  'a virtual machine outside the cluster': (text) => `${text}\nvirtual_machine Local { host = H1  memory = 1GB }`,
  'one shared volume': (text) => text.replace(/Volume2(?=\\)/g, 'Volume1'),
  'a pool': (text) => text.replace(/kind = (?:fibre_channel|iscsi)/, 'kind = storage_spaces_direct'),
  'one switch': (text) => text.replaceAll('switch = B', 'switch = A'),
  'asynchronous replicas': (text) => text.replace(/(replica \w+) \{[^}]*\}/g, '$1 { mode = asynchronous }'),
  'no sites or racks': (text) =>
    text.replace(/^(?:site|rack) \w+ \{.*|\b(?:witness_site|preferred_site|site|rack) = \w+/gm, ''),
};

const sides = ['a', 'b'] as const;

function assess(a: Answers, b: Answers) {
  const failures = failuresToCompare(new Counterparts(a.cluster, b.cluster));
  const assessed = {
    a: runToEnd(assessSafety(a.cluster, failures.a)),
    b: runToEnd(assessSafety(b.cluster, failures.b)),
  };
  return { answers: { a, b }, failures, assessed, comparison: compareAssessed(assessed.a, assessed.b) };
}

/** Compares the design with one of the changes that apply to it. */
const comparedWithChange = memoize((sample: Sample) => {
  const texts = Object.values(changes).map((change) => change(sample.text));
  const changed = sample.copy(
    sample.pick(
      texts.filter((text) => text !== sample.text),
      14,
    ) ?? sample.text,
  );
  return changed.canSimulate() ? assess(sample, changed) : undefined;
});

/** Returns whether `verify` survives each compared kind. Undefined: it has no such element, or has not tested them all. */
function survivedKinds(answers: Answers, { nodes, kinds, added }: ComparedFailures): readonly (boolean | undefined)[] {
  const { cluster } = answers;
  const { disk } = quorumSetup(cluster);
  const asDisk = (fault: Fault): Fault =>
    fault.kind === 'witness' && disk ? { ...fault, kind: 'disk', key: disk } : fault;
  const isTried = (fault: Fault): boolean =>
    !isLeftOut(cluster, asDisk(fault)) || added.some((other) => faultsKey([other]) === faultsKey([asDisk(fault)]));
  const survives = (kind: FaultKind, failures = 1): boolean | undefined => {
    const { counterexamples, untested } = answers.verify([kind], failures);
    if (counterexamples.some(({ faults }) => faults.every(isTried))) return false;
    const faults = possibleFaults(cluster, [kind]).filter((fault) => kind !== 'network' || isTried(fault));
    return (faults.length > 0 && faults.every(isTried) && untested.length === 0) || undefined;
  };
  return [
    ...faultKinds.map((kind) => (kinds.includes(kind) ? survives(kind) : undefined)),
    ...(nodes > 1 ? [survives('node', nodes)] : []),
  ];
}

export function* aDesignIsAsSafeAsItsRenamedCopy(sample: Sample) {
  const { safer, weaknesses } = assess(sample, sample.renamed()).comparison;
  yield same('the comparison', [safer, weaknesses.length], [undefined, 0]);
}

export function* aComparisonIsTheSameFromBothSides(sample: Sample) {
  const compared = comparedWithChange(sample);
  if (!compared) return;
  const { safer } = compared.comparison;
  yield same(
    'the safer design',
    compareAssessed(compared.assessed.b, compared.assessed.a).safer,
    safer && otherSide[safer],
  );
}

export function* aComparisonOnlySaysWhatVerifyAndARunShow(sample: Sample) {
  const compared = comparedWithChange(sample);
  if (!compared) return;
  const { answers, failures, comparison } = compared;
  const isGreen = designsVerdict(comparison, { a: 'A', b: 'B' }).mark === 'green';
  for (const side of sides) {
    const simulator = answers[side].simulator();
    const survived = survivedKinds(answers[side], failures[side]);
    for (const { kind, count, result } of comparison[side].verdicts)
      if (count === 1 && result === 'survived')
        yield same(`${side} survives any ${kind}`, survived[faultKinds.indexOf(kind)], true);
    if (isGreen) yield holds(`${side} survives all`, !isFatal(simulator.atRest) && !survived.includes(false));
    const fatal = comparison.weaknesses.flatMap((weakness) =>
      weakness.side === side && weakness.about === 'failure' ? weakness.own.failures.filter(isFatal) : [],
    );
    for (const { actions, faults, down } of fatal.slice(0, 1))
      yield within(
        `down after ${faultsKey(faults)}`,
        down,
        allDown(simulator.evaluate(simulator.run(actions), faults)),
      );
  }
}

export function* theSaferDesignIsTheOneThatSurvivesMore(sample: Sample) {
  const compared = comparedWithChange(sample);
  if (!compared) return;
  const { answers, failures, assessed, comparison } = compared;
  const { safer, weaknesses } = comparison;
  const downAtRest = (side: 'a' | 'b'): number => answers[side].simulator().atRest.down.length;
  if (downAtRest('a') + downAtRest('b') > 0) {
    const runningMore = sides.find((side) => downAtRest(side) < downAtRest(otherSide[side]));
    yield same('the safer design', safer, runningMore);
    return;
  }
  for (const side of sides) {
    const own = survivedKinds(answers[side], failures[side]);
    const other = survivedKinds(answers[otherSide[side]], failures[otherSide[side]]);
    if (!own.some((survives, at) => survives === true && other[at] === false)) continue;
    const ownWeaknesses = weaknesses.filter((weakness) => weakness.side === side);
    if (!ownWeaknesses.some(({ about }) => about === 'unprotected'))
      yield holds(`${side}, which survives more, is not less safe`, safer !== otherSide[side]);
    // Only protection, a kind that one design lacks, or more harm from another failure can outweigh that.
    const hasOtherGap =
      assessed.a.unprotected.length !== assessed.b.unprotected.length ||
      own.some((survives, at) => survives !== true && survives !== other[at] && other[at] !== false) ||
      ownWeaknesses.some((weakness) => weakness.about === 'failure' && weakness.excess);
    if (!hasOtherGap) yield same('the safer design', safer, side);
  }
}
