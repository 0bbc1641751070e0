/** Every command agrees with plain `simulate`, as the oracle reads it, and with the other commands. */
import { findAllCutSets } from '../../../src/analysis/availability/all-cut-sets';
import { estimateAvailability } from '../../../src/analysis/availability/availability';
import { findCutSets } from '../../../src/analysis/availability/cut-sets';
import { nodeOutcomes, outagesAfter, staysDown } from '../../../src/analysis/changes/node-outcomes';
import { faultCombinations, someSubset } from '../../../src/analysis/failures/combinations';
import { faultsToCombine, isWholeMirror, possibleFaults, type Fault } from '../../../src/analysis/failures/faults';
import { ratedFaults } from '../../../src/analysis/recovery/rates';
import { inputOfActions } from '../../../src/cli/commands/common';
import type { Finding } from '../../../src/language/declaration';
import { faultKinds, type FaultKind } from '../../../src/model/kinds';
import { requiredKinds } from '../../../src/model/must-survive';
import { formatAction } from '../../../src/presentation/verdict';
import { simulate } from '../../../src/simulation/simulate';
import { distinct } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import { downIn } from '../../analysis/oracle';
import { holds, none, same, within } from '../law';
import type { Sample } from '../sample';

type FaultSets = readonly (readonly Fault[])[];

function names(elements: readonly { readonly name: string }[]): string {
  return elements.map(({ name }) => name).join(' ');
}

/** Returns the sets for which a test is true, and for no part of them. */
function minimalSets(sets: FaultSets, fails: (set: readonly Fault[]) => boolean): FaultSets {
  const found = new Map<string, readonly Fault[]>();
  for (const set of sets)
    if (!someSubset(set, (part) => found.has(names(part))) && fails(set)) found.set(names(set), set);
  return [...found.values()];
}

function upToTwo(faults: readonly Fault[], ordered = false): FaultSets {
  const inOrder = faults.flatMap((first) => faults.flatMap((second) => (first === second ? [] : [[first, second]])));
  return [[], ...faultCombinations(faults, 1), ...(ordered ? inOrder : faultCombinations(faults, 2))];
}

/** A large design gets only a few kinds. */
function kindsToCombine(sample: Sample): Readonly<Record<'atOnce' | 'inOrder', readonly FaultKind[]>> {
  if (!sample.isLarge()) return { atOnce: faultKinds, inOrder: ['node', 'witness', 'disk', 'network'] };
  const kinds = sample.shuffled(faultKinds).slice(0, 2);
  return { atOnce: distinct([...kinds, 'switch'] as const), inOrder: kinds };
}

export function* verifyFindsTheSmallestFatalSets(sample: Sample) {
  const kinds = kindsToCombine(sample).atOnce;
  const fatal = minimalSets(upToTwo(possibleFaults(sample.cluster, kinds)), (set) => !sample.oracle().survives(set));
  const found = sample.verify(kinds, 2).counterexamples.map(({ faults }) => names(faults));
  yield same('the counterexamples', found, fatal.map(names));
}

export function* verifyFindsTheShortestFatalSequences(sample: Sample) {
  const kinds = kindsToCombine(sample).inOrder;
  const sequences = upToTwo(possibleFaults(sample.cluster, kinds), true);
  const fatal = minimalSets(sequences, (sequence) => !sample.oracle().survivesInOrder(sequence));
  const found = sample.verify(kinds, 2, true).counterexamples.map(({ faults }) => names(faults));
  yield same('the counterexamples', found, fatal.map(names));
}

export function* aCounterexampleCanBeSimulated(sample: Sample) {
  for (const ordered of [false, true]) {
    for (const { actions, lost } of sample.verify(['node'], 2, ordered).counterexamples) {
      const lines = actions.map(formatAction);
      const down = downIn(simulate(sample.cluster, inputOfActions(lines, '--at'))).map(({ name }) => name);
      const named = lost.map(({ service }) => service.name);
      yield within(`down after ${lines.join('; ')}`, named, down);
    }
  }
}

export function* cutSetsAreTheSmallestThatStopAService(sample: Sample) {
  const simulator = sample.simulator();
  const kinds = kindsToCombine(sample).atOnce;
  const sets = upToTwo(faultsToCombine(sample.cluster, kinds));
  // The first and the last are mostly of different kinds.
  for (const { kind, name } of simulator.services.filter((_, at, all) => at === 0 || at === all.length - 1)) {
    const found = runToEnd(findCutSets(simulator, { of: { kind, name }, order: 2, kinds })).sets;
    const stopping = minimalSets(sets, (set) => sample.oracle().down(set).has(name));
    yield same(`the cut sets of ${name}`, found.map(names), stopping.map(names));
  }
}

export function* cutSetsAreTheSameAloneAndAmongAll(sample: Sample) {
  const request = { order: 2, kinds: sample.shuffled(faultKinds).slice(0, 5) };
  for (const { services, sets } of runToEnd(findAllCutSets(sample.simulator(), request)).alike) {
    for (const { kind, name } of sample.shuffled(services).slice(0, 1)) {
      const alone = runToEnd(findCutSets(sample.simulator(), { ...request, of: { kind, name } })).sets;
      yield same(`the cut sets of ${name}`, sets.map(names), alone.map(names));
    }
  }
}

export function* availabilityCountsEveryFatalFaultAndPair(sample: Sample) {
  const { cluster } = sample;
  const oracle = sample.oracle();
  const kinds = ['node', 'storage', 'array', 'switch', 'server'] as const;
  const { subjects, unrated } = runToEnd(estimateAvailability(sample.simulator(), kinds));
  // The rates of a mirror are those of its arrays.
  const rated = possibleFaults(cluster, kinds).filter(
    (fault) => !unrated.some(({ name }) => name === fault.name) && !isWholeMirror(cluster, fault),
  );
  const services = subjects.filter(({ subject }) => subject.kind !== 'workload' && subject.kind !== 'application');
  yield same('the services', names(services.map(({ subject }) => subject)), names(sample.simulator().services));

  const keyOf = (faults: readonly Fault[]): string =>
    faults
      .map(({ name }) => name)
      .toSorted()
      .join();
  // A second fault only overlaps with the first until that is repaired.
  const minutesToRepair = (faults: readonly Fault[]): number =>
    (ratedFaults(cluster, faults)[0]?.mttr_ms ?? Infinity) / 60_000;
  for (const { subject, contributions } of services) {
    const counted = contributions.map(({ faults }) => keyOf(faults));
    // With another owner of the witness, one fault of a pair can be enough. It then counts alone.
    const countsAlone = (fault: Fault): boolean =>
      oracle.down([fault]).has(subject.name) && counted.includes(fault.name);
    const missing = oracle.starts.map((start) =>
      minimalSets(upToTwo(rated, true), (set) => oracle.downInOrder(set, start, minutesToRepair(set)).has(subject.name))
        .filter((set) => !counted.includes(keyOf(set)) && !set.some(countsAlone))
        .map(keyOf),
    );
    // The figure is that of one start, the worse.
    if (missing.every(({ length }) => length > 0)) yield none(`not counted for ${subject.name}`, missing);
  }
}

/** `isSufficient`: the design also has an element of each kind that it must survive. */
function requirementsByOracle({ cluster, oracle }: Sample) {
  const ofKinds = (requiredKinds(cluster) ?? []).map((kind) => possibleFaults(cluster, [kind]));
  const sets = [
    ...upToTwo(possibleFaults(cluster, ['node'])).filter(({ length }) => length <= cluster.tolerates),
    ...ofKinds.flat().map((fault) => [fault]),
  ];
  const survives = sets.every((faults) => oracle().survives(faults) && !oracle().losesApplication(faults));
  return { survives, isSufficient: survives && ofKinds.every((faults) => faults.length > 0) };
}

export function* checkWarnsExactlyIfARequirementIsMissed(sample: Sample) {
  const problemsAmong = (findings: readonly Finding[]): readonly string[] =>
    findings.filter(({ severity }) => severity === 'error' || severity === 'warning').map(({ code }) => code);
  const simulated = problemsAmong(sample.simulatedFindings());
  // An arbiter beside an array is reported whether or not the design has to survive the loss of that place.
  const ofRequirements = simulated.filter((code) => code !== 'storage/arbiter-beside-array');
  if (requirementsByOracle(sample).isSufficient) yield none('warnings', ofRequirements);
  else yield holds('check warns', [...problemsAmong(sample.findings()), ...simulated].length > 0);
}

export function* theReportIsRedExactlyIfARequirementIsMissed(sample: Sample) {
  const { survives, isSufficient } = requirementsByOracle(sample);
  const { mark } = sample.report();
  const { pairs } = sample.reportedFailures();
  const tolerates = (failures: number): boolean => sample.verify(['node'], failures).counterexamples.length === 0;
  yield same('the report is red', mark === 'red', !survives && sample.simulator().services.length > 0);
  if (mark === 'green') yield holds('a green report survives all that it must', isSufficient && tolerates(1));
  if (pairs) yield same('the report survives two nodes', pairs.counterexamples.length === 0, tolerates(2));
}

export function* compareKnowsWhatANodeKeepsDown({ cluster, oracle }: Sample) {
  const outcomes = runToEnd(nodeOutcomes(cluster));
  for (const fault of possibleFaults(cluster, ['node'])) {
    const outages = [...(outagesAfter(outcomes, fault.name)?.values() ?? [])];
    const found = outages.filter(staysDown).map(({ service }) => service.name);
    const expected = [...oracle().down([fault])].filter((name) => !oracle().down([]).has(name));
    yield same(`down without ${fault.name}`, found.sort(), expected.sort());
  }
}
